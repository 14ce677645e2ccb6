//! Adopted versions stay pinned when their publisher replaces or withdraws them.

use std::collections::BTreeSet;

use kreisnetz_identity::Digest;
use kreisnetz_store::{KeptVersion, Store};
use kreisnetz_testkit::{entry, put, slug, withdraw};

use crate::fixtures::{County, store_of, uelzen};

fn kuubu(text: &str) -> (Digest, Vec<u8>) {
    let bytes = entry("kuubu", text);
    (Digest::of(&bytes), bytes)
}

fn versions<const N: usize>(digests: [Digest; N]) -> BTreeSet<KeptVersion> {
    digests
        .map(|digest| (uelzen().id(), slug("kuubu"), digest))
        .into()
}

/// Returns a store that has received two versions of `kuubu`. If `keep` is set, the first is
/// pinned.
fn store_with_kuubu(uelzen: &County, keep: bool) -> Store {
    let mut store = store_of(&[uelzen]);
    let first = uelzen.whole(&[], vec![put("kuubu", "2.1.0")], 1, &[]);
    store.put(&first).unwrap();
    if keep {
        assert!(store.keep_entries(&versions([kuubu("2.1.0").0])).unwrap());
    }
    let held = store.reader().leaves(&uelzen.id()).unwrap();
    store
        .put(&uelzen.whole(&held, vec![put("kuubu", "2.2.0")], 2, &[]))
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
        store.reader().figures().unwrap().entries,
        1,
        "a replica is as large as everybody's"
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
    let held = store.reader().leaves(&uelzen.id()).unwrap();
    store
        .put(&uelzen.whole(&held, vec![withdraw("kuubu", "mistake")], 3, &[]))
        .unwrap();
    assert_eq!(store.reader().entry(&digest).unwrap(), Some(bytes));
    assert!(
        !store.keep_entries(&versions([digest])).unwrap(),
        "it is kept already"
    );
    assert!(store.keep_entries(&BTreeSet::new()).unwrap());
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
fn unpinning_spares_listed_entry() {
    let uelzen = uelzen();
    let (digest, bytes) = kuubu("2.2.0");
    let mut store = store_with_kuubu(&uelzen, true);
    store
        .keep_entries(&versions([digest, Digest::of(b"never seen")]))
        .unwrap();
    store.keep_entries(&BTreeSet::new()).unwrap();
    assert_eq!(
        store.reader().entry(&digest).unwrap(),
        Some(bytes),
        "its publisher still lists it"
    );
    assert_eq!(store.reader().entry(&kuubu("2.1.0").0).unwrap(), None);
}
