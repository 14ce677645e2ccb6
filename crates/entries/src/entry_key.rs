//! The key that identifies an entry in the whole network.

use kreisnetz_identity::PublisherId;
use serde::{Deserialize, Serialize};

use crate::Slug;

/// Identifies an entry, whatever its revision. It is encoded as the array `[publisher, slug]`.
#[derive(Clone, Debug, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(from = "(PublisherId, Slug)", into = "(PublisherId, Slug)")]
pub struct EntryKey {
    pub publisher: PublisherId,
    pub slug: Slug,
}

impl EntryKey {
    pub const fn new(publisher: PublisherId, slug: Slug) -> Self {
        Self { publisher, slug }
    }
}

impl From<(PublisherId, Slug)> for EntryKey {
    fn from((publisher, slug): (PublisherId, Slug)) -> Self {
        Self { publisher, slug }
    }
}

impl From<EntryKey> for (PublisherId, Slug) {
    fn from(key: EntryKey) -> Self {
        (key.publisher, key.slug)
    }
}
