//! Local handling of asset files: the blob store, our own files, and files that were published
//! under a key that has since been replaced.

mod own;
pub mod sightings;

pub use own::OwnFiles;
pub use sightings::{Sighting, unconfirmed};

use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{BlobStore, Limits, ManifestSummary, RetainError, WriteError};
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::{Digest, PublisherId};

use crate::derived::Subject;
use kreisnetz_home::Home;
use kreisnetz_home::config::Assets as Settings;

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct AssetFiles {
    pub subject: Subject,
    pub summary: ManifestSummary,
}

impl AssetFiles {
    /// Returns the publisher and the manifest digest. This pair determines which nodes keep copies
    /// of the files.
    pub const fn key(&self) -> (PublisherId, Digest) {
        (self.subject.0, self.summary.digest)
    }

    /// Returns the files that `entry` declares, or `None` if it has none.
    pub fn from_entry(publisher: PublisherId, entry: &Entry) -> Option<Self> {
        let summary = entry.manifest()?;
        let promised = ManifestSummary {
            digest: summary.digest(),
            bytes: summary.bytes(),
            files: summary.files(),
        };
        Some(Self {
            subject: (publisher, entry.slug().clone()),
            summary: promised,
        })
    }
}

/// An asset's reference, version and files.
#[derive(Clone, Debug)]
pub struct NamedAsset {
    /// Entry reference, as `county/slug`.
    pub reference: String,
    /// Version label chosen by the publisher.
    pub version: Option<String>,
    /// The asset's files, or `None` if it has none.
    pub files: Option<AssetFiles>,
    /// The digest of the entry, if a specific revision was requested.
    pub entry: Option<Digest>,
    /// Epoch of the publisher's signing key when the asset was looked up.
    pub epoch: u64,
}

impl NamedAsset {
    pub fn new(
        reference: String,
        publisher: PublisherId,
        entry: &Entry,
        digest: Option<Digest>,
        epoch: u64,
    ) -> Self {
        let version = entry.content_version().map(str::to_owned);
        Self {
            reference,
            version,
            files: AssetFiles::from_entry(publisher, entry),
            entry: digest,
            epoch,
        }
    }
}

pub fn open_store(home: &Home, settings: &Settings) -> Result<Arc<BlobStore>, Failure> {
    let limits = Limits {
        quota_per_publisher: settings.quota_per_publisher.bytes(),
        total: settings.total.bytes(),
        free_min: settings.free_min.bytes(),
    };
    BlobStore::open(&home.blobs(), limits)
        .map(Arc::new)
        .map_err(|error| write_failure(&error))
}

pub fn write_failure(error: &WriteError) -> Failure {
    match error {
        WriteError::DiskFull => Failure::new(ErrorCode::DiskFull),
        WriteError::Io { .. } => Failure::new(ErrorCode::StoreDamaged).with("why", error),
    }
}

pub fn checksum_mismatch() -> Failure {
    Failure::new(ErrorCode::HashMismatch).detail("checksum")
}

pub fn keep_failure(error: &RetainError) -> Failure {
    let quota = |limit: u64, needed: u64| {
        Failure::new(ErrorCode::Quota)
            .with("limit", limit)
            .with("needed", needed)
    };
    match error {
        RetainError::Quota { limit, needed } => quota(*limit, *needed)
            .detail("publisher")
            .with("key", "assets.quota_per_publisher"),
        RetainError::Total { limit, needed } => quota(*limit, *needed)
            .detail("total")
            .with("key", "assets.total"),
        RetainError::Write(error) => write_failure(error),
    }
}
