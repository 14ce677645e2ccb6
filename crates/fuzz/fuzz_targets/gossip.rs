//! Gossip messages, as the engine judges them.
#![no_main]

use kreisnetz_fuzz::Node;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    Node::default().gossip(bytes);
});
