//! Searches the index, and turns its errors into failures of the API.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_search::limits::{FILTER_VALUES_MAX, OFFSET_MAX, QUERY_BYTES_MAX, QUERY_WORDS_MAX};
use kreisnetz_search::{Answer as Found, Query, SearchError};

use super::QueryView;

impl QueryView {
    /// Returns what the index finds.
    ///
    /// # Errors
    ///
    /// `usage` for a query beyond the limits of the index, `node_busy` while it cannot be read.
    pub(super) fn search_index(&self, query: &Query) -> Result<Found, Failure> {
        self.index
            .opened()?
            .search(query)
            .map_err(|error| search_failure(&error))
    }
}

/// Says why the index does not answer.
pub(super) fn search_failure(error: &SearchError) -> Failure {
    let too_much = |detail, number: usize, limit| {
        Failure::new(ErrorCode::Usage)
            .detail(detail)
            .with("number", number)
            .with("limit", limit)
    };
    match error {
        SearchError::TooLong { bytes } => too_much("query_bytes", *bytes, QUERY_BYTES_MAX),
        SearchError::TooManyWords { words } => too_much("query_words", *words, QUERY_WORDS_MAX),
        SearchError::TooManyFilters { values } => {
            too_much("query_filters", *values, FILTER_VALUES_MAX)
        }
        SearchError::TooFar { offset } => too_much("query_offset", *offset, OFFSET_MAX),
        SearchError::Unreadable(_) => Failure::new(ErrorCode::NodeBusy).detail("index"),
    }
}
