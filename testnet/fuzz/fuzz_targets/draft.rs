//! Fuzzes parsing and resolving drafts. Drafts are untrusted because they can arrive by
//! email.
#![no_main]

use kreisnetz_entries::draft::Draft;
use kreisnetz_fuzz::Author;

libfuzzer_sys::fuzz_target!(|text: &str| {
    if let Ok(draft) = Draft::parse("drafts/kuubu.toml", text) {
        let author = Author::default();

        if let Ok(resolved) = draft.resolve(&author) {
            assert!(resolved.entry().bytes().len() <= kreisnetz_entries::ENTRY_BYTES_MAX);
        }
    }
});
