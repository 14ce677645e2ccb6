//! Retention, quotas and garbage collection.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::time::{Duration, SystemTime};

use kreisnetz_entries::manifest::Manifest;
use kreisnetz_identity::{Digest, PublisherId};
use rustix::fs::statvfs;
use serde_bytes::ByteBuf;

use super::record::{self, Record, RetainedAsset, RetentionReason, read, read_manifest};
use super::{BlobStore, lock, rename, sync_folder};
use crate::{Blob, WriteError};

/// How long the files of an unfinished download are kept.
const UNFINISHED_FETCH_TTL: Duration = Duration::from_secs(7 * 24 * 60 * 60);

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Limits {
    /// Maximum bytes per publisher.
    pub quota_per_publisher: u64,
    /// Maximum bytes across all publishers.
    pub total: u64,
    /// Bytes to keep free on the disk.
    pub free_min: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            quota_per_publisher: 2 << 30,
            total: 64 << 30,
            free_min: 1 << 30,
        }
    }
}

#[derive(Debug, thiserror::Error)]
pub enum RetainError {
    /// The publisher's quota would be exceeded.
    #[error("publisher quota exceeded ({needed} bytes needed, limit {limit})")]
    Quota {
        limit: u64,
        /// Bytes needed, including the new asset.
        needed: u64,
    },
    /// The total limit would be exceeded.
    #[error("total quota exceeded ({needed} bytes needed, limit {limit})")]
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
pub struct GcStats {
    /// Number of expired assets.
    pub assets: usize,
    /// Number of deleted files, complete or partial.
    pub files: usize,
    /// Disk space freed.
    pub bytes: u64,
}

impl BlobStore {
    /// Protects an asset's files from garbage collection, and records the `reason`.
    ///
    /// # Errors
    ///
    /// Fails if a new asset would exceed a quota, or the record cannot be written.
    pub fn retain(
        &self,
        publisher: PublisherId,
        manifest: &Manifest,
        reason: RetentionReason,
    ) -> Result<(), RetainError> {
        let mut retained = lock(&self.retained);
        let digest = manifest.digest();
        let mut next = match retained.get(&digest) {
            Some(existing) if existing.reasons.contains(&reason) => return Ok(()),
            Some(existing) => existing.clone(),
            None => RetainedAsset {
                publisher,
                seq: retained.values().map(|other| other.seq).max().unwrap_or(0) + 1,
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
        next.reasons.remove(&RetentionReason::Retired);
        if next.counts_against_quota() && !retained.contains_key(&digest) {
            self.check_quotas(&retained, &next)?;
        }
        self.write_record(&digest, &next, manifest.encode())?;
        retained.insert(digest, next);
        Ok(())
    }

    /// Removes `reason` from the reasons for keeping an asset. Once none is left, the asset is
    /// garbage collected.
    pub fn release(&self, manifest: &Digest, reason: RetentionReason) -> Result<(), WriteError> {
        let mut retained = lock(&self.retained);
        let Some(mut next) = retained.get(manifest).cloned() else {
            return Ok(());
        };
        if !next.reasons.remove(&reason) {
            return Ok(());
        }
        let path = self.record_path(manifest);
        if next.reasons.is_empty() {
            fs::remove_file(&path).map_err(|error| WriteError::at(&path, error))?;
            retained.remove(manifest);
            return Ok(());
        }
        let record = read(&path)?;
        self.write_record(
            manifest,
            &next,
            record
                .map(|record| record.manifest.into_vec())
                .unwrap_or_default(),
        )?;
        retained.insert(*manifest, next);
        Ok(())
    }

    /// Records whether the SHA-256 sums in a manifest are correct.
    ///
    /// The files of an invalid manifest are garbage collected and not fetched again. The manifest
    /// still counts against the quota.
    pub fn set_valid(&self, manifest: &Manifest, valid: bool) -> Result<(), WriteError> {
        let digest = manifest.digest();
        if let Some(retained) = lock(&self.retained).get_mut(&digest) {
            retained.valid = Some(valid);
            self.write_record(&digest, retained, manifest.encode())?;
        }
        Ok(())
    }

    /// Returns whether the manifest's SHA-256 sums are correct, or `None` if they are unchecked.
    pub fn is_valid(&self, manifest: &Digest) -> Option<bool> {
        lock(&self.retained).get(manifest)?.valid
    }

    /// Returns all kept assets by manifest digest.
    pub fn retained(&self) -> BTreeMap<Digest, RetainedAsset> {
        lock(&self.retained).clone()
    }

    /// Returns the reasons for keeping an asset.
    pub fn retention_reasons(&self, manifest: &Digest) -> BTreeSet<RetentionReason> {
        lock(&self.retained)
            .get(manifest)
            .map(|retained| retained.reasons.clone())
            .unwrap_or_default()
    }

    /// Returns the manifest of a retained asset, or `None` if it is missing or corrupt.
    pub fn manifest(&self, digest: &Digest) -> Result<Option<Manifest>, WriteError> {
        if !lock(&self.retained).contains_key(digest) {
            return Ok(None);
        }
        read_manifest(&self.folder, digest)
    }

    /// Checks that there is enough disk space to write `bytes`.
    ///
    /// # Errors
    ///
    /// [`WriteError::DiskFull`] if free space would drop below the reserve.
    pub fn require_free_space(&self, bytes: u64) -> Result<(), WriteError> {
        let disk = statvfs(&self.folder).map_err(|error| WriteError::at(&self.folder, error))?;
        let free = disk.f_bavail.saturating_mul(disk.f_frsize);
        if free < bytes.saturating_add(self.limits.free_min) {
            Err(WriteError::DiskFull)
        } else {
            Ok(())
        }
    }

    /// Releases expired assets, then deletes all files that no retained asset needs.
    ///
    /// # Errors
    ///
    /// Fails on I/O errors. No files are deleted if a manifest is unreadable.
    pub fn collect_garbage(&self, now: SystemTime) -> Result<GcStats, WriteError> {
        // Hold the lock throughout, so that an asset cannot be kept while it is being deleted.
        let mut retained = lock(&self.retained);
        let mut stats = GcStats::default();
        let expired: Vec<Digest> = retained
            .iter()
            .filter(|(digest, retained)| self.is_expired(digest, retained, now))
            .map(|(digest, _)| *digest)
            .collect();
        for digest in expired {
            let path = self.record_path(&digest);
            fs::remove_file(&path).map_err(|error| WriteError::at(&path, error))?;
            retained.remove(&digest);
            stats.assets += 1;
        }
        let mut roots = BTreeSet::new();
        for (digest, _) in retained
            .iter()
            .filter(|(_, retained)| retained.valid != Some(false))
        {
            let path = self.record_path(digest);
            let unreadable =
                || WriteError::at(&path, std::io::Error::from(std::io::ErrorKind::InvalidData));
            let record = read(&path)?.ok_or_else(unreadable)?;
            let manifest = Manifest::decode(&record.manifest).map_err(|_| unreadable())?;
            roots.extend(
                manifest
                    .files()
                    .iter()
                    .map(|file| Blob::from(file).file_name()),
            );
        }
        lock(&self.partials).retain(|blob, _| roots.contains(&blob.file_name()));
        // A crash can leave a temporary record behind, which contains file names.
        let records = retained.keys().map(Digest::to_string).collect();
        let mut record_stats = GcStats::default();
        self.sweep(&self.folder.join("kept"), &records, &mut record_stats)?;
        for part in ["files", "partial"] {
            self.sweep(&self.folder.join(part), &roots, &mut stats)?;
        }
        Ok(stats)
    }

    fn is_expired(&self, digest: &Digest, retained: &RetainedAsset, now: SystemTime) -> bool {
        let modified_at = || {
            fs::metadata(self.record_path(digest))
                .and_then(|record| record.modified())
                .ok()
        };
        let is_old = || {
            modified_at()
                .and_then(|modified_at| now.duration_since(modified_at).ok())
                .is_some_and(|age| age > UNFINISHED_FETCH_TTL)
        };
        retained
            .reasons
            .iter()
            .all(|reason| *reason == RetentionReason::Wanted)
            && is_old()
    }

    fn sweep(
        &self,
        folder: &Path,
        roots: &BTreeSet<String>,
        stats: &mut GcStats,
    ) -> Result<(), WriteError> {
        for entry in fs::read_dir(folder).map_err(|error| WriteError::at(folder, error))? {
            let entry = entry.map_err(|error| WriteError::at(folder, error))?;
            let name = entry.file_name().to_string_lossy().into_owned();
            let root = name.strip_suffix(".tree").unwrap_or(&name);
            if roots.contains(root) {
                continue;
            }
            stats.bytes += entry.metadata().map_or(0, |metadata| {
                std::os::unix::fs::MetadataExt::blocks(&metadata) * 512
            });
            stats.files += usize::from(root == name);
            fs::remove_file(entry.path()).map_err(|error| WriteError::at(&entry.path(), error))?;
        }
        Ok(())
    }

    fn check_quotas(
        &self,
        retained: &BTreeMap<Digest, RetainedAsset>,
        next: &RetainedAsset,
    ) -> Result<(), RetainError> {
        // Retired assets have a separate quota, so that they cannot block a new version.
        let counted = || {
            retained
                .values()
                .filter(|retained| retained.counts_against_quota() && retained.retired.is_none())
        };
        let needed = counted()
            .filter(|retained| retained.publisher == next.publisher)
            .map(|retained| retained.bytes)
            .sum::<u64>()
            .saturating_add(next.bytes);
        let limit = self.limits.quota_per_publisher;
        if needed > limit {
            return Err(RetainError::Quota { limit, needed });
        }
        let needed = counted()
            .map(|retained| retained.bytes)
            .sum::<u64>()
            .saturating_add(next.bytes);
        let limit = self.limits.total;
        if needed > limit {
            Err(RetainError::Total { limit, needed })
        } else {
            Ok(())
        }
    }

    pub(super) fn write_record(
        &self,
        digest: &Digest,
        retained: &RetainedAsset,
        manifest: Vec<u8>,
    ) -> Result<(), WriteError> {
        let record = Record {
            v: 1,
            seq: retained.seq,
            valid: retained.valid,
            slug: retained.slug.clone(),
            erased: retained.is_erased,
            retired: retained.retired,
            reasons: retained.reasons.clone(),
            manifest: ByteBuf::from(manifest),
            publisher: retained.publisher,
        };
        let path = self.record_path(digest);
        let temp_path = path.with_extension("new");
        let written = fs::File::create(&temp_path).and_then(|mut file| {
            std::io::Write::write_all(&mut file, &kreisnetz_canonical::encode(&record))?;
            file.sync_all()
        });
        written.map_err(|error| WriteError::at(&temp_path, error))?;
        rename(&temp_path, &path)?;
        sync_folder(&self.folder.join("kept"))
    }

    pub(super) fn record_path(&self, digest: &Digest) -> std::path::PathBuf {
        record::record_path(&self.folder, digest)
    }
}
