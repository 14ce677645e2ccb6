//! `kreisnetz.search/1`: the hits of a search.

use std::collections::BTreeMap;
use std::ops::Range;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::{ApiResponse, Document};
use crate::i18n::{Language, msg};
use crate::{Entry, UntrustedText, Usage};

/// The result of a search.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct SearchData {
    /// The words as typed.
    pub query: String,
    /// The words searched for, including synonyms.
    pub words: Vec<UntrustedText>,
    /// The words that were searched in place of misspelled ones.
    pub corrections: Vec<UntrustedText>,
    /// The active filters, keyed by flag name.
    pub filters: BTreeMap<String, Value>,
    /// Total number of hits, ignoring pagination.
    pub total: u64,
    /// Number of those hits that have files.
    pub with_files: u64,
    /// Number of expired hits that were omitted.
    pub hidden_expired: u64,
    /// Number of catalogs searched.
    pub catalogs: u64,
    pub took_ms: u64,
    /// Number of hits for each value of each facet.
    pub facets: BTreeMap<String, Vec<FacetValue>>,
    /// Id of the task that the words name, even if nothing is listed for it. It raises the score.
    pub task: Option<String>,
    /// The requested page of hits, the best first.
    pub items: Vec<SearchHit>,
    /// Up to five weak results, on the last page. They are not counted.
    pub related: Vec<SearchHit>,
}

/// One line of a list. The `summary` comes first, and then each `entry` in its order.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ListLine {
    /// The result of the search, without its `items`, `related` and `corrections`.
    Summary(Box<ApiResponse<SearchData>>),
    Entry(Box<Entry>),
}

/// A value of a facet, with its number of hits.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct FacetValue {
    /// Value of the facet, as `--where` accepts it.
    pub value: String,
    pub count: u64,
}

/// An entry that a search found.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct SearchHit {
    #[serde(flatten)]
    pub entry: Entry,
    /// Position among all hits, starting at 1.
    pub rank: u64,
    /// Relevance. Only comparable within one response.
    pub score: f64,
    /// Excerpt containing the matched words.
    pub snippet: Option<UntrustedText>,
    /// UTF-8 byte ranges of the matches in `snippet`, in ascending order.
    pub marks: Vec<Range<usize>>,
    /// The matching words in the entry's files or their names, if only they make it a hit.
    pub in_document: Vec<UntrustedText>,
    #[serde(flatten)]
    pub usage: Usage,
    /// Only set for a funding programme.
    pub programme: Option<Programme>,
}

/// What tells one funding programme from another.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Programme {
    /// Its fields, keyed as in the schema.
    pub body: Map<String, Value>,
    /// Number of entries that it lists as its results.
    pub results: u64,
}

/// Formats `words` as a comma-separated list with the language's quotation marks.
pub fn quoted_words<'a>(language: Language, words: impl Iterator<Item = &'a str>) -> String {
    let quoted = words.map(|word| language.say(msg!("search-word", word)));
    quoted.collect::<Vec<_>>().join(", ")
}

impl Document for SearchData {
    const SCHEMA: &'static str = "kreisnetz.search/1";
}
