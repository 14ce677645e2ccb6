//! Queries and their answers.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use tantivy::TantivyError;

use crate::document::PublisherKey;
use crate::limits::{FILTER_VALUES_MAX, OFFSET_MAX, QUERY_BYTES_MAX, QUERY_WORDS_MAX};

/// Order of the hits; ties are broken by relevance and then by reference.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub enum Sort {
    /// Best match first, lifted by confirmed adopters, an independent evaluation and
    /// freshness; these decide where there are no words.
    #[default]
    Relevance,
    /// Last changed first.
    Fresh,
    /// Most confirmed adopters first.
    Adopters,
}

/// A question to the index.
///
/// The default asks for every document and returns no hit of it, because `limit` is 0.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Query {
    /// Words; quotes, brackets and other signs only separate them. Blank text matches everything.
    pub text: String,
    /// Facet name to values: one value of each named facet must be present. An empty list filters
    /// nothing.
    pub filters: BTreeMap<String, Vec<String>>,
    /// Only what changed at this time or later, in seconds since 1970.
    pub updated_since: Option<i64>,
    /// Publishers that are searched; `None` searches all of them.
    pub allowed_publishers: Option<BTreeSet<PublisherKey>>,
    /// Entries that count as absent, also for corrections, suggestions and counts.
    pub excluded: Vec<(PublisherKey, String)>,
    /// Order of the hits.
    pub sort: Sort,
    /// Entries, by publisher and slug, that come before all other hits, the highest weight first.
    pub weights: Vec<(PublisherKey, String, u32)>,
    /// Hits wanted, at most [`crate::limits::HITS_MAX`].
    pub limit: usize,
    /// Hits skipped, at most [`crate::limits::OFFSET_MAX`].
    pub offset: usize,
    /// Publishers whose documents rank lower. This depends on the time, so it is not indexed.
    pub silent_publishers: BTreeSet<PublisherKey>,
    /// Documents of silent publishers that keep their rank, by publisher and slug.
    pub still_used: Vec<(PublisherKey, String)>,
    /// Leaves out expired documents and counts them in [`Answer::hidden_expired`].
    pub hide_expired: bool,
    /// Shows a solution in the place of the documents that are part of it; see [`crate::Family`].
    pub fold: bool,
    /// The time of asking, for the lift of fresh hits; without it there is none.
    pub now: Option<i64>,
    /// Language of the snippets where the entry has it, else German, else its first.
    pub lang: Option<String>,
}

/// What the index found.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer {
    /// Stems that were searched, in the order of the query's words.
    pub terms: Vec<String>,
    /// The words that were searched, as typed, and other words for them.
    pub words: Vec<String>,
    /// What took the place of typed words that are in no entry, folded; see [`crate::as_written`].
    pub guesses: Vec<String>,
    /// Typed words that are in no entry in any form, whatever the filters.
    pub unknown: Vec<String>,
    /// If the text matches nothing: words that do, some of them folded.
    pub suggestions: Vec<String>,
    /// Documents that match, those on other pages too, hidden ones not.
    pub total: u64,
    /// Documents that match but have expired and were left out.
    pub hidden_expired: u64,
    /// Facet name to values with counts, most frequent first, then by value.
    ///
    /// The count of a value is the `total` of the same query with this facet's filter replaced by
    /// that value alone.
    pub facets: BTreeMap<String, Vec<(String, u64)>>,
    /// Hits of this page in order.
    pub hits: Vec<Hit>,
}

/// One document found.
#[derive(Clone, Debug, PartialEq)]
pub struct Hit {
    /// Publisher of the entry.
    pub publisher: PublisherKey,
    /// Slug of the entry.
    pub slug: String,
    /// Name people type, such as `uelzen/kuubu`.
    pub reference: String,
    /// Relevance; comparable within one answer only.
    pub score: f64,
    /// Passage that shows why it was found.
    pub snippet: Snippet,
    /// Words that it has in the place of typed ones.
    pub substitutes: Vec<Substitute>,
    /// Typed words that it does not have.
    pub missing: Vec<String>,
    /// Publisher and slug of the document that has the words, if that is one that belongs to the hit.
    pub found_in: Option<(PublisherKey, String)>,
    /// Number of matching documents that this hit stands for besides itself.
    pub folded: u64,
}

/// Words that were found in the place of a typed one.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Substitute {
    /// The word of the query.
    pub typed: String,
    /// The words that stand for it, some of them folded; see [`crate::as_written`].
    pub found: Vec<String>,
    /// Why they stand for it.
    pub relation: Relation,
}

/// Why a word stands for another.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Relation {
    /// The list of synonyms says so.
    Synonym,
    /// The typed word seems to be misspelt.
    Correction,
    /// It is a part of the typed compound.
    Part,
    /// Its meaning is similar.
    Related,
}

/// A passage of plain text and where the words of the query stand in it.
///
/// It is text of others: escape it for the medium it is shown on.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Snippet {
    /// One line of text.
    pub text: String,
    /// Byte ranges of the matching words, ascending, on character boundaries.
    pub matches: Vec<Range<usize>>,
}

/// Why a query has no answer.
#[derive(Debug, thiserror::Error)]
pub enum SearchError {
    /// The text is too long.
    #[error("the query has {bytes} bytes, at most {QUERY_BYTES_MAX} are searched")]
    TooLong {
        /// Bytes of the text.
        bytes: usize,
    },
    /// The text has too many words.
    #[error("the query has {words} words, at most {QUERY_WORDS_MAX} are searched")]
    TooManyWords {
        /// Words of the text.
        words: usize,
    },
    /// Too many values in the filters.
    #[error("the query filters by {values} values, at most {FILTER_VALUES_MAX} are allowed")]
    TooManyFilters {
        /// Values over all filters.
        values: usize,
    },
    /// More hits are to be skipped than can be.
    #[error("{offset} hits are to be skipped, at most {OFFSET_MAX} can be")]
    TooFar {
        /// Hits to be skipped.
        offset: usize,
    },
    /// The index cannot be read.
    #[error("the index cannot be read: {0}")]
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
