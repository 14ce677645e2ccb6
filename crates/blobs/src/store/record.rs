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

/// Maximum size of a retention record, excluding its manifest.
const RECORD_BYTES_MAX: usize = 1_024;

/// Reason for keeping the files of an asset.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum RetentionReason {
    /// This node has published the asset.
    Own,
    /// This node's county uses the asset.
    Adopted,
    /// This node was selected to keep a replica of the asset for the network.
    Stewarded,
    /// The operator has asked to keep the asset.
    Pinned,
    /// A download of the asset was requested. This reason expires after seven days.
    Wanted,
    /// The asset was removed or replaced. Its files are kept for a grace period.
    Retired,
}

/// An asset whose files are kept.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct RetainedAsset {
    pub publisher: PublisherId,
    /// Order of arrival: higher than that of every asset that was already stored.
    pub seq: u64,
    /// The reasons for keeping the asset. There is always at least one.
    pub reasons: BTreeSet<RetentionReason>,
    /// Number of bytes that the asset counts towards the storage quota.
    pub bytes: u64,
    /// Whether the SHA-256 sums in the manifest are correct. `None` until checked.
    pub valid: Option<bool>,
    /// Slug of the catalog entry that most recently referenced the asset.
    pub slug: Option<Slug>,
    /// Unix time at which the asset was removed or replaced.
    pub retired: Option<u64>,
    /// Whether the publisher has asked for the asset to be erased.
    pub is_erased: bool,
}

/// Returns the quota usage of `manifest`: its total size, but at least 4 KiB per file.
pub(super) fn charged_bytes(manifest: &Manifest) -> u64 {
    manifest.bytes().max(manifest.files().len() as u64 * 4096)
}

impl RetainedAsset {
    /// Whether the asset counts against the storage quotas. Our own and pinned assets are exempt.
    pub(super) fn counts_against_quota(&self) -> bool {
        !self.reasons.contains(&RetentionReason::Own)
            && !self.reasons.contains(&RetentionReason::Pinned)
    }
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Record {
    pub(super) v: u64,
    /// Zero in older records. It must stay omitted, because decoding checks the re-encoded bytes.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub(super) seq: u64,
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

const fn is_zero(number: &u64) -> bool {
    *number == 0
}

/// Reads a manifest from the store in `folder` without opening the store. Returns `None` if the
/// manifest is missing or invalid.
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

/// Reads the records of all retained assets. Fails if any record is unreadable. Skipping a record
/// would let garbage collection delete the asset's files.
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
                seq: record.seq,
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
