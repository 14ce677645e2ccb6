//! Fuzzes the parsing of HTTP query strings.
#![no_main]

use kreisnetz_api::endpoint::Endpoint;
use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::{ExportRequest, SearchRequest};

fn read<E: Endpoint + PartialEq + std::fmt::Debug>(query: &str) {
    if let Ok(request) = E::from_uri(&[], query) {
        let uri = request.to_uri();
        let encoded = uri.split_once('?').map_or("", |(_, query)| query);
        match E::from_uri(&[], encoded) {
            Ok(parsed) => assert_eq!(parsed, request, "round trip"),
            // Percent-encoding can take a query over the size limit.
            Err(failure) => assert!(
                failure.code() == ErrorCode::TooLarge && encoded.len() > query.len(),
                "{failure}"
            ),
        }
    }
}

libfuzzer_sys::fuzz_target!(|query: &str| {
    read::<SearchRequest>(query);
    read::<ExportRequest>(query);
});
