//! On-disk records of the assets that this node keeps. Each record contains the manifest and the
//! reasons for keeping the asset.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use kreisnetz_entries::Slug;
use kreisnetz_entries::manifest::{MANIFEST_BYTES_MAX, Manifest};
use kreisnetz_identity::{Digest, PublisherId};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use crate::WriteError;

/// Maximum size of a record, excluding its manifest.
const RECORD_BYTES_MAX: usize = 1_024;

/// Reason for keeping the files of an asset.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum RetentionReason {
    /// Published by this node.
    Own,
    /// Adopted by this node.
    Adopted,
    /// This node is one of the asset's stewards.
    Stewarded,
    /// Pinned by the operator.
    Pinned,
    /// Being fetched. Expires after seven days.
    Wanted,
    /// The entry was removed or replaced, but `recover` may restore it.
    Retired,
}

/// An asset whose files are kept.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct RetainedAsset {
    pub publisher: PublisherId,
    /// Never empty.
    pub reasons: BTreeSet<RetentionReason>,
    /// Bytes charged against the quotas. This is the total file size, but at least 4 KiB times the
    /// number of files.
    pub bytes: u64,
    /// Whether the SHA-256 sums in the manifest are correct. `None` until checked.
    pub valid: Option<bool>,
    /// The entry of [`publisher`](Self::publisher) that most recently referenced the manifest.
    pub slug: Option<Slug>,
    /// Unix time at which [`RetentionReason::Retired`] was added.
    pub retired: Option<u64>,
    /// Whether the asset's entry was withdrawn with a request to erase it. Stays set if a different
    /// entry reuses the slug.
    pub is_erased: bool,
}

/// Returns the bytes to charge against the quotas. Even an empty file takes a disk block and a line
/// of the manifest.
pub(super) fn charged_bytes(manifest: &Manifest) -> u64 {
    manifest.bytes().max(manifest.files().len() as u64 * 4096)
}

impl RetainedAsset {
    /// Whether the asset counts against the quotas. Own and pinned assets are exempt.
    pub(super) fn counts_against_quota(&self) -> bool {
        !self.reasons.contains(&RetentionReason::Own)
            && !self.reasons.contains(&RetentionReason::Pinned)
    }
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Record {
    pub(super) v: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) slug: Option<Slug>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) valid: Option<bool>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) erased: bool,
    pub(super) reasons: BTreeSet<RetentionReason>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) retired: Option<u64>,
    pub(super) manifest: ByteBuf,
    pub(super) publisher: PublisherId,
}

/// Reads the manifest of a kept asset from a store's folder. The store need not be open.
///
/// Returns `None` if the manifest is missing, corrupt or lists a wrong checksum.
///
/// # Errors
///
/// Fails if the record cannot be read.
pub fn read_manifest(folder: &Path, digest: &Digest) -> Result<Option<Manifest>, WriteError> {
    let document = read(&record_path(folder, digest))?
        .filter(|record| record.valid != Some(false))
        .map(|record| record.manifest);
    let matches_digest = |document: &ByteBuf| Digest::of(document) == *digest;
    Ok(document
        .filter(matches_digest)
        .and_then(|document| Manifest::decode(&document).ok()))
}

pub(super) fn record_path(folder: &Path, digest: &Digest) -> std::path::PathBuf {
    folder.join("kept").join(digest.to_string())
}

/// Reads all records. An unreadable record aborts startup, because otherwise the files of that
/// asset would be garbage-collected.
pub(super) fn read_all(folder: &Path) -> Result<BTreeMap<Digest, RetainedAsset>, WriteError> {
    let mut retained = BTreeMap::new();
    for entry in fs::read_dir(folder).map_err(|error| WriteError::at(folder, error))? {
        let path = entry.map_err(|error| WriteError::at(folder, error))?.path();
        let Some(digest) = path
            .file_name()
            .and_then(|name| name.to_str())
            .and_then(|name| name.parse::<Digest>().ok())
        else {
            continue;
        };
        let Some(record) = read(&path)? else { continue };
        let bytes =
            Manifest::decode(&record.manifest).map_or(0, |manifest| charged_bytes(&manifest));
        retained.insert(
            digest,
            RetainedAsset {
                publisher: record.publisher,
                reasons: record.reasons,
                bytes,
                valid: record.valid,
                slug: record.slug,
                retired: record.retired,
                is_erased: record.erased,
            },
        );
    }
    Ok(retained)
}

pub(super) fn read(path: &Path) -> Result<Option<Record>, WriteError> {
    let bytes = match fs::read(path) {
        Ok(bytes) => bytes,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(WriteError::at(path, error)),
    };
    let record = kreisnetz_canonical::decode(&bytes, MANIFEST_BYTES_MAX + RECORD_BYTES_MAX);
    record.map(Some).map_err(|error| {
        WriteError::at(
            path,
            std::io::Error::new(std::io::ErrorKind::InvalidData, error.to_string()),
        )
    })
}
