//! Fuzzes the verification of catalog bundles.
#![no_main]

use kreisnetz_bundle::Bundle;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = Bundle::verify(bytes, None);
});
