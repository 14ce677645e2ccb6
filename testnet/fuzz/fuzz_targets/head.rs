//! Fuzzes the verification of heads (including their delegations) and conflicts.
#![no_main]

use kreisnetz_catalog::{Conflict, parse_head, verify_head};
use kreisnetz_fuzz::founder;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let county = founder(0);
    if let Ok(head) = parse_head(bytes) {
        let _ = verify_head(head, county.identity());
    }
    let _ = Conflict::verify(bytes, county.identity());
});
