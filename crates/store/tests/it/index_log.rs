//! The change log, as read by an index.

use kreisnetz_store::{CHANGES_MAX, Changes, Store};
use kreisnetz_testkit::{put, slug, withdraw};

use crate::fixtures::{County, memory_store, uelzen};

fn slugs_since(store: &Store, watermark: u64) -> Vec<(u64, String)> {
    match store.reader().changes_since(watermark, 100).unwrap() {
        Changes::Since(changes) => changes
            .into_iter()
            .map(|change| (change.sequence, change.slug.to_string()))
            .collect(),
        Changes::Rebuild => panic!("log should cover watermark {watermark}"),
    }
}

#[test]
fn returns_changes_after_given_sequence_number() {
    let uelzen = uelzen();
    let mut store = memory_store(&[&uelzen]);
    assert_eq!(slugs_since(&store, 0), []);
    let first = uelzen.full_update(
        &[],
        vec![put("kuubu", "Nachnutzung"), put("radweg", "Karte")],
        1,
        &[],
    );
    store.put(&first).unwrap();
    store
        .put(&uelzen.full_update(
            first.leaves(),
            vec![withdraw("radweg", "mistake")],
            2,
            &[kreisnetz_testkit::entry("kuubu", "Nachnutzung")],
        ))
        .unwrap();
    assert_eq!(
        slugs_since(&store, 0),
        [
            (1, "kuubu".into()),
            (2, "radweg".into()),
            (3, "radweg".into())
        ]
    );
    assert_eq!(slugs_since(&store, 2), [(3, "radweg".into())]);
    assert_eq!(slugs_since(&store, 3), []);
    let Changes::Since(one) = store.reader().changes_since(0, 1).unwrap() else {
        panic!("unexpected rebuild")
    };
    assert_eq!(
        (one[0].sequence, &one[0].publisher, &one[0].slug),
        (1, &uelzen.id(), &slug("kuubu"))
    );
    assert_eq!(one.len(), 1, "limit should be respected");
}

#[test]
fn unknown_sequence_number_requires_index_rebuild() {
    let store = memory_store(&[]);
    assert_eq!(
        store.reader().changes_since(7, 100).unwrap(),
        Changes::Rebuild
    );
}

#[test]
fn outdated_sequence_number_requires_index_rebuild() {
    let uelzen = uelzen();
    let mut store = memory_store(&[&uelzen]);
    let mut sequence = 0;
    for seq in 1.. {
        store.put(&full_catalog(&uelzen, seq)).unwrap();
        sequence = store.reader().sequence().unwrap();
        if sequence > CHANGES_MAX + 1 {
            break;
        }
    }
    assert_eq!(
        store.reader().changes_since(0, 1).unwrap(),
        Changes::Rebuild
    );
    assert_eq!(
        store
            .reader()
            .changes_since(sequence - CHANGES_MAX - 1_000, 1)
            .unwrap(),
        Changes::Rebuild,
        "older rows should be trimmed"
    );
    let Changes::Since(oldest) = store
        .reader()
        .changes_since(sequence - CHANGES_MAX, 1)
        .unwrap()
    else {
        panic!("oldest retained change should be readable")
    };
    assert_eq!(oldest[0].sequence, sequence - CHANGES_MAX + 1);
}

/// Returns an update that changes every entry of a maximum-size catalog.
fn full_catalog(county: &County, seq: u64) -> kreisnetz_catalog::VerifiedUpdate {
    let changes = (0..kreisnetz_catalog::ENTRIES_MAX)
        .map(|number| put(&format!("dienst-{number}"), "kurz"))
        .collect();
    county.full_update(&[], changes, seq, &[])
}

#[test]
fn unchanged_entries_are_not_revised_by_key_rotation() {
    let uelzen = uelzen();
    let mut store = memory_store(&[&uelzen]);
    let entries = |text| vec![put("kuubu", "Nachnutzung"), put("radweg", text)];
    store
        .put(&uelzen.full_update(&[], entries("Karte"), 2, &[]))
        .unwrap();
    let stored = store.reader().leaves(&uelzen.id()).unwrap();
    let recovered = uelzen
        .in_epoch(2)
        .full_update(&stored, entries("Plan"), 1, &[]);
    store.put(&recovered).unwrap();
    let Changes::Since(changes) = store.reader().changes_since(2, 100).unwrap() else {
        panic!("unexpected rebuild")
    };
    let revs: Vec<_> = changes.iter().map(|change| change.rev).collect();
    assert_eq!(revs, [None, Some(1)]);
}
