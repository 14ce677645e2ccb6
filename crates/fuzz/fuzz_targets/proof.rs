//! Fuzzes the verification of proof files, which can come from untrusted sources.
#![no_main]

use kreisnetz_catalog::Proof;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = Proof::verify(bytes, None);
});
