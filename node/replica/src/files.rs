//! Local handling of asset files: the blob store, and our own files.

mod own;

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{FileOrigin, ReleaseLabel};
use kreisnetz_blobs::{BlobStore, FileSet, Limits, ManifestSummary, RoomError, WriteError};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::Hazard;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::release::{History, Release, State};
use kreisnetz_entries::schema::licence::{self, Family};
use kreisnetz_home::Home;
use kreisnetz_home::config::Assets as Settings;
use kreisnetz_identity::{Digest, PublisherId};
pub use own::OwnFiles;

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

/// Number of an asset's releases that keepers and backups hold besides the latest.
const OTHER_RELEASES: usize = 2;

/// How much a listed file set is needed.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Demand {
    /// Any other release. Only its publisher keeps it, while there is room.
    Past,
    /// The latest release if it is recalled, or one of the last two other fine releases.
    Earlier,
    /// Like [`Self::Earlier`], for a fine release that is set aside. It may never have been on offer, so
    /// its publisher hands it over like an offer.
    Aside,
    /// The release on offer, or files that are no release.
    Current,
}

/// Returns the file sets that the valid `entries` of one catalog list, each once.
pub fn file_sets(
    publisher: PublisherId,
    entries: impl Iterator<Item = Entry>,
) -> Vec<(AssetFiles, Demand)> {
    let entries: Vec<_> = entries.collect();
    let mut demands = BTreeMap::new();
    for (asset, history) in History::of_catalog(&entries) {
        for (release, demand) in demands_of(&history) {
            demands.insert(asset.of_release(release.id()), demand);
        }
    }

    let mut sets = BTreeMap::new();
    for entry in &entries {
        let demand = match Release::from_entry(entry) {
            Some(_) => demands.get(entry.slug()).copied(),
            None => Some(Demand::Current),
        };
        // The pictures of an asset may be the same files as one of its releases.
        if let Some((files, demand)) = AssetFiles::attached_to(publisher, entry).zip(demand) {
            let (_, highest) = sets.entry(files.id()).or_insert((files, demand));
            *highest = demand.max(*highest);
        }
    }
    sets.into_values().collect()
}

fn demands_of(history: &History) -> impl Iterator<Item = (&Release, Demand)> {
    let shown = history.shown();
    let mut others = 0;
    history.releases().iter().rev().map(move |release| {
        let state = history.state(release);
        let is_shown = Some(release) == shown;
        let is_fine = matches!(state, State::Earlier | State::Aside);
        let is_other = is_fine && !is_shown && others < OTHER_RELEASES;
        if is_other {
            others += 1;
        }

        let demand = match state {
            State::Offered => Demand::Current,
            _ if !is_shown && !is_other => Demand::Past,
            State::Aside => Demand::Aside,
            _ => Demand::Earlier,
        };
        (release, demand)
    })
}

/// Returns the failure of a download whose entry no longer names the files.
pub fn entry_changed(reference: &str) -> Failure {
    failure!("error-expectation_failed-download", ref = reference)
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
    /// Whether the request has named no release, and all are set aside.
    pub lacks_offer: bool,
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
        WriteError::DiskFull => {
            failure!("error-disk_full-files").hint(msg!("hint-disk_full-files"))
        }
        WriteError::Io { path, source } => kreisnetz_home::io_failure(path.as_ref(), source),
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
    failure!("error-hash_mismatch-checksum").hint(msg!("hint-hash_mismatch-checksum"))
}

pub fn room_failure(error: &RoomError) -> Failure {
    match error {
        RoomError::Quota { limit } => {
            failure!("error-quota-publisher", %limit)
        }
        RoomError::Daily { limit } => {
            failure!("error-quota-daily", %limit)
        }
        RoomError::Total { limit } => {
            failure!("error-quota-total", %limit)
        }
        RoomError::Write(error) => write_failure(error),
    }
}
