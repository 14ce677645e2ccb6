//! Fuzzes the parser for charter files.
#![no_main]

use kreisnetz_catalog::Chain;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    if let Ok(chain) = Chain::parse(bytes) {
        let _ = chain.approval();
        assert_eq!(Chain::parse(&chain.encode()), Ok(chain));
    }
});
