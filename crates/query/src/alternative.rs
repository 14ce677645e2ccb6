//! Suggests an alternative to compare an entry with.

use kreisnetz_api::SearchRequest;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema;

use super::QueryView;
use super::resolve::ResolvedEntry;

/// Number of hits considered per search.
const CANDIDATES: u64 = 10;
/// Maximum number of keywords to search for.
const SEARCHES_MAX: usize = 4;

impl QueryView {
    /// Searches for a widely adopted entry similar to `found`, and returns its reference.
    pub(super) fn alternative(&self, found: &ResolvedEntry<'_>) -> Option<String> {
        match found.entry.kind()? {
            kind if schema::of(kind).solution => found
                .entry
                .keywords()
                .take(SEARCHES_MAX)
                .find_map(|keyword| self.most_similar(found, keyword, 1)),
            Kind::Programme | Kind::Strategy => self.most_similar(found, "", 0),
            _ => None,
        }
    }

    /// Searches for `words` and returns the hit that has the most keywords in common with `found`.
    fn most_similar(
        &self,
        found: &ResolvedEntry<'_>,
        words: &str,
        shared_min: usize,
    ) -> Option<String> {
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
        let shared = |other: &ResolvedEntry<'_>| {
            other
                .entry
                .keywords()
                .filter(|word| keywords.contains(&word.to_lowercase()))
                .count()
        };
        let hits = self.search(&request).ok()?.data.items;
        // Reversed because `max_by_key` returns the last element on a tie.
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
