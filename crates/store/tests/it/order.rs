//! The stored catalog depends only on the set of heads, not on their arrival order.

use kreisnetz_catalog::{Leaf, VerifiedUpdate};
use kreisnetz_identity::Timestamp;
use kreisnetz_store::{LOSER_RETENTION_SECONDS, PutError, Rejection};
use kreisnetz_testkit::{put, withdraw};
use proptest::prelude::*;
use proptest::sample::select;

use crate::fixtures::{assert_consistent, coesfeld, memory_store, uelzen};

/// Generates catalog updates from a small set of values, so that conflicts are frequent.
fn update() -> impl Strategy<Value = VerifiedUpdate> {
    let leaves =
        proptest::collection::btree_map(0_u8..4, select(&["a", "b", "mistake", "legal"]), 0..4);
    (any::<bool>(), 1_u8..4, select(&[1, 2, 3, u64::MAX]), leaves).prop_map(
        |(is_uelzen, epoch, seq, leaves)| {
            let changes = leaves.into_iter().map(|(number, text)| match text {
                "a" | "b" => put(&format!("dienst-{number}"), text),
                reason => withdraw(&format!("dienst-{number}"), reason),
            });
            let county = if is_uelzen { uelzen() } else { coesfeld() };
            county
                .in_epoch(epoch)
                .full_update(&[], changes.collect(), seq, &[])
        },
    )
}

fn deliveries() -> impl Strategy<Value = (Vec<VerifiedUpdate>, Vec<usize>)> {
    proptest::collection::vec(update(), 1..16).prop_flat_map(|updates| {
        let all = 0..updates.len();
        let duplicates = proptest::collection::vec(all.clone(), 0..8);
        let order = duplicates.prop_map(move |more| all.clone().chain(more).collect::<Vec<_>>());
        (Just(updates), order.prop_shuffle())
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn catalog_does_not_depend_on_the_order_of_updates((updates, order) in deliveries()) {
        let counties = [uelzen(), coesfeld()];
        let mut store = memory_store(&counties.each_ref());
        for index in order {
            let outcome = store.put(&updates[index]);
            let is_expected = matches!(outcome, Ok(_) | Err(PutError::Rejected(Rejection::Superseded { .. })));
            prop_assert!(is_expected, "{:?}", outcome);
        }
        let mut listed = Vec::new();
        for county in &counties {
            let own = updates.iter().filter(|update| update.head().publisher == county.id());
            let highest = own.max_by_key(|update| (update.head().epoch, update.head().seq, update.head().digest()));
            let leaves = highest.map_or(&[][..], VerifiedUpdate::leaves);
            let head = store.reader().head(&county.id()).unwrap();
            prop_assert_eq!(head.as_ref(), highest.map(VerifiedUpdate::head));
            prop_assert_eq!(store.reader().leaves(&county.id()).unwrap(), leaves);
            assert_consistent(store.reader(), &county.id());
            listed.extend(leaves.iter().filter_map(Leaf::entry).map(|(digest, _)| digest));
        }
        prop_assert_eq!(store.reader().stats().unwrap().entries, listed.len() as u64);
        // Once the losers have expired, only entries of the winning heads remain.
        for now in [0, LOSER_RETENTION_SECONDS] {
            store.expire_losers(Timestamp::from_seconds(now)).unwrap();
        }
        for digest in updates.iter().flat_map(|update| update.entries().keys()) {
            prop_assert_eq!(store.reader().has_entry(digest).unwrap(), listed.contains(digest));
        }
    }
}
