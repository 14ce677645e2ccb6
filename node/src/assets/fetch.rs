//! Fetches the files of one asset by driving the download state machine.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, SystemTime};

use kreisnetz_api::FetchProgress;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{Blob, BlobStore, RetentionReason};
use kreisnetz_catalog::groups::{GROUP_BYTES, Groups};
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_identity::PublisherId;
use kreisnetz_protocol::limits::HOLDERS_MAX;
use kreisnetz_protocol::{Download, DownloadInput, DownloadOutput};
use libp2p::PeerId;
use tokio::sync::{mpsc, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior, interval, sleep_until};

use super::Assets;
use super::holders::Holder;
use super::session::{Session, SessionEvent, SessionReport, SessionRequest};
use kreisnetz_replica::files::{AssetFiles, keep_failure, write_failure};

/// Capacity of a download's event queue.
const EVENTS_MAX: usize = 256;
/// Interval for refreshing the sources of a download.
const REFRESH_INTERVAL: Duration = Duration::from_secs(5);
/// A fetch fails after this long without a usable source.
const STALL_TIMEOUT: Duration = Duration::from_secs(20);
/// Number of received bytes after which a partial file is flushed to disk.
const FLUSH_BYTES: u64 = 64 * 1024 * 1024;
/// Completed files are synced once their total size reaches this many bytes.
const SYNC_BYTES: u64 = 64 * 1024 * 1024;
/// Number of completed files that triggers a sync to disk.
const SYNC_FILES: usize = 64;
const SLEEP_MAX: Duration = Duration::from_secs(60);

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

/// Result of a fetch.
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
        let missing = tokio::task::spawn_blocking(move || missing(&store, &files, &wanted, false))
            .await
            .map_err(Failure::internal)??;
        let bytes: u64 = missing
            .iter()
            .map(|(size, groups)| groups.bytes(*size))
            .sum();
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
        let (manifest, holders) = self.locate(asset).await?;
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
            let missing = missing(&store, &files, &wanted, true)?;
            let bytes = missing
                .iter()
                .map(|(size, groups)| groups.bytes(*size))
                .sum();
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
            sources: 0,
        });
        let mut transfer = Transfer::new(self, asset, &manifest, missing, holders);
        transfer.drive(progress).await?;
        let (assets, files, wanted) = (self.clone(), manifest.clone(), selection.clone());
        tokio::task::spawn_blocking(move || assets.verify_checksums(&files, &wanted))
            .await
            .map_err(Failure::internal)??;
        Ok(FetchOutcome {
            fetched: bytes,
            resumed,
            holders: transfer.contributors,
            manifest,
        })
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

/// Returns the size and the missing chunk groups of each file in the manifest.
///
/// No groups are reported for duplicate files or for files outside `selection`. If `mark_complete`
/// is set, fully stored files are marked as complete.
fn missing(
    store: &BlobStore,
    manifest: &Manifest,
    selection: &FileSelection,
    mark_complete: bool,
) -> Result<Vec<(u64, Groups)>, Failure> {
    let mut seen = BTreeSet::new();
    let mut finish = Vec::new();
    let mut missing_groups = |blob: Blob| {
        if !seen.insert(blob) || store.is_complete(&blob) {
            return Ok(Groups::none());
        }
        let missing = blob.groups().difference(&store.stored_groups(&blob)?);
        if missing.is_empty() && mark_complete {
            // No data is missing (e.g. an empty file), but the file is not yet marked complete.
            store.partial(&blob)?;
            finish.push(blob);
        }
        Ok(missing)
    };
    let mut missing_in_file = |file: &ManifestFile| {
        if selection.includes(file) {
            missing_groups(Blob::from(file))
        } else {
            Ok(Groups::none())
        }
    };
    let files = manifest
        .files()
        .iter()
        .map(|file| Ok((file.size(), missing_in_file(file)?)))
        .collect::<Result<_, _>>();
    let files = files.map_err(|error| write_failure(&error))?;
    store
        .finish(&finish)
        .map_err(|error| write_failure(&error))?;
    Ok(files)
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

/// A fetch in progress.
struct Transfer<'a> {
    assets: &'a Assets,
    asset: &'a AssetFiles,
    blobs: Vec<Blob>,
    download: Download<PeerId>,
    holders: BTreeMap<PeerId, Holder>,
    /// Number of fallback sources added so far.
    fallbacks: usize,
    sessions: BTreeMap<PeerId, Session>,
    events: (mpsc::Sender<SessionReport>, mpsc::Receiver<SessionReport>),
    sessions_started: u64,
    start: Instant,
    /// Completed files that are not yet synced.
    complete: Vec<Blob>,
    sync_tasks: JoinSet<Result<(), Failure>>,
    /// The current large file, and the bytes received since its last flush.
    large_file: Option<(Blob, u64)>,
    /// Whether a flush to disk is running.
    is_flushing: Arc<AtomicBool>,
    contributors: BTreeSet<PublisherId>,
    /// Peers that sent data that failed verification.
    corrupt_peers: BTreeSet<PeerId>,
}

impl<'a> Transfer<'a> {
    fn new(
        assets: &'a Assets,
        asset: &'a AssetFiles,
        manifest: &Manifest,
        missing: Vec<(u64, Groups)>,
        holders: Vec<Holder>,
    ) -> Self {
        let mut transfer = Self {
            assets,
            asset,
            blobs: manifest.files().iter().map(Blob::from).collect(),
            download: Download::new(missing),
            holders: BTreeMap::new(),
            fallbacks: 0,
            sessions: BTreeMap::new(),
            events: mpsc::channel(EVENTS_MAX),
            sessions_started: 0,
            start: Instant::now(),
            complete: Vec::new(),
            sync_tasks: JoinSet::new(),
            large_file: None,
            is_flushing: Arc::default(),
            contributors: BTreeSet::new(),
            corrupt_peers: BTreeSet::new(),
        };
        transfer.add_holders(holders);
        transfer
    }

    async fn drive(&mut self, progress: &watch::Sender<FetchProgress>) -> Result<(), Failure> {
        let mut refresh = interval(REFRESH_INTERVAL);
        refresh.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let (total, mut last_progress, mut remaining) = (
            progress.borrow().total,
            Instant::now(),
            self.download.missing_bytes(),
        );
        loop {
            while let Some(output) = self.download.next_output() {
                self.handle_output(output).await?;
            }
            if self.download.is_complete() {
                break;
            }
            if self.download.missing_bytes() < remaining || !self.download.is_starved() {
                (last_progress, remaining) = (Instant::now(), self.download.missing_bytes());
            } else if last_progress.elapsed() > STALL_TIMEOUT {
                return Err(self.stall_failure(total));
            }
            progress.send_if_modified(|current| {
                let now = FetchProgress {
                    done: total - remaining,
                    total,
                    sources: self.download.sources().count() as u64,
                };
                std::mem::replace(current, now) != now
            });
            let deadline = self.to_instant(self.download.deadline());
            tokio::select! {
                Some((peer, number, news)) = self.events.1.recv() => self.on_session_event(peer, number, news)?,
                Some(finished) = self.sync_tasks.join_next() => finished.map_err(Failure::internal)??,
                () = sleep_until(deadline) => self.feed(DownloadInput::DeadlineReached),
                _ = refresh.tick() => {
                    if self.assets.store_view.membership().is_blocked(&self.asset.subject.0) {
                        return Err(ErrorCode::Blocked.into());
                    }
                    self.add_holders(self.assets.likely_holders(self.asset).await);
                    if self.start.elapsed() >= REFRESH_INTERVAL && self.add_fallbacks().await {
                        last_progress = Instant::now();
                    }
                    self.feed(DownloadInput::Refresh);
                }
            }
        }
        self.sync_completed();
        while let Some(finished) = self.sync_tasks.join_next().await {
            finished.map_err(Failure::internal)??;
        }
        progress.send_replace(FetchProgress {
            done: total,
            total,
            sources: self.contributors.len() as u64,
        });
        Ok(())
    }

    /// Adds fallback sources if the download has no usable source. Returns whether any were added.
    async fn add_fallbacks(&mut self) -> bool {
        if !self.download.is_starved() {
            return false;
        }
        let mut more = self.assets.fallbacks(self.asset).await;
        more.retain(|holder| !self.holders.contains_key(&holder.contact.peer()));
        more.truncate(HOLDERS_MAX);
        let added = more.len();
        self.fallbacks += added;
        self.add_holders(more);
        added > 0
    }

    fn add_holders(&mut self, holders: Vec<Holder>) {
        for holder in holders {
            let peer = holder.contact.peer();
            self.holders.entry(peer).or_insert(holder);
            // Report the holder even if it is already known: the download may have had no free slot
            // for it earlier.
            self.feed(DownloadInput::Holder { peer });
        }
    }

    fn feed(&mut self, input: DownloadInput<PeerId>) {
        let now = u64::try_from(self.start.elapsed().as_millis()).unwrap_or(u64::MAX);
        self.download.handle(now, input);
    }

    fn to_instant(&self, millis: u64) -> Instant {
        let now = Instant::now();
        let due = self
            .start
            .checked_add(Duration::from_millis(millis))
            .unwrap_or(now + SLEEP_MAX);
        due.clamp(now + Duration::from_millis(1), now + SLEEP_MAX)
    }

    fn on_session_event(
        &mut self,
        peer: PeerId,
        number: u64,
        news: SessionEvent,
    ) -> Result<(), Failure> {
        let input = match news {
            SessionEvent::WriteFailed(error) => return Err(write_failure(&error)),
            SessionEvent::Input(input) => input,
        };
        if self
            .sessions
            .get(&peer)
            .is_none_or(|session| session.number != number)
        {
            return Ok(());
        }
        match &input {
            DownloadInput::Verified { groups, .. } => {
                self.contributors
                    .extend(self.holders.get(&peer).map(|holder| holder.publisher));
                self.flush(groups.count() * GROUP_BYTES);
            }
            DownloadInput::WrongGroup { .. } => drop(self.corrupt_peers.insert(peer)),
            _ => {}
        }
        self.feed(input);
        Ok(())
    }

    async fn handle_output(&mut self, output: DownloadOutput<PeerId>) -> Result<(), Failure> {
        match output {
            DownloadOutput::RequestHave { peer } => {
                self.send_request(peer, SessionRequest::Have(self.asset.summary.digest))
            }
            DownloadOutput::Request {
                peer,
                request,
                file,
                groups,
            } => {
                let blob = self.blobs[file];
                if blob.size() > FLUSH_BYTES
                    && self
                        .large_file
                        .is_none_or(|(large_file, _)| large_file != blob)
                {
                    self.large_file = Some((blob, 0));
                }
                self.send_request(
                    peer,
                    SessionRequest::Groups {
                        request,
                        blob,
                        groups,
                    },
                );
            }
            DownloadOutput::Drop { peer } => drop(self.sessions.remove(&peer)),
            DownloadOutput::Offence { peer, offence } => {
                let _ = self.assets.net.offended(peer, offence).await;
            }
            DownloadOutput::FileComplete { file } => {
                self.complete.push(self.blobs[file]);
                if self.complete.len() >= SYNC_FILES
                    || self.complete.iter().map(Blob::size).sum::<u64>() >= SYNC_BYTES
                {
                    self.sync_completed();
                }
            }
        }
        Ok(())
    }

    fn send_request(&mut self, peer: PeerId, ask: SessionRequest) {
        let Some(holder) = self.holders.get(&peer) else {
            return;
        };
        let spawn = || {
            self.sessions_started += 1;
            Session::spawn(
                self.sessions_started,
                self.assets.net.clone(),
                holder.contact.clone(),
                Arc::clone(&self.assets.store),
                self.events.0.clone(),
            )
        };
        self.sessions.entry(peer).or_insert_with(spawn).send(ask);
    }

    /// Flushes a large file to disk in the background.
    fn flush(&mut self, received: u64) {
        let Some((blob, bytes)) = &mut self.large_file else {
            return;
        };
        *bytes += received;
        if *bytes >= FLUSH_BYTES && !self.is_flushing.swap(true, Ordering::Relaxed) {
            *bytes = 0;
            let (store, blob, is_flushing) = (
                Arc::clone(&self.assets.store),
                *blob,
                Arc::clone(&self.is_flushing),
            );
            self.sync_tasks.spawn_blocking(move || {
                let flushed = store.flush(&blob).map_err(|error| write_failure(&error));
                is_flushing.store(false, Ordering::Relaxed);
                flushed
            });
        }
    }

    /// Syncs the completed files to disk in the background.
    fn sync_completed(&mut self) {
        let (store, complete) = (
            Arc::clone(&self.assets.store),
            std::mem::take(&mut self.complete),
        );
        if !complete.is_empty() {
            self.sync_tasks.spawn_blocking(move || {
                store
                    .finish(&complete)
                    .map_err(|error| write_failure(&error))
            });
        }
    }

    fn stall_failure(&self, total: u64) -> Failure {
        let remaining = self.download.missing_bytes();
        let code = match () {
            () if !self.corrupt_peers.is_empty()
                && self.corrupt_peers.len() + self.fallbacks >= self.holders.len() =>
            {
                ErrorCode::HashMismatch
            }
            () if remaining == total
                && self.contributors.is_empty()
                && self.download.sources().next().is_none() =>
            {
                ErrorCode::NoHolder
            }
            () => ErrorCode::FilesIncomplete,
        };
        Failure::new(code)
            .with("held_bytes", total - remaining)
            .with("total_bytes", total)
    }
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
