//! Round trips preserve the signed bytes.

use kreisnetz_bundle::{
    Body, Bundle, Integrity, OpenError, Part, Reader, VerifyError, WriteError, Writer,
};
use kreisnetz_identity::{Digest, NetworkId};
use kreisnetz_testkit::{County, START, network, put, withdraw};
use proptest::prelude::*;

use crate::fixtures::{bundle, counties, with_entries, write};

#[test]
fn eight_catalogs_survive_round_trip() {
    let counties = counties(8);
    let (bytes, totals) = bundle(&counties);
    assert_eq!(
        (totals.catalogs, totals.entries, totals.bytes),
        (8, 36, bytes.len() as u64)
    );
    assert_eq!(
        totals.sha256,
        Digest::of(&bytes),
        "digest should cover the entire file"
    );
    let report = Bundle::verify(&bytes[..], Some(network())).unwrap();
    assert!(report.is_valid(), "{:?}", report.refused);
    assert_eq!(
        (report.catalogs.len(), report.entries(), report.bytes),
        (8, 36, bytes.len() as u64)
    );
    assert_eq!(report.sha256, totals.sha256);
    for (county, found) in counties.iter().zip(&report.catalogs) {
        assert_eq!(found.head.bytes(), county.head().bytes());
        assert_eq!(found.identity, **county.identity());
    }
}

#[test]
fn verifies_checksum_when_reading_only_headers() {
    let counties = counties(3);
    let (bytes, _) = bundle(&counties);
    let mut reader = Reader::open(&bytes[..]).unwrap();
    let mut publishers = Vec::new();
    let integrity = loop {
        match reader.next_part().unwrap() {
            Part::Catalog(header) => publishers.push(header.publisher),
            Part::Refused(refused) => panic!("{refused:?}"),
            Part::End(integrity) => break integrity,
        }
    };
    assert_eq!(
        publishers,
        counties
            .iter()
            .map(|county| county.publisher())
            .collect::<Vec<_>>()
    );
    assert_eq!(integrity, Integrity::Intact);
}

#[test]
fn large_catalog_with_withdrawn_entry_survives_round_trip() {
    let mut large = with_entries(County::new(0), 1_200, 1_200);
    large.publish_at(vec![withdraw("eintrag-00007", "legal")], START.plus(60));
    let (bytes, totals) = bundle(std::slice::from_ref(&large));
    assert_eq!(totals.entries, 1_199);
    assert!(
        bytes.len() > 4 * kreisnetz_bundle::format::RECORD_BYTES_MAX,
        "catalog should span several records"
    );
    let mut reader = Reader::open(&bytes[..]).unwrap();
    let Part::Catalog(header) = reader.next_part().unwrap() else {
        panic!("expected a catalog")
    };
    assert_eq!(header.publisher, large.publisher());
    let Body::Complete(delta) = reader.read_body(large.head().clone()).unwrap() else {
        panic!("expected a complete body")
    };
    assert_eq!(delta.leaves, large.leaves);
    assert!(Bundle::verify(&bytes[..], None).unwrap().is_valid());
}

#[test]
fn rejects_bundle_of_other_network() {
    let (bytes, _) = bundle(&counties(1));
    let other = NetworkId::derive("other", &[1; 16]);
    let refused = Bundle::verify(&bytes[..], Some(other)).unwrap_err();
    assert!(matches!(refused, VerifyError::WrongNetwork { found } if found == network()));
}

#[test]
fn distinguishes_newer_format_from_invalid_input() {
    let open = |bytes: &[u8]| Reader::open(bytes).err().unwrap();
    assert!(matches!(open(b""), OpenError::NotABundle));
    assert!(matches!(open(&[7; 4096]), OpenError::NotABundle));
    assert!(matches!(
        open(b"kreisnetz bundle 3\nwhatever"),
        OpenError::OtherVersion
    ));
    assert!(matches!(
        open(b"kreisnetz bundle 2\n"),
        OpenError::NotABundle
    ));
}

#[test]
fn writer_rejects_unsorted_catalogs() {
    let mut counties = counties(2);
    let mut bytes = Vec::new();
    let mut writer = Writer::new(&mut bytes, network()).unwrap();
    write(&mut writer, counties[1].identity(), &counties[1]);
    let county = &counties[0];
    let no_entries = std::iter::empty::<Result<Vec<u8>, std::convert::Infallible>>();
    let refused =
        writer.write_catalog(county.identity(), county.head(), &county.leaves, no_entries);
    assert!(matches!(refused, Err(WriteError::Order)));
    counties.sort_by_key(County::publisher);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]
    #[test]
    fn arbitrary_catalogs_survive_round_trip(shape in proptest::collection::vec((0_usize..6, 0_usize..900), 1..5)) {
        let mut counties: Vec<County> = shape
            .iter()
            .enumerate()
            .map(|(number, (count, length))| {
                let mut county = County::new(number);
                let changes = (0..*count).map(|number| put(&format!("e-{number}"), &"x".repeat(*length))).collect();
                county.publish(changes);
                county
            })
            .collect();
        counties.sort_by_key(County::publisher);
        let (bytes, totals) = bundle(&counties);
        let report = Bundle::verify(&bytes[..], Some(network())).unwrap();
        prop_assert!(report.is_valid());
        prop_assert_eq!((report.catalogs.len() as u64, report.entries(), report.bytes), (totals.catalogs, totals.entries, totals.bytes));
        let heads: Vec<_> = report.catalogs.iter().map(|catalog| catalog.head.digest()).collect();
        prop_assert_eq!(heads, counties.iter().map(|county| county.head().digest()).collect::<Vec<_>>());
    }
}
