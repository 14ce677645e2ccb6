//! Erasing, blocking and deleting data, and checking that it leaves no trace in the file.

use std::collections::BTreeSet;
use std::path::PathBuf;

use kreisnetz_catalog::{Change, Delta, Leaf, Since};
use kreisnetz_entries::EntryKey;
use kreisnetz_identity::Digest;
use kreisnetz_store::{PublishError, RepairOutcome, Store, repair};
use kreisnetz_testkit::{START, entry, network, put, slug, withdraw};
use tempfile::TempDir;

use crate::fixtures::{County, assert_consistent, coesfeld, delta, memory_store, uelzen};

const MARKER: &str = "Erika Mustermann";

fn erase(name: &str) -> Change {
    withdraw(name, "personal-data")
}

fn digest(name: &str, text: &str) -> Digest {
    Digest::of(&entry(name, text))
}

fn catalog(store: &Store, county: &County) -> Delta {
    let stream = store.reader().delta(&county.id(), Since::Start);
    delta(stream.unwrap().unwrap())
}

fn store_with(county: &County, changes: &[Change]) -> Store {
    let mut store = memory_store(&[]);
    for change in changes {
        county.publish(&mut store, vec![change.clone()]).unwrap();
    }
    store
}

/// A node with an on-disk store that copies its catalog from a publisher's store.
struct Replica {
    store: Store,
    origin: Store,
    path: PathBuf,
    folder: TempDir,
}

impl Replica {
    fn new() -> Self {
        let folder = TempDir::new().unwrap();
        let path = folder.path().join("store.redb");
        let mut store = Store::create(&path, network()).unwrap();
        for county in [uelzen(), coesfeld()] {
            store.put_identity(county.identity()).unwrap();
        }
        Self {
            store,
            origin: memory_store(&[]),
            path,
            folder,
        }
    }

    fn receive(&mut self, changes: Vec<Change>) {
        uelzen().publish(&mut self.origin, changes).unwrap();
        self.store_catalog(catalog(&self.origin, &uelzen()));
    }

    /// Verifies and stores a catalog without checking for blocked entries.
    fn store_catalog(&mut self, catalog: Delta) {
        let update = catalog.verify(&[], |_| None).unwrap();
        self.store.put(&update).unwrap();
    }

    fn has(&self, name: &str, text: &str) -> bool {
        let bytes = self.store.reader().entry(&digest(name, text));
        bytes.unwrap().is_some()
    }

    fn pin(&mut self, name: &str, text: &str) {
        let version = (uelzen().id(), slug(name), digest(name, text));
        self.store.set_pinned(&[version].into()).unwrap();
    }

    fn block(&mut self, name: &str) {
        let blocked = [EntryKey::new(uelzen().id(), slug(name))].into();
        assert_eq!(
            self.store.set_blocked(&blocked, Vec::new()).unwrap().len(),
            1
        );
    }

    /// Runs the node's periodic cleanup. Returns whether the file was rewritten.
    fn sweep(&mut self) -> bool {
        let is_needed = self.store.reader().needs_rewrite().unwrap();
        if is_needed {
            self.store.rewrite(&self.path).unwrap().install().unwrap();
        }
        is_needed
    }

    fn marker_is_on_disk(&self) -> bool {
        std::fs::read_dir(self.folder.path()).unwrap().any(|file| {
            let bytes = std::fs::read(file.unwrap().path()).unwrap();
            bytes
                .windows(MARKER.len())
                .any(|window| window == MARKER.as_bytes())
        })
    }
}

#[test]
fn erased_data_is_purged() {
    let mut replica = Replica::new();
    let second = format!("{MARKER} 2");
    replica.receive(vec![put("kuubu", MARKER), put("bus", "1")]);
    replica.pin("kuubu", MARKER);
    replica.receive(vec![put("kuubu", &second)]);
    replica.receive(vec![erase("kuubu")]);
    assert!(!replica.has("kuubu", MARKER) && !replica.has("kuubu", &second));
    assert_eq!(replica.store.reader().entry_count().unwrap(), 1);

    let reader = replica.store.reader().clone();
    assert!(replica.marker_is_on_disk());
    assert!(replica.sweep());
    assert!(!replica.marker_is_on_disk());

    replica.receive(vec![put("kuubu", "clean")]);
    replica.pin("kuubu", MARKER);
    assert!(!replica.has("kuubu", MARKER));

    replica.receive(vec![put("radweg", "1")]);
    assert_eq!(assert_consistent(&reader, &uelzen().id()), 5);
}

#[test]
fn withdrawn_entry_can_be_erased_later() {
    let mut replica = Replica::new();
    replica.receive(vec![put("kuubu", MARKER)]);
    replica.pin("kuubu", MARKER);
    replica.receive(vec![withdraw("kuubu", "mistake")]);
    assert!(replica.has("kuubu", MARKER));
    replica.receive(vec![withdraw("kuubu", "legal")]);
    assert!(!replica.has("kuubu", MARKER));
    assert!(replica.sweep());
    assert!(!replica.marker_is_on_disk());
}

#[test]
fn erasure_does_not_affect_other_publishers() {
    let mut replica = Replica::new();
    replica.receive(vec![put("kuubu", "1")]);
    replica.pin("kuubu", "1");
    replica.receive(vec![put("kuubu", "2")]);
    let mut copier = memory_store(&[]);
    for change in [put("kuubu", "2"), erase("kuubu")] {
        coesfeld().publish(&mut copier, vec![change]).unwrap();
        replica.store_catalog(catalog(&copier, &coesfeld()));
    }
    assert!(replica.sweep());
    assert!(replica.has("kuubu", "1") && replica.has("kuubu", "2"));
}

#[test]
fn erased_entry_is_also_removed_from_old_forks() {
    let base = put("kuubu", MARKER);
    let lost = store_with(&uelzen(), &[base.clone(), put("bus", "1")]);
    let mut owner = store_with(&uelzen(), &[base, put("rad", "1"), erase("kuubu")]);
    let mut replica = Replica::new();
    replica.store_catalog(catalog(&lost, &uelzen()));
    replica.store_catalog(catalog(&owner, &uelzen()));
    let head = catalog(&lost, &uelzen()).head.digest();
    let loser = replica.store.reader().loser(uelzen().identity(), &head);
    let loser = delta(loser.unwrap().unwrap());
    assert_eq!(loser.entries, [entry("bus", "1")]);
    assert!(replica.sweep());
    assert!(!replica.marker_is_on_disk());

    let merged = repair(&mut owner, &uelzen().signer, loser, START);
    assert!(matches!(merged, Ok(RepairOutcome::Signed(_))));
    assert_eq!(catalog(&owner, &uelzen()).entries.len(), 2);
}

#[test]
fn merge_does_not_restore_erased_entry() {
    let mut owner = store_with(&uelzen(), &[put("kuubu", "1"), erase("kuubu")]);
    let clone = store_with(&uelzen(), &[put("kuubu", "1"), put("kuubu", MARKER)]);
    let foreign = catalog(&clone, &uelzen());
    repair(&mut owner, &uelzen().signer, foreign, START).unwrap();
    assert_eq!(owner.reader().lost_entries().unwrap(), []);
    assert_eq!(
        owner.reader().entry(&digest("kuubu", MARKER)).unwrap(),
        None
    );
}

#[test]
fn blocked_entry_is_destroyed() {
    let mut replica = Replica::new();
    replica.receive(vec![put("kuubu", MARKER), put("bus", "1")]);
    replica.pin("kuubu", MARKER);
    let reader = replica.store.reader().clone();
    let id = uelzen().id();

    replica.block("kuubu");
    assert!(
        replica.marker_is_on_disk(),
        "freed pages should still contain the marker"
    );
    assert!(replica.sweep());

    assert_eq!(
        reader.leaf(&id, &slug("kuubu")).unwrap().unwrap().entry(),
        None
    );

    replica.receive(vec![put("kuubu", &format!("{MARKER} again"))]);
    assert!(!replica.marker_is_on_disk());
    let served = catalog(&replica.store, &uelzen());
    let blocked = reader.blocked_slugs(&id).unwrap();
    assert_eq!(served.absent_slugs(), blocked);
    let update = served.verify_excluding(&Default::default(), &blocked, |_| None);
    assert_eq!(update.unwrap().entries().len(), 1);
    replica.receive(vec![erase("kuubu")]);
    assert_eq!(assert_consistent(&reader, &id), 3);
}

#[test]
fn block_of_an_asset_covers_its_releases() {
    let names = [
        "kuubu",
        "kuubu--0000000000000000",
        "kuubu--ffffffffffffffff",
    ];
    let [asset, early, late] = names;
    let unrelated = "kuubu-2--0000000000000000";
    let mut replica = Replica::new();
    replica.receive(vec![
        put(asset, MARKER),
        put(early, MARKER),
        put(unrelated, "1"),
    ]);

    let blocked = [EntryKey::new(uelzen().id(), slug(asset))].into();
    let deleted = replica.store.set_blocked(&blocked, Vec::new()).unwrap();
    assert_eq!(deleted.len(), 2);
    assert!(replica.sweep());
    replica.receive(vec![put(late, MARKER)]);
    assert!(!replica.marker_is_on_disk());
    assert!(replica.has(unrelated, "1"));

    let received = names.map(|name| entry(name, MARKER)).to_vec();
    let returned = replica.store.set_blocked(&blocked, received.clone());
    assert_eq!(returned.unwrap(), []);
    let returned = replica.store.set_blocked(&BTreeSet::new(), received);
    assert_eq!(returned.unwrap().len(), 3);
    assert!(names.iter().all(|name| replica.has(name, MARKER)));
    assert_eq!(assert_consistent(replica.store.reader(), &uelzen().id()), 2);
}

#[test]
fn blocked_entry_does_not_prevent_publishing_others() {
    let uelzen = uelzen();
    let mut owner = store_with(&uelzen, &[put("kuubu", "1")]);
    let blocked = BTreeSet::from([EntryKey::new(uelzen.id(), slug("kuubu"))]);
    owner.set_blocked(&blocked, Vec::new()).unwrap();
    let refused = uelzen.publish(&mut owner, vec![put("kuubu", "2")]);
    assert!(matches!(refused, Err(PublishError::Blocked(_))));
    uelzen.publish(&mut owner, vec![put("bus", "1")]).unwrap();
    let clone = store_with(&uelzen, &[put("kuubu", "1"), put("kuubu", MARKER)]);
    let foreign = catalog(&clone, &uelzen);
    let merged = repair(&mut owner, &uelzen.signer, foreign, START);
    assert!(matches!(merged, Ok(RepairOutcome::Signed(_))));
    assert_eq!(owner.reader().lost_entries().unwrap(), []);
    assert_eq!(catalog(&owner, &uelzen).entries, [entry("bus", "1")]);
    uelzen
        .publish(&mut owner, vec![withdraw("kuubu", "mistake")])
        .unwrap();
    assert!(owner.acknowledge_alarm(1).unwrap());
    assert_eq!(assert_consistent(owner.reader(), &uelzen.id()), 4);
    assert_eq!(owner.delete_catalog(&uelzen.id()).unwrap(), None);
}

#[test]
fn blocked_entries_are_hidden_from_readers() {
    let mut replica = Replica::new();
    replica.receive(vec![put("kuubu", MARKER)]);
    replica.pin("kuubu", MARKER);
    let id = uelzen().id();
    let reader = replica.store.reader().clone();
    let reader = reader
        .with_hidden([EntryKey::new(id, slug("kuubu"))].into())
        .unwrap();
    assert_eq!(reader.entry(&digest("kuubu", MARKER)).unwrap(), None);
    assert_eq!(
        reader.leaves(&id).unwrap().iter().find_map(Leaf::entry),
        None
    );
    assert_eq!(reader.delta(&id, Since::Start).unwrap().unwrap().count(), 0);
}

#[test]
fn deleted_catalog_can_be_pulled_again() {
    let mut replica = Replica::new();
    replica.receive(vec![put("a", MARKER), put("b", MARKER), put("c", MARKER)]);
    replica.receive(vec![put("a", "2"), erase("b")]);
    replica.pin("a", "2");
    let slugs = replica.store.delete_catalog(&uelzen().id()).unwrap();
    assert_eq!(slugs.unwrap().len(), 3);
    assert!(replica.sweep());
    assert!(!replica.marker_is_on_disk());
    let figures = replica.store.reader().stats().unwrap();
    assert_eq!(
        (figures.catalogs, figures.leaves, figures.entries),
        (0, 0, 0)
    );
    assert!(replica.has("a", "2"), "an adopted version stays");
    replica.store_catalog(catalog(&replica.origin, &uelzen()));
    assert_eq!(assert_consistent(replica.store.reader(), &uelzen().id()), 2);
}

#[test]
fn rewrite_keeps_every_row_of_a_large_table() {
    let mut replica = Replica::new();
    let text = "x".repeat(10_000);
    let large = (0..300).map(|number| put(&format!("plan-{number}"), &text));
    replica.receive(large.chain([put("kuubu", MARKER)]).collect());
    replica.block("kuubu");
    assert!(replica.sweep());
    assert!(!replica.marker_is_on_disk());

    drop(replica.store);
    replica.store = Store::open(&replica.path).unwrap();
    assert!((0..300).all(|number| replica.has(&format!("plan-{number}"), &text)));
}

#[test]
fn interrupted_rewrite_is_retried() {
    let mut replica = Replica::new();
    replica.receive(vec![put("kuubu", MARKER), put("bus", "1")]);
    replica.block("kuubu");
    drop(replica.store.rewrite(&replica.path).unwrap());
    drop(replica.store);
    replica.store = Store::open(&replica.path).unwrap();
    let stream = replica.store.reader().delta(&uelzen().id(), Since::Start);
    assert!(replica.sweep());
    assert!(!replica.marker_is_on_disk());
    assert_eq!(delta(stream.unwrap().unwrap()).entries, [entry("bus", "1")]);

    replica.receive(vec![put("rad", "1")]);
    drop(replica.store);
    replica.store = Store::open(&replica.path).unwrap();
    assert!(replica.has("rad", "1") && !replica.sweep());
}

#[test]
fn own_store_keeps_what_a_thief_erases_until_acknowledged() {
    let mut owner = store_with(&uelzen(), &[put("kuubu", MARKER)]);
    let thief = store_with(
        &uelzen(),
        &[put("kuubu", MARKER), put("kuubu", "2"), erase("kuubu")],
    );
    repair(
        &mut owner,
        &uelzen().signer,
        catalog(&thief, &uelzen()),
        START,
    )
    .unwrap();
    let last_own = |owner: &Store| owner.reader().last_own(uelzen().identity()).unwrap();
    assert_eq!(
        delta(last_own(&owner).unwrap()).entries,
        [entry("kuubu", MARKER)]
    );

    assert!(owner.acknowledge_alarm(1).unwrap());
    assert!(last_own(&owner).is_none());
    assert_eq!(
        owner.reader().entry(&digest("kuubu", MARKER)).unwrap(),
        None
    );
}
