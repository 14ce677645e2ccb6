//! Limits on lists and searches.

/// Maximum total number of filter values in a request.
pub const FILTER_VALUES_MAX: usize = 96;

/// Maximum number of hits per page.
pub const HITS_MAX: usize = 1_000;

/// Maximum `offset`. To reach later hits, narrow the search.
pub const OFFSET_MAX: usize = 10_000;

/// Maximum number of values returned per facet. The most frequent are kept.
pub const FACET_VALUES_MAX: usize = 512;
