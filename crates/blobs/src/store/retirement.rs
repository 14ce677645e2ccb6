//! Keeps the files of removed and replaced entries for a grace period.

use std::collections::BTreeMap;
use std::fs;

use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId};

use super::record::{RetainedAsset, RetentionReason, read};
use super::{BlobStore, lock, sync_folder};
use crate::WriteError;

type Records = BTreeMap<Digest, RetainedAsset>;

impl BlobStore {
    /// Records that `manifest` belongs to the given catalog entry, and marks the asset as not
    /// erased.
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be updated.
    pub fn set_entry(
        &self,
        manifest: &Digest,
        publisher: PublisherId,
        slug: &Slug,
    ) -> Result<(), WriteError> {
        self.update(manifest, |asset, _| {
            asset.publisher = publisher;
            asset.slug = Some(slug.clone());
            asset.is_erased = false;
        })
    }

    /// Records that the publisher has asked for the asset to be erased.
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be updated.
    pub fn mark_erased(&self, manifest: &Digest) -> Result<(), WriteError> {
        self.update(manifest, |asset, _| asset.is_erased = true)
    }

    /// Keeps the files of a removed entry for a grace period that starts at `now` (Unix seconds). A
    /// running grace period is not restarted.
    ///
    /// Returns `false` if the files exceed a quota. Nothing is evicted, so an attacker cannot force
    /// a deletion.
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be updated.
    pub fn retire(&self, manifest: &Digest, now: u64) -> Result<bool, WriteError> {
        let mut is_retired = false;
        self.update(manifest, |asset, records| {
            is_retired = asset.retired.is_some() || self.can_retire(asset, records);
            if is_retired {
                asset.reasons.insert(RetentionReason::Retired);
                asset.retired = Some(asset.retired.map_or(now, |since| since.min(now)));
            }
        })?;
        Ok(is_retired)
    }

    /// Cancels the scheduled deletion of an asset that is in use again. If there is no other reason
    /// to keep the asset, marks it as [`RetentionReason::Wanted`].
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be updated.
    pub fn reinstate(&self, manifest: &Digest) -> Result<(), WriteError> {
        self.update(manifest, |asset, _| {
            asset.retired = None;
            asset.reasons.remove(&RetentionReason::Retired);
            if asset.reasons.is_empty() {
                asset.reasons.insert(RetentionReason::Wanted);
            }
        })
    }

    /// Stops retaining an asset if its record satisfies `condition`. Returns whether the record was
    /// removed.
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be removed.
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

    fn can_retire(&self, asset: &RetainedAsset, records: &Records) -> bool {
        let retired: u64 = records
            .values()
            .filter(|other| other.retired.is_some() && other.publisher == asset.publisher)
            .map(|other| other.bytes)
            .sum();
        let counted = records
            .values()
            .filter(|other| other.counts_against_quota());
        !asset.counts_against_quota()
            || (retired.saturating_add(asset.bytes) <= self.limits.quota_per_publisher
                && counted.map(|other| other.bytes).sum::<u64>() <= self.limits.total)
    }

    /// Updates an asset's record on disk, if the record exists.
    fn update(
        &self,
        manifest: &Digest,
        change: impl FnOnce(&mut RetainedAsset, &Records),
    ) -> Result<(), WriteError> {
        let mut records = lock(&self.retained);
        let Some(before) = records.get(manifest) else {
            return Ok(());
        };
        let mut next = before.clone();
        change(&mut next, &records);
        if next != *before
            && let Some(record) = read(&self.record_path(manifest))?
        {
            self.write_record(manifest, &next, record.manifest.into_vec())?;
            records.insert(*manifest, next);
        }
        Ok(())
    }
}
