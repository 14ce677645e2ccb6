//! Decides which entries are erased or blocked.
//!
//! An erasure affects only its author's catalog, not other identities with the same AGS. Otherwise
//! an impostor that is admitted under a county's AGS could destroy that county's work.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::{BLOCKED_REASON, is_erasure};
use kreisnetz_entries::EntryKey;
use kreisnetz_identity::PublisherId;
use kreisnetz_store::StoreReader;

use super::MembershipView;
use kreisnetz_home::store::read_failure;

/// Whether withdrawing an entry for this `reason` also deletes its stored content.
pub fn is_deletion(reason: &str) -> bool {
    is_erasure(reason) || reason == BLOCKED_REASON
}

/// Whether an entry has been erased by its publisher.
pub fn is_erased(
    db: &StoreReader,
    EntryKey { publisher, slug }: &EntryKey,
) -> Result<bool, Failure> {
    let leaf = db.leaf(publisher, slug).map_err(read_failure)?;
    Ok(leaf.is_some_and(|leaf| leaf.is_erased()))
}

impl MembershipView {
    /// Whether an entry is blocked, by itself or with its whole catalog.
    pub fn blocks(&self, entry_key: &EntryKey) -> bool {
        self.blocks_entry(entry_key) || self.blocks_catalog(&entry_key.publisher)
    }

    /// Whether an entry is blocked by itself, by the charter or by the local policy.
    pub fn blocks_entry(&self, entry_key: &EntryKey) -> bool {
        self.charter.blocked_entries.contains(entry_key) || self.hidden().contains(entry_key)
    }

    /// Returns the entries that the local policy hides. They are still stored and replicated.
    pub fn hidden(&self) -> &BTreeSet<EntryKey> {
        self.register.policy().hidden()
    }

    /// The own catalog is never blocked as a whole.
    pub fn blocks_catalog(&self, publisher: &PublisherId) -> bool {
        *publisher != self.own && self.is_blocked(publisher)
    }
}
