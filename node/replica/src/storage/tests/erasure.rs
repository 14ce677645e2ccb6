//! Blocks, erasures and former members, across restarts of the storage thread.

use std::fs;
use std::sync::Arc;
use std::thread::JoinHandle;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::Since;
use kreisnetz_catalog::admission::{Policy, VOUCHES_MAX};
use kreisnetz_catalog::{Chain, Change, Delta};
use kreisnetz_entries::EntryKey;
use kreisnetz_identity::{PublisherId, Timestamp};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_testkit::{County, DAY, key, network, put, refounded, slug, withdraw};
use tempfile::TempDir;

use super::{COESFELD, NOW, UELZEN, create_store, first_charter, sign};
use crate::storage::{StorageHandle, StoreView, open};
use kreisnetz_home::Home;
use kreisnetz_home::clock::Clock;

const MARKER: &str = "Erika Mustermann";
/// Index of a test county that the first charter does not name.
const GUEST: usize = 3;

fn id(county: usize) -> PublisherId {
    County::new(county).publisher()
}

fn marked() -> Change {
    put("kuubu", MARKER)
}

/// The home directory of a node in a network of two counties.
struct Fixture {
    home: Home,
    charter: Arc<Chain>,
    _folder: TempDir,
}

struct Running {
    storage: StorageHandle,
    view: StoreView,
    thread: JoinHandle<Result<(), Failure>>,
}

impl Fixture {
    fn new() -> Self {
        let folder = TempDir::new().unwrap();
        let home = kreisnetz_testworld::home::test_home(folder.path(), "uelzen", None);
        let own = County::new(UELZEN).signer;
        fs::remove_file(home.store()).unwrap();
        let mut store = create_store(&home.store(), &own);
        for county in [COESFELD, GUEST] {
            store.put_identity(County::new(county).identity()).unwrap();
        }
        home.write_signer(&own).unwrap();
        Self {
            home,
            charter: first_charter(),
            _folder: folder,
        }
    }

    fn start(&self, policy: Policy, now: Timestamp) -> Running {
        let charter = Arc::clone(&self.charter);
        let (storage, view) = open(&self.home, charter, policy, Clock::Fixed(now)).unwrap();
        let (storage, thread) = storage.start().unwrap();
        Running {
            storage,
            view,
            thread,
        }
    }

    /// Amends the charter to block the entry `name` of the other county (Coesfeld).
    fn block(&mut self, name: &str) {
        self.charter = Arc::new(refounded(&self.charter, |terms| {
            terms
                .blocked_entries
                .insert(EntryKey::new(id(COESFELD), slug(name)));
        }));
    }

    /// Amends the charter to name `publisher` as a member.
    fn add_member(&mut self, publisher: PublisherId) {
        self.charter = Arc::new(refounded(&self.charter, |terms| {
            terms.further_members.insert(publisher);
        }));
    }

    fn marker_is_in_a_store(&self) -> bool {
        let files = fs::read_dir(self.home.root()).unwrap();
        let mut files = files.filter_map(|file| fs::read(file.unwrap().path()).ok());
        files.any(|bytes| memchr::memmem::find(&bytes, MARKER.as_bytes()).is_some())
    }
}

impl Running {
    async fn put(&self, catalog: Box<Delta>) -> bool {
        matches!(self.storage.put(catalog).await, Ok(StoreOutcome::Stored(_)))
    }

    fn stop(self) {
        drop((self.storage, self.view));
        self.thread.join().unwrap().unwrap();
    }
}

#[tokio::test]
async fn blocked_publisher_is_unloaded_and_takes_no_heads() {
    let county = Fixture::new();
    let node = county.start(Policy::default(), NOW);
    let catalog = sign(&mut County::new(COESFELD), vec![marked()], NOW);
    assert!(node.put(catalog.clone()).await);
    let own = node.storage.publish(super::PublishCommand {
        changes: vec![put("rufbus", "rufbus")],
        based_on: None,
    });
    own.await.unwrap();

    let policy = Policy::default().blocking([id(COESFELD), id(UELZEN)]);
    node.storage.admit(policy).await.unwrap();
    assert!(
        node.view
            .snapshot()
            .derived
            .former
            .keys()
            .eq(&[id(COESFELD)])
    );
    assert!(!node.put(catalog.clone()).await);
    assert_eq!(node.storage.sweep(true).await.unwrap(), []);
    node.storage.admit(Policy::default()).await.unwrap();
    assert!(node.view.snapshot().derived.former.is_empty());
    assert!(node.put(catalog).await);
}

#[tokio::test]
async fn omitted_entry_does_not_reveal_what_else_is_stored() {
    let county = Fixture::new();
    let node = county.start(Policy::default(), NOW);
    let own = node.storage.publish(super::PublishCommand {
        changes: vec![marked()],
        based_on: None,
    });
    own.await.unwrap();
    let mut probe = sign(&mut County::new(COESFELD), vec![marked()], NOW);
    probe.entries.clear();
    let outcome = node.storage.put(probe).await;
    assert!(matches!(outcome, Ok(StoreOutcome::Incomplete)));
}

#[tokio::test]
async fn purges_blocked_entry_at_startup() {
    let mut county = Fixture::new();
    let mut coesfeld = County::new(COESFELD);
    let node = county.start(Policy::default(), NOW);
    let mut stripped = sign(&mut coesfeld, vec![marked()], NOW);
    let complete = stripped.clone();
    stripped.entries.clear();
    let outcome = node.storage.put(stripped).await;
    assert!(matches!(outcome, Ok(StoreOutcome::Incomplete)));
    assert!(node.put(complete).await);
    node.stop();

    county.block("kuubu");
    let node = county.start(Policy::default(), NOW);
    assert!(!county.marker_is_in_a_store());
    let complete = sign(&mut coesfeld, vec![marked()], NOW);
    let mut stripped = sign(&mut coesfeld, vec![marked()], NOW);
    stripped.entries.clear();
    assert!(node.put(complete).await && node.put(stripped).await);
    assert!(!county.marker_is_in_a_store());
}

#[tokio::test]
async fn failed_erasure_is_reported_as_overdue_and_retried() {
    let county = Fixture::new();
    let mut coesfeld = County::new(COESFELD);
    let backdated = Timestamp::from_seconds(NOW.as_seconds() - 99 * DAY);
    let node = county.start(Policy::default(), NOW);
    assert!(
        node.put(sign(&mut coesfeld, vec![marked()], backdated))
            .await
    );
    let damaged = county.home.resolve("store.damaged-7.redb");
    fs::copy(county.home.store(), damaged).unwrap();
    let erase = withdraw("kuubu", "personal-data");
    assert!(node.put(sign(&mut coesfeld, vec![erase], backdated)).await);
    node.stop();
    assert!(county.marker_is_in_a_store());

    let obstacle = county.home.resolve("store.redb.unfinished");
    fs::create_dir(&obstacle).unwrap();
    let node = county.start(Policy::default(), NOW);
    assert!(node.view.is_erasure_overdue());
    fs::remove_dir(&obstacle).unwrap();
    while node.view.is_erasure_overdue() {
        node.storage.sweep(false).await.unwrap();
    }
    assert!(!county.marker_is_in_a_store());
}

#[tokio::test]
async fn catalog_of_former_member_is_deleted_after_a_year() {
    let mut county = Fixture::new();
    county.add_member(id(GUEST));
    let mut coesfeld = County::new(COESFELD);
    let node = county.start(Policy::default(), NOW);
    let catalog = sign(&mut County::new(GUEST), vec![marked()], NOW);
    assert!(node.put(catalog).await);
    assert!(node.put(sign(&mut coesfeld, Vec::new(), NOW)).await);
    node.stop();

    county.charter = first_charter();
    let node = county.start(Policy::default(), NOW);
    assert_eq!(node.storage.sweep(true).await.unwrap(), []);
    node.stop();
    // A clock that was reset must not backdate the lapse.
    county
        .start(Policy::default(), Timestamp::from_seconds(DAY))
        .stop();

    let node = county.start(Policy::default(), NOW.plus(3650 * DAY));
    assert_eq!(node.storage.sweep(true).await.unwrap(), []);
    assert!(
        node.put(sign(&mut coesfeld, Vec::new(), NOW.plus(364 * DAY)))
            .await
    );
    assert_eq!(node.storage.sweep(true).await.unwrap(), []);
    assert!(
        node.put(sign(&mut coesfeld, Vec::new(), NOW.plus(366 * DAY)))
            .await
    );
    assert_eq!(node.storage.sweep(false).await.unwrap(), []);
    assert_eq!(node.storage.sweep(true).await.unwrap(), [id(GUEST)]);
    assert!(!county.marker_is_in_a_store());
}

#[tokio::test]
async fn limited_number_of_readmitted_catalogs_stays_loaded() {
    let mut county = Fixture::new();
    let numbers = 10..10 + VOUCHES_MAX + 2;
    county.charter = Arc::new(refounded(&county.charter, |terms| {
        terms.further_members.extend(numbers.clone().map(id));
    }));
    let node = county.start(Policy::default(), NOW);
    for mut member in numbers.clone().map(County::new) {
        let stored = node.storage.put_identity(Arc::clone(member.identity()));
        stored.await.unwrap().unwrap();
        assert!(node.put(sign(&mut member, vec![marked()], NOW)).await);
    }

    let blocking = Policy::default().blocking(numbers.map(id));
    for policy in [blocking.clone(), Policy::default(), blocking] {
        node.storage.admit(policy).await.unwrap();
    }
    assert_eq!(node.view.snapshot().derived.former.len(), 2);
}

fn live_slugs(node: &Running, machine: &County) -> Vec<String> {
    let leaves = node.view.db.leaves(&machine.signer.publisher()).unwrap();
    let live = leaves.iter().filter(|leaf| leaf.entry().is_some());
    live.map(|leaf| leaf.slug().to_string()).collect()
}

#[tokio::test]
async fn erasure_does_not_reach_another_identity() {
    let mut county = Fixture::new();
    let mut coesfeld = County::new(COESFELD);
    let ags = coesfeld.identity().ags().unwrap();
    let mut old = County::with_keys(network(), ags.as_str(), "Kreis", key(99), key(98));
    county.add_member(old.publisher());
    let node = county.start(Policy::default(), NOW);
    let stored = node.storage.put_identity(Arc::clone(old.identity())).await;
    stored.unwrap().unwrap();
    node.storage.admit(Policy::default()).await.unwrap();
    let catalog = sign(&mut old, vec![marked(), put("rufbus", "rufbus")], NOW);
    assert!(node.put(catalog).await);

    let erase = withdraw("kuubu", "personal-data");
    for change in [marked(), erase] {
        assert!(node.put(sign(&mut coesfeld, vec![change], NOW)).await);
    }
    node.stop();

    // The earlier identity loses its membership, and then regains it.
    for charter in [first_charter(), Arc::clone(&county.charter)] {
        county.charter = charter;
        let node = county.start(Policy::default(), NOW);
        node.storage.sweep(true).await.unwrap();
        let catalog = node.view.db.delta(&old.publisher(), Since::Start);
        assert!(catalog.unwrap().unwrap().is_complete());
        assert_eq!(live_slugs(&node, &old), ["kuubu", "rufbus"]);
        node.stop();
    }
}
