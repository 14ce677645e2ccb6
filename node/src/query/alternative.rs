//! Finds an entry to compare a solution with.

use kreisnetz_api::SearchRequest;
use kreisnetz_entries::kind::Kind;

use super::QueryView;
use super::finding::Found;

/// Hits that are looked at.
const CANDIDATES: u64 = 10;

impl QueryView {
    /// Returns one of the most used entries of the same kind and field of action; preferably of the
    /// same type and with the same keywords. It is only a suggestion, so a failure means none.
    pub(super) fn alternative(&self, found: &Found<'_>) -> Option<String> {
        let entry = &found.entry;
        let kind = entry.kind().filter(|kind| {
            matches!(
                kind,
                Kind::Asset | Kind::Service | Kind::Programme | Kind::Strategy
            )
        })?;
        let request = SearchRequest {
            kind: vec![kind.name().to_owned()],
            topic: vec![entry.topics().next()?.to_owned()],
            sort: Some("adopters".to_owned()),
            limit: Some(CANDIDATES),
            ..SearchRequest::default()
        };
        let asset_type = entry.asset().and_then(|asset| asset.asset_type());
        let likeness = |other: &Found<'_>| {
            let shared = other
                .entry
                .keywords()
                .filter(|word| entry.keywords().any(|own| own == *word));
            (
                other.entry.asset().and_then(|asset| asset.asset_type()) == asset_type,
                shared.count(),
            )
        };
        let hits = self.search(&request).ok()?.data.items;
        // Of equals `max_by_key` takes the last.
        hits.iter()
            .rev()
            .filter_map(|hit| self.find(&hit.entry.reference).ok())
            .filter(|other| other.subject() != found.subject())
            .max_by_key(likeness)
            .map(|other| other.reference())
    }
}
