//! Fuzzes the parsing of HTTP query strings.
#![no_main]

use kreisnetz_api::endpoint::Endpoint;
use kreisnetz_api::{CatalogueRequest, ExportRequest, SearchRequest};

fn read<E: Endpoint + PartialEq + std::fmt::Debug>(query: &str) {
    if let Ok(request) = E::from_uri(&[], query) {
        let uri = request.to_uri();
        let query = uri.split_once('?').map_or("", |(_, query)| query);
        assert_eq!(E::from_uri(&[], query).ok(), Some(request), "round trip");
    }
}

libfuzzer_sys::fuzz_target!(|query: &str| {
    read::<SearchRequest>(query);
    read::<CatalogueRequest>(query);
    read::<ExportRequest>(query);
});
