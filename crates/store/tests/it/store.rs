//! Storing, rejecting and reading updates.

use std::collections::BTreeMap;

use kreisnetz_catalog::{Delta, Leaf, Since, parse_head};
use kreisnetz_identity::Digest;
use kreisnetz_store::{Applied, HISTORY_HEADS_MAX, PutError, Refusal, Store};
use kreisnetz_testkit::{entry, put, slug, withdraw};

use crate::fixtures::{assert_whole, coesfeld, county, store_of, uelzen};

#[test]
fn update_round_trips() {
    let uelzen = uelzen();
    let mut store = store_of(&[&uelzen]);
    let update = uelzen.whole(
        &[],
        vec![put("kuubu", "Nachnutzung"), put("radweg", "Karte")],
        1,
        &[],
    );
    assert_eq!(
        store.put(&update).unwrap(),
        Applied::Newer {
            sequence: 2,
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
    assert_eq!(assert_whole(reader, &uelzen.id()), 1);
    let figures = reader.figures().unwrap();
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
    let mut store = store_of(&[&uelzen]);
    let update = uelzen.whole(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]);
    store.put(&update).unwrap();
    assert_eq!(store.put(&update).unwrap(), Applied::Held);
    assert_eq!(store.reader().sequence().unwrap(), 1);
}

#[test]
fn rejects_unknown_identity() {
    let mut store = store_of(&[&coesfeld()]);
    let update = uelzen().whole(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]);
    assert!(matches!(
        store.put(&update),
        Err(PutError::Refused(Refusal::IdentityMissing))
    ));
    assert_eq!(store.reader().figures().unwrap().entries, 0);
}

#[test]
fn withdrawal_deletes_entry_and_keeps_tombstone() {
    let uelzen = uelzen();
    let mut store = store_of(&[&uelzen]);
    let first = uelzen.whole(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]);
    store.put(&first).unwrap();
    store
        .put(&uelzen.whole(first.leaves(), vec![withdraw("kuubu", "mistake")], 2, &[]))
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
fn shared_entry_survives_until_last_withdrawal() {
    let counties = [uelzen(), coesfeld()];
    let mut store = store_of(&counties.each_ref());
    let firsts = counties
        .each_ref()
        .map(|county| county.whole(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]));
    let digest = Digest::of(&entry("kuubu", "Nachnutzung"));
    let outcomes = store.put_all(&firsts).unwrap();
    assert!(outcomes.iter().all(Result::is_ok));
    assert_eq!(store.reader().figures().unwrap().entries, 2);
    store
        .put(&counties[0].whole(
            firsts[0].leaves(),
            vec![withdraw("kuubu", "mistake")],
            2,
            &[],
        ))
        .unwrap();
    assert!(
        store.reader().entry(&digest).unwrap().is_some(),
        "Coesfeld lists it still"
    );
    store
        .put(&counties[1].whole(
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
    let mut store = store_of(&counties.each_ref());
    let first = counties[0].whole(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]);
    store.put(&first).unwrap();
    let whole = counties[1].whole(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]);
    let head = whole.head().clone();
    let without_bytes = Delta {
        head,
        since: Since::Nothing,
        leaves: whole.leaves().to_vec(),
        entries: Vec::new(),
    };
    let update = without_bytes
        .verify(&[], |digest| store.reader().entry(digest).unwrap())
        .unwrap();
    store
        .put(&counties[0].whole(first.leaves(), vec![withdraw("kuubu", "mistake")], 2, &[]))
        .unwrap();
    let missing = slug("kuubu");
    assert!(
        matches!(store.put(&update), Err(PutError::Refused(Refusal::EntryMissing(slug))) if slug == missing)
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
    let mut store = store_of(&[&counties[0], &counties[2]]);
    let updates = counties
        .each_ref()
        .map(|county| county.whole(&[], vec![put("kuubu", "Nachnutzung")], 1, &[]));
    let outcomes = store.put_all(&updates).unwrap();
    assert!(outcomes[0].is_ok() && outcomes[2].is_ok());
    assert_eq!(
        outcomes[1],
        Err(Refusal::IdentityMissing),
        "Coesfeld is not known here"
    );
}

#[test]
fn delta_contains_only_newer_entries() {
    let uelzen = uelzen();
    let (mut here, mut there) = (store_of(&[&uelzen]), store_of(&[&uelzen]));
    let first = uelzen.whole(
        &[],
        vec![put("kuubu", "alt"), put("radweg", "Karte")],
        1,
        &[],
    );
    let second = uelzen.whole(
        first.leaves(),
        vec![put("kuubu", "neu")],
        2,
        &[entry("radweg", "Karte")],
    );
    here.put(&first).unwrap();
    there.put(&first).unwrap();
    here.put(&second).unwrap();
    let serving = here
        .reader()
        .delta(&uelzen.id(), Since::Held(1))
        .unwrap()
        .unwrap();
    let (head, leaves) = (serving.head().clone(), serving.leaves().to_vec());
    let entries: Vec<_> = serving.map(Result::unwrap).collect();
    assert_eq!(
        entries,
        [entry("kuubu", "neu")],
        "one entry changed, one is sent"
    );
    let held = there.reader().leaves(&uelzen.id()).unwrap();
    let delta = Delta {
        head,
        since: Since::Held(1),
        leaves,
        entries,
    };
    there
        .put(
            &delta
                .verify(&held, |digest| there.reader().entry(digest).unwrap())
                .unwrap(),
        )
        .unwrap();
    assert_eq!(
        there.reader().leaves(&uelzen.id()).unwrap(),
        second.leaves()
    );
    assert!(
        here.reader()
            .delta(&coesfeld().id(), Since::Nothing)
            .unwrap()
            .is_none(),
        "nothing is held of Coesfeld"
    );
}

#[test]
fn serves_entries_in_leaf_order() {
    let counties = [uelzen(), coesfeld()];
    let mut store = store_of(&counties.each_ref());
    let expect = |store: &Store, expected: &BTreeMap<String, String>| {
        let served: Vec<_> = store
            .reader()
            .delta(&counties[0].id(), Since::Nothing)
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
    // Store Coesfeld's entries first, so that Uelzen's are not contiguous. One entry is shared by
    // both.
    store
        .put(&counties[1].whole(
            &[],
            vec![put("angebot-03", "alt"), put("radweg", "Karte")],
            1,
            &[],
        ))
        .unwrap();
    let mut expected: BTreeMap<String, String> = (0..20)
        .map(|number| (format!("angebot-{number:02}"), "alt".to_owned()))
        .collect();
    let mut last = counties[0].whole(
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
        let (name, text) = (format!("angebot-{number:02}"), format!("neu {seq}"));
        let held: Vec<_> = expected
            .iter()
            .map(|(name, text)| entry(name, text))
            .collect();
        last = counties[0].whole(last.leaves(), vec![put(&name, &text)], seq, &held);
        store.put(&last).unwrap();
        expected.insert(name, text);
        expect(&store, &expected);
    }
}

#[test]
fn served_delta_is_a_snapshot() {
    let uelzen = uelzen();
    let mut store = store_of(&[&uelzen]);
    let first = uelzen.whole(&[], vec![put("kuubu", "alt")], 1, &[]);
    store.put(&first).unwrap();
    let serving = store
        .reader()
        .delta(&uelzen.id(), Since::Nothing)
        .unwrap()
        .unwrap();
    store
        .put(&uelzen.whole(first.leaves(), vec![withdraw("kuubu", "mistake")], 2, &[]))
        .unwrap();
    assert_eq!(serving.head().seq, 1);
    assert_eq!(
        serving.map(Result::unwrap).collect::<Vec<_>>(),
        [entry("kuubu", "alt")]
    );
}

#[test]
fn trims_history_of_other_publishers_only() {
    let counties = [uelzen(), coesfeld()];
    let mut store = store_of(&counties.each_ref());
    store.set_own(&counties[0].id()).unwrap();
    assert_eq!(store.reader().own().unwrap(), Some(counties[0].id()));
    for seq in 1..=HISTORY_HEADS_MAX as u64 + 6 {
        for county in &counties {
            store.put(&county.whole(&[], Vec::new(), seq, &[])).unwrap();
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
fn remember_replaces_previous_value() {
    let mut store = store_of(&[]);
    store.remember("anchors", b"Coesfeld").unwrap();
    store.remember("anchors", b"Uelzen").unwrap();
    assert_eq!(
        store.reader().memory("anchors").unwrap().unwrap(),
        b"Uelzen"
    );
    assert_eq!(store.reader().memory("standing").unwrap(), None);
}

#[test]
fn leaf_cache_ignores_aborted_transaction() {
    let uelzen = uelzen();
    let mut store = store_of(&[&uelzen]);
    let all = |text| {
        (0..300)
            .map(|number| put(&format!("karte-{number}"), text))
            .collect()
    };
    let first = uelzen.whole(&[], all("alt"), 1, &[]);
    let second = uelzen.whole(first.leaves(), all("neu"), 2, &[]);
    let held = |store: &Store| store.reader().held(&uelzen.id()).unwrap();
    store.put(&first).unwrap();
    let base = held(&store).base();
    store.group().unwrap().put(&second, base).unwrap().unwrap();
    assert_eq!(held(&store).leaves(), first.leaves());
    store.put_on(&second, base).unwrap();
    assert_eq!(held(&store).leaves(), second.leaves());
    assert_eq!(assert_whole(store.reader(), &uelzen.id()), 2);
}
