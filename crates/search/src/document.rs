//! Input types for indexing.

use std::collections::BTreeMap;

/// Opaque publisher ID.
pub type PublisherKey = [u8; 32];

/// An entry to index, keyed by publisher and slug.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Document {
    pub publisher: PublisherKey,
    pub slug: String,
    /// Human-readable name such as `uelzen/kuubu`. Breaks ties in ranking.
    pub reference: String,
    /// Names of the publisher, Land, topics, licence etc. These match only as complete words and
    /// have the lowest weight.
    pub labels: String,
    /// Links to related documents.
    pub family: Family,
    /// Entry kind. Also indexed as a value of the `kind` facet.
    pub kind: String,
    /// Texts by language.
    pub texts: Vec<LocalText>,
    /// Facet values by facet name. Names containing U+001F are ignored.
    pub facets: BTreeMap<String, Vec<String>>,
    /// Exact-match keys for `Searcher::linked`. They do not appear in search results or facet
    /// counts.
    pub links: Vec<String>,
    /// Last modification, in Unix seconds.
    pub updated: i64,
    /// Last second of validity, in Unix seconds.
    pub expires: Option<i64>,
    /// Number of counties with confirmed use. Boosts the score.
    pub adopters_confirmed: u64,
    /// Whether the count of confirmed adopters includes the entry's own author. If so, that adopter
    /// does not boost the score.
    pub is_author_counted: bool,
    /// Whether an independent evaluation exists. Boosts the score slightly, regardless of its
    /// verdict.
    pub is_evaluated: bool,
    /// Whether some county has the solution in operation but has not confirmed this in the past
    /// year.
    pub has_unconfirmed_use: bool,
}

/// The relations between a document and other documents, which decide how hits are grouped.
///
/// Documents refer to each other by numeric IDs called anchors. The caller assigns the anchors, and
/// must ensure that no publisher can claim another publisher's anchors.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Family {
    /// IDs by which other documents link to this one.
    pub anchors: Vec<u64>,
    /// Anchors of possible parent documents. In search results, this document is replaced by the
    /// first parent that is in the index.
    pub part_of: Vec<u64>,
    /// Anchors of the documents that this document reports on. When this document matches, the
    /// first of those documents that is in the index is returned as a hit too.
    pub report_on: Vec<u64>,
}

/// An entry's texts in one language.
///
/// `en` is analyzed as English and everything else as German. That suits `de`, `de-simple` and
/// `nds`. In other languages, exact word forms still match.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct LocalText {
    /// Language tag, such as `de` or `en`.
    pub lang: String,
    /// The title. Matches in it have the highest weight.
    pub title: String,
    pub summary: String,
    /// The description, in Markdown. Matches in it have the lowest weight.
    pub description: String,
    /// Keywords, features, places and other names. Weighted above the summary.
    pub other: String,
}
