//! Input types for indexing.

use serde::{Deserialize, Serialize};

/// Opaque publisher ID.
pub type PublisherKey = [u8; 32];

/// A cryptographic hash of a document's publisher and slug.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize)]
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
    /// Human-readable name such as `uelzen/kuubu`, by which a query can name the document.
    pub reference: String,
    /// Extra search terms, such as the publisher's name. They match only as whole words, and make an
    /// entry related, never a hit.
    pub labels: String,
    pub texts: Vec<LocalText>,
    /// The words and names of the entry's files, one on each line. See [`crate::Tier::Mentioned`].
    pub content: String,
}

impl Document {
    pub fn id(&self) -> DocumentId {
        DocumentId::new(&self.publisher, &self.slug)
    }
}

/// An entry's texts in one language.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct LocalText {
    /// Language tag, such as `de` or `en`.
    pub lang: String,
    /// The title. Matches in it have the highest weight.
    pub title: String,
    pub summary: String,
    /// The description, in Markdown.
    pub description: String,
    /// Keywords, features, places and other names. Matches here score higher than matches in the
    /// summary.
    pub other: String,
}
