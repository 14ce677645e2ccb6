//! Decides which entries are erased or blocked.
//!
//! An erasure affects only its author's catalog, not other identities with the same AGS. Otherwise
//! an impostor that is admitted under a county's AGS could destroy that county's work.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::{BLOCKED_REASON, is_erasure};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::PublisherId;
use kreisnetz_store::StoreReader;

use super::MembershipView;

/// Whether withdrawing an entry for this `reason` also deletes its stored content.
pub fn is_deletion(reason: &str) -> bool {
    is_erasure(reason) || reason == BLOCKED_REASON
}

/// Whether its publisher has erased an entry, or the asset that it belongs to.
pub fn is_erased(db: &StoreReader, key: &EntryKey) -> Result<bool, Failure> {
    let leaf = db.leaf(&key.publisher, &key.slug).map_err(read_failure)?;
    Ok(leaf.is_some_and(|leaf| leaf.is_erased())
        || (key.slug.release_id().is_some() && is_erased(db, &key.asset())?))
}

/// Returns the releases of `asset` that `keys` name one by one.
pub(crate) fn releases_among<'a>(
    keys: &'a BTreeSet<EntryKey>,
    asset: &EntryKey,
) -> impl Iterator<Item = ReleaseId> + use<'a> {
    let (first, last) = asset.slug.releases().into_inner();
    let range = EntryKey::new(asset.publisher, first)..=EntryKey::new(asset.publisher, last);
    keys.range(range).filter_map(|key| key.slug.release_id())
}

impl MembershipView {
    /// Whether an entry is blocked, by itself or with its whole catalog.
    pub fn blocks(&self, entry_key: &EntryKey) -> bool {
        self.blocks_entry(entry_key) || self.blocks_catalog(&entry_key.publisher)
    }

    /// Whether an entry is blocked by itself, by the charter or by the local policy.
    pub fn blocks_entry(&self, entry_key: &EntryKey) -> bool {
        entry_key.is_covered_by(&self.charter.blocked_entries)
            || entry_key.is_covered_by(self.hidden())
    }

    /// Returns the releases of `asset` that are blocked one by one.
    pub(super) fn blocked_releases(&self, asset: &EntryKey) -> impl Iterator<Item = ReleaseId> {
        releases_among(&self.charter.blocked_entries, asset)
            .chain(releases_among(self.hidden(), asset))
    }

    /// Returns the entries that the local policy hides. They are still stored and replicated.
    pub fn hidden(&self) -> &BTreeSet<EntryKey> {
        &self.hidden
    }

    /// The own catalog is never blocked as a whole.
    pub fn blocks_catalog(&self, publisher: &PublisherId) -> bool {
        *publisher != self.own && self.is_blocked(publisher)
    }
}
