//! Replacement and eviction of witnesses from other counties.

use kreisnetz_catalog::{FrontierItem, VerifiedWitness, seen_root};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_store::WitnessOutcome;
use kreisnetz_testkit::{DAY, START};

use crate::fixtures::{County, coesfeld, county, memory_store};

const UELZEN: PublisherId = PublisherId::from_bytes([7; 32]);

/// Returns a statement, signed on `day`, that the county `by` has seen catalog version `seq`.
fn witness_by(by: &County, seq: u64, day: u64) -> VerifiedWitness {
    let item = FrontierItem {
        publisher: UELZEN,
        rank: (1, seq, Digest::of(&seq.to_be_bytes())).into(),
        conflict: None,
    };
    let head =
        by.sign(|head| (head.issued, head.seen_root) = (START.plus(day * DAY), seen_root(&[item])));
    VerifiedWitness::from_frontier(head, &[item], &UELZEN).unwrap()
}

#[test]
fn keeps_only_the_best_attestation_per_signer() {
    let coesfeld = coesfeld();
    let mut store = memory_store(&[&coesfeld]);
    let steps = [
        (witness_by(&coesfeld, 2, 5), WitnessOutcome::Stored),
        (witness_by(&coesfeld, 2, 5), WitnessOutcome::NotPreferred),
        (witness_by(&coesfeld, 1, 3), WitnessOutcome::NotPreferred),
        (witness_by(&coesfeld, 2, 9), WitnessOutcome::NotPreferred),
        (witness_by(&coesfeld, 2, 4), WitnessOutcome::Stored),
        (witness_by(&coesfeld, 3, 9), WitnessOutcome::Stored),
    ];
    for (index, (witness, kept)) in steps.into_iter().enumerate() {
        assert_eq!(store.put_witness(&witness).unwrap(), kept, "step {index}");
    }
    assert_eq!(
        store.reader().witnesses(&UELZEN).unwrap(),
        [witness_by(&coesfeld, 3, 9).encode()]
    );
    assert_eq!(
        store.reader().witnesses(&coesfeld.id()).unwrap(),
        Vec::<Vec<u8>>::new()
    );
}

#[test]
fn rejects_attestation_from_unknown_signer() {
    let mut store = memory_store(&[]);
    assert_eq!(
        store.put_witness(&witness_by(&coesfeld(), 1, 1)).unwrap(),
        WitnessOutcome::IdentityMissing
    );
    assert_eq!(
        store.reader().witnesses(&UELZEN).unwrap(),
        Vec::<Vec<u8>>::new()
    );
}

#[test]
fn evicts_oldest_statement_when_full() {
    let mut store = memory_store(&[]);
    let counties: Vec<County> = (0..514)
        .map(|number| county(10, "03360", &format!("Kreis {number}")))
        .collect();
    for (county, seq) in counties[..512].iter().zip(2..) {
        store.put_identity(county.identity()).unwrap();
        assert_eq!(
            store.put_witness(&witness_by(county, seq, 1)).unwrap(),
            WitnessOutcome::Stored
        );
    }
    for county in &counties[512..] {
        store.put_identity(county.identity()).unwrap();
    }
    assert_eq!(
        store
            .put_witness(&witness_by(&counties[512], 1, 1))
            .unwrap(),
        WitnessOutcome::Full
    );
    assert_eq!(
        store
            .put_witness(&witness_by(&counties[513], 600, 1))
            .unwrap(),
        WitnessOutcome::Stored
    );
    let kept = store.reader().witnesses(&UELZEN).unwrap();
    assert_eq!(kept.len(), 512);
    assert!(
        !kept.contains(&witness_by(&counties[0], 2, 1).encode()),
        "oldest witness should be evicted"
    );
}
