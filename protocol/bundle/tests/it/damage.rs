//! Corruption must be detected, affect as few catalogs as possible and never panic.

use std::convert::Infallible;

use kreisnetz_bundle::{Bundle, FindError, Integrity, Reader, Refusal, VerifyError, Writer};
use kreisnetz_catalog::{CatalogError, Since};
use kreisnetz_identity::{Digest, NetworkId};
use kreisnetz_testkit::{County, network};
use proptest::prelude::*;

use crate::fixtures::{bundle, counties, with_entries, write};

#[test]
fn any_flipped_bit_invalidates_the_bundle() {
    let (bytes, _) = bundle(&counties(2));
    for offset in 0..bytes.len() {
        let mut damaged = bytes.clone();
        damaged[offset] ^= 1 << (offset % 8);
        match Bundle::verify(&damaged[..], Some(network())) {
            Ok(report) => assert!(!report.is_valid(), "byte {offset} of {}", bytes.len()),
            Err(VerifyError::Open(_) | VerifyError::WrongNetwork { .. }) => {}
            Err(error) => panic!("byte {offset}: {error}"),
        }
    }
}

#[test]
fn intact_catalogs_in_a_truncated_bundle_are_accepted() {
    let counties = counties(3);
    let (bytes, _) = bundle(&counties);
    let mut previous_count = 0;
    // A step of 13 hits length prefixes, boundaries and bodies. Trying every offset takes a minute.
    for length in (64..bytes.len()).step_by(13).chain([bytes.len() - 1]) {
        let report = Bundle::verify(&bytes[..length], None).unwrap();
        assert_eq!(report.integrity, Integrity::Truncated, "at {length}");
        assert!(
            report.catalogs.len() >= previous_count,
            "at {length}: longer prefix yielded fewer catalogs"
        );
        previous_count = report.catalogs.len();
        for (found, county) in report.catalogs.iter().zip(&counties) {
            assert_eq!(found.head.digest(), county.head().digest());
        }
        assert!(
            report
                .refused
                .iter()
                .all(|refused| refused.refusal == Refusal::Truncated),
            "{:?}",
            report.refused
        );
    }
    assert_eq!(previous_count, 3);
}

#[test]
fn bundle_with_appended_bytes_is_reported_as_altered() {
    let (mut bytes, _) = bundle(&counties(1));
    bytes.push(0);
    let report = Bundle::verify(&bytes[..], None).unwrap();
    assert_eq!(
        (report.integrity, report.catalogs.len()),
        (Integrity::Altered, 1)
    );
}

/// Builds a bundle in which the catalog at `forged_index` is modified by `change`. The bundle's
/// checksum is still valid.
fn forged(honest: &[County], forged_index: usize, change: impl Fn(&mut Vec<Vec<u8>>)) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut writer = Writer::new(&mut bytes, network()).unwrap();
    for (number, county) in honest.iter().enumerate() {
        let mut entries = county.delta(Since::Start).entries;
        if number == forged_index {
            change(&mut entries);
        }
        let entries = entries.into_iter().map(Ok::<_, Infallible>);
        writer
            .write_catalog(county.identity(), county.head(), &county.leaves, entries)
            .unwrap();
    }
    writer.finish().unwrap();
    bytes
}

#[test]
fn forged_catalog_does_not_affect_others() {
    let honest = counties(8);
    let bytes = forged(&honest, 4, |entries| {
        if let Some(byte) = entries[0].last_mut() {
            *byte ^= 1;
        }
    });
    let report = Bundle::verify(&bytes[..], Some(network())).unwrap();
    assert_eq!(
        (
            report.integrity,
            report.catalogs.len(),
            report.refused.len()
        ),
        (Integrity::Intact, 7, 1)
    );
    assert_eq!(report.refused[0].publisher, Some(honest[4].publisher()));
    assert!(
        matches!(
            report.refused[0].refusal,
            Refusal::Catalog(CatalogError::UnlistedEntry)
        ),
        "{:?}",
        report.refused
    );
    assert_eq!(report.refused[0].refusal.code(), "hash_mismatch");
}

#[test]
fn allows_missing_entries_but_rejects_extra_ones() {
    let honest = counties(2);
    let fewer =
        Bundle::verify(&forged(&honest, 1, |entries| drop(entries.pop()))[..], None).unwrap();
    let more = Bundle::verify(
        &forged(&honest, 1, |entries| entries.push(vec![0xa0]))[..],
        None,
    )
    .unwrap();
    let complete = Bundle::verify(&forged(&honest, 1, |_| {})[..], None).unwrap();
    assert!(fewer.is_valid());
    assert_eq!(fewer.entries(), complete.entries() - 1);
    assert_eq!(
        more.refused[0].refusal,
        Refusal::Malformed,
        "bytes beyond the head's total should be rejected early"
    );
    assert_eq!((fewer.catalogs.len(), more.catalogs.len()), (2, 1));
}

#[test]
fn rejects_catalog_signed_by_another_publisher() {
    let counties = counties(2);
    let mut bytes = Vec::new();
    let mut writer = Writer::new(&mut bytes, network()).unwrap();
    write(&mut writer, counties[0].identity(), &counties[1]);
    writer.finish().unwrap();
    let report = Bundle::verify(&bytes[..], None).unwrap();
    assert_eq!((report.catalogs.len(), report.refused.len()), (0, 1));
    assert_eq!(report.refused[0].publisher, Some(counties[0].publisher()));
    assert_eq!(report.refused[0].refusal, Refusal::InvalidSignature);
}

#[test]
fn refuses_an_identity_of_another_network() {
    let foreign = County::in_network(0, NetworkId::derive("other", &[1; 16]));
    let (bytes, _) = bundle(&[with_entries(foreign, 1, 20)]);
    let report = Bundle::verify(&bytes[..], None).unwrap();
    assert_eq!(report.refused[0].refusal, Refusal::WrongNetwork);
}

#[test]
fn lookup_distinguishes_damaged_and_missing_catalogs() {
    let honest = counties(3);
    let find = |bytes: &[u8], county: &County| {
        let mut reader = Reader::open(bytes).unwrap();
        reader.find(&county.publisher())
    };
    let bytes = forged(&honest[..2], 0, |entries| entries[0][0] ^= 1);
    let (identity, update) = find(&bytes, &honest[1]).unwrap().unwrap();
    assert_eq!(identity, **honest[1].identity());
    assert_eq!(update.leaves(), honest[1].leaves);
    assert!(matches!(
        find(&bytes, &honest[0]),
        Err(FindError::Refused(Refusal::Catalog(_)))
    ));
    assert!(matches!(find(&bytes, &honest[2]), Ok(None)));
    assert!(matches!(
        find(&bytes[..bytes.len() - 1], &honest[2]),
        Err(FindError::Damaged)
    ));
}

#[test]
fn truncated_catalog_does_not_invalidate_the_next_catalog() {
    let counties = counties(2);
    let (bytes, _) = bundle(&counties);
    // Remove the first catalog's `end` record: the length prefix and three bytes.
    let end = [0, 0, 0, 3, 0x82, 8, 0x80];
    let offset = bytes
        .windows(end.len())
        .position(|window| window == end)
        .unwrap();
    let without = [&bytes[..offset], &bytes[offset + end.len()..]].concat();
    let report = Bundle::verify(&without[..], None).unwrap();
    assert_eq!(report.refused[0].publisher, Some(counties[0].publisher()));
    assert_eq!(report.catalogs.len(), 1, "second catalog should be valid");
    assert_eq!(report.integrity, Integrity::Altered);
}

#[test]
fn rejects_bundle_with_too_many_catalogs() {
    let (bytes, _) = bundle(&[]);
    let begin = bytes.len() - trailer_length(&bytes);
    let mut flood = bytes[..begin].to_vec();
    for number in 0..20_000_u32 {
        let inception = Digest::of(&number.to_be_bytes()).as_bytes().to_vec();
        let record = kreisnetz_protocol::Response::Inception(inception).encode();
        flood.extend((record.len() as u32).to_be_bytes());
        flood.extend(record);
        flood.extend([0, 0, 0, 3, 0x82, 8, 0x80]);
    }
    let report = Bundle::verify(&flood[..], None).unwrap();
    assert_eq!(report.integrity, Integrity::Altered);
    assert!(report.refused.len() <= kreisnetz_protocol::limits::PUBLISHERS_MAX + 1);
}

fn trailer_length(empty: &[u8]) -> usize {
    let begin = 19 + 4 + 37;
    assert_eq!(
        empty[begin + 4],
        0x82,
        "trailer should follow the begin record"
    );
    empty.len() - begin
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]
    #[test]
    fn randomly_damaged_bundle_never_verifies(tail in proptest::collection::vec(any::<u8>(), 0..600), offset in 0_usize..2_000, cut in any::<bool>()) {
        let (mut bytes, _) = bundle(&counties(2));
        let offset = 60 + offset % (bytes.len() - 60);
        if cut {
            bytes.truncate(offset);
            bytes.extend(&tail);
        } else {
            let end = (offset + tail.len()).min(bytes.len());
            bytes.splice(offset..end, tail.iter().copied());
        }
        if let Ok(report) = Bundle::verify(&bytes[..], None) {
            prop_assert!(!report.is_valid() || bytes == bundle(&counties(2)).0);
        }
    }
}
