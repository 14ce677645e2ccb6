//! Fetches the files of one asset by driving the download state machine.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, SystemTime};

use kreisnetz_api::FetchProgress;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{Blob, BlobStore, Reason};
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
use super::session::{Ask, Session, SessionEvent, SessionReport};
use kreisnetz_replica::files::{AssetFiles, keep_failure, write_failure};

/// Capacity of the event queue shared by all sessions.
const NEWS_MAX: usize = 256;
/// Interval for polling idle holders for new data and for discovering new holders.
const REFRESH_EVERY: Duration = Duration::from_secs(5);
/// A fetch fails after this long without a usable source.
const PATIENCE: Duration = Duration::from_secs(20);
/// A partial file is flushed to disk each time this many bytes have been received.
const FLUSH_BYTES: u64 = 64 * 1024 * 1024;
/// Completed files are synced once their total size reaches this many bytes.
const FINISH_BYTES: u64 = 64 * 1024 * 1024;
/// Completed files are synced once this many are pending.
const FINISH_FILES: usize = 64;
const SLEEP_MAX: Duration = Duration::from_secs(60);

/// The files of an asset to fetch: all of them, or one.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) enum Chosen {
    All,
    One(String),
}

impl Chosen {
    /// Selects the file at `path`, or all files if `None`.
    pub(crate) fn of(path: Option<String>) -> Self {
        path.map_or(Self::All, Self::One)
    }

    pub(super) fn takes(&self, file: &ManifestFile) -> bool {
        match self {
            Self::All => true,
            Self::One(path) => file.path().as_str() == path,
        }
    }
}

/// Result of a fetch.
#[derive(Clone, Debug)]
pub(crate) struct Fetched {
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
    pub(crate) held: u64,
    /// Members that the files could be requested from.
    pub(crate) holders: BTreeSet<PublisherId>,
}

impl Assets {
    /// Plans a fetch. Downloads only the manifest.
    pub(crate) async fn plan(
        &self,
        asset: &AssetFiles,
        chosen: &Chosen,
    ) -> Result<FetchPlan, Failure> {
        let (manifest, holders) = self.locate(asset).await?;
        let (store, files, wanted) = (self.store.clone(), manifest.clone(), chosen.clone());
        let missing = tokio::task::spawn_blocking(move || missing(&store, &files, &wanted, false))
            .await
            .map_err(Failure::internal)??;
        let bytes: u64 = missing
            .iter()
            .map(|(size, groups)| groups.bytes(*size))
            .sum();
        let distinct = distinct_bytes(&manifest, chosen);
        Ok(FetchPlan {
            held: distinct - bytes,
            manifest,
            holders: holders.into_iter().map(|holder| holder.publisher).collect(),
        })
    }

    /// Downloads, verifies and syncs the missing parts of an asset. Data received before a failure
    /// is kept, so a retry resumes.
    pub(crate) async fn fetch(
        &self,
        asset: &AssetFiles,
        chosen: &Chosen,
        reason: Reason,
        progress: &watch::Sender<FetchProgress>,
    ) -> Result<Fetched, Failure> {
        let (manifest, holders) = self.locate(asset).await?;
        let (store, files, wanted, publisher) = (
            self.store.clone(),
            manifest.clone(),
            chosen.clone(),
            asset.subject.0,
        );
        let slug = asset.subject.1.clone();
        let spare = self.spare.clone();
        let prepared = tokio::task::spawn_blocking(move || {
            if store.kept_for(&files.digest()).is_empty() {
                // The manifest is written first, and must also respect the free-space reserve.
                spare
                    .make_room(&store, 0)
                    .map_err(|error| write_failure(&error))?;
            }
            spare
                .keep(&store, publisher, &files, reason)
                .map_err(|error| keep_failure(&error))?;
            store
                .attribute(&files.digest(), publisher, &slug)
                .map_err(|error| write_failure(&error))?;
            let missing = missing(&store, &files, &wanted, true)?;
            let bytes = missing
                .iter()
                .map(|(size, groups)| groups.bytes(*size))
                .sum();
            spare
                .make_room(&store, bytes)
                .map_err(|error| write_failure(&error))?;
            Ok::<_, Failure>((missing, bytes))
        });
        let (missing, bytes) = prepared.await.map_err(Failure::internal)??;
        let resumed = distinct_bytes(&manifest, chosen) - bytes;
        progress.send_replace(FetchProgress {
            done: resumed,
            total: resumed + bytes,
            sources: 0,
        });
        let mut run = Run::new(self, asset, &manifest, missing, holders);
        run.until_complete(progress).await?;
        let (assets, files, wanted) = (self.clone(), manifest.clone(), chosen.clone());
        tokio::task::spawn_blocking(move || assets.check_sums(&files, &wanted))
            .await
            .map_err(Failure::internal)??;
        Ok(Fetched {
            fetched: bytes,
            resumed,
            holders: run.gave,
            manifest,
        })
    }

    /// Checks the SHA-256 of fetched files, which the transfer does not verify. Blocking.
    fn check_sums(&self, manifest: &Manifest, chosen: &Chosen) -> Result<(), Failure> {
        if self.store.is_valid(&manifest.digest()) == Some(true) {
            return Ok(());
        }
        for file in manifest.files().iter().filter(|file| chosen.takes(file)) {
            self.read_checked(manifest, file)?;
        }
        if *chosen == Chosen::All {
            self.store
                .set_valid(manifest, true)
                .map_err(|error| write_failure(&error))?;
        }
        Ok(())
    }
}

/// Returns the size and missing groups of every file in the manifest.
///
/// Unselected files, and duplicates of an earlier file, have no missing groups. If `settles` is
/// set, files that have all their groups are marked complete.
fn missing(
    store: &BlobStore,
    manifest: &Manifest,
    chosen: &Chosen,
    settles: bool,
) -> Result<Vec<(u64, Groups)>, Failure> {
    let mut seen = BTreeSet::new();
    let mut finish = Vec::new();
    let mut of = |blob: Blob| {
        if !seen.insert(blob) || store.is_whole(&blob) {
            return Ok(Groups::none());
        }
        let missing = blob.groups().difference(&store.held(&blob)?);
        if missing.is_empty() && settles {
            // No data is missing (e.g. an empty file), but the file is not yet marked complete.
            store.partial(&blob)?;
            finish.push(blob);
        }
        Ok(missing)
    };
    let mut of_file = |file: &ManifestFile| {
        if chosen.takes(file) {
            of(Blob::from(file))
        } else {
            Ok(Groups::none())
        }
    };
    let files = manifest
        .files()
        .iter()
        .map(|file| Ok((file.size(), of_file(file)?)))
        .collect::<Result<_, _>>();
    let files = files.map_err(|error| write_failure(&error))?;
    store
        .finish(&finish)
        .map_err(|error| write_failure(&error))?;
    Ok(files)
}

pub(super) fn distinct_bytes(manifest: &Manifest, chosen: &Chosen) -> u64 {
    manifest
        .files()
        .iter()
        .filter(|file| chosen.takes(file))
        .map(Blob::from)
        .collect::<BTreeSet<_>>()
        .iter()
        .map(Blob::size)
        .sum()
}

/// A fetch in progress.
struct Run<'a> {
    assets: &'a Assets,
    asset: &'a AssetFiles,
    blobs: Vec<Blob>,
    download: Download<PeerId>,
    holders: BTreeMap<PeerId, Holder>,
    /// How many of `holders` are fallbacks.
    fallbacks: usize,
    sessions: BTreeMap<PeerId, Session>,
    told: (mpsc::Sender<SessionReport>, mpsc::Receiver<SessionReport>),
    begun: u64,
    start: Instant,
    /// Completed files that are not yet synced.
    complete: Vec<Blob>,
    finishing: JoinSet<Result<(), Failure>>,
    /// The most recently requested large file, and the bytes received since its last flush.
    growing: Option<(Blob, u64)>,
    /// Allows only one flush at a time, so that flushes do not pile up on a slow disk.
    is_flushing: Arc<AtomicBool>,
    gave: BTreeSet<PublisherId>,
    /// Peers that sent data that failed verification.
    wrong: BTreeSet<PeerId>,
}

impl<'a> Run<'a> {
    fn new(
        assets: &'a Assets,
        asset: &'a AssetFiles,
        manifest: &Manifest,
        missing: Vec<(u64, Groups)>,
        holders: Vec<Holder>,
    ) -> Self {
        let mut run = Self {
            assets,
            asset,
            blobs: manifest.files().iter().map(Blob::from).collect(),
            download: Download::new(missing),
            holders: BTreeMap::new(),
            fallbacks: 0,
            sessions: BTreeMap::new(),
            told: mpsc::channel(NEWS_MAX),
            begun: 0,
            start: Instant::now(),
            complete: Vec::new(),
            finishing: JoinSet::new(),
            growing: None,
            is_flushing: Arc::default(),
            gave: BTreeSet::new(),
            wrong: BTreeSet::new(),
        };
        run.meet(holders);
        run
    }

    async fn until_complete(
        &mut self,
        progress: &watch::Sender<FetchProgress>,
    ) -> Result<(), Failure> {
        let mut refresh = interval(REFRESH_EVERY);
        refresh.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let (total, mut moved, mut left) = (
            progress.borrow().total,
            Instant::now(),
            self.download.missing_bytes(),
        );
        loop {
            while let Some(output) = self.download.next_output() {
                self.perform(output).await?;
            }
            if self.download.is_complete() {
                break;
            }
            if self.download.missing_bytes() < left || !self.download.is_starved() {
                (moved, left) = (Instant::now(), self.download.missing_bytes());
            } else if moved.elapsed() > PATIENCE {
                return Err(self.given_up(total));
            }
            progress.send_if_modified(|shown| {
                let now = FetchProgress {
                    done: total - left,
                    total,
                    sources: self.download.sources().count() as u64,
                };
                std::mem::replace(shown, now) != now
            });
            let deadline = self.instant(self.download.deadline());
            tokio::select! {
                Some((peer, number, news)) = self.told.1.recv() => self.news(peer, number, news)?,
                Some(finished) = self.finishing.join_next() => finished.map_err(Failure::internal)??,
                () = sleep_until(deadline) => self.feed(DownloadInput::DeadlineReached),
                _ = refresh.tick() => {
                    if self.assets.store_view.membership().is_blocked(&self.asset.subject.0) {
                        return Err(ErrorCode::Blocked.into());
                    }
                    self.meet(self.assets.holders_in_reach(self.asset).await);
                    if self.start.elapsed() >= REFRESH_EVERY && self.widen().await {
                        moved = Instant::now();
                    }
                    self.feed(DownloadInput::Refresh);
                }
            }
        }
        self.finish();
        while let Some(finished) = self.finishing.join_next().await {
            finished.map_err(Failure::internal)??;
        }
        progress.send_replace(FetchProgress {
            done: total,
            total,
            sources: self.gave.len() as u64,
        });
        Ok(())
    }

    /// Adds fallback holders if the download has no usable source. Returns whether any were added.
    async fn widen(&mut self) -> bool {
        if !self.download.is_starved() {
            return false;
        }
        let mut more = self.assets.fallbacks(self.asset).await;
        more.retain(|holder| !self.holders.contains_key(&holder.contact.peer()));
        more.truncate(HOLDERS_MAX);
        let added = more.len();
        self.fallbacks += added;
        self.meet(more);
        added > 0
    }

    fn meet(&mut self, holders: Vec<Holder>) {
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

    fn instant(&self, millis: u64) -> Instant {
        let now = Instant::now();
        let due = self
            .start
            .checked_add(Duration::from_millis(millis))
            .unwrap_or(now + SLEEP_MAX);
        due.clamp(now + Duration::from_millis(1), now + SLEEP_MAX)
    }

    fn news(&mut self, peer: PeerId, number: u64, news: SessionEvent) -> Result<(), Failure> {
        let input = match news {
            SessionEvent::NotWritten(error) => return Err(write_failure(&error)),
            SessionEvent::Happened(input) => input,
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
                self.gave
                    .extend(self.holders.get(&peer).map(|holder| holder.publisher));
                self.flush(groups.count() * GROUP_BYTES);
            }
            DownloadInput::WrongGroup { .. } => drop(self.wrong.insert(peer)),
            _ => {}
        }
        self.feed(input);
        Ok(())
    }

    async fn perform(&mut self, output: DownloadOutput<PeerId>) -> Result<(), Failure> {
        match output {
            DownloadOutput::RequestHave { peer } => {
                self.ask(peer, Ask::Have(self.asset.promised.digest))
            }
            DownloadOutput::Request {
                peer,
                request,
                file,
                groups,
            } => {
                let blob = self.blobs[file];
                if blob.size() > FLUSH_BYTES
                    && self.growing.is_none_or(|(growing, _)| growing != blob)
                {
                    self.growing = Some((blob, 0));
                }
                self.ask(
                    peer,
                    Ask::Groups {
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
                if self.complete.len() >= FINISH_FILES
                    || self.complete.iter().map(Blob::size).sum::<u64>() >= FINISH_BYTES
                {
                    self.finish();
                }
            }
        }
        Ok(())
    }

    fn ask(&mut self, peer: PeerId, ask: Ask) {
        let Some(holder) = self.holders.get(&peer) else {
            return;
        };
        let begin = || {
            self.begun += 1;
            Session::begin(
                self.begun,
                self.assets.net.clone(),
                holder.contact.clone(),
                Arc::clone(&self.assets.store),
                self.told.0.clone(),
            )
        };
        self.sessions.entry(peer).or_insert_with(begin).ask(ask);
    }

    /// Flushes a large file in the background during its download, so that the final sync is short.
    fn flush(&mut self, came: u64) {
        let Some((blob, bytes)) = &mut self.growing else {
            return;
        };
        *bytes += came;
        if *bytes >= FLUSH_BYTES && !self.is_flushing.swap(true, Ordering::Relaxed) {
            *bytes = 0;
            let (store, blob, is_flushing) = (
                Arc::clone(&self.assets.store),
                *blob,
                Arc::clone(&self.is_flushing),
            );
            self.finishing.spawn_blocking(move || {
                let flushed = store.flush(&blob).map_err(|error| write_failure(&error));
                is_flushing.store(false, Ordering::Relaxed);
                flushed
            });
        }
    }

    /// Syncs the completed files in the background.
    fn finish(&mut self) {
        let (store, complete) = (
            Arc::clone(&self.assets.store),
            std::mem::take(&mut self.complete),
        );
        if !complete.is_empty() {
            self.finishing.spawn_blocking(move || {
                store
                    .finish(&complete)
                    .map_err(|error| write_failure(&error))
            });
        }
    }

    fn given_up(&self, total: u64) -> Failure {
        let left = self.download.missing_bytes();
        let slug = match () {
            () if !self.wrong.is_empty()
                && self.wrong.len() + self.fallbacks >= self.holders.len() =>
            {
                ErrorCode::HashMismatch
            }
            () if left == total
                && self.gave.is_empty()
                && self.download.sources().next().is_none() =>
            {
                ErrorCode::NoHolder
            }
            () => ErrorCode::FilesIncomplete,
        };
        Failure::new(slug)
            .with("held_bytes", total - left)
            .with("total_bytes", total)
    }
}

/// Deletes unreferenced files and logs the result.
pub(super) fn collect(store: &BlobStore) {
    match store.collect(SystemTime::now()) {
        Ok(collected) if collected.files > 0 => {
            tracing::info!(
                event = "files_collected",
                files = collected.files,
                bytes = collected.bytes,
                "files that nobody keeps were deleted"
            );
        }
        Ok(_) => {}
        Err(error) => {
            tracing::error!(event = "files_not_collected", %error, "files that nobody keeps were not deleted")
        }
    }
}
