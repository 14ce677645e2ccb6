//! Storing, rejecting and reading updates.

use std::collections::BTreeMap;

use kreisnetz_catalog::{Delta, Leaf, Since, parse_head};
use kreisnetz_identity::Digest;
use kreisnetz_store::{ApplyOutcome, HISTORY_HEADS_MAX, PutError, Rejection, Store};
use kreisnetz_testkit::{entry, put, slug, withdraw};

use crate::fixtures::{assert_consistent, coesfeld, county, memory_store, uelzen};

#[test]
fn stored_update_can_be_read_back() {
    let uelzen = uelzen();
    let mut store = memory_store(&[&uelzen]);
    let update = uelzen.full_update(
        &[],
        vec![put("kuubu", "Nachnutzung"), put("radweg", "Karte")],
        1,
        &[],
    );
    assert_eq!(
        store.put(&update).unwrap(),
        ApplyOutcome::Stored {
            changed: 2,
            has_loser: false
        }
    );
    let reader = store.reader();
    assert_eq!(reader.publishers().unwrap(), [uelzen.id()]);
    assert_eq!(
        reader.head(&uelzen.id()).unwrap().unwrap().bytes(),
        update.head().bytes()
    );
    assert_eq!(reader.heads().unwrap().len(), 1);
    assert_eq!(reader.leaves(&uelzen.id()).unwrap(), update.leaves());
    let leaf = reader.leaf(&uelzen.id(), &slug("kuubu")).unwrap().unwrap();
    assert_eq!(
        reader.entry(&leaf.entry().unwrap().0).unwrap(),
        Some(entry("kuubu", "Nachnutzung"))
    );
    assert_eq!(
        reader.identity(&uelzen.id()).unwrap().unwrap(),
        *uelzen.identity()
    );
    assert_eq!(assert_consistent(reader, &uelzen.id()), 1);
    let figures = reader.stats().unwrap();
    assert_eq!(
        (
            figures.catalogs,
            figures.leaves,
            figures.entries,
            figures.entry_bytes
        ),
        (1, 2, 2, update.head().bytes)
    );
}

#[test]
fn put_is_idempotent() {
    let uelzen = uelzen();
    let mut store = memory_store(&[&uelzen]);
    let update = uelzen.full_update(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]);
    store.put(&update).unwrap();
    assert_eq!(store.put(&update).unwrap(), ApplyOutcome::AlreadyStored);
}

#[test]
fn rejects_unknown_identity() {
    let mut store = memory_store(&[&coesfeld()]);
    let update = uelzen().full_update(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]);
    assert!(matches!(
        store.put(&update),
        Err(PutError::Rejected(Rejection::IdentityMissing))
    ));
    assert_eq!(store.reader().stats().unwrap().entries, 0);
}

#[test]
fn withdrawal_deletes_entry_and_keeps_tombstone() {
    let uelzen = uelzen();
    let mut store = memory_store(&[&uelzen]);
    let first = uelzen.full_update(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]);
    store.put(&first).unwrap();
    store
        .put(&uelzen.full_update(first.leaves(), vec![withdraw("kuubu", "mistake")], 2, &[]))
        .unwrap();
    let digest = Digest::of(&entry("kuubu", "Nachnutzung"));
    assert_eq!(store.reader().entry(&digest).unwrap(), None);
    assert!(!store.reader().has_entry(&digest).unwrap());
    let leaf = store
        .reader()
        .leaf(&uelzen.id(), &slug("kuubu"))
        .unwrap()
        .unwrap();
    assert_eq!(
        leaf,
        Leaf::withdrawn(slug("kuubu"), "asset".into(), 2, "mistake".into())
    );
}

#[test]
fn deduplicated_entry_is_deleted_only_when_unreferenced() {
    let counties = [uelzen(), coesfeld()];
    let mut store = memory_store(&counties.each_ref());
    let firsts = counties
        .each_ref()
        .map(|county| county.full_update(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]));
    let digest = Digest::of(&entry("kuubu", "Nachnutzung"));
    let outcomes = store.put_all(&firsts).unwrap();
    assert!(outcomes.iter().all(Result::is_ok));
    assert_eq!(store.reader().stats().unwrap().entries, 2);
    store
        .put(&counties[0].full_update(
            firsts[0].leaves(),
            vec![withdraw("kuubu", "mistake")],
            2,
            &[],
        ))
        .unwrap();
    assert!(
        store.reader().entry(&digest).unwrap().is_some(),
        "Coesfeld still lists the entry"
    );
    store
        .put(&counties[1].full_update(
            firsts[1].leaves(),
            vec![withdraw("kuubu", "mistake")],
            2,
            &[],
        ))
        .unwrap();
    assert_eq!(store.reader().entry(&digest).unwrap(), None);
}

#[test]
fn rejects_update_with_missing_entry() {
    let counties = [uelzen(), coesfeld()];
    let mut store = memory_store(&counties.each_ref());
    let first = counties[0].full_update(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]);
    store.put(&first).unwrap();
    let full = counties[1].full_update(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]);
    let head = full.head().clone();
    let without_bytes = Delta {
        head,
        since: Since::Start,
        leaves: full.leaves().to_vec(),
        entries: Vec::new(),
    };
    let update = without_bytes
        .verify(&[], |digest| store.reader().entry(digest).unwrap())
        .unwrap();
    store
        .put(&counties[0].full_update(first.leaves(), vec![withdraw("kuubu", "mistake")], 2, &[]))
        .unwrap();
    let missing = slug("kuubu");
    assert!(
        matches!(store.put(&update), Err(PutError::Rejected(Rejection::EntryMissing(slug))) if slug == missing)
    );
    assert!(store.reader().leaves(&counties[1].id()).unwrap().is_empty());
}

#[test]
fn rejected_update_does_not_fail_batch() {
    let counties = [
        uelzen(),
        coesfeld(),
        county(30, "03354", "Landkreis Lüchow-Dannenberg"),
    ];
    let mut store = memory_store(&[&counties[0], &counties[2]]);
    let updates = counties
        .each_ref()
        .map(|county| county.full_update(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]));
    let outcomes = store.put_all(&updates).unwrap();
    assert!(outcomes[0].is_ok() && outcomes[2].is_ok());
    assert_eq!(
        outcomes[1],
        Err(Rejection::IdentityMissing),
        "Coesfeld's identity is not stored"
    );
}

#[test]
fn delta_contains_only_newer_entries() {
    let uelzen = uelzen();
    let mut source = memory_store(&[&uelzen]);
    let mut target = memory_store(&[&uelzen]);
    let first = uelzen.full_update(
        &[],
        vec![put("kuubu", "alt"), put("radweg", "Karte")],
        1,
        &[],
    );
    let second = uelzen.full_update(
        first.leaves(),
        vec![put("kuubu", "neu")],
        2,
        &[entry("radweg", "Karte")],
    );
    source.put(&first).unwrap();
    target.put(&first).unwrap();
    source.put(&second).unwrap();
    let stream = source
        .reader()
        .delta(&uelzen.id(), Since::Seq(1))
        .unwrap()
        .unwrap();
    let head = stream.head().clone();
    let leaves = stream.leaves().to_vec();
    let entries: Vec<_> = stream.map(Result::unwrap).collect();
    assert_eq!(
        entries,
        [entry("kuubu", "neu")],
        "only the changed entry should be sent"
    );
    let stored = target.reader().leaves(&uelzen.id()).unwrap();
    let delta = Delta {
        head,
        since: Since::Seq(1),
        leaves,
        entries,
    };
    target
        .put(
            &delta
                .verify(&stored, |digest| target.reader().entry(digest).unwrap())
                .unwrap(),
        )
        .unwrap();
    assert_eq!(
        target.reader().leaves(&uelzen.id()).unwrap(),
        second.leaves()
    );
    assert!(
        source
            .reader()
            .delta(&coesfeld().id(), Since::Start)
            .unwrap()
            .is_none(),
        "Coesfeld has no stored catalog"
    );
}

#[test]
fn serves_entries_sorted_by_slug() {
    let counties = [uelzen(), coesfeld()];
    let mut store = memory_store(&counties.each_ref());
    let expect = |store: &Store, expected: &BTreeMap<String, String>| {
        let served: Vec<_> = store
            .reader()
            .delta(&counties[0].id(), Since::Start)
            .unwrap()
            .unwrap()
            .map(Result::unwrap)
            .collect();
        assert_eq!(
            served,
            expected
                .iter()
                .map(|(name, text)| entry(name, text))
                .collect::<Vec<_>>()
        );
    };
    // Store Coesfeld's entries first, so that Uelzen's entries are not contiguous. The two counties
    // share one entry.
    store
        .put(&counties[1].full_update(
            &[],
            vec![put("angebot-03", "alt"), put("radweg", "Karte")],
            1,
            &[],
        ))
        .unwrap();
    let mut expected: BTreeMap<String, String> = (0..20)
        .map(|number| (format!("angebot-{number:02}"), "alt".to_owned()))
        .collect();
    let mut last = counties[0].full_update(
        &[],
        expected
            .iter()
            .map(|(name, text)| put(name, text))
            .collect(),
        1,
        &[],
    );
    store.put(&last).unwrap();
    expect(&store, &expected);
    for (seq, number) in (2..).zip([7, 8, 9, 0, 19, 3, 12, 7]) {
        let name = format!("angebot-{number:02}");
        let text = format!("neu {seq}");
        let stored: Vec<_> = expected
            .iter()
            .map(|(name, text)| entry(name, text))
            .collect();
        last = counties[0].full_update(last.leaves(), vec![put(&name, &text)], seq, &stored);
        store.put(&last).unwrap();
        expected.insert(name, text);
        expect(&store, &expected);
    }
}

#[test]
fn delta_stream_is_isolated_from_later_writes() {
    let uelzen = uelzen();
    let mut store = memory_store(&[&uelzen]);
    let first = uelzen.full_update(&[], vec![put("kuubu", "alt")], 1, &[]);
    store.put(&first).unwrap();
    let stream = store
        .reader()
        .delta(&uelzen.id(), Since::Start)
        .unwrap()
        .unwrap();
    store
        .put(&uelzen.full_update(first.leaves(), vec![withdraw("kuubu", "mistake")], 2, &[]))
        .unwrap();
    assert_eq!(stream.head().seq, 1);
    assert_eq!(
        stream.map(Result::unwrap).collect::<Vec<_>>(),
        [entry("kuubu", "alt")]
    );
}

#[test]
fn trims_history_of_other_publishers_only() {
    let counties = [uelzen(), coesfeld()];
    let mut store = memory_store(&counties.each_ref());
    store.set_own_publisher(&counties[0].id()).unwrap();
    assert_eq!(
        store.reader().own_publisher().unwrap(),
        Some(counties[0].id())
    );
    for seq in 1..=HISTORY_HEADS_MAX as u64 + 6 {
        for county in &counties {
            store
                .put(&county.full_update(&[], Vec::new(), seq, &[]))
                .unwrap();
        }
    }
    let [own, other] = counties
        .each_ref()
        .map(|county| store.reader().history(&county.id(), 1_000).unwrap());
    assert_eq!(
        (own.len(), other.len()),
        (HISTORY_HEADS_MAX + 6, HISTORY_HEADS_MAX)
    );
    let newest = parse_head(&other[0]).unwrap().claims().seq;
    let oldest = parse_head(&other[HISTORY_HEADS_MAX - 1])
        .unwrap()
        .claims()
        .seq;
    assert_eq!((newest, oldest), (HISTORY_HEADS_MAX as u64 + 6, 7));
}

#[test]
fn saving_peer_state_replaces_the_previous_value() {
    let mut store = memory_store(&[]);
    store.put_peer_state("anchors", b"Coesfeld").unwrap();
    store.put_peer_state("anchors", b"Uelzen").unwrap();
    assert_eq!(
        store.reader().peer_state("anchors").unwrap().unwrap(),
        b"Uelzen"
    );
    assert_eq!(store.reader().peer_state("standing").unwrap(), None);
}

#[test]
fn aborted_transaction_does_not_affect_cache() {
    let uelzen = uelzen();
    let mut store = memory_store(&[&uelzen]);
    let all = |text| {
        (0..300)
            .map(|number| put(&format!("karte-{number}"), text))
            .collect()
    };
    let first = uelzen.full_update(&[], all("alt"), 1, &[]);
    let second = uelzen.full_update(first.leaves(), all("neu"), 2, &[]);
    let stored = |store: &Store| store.reader().catalog(&uelzen.id()).unwrap();
    store.put(&first).unwrap();
    let base = stored(&store).base();
    store.batch().unwrap().put(&second, base).unwrap().unwrap();
    assert_eq!(stored(&store).leaves(), first.leaves());
    store.put_with_base(&second, base).unwrap();
    assert_eq!(stored(&store).leaves(), second.leaves());
    assert_eq!(assert_consistent(store.reader(), &uelzen.id()), 2);
}
