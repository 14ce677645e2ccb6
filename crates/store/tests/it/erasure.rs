//! Erasing, blocking and deleting data, and checking that it leaves no trace in the file.

use std::collections::BTreeSet;
use std::path::PathBuf;

use kreisnetz_catalog::{BLOCKED_REASON, Change, Delta, Leaf, Since};
use kreisnetz_identity::{Digest, Timestamp};
use kreisnetz_store::{
    Changes, PublishError, QUARANTINE_SECONDS, QUARANTINE_SLACK_SECONDS, Repair, SNAPSHOTS_MAX,
    Store, repair,
};
use kreisnetz_testkit::{DAY, START, entry, network, put, slug, withdraw};
use tempfile::TempDir;

use crate::fixtures::{County, assert_whole, coesfeld, delta, store_of, uelzen};

const MARKER: &str = "Erika Mustermann";

fn erase(name: &str) -> Change {
    withdraw(name, "personal-data")
}

fn digest(name: &str, text: &str) -> Digest {
    Digest::of(&entry(name, text))
}

fn catalog(store: &Store, county: &County) -> Delta {
    let serving = store.reader().delta(&county.id(), Since::Nothing);
    delta(serving.unwrap().unwrap())
}

fn machine(county: &County, changes: &[Change]) -> Store {
    let mut store = store_of(&[]);
    for change in changes {
        county.publish(&mut store, vec![change.clone()]).unwrap();
    }
    store
}

/// A node with an on-disk store that replicates from Uelzen's store, `origin`.
struct Holder {
    store: Store,
    origin: Store,
    path: PathBuf,
    folder: TempDir,
}

impl Holder {
    fn new() -> Self {
        let folder = TempDir::new().unwrap();
        let path = folder.path().join("store.redb");
        let mut store = Store::create(&path, network()).unwrap();
        for county in [uelzen(), coesfeld()] {
            store.put_identity(county.identity()).unwrap();
        }
        store.set_time(START);
        Self {
            store,
            origin: store_of(&[]),
            path,
            folder,
        }
    }

    fn receive(&mut self, changes: Vec<Change>) {
        uelzen().publish(&mut self.origin, changes).unwrap();
        self.take(catalog(&self.origin, &uelzen()));
    }

    /// Verifies and stores a catalog ignoring blocks, like a pull that started before they arrived.
    fn take(&mut self, catalog: Delta) {
        let update = catalog.verify(&[], |_| None).unwrap();
        self.store.put(&update).unwrap();
    }

    fn has(&self, name: &str, text: &str) -> bool {
        let bytes = self.store.reader().entry(&digest(name, text));
        bytes.unwrap().is_some()
    }

    fn pin(&mut self, name: &str, text: &str) {
        let version = (uelzen().id(), slug(name), digest(name, text));
        self.store.keep_entries(&[version].into()).unwrap();
    }

    fn block(&mut self, name: &str) {
        let blocked = [(uelzen().id(), slug(name))].into();
        assert_eq!(self.store.block_entries(&blocked).unwrap().len(), 1);
    }

    /// Runs the node's periodic cleanup. Returns whether the file was rewritten.
    fn sweep(&mut self, now: Timestamp) -> bool {
        self.store.expire_erasures(now).unwrap();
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
                .any(|it| it == MARKER.as_bytes())
        })
    }
}

#[test]
fn erasure_hides_now_and_destroys_later() {
    let (mut holder, second) = (Holder::new(), format!("{MARKER} 2"));
    holder.receive(vec![put("kuubu", MARKER), put("bus", "1")]);
    holder.pin("kuubu", MARKER);
    holder.receive(vec![put("kuubu", &second)]);
    holder.receive(vec![erase("kuubu")]);
    assert!(!holder.has("kuubu", MARKER) && !holder.has("kuubu", &second));
    assert_eq!(holder.store.reader().entry_count().unwrap(), 1);
    holder.receive(vec![put("kuubu", "clean")]);
    holder.pin("kuubu", MARKER);
    assert!(!holder.has("kuubu", MARKER));

    assert!(!holder.sweep(START.plus(QUARANTINE_SECONDS - 1)));
    let reader = holder.store.reader().clone();
    let (_, head) = reader.snapshots(&uelzen().id()).unwrap()[0];
    let snapshot = reader.snapshot(uelzen().identity(), &head).unwrap();
    let before = delta(snapshot.unwrap()).verify(&[], |_| None).unwrap();
    assert!(before.entries().contains_key(&digest("kuubu", &second)));
    assert!(holder.marker_is_on_disk());

    assert!(holder.sweep(START.plus(QUARANTINE_SECONDS)));
    assert!(!holder.marker_is_on_disk());
    assert_eq!(reader.snapshots(&uelzen().id()).unwrap(), []);
    holder.receive(vec![put("radweg", "1")]);
    assert_eq!(assert_whole(&reader, &uelzen().id()), 5);
}

#[test]
fn later_reason_erases_too() {
    let mut holder = Holder::new();
    holder.receive(vec![put("kuubu", MARKER)]);
    holder.pin("kuubu", MARKER);
    holder.receive(vec![withdraw("kuubu", "mistake")]);
    assert!(holder.has("kuubu", MARKER));
    holder.receive(vec![withdraw("kuubu", "legal")]);
    assert!(!holder.has("kuubu", MARKER));
    assert!(holder.sweep(START.plus(QUARANTINE_SECONDS)));
    assert!(!holder.marker_is_on_disk());
}

#[test]
fn erasure_spares_other_publishers() {
    let mut holder = Holder::new();
    holder.receive(vec![put("kuubu", "1")]);
    holder.pin("kuubu", "1");
    holder.receive(vec![put("kuubu", "2")]);
    let mut copier = store_of(&[]);
    for change in [put("kuubu", "2"), erase("kuubu")] {
        coesfeld().publish(&mut copier, vec![change]).unwrap();
        holder.take(catalog(&copier, &coesfeld()));
    }
    assert!(holder.sweep(START.plus(QUARANTINE_SECONDS)));
    assert!(holder.has("kuubu", "1") && holder.has("kuubu", "2"));
}

#[test]
fn erasure_flood_is_bounded() {
    let mut holder = Holder::new();
    let times = (0..40).map(|step| START.plus(step * step * 600));
    let times = Vec::from_iter(times);
    for (number, time) in times.iter().enumerate() {
        holder.store.set_time(*time);
        holder.receive(vec![put(&format!("e{number}"), MARKER)]);
        holder.receive(vec![erase(&format!("e{number}"))]);
    }
    let snapshots = holder.store.reader().snapshots(&uelzen().id()).unwrap();
    assert_eq!((snapshots.len(), snapshots[0].0), (SNAPSHOTS_MAX, START));
    let mut rewrites = times[..10].to_vec();
    rewrites.retain(|time| holder.sweep(time.plus(QUARANTINE_SECONDS)));
    assert_eq!(rewrites.len(), 2);
    assert!(rewrites[1].since(rewrites[0]) > QUARANTINE_SLACK_SECONDS);
}

#[test]
fn wrong_receipt_time_restarts_quarantine() {
    for received in [Timestamp::from_seconds(DAY), START.plus(3650 * DAY)] {
        let mut holder = Holder::new();
        holder.store.set_time(received);
        holder.receive(vec![put("kuubu", MARKER)]);
        holder.receive(vec![erase("kuubu")]);
        assert!(!holder.sweep(START));
        assert!(holder.sweep(START.plus(QUARANTINE_SECONDS)));
        assert!(!holder.marker_is_on_disk());
    }
}

#[test]
fn loser_omits_erased_entry() {
    let base = put("kuubu", MARKER);
    let lost = machine(&uelzen(), &[base.clone(), put("bus", "1")]);
    let mut owner = machine(&uelzen(), &[base, put("rad", "1"), erase("kuubu")]);
    let mut holder = Holder::new();
    holder.take(catalog(&lost, &uelzen()));
    holder.take(catalog(&owner, &uelzen()));
    let head = catalog(&lost, &uelzen()).head.digest();
    let loser = holder.store.reader().loser(uelzen().identity(), &head);
    let loser = delta(loser.unwrap().unwrap());
    assert_eq!(loser.entries, [entry("bus", "1")]);
    assert!(holder.sweep(START.plus(QUARANTINE_SECONDS)));
    assert!(!holder.marker_is_on_disk());

    let merged = repair(&mut owner, &uelzen().signer, loser, START, Vec::new());
    assert!(matches!(merged, Ok(Repair::Signed(_))));
    assert_eq!(catalog(&owner, &uelzen()).entries.len(), 2);
}

#[test]
fn erased_entry_never_becomes_a_draft() {
    let mut owner = machine(&uelzen(), &[put("kuubu", "1"), erase("kuubu")]);
    let clone = machine(&uelzen(), &[put("kuubu", "1"), put("kuubu", MARKER)]);
    let foreign = catalog(&clone, &uelzen());
    repair(&mut owner, &uelzen().signer, foreign, START, Vec::new()).unwrap();
    assert_eq!(owner.reader().lost_entries().unwrap(), []);
    assert_eq!(
        owner.reader().entry(&digest("kuubu", MARKER)).unwrap(),
        None
    );
}

#[test]
fn blocked_entry_is_destroyed_permanently() {
    let mut holder = Holder::new();
    holder.receive(vec![put("kuubu", MARKER), put("bus", "1")]);
    holder.pin("kuubu", MARKER);
    let (reader, id) = (holder.store.reader().clone(), uelzen().id());
    let watermark = reader.sequence().unwrap();
    holder.block("kuubu");
    assert!(holder.marker_is_on_disk(), "redb leaves the bytes behind");
    assert!(holder.sweep(START));
    let Ok(Changes::Since(changes)) = reader.changes_since(watermark, 9) else {
        panic!("the log has the change");
    };
    assert_eq!(changes[0].withdrawn.as_deref(), Some(BLOCKED_REASON));
    assert_eq!(
        reader.leaf(&id, &slug("kuubu")).unwrap().unwrap().entry(),
        None
    );

    holder.receive(vec![put("kuubu", &format!("{MARKER} again"))]);
    assert!(!holder.marker_is_on_disk());
    let served = catalog(&holder.store, &uelzen());
    let blocked = reader.blocked_slugs(&id).unwrap();
    assert_eq!(served.absent(), blocked);
    let update = served.verify_without(&Default::default(), &blocked, |_| None);
    assert_eq!(update.unwrap().entries().len(), 1);
    holder.receive(vec![erase("kuubu")]);
    assert_eq!(assert_whole(&reader, &id), 3);
}

#[test]
fn block_ends_a_quarantine() {
    let mut holder = Holder::new();
    holder.receive(vec![put("kuubu", MARKER)]);
    holder.receive(vec![erase("kuubu")]);
    holder.block("kuubu");
    assert!(holder.sweep(START));
    assert!(!holder.marker_is_on_disk());
}

#[test]
fn owner_keeps_publishing_after_block() {
    let uelzen = uelzen();
    let mut owner = machine(&uelzen, &[put("kuubu", "1")]);
    let blocked = BTreeSet::from([(uelzen.id(), slug("kuubu"))]);
    owner.block_entries(&blocked).unwrap();
    let refused = uelzen.publish(&mut owner, vec![put("kuubu", "2")]);
    assert!(matches!(refused, Err(PublishError::Blocked(_))));
    uelzen.publish(&mut owner, vec![put("bus", "1")]).unwrap();
    let clone = machine(&uelzen, &[put("kuubu", "1"), put("kuubu", MARKER)]);
    let foreign = catalog(&clone, &uelzen);
    let merged = repair(&mut owner, &uelzen.signer, foreign, START, Vec::new());
    assert!(matches!(merged, Ok(Repair::Signed(_))));
    assert_eq!(owner.reader().lost_entries().unwrap(), []);
    assert_eq!(catalog(&owner, &uelzen).entries, [entry("bus", "1")]);
    uelzen
        .publish(&mut owner, vec![withdraw("kuubu", "mistake")])
        .unwrap();
    assert!(owner.acknowledge(1).unwrap());
    assert_eq!(assert_whole(owner.reader(), &uelzen.id()), 4);
    assert_eq!(owner.delete_catalog(&uelzen.id()).unwrap(), None);
}

#[test]
fn reader_hides_unapplied_blocks() {
    let mut holder = Holder::new();
    holder.receive(vec![put("kuubu", MARKER)]);
    holder.pin("kuubu", MARKER);
    let (id, reader) = (uelzen().id(), holder.store.reader().clone());
    let reader = reader
        .hiding([(id, slug("kuubu"))].into(), |_| false)
        .unwrap();
    assert_eq!(reader.entry(&digest("kuubu", MARKER)).unwrap(), None);
    assert_eq!(
        reader.leaves(&id).unwrap().iter().find_map(Leaf::entry),
        None
    );
    assert_eq!(
        reader.delta(&id, Since::Nothing).unwrap().unwrap().count(),
        0
    );
}

#[test]
fn delete_catalog_then_pull_again() {
    let mut holder = Holder::new();
    holder.receive(vec![put("a", MARKER), put("b", MARKER), put("c", MARKER)]);
    holder.pin("a", MARKER);
    holder.receive(vec![put("a", "2"), erase("b")]);
    let slugs = holder.store.delete_catalog(&uelzen().id()).unwrap();
    assert_eq!(slugs.unwrap().len(), 3);
    assert!(holder.sweep(START));
    assert!(!holder.marker_is_on_disk());
    let figures = holder.store.reader().figures().unwrap();
    assert_eq!(
        (figures.catalogs, figures.leaves, figures.entries),
        (0, 0, 0)
    );
    holder.take(catalog(&holder.origin, &uelzen()));
    assert_eq!(assert_whole(holder.store.reader(), &uelzen().id()), 2);
}

#[test]
fn interrupted_rewrite_is_retried() {
    let mut holder = Holder::new();
    holder.receive(vec![put("kuubu", MARKER), put("bus", "1")]);
    holder.block("kuubu");
    drop(holder.store.rewrite(&holder.path).unwrap());
    drop(holder.store);
    holder.store = Store::open(&holder.path).unwrap();
    let serving = holder.store.reader().delta(&uelzen().id(), Since::Nothing);
    assert!(holder.sweep(START));
    assert!(!holder.marker_is_on_disk());
    assert_eq!(
        delta(serving.unwrap().unwrap()).entries,
        [entry("bus", "1")]
    );

    holder.receive(vec![put("rad", "1")]);
    drop(holder.store);
    holder.store = Store::open(&holder.path).unwrap();
    assert!(holder.has("rad", "1") && !holder.sweep(START));
}
