//! The key that identifies an entry in the whole network.

use std::collections::BTreeSet;

use kreisnetz_identity::PublisherId;
use serde::{Deserialize, Serialize};

use crate::Slug;
use crate::release_id::ReleaseId;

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

    /// See [`Slug::of_release`].
    pub fn of_release(&self, id: ReleaseId) -> Self {
        Self::new(self.publisher, self.slug.of_release(id))
    }

    /// See [`Slug::asset`].
    pub fn asset(&self) -> Self {
        Self::new(self.publisher, self.slug.asset())
    }

    /// Whether `keys` contains this entry, or the asset that it belongs to.
    pub fn is_covered_by(&self, keys: &BTreeSet<Self>) -> bool {
        !keys.is_empty() && (keys.contains(self) || keys.contains(&self.asset()))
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
