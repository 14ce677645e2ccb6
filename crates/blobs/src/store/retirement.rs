//! Keeps the files of removed and replaced entries for a grace period.

use std::fs;

use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId};

use super::record::{RetainedAsset, RetentionReason, read};
use super::{BlobStore, lock, sync_folder};
use crate::WriteError;

impl BlobStore {
    /// Records that `manifest` belongs to the given catalog entry, and marks the asset as not
    /// erased.
    pub fn set_entry(
        &self,
        manifest: &Digest,
        publisher: PublisherId,
        slug: &Slug,
    ) -> Result<(), WriteError> {
        self.update(manifest, |asset| {
            asset.publisher = publisher;
            asset.slug = Some(slug.clone());
            asset.is_erased = false;
        })
    }

    /// Records that the publisher has asked for the asset to be erased.
    pub fn mark_erased(&self, manifest: &Digest) -> Result<(), WriteError> {
        self.update(manifest, |asset| asset.is_erased = true)
    }

    /// Keeps the files of a removed entry for a grace period that starts at `now` (Unix seconds). A
    /// running grace period is not restarted.
    ///
    /// If a quota is full, discards retired assets of the same publisher that arrived later. A key
    /// thief therefore cannot displace the owner's files, in whatever order entries are removed.
    /// Returns `false` if that would not free enough space.
    pub fn retire(&self, manifest: &Digest, now: u64) -> Result<bool, WriteError> {
        let Some(displaced) = self.displaced_by(manifest) else {
            return Ok(false);
        };
        for digest in displaced {
            self.discard_if(&digest, |other| other.retired.is_some())?;
        }
        self.update(manifest, |asset| {
            asset.reasons.insert(RetentionReason::Retired);
            asset.retired = Some(asset.retired.map_or(now, |since| since.min(now)));
        })?;
        Ok(true)
    }

    /// Cancels the scheduled deletion of an asset that is in use again. If there is no other reason
    /// to keep the asset, marks it as [`RetentionReason::Wanted`].
    pub fn reinstate(&self, manifest: &Digest) -> Result<(), WriteError> {
        self.update(manifest, |asset| {
            asset.retired = None;
            asset.reasons.remove(&RetentionReason::Retired);
            if asset.reasons.is_empty() {
                asset.reasons.insert(RetentionReason::Wanted);
            }
        })
    }

    /// Stops retaining an asset if its record satisfies `condition`. Returns whether the record was
    /// removed.
    pub fn discard_if(
        &self,
        manifest: &Digest,
        condition: impl FnOnce(&RetainedAsset) -> bool,
    ) -> Result<bool, WriteError> {
        let mut records = lock(&self.retained);
        if !records.get(manifest).is_some_and(condition) {
            return Ok(false);
        }
        let path = self.record_path(manifest);
        fs::remove_file(&path).map_err(|error| WriteError::at(&path, error))?;
        records.remove(manifest);
        sync_folder(&self.folder.join("kept"))?;
        Ok(true)
    }

    /// Returns the retired assets to discard so that `manifest` can be retired within the quotas,
    /// newest first. Returns `None` if it is not stored or cannot fit.
    fn displaced_by(&self, manifest: &Digest) -> Option<Vec<Digest>> {
        let records = lock(&self.retained);
        let asset = records.get(manifest)?;
        if asset.retired.is_some() || !asset.counts_against_quota() {
            return Some(Vec::new());
        }
        let counted = (records.iter()).filter(|(_, other)| other.counts_against_quota());
        let total: u64 = counted.clone().map(|(_, other)| other.bytes).sum();
        let mut retired: Vec<_> = counted
            .filter(|(_, other)| other.retired.is_some() && other.publisher == asset.publisher)
            .collect();
        retired.sort_by_key(|(_, other)| other.seq);
        let needed = asset.bytes + retired.iter().map(|(_, other)| other.bytes).sum::<u64>();
        let mut excess = (needed.saturating_sub(self.limits.quota_per_publisher))
            .max(total.saturating_sub(self.limits.total));
        let mut displaced = Vec::new();
        while excess > 0 {
            let (digest, other) = retired.pop().filter(|(_, other)| other.seq > asset.seq)?;
            excess = excess.saturating_sub(other.bytes);
            displaced.push(*digest);
        }
        Some(displaced)
    }

    /// Updates an asset's record on disk, if the record exists.
    fn update(
        &self,
        manifest: &Digest,
        change: impl FnOnce(&mut RetainedAsset),
    ) -> Result<(), WriteError> {
        let mut records = lock(&self.retained);
        let Some(before) = records.get(manifest) else {
            return Ok(());
        };
        let mut next = before.clone();
        change(&mut next);
        if next != *before
            && let Some(record) = read(&self.record_path(manifest))?
        {
            self.write_record(manifest, &next, record.manifest.into_vec())?;
            records.insert(*manifest, next);
        }
        Ok(())
    }
}
