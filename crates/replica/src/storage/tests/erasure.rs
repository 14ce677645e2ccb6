//! Blocks, erasures and former members, across restarts of the storage thread.

use std::fs;
use std::sync::Arc;
use std::thread::JoinHandle;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_catalog::{Chain, Change, Delta, Since};
use kreisnetz_identity::{Class, Identity, PublisherId, SecretKey, Signer, Timestamp};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::{Publication, QUARANTINE_SECONDS, publish};
use tempfile::TempDir;

use super::{COESFELD, Machine, NOW, UELZEN, create_store, signer};
use crate::storage::{StorageHandle, StoreView, open};
use crate::test_home::founded_by;
use kreisnetz_home::Home;
use kreisnetz_home::system::clock::Clock;

const MARKER: &str = "Erika Mustermann";
const DAY: u64 = 24 * 60 * 60;
/// A county that is a member only while the local policy allows it.
const GUEST: u8 = 3;

fn id(county: u8) -> PublisherId {
    signer(county, 1).publisher()
}

fn marked() -> Change {
    #[derive(serde::Serialize)]
    struct Entry {
        v: u64,
        kind: &'static str,
        slug: &'static str,
        text: &'static str,
    }
    let (kind, slug, text) = ("asset", "kuubu", MARKER);
    Change::Put {
        slug: slug.parse().unwrap(),
        kind: kind.to_owned(),
        entry: kreisnetz_canonical::encode(&Entry {
            v: 1,
            kind,
            slug,
            text,
        }),
    }
}

fn sign(machine: &mut Machine, changes: Vec<Change>, issued: Timestamp) -> Box<Delta> {
    let publication = Publication {
        changes,
        issued,
        seen: Vec::new(),
    };
    publish(&mut machine.store, &machine.signer, publication).unwrap();
    let reader = machine.store.reader();
    let serving = reader.delta_of(machine.signer.identity(), Since::Nothing);
    let serving = serving.unwrap().unwrap();
    Box::new(Delta {
        head: serving.head().clone(),
        since: Since::Nothing,
        leaves: serving.leaves().to_vec(),
        entries: serving.map(Result::unwrap).collect(),
    })
}

/// Uelzen's home, in a network founded with Coesfeld.
struct County {
    home: Home,
    charter: Arc<Chain>,
    _folder: TempDir,
}

struct Running {
    storage: StorageHandle,
    view: StoreView,
    thread: JoinHandle<Result<(), Failure>>,
}

impl County {
    fn new() -> Self {
        let folder = TempDir::new().unwrap();
        let home = crate::test_home::test_home(folder.path(), "uelzen", None);
        let own = signer(UELZEN, 1);
        fs::remove_file(home.store()).unwrap();
        let mut store = create_store(&home.store(), &own);
        for county in [COESFELD, GUEST] {
            store.put_identity(signer(county, 1).identity()).unwrap();
        }
        home.write_signer(&own).unwrap();
        let founders = [UELZEN, COESFELD].map(|county| Arc::clone(signer(county, 1).identity()));
        Self {
            home,
            charter: founded_by(&founders),
            _folder: folder,
        }
    }

    fn start(&self, policy: Policy, now: Timestamp) -> Running {
        let charter = Arc::clone(&self.charter);
        let (storage, view) = open(&self.home, charter, policy, Clock::Standing(now)).unwrap();
        let (storage, thread) = storage.start().unwrap();
        Running {
            storage,
            view,
            thread,
        }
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
async fn blocking_purges_publisher_and_is_reversible() {
    let county = County::new();
    let node = county.start(Policy::default(), NOW);
    let catalog = sign(&mut Machine::new(signer(COESFELD, 1)), vec![marked()], NOW);
    assert!(node.put(catalog.clone()).await);
    let own = node.storage.publish(super::PublishOrder {
        changes: vec![super::put("rufbus")],
        based_on: None,
    });
    own.await.unwrap();
    for copy in ["store.before-upgrade.redb", "store.damaged-7.redb"] {
        fs::copy(county.home.store(), county.home.resolve(copy)).unwrap();
    }

    let policy = Policy::default().blocking([id(COESFELD), id(UELZEN)]);
    node.storage.admit(policy).await.unwrap();
    assert!(node.view.derived().head(&id(COESFELD)).is_none());
    assert!(!node.put(catalog.clone()).await);
    assert_eq!(node.storage.sweep(false).await.unwrap(), [id(COESFELD)]);
    assert!(!county.marker_is_in_a_store());
    assert!(node.view.files.lost().is_empty() && !node.view.is_erasure_overdue());
    assert!(node.view.reader.head(&id(UELZEN)).unwrap().is_some());

    node.storage.admit(Policy::default()).await.unwrap();
    assert!(node.put(catalog).await);
}

#[tokio::test]
async fn purges_blocked_entry_at_startup() {
    let mut county = County::new();
    let mut coesfeld = Machine::new(signer(COESFELD, 1));
    let node = county.start(Policy::default(), NOW);
    let mut stripped = sign(&mut coesfeld, vec![marked()], NOW);
    let complete = stripped.clone();
    stripped.entries.clear();
    let outcome = node.storage.put(stripped).await;
    assert!(matches!(outcome, Ok(StoreOutcome::Incomplete)));
    assert!(node.put(complete).await);
    node.stop();

    let mut terms = kreisnetz_catalog::Terms::clone(&county.charter);
    let blocked = (id(COESFELD), "kuubu".parse().unwrap());
    terms.blocked_entries.insert(blocked);
    county.charter = Arc::new(Chain::found(county.charter.network(), terms).unwrap());
    let node = county.start(Policy::default(), NOW);
    assert!(!county.marker_is_in_a_store());
    let complete = sign(&mut coesfeld, vec![marked()], NOW);
    let mut stripped = sign(&mut coesfeld, vec![marked()], NOW);
    stripped.entries.clear();
    assert!(node.put(complete).await && node.put(stripped).await);
    assert!(!county.marker_is_in_a_store());
}

#[tokio::test]
async fn quarantine_expires_and_reports_failure() {
    let (county, mut coesfeld) = (County::new(), Machine::new(signer(COESFELD, 1)));
    let node = county.start(Policy::default(), NOW);
    let erase = Change::Withdraw {
        slug: "kuubu".parse().unwrap(),
        reason: "personal-data".to_owned(),
    };
    for change in [marked(), erase] {
        let backdated = Timestamp::from_seconds(NOW.as_seconds() - 99 * DAY);
        assert!(node.put(sign(&mut coesfeld, vec![change], backdated)).await);
    }
    node.stop();
    county
        .start(Policy::default(), NOW.plus(QUARANTINE_SECONDS - 1))
        .stop();
    assert!(county.marker_is_in_a_store());

    let obstacle = county.home.resolve("store.redb.unfinished");
    fs::create_dir(&obstacle).unwrap();
    let node = county.start(Policy::default(), NOW.plus(QUARANTINE_SECONDS));
    assert!(node.view.is_erasure_overdue());
    fs::remove_dir(&obstacle).unwrap();
    while node.view.is_erasure_overdue() {
        node.storage.sweep(false).await.unwrap();
    }
    assert!(!county.marker_is_in_a_store());
}

#[tokio::test]
async fn deletes_former_member_after_confirmed_year() {
    let (county, mut coesfeld) = (County::new(), Machine::new(signer(COESFELD, 1)));
    let node = county.start(Policy::default().allowing([id(GUEST)]), NOW);
    let catalog = sign(&mut Machine::new(signer(GUEST, 1)), vec![marked()], NOW);
    assert!(node.put(catalog).await);
    assert!(node.put(sign(&mut coesfeld, Vec::new(), NOW)).await);
    node.storage.admit(Policy::default()).await.unwrap();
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

/// Creates an earlier identity of Coesfeld and stores a catalog for it that contains the marker.
/// The identity is a member only under the returned policy.
async fn earlier_identity(node: &Running) -> (Machine, Policy) {
    let root = SecretKey::from_seed(&[99; 32]);
    let ags = signer(COESFELD, 1).identity().ags();
    let identity = Identity::create(super::network(), Class::County, ags, "Kreis", &[&root], 1);
    let (identity, key) = (Arc::new(identity.unwrap()), SecretKey::from_seed(&[98; 32]));
    let allowed = Policy::default().allowing([identity.publisher()]);
    node.storage.admit(allowed.clone()).await.unwrap();
    node.storage
        .put_identity(Arc::clone(&identity))
        .await
        .unwrap()
        .unwrap();
    node.storage.admit(allowed.clone()).await.unwrap();
    let mut old = Machine::new(Signer::delegate(identity, &[&root], key, 1).unwrap());
    assert!(
        node.put(sign(&mut old, vec![marked(), super::put("rufbus")], NOW))
            .await
    );
    (old, allowed)
}

fn live_slugs(node: &Running, machine: &Machine) -> Vec<String> {
    let leaves = node
        .view
        .reader
        .leaves(&machine.signer.publisher())
        .unwrap();
    let live = leaves.iter().filter(|leaf| leaf.entry().is_some());
    live.map(|leaf| leaf.slug().to_string()).collect()
}

#[tokio::test]
async fn replaced_identity_inherits_erasure_until_readmitted() {
    let (county, mut coesfeld) = (County::new(), Machine::new(signer(COESFELD, 1)));
    let node = county.start(Policy::default(), NOW);
    let (mut old, allowed) = earlier_identity(&node).await;
    let erase = Change::Withdraw {
        slug: "kuubu".parse().unwrap(),
        reason: "personal-data".to_owned(),
    };
    for change in [marked(), erase] {
        assert!(node.put(sign(&mut coesfeld, vec![change], NOW)).await);
    }
    assert_eq!(live_slugs(&node, &old), ["kuubu", "rufbus"]);
    node.storage.admit(Policy::default()).await.unwrap();
    assert_eq!(live_slugs(&node, &old), ["rufbus"]);
    node.stop();
    let node = county.start(Policy::default(), NOW.plus(QUARANTINE_SECONDS));
    assert!(!county.marker_is_in_a_store());

    node.storage.admit(allowed).await.unwrap();
    assert_eq!(node.storage.sweep(true).await.unwrap(), []);
    let renewed = sign(&mut old, Vec::new(), NOW);
    assert!(node.put(renewed.clone()).await);
    assert_eq!(
        node.storage.sweep(true).await.unwrap(),
        [old.signer.publisher()]
    );
    assert!(node.put(renewed).await);
    assert_eq!(live_slugs(&node, &old), ["kuubu", "rufbus"]);
}

#[tokio::test]
async fn replaced_identity_inherits_block() {
    let mut county = County::new();
    let node = county.start(Policy::default(), NOW);
    let (old, _) = earlier_identity(&node).await;
    node.stop();
    let (mut terms, slug) = (
        kreisnetz_catalog::Terms::clone(&county.charter),
        "kuubu".parse().unwrap(),
    );
    terms
        .blocked_entries
        .insert((id(COESFELD), Clone::clone(&slug)));
    county.charter = Arc::new(Chain::found(county.charter.network(), terms).unwrap());
    let node = county.start(Policy::default(), NOW);
    assert!(!county.marker_is_in_a_store());
    assert_eq!(live_slugs(&node, &old), ["rufbus"]);
    assert!(
        node.view
            .membership()
            .blocks(&(old.signer.publisher(), slug))
    );
}
