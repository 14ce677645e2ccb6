//! Keeps the files of removed and replaced entries for a grace period, and discards them after it.

use std::collections::BTreeMap;
use std::fs;

use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId};

use super::record::{Kept, Reason, read};
use super::{BlobStore, lock, sync_folder};
use crate::WriteError;

type Records = BTreeMap<Digest, Kept>;

impl BlobStore {
    /// Records a live entry that names a kept manifest, which is then not erased any more.
    ///
    /// # Errors
    ///
    /// [`WriteError`].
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
    /// [`WriteError`].
    pub fn mark_erased(&self, manifest: &Digest) -> Result<(), WriteError> {
        self.update(manifest, |kept, _| kept.is_erased = true)
    }

    /// Starts the grace period at the Unix time `now`, unless it started earlier.
    ///
    /// Returns false if the retired assets of the publisher would exceed its quota, or all assets the
    /// total. Earlier ones are never displaced: a thief could otherwise flush out the owner's files.
    ///
    /// # Errors
    ///
    /// [`WriteError`].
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

    /// Ends the grace period of a manifest that is in use again. It stays as [`Reason::Wanted`] if it
    /// has no other reason.
    ///
    /// # Errors
    ///
    /// [`WriteError`].
    pub fn reinstate(&self, manifest: &Digest) -> Result<(), WriteError> {
        self.update(manifest, |kept, _| {
            kept.retired = None;
            kept.reasons.remove(&Reason::Retired);
            if kept.reasons.is_empty() {
                kept.reasons.insert(Reason::Wanted);
            }
        })
    }

    /// Forgets a manifest regardless of its reasons, if its record satisfies `condition`. The next
    /// collection deletes the files that no other manifest lists.
    ///
    /// # Errors
    ///
    /// [`WriteError`].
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

    /// Changes a record durably. Nothing is written if it stays the same or does not exist.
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
