//! A document to be indexed: one entry as plain data.

use std::collections::BTreeMap;

/// Identity of a publisher as the index sees it: 32 opaque bytes.
pub type PublisherKey = [u8; 32];

/// One entry to be found, keyed by publisher and slug.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Document {
    /// Publisher of the entry; half of the key.
    pub publisher: PublisherKey,
    /// Slug of the entry within its publisher; the other half of the key.
    pub slug: String,
    /// Name people type, such as `uelzen/kuubu`; it decides the order of equal hits.
    pub reference: String,
    /// Names of its publisher, Land, topics, licence and the like. They are found as whole words
    /// only, and weigh less than any text.
    pub labels: String,
    /// What it belongs to, and what can belong to it.
    pub family: Family,
    /// Kind of the entry; it also counts as the facet `kind`, whatever `facets` says of that name.
    pub kind: String,
    /// Texts by language.
    pub texts: Vec<LocalText>,
    /// Facet name to its values; a name with the control character U+001F is dropped.
    pub facets: BTreeMap<String, Vec<String>>,
    /// What it is looked up by besides, letter by letter; neither counted nor shown.
    pub links: Vec<String>,
    /// Last change, in seconds since 1970.
    pub updated: i64,
    /// The last second of its use, in seconds since 1970; after it, it has expired.
    pub expires: Option<i64>,
    /// Counties that use it, confirmed; more of them lift a hit.
    pub adopters_confirmed: u64,
    /// Whether somebody independent evaluated it; that lifts a hit a little, whatever the result.
    pub is_evaluated: bool,
    /// Whether a county put it into operation and has neither confirmed nor ended that for a year.
    pub was_in_use: bool,
}

/// Links between documents. The caller chooses the numbers, and must choose them so that no
/// publisher can take another's.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Family {
    /// The numbers by which other documents refer to this one.
    pub anchors: Vec<u64>,
    /// The first of these anchors that exists is shown in the place of this document.
    pub part_of: Vec<u64>,
    /// The first of these anchors that exists is found together with this document.
    pub report_on: Vec<u64>,
}

/// The texts of an entry in one language.
///
/// `en` is analysed as English. Everything else is analysed as German, which is right for `de`,
/// `de-simple` and `nds` and finds at least the unchanged words of the others.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct LocalText {
    /// Language tag, such as `de` or `en`.
    pub lang: String,
    /// Title; weighs most.
    pub title: String,
    /// Summary.
    pub summary: String,
    /// Description, Markdown; weighs least.
    pub description: String,
    /// Keywords, features, places and other names; weighs more than the summary.
    pub other: String,
}
