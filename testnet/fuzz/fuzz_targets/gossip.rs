//! Fuzzes the engine's validation of gossip messages.
#![no_main]

use kreisnetz_fuzz::Node;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    Node::default().gossip(bytes);
});
