//! Fuzzes inbound requests for catalogs and files.
#![no_main]

use kreisnetz_fuzz::Node;
use kreisnetz_protocol::{Request, TransferRequest};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    if let Ok(request) = Request::decode(bytes) {
        assert_eq!(Request::decode(&request.encode()), Ok(request));
        Node::default().request(bytes);
    }
    if let Ok(request) = TransferRequest::decode(bytes) {
        assert_eq!(TransferRequest::decode(&request.encode()), Ok(request));
    }
});
