//! Records of kept assets: why an asset is kept, and its manifest.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use kreisnetz_entries::Slug;
use kreisnetz_entries::manifest::{MANIFEST_BYTES_MAX, Manifest};
use kreisnetz_identity::{Digest, PublisherId};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use crate::WriteError;

/// Bytes of a record besides the manifest in it.
const RECORD_BYTES_MAX: usize = 1_024;

/// Why an asset's files are kept.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// It is our own.
    Own,
    /// We adopted it.
    Adopted,
    /// We were chosen to hold it for others.
    Stewarded,
    /// The operator says so.
    Pinned,
    /// It is being fetched; kept for seven days.
    Wanted,
    /// Its entry was removed or replaced, and `recover` may bring it back.
    Retired,
}

/// An asset whose files are kept.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Kept {
    /// The publisher of the asset.
    pub publisher: PublisherId,
    /// Why; never empty.
    pub reasons: BTreeSet<Reason>,
    /// Bytes charged to the quotas: the size of its files, but at least 4 KiB for each.
    pub bytes: u64,
    /// Whether the SHA-256 sums in the manifest are correct; `None` until that is known.
    pub valid: Option<bool>,
    /// The entry of [`publisher`](Self::publisher) that names or last named the manifest.
    pub slug: Option<Slug>,
    /// Unix time since when it has [`Reason::Retired`].
    pub retired: Option<u64>,
    /// Whether its entry was withdrawn for erasure, even if the slug is in use again.
    pub is_erased: bool,
}

/// Even an empty file takes a disk block and a line of the manifest.
pub(super) fn charged_bytes(manifest: &Manifest) -> u64 {
    manifest.bytes().max(manifest.files().len() as u64 * 4096)
}

impl Kept {
    /// Says whether it counts against the quotas: what is our own, or pinned by hand, does not.
    pub(super) fn is_counted(&self) -> bool {
        !self.reasons.contains(&Reason::Own) && !self.reasons.contains(&Reason::Pinned)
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
    pub(super) reasons: BTreeSet<Reason>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) retired: Option<u64>,
    pub(super) manifest: ByteBuf,
    pub(super) publisher: PublisherId,
}

/// Returns the list of files of an asset that is kept in a store's folder, whether or not the store
/// is open.
///
/// # Errors
///
/// [`WriteError`] where it cannot be read; one that is damaged or lists a false checksum
/// counts as absent.
pub fn read_manifest(folder: &Path, digest: &Digest) -> Result<Option<Manifest>, WriteError> {
    let document = read(&record(folder, digest))?
        .filter(|record| record.valid != Some(false))
        .map(|record| record.manifest);
    let is_it = |document: &ByteBuf| Digest::of(document) == *digest;
    Ok(document
        .filter(is_it)
        .and_then(|document| Manifest::decode(&document).ok()))
}

pub(super) fn record(folder: &Path, digest: &Digest) -> std::path::PathBuf {
    folder.join("kept").join(digest.to_string())
}

/// Reads all records; one that cannot be understood ends the start, for its files would be
/// collected.
pub(super) fn read_all(folder: &Path) -> Result<BTreeMap<Digest, Kept>, WriteError> {
    let mut kept = BTreeMap::new();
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
        kept.insert(
            digest,
            Kept {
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
    Ok(kept)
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
