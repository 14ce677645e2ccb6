//! Fuzzes the engine's handling of responses.
//!
//! The first byte selects the request that the engine sends. The remaining bytes are
//! length-prefixed response frames, as on a stream.
#![no_main]

use kreisnetz_fuzz::Node;
use kreisnetz_protocol::Response;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Some((question, mut answer)) = bytes.split_first() else {
        return;
    };
    let mut node = Node::default();
    node.ask(*question);
    while let Some((length, rest)) = answer.split_first_chunk() {
        let length = usize::try_from(u32::from_be_bytes(*length))
            .unwrap_or(usize::MAX)
            .min(rest.len());
        let (frame, rest) = rest.split_at(length);
        if let Ok(response) = Response::decode(frame) {
            assert_eq!(Response::decode(&response.encode()), Ok(response));
        }
        node.frame(frame);
        answer = rest;
    }
});
