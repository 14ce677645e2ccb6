//! Keeps the files of removed and replaced entries for a grace period.

use std::collections::BTreeMap;
use std::fs;

use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId};

use super::record::{Kept, Reason, read};
use super::{BlobStore, lock, sync_folder};
use crate::WriteError;

type Records = BTreeMap<Digest, Kept>;

impl BlobStore {
    /// Associates a kept manifest with a live entry and clears its erased flag.
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be updated.
    pub fn attribute(
        &self,
        manifest: &Digest,
        publisher: PublisherId,
        slug: &Slug,
    ) -> Result<(), WriteError> {
        self.update(manifest, |kept, _| {
            kept.publisher = publisher;
            kept.slug = Some(slug.clone());
            kept.is_erased = false;
        })
    }

    /// Records that the entry of a manifest was withdrawn for erasure.
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be updated.
    pub fn mark_erased(&self, manifest: &Digest) -> Result<(), WriteError> {
        self.update(manifest, |kept, _| kept.is_erased = true)
    }

    /// Starts the grace period at Unix time `now`, unless it has already started.
    ///
    /// Returns `false` if this would exceed the publisher's quota for retired assets or the total
    /// limit. Assets that were retired earlier are never evicted. Otherwise an attacker with a
    /// stolen key could force the deletion of the owner's files.
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be updated.
    pub fn retire(&self, manifest: &Digest, now: u64) -> Result<bool, WriteError> {
        let mut is_retired = false;
        self.update(manifest, |kept, all| {
            is_retired = kept.retired.is_some() || self.has_room_to_retire(kept, all);
            if is_retired {
                kept.reasons.insert(Reason::Retired);
                kept.retired = Some(kept.retired.map_or(now, |since| since.min(now)));
            }
        })?;
        Ok(is_retired)
    }

    /// Cancels the grace period of a manifest that is in use again. Adds [`Reason::Wanted`] if no
    /// other reason remains.
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be updated.
    pub fn reinstate(&self, manifest: &Digest) -> Result<(), WriteError> {
        self.update(manifest, |kept, _| {
            kept.retired = None;
            kept.reasons.remove(&Reason::Retired);
            if kept.reasons.is_empty() {
                kept.reasons.insert(Reason::Wanted);
            }
        })
    }

    /// Removes a manifest if its record satisfies `condition`, even if there are still reasons to
    /// keep it. The next garbage collection deletes the files that no other manifest lists.
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be removed.
    pub fn discard_if(
        &self,
        manifest: &Digest,
        condition: impl FnOnce(&Kept) -> bool,
    ) -> Result<bool, WriteError> {
        let mut all = lock(&self.kept);
        if !all.get(manifest).is_some_and(condition) {
            return Ok(false);
        }
        let path = self.record(manifest);
        fs::remove_file(&path).map_err(|error| WriteError::at(&path, error))?;
        all.remove(manifest);
        sync_folder(&self.folder.join("kept"))?;
        Ok(true)
    }

    fn has_room_to_retire(&self, kept: &Kept, all: &Records) -> bool {
        let retired: u64 = all
            .values()
            .filter(|other| other.retired.is_some() && other.publisher == kept.publisher)
            .map(|other| other.bytes)
            .sum();
        let counted = all.values().filter(|other| other.is_counted());
        !kept.is_counted()
            || (retired.saturating_add(kept.bytes) <= self.limits.quota_per_publisher
                && counted.map(|other| other.bytes).sum::<u64>() <= self.limits.total)
    }

    /// Durably updates a record. Skips the write if it is unchanged or does not exist.
    fn update(
        &self,
        manifest: &Digest,
        change: impl FnOnce(&mut Kept, &Records),
    ) -> Result<(), WriteError> {
        let mut all = lock(&self.kept);
        let Some(before) = all.get(manifest) else {
            return Ok(());
        };
        let mut next = before.clone();
        change(&mut next, &all);
        if next != *before
            && let Some(record) = read(&self.record(manifest))?
        {
            self.write(manifest, &next, record.manifest.into_vec())?;
            all.insert(*manifest, next);
        }
        Ok(())
    }
}
