//! Retention, quotas and garbage collection.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::time::{Duration, SystemTime};

use kreisnetz_entries::manifest::Manifest;
use kreisnetz_identity::{Digest, PublisherId};
use rustix::fs::statvfs;
use serde_bytes::ByteBuf;

use super::record::{self, Kept, Reason, Record, read, read_manifest};
use super::{BlobStore, lock, rename, sync_folder};
use crate::{Blob, WriteError};

/// How long the files of an unfinished fetch are kept, so that it can resume.
const WANTED_FOR: Duration = Duration::from_secs(7 * 24 * 60 * 60);

/// Storage limits.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Limits {
    /// Maximum bytes per publisher.
    pub quota_per_publisher: u64,
    /// Maximum bytes across all publishers.
    pub total: u64,
    /// Disk space to keep free.
    pub free_min: Reserve,
}

/// An amount of disk space.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Reserve {
    /// Percentage of the disk's capacity.
    Percent(u8),
    Bytes(u64),
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            quota_per_publisher: 2 << 30,
            total: 64 << 30,
            free_min: Reserve::Percent(5),
        }
    }
}

/// Error keeping an asset.
#[derive(Debug, thiserror::Error)]
pub enum KeepError {
    /// The publisher's quota would be exceeded.
    #[error("with it the files of this publisher have {needed} bytes, at most {limit} are kept")]
    Quota {
        limit: u64,
        /// Bytes needed, including the new asset.
        needed: u64,
    },
    /// The total limit would be exceeded.
    #[error("with it the files of others have {needed} bytes, at most {limit} are kept")]
    Total {
        limit: u64,
        /// Bytes needed, including the new asset.
        needed: u64,
    },
    /// Writing the record failed.
    #[error(transparent)]
    Write(#[from] WriteError),
}

/// Statistics of a garbage collection.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Collected {
    /// Number of expired assets.
    pub assets: usize,
    /// Number of deleted files, complete or partial.
    pub files: usize,
    /// Disk space freed.
    pub bytes: u64,
}

impl BlobStore {
    /// Durably adds a reason to keep an asset, protecting its files from garbage collection.
    ///
    /// # Errors
    ///
    /// Fails if a quota would be exceeded or the record cannot be written. Quotas are not checked
    /// for assets that are already kept.
    pub fn keep(
        &self,
        publisher: PublisherId,
        manifest: &Manifest,
        reason: Reason,
    ) -> Result<(), KeepError> {
        let mut kept = lock(&self.kept);
        let digest = manifest.digest();
        let mut next = match kept.get(&digest) {
            Some(held) if held.reasons.contains(&reason) => return Ok(()),
            Some(held) => held.clone(),
            None => Kept {
                publisher,
                reasons: BTreeSet::new(),
                bytes: super::record::charged_bytes(manifest),
                valid: None,
                slug: None,
                retired: None,
                is_erased: false,
            },
        };
        next.reasons.insert(reason);
        // Cancel the grace period. Otherwise it could expire after we store our files but before we
        // sign the entry.
        next.retired = None;
        next.reasons.remove(&Reason::Retired);
        if next.is_counted() && !kept.contains_key(&digest) {
            self.check_quotas(&kept, &next)?;
        }
        self.write(&digest, &next, manifest.encode())?;
        kept.insert(digest, next);
        Ok(())
    }

    /// Removes a reason. If none remains, the next collection deletes the files.
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be updated.
    pub fn release(&self, manifest: &Digest, reason: Reason) -> Result<(), WriteError> {
        let mut kept = lock(&self.kept);
        let Some(mut next) = kept.get(manifest).cloned() else {
            return Ok(());
        };
        if !next.reasons.remove(&reason) {
            return Ok(());
        }
        let path = self.record(manifest);
        if next.reasons.is_empty() {
            fs::remove_file(&path).map_err(|error| WriteError::at(&path, error))?;
            kept.remove(manifest);
            return Ok(());
        }
        let record = read(&path)?;
        self.write(
            manifest,
            &next,
            record
                .map(|record| record.manifest.into_vec())
                .unwrap_or_default(),
        )?;
        kept.insert(*manifest, next);
        Ok(())
    }

    /// Records whether the SHA-256 sums of a kept manifest are correct. If they are not, the next
    /// garbage collection deletes the asset's files. The record remains and counts against the
    /// quota, so that the files are not fetched again.
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be written.
    pub fn set_valid(&self, manifest: &Manifest, valid: bool) -> Result<(), WriteError> {
        let digest = manifest.digest();
        if let Some(kept) = lock(&self.kept).get_mut(&digest) {
            kept.valid = Some(valid);
            self.write(&digest, kept, manifest.encode())?;
        }
        Ok(())
    }

    /// Returns the value recorded by [`set_valid`](Self::set_valid).
    #[must_use]
    pub fn is_valid(&self, manifest: &Digest) -> Option<bool> {
        lock(&self.kept).get(manifest)?.valid
    }

    /// Returns all kept assets by manifest digest.
    #[must_use]
    pub fn kept(&self) -> BTreeMap<Digest, Kept> {
        lock(&self.kept).clone()
    }

    /// Returns the reasons for keeping an asset.
    #[must_use]
    pub fn kept_for(&self, manifest: &Digest) -> BTreeSet<Reason> {
        lock(&self.kept)
            .get(manifest)
            .map(|kept| kept.reasons.clone())
            .unwrap_or_default()
    }

    /// Returns the manifest of a kept asset, or `None` if it is missing or corrupt.
    ///
    /// # Errors
    ///
    /// Fails if the record cannot be read.
    pub fn manifest(&self, digest: &Digest) -> Result<Option<Manifest>, WriteError> {
        if !lock(&self.kept).contains_key(digest) {
            return Ok(None);
        }
        read_manifest(&self.folder, digest)
    }

    /// Checks that there is enough disk space to write `bytes`.
    ///
    /// # Errors
    ///
    /// [`WriteError::DiskFull`] if free space would drop below the reserve.
    pub fn require_room(&self, bytes: u64) -> Result<(), WriteError> {
        let disk = statvfs(&self.folder).map_err(|error| WriteError::at(&self.folder, error))?;
        let reserve = match self.limits.free_min {
            Reserve::Percent(share) => {
                disk.f_blocks.saturating_mul(disk.f_frsize) / 100 * u64::from(share)
            }
            Reserve::Bytes(bytes) => bytes,
        };
        let free = disk.f_bavail.saturating_mul(disk.f_frsize);
        if free < bytes.saturating_add(reserve) {
            Err(WriteError::DiskFull)
        } else {
            Ok(())
        }
    }

    /// Deletes expired fetches and all files that no kept asset references. Own, adopted, stewarded
    /// and pinned assets never expire.
    ///
    /// # Errors
    ///
    /// Fails on I/O errors. No files are deleted if a manifest is unreadable.
    pub fn collect(&self, now: SystemTime) -> Result<Collected, WriteError> {
        // Hold the lock throughout, so that an asset cannot be kept while it is being deleted.
        let mut kept = lock(&self.kept);
        let mut collected = Collected::default();
        let given_up: Vec<Digest> = kept
            .iter()
            .filter(|(digest, kept)| self.is_given_up(digest, kept, now))
            .map(|(digest, _)| *digest)
            .collect();
        for digest in given_up {
            let path = self.record(&digest);
            fs::remove_file(&path).map_err(|error| WriteError::at(&path, error))?;
            kept.remove(&digest);
            collected.assets += 1;
        }
        let mut roots = BTreeSet::new();
        for (digest, _) in kept.iter().filter(|(_, kept)| kept.valid != Some(false)) {
            let path = self.record(digest);
            let unread =
                || WriteError::at(&path, std::io::Error::from(std::io::ErrorKind::InvalidData));
            let record = read(&path)?.ok_or_else(unread)?;
            let manifest = Manifest::decode(&record.manifest).map_err(|_| unread())?;
            roots.extend(
                manifest
                    .files()
                    .iter()
                    .map(|file| Blob::from(file).file_name()),
            );
        }
        lock(&self.known).retain(|blob, _| roots.contains(&blob.file_name()));
        // A crash can leave a temporary record behind, which contains file names.
        let records = kept.keys().map(Digest::to_string).collect();
        let mut unfinished = Collected::default();
        self.sweep(&self.folder.join("kept"), &records, &mut unfinished)?;
        for part in ["files", "partial"] {
            self.sweep(&self.folder.join(part), &roots, &mut collected)?;
        }
        Ok(collected)
    }

    fn is_given_up(&self, digest: &Digest, kept: &Kept, now: SystemTime) -> bool {
        let written = || {
            fs::metadata(self.record(digest))
                .and_then(|record| record.modified())
                .ok()
        };
        let is_old = || {
            written()
                .and_then(|written| now.duration_since(written).ok())
                .is_some_and(|age| age > WANTED_FOR)
        };
        kept.reasons.iter().all(|reason| *reason == Reason::Wanted) && is_old()
    }

    fn sweep(
        &self,
        folder: &Path,
        roots: &BTreeSet<String>,
        collected: &mut Collected,
    ) -> Result<(), WriteError> {
        for entry in fs::read_dir(folder).map_err(|error| WriteError::at(folder, error))? {
            let entry = entry.map_err(|error| WriteError::at(folder, error))?;
            let name = entry.file_name().to_string_lossy().into_owned();
            let root = name.strip_suffix(".tree").unwrap_or(&name);
            if roots.contains(root) {
                continue;
            }
            collected.bytes += entry.metadata().map_or(0, |found| {
                std::os::unix::fs::MetadataExt::blocks(&found) * 512
            });
            collected.files += usize::from(root == name);
            fs::remove_file(entry.path()).map_err(|error| WriteError::at(&entry.path(), error))?;
        }
        Ok(())
    }

    fn check_quotas(&self, kept: &BTreeMap<Digest, Kept>, next: &Kept) -> Result<(), KeepError> {
        // Retired assets have a separate quota, so that they cannot block a new version.
        let counted = || {
            kept.values()
                .filter(|kept| kept.is_counted() && kept.retired.is_none())
        };
        let needed = counted()
            .filter(|kept| kept.publisher == next.publisher)
            .map(|kept| kept.bytes)
            .sum::<u64>()
            .saturating_add(next.bytes);
        let limit = self.limits.quota_per_publisher;
        if needed > limit {
            return Err(KeepError::Quota { limit, needed });
        }
        let needed = counted()
            .map(|kept| kept.bytes)
            .sum::<u64>()
            .saturating_add(next.bytes);
        let limit = self.limits.total;
        if needed > limit {
            Err(KeepError::Total { limit, needed })
        } else {
            Ok(())
        }
    }

    pub(super) fn write(
        &self,
        digest: &Digest,
        kept: &Kept,
        manifest: Vec<u8>,
    ) -> Result<(), WriteError> {
        let record = Record {
            v: 1,
            valid: kept.valid,
            slug: kept.slug.clone(),
            erased: kept.is_erased,
            retired: kept.retired,
            reasons: kept.reasons.clone(),
            manifest: ByteBuf::from(manifest),
            publisher: kept.publisher,
        };
        let path = self.record(digest);
        let unfinished = path.with_extension("new");
        let written = fs::File::create(&unfinished).and_then(|mut file| {
            std::io::Write::write_all(&mut file, &kreisnetz_canonical::encode(&record))?;
            file.sync_all()
        });
        written.map_err(|error| WriteError::at(&unfinished, error))?;
        rename(&unfinished, &path)?;
        sync_folder(&self.folder.join("kept"))
    }

    pub(super) fn record(&self, digest: &Digest) -> std::path::PathBuf {
        record::record(&self.folder, digest)
    }
}
