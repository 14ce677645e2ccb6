//! Fetches the files of one asset: reserves space, gives each holder a turn, and checks the result.

mod manifest;
mod small_file;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use kreisnetz_api::FetchProgress;
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_blobs::{Blob, BlobStore, Checksums, FileSet, Purpose, WriteError};
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::clock::Clock;
use kreisnetz_home::timing::Timing;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_net::handle::{Link, NetworkHandle};
use kreisnetz_replica::derived::KnownPublisher;
use kreisnetz_replica::files::{AssetFiles, Demand, entry_changed, room_failure, write_failure};
use kreisnetz_replica::storage::StoreView;
use libp2p::PeerId;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

use super::download::{Download, Ground, Missing, TURN_MAX, TurnEnd};
use super::handles::Handles;
use super::holders::{Dials, Search, Sender, first_answer};
use super::lacking::LackingSets;
use super::listed::{assets_of, entry_name, is_current};
use super::peers::{Holder, Peers};
use super::session::{FileStream, PeerError, Streams};
use super::stored::read_verified;
use super::{run_blocking, session};

/// Minimum number of fruitless rounds before a fetch fails. Hostile holders can stretch one round
/// beyond the `fetch_timeout`.
const STALLED_ROUNDS_MIN: u32 = 3;
/// How much more a holder must report to count as still receiving the files. A false report thus
/// keeps a fetch waiting no longer than a slow holder could.
const REPORTED_STEP_BYTES: u64 = 256 * 1024;
/// Pause after a round that yielded nothing.
const RETRY_INTERVAL: Duration = Duration::from_secs(2);
/// Longest pause between two attempts to fetch files that have just been published.
const RETRY_INTERVAL_MAX: Duration = Duration::from_secs(10);
/// Interval for checking whether the publisher has been blocked during a fetch.
const BLOCKED_INTERVAL: Duration = Duration::from_secs(1);

/// The files of an asset to fetch: all of them, one, or none.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum FileSelection {
    All,
    One(String),
    /// No file, so that only the manifest is stored.
    List,
}

impl FileSelection {
    /// Selects the file at `path`, or all files if `None`.
    pub fn from_path(path: Option<String>) -> Self {
        path.map_or(Self::All, Self::One)
    }

    pub(super) fn includes(&self, file: &ManifestFile) -> bool {
        match self {
            Self::All => true,
            Self::List => false,
            Self::One(path) => file.path().as_str() == path,
        }
    }
}

/// Why files are fetched. Neither cause changes the purpose of a set that is kept already.
#[derive(Clone, Copy, Debug)]
pub(super) enum FetchCause {
    /// A user has asked for the files, so the set gets a stamp.
    Request,
    Keep(Purpose),
}

impl FetchCause {
    /// Returns the purpose with which the fetch competes for room.
    const fn purpose(self) -> Purpose {
        match self {
            Self::Request => Purpose::Unassigned,
            Self::Keep(purpose) => purpose,
        }
    }
}

#[derive(Clone, Debug)]
pub struct FetchOutcome {
    pub manifest: Manifest,
    /// Bytes downloaded by this fetch.
    pub fetched: u64,
    /// Bytes that were already stored.
    pub(crate) resumed: u64,
    /// Members whose nodes supplied data.
    pub holders: BTreeSet<PublisherId>,
}

/// Result of a dry run.
#[derive(Clone, Debug)]
pub(super) struct FetchPlan {
    pub(super) manifest: Manifest,
    /// Bytes already stored.
    pub(super) stored_bytes: u64,
    /// Members that the files could be requested from.
    pub(super) holders: BTreeSet<PublisherId>,
}

/// What the holders have sent during one download.
#[derive(Debug, Default)]
struct Senders {
    /// The members whose nodes sent valid data.
    valid: BTreeSet<PublisherId>,
    /// The nodes that sent corrupt data. They are not asked again.
    corrupt: BTreeSet<PeerId>,
    /// The most bytes that a holder of an incomplete copy has reported.
    reported_bytes: u64,
}

impl Senders {
    /// Returns the failure of a download that gives up.
    fn stall_failure(&self, search: &Search<'_>) -> Failure {
        let progress = search.progress.borrow().clone();
        if !self.corrupt.is_empty() {
            progress.failure(ErrorCode::HashMismatch, msg!("error-hash_mismatch"))
        } else if progress.done == 0 {
            search.no_holder()
        } else {
            incomplete(&progress)
        }
    }
}

fn incomplete(progress: &FetchProgress) -> Failure {
    let summary = msg!(
        "error-files_incomplete-held",
        held = Value::size(progress.done),
        total = Value::size(progress.total)
    );
    progress.failure(ErrorCode::FilesIncomplete, summary)
}

/// Downloads files into the store. It is told which ones, and does not decide how long they stay.
#[derive(Debug)]
pub struct Fetcher {
    store: Arc<BlobStore>,
    peers: Arc<Peers>,
    streams: Arc<Streams>,
    lacking: LackingSets,
    net: NetworkHandle,
    store_view: StoreView,
    clock: Clock,
    timing: Timing,
}

impl Fetcher {
    pub(super) fn new(
        handles: &Handles,
        store: Arc<BlobStore>,
        peers: Arc<Peers>,
        streams: Arc<Streams>,
        lacking: LackingSets,
    ) -> Self {
        Self {
            store,
            peers,
            streams,
            lacking,
            net: handles.net.clone(),
            store_view: handles.store_view.clone(),
            clock: handles.clock,
            timing: handles.timing,
        }
    }

    pub(super) fn search<'a>(&'a self, asset: &'a AssetFiles, dials: Dials) -> Search<'a> {
        Search::new(&self.peers, &self.streams, asset, dials)
    }

    /// Determines what a download would transfer, and from whom. Downloads only the manifest.
    pub(super) async fn plan(
        &self,
        asset: &AssetFiles,
        selection: &FileSelection,
    ) -> Result<FetchPlan, Failure> {
        let (manifest, holders) = self.locate(asset, Dials::All).await?;
        let store = self.store.clone();
        let files = manifest.clone();
        let wanted = selection.clone();
        let id = asset.id();
        let missing = spawn_blocking(move || missing(&store, &id, &files, &wanted))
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

    /// Like `fetch`, but keeps asking while the files may be on their way to a keeper. If
    /// their publisher accepts no connections, they cannot be had before they arrive there.
    pub async fn fetch_patiently(
        self: &Arc<Self>,
        asset: &AssetFiles,
        selection: &FileSelection,
        progress: &watch::Sender<FetchProgress>,
    ) -> Result<FetchOutcome, Failure> {
        // Own files with a stamp count as unsigned, and would outlast an erasure.
        let cause = if asset.entry_key.publisher == self.store_view.snapshot().own_id() {
            FetchCause::Keep(Purpose::Own)
        } else {
            FetchCause::Request
        };

        let mut search = self.search(asset, Dials::All);
        search.progress = progress.clone();

        let deadline = Instant::now() + self.spread_time_left(&asset.entry_key.publisher);
        let mut pause = RETRY_INTERVAL;
        loop {
            let result = self.fetch(&search, selection, cause).await;
            let has_no_holder = result
                .as_ref()
                .is_err_and(|failure| failure.code() == ErrorCode::NoHolder);
            if has_no_holder && self.is_past(asset).await? {
                return Err(self.only_at_publisher(asset));
            }
            let is_hopeless = search.is_refused() || self.peers.candidates().is_empty();
            if !has_no_holder || is_hopeless || Instant::now() >= deadline {
                return result;
            }
            // Without a connection, there is no keeper to wait for. Any peer counts, because the
            // catalog that names it as a member's node may still be on its way.
            let peers = self.net.peers().await.unwrap_or_default();
            if !peers
                .iter()
                .any(|peer| matches!(peer.link, Link::Connected { .. }))
            {
                return result;
            }

            let slug = &asset.entry_key.slug;
            tracing::info!(event = "files_awaited", %slug, "no keeper has the new files yet; will ask again");
            sleep(pause).await;
            pause = RETRY_INTERVAL_MAX.min(pause * 2);
        }
    }

    /// Whether `asset` is a release that no keeper fetches.
    async fn is_past(&self, asset: &AssetFiles) -> Result<bool, Failure> {
        let publisher = asset.entry_key.publisher;
        let snapshot = self.store_view.snapshot();
        let listed = spawn_blocking(move || assets_of(&snapshot, &publisher))
            .await
            .map_err(Failure::internal)?;
        let mut listed = listed.iter().flatten();
        Ok(listed.any(|(files, demand)| files.id() == asset.id() && *demand == Demand::Past))
    }

    fn only_at_publisher(&self, asset: &AssetFiles) -> Failure {
        let publisher = self
            .store_view
            .snapshot()
            .derived
            .slug_of(&asset.entry_key.publisher);
        failure!("error-no_holder-past", publisher = publisher.as_str()).hint(msg!(
            "hint-no_holder-past",
            publisher,
            ref = entry_name(&self.store_view, &asset.set())
        ))
    }

    /// Runs `fetching`, but fails as soon as the entry no longer names `set`. The holders then stop
    /// serving it.
    pub(super) async fn unless_changed<T>(
        &self,
        set: &FileSet,
        fetching: impl Future<Output = Result<T, Failure>>,
    ) -> Result<T, Failure> {
        let mut changes = self.store_view.changes();
        let changed = async {
            while self.is_still_current(set).await? {
                changes.changed().await.map_err(Failure::internal)?;
            }
            self.store_view.snapshot().require_unblocked(&set.key())?;
            Err(entry_changed(&entry_name(&self.store_view, set)))
        };
        tokio::select! {
            fetched = fetching => fetched,
            failed = changed => failed,
        }
    }

    async fn is_still_current(&self, set: &FileSet) -> Result<bool, Failure> {
        let set = set.clone();
        let snapshot = self.store_view.snapshot();
        spawn_blocking(move || is_current(&snapshot, &set))
            .await
            .map_err(Failure::internal)
    }

    /// Returns how much longer the files of a publisher's latest change may need to reach a keeper.
    fn spread_time_left(&self, publisher: &PublisherId) -> Duration {
        let derived = self.store_view.snapshot().derived;
        let known = derived.publisher(publisher);
        let Some(signed) = known.and_then(KnownPublisher::last_signed) else {
            return Duration::ZERO;
        };
        let age = Duration::from_secs(self.clock.now().since(signed));
        self.timing.spread_time.saturating_sub(age)
    }

    /// Downloads and verifies the missing parts of an asset. A retry resumes the download.
    pub(super) async fn fetch(
        self: &Arc<Self>,
        search: &Search<'_>,
        selection: &FileSelection,
        cause: FetchCause,
    ) -> Result<FetchOutcome, Failure> {
        let Search {
            asset, progress, ..
        } = search;
        let id = asset.id();
        let publisher = asset.entry_key.publisher;
        let owned = AssetFiles::clone(asset);
        run_blocking(self, move |fetcher| fetcher.admit(&owned, cause, 0)).await?;
        let (manifest, sender) = self.find_manifest(search).await?;

        let owned = AssetFiles::clone(asset);
        let files = manifest.clone();
        let wanted = selection.clone();
        let (missing, missing_bytes) = run_blocking(self, move |fetcher| {
            fetcher.prepare(&owned, &files, &wanted, cause)
        })
        .await?;

        let total = distinct_bytes(&manifest, selection);
        let resumed = total - missing_bytes;
        progress.send_modify(|progress| {
            progress.done = resumed;
            progress.total = total;
        });
        let mut download =
            Download::new(self.store.clone(), id, missing, progress, search.urgency());
        let holders = tokio::select! {
            holders = self.download(search, &mut download, sender) => holders?,
            () = self.wait_blocked(&publisher), if missing_bytes > 0 => return Err(ErrorCode::Blocked.into()),
        };

        let files = manifest.clone();
        let wanted = selection.clone();
        let set = asset.set();
        let arrived = download.checksums;
        run_blocking(self, move |fetcher| {
            fetcher.verify_checksums(&set, &files, &wanted, &arrived)
        })
        .await?;

        if *selection == FileSelection::All {
            self.lacking.remove(&id);
        }
        Ok(FetchOutcome {
            fetched: missing_bytes,
            resumed,
            holders,
            manifest,
        })
    }

    /// Records the file set and checks that there is room for it. Returns the missing files and
    /// the number of bytes to download. Blocking.
    fn prepare(
        &self,
        asset: &AssetFiles,
        manifest: &Manifest,
        selection: &FileSelection,
        cause: FetchCause,
    ) -> Result<(Vec<Missing>, u64), Failure> {
        let id = asset.id();
        let set = &asset.set();
        let store = &self.store;
        let failed = |error: WriteError| write_failure(&error);

        match cause {
            FetchCause::Request => store.request(set, manifest).map_err(failed)?,
            FetchCause::Keep(purpose) => store.keep(set, manifest, purpose).map_err(failed)?,
        }
        let missing = missing(store, &id, manifest, selection).map_err(failed)?;

        // Empty files, and those that a previous fetch received but did not finish.
        let received: Vec<Blob> = missing
            .iter()
            .filter(|file| file.bytes() == 0)
            .map(|file| file.blob)
            .collect();
        if !received.is_empty() {
            store.hold(&id, &received).map_err(failed)?;
            store.finish(&received).map_err(failed)?;
        }

        let bytes: u64 = missing.iter().map(Missing::bytes).sum();
        if bytes > 0 {
            self.admit(asset, cause, bytes)?;
        } else if cause.purpose().is_copy() {
            // An earlier release has supplied all files, so no arriving byte will evict anything.
            store.fit(&id).map_err(|error| room_failure(&error))?;
        }

        // Peers must no longer be told that there is no room.
        if cause.purpose().is_copy() {
            self.lacking.admit(id);
        }
        Ok((missing, bytes))
    }

    /// Checks that there is room for a set, of which `bytes` are known to be missing. Blocking.
    fn admit(&self, asset: &AssetFiles, cause: FetchCause, bytes: u64) -> Result<(), Failure> {
        let purpose = cause.purpose();
        let id = asset.id();
        let admitted = match self.store.get(&id) {
            // A repair takes no more room than the copy has already.
            Some(kept) if purpose.is_copy() && kept.valid.is_some() => Ok(()),
            _ if purpose.is_copy() => {
                self.store
                    .admit_copy(&asset.set(), &asset.summary, purpose, bytes)
            }
            // What is stored can be read even on a full disk.
            Some(_) if bytes == 0 => Ok(()),
            _ => self.store.check_room(purpose, bytes),
        };
        admitted.map_err(|error| room_failure(&error))
    }

    /// Gives the holders their turns until no byte is missing. Returns those that sent valid data.
    async fn download(
        &self,
        search: &Search<'_>,
        download: &mut Download<'_>,
        sender: Option<Sender>,
    ) -> Result<BTreeSet<PublisherId>, Failure> {
        let mut senders = Senders::default();
        if let Some(sender) = sender {
            self.give_turn(search, download, sender, Ground::Presumed, &mut senders)
                .await?;
            download.finish().await?;
        }

        let mut missing = download.missing_bytes();
        let mut last_progress = Instant::now();
        let mut stalled_rounds = 0;
        let mut reported_before = 0;

        while missing > 0 {
            let before = missing;
            self.download_round(search, download, &mut senders).await?;
            missing = download.missing_bytes();
            download.is_stalled = missing == before;
            if missing < before {
                last_progress = Instant::now();
                stalled_rounds = 0;
                continue;
            }

            // A keeper serves only complete files, so a large one takes a while to appear there.
            if senders.reported_bytes >= reported_before + REPORTED_STEP_BYTES {
                reported_before = senders.reported_bytes;
                last_progress = Instant::now();
            }

            stalled_rounds += 1;
            if stalled_rounds >= STALLED_ROUNDS_MIN
                && last_progress.elapsed() >= self.timing.fetch_timeout
            {
                return Err(senders.stall_failure(search));
            }
            sleep(RETRY_INTERVAL).await;
        }
        Ok(senders.valid)
    }

    /// Gives each holder at most one turn, and syncs what has arrived.
    async fn download_round(
        &self,
        search: &Search<'_>,
        download: &mut Download<'_>,
        senders: &mut Senders,
    ) -> Result<(), Failure> {
        let asset = search.asset;
        let ask = |holder: Holder| async move {
            let mut stream = search.open(&holder).await?;
            let answer = session::have(&mut stream, asset.id()).await?;
            Some((stream, search.record(&holder, answer)?))
        };

        let mut holders = search.all_holders().await;
        holders.retain(|holder| !senders.corrupt.contains(&holder.contact.peer()));

        while download.missing_bytes() > 0
            && let Some((holder, (stream, have))) = first_answer(&mut holders, ask).await
        {
            if have.bytes < asset.summary.bytes {
                senders.reported_bytes = senders.reported_bytes.max(have.bytes);
            }
            self.give_turn(
                search,
                download,
                (holder, stream),
                Ground::Reported,
                senders,
            )
            .await?;
        }
        download.finish().await
    }

    /// Receives from one holder, and notes what it has sent.
    async fn give_turn(
        &self,
        search: &Search<'_>,
        download: &mut Download<'_>,
        (holder, stream): Sender,
        ground: Ground,
        senders: &mut Senders,
    ) -> Result<(), Failure> {
        let missing = download.missing_bytes();
        let peer = holder.contact.peer();
        let error = receive(search, download, &holder, stream, ground)
            .await?
            .err();
        if error == Some(PeerError::Corrupt) {
            let county = self
                .store_view
                .snapshot()
                .derived
                .slug_of(&holder.publisher);
            tracing::warn!(event = "files_rejected", %county, %peer, "holder sent a corrupt chunk group");
            senders.corrupt.insert(peer);
        }
        if let Some(offence) = error.and_then(PeerError::offence) {
            let _ = self.net.offended(peer, offence).await;
        }

        if download.missing_bytes() < missing {
            senders.valid.insert(holder.publisher);
        }
        Ok(())
    }

    async fn wait_blocked(&self, publisher: &PublisherId) {
        while !self.store_view.snapshot().membership.is_blocked(publisher) {
            sleep(BLOCKED_INTERVAL).await;
        }
    }

    /// Verifies the SHA-256 checksums of the selected files. Blocking. A file is read again only if neither
    /// its arrival nor an earlier version of the entry has shown that its checksum is correct.
    fn verify_checksums(
        &self,
        set: &FileSet,
        manifest: &Manifest,
        selection: &FileSelection,
        arrived: &Checksums,
    ) -> Result<(), Failure> {
        let id = &set.id();
        if self.store.is_valid(id) == Some(true) {
            return Ok(());
        }

        let mut files: Vec<_> = manifest.files().iter().collect();
        files.retain(|file| selection.includes(file) && !arrived.confirms(file));
        for file in self.store.unconfirmed(set, files) {
            read_verified(&self.store, id, file)?;
        }

        if *selection == FileSelection::All {
            self.store
                .set_valid(id, true)
                .map_err(|error| write_failure(&error))?;
        }
        Ok(())
    }
}

/// Receives from `holder` until it has nothing more or its time is up. In between, it may let others
/// use the stream.
async fn receive(
    search: &Search<'_>,
    download: &mut Download<'_>,
    holder: &Holder,
    mut stream: FileStream,
    ground: Ground,
) -> Result<Result<(), PeerError>, Failure> {
    let deadline = Instant::now() + TURN_MAX;
    loop {
        let end = download.receive_from(&mut stream, ground).await?;
        if end != Ok(TurnEnd::GivesWay) || Instant::now() >= deadline {
            return Ok(end.map(drop));
        }
        drop(stream);
        stream = match search.open(holder).await {
            Some(stream) => stream,
            None => return Ok(Ok(())),
        };
    }
}

/// Returns the selected files that are not held, without duplicates.
fn missing(
    store: &BlobStore,
    id: &Digest,
    manifest: &Manifest,
    selection: &FileSelection,
) -> Result<Vec<Missing>, WriteError> {
    let mut seen = BTreeSet::new();
    let files = manifest.files().iter();
    files
        .filter(|file| selection.includes(file))
        .map(Blob::from)
        .filter(|blob| seen.insert(*blob) && !store.holds(id, blob))
        .map(|blob| {
            let gaps = store.missing_groups(id, &blob)?;
            Ok(Missing { blob, gaps })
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

#[cfg(test)]
mod tests {
    use super::{FetchProgress, incomplete};

    #[test]
    fn stalled_download_states_readable_sizes() {
        let failure = incomplete(&FetchProgress {
            done: 5_309_191,
            total: 15_312_182,
            ..FetchProgress::default()
        });
        assert_eq!(failure.to_string(), "5.4 MB of 16 MB are here and are kept");
    }
}
