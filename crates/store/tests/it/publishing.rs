//! Publishing this node's catalog.

use kreisnetz_catalog::{Change, RevisionError};
use kreisnetz_store::{PublishError, Store};
use kreisnetz_testkit::{DAY, START, entry, put, slug, withdraw};

use crate::fixtures::{assert_consistent, memory_store, uelzen};

#[test]
fn empty_update_leaves_merkle_root_unchanged() {
    let mut store = memory_store(&[]);
    let first = uelzen()
        .publish(&mut store, vec![put("kuubu", "1")])
        .unwrap();
    let renewed = uelzen()
        .publish_at(&mut store, Vec::new(), START.plus(3_650 * DAY))
        .unwrap();
    assert_eq!(
        (renewed.seq, renewed.prev, renewed.root),
        (2, Some(first.digest()), first.root)
    );
    assert_eq!(assert_consistent(store.reader(), &uelzen().id()), 2);
}

#[test]
fn rejected_change_does_not_consume_a_sequence_number() {
    let mut store = memory_store(&[]);
    let refused = uelzen().publish(&mut store, vec![withdraw("kuubu", "mistake")]);
    assert!(matches!(
        refused,
        Err(PublishError::Revision(RevisionError::NotFound(_)))
    ));
    let mislabelled = Change::Put {
        slug: slug("kuubu"),
        kind: "asset".into(),
        entry: entry("radweg", "Karte"),
    };
    let refused = uelzen().publish(&mut store, vec![mislabelled]);
    assert!(matches!(
        refused,
        Err(PublishError::Revision(RevisionError::Catalog(_)))
    ));
    assert_eq!(
        uelzen()
            .publish(&mut store, vec![put("kuubu", "1")])
            .unwrap()
            .seq,
        1
    );
}

#[test]
fn expired_tombstones_are_purged() {
    let county = uelzen();
    let mut store = memory_store(&[]);
    let reasons = ["legal", "mistake", "personal-data"];
    county
        .publish(&mut store, reasons.map(|name| put(name, "1")).into())
        .unwrap();
    county
        .publish(&mut store, reasons.map(|name| withdraw(name, name)).into())
        .unwrap();
    county.publish(&mut store, Vec::new()).unwrap();
    let renew = |store: &mut Store, age| {
        let head = county
            .publish_at(store, Vec::new(), START.plus(age))
            .unwrap();
        (head.count, head.purge_floor)
    };
    assert_eq!(renew(&mut store, 180 * DAY - 1), (3, 0));
    assert_eq!(renew(&mut store, 180 * DAY), (2, 2));
    assert_eq!(renew(&mut store, 3_650 * DAY), (2, 2));
    assert_eq!(
        store.reader().leaf(&county.id(), &slug("mistake")).unwrap(),
        None
    );
    assert_consistent(store.reader(), &county.id());
}

#[test]
fn withdrawn_entry_can_be_erased_only_once() {
    let mut store = memory_store(&[]);
    let mut publish = |change| uelzen().publish(&mut store, vec![change]).is_ok();
    assert!(publish(put("kuubu", "1")) && publish(withdraw("kuubu", "mistake")));
    assert!(publish(withdraw("kuubu", "legal")));
    assert!(!publish(withdraw("kuubu", "legal")) && !publish(withdraw("kuubu", "mistake")));
}

#[test]
fn last_tenth_of_a_catalog_is_left_for_recalls_and_withdrawals() {
    let uelzen = uelzen();
    let mut store = memory_store(&[]);
    let entries =
        (0..kreisnetz_catalog::ENTRIES_MAX / 10 * 9).map(|number| put(&format!("e{number}"), "1"));
    uelzen.publish(&mut store, entries.collect()).unwrap();
    let refused = uelzen.publish(&mut store, vec![put("more", "1")]);
    assert!(matches!(
        refused,
        Err(PublishError::Revision(RevisionError::CatalogTooLarge(_)))
    ));

    let recall = kreisnetz_catalog::Change::Put {
        slug: slug("r"),
        kind: "recall".to_owned(),
        entry: b"\xa3\x61v\x01\x64kind\x66recall\x64slug\x61r".to_vec(),
    };
    for change in [recall, put("e1", "2"), withdraw("e0", "mistake")] {
        uelzen.publish(&mut store, vec![change]).unwrap();
    }
}
