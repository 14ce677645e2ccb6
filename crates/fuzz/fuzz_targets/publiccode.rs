//! Fuzzes importing `publiccode.yml` files, which can come from any repository.
#![no_main]

use kreisnetz_entries::draft::Draft;
use kreisnetz_interop::publiccode::{Context, Origin, has_personal_data, import};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    has_personal_data(bytes);
    if let Ok(imported) = import(bytes, &Origin::new("publiccode.yml"), &Context::default()) {
        let draft = Draft::parse(&format!("drafts/{}.toml", imported.slug), &imported.draft);
        assert!(
            draft.is_ok(),
            "a draft that was made can be read: {draft:?}"
        );
    }
});
