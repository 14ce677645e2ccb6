//! Fuzzes entry parsing, validation, and the accessors used by search and export.
#![no_main]

use kreisnetz_entries::Vouch;
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::PublisherId;
use kreisnetz_interop::publiccode::export::{ExportContext, export};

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
        entry.asset().map(|asset| asset.maintenance()),
        entry.files().count(),
        entry.manifest(),
    );
    let around = ExportContext {
        id: PublisherId::from_bytes([7; 32]),
        ags: None,
        name: "Uelzen",
        contact: None,

        used_by: &[],
    };
    let _ = export(&entry, &around);
});
