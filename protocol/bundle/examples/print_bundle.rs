//! Verifies a bundle and prints its entries, with no node, store or runtime.
//!
//! `cargo run -p kreisnetz-bundle --example print_bundle FILE`, where `kreisnetz export bundle -o FILE`
//! has written the file. A signature shows which key has published something. Whether that key belongs
//! to a member is not checked here.

use std::error::Error;
use std::io::{Write, stdout};

use kreisnetz_bundle::{Bundle, Reader};
use kreisnetz_entries::entry::Entry;

fn main() -> Result<(), Box<dyn Error>> {
    let path = std::env::args_os()
        .nth(1)
        .ok_or("usage: print_bundle FILE")?;
    let bytes = std::fs::read(path)?;
    let report = Bundle::verify(&bytes[..], None)?;
    if !report.is_valid() {
        return Err("the bundle is damaged or forged".into());
    }

    let mut reader = Reader::open(&bytes[..])?;
    for catalog in &report.catalogs {
        let publisher = catalog.head.publisher;
        let (_, update) = reader.find(&publisher)?.ok_or("a catalog is missing")?;
        writeln!(stdout(), "{publisher}")?;

        // A publisher can sign bytes that are no entry.
        for entry in update
            .entries()
            .values()
            .filter_map(|bytes| Entry::parse(bytes).ok())
        {
            let title = entry
                .title()
                .and_then(|title| title.get("de"))
                .unwrap_or_default();
            writeln!(stdout(), "  {}  {}", entry.slug(), title.escape_debug())?;
        }
    }
    Ok(())
}
