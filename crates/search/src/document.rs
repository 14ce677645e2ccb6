//! Input types for indexing.

use std::collections::BTreeMap;

/// Opaque publisher ID.
pub type PublisherKey = [u8; 32];

/// A cryptographic hash of a document's publisher and slug.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct DocumentId(pub(crate) u64);

impl DocumentId {
    pub fn new(publisher: &PublisherKey, slug: &str) -> Self {
        let hash = blake3::keyed_hash(publisher, slug.as_bytes());
        Self(u64::from_be_bytes(std::array::from_fn(|at| {
            hash.as_bytes()[at]
        })))
    }
}

/// An entry to index, keyed by publisher and slug.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Document {
    pub publisher: PublisherKey,
    pub slug: String,
    /// A hash of everything that the document was built from. See [`crate::Searcher::contents`].
    pub fingerprint: u64,
    /// Human-readable name such as `uelzen/kuubu`. Breaks ties in ranking.
    pub reference: String,
    /// Extra search terms, such as the publisher's name. They match only as whole words, and make an
    /// entry related, never a hit.
    pub labels: String,
    /// Links to related documents.
    pub family: Family,
    /// Entry kind. Also indexed as a value of the `kind` facet.
    pub kind: String,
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
    /// Whether `adopters_confirmed` includes the entry's author. The author's own use does not
    /// boost the score.
    pub is_author_counted: bool,
    /// Whether the entry has an independent evaluation. Boosts the score slightly.
    pub is_evaluated: bool,
    /// Whether a county has reported using the entry but has not reconfirmed this for a year.
    pub has_unconfirmed_use: bool,
    /// Whether the entry is unfinished or discontinued. It ranks below all other hits.
    pub is_unready: bool,
}

/// A document's links to related documents, used to group hits.
///
/// Each link names its target by a numeric ID called an anchor. The caller must ensure that a
/// publisher cannot use another publisher's anchors.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Family {
    /// IDs by which other documents link to this one.
    pub anchors: Vec<u64>,
    /// Anchors of this document's possible parents. The first parent that exists in the index is
    /// shown in search results instead of this document.
    pub part_of: Vec<u64>,
    /// Anchors of the documents that this document is a report about. If this document matches a
    /// query, the first target found in the index is also returned as a hit.
    pub report_on: Vec<u64>,
}

/// An entry's texts in one language.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct LocalText {
    /// Language tag, such as `de` or `en`.
    pub lang: String,
    /// The title. Matches in it have the highest weight.
    pub title: String,
    pub summary: String,
    /// The description, in Markdown. Matches in it have the lowest weight.
    pub description: String,
    /// Keywords, features, places and other names. Matches here score higher than matches in the
    /// summary.
    pub other: String,
}
