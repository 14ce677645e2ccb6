//! A node's local blocks, which are not shared with peers.

use std::collections::BTreeSet;

use kreisnetz_entries::EntryKey;
use kreisnetz_identity::PublisherId;

/// The publishers and entries that one node blocks.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Policy {
    block: BTreeSet<PublisherId>,
    /// Entries that this node does not show. They have no effect on admission or replication.
    hidden: BTreeSet<EntryKey>,
}

impl Policy {
    /// Blocks `publishers` and ignores their vouches.
    pub fn blocking(mut self, publishers: impl IntoIterator<Item = PublisherId>) -> Self {
        self.block.extend(publishers);
        self
    }

    pub fn hiding(mut self, entries: impl IntoIterator<Item = EntryKey>) -> Self {
        self.hidden.extend(entries);
        self
    }

    pub const fn hidden(&self) -> &BTreeSet<EntryKey> {
        &self.hidden
    }

    pub fn blocks(&self, publisher: &PublisherId) -> bool {
        self.block.contains(publisher)
    }

    /// Iterates over the blocked publishers.
    pub(super) fn blocked(&self) -> impl Iterator<Item = PublisherId> + '_ {
        self.block.iter().copied()
    }
}
