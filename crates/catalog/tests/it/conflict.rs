//! Conflicts: two heads at the same position.

use kreisnetz_catalog::{Conflict, ConflictError, HeadVerifyError, Ranked};
use kreisnetz_testkit::{County, coesfeld, key, put, uelzen};
use serde_bytes::Bytes;

use crate::signed::assert_golden;

/// Clones `county` and publishes one entry with `title` on the clone.
fn branch(county: &County, title: &str) -> County {
    let mut copy = county.clone();
    copy.publish_delta(vec![put("kuubu", title)], 0);
    copy
}

fn conflict(county: &County, titles: [&str; 2]) -> Conflict {
    let [a, b] = titles.map(|title| branch(county, title));
    Conflict::between(a.head(), b.head()).unwrap()
}

fn pair(a: &[u8], b: &[u8]) -> Vec<u8> {
    kreisnetz_cbor::encode(&(Bytes::new(a), Bytes::new(b)))
}

#[test]
fn conflict_encoding_is_order_independent() {
    let county = uelzen();
    let found = conflict(&county, ["a", "b"]);
    assert_eq!(found, conflict(&county, ["b", "a"]));
    let [loser, winner] = found.heads();
    assert!(loser.rank() < winner.rank());
    assert_golden("conflict.hex", &found.encode());
    assert_eq!(
        Conflict::verify(&found.encode(), county.identity()),
        Ok(found)
    );
}

#[test]
fn reports_no_conflict_without_a_fork() {
    let first = branch(&uelzen(), "a");
    let mut recovered = first.clone();
    recovered.recover(2, key(8));
    for other in [
        first.clone(),
        branch(&first, "b"),
        recovered,
        branch(&coesfeld(), "a"),
    ] {
        assert_eq!(Conflict::between(first.head(), other.head()), None);
    }
}

#[test]
fn detects_conflicting_signing_keys_within_an_epoch() {
    let [a, b] = [8, 9].map(|seed| {
        let mut county = uelzen();
        county.recover(2, key(seed));
        county
    });
    assert!(Conflict::between(a.head(), b.head()).is_some());
}

#[test]
fn rejects_invalid_conflict_proofs() {
    let county = uelzen();
    let found = conflict(&county, ["a", "b"]);
    let [loser, winner] = found.heads().each_ref().map(|head| head.bytes());
    let verify = |bytes: &[u8]| Conflict::verify(bytes, county.identity()).err();
    assert_eq!(verify(&pair(winner, loser)), Some(ConflictError::Malformed));
    assert_eq!(verify(&pair(loser, loser)), Some(ConflictError::Malformed));
    let mut forged = winner.to_vec();
    *forged.last_mut().unwrap() ^= 1;
    for bytes in [pair(loser, &forged), pair(&forged, loser)] {
        assert_eq!(verify(&bytes), Some(HeadVerifyError::Signature.into()));
    }
    let foreign = conflict(&coesfeld(), ["a", "b"]).encode();
    assert!(matches!(verify(&foreign), Some(ConflictError::Refused(_))));
}

#[test]
fn conflicts_are_ranked_by_epoch_seq_and_id() {
    let mut ties = [["a", "b"], ["a", "c"]].map(|titles| conflict(&uelzen(), titles));
    ties.sort_by_key(Conflict::id);
    let [lower_id, higher_id] = ties;
    let mut county = branch(&branch(&uelzen(), "a"), "b");
    let higher_seq = conflict(&county, ["a", "c"]);
    county.recover(2, key(8));
    let ascending = [
        higher_id,
        lower_id,
        higher_seq,
        conflict(&county, ["a", "c"]),
    ];
    for (i, a) in ascending.iter().enumerate() {
        for (j, b) in ascending.iter().enumerate() {
            assert_eq!(a.supersedes(b), i > j, "{i} against {j}");
        }
    }
}
