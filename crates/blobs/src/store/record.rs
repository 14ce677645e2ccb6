//! The records of the file sets that this node keeps, one file for each.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::hash::{BuildHasher, RandomState};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock};

use kreisnetz_entries::manifest::{FILES_MAX, MANIFEST_BYTES_MAX, Manifest};
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_identity::{Digest, PublisherId};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use crate::{Blob, WriteError};

pub(super) type Records = BTreeMap<Digest, Kept>;

const RECORD_BYTES_MAX: usize = MANIFEST_BYTES_MAX + FILES_MAX + 1_024;
/// The least that a file counts against its publisher's quota, in bytes.
pub(super) const FILE_CLAIM_MIN: u64 = 16 << 10;

/// The files of one version of an entry. Files are held, requested and served by file set, so an
/// entry that names the manifest of another gains nothing.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct FileSet {
    pub publisher: PublisherId,
    pub slug: Slug,
    pub manifest: Digest,
}

impl FileSet {
    /// Returns the entry that the files belong to.
    pub fn key(&self) -> EntryKey {
        EntryKey::new(self.publisher, self.slug.clone())
    }

    /// Whether both sets belong to the same entry.
    pub(super) fn is_version_of(&self, other: &Self) -> bool {
        self.publisher == other.publisher && self.slug == other.slug
    }

    /// Returns the name of the set on the wire and on disk.
    pub fn id(&self) -> Digest {
        Digest::of_parts(&[
            b"kreisnetz/files/1",
            self.publisher.as_bytes(),
            self.manifest.as_bytes(),
            self.slug.as_str().as_bytes(),
        ])
    }
}

/// Why a file set is kept. Times are Unix seconds.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Purpose {
    /// The entry was withdrawn or replaced, or its publisher is no longer a member.
    Retired {
        since: u64,
    },
    /// A copy of a live entry that this node is no longer asked to keep.
    Spare {
        is_publisher_silent: bool,
    },
    /// Like [`Self::Keeper`], for a release that precedes the one on offer.
    Earlier {
        rank: u16,
    },
    /// This node is one of the keepers. `rank` is 0 for the first.
    Keeper {
        rank: u16,
    },
    /// The set came with a user's request, and the node has found no other reason to keep it.
    Unassigned,
    Adopted,
    Own,
}

impl Purpose {
    /// Whether the files are kept for others.
    pub const fn is_copy(self) -> bool {
        matches!(
            self,
            Self::Retired { .. } | Self::Spare { .. } | Self::Earlier { .. } | Self::Keeper { .. }
        )
    }

    /// A full node drops the copies with the lowest priority first.
    pub fn priority(self) -> (u8, u64) {
        match self {
            Self::Retired { since } => (0, since),
            Self::Spare {
                is_publisher_silent,
            } => (1, is_publisher_silent.into()),
            Self::Earlier { rank } => (2, (u16::MAX - rank).into()),
            Self::Keeper { rank } => (3, (u16::MAX - rank).into()),
            Self::Unassigned | Self::Adopted | Self::Own => (4, 0),
        }
    }
}

/// Marks a file set that a user has recently asked for, or is about to publish.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct RequestStamp {
    /// Unix seconds. The node's next round fills them in, so that restored files do not expire before
    /// the node has run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<u64>,
}

/// The peers to which a file set is served.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Audience {
    Nobody,
    Members,
    Everybody,
}

/// What the node has decided about a file set.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Retention {
    pub purpose: Purpose,
    pub requested: Option<RequestStamp>,
    /// Whether the entry was erased or blocked. The mark outlasts a new entry under the same slug.
    pub is_erased: bool,
    /// Not persisted: nothing is served after a start until the node has decided again.
    pub audience: Audience,
}

impl Retention {
    /// Whether the set counts against the quotas, and may have to make room for another.
    pub const fn is_evictable(self) -> bool {
        self.purpose.is_copy() && self.requested.is_none()
    }
}

/// A file set that is kept, though perhaps without all of its files.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Kept {
    pub set: FileSet,
    pub retention: Retention,
    /// Bytes of files that have arrived.
    pub received: u64,
    pub(super) manifest_bytes: u64,
    /// Whether the SHA-256 sums in the manifest are correct. `None` until checked.
    pub valid: Option<bool>,
    /// Bytes that count against the publisher's quota.
    pub(super) claimed: u64,
    /// The sorted [`fingerprint`]s of the files that were received for this entry.
    pub(super) held: Arc<[u64]>,
}

impl Kept {
    /// Returns the bytes that count against the total.
    pub const fn size(&self) -> u64 {
        self.received + self.manifest_bytes
    }
}

/// Returns what a manifest counts against its publisher's quota. The minimums limit the number of
/// files and records.
pub(super) fn claimed_bytes(bytes: u64, files: u64) -> u64 {
    bytes
        .max(files.saturating_mul(FILE_CLAIM_MIN))
        .max(256 << 10)
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct Record {
    /// One byte for each file of the manifest: 1 if it is held.
    held: ByteBuf,
    slug: Slug,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    valid: Option<bool>,
    erased: bool,
    purpose: Purpose,
    manifest: ByteBuf,
    received: u64,
    publisher: PublisherId,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    requested: Option<RequestStamp>,
}

/// Reads the manifest of the file set `id` without opening the store in `folder`. Returns `None` if
/// the set is not kept or its checksums are wrong.
pub fn read_manifest(folder: &Path, id: &Digest) -> Result<Option<Manifest>, WriteError> {
    Ok(read_record(folder, id)?.map(|(_, manifest)| manifest))
}

/// Like [`read_manifest`], but also returns which of the files are held.
pub fn read_record(folder: &Path, id: &Digest) -> Result<Option<(Kept, Manifest)>, WriteError> {
    Ok(read(folder, id)?.filter(|(kept, _)| kept.valid != Some(false)))
}

pub(super) fn path(folder: &Path, id: &Digest) -> PathBuf {
    folder.join("kept").join(id.to_string())
}

/// Reads all records, except for damaged ones. A store that does not exist yet has none.
pub fn read_all(folder: &Path) -> Result<BTreeMap<Digest, Kept>, WriteError> {
    let records = folder.join("kept");
    let mut all = BTreeMap::new();
    let failed = |error| WriteError::at(&records, error);
    let files = match fs::read_dir(&records) {
        Ok(files) => files,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(all),
        Err(error) => return Err(failed(error)),
    };
    for file in files {
        if let Ok(id) = file.map_err(failed)?.file_name().to_string_lossy().parse()
            && let Some((kept, _)) = read(folder, &id)?
        {
            all.insert(id, kept);
        }
    }
    Ok(all)
}

/// Returns `None` if the record is missing or damaged.
pub(super) fn read(folder: &Path, id: &Digest) -> Result<Option<(Kept, Manifest)>, WriteError> {
    let path = path(folder, id);
    let bytes = match fs::read(&path) {
        Ok(bytes) => bytes,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(WriteError::at(&path, error)),
    };
    Ok(decode(&bytes).filter(|(kept, _)| kept.set.id() == *id))
}

fn decode(bytes: &[u8]) -> Option<(Kept, Manifest)> {
    let record: Record = kreisnetz_cbor::decode(bytes, RECORD_BYTES_MAX).ok()?;
    let manifest = Manifest::decode(&record.manifest).ok()?;
    let files = manifest.files().iter().zip(record.held.iter());
    let held = files
        .filter(|(_, is_held)| **is_held == 1)
        .map(|(file, _)| file.into());

    let kept = Kept {
        set: FileSet {
            publisher: record.publisher,
            slug: record.slug,
            manifest: manifest.digest(),
        },
        retention: Retention {
            purpose: record.purpose,
            requested: record.requested,
            is_erased: record.erased,
            audience: Audience::Nobody,
        },
        received: record.received,
        manifest_bytes: record.manifest.len() as u64,
        valid: record.valid,
        claimed: claimed_bytes(manifest.bytes(), manifest.files().len() as u64),
        held: fingerprints(held),
    };
    Some((kept, manifest))
}

/// Replaces a record atomically. The caller syncs the folder.
pub(super) fn write(folder: &Path, kept: &Kept, manifest: &Manifest) -> Result<(), WriteError> {
    let held = manifest
        .files()
        .iter()
        .map(|file| u8::from(kept.holds(&file.into())));
    let record = Record {
        held: ByteBuf::from(held.collect::<Vec<_>>()),
        slug: kept.set.slug.clone(),
        valid: kept.valid,
        erased: kept.retention.is_erased,
        purpose: kept.retention.purpose,
        manifest: ByteBuf::from(manifest.encode()),
        received: kept.received,
        publisher: kept.set.publisher,
        requested: kept.retention.requested,
    };

    let path = path(folder, &kept.set.id());
    let temp = path.with_extension("new");
    let write = || {
        let mut file = fs::File::create(&temp)?;
        file.write_all(&kreisnetz_cbor::encode(&record))?;
        file.sync_all()?;
        fs::rename(&temp, &path)
    };
    write().map_err(|error| WriteError::at(&path, error))
}

impl Kept {
    /// Whether all bytes of `blob` were received for this set. They may have been damaged since.
    pub fn holds(&self, blob: &Blob) -> bool {
        self.held.binary_search(&fingerprint(blob)).is_ok()
    }

    /// Marks the files of `manifest` that `is_received` selects as held.
    pub(super) fn hold(&mut self, manifest: &Manifest, is_received: impl Fn(&Blob) -> bool) {
        let files = manifest.files().iter().map(Blob::from);
        let held: BTreeSet<_> = files
            .filter(|blob| self.holds(blob) || is_received(blob))
            .collect();
        self.received = self.received.max(held.iter().map(Blob::size).sum());
        self.held = fingerprints(held.into_iter());
    }
}

/// Identifies a file within this process in 8 bytes instead of 40, since one publisher may have
/// a million files. The key is random, so a peer cannot search for a collision.
pub(super) fn fingerprint(blob: &Blob) -> u64 {
    static KEY: LazyLock<RandomState> = LazyLock::new(RandomState::new);
    KEY.hash_one(blob)
}

fn fingerprints(blobs: impl Iterator<Item = Blob>) -> Arc<[u64]> {
    let sorted: BTreeSet<_> = blobs.map(|blob| fingerprint(&blob)).collect();
    sorted.into_iter().collect()
}
