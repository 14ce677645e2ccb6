//! Finds an entry to compare a solution with.

use kreisnetz_api::SearchRequest;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;

use super::QueryView;
use super::finding::Found;

/// Hits of one search that are looked at.
const CANDIDATES: u64 = 10;
/// Keywords that are searched for at most.
const SEARCHES_MAX: usize = 4;

impl QueryView {
    /// Returns a much used entry of the same kind and field of action. For a solution it also has the
    /// same type and a keyword in common. It is only a suggestion, so a failure means none.
    pub(super) fn alternative(&self, found: &Found<'_>) -> Option<String> {
        match found.entry.kind()? {
            Kind::Asset | Kind::Service => found
                .entry
                .keywords()
                .take(SEARCHES_MAX)
                .find_map(|keyword| self.most_alike(found, keyword, 1)),
            Kind::Programme | Kind::Strategy => self.most_alike(found, "", 0),
            _ => None,
        }
    }

    /// Returns the hit for `words` that shares the most keywords, at least `shared_min`.
    fn most_alike(&self, found: &Found<'_>, words: &str, shared_min: usize) -> Option<String> {
        let entry = &found.entry;
        let request = SearchRequest {
            q: words.to_owned(),
            kind: vec![entry.kind_name().to_owned()],
            topic: entry.topics().map(str::to_owned).collect(),
            sort: Some("adopters".to_owned()),
            limit: Some(CANDIDATES),
            ..SearchRequest::default()
        };
        let keywords: Vec<_> = entry.keywords().map(str::to_lowercase).collect();
        let shared = |other: &Found<'_>| {
            other
                .entry
                .keywords()
                .filter(|word| keywords.contains(&word.to_lowercase()))
                .count()
        };
        let hits = self.search(&request).ok()?.data.items;
        // Of equals `max_by_key` takes the last.
        hits.iter()
            .rev()
            .filter_map(|hit| self.find(&hit.entry.reference).ok())
            .filter(|other| {
                other.subject() != found.subject()
                    && asset_type(&other.entry) == asset_type(entry)
                    && shared(other) >= shared_min
            })
            .max_by_key(shared)
            .map(|other| other.reference())
    }
}

fn asset_type(entry: &Entry) -> Option<&str> {
    entry.asset()?.asset_type()
}
