//! Fuzzes the decoding of manifests, which list the files of an asset.
#![no_main]

use kreisnetz_entries::manifest::Manifest;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    if let Ok(manifest) = Manifest::decode(bytes) {
        assert_eq!(manifest.encode(), bytes, "a list has one form");
        let _ = manifest.summary();
    }
});
