//! Comparisons as a client receives them.

use kreisnetz_api::{CompareData, CompareRequest, SearchRequest};
use kreisnetz_entries::kind::Kind;

use super::demo;

/// Checks that every cell keeps its type after a round trip through JSON.
#[test]
fn comparison_survives_json_round_trip() {
    let world = demo::world();
    let view = world.view(demo::DAYS);
    let mut compared = 0;
    for kind in Kind::ALL {
        let search = SearchRequest {
            kind: vec![kind.name().to_owned()],
            all: true,
            limit: Some(12),
            ..SearchRequest::default()
        };
        for pair in view.search(&search).unwrap().data.items.windows(2) {
            let request = CompareRequest {
                references: pair.iter().map(|hit| hit.entry.reference.clone()).collect(),
                only_diff: false,
                lang: None,
            };
            let sent = view.compare(&request).unwrap().data;
            let json = serde_json::to_vec(&sent).unwrap();
            let received: CompareData = serde_json::from_slice(&json).unwrap();
            assert_eq!(received.rows.len(), sent.rows.len());
            for (received, sent) in received.rows.iter().zip(&sent.rows) {
                assert_eq!(received, sent);
            }
            compared += 1;
        }
    }
    assert!(compared > 30, "only {compared} comparisons");
}
