//! Local handling of asset files: the blob store, and our own files.

mod own;

pub use own::OwnFiles;

use std::sync::Arc;

use kreisnetz_api::FileOrigin;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_blobs::{BlobStore, FileSet, Limits, ManifestSummary, RoomError, WriteError};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::manifest::Hazard;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::schema::licence::{self, Family};
use kreisnetz_home::Home;
use kreisnetz_home::config::Assets as Settings;
use kreisnetz_identity::{Digest, PublisherId};

use crate::derived::LocalRelease;

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct AssetFiles {
    pub entry_key: EntryKey,
    pub summary: ManifestSummary,
    /// Whether the licence allows redistribution.
    pub is_free: bool,
}

impl AssetFiles {
    /// Returns the publisher and the manifest digest. This pair determines which nodes keep copies
    /// of the files.
    pub const fn key(&self) -> (PublisherId, Digest) {
        (self.entry_key.publisher, self.summary.digest)
    }

    pub fn set(&self) -> FileSet {
        FileSet {
            publisher: self.entry_key.publisher,
            slug: self.entry_key.slug.clone(),
            manifest: self.summary.digest,
        }
    }

    /// Returns the id of the [`FileSet`].
    pub fn id(&self) -> Digest {
        self.set().id()
    }

    /// Returns the files that `entry` declares, or `None` if it has none.
    pub fn from_entry(publisher: PublisherId, entry: &Entry) -> Option<Self> {
        let summary = entry.manifest()?;
        let licence = entry.asset().and_then(|asset| asset.licence());
        let promised = ManifestSummary {
            digest: summary.digest(),
            bytes: summary.bytes(),
            files: summary.files(),
        };
        Some(Self {
            entry_key: EntryKey::new(publisher, entry.slug().clone()),
            summary: promised,
            is_free: licence
                .is_some_and(|expression| licence::family(expression) != Family::NotOpen),
        })
    }
}

/// An asset's reference, version and files.
#[derive(Clone, Debug)]
pub struct NamedAsset {
    /// Entry reference, as `county/slug`.
    pub reference: EntryName,
    pub entry_key: EntryKey,
    /// The release, as it is recorded once its files are saved.
    pub local_release: LocalRelease,
    pub origin: FileOrigin,
    /// The asset's files, or `None` if it has none.
    pub files: Option<AssetFiles>,
    /// The digest of the entry, if a specific revision was requested.
    pub entry: Option<Digest>,
}

pub fn open_store(home: &Home, settings: &Settings) -> Result<Arc<BlobStore>, Failure> {
    let limits = Limits {
        total: settings.total.bytes(),
        free_min: settings.free_min.bytes(),
    };
    BlobStore::open(&home.blobs(), limits)
        .map(Arc::new)
        .map_err(|error| write_failure(&error))
}

pub fn write_failure(error: &WriteError) -> Failure {
    match error {
        WriteError::DiskFull => Failure::from(ErrorCode::DiskFull),
        WriteError::Io { .. } => Failure::new(
            ErrorCode::StoreDamaged,
            msg!("error-store_damaged-why", why = %error),
        )
        .hint(msg!("hint-store_damaged-why")),
    }
}

pub fn hazard_failure(path: &str, hazard: Hazard) -> Failure {
    let message = match hazard {
        Hazard::Repository => msg!("error-encoding_invalid-repository", path),
        Hazard::Link => msg!("error-encoding_invalid-outward_link", path),
    };
    Failure::new(ErrorCode::EncodingInvalid, message).hint(msg!("hint-encoding_invalid-hazard"))
}

pub fn checksum_mismatch() -> Failure {
    Failure::new(
        ErrorCode::HashMismatch,
        msg!("error-hash_mismatch-checksum"),
    )
    .hint(msg!("hint-hash_mismatch-checksum"))
}

pub fn room_failure(error: &RoomError) -> Failure {
    match error {
        RoomError::Quota { limit } => {
            Failure::new(ErrorCode::Quota, msg!("error-quota-publisher", %limit))
        }
        RoomError::Daily { limit } => {
            Failure::new(ErrorCode::Quota, msg!("error-quota-daily", %limit))
        }
        RoomError::Total { limit } => {
            Failure::new(ErrorCode::Quota, msg!("error-quota-total", %limit))
        }
        RoomError::Write(error) => write_failure(error),
    }
}
