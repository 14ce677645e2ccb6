//! Query and result types.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use tantivy::TantivyError;

use crate::document::PublisherKey;
use crate::limits::{FILTER_VALUES_MAX, OFFSET_MAX, QUERY_BYTES_MAX, QUERY_WORDS_MAX};

/// The sort order of hits. Ties are broken by relevance, then by reference.
///
/// In relevance order, each publisher gets only a limited share of a page. See
/// [`crate::limits::PUBLISHER_HITS_PER_BLOCK`].
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub enum Sort {
    /// Best match first. Adopters, evaluations and recent updates raise a hit's score.
    #[default]
    Relevance,
    /// Most recently updated first.
    Fresh,
    /// Most confirmed adopters first.
    Adopters,
}

/// A search query.
///
/// The default matches all documents but returns no hits, because `limit` is 0.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Query {
    /// Search words. Quotes, brackets and other punctuation act as separators. Blank text matches
    /// everything.
    pub text: String,
    /// Facet filters. For each facet, a document must have at least one of the listed values. Empty
    /// lists are ignored.
    pub filters: BTreeMap<String, Vec<String>>,
    /// Only match documents updated at or after this time, in Unix seconds.
    pub updated_since: Option<i64>,
    /// Publishers to search, or `None` for all.
    pub allowed_publishers: Option<BTreeSet<PublisherKey>>,
    /// Groups of publishers. The publishers in a group share one limit on hits per page.
    pub allied_publishers: Vec<Vec<PublisherKey>>,
    /// Entries to ignore entirely, including for corrections and counts.
    pub excluded: Vec<(PublisherKey, String)>,
    pub sort: Sort,
    /// Entries pinned above all other hits, as `(publisher, slug, weight)`. Higher weights rank
    /// first.
    pub weights: Vec<(PublisherKey, String, u32)>,
    /// Maximum number of hits to return, capped at [`crate::limits::HITS_MAX`].
    pub limit: usize,
    /// Number of hits to skip. Must not exceed [`crate::limits::OFFSET_MAX`].
    pub offset: usize,
    /// Inactive publishers. Their documents rank lower.
    pub silent_publishers: BTreeSet<PublisherKey>,
    /// Entries of inactive publishers that keep their normal rank because they are still in use.
    /// Each is a `(publisher, slug)` pair.
    pub still_used: Vec<(PublisherKey, String)>,
    /// Whether to omit expired documents and count them in [`SearchResults::hidden_expired`].
    pub hide_expired: bool,
    /// Whether to leave [`SearchResults::facets`] empty.
    pub without_facets: bool,
    /// Whether to merge related documents into one hit. See [`crate::Family`].
    pub collapse: bool,
    /// Groups of documents to collapse into one hit each. A group is a list of anchor IDs (see
    /// [`crate::Family`]), and its hit is the first document that passes the filters.
    ///
    /// Reuse the same `Arc` across queries, because lookups are cached by pointer.
    pub solutions: Arc<Vec<Vec<u64>>>,
    /// Current time in Unix seconds. If `None`, there is no recency boost and nothing counts as
    /// expired.
    pub now: Option<i64>,
    /// Preferred snippet language. Falls back to German, then to the entry's first language.
    pub lang: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct SearchResults {
    /// The query words as typed, and their synonyms that some entry has.
    pub words: Vec<String>,
    /// The words that were searched in place of misspelled ones. They are normalized; see
    /// [`crate::original_spelling`].
    pub corrections: Vec<String>,
    /// Number of matches across all pages, excluding hidden ones.
    pub total: u64,
    /// Number of matches hidden because they have expired.
    pub hidden_expired: u64,
    /// Number of hits for each value of each facet, most frequent first. A facet is counted as if
    /// its own filter were not set.
    pub facets: BTreeMap<String, Vec<(String, u64)>>,
    /// The requested page of hits.
    pub hits: Vec<Hit>,
    /// The best entries that have only some words, a part of a word, a loose synonym or a label. They
    /// are not counted, and only the first page has them.
    pub related: Vec<Hit>,
}

/// A matching document.
#[derive(Clone, Debug, PartialEq)]
pub struct Hit {
    pub publisher: PublisherKey,
    pub slug: String,
    /// Human-readable name such as `uelzen/kuubu`.
    pub reference: String,
    /// Relevance score. Not comparable across queries.
    pub score: f64,
    /// Excerpt showing the match.
    pub snippet: Snippet,
    /// Set if the query matched a related document instead of the hit itself. Holds that document's
    /// publisher and slug.
    pub found_in: Option<(PublisherKey, String)>,
}

/// A plain-text excerpt with the positions of the matches.
///
/// The text is untrusted and must be escaped for display.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Snippet {
    pub text: String,
    /// Byte ranges of the matching words, ascending, on character boundaries.
    pub matches: Vec<Range<usize>>,
}

/// Error executing a query.
#[derive(Debug, thiserror::Error)]
pub enum SearchError {
    #[error("query too long: {bytes} bytes, limit is {QUERY_BYTES_MAX}")]
    TooLong { bytes: usize },
    #[error("too many query words: {words}, limit is {QUERY_WORDS_MAX}")]
    TooManyWords { words: usize },
    #[error("too many filter values: {values}, limit is {FILTER_VALUES_MAX}")]
    TooManyFilters {
        /// Total number of filter values.
        values: usize,
    },
    #[error("offset too large: {offset}, limit is {OFFSET_MAX}")]
    OffsetTooLarge { offset: usize },
    /// The index cannot be read.
    #[error("failed to read the index: {0}")]
    Unreadable(String),
}

impl From<std::io::Error> for SearchError {
    fn from(error: std::io::Error) -> Self {
        Self::Unreadable(error.to_string())
    }
}

impl From<TantivyError> for SearchError {
    fn from(error: TantivyError) -> Self {
        Self::Unreadable(error.to_string())
    }
}
