//! `kreisnetz.search/1`: the hits of a search.

use std::collections::BTreeMap;
use std::ops::Range;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::Document;
use crate::i18n::{Language, args};
use crate::{Entry, Foreign, RefNote, SameNote, Stated, Usage, terminal};

/// The result of a search.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct SearchData {
    /// The words as typed.
    pub query: String,
    /// The word stems that were looked for.
    pub terms: Vec<String>,
    /// The words that were looked for: as typed, corrected, and other words for them.
    #[serde(default)]
    pub words: Vec<Foreign>,
    /// Typed words that no entry has.
    #[serde(default)]
    pub not_found: Vec<String>,
    /// If nothing is found: words that do find something.
    #[serde(default)]
    pub suggestions: Vec<Foreign>,
    /// The filters by their flags' names, only those given.
    pub filters: BTreeMap<String, Value>,
    /// Hits in all, not only those listed.
    pub total: u64,
    /// Expired hits that were left out.
    pub hidden_expired: u64,
    /// Catalogs that were searched.
    pub catalogs: u64,
    /// How long it took.
    pub took_ms: u64,
    /// Number of hits for each value of each facet.
    pub facets: BTreeMap<String, Vec<FacetValue>>,
    /// The hits asked for, best first.
    pub items: Vec<SearchHit>,
}

/// A value of a facet, with its number of hits.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct FacetValue {
    /// Value of the facet, as `--where` accepts it.
    pub value: String,
    /// The number of hits with it.
    pub count: u64,
}

/// An entry that a search found.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct SearchHit {
    /// The entry that was found.
    #[serde(flatten)]
    pub entry: Entry,
    /// Place in the whole list, from 1.
    pub rank: u64,
    /// Relevance; comparable within one answer only.
    pub score: f64,
    /// A passage with the words.
    pub snippet: Option<Foreign>,
    /// Why it is a hit.
    #[serde(default)]
    pub why: HitReason,
    /// What it takes, as those say who use it; `null` where nobody says.
    #[serde(default)]
    pub stated: Option<Stated>,
    /// Its costs for this county, its users and its contact.
    #[serde(flatten)]
    pub usage: Usage,
    /// Of an asset, entries of others that are the same thing: with the same repository, or where
    /// both say so.
    #[serde(default)]
    pub same_list: Vec<SameNote>,
}

/// How a hit relates to the words of the query.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct HitReason {
    /// Where the words stand in the snippet, in bytes of UTF-8, ascending.
    pub marks: Vec<Range<usize>>,
    /// Words that it has in the place of typed ones.
    pub substitutes: Vec<Substitute>,
    /// Typed words that it does not have.
    pub missing: Vec<String>,
    /// The adoption, service, material or report that has the words, if the hit itself does not.
    pub found_in: Option<RefNote>,
    /// Number of matching entries that belong to it and are not listed by themselves.
    pub folded: u64,
}

/// Words that were found in the place of a typed one.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Substitute {
    /// The word of the query.
    pub typed: String,
    /// The words that stand for it.
    pub found: Vec<Foreign>,
    /// `synonym`, `correction`, `part` or `related`.
    pub relation: String,
}

impl HitReason {
    /// Says why a hit is listed although it does not have the words as typed; empty if it does.
    #[must_use]
    pub fn text(&self, language: Language) -> String {
        let mut phrases = Vec::new();
        for Substitute {
            typed,
            found,
            relation,
        } in &self.substitutes
        {
            let found = quoted_words(language, found.iter().map(Foreign::as_untrusted));
            phrases.push(language.text(
                "search-substitute",
                &args!["typed" => typed, "found" => found, "relation" => relation],
            ));
        }
        if !self.missing.is_empty() {
            let words = quoted_words(language, self.missing.iter().map(String::as_str));
            phrases.push(language.text("search-missing", &args!["words" => words]));
        }
        if let Some(title) = self
            .found_in
            .as_ref()
            .and_then(|entry| entry.title.as_ref())
        {
            phrases.push(language.text("search-found-in", &args!["title" => title.as_untrusted()]));
        }
        terminal::line(&phrases.join("; "))
    }
}

/// Returns words in the quotation marks of a language, separated by commas.
pub fn quoted_words<'a>(language: Language, words: impl Iterator<Item = &'a str>) -> String {
    let quoted =
        words.map(|word| language.text("search-word", &args!["word" => terminal::line(word)]));
    quoted.collect::<Vec<_>>().join(", ")
}

impl Document for SearchData {
    const SCHEMA: &'static str = "kreisnetz.search/1";
}
