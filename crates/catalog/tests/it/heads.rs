//! Verification and order of heads. The cases are also written to `golden/heads.json`, for
//! verifiers in other languages.

use std::sync::Arc;

use kreisnetz_catalog::{
    CATALOG_BYTES_MAX, Change, HEAD_BYTES_MAX, Head, HeadError, HeadVerifyError, LEAVES_MAX,
    LeafTree, Ranked, Revision, RevisionError, parse_head, verify_head,
};
use kreisnetz_identity::{
    Class, DelegationError, Identity, NetworkId, ROOT_KEYS_MAX, SecretKey, Signer, Timestamp, cose,
};
use kreisnetz_testkit::{County, START, coesfeld, key, network, put, uelzen, withdraw};
use serde::Serialize;
use serde_json::json;

use crate::signed::assert_golden_text;

#[derive(Debug, PartialEq)]
enum Invalid {
    Form(HeadError),
    Refused(HeadVerifyError),
}

fn check(bytes: &[u8], identity: &Identity) -> Result<(), Invalid> {
    let head = parse_head(bytes).map_err(Invalid::Form)?;
    verify_head(head, identity)
        .map(drop)
        .map_err(Invalid::Refused)
}

fn published() -> County {
    let mut county = uelzen();
    county.publish_delta(
        vec![put("kuubu", "kuubu"), put("landraeume", "LandRäume")],
        0,
    );
    county
}

/// Returns labelled examples of valid heads, from oldest to newest.
fn valid() -> Vec<(&'static str, Vec<u8>)> {
    let mut county = published();
    let first = county.head().bytes().to_vec();
    county.publish_delta(vec![withdraw("kuubu", "legal")], 0);
    let mut siblings = [0, u64::MAX].map(|seconds| {
        county.forge(|head| (head.seq, head.issued) = (3, Timestamp::from_seconds(seconds)))
    });
    siblings.sort_by_key(|head| kreisnetz_identity::Digest::of(head));
    let [lower, higher] = siblings;
    let mut heads = vec![
        ("the first head", first),
        ("the second head", county.head().bytes().to_vec()),
        ("one number, any date: the lower digest", lower),
        ("one number, any date: the higher digest", higher),
        (
            "the highest number",
            county.forge(|head| head.seq = u64::MAX),
        ),
    ];
    county.recover(START.as_seconds(), key(8));
    heads.push((
        "the first head of a later epoch",
        county.head().bytes().to_vec(),
    ));
    heads.push((
        "an unknown field, and a signature of an unknown algorithm",
        crate::later_versions::extended_head(&county),
    ));
    heads
}

fn with_delegation_signed_by(seeds: &[u8]) -> Vec<u8> {
    let county = published();
    let keys: Vec<SecretKey> = seeds.iter().copied().map(key).collect();
    let keys: Vec<_> = keys.iter().collect();
    let signed = cose::sign(county.signer.delegation().claims(), &keys);
    let embedded = kreisnetz_cbor::encode(&serde_bytes::Bytes::new(&signed));
    let delegation = kreisnetz_cbor::decode(&embedded, HEAD_BYTES_MAX).unwrap();
    county.forge(|head| head.delegation = delegation)
}

fn later_version() -> Vec<u8> {
    #[derive(Serialize, serde::Deserialize)]
    struct Later {
        v: u64,
        next: u64,
    }
    impl cose::Payload for Later {
        const DOMAIN: &'static str = "kreisnetz/head/1";
        const BYTES_MAX: usize = HEAD_BYTES_MAX;
    }
    cose::sign1(&Later { v: 3, next: 1 }, &key(7))
}

fn invalid() -> Vec<(&'static str, Vec<u8>, Invalid)> {
    let county = published();
    let mut other = coesfeld();
    other.publish_delta(Vec::new(), 0);
    let bounds = |name, field, edit: &dyn Fn(&mut Head)| {
        (
            name,
            county.forge(edit),
            Invalid::Form(HeadError::InvalidField(field)),
        )
    };
    let refused = |name, bytes, error| (name, bytes, Invalid::Refused(error));
    let delegation = |name, seeds: &[u8]| {
        refused(
            name,
            with_delegation_signed_by(seeds),
            DelegationError::Signatures.into(),
        )
    };
    let signed_by = |seed| cose::sign1(&Head::clone(county.head()), &key(seed));
    let other_network = NetworkId::derive("other", &[0x42; 16]);
    vec![
        bounds("number 0", "seq", &|head| head.seq = 0),
        bounds("number 2 without prev", "prev", &|head| head.seq = 2),
        bounds("number 1 with prev", "prev", &|head| {
            head.prev = Some(head.root)
        }),
        bounds("another epoch than the delegation's", "epoch", &|head| {
            head.epoch = 2
        }),
        bounds(
            "another publisher than the delegation's",
            "publisher",
            &|head| {
                head.publisher = other.signer.publisher();
            },
        ),
        bounds("too many leaves", "count", &|head| {
            head.count = LEAVES_MAX as u64 + 1
        }),
        bounds("too many bytes", "bytes", &|head| {
            head.bytes = CATALOG_BYTES_MAX + 1
        }),
        bounds("a purge floor at its own number", "purge_floor", &|head| {
            head.purge_floor = 1
        }),
        (
            "a later version",
            later_version(),
            Invalid::Form(HeadError::UnknownVersion(cose::Unsupported::Version(3))),
        ),
        refused(
            "another network",
            county.forge(|head| head.network = other_network),
            HeadVerifyError::WrongNetwork,
        ),
        refused(
            "signed by another key",
            signed_by(8),
            HeadVerifyError::Signature,
        ),
        refused(
            "signed by the root key",
            signed_by(1),
            HeadVerifyError::Signature,
        ),
        refused(
            "a head of another publisher",
            other.head().bytes().to_vec(),
            DelegationError::WrongPublisher.into(),
        ),
        delegation("a delegation without the root key", &[7]),
        delegation("a delegation without the signing key", &[1]),
        delegation("a delegation by a foreign root key", &[7, 20]),
        delegation("a delegation with a signature too many", &[1, 7, 8]),
    ]
}

#[test]
fn catalog_versions_are_strictly_ordered() {
    let county = uelzen();
    let ranks: Vec<_> = valid()
        .iter()
        .map(|(_, head)| county.verify(head).rank())
        .collect();
    assert!(ranks.is_sorted_by(|a, b| a < b), "{ranks:?}");
}

#[test]
fn rejects_invalid_catalog_heads() {
    let county = uelzen();
    assert_eq!(
        check(&with_delegation_signed_by(&[1, 7]), county.identity()),
        Ok(())
    );
    for (name, head, expected) in invalid() {
        assert_eq!(check(&head, county.identity()), Err(expected), "{name}");
    }
}

#[test]
fn generated_test_vectors_match_golden_file() {
    let case = |name, head| json!({ "name": name, "head": hex::encode::<Vec<u8>>(head) });
    let vectors = json!({
        "network": network().to_string(),
        "inception": hex::encode(uelzen().identity().bytes()),
        "valid": valid().into_iter().map(|(name, head)| case(name, head)).collect::<Vec<_>>(),
        "invalid": invalid().into_iter().map(|(name, head, _)| case(name, head)).collect::<Vec<_>>(),
    });
    assert_golden_text("heads.json", &format!("{vectors:#}\n"));
}

#[test]
fn refuses_any_flipped_bit() {
    let county = published();
    let head = county.head().bytes();
    for bit in 0..head.len() * 8 {
        let mut bytes = head.to_vec();
        bytes[bit / 8] ^= 1 << (bit % 8);
        assert!(check(&bytes, county.identity()).is_err(), "bit {bit}");
    }
}

#[test]
fn accepts_catalog_head_of_maximum_size() {
    let roots: Vec<SecretKey> = (1..).map(key).take(ROOT_KEYS_MAX).collect();
    let roots: Vec<_> = roots.iter().collect();
    let identity = Identity::create(network(), Class::Partner, None, "a", &roots, ROOT_KEYS_MAX);
    let identity = Arc::new(identity.unwrap());
    let signer = Signer::delegate(Arc::clone(&identity), &roots, key(99), u64::MAX).unwrap();
    let mut head = Head::first(&signer, Timestamp::from_seconds(u64::MAX));
    (head.seq, head.prev, head.purge_floor) = (u64::MAX, Some(head.root), u64::MAX - 1);
    (head.count, head.bytes) = (LEAVES_MAX as u64, CATALOG_BYTES_MAX);
    assert_eq!(check(&cose::sign1(&head, signer.key()), &identity), Ok(()));
}

#[test]
fn key_recovery_resets_exhausted_sequence_number() {
    let mut county = published();
    county.publish_delta(vec![put("radweg", "Radweg")], 0);
    let last = county.verify(&county.forge(|head| head.seq = u64::MAX));
    let held = LeafTree::new(&county.leaves);
    let next = Revision::next(Some(&last), &held, Vec::<Change>::new(), 0);
    assert_eq!(next.err(), Some(RevisionError::SeqExhausted));
    county.recover(2, key(8));
    assert!(county.head().rank() > last.rank());
    assert_eq!((county.head().seq, county.head().count), (1, 3));
    assert!(county.leaves.iter().all(|leaf| leaf.rev() == 1));
}
