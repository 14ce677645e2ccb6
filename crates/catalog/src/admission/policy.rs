//! A node's local admission rules, which are not shared with peers.

use std::collections::BTreeSet;

use kreisnetz_entries::Slug;
use kreisnetz_identity::PublisherId;

use super::rule::QUORUM;

/// A node's own admission rules: an allowlist, a blocklist and the required number of vouches.
///
/// The blocklist takes precedence over the allowlist.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Policy {
    allow: BTreeSet<PublisherId>,
    block: BTreeSet<PublisherId>,
    /// Entries that this node does not show. They have no effect on admission or replication.
    hidden: BTreeSet<(PublisherId, Slug)>,
    quorum: usize,
}

impl Default for Policy {
    fn default() -> Self {
        Self {
            allow: BTreeSet::new(),
            block: BTreeSet::new(),
            hidden: BTreeSet::new(),
            quorum: QUORUM,
        }
    }
}

impl Policy {
    /// Adds `publishers` to the allowlist. They are then members without needing vouches.
    pub fn allowing(mut self, publishers: impl IntoIterator<Item = PublisherId>) -> Self {
        self.allow.extend(publishers);
        self
    }

    /// Blocks `publishers` and ignores their vouches.
    pub fn blocking(mut self, publishers: impl IntoIterator<Item = PublisherId>) -> Self {
        self.block.extend(publishers);
        self
    }

    pub fn hiding(mut self, entries: impl IntoIterator<Item = (PublisherId, Slug)>) -> Self {
        self.hidden.extend(entries);
        self
    }

    pub const fn hidden(&self) -> &BTreeSet<(PublisherId, Slug)> {
        &self.hidden
    }

    /// Sets how many counties must vouch for a county or partner organisation. Values below
    /// [`QUORUM`] are treated as [`QUORUM`]. With a higher value, a majority of the trustees is not
    /// enough.
    pub fn with_quorum(mut self, vouchers: usize) -> Self {
        self.quorum = vouchers.max(QUORUM);
        self
    }

    /// Iterates over the allowlist, sorted by id.
    pub fn allowed(&self) -> impl Iterator<Item = PublisherId> + '_ {
        self.allow.iter().copied()
    }

    pub fn allows(&self, publisher: &PublisherId) -> bool {
        self.allow.contains(publisher)
    }

    pub fn blocks(&self, publisher: &PublisherId) -> bool {
        self.block.contains(publisher)
    }

    /// Iterates over the allowlist and the blocklist.
    pub(super) fn listed(&self) -> impl Iterator<Item = PublisherId> + '_ {
        self.allow.iter().chain(&self.block).copied()
    }

    /// Returns how many counties must vouch for a county or partner organisation.
    pub const fn quorum(&self) -> usize {
        self.quorum
    }
}
