//! Adopted versions stay pinned when their publisher replaces or withdraws them.

use std::collections::BTreeSet;

use kreisnetz_identity::Digest;
use kreisnetz_store::{PinnedVersion, Store};
use kreisnetz_testkit::{entry, put, slug, withdraw};

use crate::fixtures::{County, memory_store, uelzen};

fn kuubu(text: &str) -> (Digest, Vec<u8>) {
    let bytes = entry("kuubu", text);
    (Digest::of(&bytes), bytes)
}

fn versions<const N: usize>(digests: [Digest; N]) -> BTreeSet<PinnedVersion> {
    digests
        .map(|digest| (uelzen().id(), slug("kuubu"), digest))
        .into()
}

/// Returns a store in which the entry `kuubu` was updated once. If `keep` is set, the old version
/// is pinned.
fn store_with_kuubu(uelzen: &County, keep: bool) -> Store {
    let mut store = memory_store(&[uelzen]);
    let first = uelzen.full_update(&[], vec![put("kuubu", "2.1.0")], 1, &[]);
    store.put(&first).unwrap();
    if keep {
        assert!(store.set_pinned(&versions([kuubu("2.1.0").0])).unwrap());
    }
    let stored = store.reader().leaves(&uelzen.id()).unwrap();
    store
        .put(&uelzen.full_update(&stored, vec![put("kuubu", "2.2.0")], 2, &[]))
        .unwrap();
    store
}

#[test]
fn replaced_entry_survives_only_if_pinned() {
    let uelzen = uelzen();
    let (digest, bytes) = kuubu("2.1.0");
    let store = store_with_kuubu(&uelzen, true);
    assert_eq!(store.reader().entry(&digest).unwrap(), Some(bytes));
    assert_eq!(
        store.reader().stats().unwrap().entries,
        1,
        "pinned versions should not be counted"
    );
    assert_eq!(
        store_with_kuubu(&uelzen, false)
            .reader()
            .entry(&digest)
            .unwrap(),
        None
    );
}

#[test]
fn withdrawn_entry_survives_until_unpinned() {
    let uelzen = uelzen();
    let (digest, bytes) = kuubu("2.1.0");
    let mut store = store_with_kuubu(&uelzen, true);
    let stored = store.reader().leaves(&uelzen.id()).unwrap();
    store
        .put(&uelzen.full_update(&stored, vec![withdraw("kuubu", "mistake")], 3, &[]))
        .unwrap();
    assert_eq!(store.reader().entry(&digest).unwrap(), Some(bytes));
    assert!(
        !store.set_pinned(&versions([digest])).unwrap(),
        "already pinned"
    );
    assert!(store.set_pinned(&BTreeSet::new()).unwrap());
    assert_eq!(store.reader().entry(&digest).unwrap(), None);
    assert!(
        store
            .reader()
            .leaf(&uelzen.id(), &slug("kuubu"))
            .unwrap()
            .is_some(),
        "the tombstone stays"
    );
}

#[test]
fn unpinning_keeps_entry_that_is_still_published() {
    let uelzen = uelzen();
    let (digest, bytes) = kuubu("2.2.0");
    let mut store = store_with_kuubu(&uelzen, true);
    store
        .set_pinned(&versions([digest, Digest::of(b"never seen")]))
        .unwrap();
    store.set_pinned(&BTreeSet::new()).unwrap();
    assert_eq!(
        store.reader().entry(&digest).unwrap(),
        Some(bytes),
        "its publisher still lists it"
    );
    assert_eq!(store.reader().entry(&kuubu("2.1.0").0).unwrap(), None);
}
