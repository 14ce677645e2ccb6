//! Local handling of asset files: the blob store, and our own files.

mod own;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{FileOrigin, ReleaseLabel};
use kreisnetz_blobs::{BlobStore, FileSet, Limits, ManifestSummary, RoomError, WriteError};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::Hazard;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::release::Release;
use kreisnetz_entries::schema::licence::{self, Family};
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_home::Home;
use kreisnetz_home::config::Assets as Settings;
use kreisnetz_identity::{Digest, PublisherId};
pub use own::OwnFiles;

use crate::derived::{LocalRelease, Recall};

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

    /// Returns the files that `entry` declares, if any. Those of a release are held under the name of
    /// its asset, so that all releases share what they have in common.
    pub fn from_entry(publisher: PublisherId, entry: &Entry) -> Option<Self> {
        Some(Self::new(publisher, entry, entry.manifest()?))
    }

    /// Returns the logo and the screenshots of an asset, or all files of another entry.
    pub fn attached_to(publisher: PublisherId, entry: &Entry) -> Option<Self> {
        let summary = if entry.kind() == Some(Kind::Asset) {
            entry.pictures()
        } else {
            entry.manifest()
        };
        Some(Self::new(publisher, entry, summary?))
    }

    fn new(
        publisher: PublisherId,
        entry: &Entry,
        summary: kreisnetz_entries::entry::ManifestSummary,
    ) -> Self {
        Self {
            entry_key: EntryKey::new(publisher, entry.slug().asset()),
            summary: ManifestSummary {
                digest: summary.digest(),
                bytes: summary.bytes(),
                files: summary.files(),
            },
            is_free: entry
                .licence()
                .is_some_and(|expression| licence::family(expression) != Family::NotOpen),
        }
    }
}

/// Number of an asset's releases that keepers and backups hold.
const KEPT_RELEASES: usize = 3;

/// How much a listed file set is needed.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Demand {
    /// Any other release. Only its publisher keeps it, while there is room.
    Past,
    /// The newest release, if it is recalled. The next draft of its asset starts from it.
    Recalled,
    /// One of the two fine releases before the one on offer.
    Earlier,
    /// The release on offer, or files that are no release.
    Current,
}

/// Returns the file sets that the valid `entries` of one catalog list, each once.
pub fn file_sets(
    publisher: PublisherId,
    entries: impl Iterator<Item = Entry>,
) -> Vec<(AssetFiles, Demand)> {
    let mut sets = BTreeMap::new();
    let mut assets = BTreeSet::new();
    let mut recalled = BTreeSet::new();
    let mut releases = Vec::new();
    for entry in entries {
        if entry.kind() == Some(Kind::Asset) {
            assets.insert(entry.slug().clone());
        }
        if let Some(recall) = Recall::from_entry(publisher, &entry)
            && !recall.is_cleared
        {
            recalled.extend(
                recall
                    .releases
                    .iter()
                    .map(|id| (recall.about.slug().clone(), *id)),
            );
        }
        let Some(files) = AssetFiles::attached_to(publisher, &entry) else {
            continue;
        };
        match Release::from_entry(&entry) {
            Some(release) => releases.push((release, files)),
            None => _ = sets.insert(files.id(), (files, Demand::Current)),
        }
    }

    releases.retain(|(_, files)| assets.contains(&files.entry_key.slug));
    releases.sort_by_key(|(release, _)| Reverse(release.order()));
    let mut fine_counts: BTreeMap<Slug, usize> = BTreeMap::new();
    for (release, files) in releases {
        let asset = files.entry_key.slug.clone();
        let is_newest = !fine_counts.contains_key(&asset);
        let fine = fine_counts.entry(asset.clone()).or_default();
        let demand = if recalled.contains(&(asset, release.id())) {
            if is_newest {
                Demand::Recalled
            } else {
                Demand::Past
            }
        } else {
            *fine += 1;
            match *fine {
                1 => Demand::Current,
                2..=KEPT_RELEASES => Demand::Earlier,
                _ => Demand::Past,
            }
        };
        sets.entry(files.id()).or_insert((files, demand));
    }
    sets.into_values().collect()
}

/// Returns the failure of a download whose entry no longer names the files.
pub fn entry_changed(reference: &str) -> Failure {
    Failure::new(
        ErrorCode::ExpectationFailed,
        msg!("error-expectation_failed-download", ref = reference),
    )
    .hint(msg!("hint-expectation_failed-download", ref = reference))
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
    pub label: ReleaseLabel,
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
