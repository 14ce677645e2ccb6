//! A node's local admission rules, which are not shared with peers.

use std::collections::BTreeSet;

use kreisnetz_identity::PublisherId;

use super::rule::QUORUM;

/// Local allowlist, blocklist and quorum.
///
/// The blocklist takes precedence over the allowlist.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Policy {
    allow: BTreeSet<PublisherId>,
    block: BTreeSet<PublisherId>,
    quorum: usize,
}

impl Default for Policy {
    fn default() -> Self {
        Self {
            allow: BTreeSet::new(),
            block: BTreeSet::new(),
            quorum: QUORUM,
        }
    }
}

impl Policy {
    /// Admits `publishers` without vouches.
    #[must_use]
    pub fn allowing(mut self, publishers: impl IntoIterator<Item = PublisherId>) -> Self {
        self.allow.extend(publishers);
        self
    }

    /// Blocks `publishers` and ignores their vouches.
    #[must_use]
    pub fn blocking(mut self, publishers: impl IntoIterator<Item = PublisherId>) -> Self {
        self.block.extend(publishers);
        self
    }

    /// Sets the number of vouchers that counties and partners need. Values below [`QUORUM`] are
    /// raised to it.
    #[must_use]
    pub fn with_quorum(mut self, vouchers: usize) -> Self {
        self.quorum = vouchers.max(QUORUM);
        self
    }

    /// Iterates over the allowlist, sorted by id.
    pub fn allowed(&self) -> impl Iterator<Item = PublisherId> + '_ {
        self.allow.iter().copied()
    }

    /// Whether `publisher` is on the allowlist.
    #[must_use]
    pub fn allows(&self, publisher: &PublisherId) -> bool {
        self.allow.contains(publisher)
    }

    /// Whether `publisher` is on the blocklist.
    #[must_use]
    pub fn blocks(&self, publisher: &PublisherId) -> bool {
        self.block.contains(publisher)
    }

    /// Iterates over both lists.
    pub(super) fn listed(&self) -> impl Iterator<Item = PublisherId> + '_ {
        self.allow.iter().chain(&self.block).copied()
    }

    /// Returns the number of vouchers that a county or partner needs.
    #[must_use]
    pub const fn quorum(&self) -> usize {
        self.quorum
    }
}
