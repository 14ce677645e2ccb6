//! Fetches the files of one asset: reserves space, gives each holder a turn, and checks the result.

use std::collections::BTreeSet;
use std::time::{Duration, SystemTime};

use kreisnetz_api::FetchProgress;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{Blob, BlobStore, RetentionReason, WriteError};
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_identity::PublisherId;
use kreisnetz_net::peer_address::Contact;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

use super::download::{Download, Missing};
use super::holders::first_answer;
use super::session::PeerError;
use super::{Assets, session};
use kreisnetz_replica::files::{AssetFiles, keep_failure, write_failure};

/// Minimum number of fruitless rounds before a fetch fails. Hostile holders can stretch one round
/// beyond the `fetch_timeout`.
const STALLED_ROUNDS_MIN: u32 = 3;
/// Pause after a round that yielded nothing.
const RETRY_INTERVAL: Duration = Duration::from_secs(2);
/// Interval for checking whether the publisher has been blocked during a fetch.
const BLOCKED_INTERVAL: Duration = Duration::from_secs(1);

/// The files of an asset to fetch: all of them, or one.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) enum FileSelection {
    All,
    One(String),
}

impl FileSelection {
    /// Selects the file at `path`, or all files if `None`.
    pub(crate) fn from_path(path: Option<String>) -> Self {
        path.map_or(Self::All, Self::One)
    }

    pub(super) fn includes(&self, file: &ManifestFile) -> bool {
        match self {
            Self::All => true,
            Self::One(path) => file.path().as_str() == path,
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct FetchOutcome {
    pub(crate) manifest: Manifest,
    /// Bytes downloaded by this fetch.
    pub(crate) fetched: u64,
    /// Bytes that were already stored.
    pub(crate) resumed: u64,
    /// Members whose nodes supplied data.
    pub(crate) holders: BTreeSet<PublisherId>,
}

/// Result of a dry run.
#[derive(Clone, Debug)]
pub(crate) struct FetchPlan {
    pub(crate) manifest: Manifest,
    /// Bytes already stored.
    pub(crate) stored_bytes: u64,
    /// Members that the files could be requested from.
    pub(crate) holders: BTreeSet<PublisherId>,
}

impl Assets {
    /// Determines what a download would transfer, and from whom. Downloads only the manifest.
    pub(crate) async fn plan(
        &self,
        asset: &AssetFiles,
        selection: &FileSelection,
    ) -> Result<FetchPlan, Failure> {
        let (manifest, holders) = self.locate(asset).await?;
        let (store, files, wanted) = (self.store.clone(), manifest.clone(), selection.clone());
        let missing = tokio::task::spawn_blocking(move || missing(&store, &files, &wanted))
            .await
            .map_err(Failure::internal)?
            .map_err(|error| write_failure(&error))?;
        let bytes: u64 = missing.iter().map(Missing::bytes).sum();
        let distinct = distinct_bytes(&manifest, selection);
        Ok(FetchPlan {
            stored_bytes: distinct - bytes,
            manifest,
            holders: holders.into_iter().map(|holder| holder.publisher).collect(),
        })
    }

    /// Downloads and verifies the missing parts of an asset. A retry resumes the download.
    pub(crate) async fn fetch(
        &self,
        asset: &AssetFiles,
        selection: &FileSelection,
        reason: RetentionReason,
        progress: &watch::Sender<FetchProgress>,
    ) -> Result<FetchOutcome, Failure> {
        let (manifest, _) = self.find_manifest(asset).await?;
        let (store, files, wanted, publisher) = (
            self.store.clone(),
            manifest.clone(),
            selection.clone(),
            asset.subject.0,
        );
        let slug = asset.subject.1.clone();
        let spare = self.spare.clone();
        let prepared = tokio::task::spawn_blocking(move || {
            if store.retention_reasons(&files.digest()).is_empty() {
                // The manifest is written first, and must also respect the free-space reserve.
                spare
                    .make_space(&store, 0)
                    .map_err(|error| write_failure(&error))?;
            }
            spare
                .keep(&store, publisher, &files, reason)
                .map_err(|error| keep_failure(&error))?;
            store
                .set_entry(&files.digest(), publisher, &slug)
                .map_err(|error| write_failure(&error))?;
            let missing =
                missing(&store, &files, &wanted).map_err(|error| write_failure(&error))?;
            // Empty files, and those that a previous fetch received but did not finish.
            let received = missing.iter().filter(|file| file.bytes() == 0);
            store
                .finish(&Vec::from_iter(received.map(|file| file.blob)))
                .map_err(|error| write_failure(&error))?;
            let bytes = missing.iter().map(Missing::bytes).sum();
            spare
                .make_space(&store, bytes)
                .map_err(|error| write_failure(&error))?;
            Ok::<_, Failure>((missing, bytes))
        });
        let (missing, bytes) = prepared.await.map_err(Failure::internal)??;
        let resumed = distinct_bytes(&manifest, selection) - bytes;
        progress.send_replace(FetchProgress {
            done: resumed,
            total: resumed + bytes,
        });
        let mut download = Download::new(self.store.clone(), missing, progress);
        let holders = tokio::select! {
            holders = self.download(asset, &mut download, resumed + bytes) => holders?,
            () = self.wait_blocked(&publisher) => return Err(ErrorCode::Blocked.into()),
        };
        let (assets, files, wanted) = (self.clone(), manifest.clone(), selection.clone());
        tokio::task::spawn_blocking(move || assets.verify_checksums(&files, &wanted))
            .await
            .map_err(Failure::internal)??;
        Ok(FetchOutcome {
            fetched: bytes,
            resumed,
            holders,
            manifest,
        })
    }

    /// Gives the holders their turns until no byte of `total` is missing. Returns those that sent
    /// valid data.
    async fn download(
        &self,
        asset: &AssetFiles,
        download: &mut Download<'_>,
        total: u64,
    ) -> Result<BTreeSet<PublisherId>, Failure> {
        let ask = |contact: Contact| async move {
            let mut stream = session::open(self, &contact).await?;
            let have = session::have(&mut stream, asset.summary.digest).await?;
            (have.files > 0).then_some(stream)
        };
        let (mut senders, mut corrupt) = (BTreeSet::new(), BTreeSet::new());
        let (mut missing, mut last_progress) = (download.missing_bytes(), Instant::now());
        let mut stalled_rounds = 0;
        while missing > 0 {
            let before = missing;
            let mut holders = self.all_holders(asset).await;
            holders.retain(|holder| !corrupt.contains(&holder.contact.peer()));
            while missing > 0
                && let Some((holder, mut stream)) = first_answer(&mut holders, ask).await
            {
                let peer = holder.contact.peer();
                let error = download.receive_from(&mut stream).await?.err();
                if error == Some(PeerError::Corrupt) {
                    tracing::warn!(%peer, "holder sent a corrupt chunk group");
                    corrupt.insert(peer);
                }
                if let Some(offence) = error.and_then(PeerError::offence) {
                    let _ = self.net.offended(peer, offence).await;
                }
                if download.missing_bytes() < missing {
                    missing = download.missing_bytes();
                    senders.insert(holder.publisher);
                }
            }
            download.finish().await?;
            stalled_rounds += 1;
            if missing < before {
                (last_progress, stalled_rounds) = (Instant::now(), 0);
            } else if stalled_rounds < STALLED_ROUNDS_MIN
                || last_progress.elapsed() < self.timing.fetch_timeout
            {
                sleep(RETRY_INTERVAL).await;
            } else {
                let code = if !corrupt.is_empty() {
                    ErrorCode::HashMismatch
                } else if missing == total {
                    ErrorCode::NoHolder
                } else {
                    ErrorCode::FilesIncomplete
                };
                return Err(Failure::new(code)
                    .with("held_bytes", total - missing)
                    .with("total_bytes", total));
            }
        }
        Ok(senders)
    }

    async fn wait_blocked(&self, publisher: &PublisherId) {
        while !self.store_view.membership().is_blocked(publisher) {
            sleep(BLOCKED_INTERVAL).await;
        }
    }

    /// Verifies the SHA-256 checksums of the downloaded files. Blocking. The transfer itself
    /// verifies only BLAKE3.
    fn verify_checksums(
        &self,
        manifest: &Manifest,
        selection: &FileSelection,
    ) -> Result<(), Failure> {
        if self.store.is_valid(&manifest.digest()) == Some(true) {
            return Ok(());
        }
        for file in manifest
            .files()
            .iter()
            .filter(|file| selection.includes(file))
        {
            self.read_verified(manifest, file)?;
        }
        if *selection == FileSelection::All {
            self.store
                .set_valid(manifest, true)
                .map_err(|error| write_failure(&error))?;
        }
        Ok(())
    }
}

/// Returns the selected files that are not complete, without duplicates.
fn missing(
    store: &BlobStore,
    manifest: &Manifest,
    selection: &FileSelection,
) -> Result<Vec<Missing>, WriteError> {
    let mut seen = BTreeSet::new();
    let files = manifest.files().iter();
    files
        .filter(|file| selection.includes(file))
        .map(Blob::from)
        .filter(|blob| seen.insert(*blob) && !store.is_complete(blob))
        .map(|blob| {
            let stored = store.stored_groups(&blob)?;
            Ok(Missing { blob, stored })
        })
        .collect()
}

pub(super) fn distinct_bytes(manifest: &Manifest, selection: &FileSelection) -> u64 {
    manifest
        .files()
        .iter()
        .filter(|file| selection.includes(file))
        .map(Blob::from)
        .collect::<BTreeSet<_>>()
        .iter()
        .map(Blob::size)
        .sum()
}

/// Deletes unreferenced files and logs the result.
pub(super) fn collect_garbage(store: &BlobStore) {
    match store.collect_garbage(SystemTime::now()) {
        Ok(collected) if collected.files > 0 => {
            tracing::info!(
                event = "files_collected",
                files = collected.files,
                bytes = collected.bytes,
                "deleted unreferenced files"
            );
        }
        Ok(_) => {}
        Err(error) => {
            tracing::error!(event = "files_not_collected", %error, "failed to delete unreferenced files")
        }
    }
}
