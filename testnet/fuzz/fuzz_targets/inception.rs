//! Fuzzes the verification of signed inceptions.
#![no_main]

use kreisnetz_identity::Identity;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = Identity::verify_in_any_network(bytes);
});
