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
mod handles;
mod handover;
mod holders;
mod housekeeping;
mod keepers;
mod keeping;
mod lacking;
mod lanes;
mod leased_stream;
mod listed;
mod peers;
mod pictures;
mod pipeline;
mod recent_manifests;
mod retention;
mod scrub;
mod serving;
mod session;
mod stored;
mod zip_stream;

use std::sync::Arc;

pub use archive::Archive;
pub use fetch::{Fetcher, FileSelection};
pub use handles::Handles;
pub use handover::{Handover, Uploads};
use housekeeping::Housekeeping;
pub use keeping::FileKeeper;
use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::BlobStore;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::config::Config;
pub use peers::Peers;
pub use pictures::PictureCache;
use recent_manifests::RecentManifests;
use retention::Settings;
pub use serving::FileServer;
use session::Streams;
use tokio_util::sync::CancellationToken;

/// Owns the parts that handle files, each of which has its own state. `api.rs` answers requests with them.
#[derive(Clone, Debug)]
pub struct Assets {
    pub handles: Handles,
    pub peers: Arc<Peers>,
    pub fetcher: Arc<Fetcher>,
    pub keeper: Arc<FileKeeper>,
    pub handover: Arc<Handover>,
    pub pictures: Arc<PictureCache>,
    housekeeping: Arc<Housekeeping>,
    store: Arc<BlobStore>,
    manifests: Arc<RecentManifests>,
}

impl Assets {
    pub fn new(server: FileServer, handles: Handles, config: &Config) -> Self {
        let settings = Settings {
            keeps_copies: config.assets.keep_copies,
            offers_files: config.web.offer_files,
        };
        let peers = Arc::new(Peers::new(&handles));
        let streams = Arc::new(Streams::new(&handles));
        let keeper = Arc::new(FileKeeper::new(&handles, &server, peers.clone(), settings));

        let FileServer { store, lacking, .. } = server;
        let fetcher = Arc::new(Fetcher::new(
            &handles,
            store.clone(),
            peers.clone(),
            streams.clone(),
            lacking.clone(),
        ));
        let handover = Handover::new(&handles, store.clone(), peers.clone(), streams);
        let pictures = PictureCache::new(&handles, store.clone(), fetcher.clone());
        let housekeeping = Housekeeping::new(&handles, keeper.clone(), fetcher.clone(), lacking);
        Self {
            handles,
            peers,
            fetcher,
            keeper,
            handover: Arc::new(handover),
            pictures: Arc::new(pictures),
            housekeeping: Arc::new(housekeeping),
            store,
            manifests: Arc::default(),
        }
    }

    pub fn store(&self) -> &Arc<BlobStore> {
        &self.store
    }
}

/// Fetches the files that this node should keep, and visits the keepers of its own files. Runs
/// until `stop` is cancelled.
pub async fn run(assets: Assets, stop: CancellationToken) {
    tokio::select! {
        () = assets.handover.run() => {}
        () = scrub::run(&assets.handles, &assets.store, &assets.keeper) => {}
        () = assets.keeper.hide_removed() => {}
        () = assets.housekeeping.run(stop) => {}
    }
}

/// Serves the stored files without downloading or checking any replicas.
pub async fn serve_only(assets: Assets) {
    // Files are withheld until the first round.
    assets.keeper.tidy().await;
    assets.keeper.hide_removed().await;
}

/// Runs `work` with `part` on a blocking thread.
async fn run_blocking<P: Send + Sync + 'static, T: Send + 'static>(
    part: &Arc<P>,
    work: impl FnOnce(&P) -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    let part = Arc::clone(part);
    spawn_blocking(move || work(&part))
        .await
        .map_err(Failure::internal)?
}
