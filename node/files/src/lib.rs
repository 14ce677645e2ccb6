//! Content-addressed storage, serving and fetching of asset files.
//!
//! The catalogs determine the holders of an asset: its publisher, its keepers and its adopters.
//! `fetch.rs` asks them in turn. `kreisnetz-blobs` verifies each chunk group before writing it.

// Tests may read back the files they wrote.
#![cfg_attr(test, allow(clippy::disallowed_methods))]

mod api;
mod archive;
pub mod conversion;
mod download;
mod fetch;
mod handover;
mod holders;
mod housekeeping;
mod keepers;
mod keeping;
mod lanes;
mod leased_stream;
mod listed;
mod manifest;
pub mod pictures;
mod pipeline;
mod recent_manifests;
mod retention;
mod scrub;
mod serving;
mod session;
mod zip_stream;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex};
use std::time::Instant;

pub use archive::Archive;
pub use fetch::FileSelection;
pub use handover::Uploads;
use kreisnetz_blobs::{BlobStore, FileSet};
use kreisnetz_home::clock::Clock;
use kreisnetz_home::timing::Timing;
use kreisnetz_identity::Digest;
use kreisnetz_net::handle::NetworkHandle;
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::storage::{StorageHandle, StoreView};
pub use serving::FileServer;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

/// Fetches asset files and tracks which are stored locally.
#[derive(Clone, Debug)]
pub struct Assets {
    store: Arc<BlobStore>,
    manifests: Arc<recent_manifests::RecentManifests>,
    lanes: Arc<lanes::Lanes>,
    pub net: NetworkHandle,
    pub store_view: StoreView,
    pub book: AddressBook,
    pub storage: StorageHandle,
    pub clock: Clock,
    pub timing: Timing,
    ranks: Arc<Mutex<keepers::OwnRanks>>,
    /// Notified when a file is damaged or erased, or a fetch may have displaced or repaired something.
    needs_round: Arc<Notify>,
    /// Set once it is decided which files are served.
    is_serving: tokio::sync::watch::Sender<bool>,
    /// The assets that [`Self::tidy`] has read.
    cache: Arc<Mutex<listed::ListedSets>>,
    /// The file sets that this node should keep, and has failed to fetch.
    lacking: tokio::sync::watch::Sender<BTreeMap<Digest, housekeeping::Lacking>>,
    /// The file sets that were complete, and now lack something.
    damaged: tokio::sync::watch::Sender<BTreeSet<Digest>>,
    /// Number of file sets that were repaired since the start.
    repairs: Arc<AtomicU64>,
    /// Whether the node serves web pages.
    serves_pages: tokio::sync::watch::Sender<bool>,
    /// The picture task's current error, if any. Reported by `status`.
    pub picture_error: tokio::sync::watch::Sender<Option<String>>,
    /// Whether this node keeps all freely licensed files, to offer them in public.
    pub offers_files: bool,
    /// The file sets that are not offered, because the node cannot fetch them all in advance.
    unoffered: tokio::sync::watch::Sender<BTreeSet<Digest>>,
    /// Whether this node is willing to be a keeper.
    pub keeps_copies: bool,
    /// Start time of the node.
    started: Instant,
}

impl Assets {
    pub fn new(
        server: FileServer,
        net: NetworkHandle,
        book: AddressBook,
        storage: StorageHandle,
        clock: Clock,
        timing: Timing,
    ) -> Self {
        let store_view = book.store_view().clone();
        Self {
            store: server.store,
            net,
            store_view,
            book,
            storage,
            clock,
            timing,
            ranks: Arc::default(),
            needs_round: Arc::default(),
            is_serving: server.is_serving,
            cache: Arc::default(),
            damaged: tokio::sync::watch::Sender::default(),
            repairs: Arc::default(),
            lacking: server.lacking,
            serves_pages: tokio::sync::watch::Sender::default(),
            manifests: Arc::default(),
            lanes: Arc::default(),
            picture_error: tokio::sync::watch::Sender::default(),
            offers_files: false,
            unoffered: tokio::sync::watch::Sender::default(),
            keeps_copies: false,
            started: Instant::now(),
        }
    }

    pub fn store(&self) -> &Arc<BlobStore> {
        &self.store
    }

    /// Returns the reference of a set's entry.
    fn name(&self, set: &FileSet) -> String {
        self.store_view.snapshot().name(&set.key()).to_string()
    }
}

/// Fetches the files that this node should keep, and visits the keepers of its own files. Runs
/// until `stop` is cancelled.
pub async fn run(assets: Assets, stop: CancellationToken) {
    tokio::select! {
        () = handover::run(assets.clone()) => {}
        () = scrub::run(assets.clone()) => {}
        () = keeping::hide_removed(assets.clone()) => {}
        () = housekeeping::run(assets, stop) => {}
    }
}

/// Serves the stored files without downloading or checking any replicas.
pub async fn serve_only(assets: Assets) {
    // Files are withheld until the first round.
    assets.tidy().await;
    keeping::hide_removed(assets).await;
}
