//! Content-addressed storage, serving and fetching of asset files.
//!
//! The catalogs determine the holders of an asset: its publisher, its stewards and its adopters.
//! [`kreisnetz_protocol::Download`] schedules the requests. This module runs the streams and
//! verifies each chunk group with `kreisnetz-blobs` before writing it.

mod answer;
mod copies;
mod erasure;
mod fetch;
mod holders;
mod housekeeping;
mod manifest;
mod own;
mod serving;
mod session;
mod sightings;
mod spare;
mod stewardship;
mod withheld;

pub(crate) use fetch::Chosen;
pub(crate) use own::OwnFiles;
pub(crate) use serving::FileServing;
pub(crate) use sightings::{Sighting, unconfirmed};

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{BlobStore, KeepError, Limits, Promised, Reserve, WriteError};
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_net::handle::NetworkHandle;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

use crate::config::{Assets as Settings, Share};
use crate::derived::Subject;
use crate::home::Home;
use crate::network::address_book::AddressBook;
use crate::storage::{StorageHandle, StoreView};
use crate::system::clock::Clock;

/// An asset and the manifest summary from its entry.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) struct AssetFiles {
    pub(crate) subject: Subject,
    pub(crate) promised: Promised,
}

impl AssetFiles {
    /// Returns the publisher and manifest digest, which determine the stewards.
    const fn key(&self) -> (PublisherId, Digest) {
        (self.subject.0, self.promised.digest)
    }

    /// Returns `None` if the entry has no files.
    pub(crate) fn of(publisher: PublisherId, entry: &Entry) -> Option<Self> {
        let summary = entry.manifest()?;
        let promised = Promised {
            digest: summary.digest(),
            bytes: summary.bytes(),
            files: summary.files(),
        };
        Some(Self {
            subject: (publisher, entry.slug().clone()),
            promised,
        })
    }
}

/// An asset with the reference of its entry.
#[derive(Clone, Debug)]
pub struct NamedAsset {
    /// Entry reference, as `county/slug`.
    pub(crate) reference: String,
    /// Version label chosen by the publisher.
    pub(crate) version: Option<String>,
    /// `None` if the entry has no files.
    pub(crate) files: Option<AssetFiles>,
    /// Entry digest, if a revision other than the current one was requested.
    pub(crate) entry: Option<Digest>,
    /// Epoch of the catalog used for the lookup.
    pub(crate) epoch: u64,
}

impl NamedAsset {
    pub(crate) fn of(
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
            files: AssetFiles::of(publisher, entry),
            entry: digest,
            epoch,
        }
    }
}

/// Fetches asset files and tracks which are stored locally.
#[derive(Clone, Debug)]
pub(crate) struct Assets {
    store: Arc<BlobStore>,
    net: NetworkHandle,
    store_view: StoreView,
    book: AddressBook,
    storage: StorageHandle,
    clock: Clock,
    stewardship: Arc<Mutex<stewardship::Stewardship>>,
    /// Notified when an audit changes the stewards of an asset.
    substituted: Arc<Notify>,
    spare: spare::Spare,
    withheld: withheld::Shared,
    sightings: sightings::Sightings,
    /// Notified when a fetch finds a checksum mismatch, to trigger deletion of the files.
    rejected: Arc<Notify>,
    /// Notified when files of a blocked entry are on disk.
    blocked: Arc<Notify>,
    /// Start time of the node.
    started: Instant,
}

impl Assets {
    pub(crate) fn new(
        store: Arc<BlobStore>,
        net: NetworkHandle,
        store_view: StoreView,
        book: AddressBook,
        withheld: withheld::Shared,
        (storage, clock): (StorageHandle, Clock),
    ) -> Self {
        Self {
            sightings: sightings::Sightings::new(store_view.reader.clone(), storage.clone()),
            store,
            net,
            store_view,
            book,
            storage,
            clock,
            stewardship: Arc::default(),
            substituted: Arc::default(),
            spare: spare::Spare::default(),
            withheld,
            rejected: Arc::default(),
            blocked: Arc::default(),
            started: Instant::now(),
        }
    }

    pub(crate) fn store(&self) -> &Arc<BlobStore> {
        &self.store
    }

    fn stewardship(&self) -> MutexGuard<'_, stewardship::Stewardship> {
        self.stewardship
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }
}

/// Fetches the files that this node should hold and audits other nodes' copies, until `stop` is
/// cancelled.
pub(crate) async fn work(assets: Assets, is_steward: bool, stop: CancellationToken) {
    tokio::select! {
        () = copies::audit(assets.clone()) => {}
        () = erasure::withhold_at_once(assets.clone()) => {}
        () = housekeeping::keep_house(assets, is_steward, stop) => {}
    }
}

/// Opens the blob store in `home`.
pub(crate) fn open_store(home: &Home, settings: &Settings) -> Result<Arc<BlobStore>, Failure> {
    let free_min = match settings.free_min {
        Share::Percent(share) => Reserve::Percent(share),
        Share::Bytes(size) => Reserve::Bytes(size.bytes()),
    };
    let limits = Limits {
        quota_per_publisher: settings.quota_per_publisher.bytes(),
        total: settings.total.bytes(),
        free_min,
    };
    BlobStore::open(&home.blobs(), limits)
        .map(Arc::new)
        .map_err(|error| write_failure(&error))
}

pub(crate) fn write_failure(error: &WriteError) -> Failure {
    match error {
        WriteError::DiskFull => Failure::new(ErrorCode::DiskFull),
        WriteError::Io { .. } => Failure::new(ErrorCode::StoreDamaged).with("why", error),
    }
}

fn false_checksum() -> Failure {
    Failure::new(ErrorCode::HashMismatch).detail("checksum")
}

fn keep_failure(error: &KeepError) -> Failure {
    let quota = |limit: u64, needed: u64| {
        Failure::new(ErrorCode::Quota)
            .with("limit", limit)
            .with("needed", needed)
    };
    match error {
        KeepError::Quota { limit, needed } => quota(*limit, *needed)
            .detail("publisher")
            .with("key", "assets.quota_per_publisher"),
        KeepError::Total { limit, needed } => quota(*limit, *needed)
            .detail("total")
            .with("key", "assets.total"),
        KeepError::Write(error) => write_failure(error),
    }
}
