//! Forward compatibility with statements from later versions.

use ciborium::Value;
use kreisnetz_catalog::{Conflict, Head, HeadError, parse_head, verify_head};
use kreisnetz_identity::cose::{self, Payload, Unsupported};
use kreisnetz_identity::{Delegation, Identity, IdentityError, Inception};
use kreisnetz_testkit::{County, key, network, put, uelzen};
use serde::{Deserialize, Serialize};

/// Size of an ML-DSA-65 signature.
const SIGNATURE_BYTES: usize = 3_309;
const ROOT: u8 = 1;
const SIGNING: u8 = 7;

/// An arbitrary CBOR value that is signed as if it were a payload of type `T`.
#[derive(Deserialize, Serialize)]
#[serde(transparent, bound = "")]
struct RawPayload<T>(Value, #[serde(skip)] std::marker::PhantomData<T>);

impl<T: Payload> Payload for RawPayload<T> {
    const DOMAIN: &'static str = T::DOMAIN;
    const BYTES_MAX: usize = T::BYTES_MAX;
}

/// Returns the payload of the signed `statement`, with `fields` added or replaced.
fn with_fields<T, const N: usize>(statement: &[u8], fields: [(&str, Value); N]) -> RawPayload<T> {
    let mut payload = Vec::new();
    edited(statement, |parts| {
        payload.clone_from(parts[2].as_bytes().unwrap());
    });
    let payload: Value = ciborium::from_reader(&*payload).unwrap();
    let mut map = payload.into_map().unwrap();
    for (name, value) in fields {
        map.retain(|(key, _)| key.as_text() != Some(name));
        map.push((name.into(), value));
    }
    map.sort_by_key(|(key, _)| kreisnetz_cbor::encode(key));
    RawPayload(Value::Map(map), std::marker::PhantomData)
}

/// Edits the COSE envelope without re-signing.
fn edited(statement: &[u8], edit: impl FnOnce(&mut Vec<Value>)) -> Vec<u8> {
    let mut value: Value = ciborium::from_reader(statement).unwrap();
    edit(value.as_tag_mut().unwrap().1.as_array_mut().unwrap());
    kreisnetz_cbor::encode(&value)
}

fn large_value() -> Value {
    Value::Bytes(vec![9; SIGNATURE_BYTES])
}

/// Returns the COSE header `{1: -49}`, which names an unsupported algorithm.
fn other_algorithm() -> Value {
    Value::Bytes(vec![0xa1, 0x01, 0x38, 0x30])
}

fn other_signature() -> Value {
    Value::Array(vec![
        other_algorithm(),
        Value::Map(Vec::new()),
        large_value(),
    ])
}

fn cosigned(statement: &[u8]) -> Vec<u8> {
    edited(statement, |parts| {
        parts[3].as_array_mut().unwrap().push(other_signature());
    })
}

fn published() -> County {
    let mut county = uelzen();
    county.publish_delta(vec![put("kuubu", "kuubu")], 0);
    county
}

fn head_with<const N: usize>(county: &County, fields: [(&str, Value); N]) -> Vec<u8> {
    let payload: RawPayload<Head> = with_fields(county.head().bytes(), fields);
    cose::sign1(&payload, &key(SIGNING))
}

/// Signs a head with an unknown field and an extra signature, as a future version might.
pub(crate) fn extended_head(county: &County) -> Vec<u8> {
    let delegation = cosigned(county.signer.delegation().bytes());
    let fields = [
        ("seq", 2.into()),
        ("prev", county.head().digest().as_bytes()[..].into()),
        ("delegation", delegation.into()),
        ("new", true.into()),
    ];
    let payload: RawPayload<Head> = with_fields(county.head().bytes(), fields);
    cose::sign1(&payload, county.signer.key())
}

fn delegation_with(county: &County, field: (&str, Value)) -> Vec<u8> {
    let payload: RawPayload<Delegation> = with_fields(county.signer.delegation().bytes(), [field]);
    cose::sign(&payload, &[&key(ROOT), &key(SIGNING)])
}

fn inception_with(field: (&str, Value)) -> Vec<u8> {
    let payload: RawPayload<Inception> = with_fields(uelzen().signer.identity().bytes(), [field]);
    cose::sign(&payload, &[&key(ROOT)])
}

#[test]
fn unknown_fields_and_signatures_are_skipped() {
    let inception = cosigned(&inception_with(("new", large_value())));
    assert!(Identity::verify(&inception, network()).is_ok());

    let county = published();
    let delegation = cosigned(&cosigned(&delegation_with(&county, ("new", 1.into()))));
    let head = head_with(
        &county,
        [("delegation", delegation.into()), ("pq", large_value())],
    );
    assert_eq!(county.verify(&head).root, county.head().root);
}

#[test]
fn unknown_signature_cannot_replace_a_required_one() {
    let county = published();
    for replaced in 0..2 {
        let delegation = edited(county.signer.delegation().bytes(), |parts| {
            parts[3].as_array_mut().unwrap()[replaced] = other_signature();
        });
        let head = parse_head(&head_with(&county, [("delegation", delegation.into())]));
        assert!(verify_head(head.unwrap(), county.signer.identity()).is_err());
    }
}

#[test]
fn rejects_unsigned_data_added_to_signed_message() {
    let county = published();
    let edits: [fn(&mut Vec<Value>); 3] = [
        |parts| parts.push(large_value()),
        |parts| parts[1] = Value::Map(vec![(11.into(), other_signature())]),
        |parts| parts[3].as_bytes_mut().unwrap().push(0),
    ];
    for edit in edits {
        let head = edited(county.head().bytes(), edit);
        assert!(matches!(parse_head(&head), Err(HeadError::Cose(_))));
    }
}

#[test]
fn conflict_detection_considers_unknown_fields() {
    let county = published();
    let [a, b] = [1, 2].map(|new| county.verify(&head_with(&county, [("new", new.into())])));
    let conflict = Conflict::between(&a, &b).unwrap();
    let mut longer: Vec<Value> = ciborium::from_reader(&*conflict.encode()).unwrap();
    longer.push(large_value());
    let longer = kreisnetz_cbor::encode(&longer);
    assert_eq!(
        Conflict::verify(&longer, county.signer.identity()),
        Ok(conflict)
    );
}

#[test]
fn distinguishes_newer_formats_from_malformed_data() {
    let county = published();
    let filler = |bytes| ("new", Value::Bytes(vec![0; bytes]));
    let later = |head: &[u8]| match parse_head(head) {
        Err(HeadError::UnknownVersion(reason)) => Some(reason),
        other => other
            .map(|_| panic!("head should not parse"))
            .unwrap_or(None),
    };
    let v3 = || ("v", Value::from(3));
    let retyped = head_with(&county, [v3(), ("seq", "two".into()), filler(60_000)]);
    assert_eq!(later(&retyped), Some(Unsupported::Version(3)));
    let delegation = ("delegation", delegation_with(&county, v3()).into());
    assert_eq!(
        later(&head_with(&county, [delegation])),
        Some(Unsupported::Version(3))
    );
    let resigned = edited(county.head().bytes(), |parts| {
        (parts[0], parts[3]) = (other_algorithm(), large_value());
    });
    assert_eq!(later(&resigned), Some(Unsupported::Algorithm));
    let large = head_with(&county, [filler(20_000)]);
    assert_eq!(later(&large), Some(Unsupported::Size(large.len())));
    assert_eq!(later(&head_with(&county, [v3(), filler(66_000)])), None);
    assert_eq!(later(&head_with(&county, [("v", 1.into())])), None);
}

#[test]
fn newer_identity_format_is_not_reported_as_malformed() {
    let resigned = edited(uelzen().signer.identity().bytes(), |parts| {
        parts[3] = Value::Array(vec![other_signature()]);
    });
    for (inception, reason) in [
        (inception_with(("v", 2.into())), Unsupported::Version(2)),
        (inception_with(("class", "land".into())), Unsupported::Class),
        (resigned, Unsupported::Algorithm),
    ] {
        assert_eq!(
            Identity::verify(&inception, network()),
            Err(IdentityError::UnknownVersion(reason))
        );
    }
}
