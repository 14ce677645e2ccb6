//! Tests of forks, moves and witnesses, run through the storage thread.

#![allow(clippy::unwrap_used)]

use std::path::Path;
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::{Change, Delta, FrontierItem, Head, Ranked, Since};
use kreisnetz_identity::{
    Class, Identity, NetworkId, SecretKey, Signer, Timestamp, Verified, cose,
};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::{Publication, Store, publish};
use tempfile::TempDir;

use super::{Import, PublishOrder, Signed, StorageHandle, StoreView, WitnessTaken, open};
use kreisnetz_home::system::clock::Clock;

mod erasure;

const NOW: Timestamp = Timestamp::from_seconds(1_800_000_000);
const UELZEN: u8 = 1;
const COESFELD: u8 = 2;

fn network() -> NetworkId {
    NetworkId::derive("forks", &[7; 16])
}

fn signer(county: u8, epoch: u8) -> Signer {
    let root = SecretKey::from_seed(&[county; 32]);
    let ags = format!("03{county:03}").parse().ok();
    let identity = Identity::create(network(), Class::County, ags, "Kreis", &[&root], 1).unwrap();
    let key = SecretKey::from_seed(&[16 * county + epoch; 32]);
    Signer::delegate(Arc::new(identity), &[&root], key, epoch.into()).unwrap()
}

fn put(slug: &str) -> Change {
    #[derive(serde::Serialize)]
    struct Entry<'a> {
        v: u64,
        kind: &'a str,
        slug: &'a str,
    }
    let entry = Entry {
        v: 1,
        kind: "asset",
        slug,
    };
    Change::Put {
        slug: slug.parse().unwrap(),
        kind: "asset".into(),
        entry: kreisnetz_canonical::encode(&entry),
    }
}

fn create_store(path: &Path, signer: &Signer) -> Store {
    let mut store = Store::create(path, network()).unwrap();
    store.put_identity(signer.identity()).unwrap();
    store.set_own(&signer.publisher()).unwrap();
    store
}

/// Another machine with a signing key.
struct Machine {
    signer: Signer,
    store: Store,
    _folder: TempDir,
}

impl Machine {
    fn new(signer: Signer) -> Self {
        let folder = TempDir::new().unwrap();
        let store = create_store(&folder.path().join("store.redb"), &signer);
        Self {
            signer,
            store,
            _folder: folder,
        }
    }

    /// Publishes an entry and returns the complete catalog.
    fn publish(&mut self, slug: &str, seen: Vec<FrontierItem>) -> Box<Delta> {
        let publication = Publication {
            changes: vec![put(slug)],
            issued: NOW,
            seen,
        };
        publish(&mut self.store, &self.signer, publication).unwrap();
        let serving = self
            .store
            .reader()
            .delta_of(self.signer.identity(), Since::Nothing);
        let serving = serving.unwrap().unwrap();
        Box::new(Delta {
            head: serving.head().clone(),
            since: Since::Nothing,
            leaves: serving.leaves().to_vec(),
            entries: serving.map(Result::unwrap).collect(),
        })
    }
}

/// Uelzen's node, which knows Coesfeld's identity.
struct Node {
    storage: StorageHandle,
    view: StoreView,
    _folder: TempDir,
}

impl Node {
    async fn start() -> Self {
        let folder = TempDir::new().unwrap();
        let (own, other) = (signer(UELZEN, 1), signer(COESFELD, 1));
        let home = crate::test_home::test_home(folder.path(), "uelzen", None);
        std::fs::remove_file(home.store()).unwrap();
        drop(create_store(&home.store(), &own));
        home.write_signer(&own).unwrap();
        let founders = [&own, &other].map(|founder| Arc::clone(founder.identity()));
        let charter = crate::test_home::founded_by(&founders);
        let (storage, view) =
            open(&home, charter, Policy::default(), Clock::Standing(NOW)).unwrap();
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
            .derived()
            .head(&self.view.membership().own)
            .cloned()
    }

    async fn publish(&self, slug: &str) -> Result<Signed, Failure> {
        let based_on = self.head().as_ref().map(Ranked::rank);
        self.storage
            .publish(PublishOrder {
                changes: vec![put(slug)],
                based_on,
            })
            .await
    }

    fn alarm(&self) -> u64 {
        self.view.reader.foreign_heads().unwrap().count
    }
}

#[tokio::test]
async fn merges_fork_once_and_raises_alarm() {
    let node = Node::start().await;
    let own = node.publish("rufbus").await.unwrap().head;
    let foreign = Machine::new(signer(UELZEN, 1)).publish("kuubu", Vec::new());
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

    let outdated = PublishOrder {
        changes: Vec::new(),
        based_on: Some(own.rank()),
    };
    let refused = node.storage.publish(outdated).await.unwrap_err();
    assert_eq!(refused.slug(), ErrorCode::ExpectationFailed);
    assert!(!node.storage.acknowledge(2).await.unwrap());
    assert!(node.storage.acknowledge(1).await.unwrap());
    assert_eq!(node.alarm(), 0);
}

#[tokio::test]
async fn merges_own_catalog_from_bundle() {
    let node = Node::start().await;
    node.publish("rufbus").await.unwrap();
    let own = Machine::new(signer(UELZEN, 1)).publish("kuubu", Vec::new());
    let mut coesfeld = Machine::new(signer(COESFELD, 1));
    let update = coesfeld
        .publish("mobil", Vec::new())
        .verify(&[], |_| None)
        .unwrap();
    let identity = Arc::clone(coesfeld.signer.identity());
    let parts = vec![Import::Own(own), Import::Catalog { identity, update }];
    let outcomes = node.storage.import(parts).await.unwrap();
    let counts = Vec::from_iter(outcomes.iter().map(|outcome| outcome.head().unwrap().count));
    assert_eq!((counts, node.alarm()), (vec![2, 1], 1));
}

#[tokio::test]
async fn bare_foreign_head_raises_alarm() {
    let node = Node::start().await;
    let foreign = Machine::new(signer(UELZEN, 1)).publish("kuubu", Vec::new());
    let examined = node.storage.examine(Box::new(foreign.head)).await.unwrap();
    assert!(examined.is_unmerged);
    assert_eq!(node.alarm(), 1);
}

#[tokio::test]
async fn signs_nothing_after_a_move() {
    let node = Node::start().await;
    node.publish("rufbus").await.unwrap();
    let recovered = Machine::new(signer(UELZEN, 2)).publish("kuubu", Vec::new());
    assert!(matches!(
        node.storage.put(recovered).await,
        Ok(StoreOutcome::Stored(_))
    ));
    assert_eq!(
        node.publish("mobil").await.unwrap_err().slug(),
        ErrorCode::Moved
    );
}

#[tokio::test]
async fn max_seq_requires_recovery() {
    let node = Node::start().await;
    let mut thief = Machine::new(signer(UELZEN, 1));
    let mut delta = thief.publish("kuubu", Vec::new());
    let mut head = Head::clone(&delta.head);
    (head.seq, head.prev) = (u64::MAX, Some(delta.head.digest()));
    head.issued = Timestamp::from_seconds(u64::MAX);
    let head = kreisnetz_catalog::parse_head(&cose::sign1(&head, thief.signer.key())).unwrap();
    delta.head = kreisnetz_catalog::verify_head(head, thief.signer.identity()).unwrap();
    assert!(matches!(
        node.storage.put(delta).await,
        Ok(StoreOutcome::Stored(_))
    ));
    assert_eq!(
        node.publish("mobil").await.unwrap_err().slug(),
        ErrorCode::SeqExhausted
    );
}

#[tokio::test]
async fn postdated_head_uses_receipt_time() {
    const DAY: u64 = 24 * 60 * 60;
    let node = Node::start().await;
    let mut coesfeld = Machine::new(signer(COESFELD, 1));
    let mut delta = coesfeld.publish("kuubu", Vec::new());
    let mut head = Head::clone(&delta.head);
    head.issued = Timestamp::from_seconds(u64::MAX);
    let head = kreisnetz_catalog::parse_head(&cose::sign1(&head, coesfeld.signer.key())).unwrap();
    delta.head = kreisnetz_catalog::verify_head(head, coesfeld.signer.identity()).unwrap();
    assert!(matches!(
        node.storage.put(delta).await,
        Ok(StoreOutcome::Stored(_))
    ));
    let restarted = crate::derived::follow::derive(&node.view.reader).unwrap();
    for derived in [&*node.view.derived(), &restarted] {
        let known = derived.publisher(&coesfeld.signer.publisher()).unwrap();
        assert_eq!(known.updated(1, None), NOW);
        assert_eq!(
            [29, 31].map(|days| known.is_silent(NOW.plus(days * DAY))),
            [false, true]
        );
    }
}

#[tokio::test]
async fn keeps_other_publishers_losers_and_conflicts() {
    let node = Node::start().await;
    let mut forks =
        ["kuubu", "mobil"].map(|slug| Machine::new(signer(COESFELD, 1)).publish(slug, Vec::new()));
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
    let losers = node.view.reader.losers().unwrap();
    assert_eq!(
        Vec::from_iter(losers.iter().map(Ranked::rank)),
        [loser.rank()]
    );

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
            .derived()
            .publisher(&publisher)
            .unwrap()
            .conflict
            .is_some()
    );
    assert_eq!(node.alarm(), 0);
}

#[tokio::test]
async fn ignores_witness_from_former_epoch() {
    let node = Node::start().await;
    let head = node.publish("rufbus").await.unwrap().head;
    let [(_, former), (catalog, current)] = [1, 2].map(|epoch| {
        let mut coesfeld = Machine::new(signer(COESFELD, epoch));
        let catalog = coesfeld.publish("mobil", vec![FrontierItem::of(&head)]);
        let witness = coesfeld.store.reader().witness(&head.publisher).unwrap();
        (catalog, witness.unwrap().encode())
    });
    node.storage.put(catalog).await.unwrap();
    assert_eq!(
        node.storage.keep_witness(former).await.unwrap(),
        WitnessTaken::Irrelevant
    );
    assert!(matches!(
        node.storage.keep_witness(current).await,
        Ok(WitnessTaken::Kept(_))
    ));
}
