//! Fuzzes entry parsing, validation, and the accessors used by search and pages.
#![no_main]

use kreisnetz_entries::Vouch;
use kreisnetz_entries::entry::Entry;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Ok(entry) = Entry::parse(bytes) else {
        return;
    };
    assert_eq!(entry.bytes(), bytes, "an entry has one form");
    let _ = (
        entry.conformance(),
        entry.title(),
        entry.contact(),
        entry.body_texts(),
        entry.product().map(|product| product.key()),
        entry.about(),
        entry.costs(),
    );
    let _ = (
        entry.links().count(),
        entry.funding().count(),
        entry.topics().count(),
        entry.keywords().count(),
    );
    let _ = (
        entry.adoption(),
        entry.county(),
        entry.report(),
        entry.mirror(),
        Vouch::from_entry(&entry),
    );
    if let Some(node) = entry.node() {
        node.nodes()
            .for_each(|peer| drop((peer.addresses(), peer.proof())));
    }
    let _ = (
        entry.asset().map(|asset| asset.features()),
        entry.files().count(),
        entry.manifest(),
    );
});
