//! Tests of forks and moves, run through the storage thread.

#![allow(clippy::unwrap_used)]

use std::path::Path;
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::{Chain, Change, Delta, Head, Ranked, Since};
use kreisnetz_identity::{Signer, Timestamp, Verified};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::Store;
use kreisnetz_testkit::{County, DAY, charter, network, put, sign_head};
use tempfile::TempDir;

use super::{ImportPart, PublishCommand, PublishedHead, StorageHandle, StoreView, open};

use kreisnetz_home::clock::Clock;

mod bundles;
mod erasure;

const NOW: Timestamp = Timestamp::from_seconds(1_800_000_000);
const UELZEN: usize = 1;
const COESFELD: usize = 2;

/// Signs `changes` on another machine and returns the complete catalog.
fn sign(county: &mut County, changes: Vec<Change>, issued: Timestamp) -> Box<Delta> {
    county.publish_at(changes, issued);
    Box::new(county.delta(Since::Start))
}

/// Publishes the entry `slug` as `county` and returns the resulting catalog.
fn catalog(mut county: County, slug: &str) -> Box<Delta> {
    sign(&mut county, vec![put(slug, slug)], NOW)
}

fn first_charter() -> Arc<Chain> {
    let founders = [UELZEN, COESFELD].map(|number| County::new(number).identity().clone());
    Arc::new(charter("testnet", &founders, 1))
}

fn create_store(path: &Path, signer: &Signer) -> Store {
    let mut store = Store::create(path, network()).unwrap();
    store.put_identity(signer.identity()).unwrap();
    store.set_own_publisher(&signer.publisher()).unwrap();
    store
}

/// A test node that knows one other county.
struct Node {
    storage: StorageHandle,
    view: StoreView,
    _folder: TempDir,
}

impl Node {
    async fn start() -> Self {
        Self::start_with(first_charter()).await
    }

    async fn start_with(charter: Arc<Chain>) -> Self {
        let folder = TempDir::new().unwrap();
        let own = County::new(UELZEN).signer;
        let other = County::new(COESFELD);
        let home = kreisnetz_testworld::home::test_home(folder.path(), "uelzen", None);
        std::fs::remove_file(home.store()).unwrap();
        drop(create_store(&home.store(), &own));
        home.write_signer(&own).unwrap();
        let (storage, view) = open(&home, charter, Policy::default(), Clock::Fixed(NOW)).unwrap();
        let (storage, _) = storage.start().unwrap();
        storage
            .put_identity(Arc::clone(other.identity()))
            .await
            .unwrap()
            .unwrap();
        Self {
            storage,
            view,
            _folder: folder,
        }
    }

    fn head(&self) -> Option<Verified<Head>> {
        self.view
            .snapshot()
            .derived
            .head(&self.view.snapshot().own_id())
            .cloned()
    }

    async fn publish(&self, slug: &str) -> Result<PublishedHead, Failure> {
        let based_on = self.head().as_ref().map(Ranked::rank);
        self.storage
            .publish(PublishCommand {
                changes: vec![put(slug, slug)],
                based_on,
            })
            .await
    }

    fn alarm(&self) -> u64 {
        self.view.db.foreign_heads().unwrap().count
    }
}

#[test]
fn pending_publisher_causes_no_recount() {
    let folder = TempDir::new().unwrap();
    let own = County::new(UELZEN).signer;
    let home = kreisnetz_testworld::home::test_home(folder.path(), "uelzen", None);
    std::fs::remove_file(home.store()).unwrap();
    drop(create_store(&home.store(), &own));
    home.write_signer(&own).unwrap();
    let charter = first_charter();
    let (mut storage, _view) = open(&home, charter, Policy::default(), Clock::Fixed(NOW)).unwrap();
    let mut seen = 0;
    let mut recounts_after_adding = |number| {
        let identity = Arc::clone(County::new(number).identity());
        storage.apply_stored([identity], []).unwrap();
        storage.readmit().unwrap();
        let recorded = storage.backlog.recorded();
        std::mem::replace(&mut seen, recorded) != recorded
    };
    // The first change after startup always causes a recount.
    assert!(recounts_after_adding(UELZEN));
    assert!(recounts_after_adding(COESFELD));
    assert!(!recounts_after_adding(9));
}

#[tokio::test]
async fn merging_a_forked_local_catalog_is_idempotent() {
    let node = Node::start().await;
    let own = node.publish("rufbus").await.unwrap().head;
    let foreign = catalog(County::new(UELZEN), "kuubu");
    let mut changes = node.view.fork_changes();
    changes.mark_unchanged();

    let outcome = node.storage.put(foreign.clone()).await.unwrap();
    let merged = node.head().unwrap();
    assert!(matches!(outcome, StoreOutcome::Repaired(head) if head.rank() == merged.rank()));
    assert_eq!((merged.seq, merged.count, node.alarm()), (2, 2, 1));
    assert!(changes.has_changed().unwrap());
    assert!(matches!(
        node.storage.put(foreign).await,
        Ok(StoreOutcome::Superseded)
    ));

    let outdated = PublishCommand {
        changes: Vec::new(),
        based_on: Some(own.rank()),
    };
    let refused = node.storage.publish(outdated).await.unwrap_err();
    assert_eq!(refused.code(), ErrorCode::ExpectationFailed);
    assert!(!node.storage.acknowledge(2).await.unwrap());
    assert!(node.storage.acknowledge(1).await.unwrap());
    assert_eq!(node.alarm(), 0);
}

#[tokio::test]
async fn bundle_import_merges_into_the_local_catalog() {
    let node = Node::start().await;
    node.publish("rufbus").await.unwrap();
    let own = catalog(County::new(UELZEN), "kuubu");
    let coesfeld = County::new(COESFELD);
    let update = catalog(coesfeld.clone(), "mobil")
        .verify(&[], |_| None)
        .unwrap();
    let identity = Arc::clone(coesfeld.signer.identity());
    let parts = vec![
        ImportPart::Own(own),
        ImportPart::Catalog {
            identity,
            update,
            unblocked: Vec::new(),
        },
    ];
    let outcomes = node.storage.import(parts).await.unwrap();
    let counts: Vec<_> = outcomes
        .iter()
        .map(|outcome| outcome.head().unwrap().count)
        .collect();
    assert_eq!((counts, node.alarm()), (vec![2, 1], 1));
}

#[tokio::test]
async fn detects_own_key_being_used_by_another_node() {
    let node = Node::start().await;
    let foreign = catalog(County::new(UELZEN), "kuubu");
    let examined = node.storage.examine(Box::new(foreign.head)).await.unwrap();
    assert!(examined.is_unmerged);
    assert_eq!(node.alarm(), 1);
}

#[tokio::test]
async fn node_signs_nothing_after_its_key_is_replaced() {
    let node = Node::start().await;
    node.publish("rufbus").await.unwrap();
    let recovered = catalog(County::new(UELZEN).in_epoch(2), "kuubu");
    assert!(matches!(
        node.storage.put(recovered).await,
        Ok(StoreOutcome::Stored(_))
    ));
    assert_eq!(
        node.publish("mobil").await.unwrap_err().code(),
        ErrorCode::Moved
    );
}

#[tokio::test]
async fn publishing_fails_when_sequence_numbers_are_exhausted() {
    let node = Node::start().await;
    let thief = County::new(UELZEN);
    let mut delta = catalog(thief.clone(), "kuubu");
    let mut head = Head::clone(&delta.head);
    head.seq = u64::MAX;
    head.prev = Some(delta.head.digest());
    head.issued = Timestamp::from_seconds(u64::MAX);
    delta.head = sign_head(&head, &thief.signer);
    assert!(matches!(
        node.storage.put(delta).await,
        Ok(StoreOutcome::Stored(_))
    ));
    assert_eq!(
        node.publish("mobil").await.unwrap_err().code(),
        ErrorCode::SeqExhausted
    );
}

#[tokio::test]
async fn future_timestamp_is_clamped_to_arrival_time() {
    let node = Node::start().await;
    let coesfeld = County::new(COESFELD);
    let mut delta = catalog(coesfeld.clone(), "kuubu");
    let mut head = Head::clone(&delta.head);
    head.issued = Timestamp::from_seconds(u64::MAX);
    delta.head = sign_head(&head, &coesfeld.signer);
    assert!(matches!(
        node.storage.put(delta).await,
        Ok(StoreOutcome::Stored(_))
    ));
    let restarted = crate::derived::update::derive(&node.view.db).unwrap();
    for derived in [&*node.view.snapshot().derived, &restarted] {
        let known = derived.publisher(&coesfeld.signer.publisher()).unwrap();
        assert_eq!(known.updated_at(1, None), NOW);
        assert_eq!(
            [29, 31].map(|days| known.is_silent(NOW.plus(days * DAY))),
            [false, true]
        );
    }
}

#[tokio::test]
async fn records_conflict_when_another_publisher_forks() {
    let node = Node::start().await;
    let mut forks = ["kuubu", "mobil"].map(|slug| catalog(County::new(COESFELD), slug));
    forks.sort_by_key(|delta| delta.head.rank());
    let loser = forks[0].head.clone();
    let mut changes = node.view.fork_changes();
    changes.mark_unchanged();
    for delta in forks {
        assert!(matches!(
            node.storage.put(delta).await,
            Ok(StoreOutcome::Stored(_))
        ));
    }
    assert!(changes.has_changed().unwrap());
    let losers = node.view.db.losers().unwrap();
    let ranks: Vec<_> = losers.iter().map(Ranked::rank).collect();
    assert_eq!(ranks, [loser.rank()]);

    let publisher = loser.publisher;
    let conflict = node
        .storage
        .examine(Box::new(loser))
        .await
        .unwrap()
        .conflict;
    node.storage
        .put_conflict(Box::new(conflict.unwrap()))
        .await
        .unwrap();
    assert!(
        node.view
            .snapshot()
            .derived
            .publisher(&publisher)
            .unwrap()
            .conflict
            .is_some()
    );
    assert_eq!(node.alarm(), 0);
}
