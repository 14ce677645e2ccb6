//! Storage of the frontiers that this node's heads commit to.

use std::collections::BTreeMap;

use kreisnetz_catalog::{FrontierItem, HeadRelation, Position, Witness, seen_root};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_store::{OWN_FRONTIERS_MAX, Store};
use kreisnetz_testkit::{START, network, put};
use proptest::prelude::*;

use crate::fixtures::{coesfeld, memory_store, uelzen};

fn item(publisher: u8, seq: u64) -> FrontierItem {
    FrontierItem {
        publisher: PublisherId::from_bytes([publisher; 32]),
        rank: (
            1,
            seq,
            Digest::of(&[publisher, u8::try_from(seq % 251).unwrap()]),
        )
            .into(),
        conflict: None,
    }
}

const fn at(seq: u64) -> Position {
    Position { epoch: 1, seq }
}

fn publish_frontier(store: &mut Store, seen: Vec<FrontierItem>) -> u64 {
    uelzen()
        .publish_at(store, Vec::new(), START, seen)
        .unwrap()
        .seq
}

#[test]
fn only_recent_version_vectors_are_kept() {
    let mut store = memory_store(&[]);
    for seq in 1..=OWN_FRONTIERS_MAX + 3 {
        publish_frontier(&mut store, vec![item(1, 1), item(2, seq)]);
    }
    let reader = store.reader();
    assert_eq!(reader.own_frontier(at(3)).unwrap(), None);
    assert_eq!(
        reader.own_frontier(at(4)).unwrap(),
        Some(vec![item(1, 1), item(2, 4)])
    );
    assert_eq!(
        reader.own_frontier(at(OWN_FRONTIERS_MAX + 3)).unwrap(),
        Some(vec![item(1, 1), item(2, OWN_FRONTIERS_MAX + 3)])
    );
    assert_eq!(
        reader.own_frontier(at(OWN_FRONTIERS_MAX + 4)).unwrap(),
        None
    );
}

#[test]
fn finds_proof_that_a_catalog_version_was_seen() {
    let mut store = memory_store(&[]);
    for seen in [
        vec![item(1, 5)],
        vec![item(1, 6)],
        vec![item(1, 6), item(2, 1)],
        vec![item(2, 1)],
        vec![item(1, 6), item(2, 2)],
    ] {
        publish_frontier(&mut store, seen);
    }
    let (reader, subject) = (store.reader(), PublisherId::from_bytes([1; 32]));
    let newest = reader.witness(&subject).unwrap().unwrap();
    assert_eq!((newest.head().seq, *newest.item()), (5, item(1, 6)));
    let since = |seq| {
        reader
            .witness_since(&subject, Position { epoch: 1, seq })
            .unwrap()
            .map(|witness| witness.head().seq)
    };
    assert_eq!(
        [since(4), since(5), since(6), since(7)],
        [Some(1), Some(1), Some(2), None]
    );
    assert!(Witness::verify(&newest.encode(), uelzen().identity()).is_ok());
    assert!(
        reader
            .witness(&PublisherId::from_bytes([3; 32]))
            .unwrap()
            .is_none()
    );
}

#[test]
fn version_vector_proves_receipt_of_an_update() {
    let mut store = memory_store(&[]);
    store.put_identity(coesfeld().identity()).unwrap();
    let head = coesfeld().full_update(&[], vec![put("kuubu", "1")], 1, &[]);
    store.put(&head).unwrap();
    let head = head.head().clone();
    let seen = FrontierItem::from_head(&head);
    publish_frontier(&mut store, vec![seen]);
    assert_eq!(
        store
            .reader()
            .witness(&coesfeld().id())
            .unwrap()
            .unwrap()
            .relation_to(&head),
        Some(HeadRelation::Same)
    );
}

#[test]
fn detects_corrupt_version_vector() {
    let home = tempfile::tempdir().unwrap();
    let path = home.path().join("store.redb");
    let mut store = Store::create(&path, network()).unwrap();
    store.set_own_publisher(&uelzen().id()).unwrap();
    publish_frontier(&mut store, vec![item(1, 1)]);
    drop(store);
    let database = redb::Database::open(&path).unwrap();
    let transaction = database.begin_write().unwrap();
    let base = redb::TableDefinition::<&[u8; 32], &[u8]>::new("own_frontier_base_1");
    transaction
        .open_table(base)
        .unwrap()
        .insert(
            &[1; 32],
            kreisnetz_canonical::encode(&item(1, 2)).as_slice(),
        )
        .unwrap();
    transaction.commit().unwrap();
    drop(database);
    let store = Store::open(&path).unwrap();
    assert!(store.reader().own_frontier(at(1)).is_err());
    assert!(
        store
            .reader()
            .witness(&PublisherId::from_bytes([1; 32]))
            .is_err()
    );
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(16))]

    #[test]
    fn stores_recent_version_vectors_with_correct_hashes(
        steps in proptest::collection::vec(proptest::collection::btree_map(0_u8..12, 1_u64..4, 0..12), 1..90),
    ) {
        let mut store = memory_store(&[]);
        let mut expected: BTreeMap<u64, Vec<FrontierItem>> = BTreeMap::new();
        for step in &steps {
            let seen: Vec<_> = step.iter().map(|(publisher, seq)| item(*publisher, *seq)).collect();
            expected.insert(publish_frontier(&mut store, seen.clone()), seen);
        }
        let reader = store.reader();
        let oldest = (expected.len() as u64).saturating_sub(OWN_FRONTIERS_MAX);
        for (seq, seen) in expected {
            let kept = reader.own_frontier(at(seq)).unwrap();
            prop_assert_eq!(kept.as_ref(), (seq > oldest).then_some(&seen), "of {}", seq);
        }
        for bytes in reader.history(&uelzen().id(), usize::try_from(OWN_FRONTIERS_MAX).unwrap()).unwrap() {
            let head = kreisnetz_catalog::parse_head(&bytes).unwrap();
            let kept = reader.own_frontier(at(head.claims().seq)).unwrap().unwrap();
            prop_assert_eq!(seen_root(&kept), head.claims().seen_root);
        }
    }
}
