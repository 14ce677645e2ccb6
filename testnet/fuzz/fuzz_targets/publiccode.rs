//! Fuzzes importing `publiccode.yml` files, which can come from any repository.
#![no_main]

use std::path::Path;

use kreisnetz_authoring::publiccode::{Publiccode, has_contacts};
use kreisnetz_entries::draft::Draft;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    has_contacts(bytes);
    if let Ok(read) = Publiccode::read("publiccode.yml", bytes, Path::new("/nonexistent")) {
        let draft = Draft::parse("software.toml", &read.draft().text);
        assert!(
            draft.is_ok(),
            "a draft that was made can be read: {draft:?}"
        );
    }
});
