//! Runs index searches and converts their errors into API errors.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_search::limits::{FILTER_VALUES_MAX, OFFSET_MAX, QUERY_BYTES_MAX, QUERY_WORDS_MAX};
use kreisnetz_search::{Query, SearchError, SearchResults as Found};

use super::QueryView;

impl QueryView {
    /// Runs `query`, excluding blocked entries.
    ///
    /// # Errors
    ///
    /// `usage` if the query exceeds the index limits, `node_busy` if the index is unreadable.
    pub(super) fn search_index(&self, query: &Query) -> Result<Found, Failure> {
        let index = self.index.ensure_open()?;
        let blocked = self.membership.charter.blocked_entries.iter();
        let query = Query {
            excluded: blocked
                .map(|(publisher, slug)| (*publisher.as_bytes(), slug.to_string()))
                .collect(),
            ..query.clone()
        };
        index.search(&query).map_err(|error| search_failure(&error))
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
