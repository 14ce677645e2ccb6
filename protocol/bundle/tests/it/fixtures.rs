//! Counties with a few entries, and bundles of them.

use std::convert::Infallible;

use kreisnetz_bundle::{Totals, Writer};
use kreisnetz_catalog::Since;
use kreisnetz_identity::Identity;
use kreisnetz_testkit::{County, network, put};

/// Publishes `count` entries with `length` bytes of text each.
pub(crate) fn with_entries(mut county: County, count: usize, length: usize) -> County {
    let text = "ä".repeat(length / 2);
    let changes = (0..count).map(|number| put(&format!("eintrag-{number:05}"), &text));
    county.publish(changes.collect());
    county
}

/// Writes the catalog of `county` under the given identity.
pub(crate) fn write(writer: &mut Writer<&mut Vec<u8>>, identity: &Identity, county: &County) {
    let entries = county.delta(Since::Start).entries;
    let entries = entries.into_iter().map(Ok::<_, Infallible>);
    writer
        .write_catalog(identity, county.head(), &county.leaves, entries)
        .unwrap();
}

/// Returns `count` counties with a few entries each, sorted by publisher.
pub(crate) fn counties(count: usize) -> Vec<County> {
    let county = |number| with_entries(County::new(number), number + 1, 300);
    let mut counties: Vec<_> = (0..count).map(county).collect();
    counties.sort_by_key(County::publisher);
    counties
}

/// Writes a bundle. `counties` must be sorted.
pub(crate) fn bundle(counties: &[County]) -> (Vec<u8>, Totals) {
    let mut bytes = Vec::new();
    let mut writer = Writer::new(&mut bytes, network()).unwrap();
    for county in counties {
        write(&mut writer, county.identity(), county);
    }
    let totals = writer.finish().unwrap();
    (bytes, totals)
}
