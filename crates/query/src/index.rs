//! Runs index searches and converts their errors into API errors.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_search::limits::{FILTER_VALUES_MAX, OFFSET_MAX, QUERY_BYTES_MAX, QUERY_WORDS_MAX};
use kreisnetz_search::{PublisherKey, Query, SearchError, SearchResults as Found};
use kreisnetz_store::Changes;

use super::QueryView;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::erasure::is_deletion;

impl QueryView {
    /// Runs `query`, excluding blocked and erased entries.
    ///
    /// # Errors
    ///
    /// `usage` if the query exceeds the index limits, `node_busy` if the index is unreadable.
    pub(super) fn search_index(&self, query: &Query) -> Result<Found, Failure> {
        let index = self.index.ensure_open()?;
        index.catch_up();
        let query = Query {
            excluded: self.excluded_entries()?,
            ..query.clone()
        };
        index.search(&query).map_err(|error| search_failure(&error))
    }

    /// Returns the blocked and erased entries that a search must exclude.
    ///
    /// Filtering the hits is not enough. Words from these entries would still appear in
    /// corrections, suggestions and facets.
    fn excluded_entries(&self) -> Result<Vec<(PublisherKey, String)>, Failure> {
        let mut excluded = Vec::from_iter(self.membership.charter.blocked_entries.clone());
        if let Some(visible) = self.index.visible() {
            let missed = self.reader.changes_since(visible, usize::MAX);
            match missed.map_err(read_failure)? {
                Changes::Since(changes) => excluded.extend(
                    changes
                        .into_iter()
                        .filter(|change| change.withdrawn.as_deref().is_some_and(is_deletion))
                        .map(|change| (change.publisher, change.slug)),
                ),
                // A new index is being filled from the store.
                Changes::Rebuild if visible == 0 => {}
                Changes::Rebuild => return Err(Failure::new(ErrorCode::NodeBusy).detail("index")),
            }
        }
        Ok(excluded
            .into_iter()
            .map(|(publisher, slug)| (*publisher.as_bytes(), slug.to_string()))
            .collect())
    }
}

/// Converts a search error into an API error.
pub(super) fn search_failure(error: &SearchError) -> Failure {
    let limit_error = |detail, number: usize, limit| {
        Failure::new(ErrorCode::Usage)
            .detail(detail)
            .with("number", number)
            .with("limit", limit)
    };
    match error {
        SearchError::TooLong { bytes } => limit_error("query_bytes", *bytes, QUERY_BYTES_MAX),
        SearchError::TooManyWords { words } => limit_error("query_words", *words, QUERY_WORDS_MAX),
        SearchError::TooManyFilters { values } => {
            limit_error("query_filters", *values, FILTER_VALUES_MAX)
        }
        SearchError::OffsetTooLarge { offset } => limit_error("query_offset", *offset, OFFSET_MAX),
        SearchError::Unreadable(_) => Failure::new(ErrorCode::NodeBusy).detail("index"),
    }
}
