//! Which file sets are kept, which files they hold, and garbage collection.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;

use kreisnetz_entries::Slug;
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_identity::{Digest, PublisherId};

use super::record::{
    self, Audience, FileSet, Kept, Purpose, Records, RequestStamp, Retention, claimed_bytes,
    fingerprint,
};
use super::{BlobStore, lock, sync_folder};
use crate::ReceiveError;
use crate::gaps::Gaps;
use crate::{Blob, RoomError, WriteError};

impl BlobStore {
    /// Starts to keep a file set. The files that are held for other versions of the entry are held
    /// for this one too. An existing record keeps its purpose, and is rewritten if it is damaged.
    pub fn keep(
        &self,
        set: &FileSet,
        manifest: &Manifest,
        purpose: Purpose,
    ) -> Result<(), WriteError> {
        let mut records = lock(&self.kept);
        let id = set.id();
        let kept = match records.get(&id) {
            Some(_) if record::read(&self.folder, &id)?.is_some() => return Ok(()),
            Some(kept) => kept.clone(),
            None => new_record(&records, set, manifest, purpose),
        };
        self.count_intake(&kept, kept.manifest_bytes);
        self.save_with_orphans(&mut records, kept, manifest)
    }

    /// Stamps a file set as requested by a user, and starts to keep it if it is new.
    pub fn request(&self, set: &FileSet, manifest: &Manifest) -> Result<(), WriteError> {
        let mut records = lock(&self.kept);
        let mut kept = match records.get(&set.id()) {
            Some(kept) => kept.clone(),
            None => new_record(&records, set, manifest, Purpose::Unassigned),
        };
        kept.retention.requested = Some(RequestStamp { since: None });
        self.save_with_orphans(&mut records, kept, manifest)
    }

    /// Saves a record. If it replaces a lost one, it takes back the files which that one left behind.
    fn save_with_orphans(
        &self,
        records: &mut Records,
        mut kept: Kept,
        manifest: &Manifest,
    ) -> Result<(), WriteError> {
        let id = kept.set.id();
        let mut lost = lock(&self.lost);
        if lost.ids.contains(&id) {
            kept.hold(manifest, |blob| lost.orphans.contains(blob));
        }

        self.save(records, kept, manifest)?;
        lost.ids.remove(&id);
        Ok(())
    }

    /// Replaces the retention of a file set, or stops keeping it if `next` is `None`. Does nothing if
    /// it has changed since the caller saw it as `seen`.
    pub fn set_retention(
        &self,
        id: &Digest,
        seen: Retention,
        next: Option<Retention>,
    ) -> Result<(), WriteError> {
        let mut records = lock(&self.kept);
        let Some(kept) = records.get_mut(id).filter(|kept| kept.retention == seen) else {
            return Ok(());
        };
        let Some(next) = next else {
            return self.forget(&mut records, id);
        };
        // Takes effect even if the record cannot be written.
        kept.retention.audience = next.audience;
        if kept.retention == next {
            return Ok(());
        }
        self.update(&mut records, id, |kept, _| kept.retention = next)
    }

    /// Removes the stamps of an entry's file sets. Those without a purpose become [`Purpose::Own`].
    pub fn mark_own(&self, publisher: PublisherId, slug: &Slug) -> Result<(), WriteError> {
        let mut records = lock(&self.kept);
        let requested: Vec<Digest> = records
            .iter()
            .filter(|(_, kept)| kept.set.publisher == publisher && kept.set.slug == *slug)
            .filter(|(_, kept)| kept.retention.requested.is_some())
            .map(|(id, _)| *id)
            .collect();

        for id in &requested {
            self.update(&mut records, id, |kept, _| {
                kept.retention.requested = None;
                if kept.retention.purpose == Purpose::Unassigned {
                    kept.retention.purpose = Purpose::Own;
                }
            })?;
        }
        Ok(())
    }

    /// Records that all bytes of `blobs` were received for a file set.
    pub fn hold(&self, id: &Digest, blobs: &[Blob]) -> Result<(), WriteError> {
        let blobs: BTreeSet<_> = blobs.iter().collect();
        self.update(&mut lock(&self.kept), id, |kept, manifest| {
            kept.hold(manifest, |blob| blobs.contains(blob));
        })
    }

    /// Whether a file is complete, and was received for this file set.
    pub fn holds(&self, id: &Digest, blob: &Blob) -> bool {
        self.get(id).is_some_and(|kept| kept.holds(blob)) && self.is_complete(blob)
    }

    /// Returns the groups of a file that must be fetched for a file set.
    ///
    /// What was stored for another entry is fetched again. Otherwise naming a file would be enough
    /// to revive it, or to learn who has it.
    pub fn missing_groups(&self, id: &Digest, blob: &Blob) -> Result<Gaps, WriteError> {
        if self.get(id).is_some_and(|kept| kept.holds(blob)) {
            return self.gaps(blob);
        }
        if self.is_complete(blob) {
            return Ok(Gaps::all(blob));
        }
        let mut gaps = self.gaps(blob)?;
        let end = blob.groups().end;
        gaps.push(end.saturating_sub(1)..end);
        Ok(gaps)
    }

    /// Records whether the SHA-256 sums in a manifest are correct. If not, the files are released,
    /// and the record remains so that they are not fetched again.
    pub fn set_valid(&self, id: &Digest, is_valid: bool) -> Result<(), WriteError> {
        self.update(&mut lock(&self.kept), id, |kept, _| {
            kept.valid = Some(is_valid);
            if !is_valid {
                kept.held = Arc::default();
                kept.received = 0;
            }
        })
    }

    /// Returns whether the manifest's SHA-256 sums are correct, or `None` if they are unchecked.
    pub fn is_valid(&self, id: &Digest) -> Option<bool> {
        self.get(id)?.valid
    }

    pub fn get(&self, id: &Digest) -> Option<Kept> {
        lock(&self.kept).get(id).cloned()
    }

    /// Returns all file sets by their id.
    pub fn kept(&self) -> BTreeMap<Digest, Kept> {
        lock(&self.kept).clone()
    }

    /// Returns the manifest of a file set, unless it is not kept or its checksums are wrong.
    pub fn manifest(&self, id: &Digest) -> Result<Option<Manifest>, WriteError> {
        record::read_manifest(&self.folder, id)
    }

    /// Verifies and writes groups that have arrived for a file set, and charges them to it. Returns
    /// whether they are valid. Only valid groups evict anything.
    pub fn receive(
        &self,
        id: &Digest,
        blob: &Blob,
        groups: &Range<u64>,
        slice: &[u8],
    ) -> Result<bool, RoomError> {
        if self.is_complete(blob) {
            if !blob.is_valid_slice(groups, slice) {
                return Ok(false);
            }
        } else {
            match self.partial(blob)?.receive(groups, slice) {
                Ok(()) => {}
                Err(ReceiveError::Invalid) => return Ok(false),
                Err(ReceiveError::Write(error)) => return Err(error.into()),
            }
        }

        let bytes = blob.offset(groups.end) - blob.offset(groups.start);
        if let Some(kept) = lock(&self.kept).get_mut(id) {
            kept.received = kept.claimed.min(kept.received + bytes);
            self.count_intake(kept, bytes.max(record::FILE_CLAIM_MIN));
        }
        self.fit(id)?;
        Ok(true)
    }

    /// Deletes the files that no file set holds or awaits, and returns their number.
    ///
    /// # Errors
    ///
    /// Nothing is deleted if reading a record fails.
    pub fn collect_garbage(&self) -> Result<usize, WriteError> {
        self.collect(&lock(&self.kept))
    }

    fn collect(&self, records: &Records) -> Result<usize, WriteError> {
        // One vector each, because a set of names for every file would fragment the heap for good.
        let mut held: Vec<u64> = Vec::new();
        let mut awaited = Vec::new();
        for (id, kept) in records {
            held.extend(kept.held.iter());
            // An erased set is no longer downloaded.
            if let Some(manifest) = self.manifest(id)?
                && !kept.retention.is_erased
            {
                let blobs = manifest.files().iter().map(Blob::from);
                awaited.extend(blobs.filter(|blob| !kept.holds(blob)));
            }
        }

        held.sort_unstable();
        awaited.sort_unstable();
        let lost = lock(&self.lost);
        let is_held =
            |blob: &Blob| held.binary_search(&fingerprint(blob)).is_ok() || lost.protects(blob);
        let is_listed = |blob: &Blob| is_held(blob) || awaited.binary_search(blob).is_ok();
        lock(&self.partials).retain(|blob, _| is_listed(blob));

        // A crash can leave a temporary record behind, which contains file names.
        sweep(&self.folder.join("kept"), |name| {
            name.parse()
                .is_ok_and(|id| records.contains_key(&id) || lost.ids.contains(&id))
        })?;
        let files = sweep(&self.folder.join("files"), |name| {
            Blob::from_file_name(name).as_ref().is_some_and(is_held)
        })?;
        let partials = sweep(&self.folder.join("partial"), |name| {
            Blob::from_file_name(name).as_ref().is_some_and(is_listed)
        })?;
        Ok(files + partials)
    }

    pub(super) fn evict(
        &self,
        records: &mut Records,
        victims: &[Digest],
    ) -> Result<(), WriteError> {
        if !victims.is_empty() {
            victims.iter().try_for_each(|id| self.forget(records, id))?;
            self.collect(records)?;
        }
        Ok(())
    }

    fn forget(&self, records: &mut Records, id: &Digest) -> Result<(), WriteError> {
        let path = record::path(&self.folder, id);
        if let Err(error) = fs::remove_file(&path)
            && error.kind() != std::io::ErrorKind::NotFound
        {
            return Err(WriteError::at(&path, error));
        }
        records.remove(id);
        sync_folder(&self.folder.join("kept"))
    }

    /// Changes a record, if it exists.
    fn update(
        &self,
        records: &mut Records,
        id: &Digest,
        change: impl FnOnce(&mut Kept, &Manifest),
    ) -> Result<(), WriteError> {
        let stored = record::read(&self.folder, id)?;
        let (Some(mut kept), Some((_, manifest))) = (records.get(id).cloned(), stored) else {
            return Ok(());
        };
        change(&mut kept, &manifest);
        self.save(records, kept, &manifest)
    }

    fn save(
        &self,
        records: &mut Records,
        kept: Kept,
        manifest: &Manifest,
    ) -> Result<(), WriteError> {
        record::write(&self.folder, &kept, manifest)?;
        records.insert(kept.set.id(), kept);
        sync_folder(&self.folder.join("kept"))
    }
}

/// Creates the record of a file set, which holds the files that other versions of its entry hold.
fn new_record(records: &Records, set: &FileSet, manifest: &Manifest, purpose: Purpose) -> Kept {
    let is_version = |other: &&Kept| other.set.is_version_of(set) && !other.retention.is_erased;
    let versions: Vec<_> = records.values().filter(is_version).collect();

    let mut kept = Kept {
        set: set.clone(),
        retention: Retention {
            purpose,
            requested: None,
            is_erased: false,
            audience: Audience::Everybody,
        },
        received: 0,
        manifest_bytes: manifest.encode().len() as u64,
        valid: None,
        claimed: claimed_bytes(manifest.bytes(), manifest.files().len() as u64),
        held: Arc::default(),
    };
    kept.hold(manifest, |blob| {
        versions.iter().any(|other| other.holds(blob))
    });
    kept
}

/// Deletes the files in `folder` that are not in `names`, and returns their number.
fn sweep(folder: &Path, is_wanted: impl Fn(&str) -> bool) -> Result<usize, WriteError> {
    let mut count = 0;
    for file in fs::read_dir(folder).map_err(|error| WriteError::at(folder, error))? {
        let file = file.map_err(|error| WriteError::at(folder, error))?;
        let name = file.file_name().to_string_lossy().into_owned();
        let root = name.strip_suffix(".tree").unwrap_or(&name);
        if !is_wanted(root) {
            fs::remove_file(file.path()).map_err(|error| WriteError::at(&file.path(), error))?;
            // A hash tree does not count as a file of its own.
            if root == name {
                count += 1;
            }
        }
    }
    Ok(count)
}
