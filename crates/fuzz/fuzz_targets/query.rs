//! Fuzzes the parsing of HTTP query strings.
#![no_main]

use kreisnetz_api::{CatalogueRequest, EventsRequest, ExportRequest, Query, SearchRequest};

fn read<Q: Query + PartialEq + std::fmt::Debug>(query: &str) {
    if let Ok(request) = Q::from_query(query) {
        assert_eq!(
            Q::from_query(&request.to_query()).ok(),
            Some(request),
            "what was read can be written"
        );
    }
}

libfuzzer_sys::fuzz_target!(|query: &str| {
    read::<SearchRequest>(query);
    read::<EventsRequest>(query);
    read::<CatalogueRequest>(query);
    read::<ExportRequest>(query);
});
