//! Keeps re-encoded copies of the logos and screenshots of all entries, and the README of software
//! that has no description.
//!
//! Only these files are fetched, and original pictures are not stored. Page requests never start a
//! fetch, so they do not wait, and neither holders nor visitors learn which entries the staff read.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{Cursor, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::BlobStore;
use kreisnetz_catalog::{Rank, Ranked};
use kreisnetz_entries::manifest::{IMAGE_BYTES_MAX, ManifestFile};
use kreisnetz_entries::path::SafePath;
use kreisnetz_entries::{EntryKey, readme};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::clock::Clock;
use kreisnetz_home::{FOLDER_MODE, PLAIN_MODE, create_folder, io_failure, replace};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_pictures::Encoded;
use kreisnetz_query::{
    GALLERY_FILE, Gallery, MANIFEST_FILE, Picture, PictureSource, QueryView, README_FILE,
};
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::files::{AssetFiles, write_failure};
use kreisnetz_replica::storage::{StoreView, throttle};
use tokio::sync::{Mutex, watch};
use tokio::time::{Instant, sleep, timeout, timeout_at};

use super::fetch::Fetcher;
use super::handles::Handles;
use super::holders::Dials;
use crate::conversion::{Role, convert};

/// Maximum number of screenshots per entry.
const SCREENSHOTS_MAX: usize = 6;
/// Maximum number of unusable picture files that are listed for one entry.
const SKIPPED_MAX: usize = 3;
/// Approximate disk quota for pictures, per remote publisher.
const PUBLISHER_BYTES_MAX: u64 = 32 << 20;
const TOTAL_BYTES_MAX: u64 = 1 << 30;
/// Minimum number of bytes charged against the quotas for one entry's pictures. With this minimum,
/// the quotas also limit the number of entries and download attempts.
const CHARGE_BYTES_MIN: u64 = 64 << 10;
/// Maximum number of entries with pictures that fit into the quota of a remote publisher.
const PUBLISHER_ENTRIES_MAX: usize = (PUBLISHER_BYTES_MAX / CHARGE_BYTES_MIN) as usize;
/// Maximum average download rate for one publisher's pictures.
///
/// It applies after an initial burst of [`PUBLISHER_BYTES_MAX`]. Without it, a member could keep
/// every node busy by changing its pictures.
const BYTES_PER_SECOND: u64 = 1024;
/// Approximate size of one file's record in a manifest.
const MANIFEST_RECORD_BYTES: u64 = 200;

const ENTRY_TIMEOUT: Duration = Duration::from_secs(120);
/// Maximum delay before a failed download is retried.
const RETRY_MAX: Duration = Duration::from_secs(600);
/// Minimum interval between two scans of the changed catalogs.
const SCAN_INTERVAL_MIN: Duration = Duration::from_millis(200);
/// Delay before a failed scan is repeated.
const SCAN_RETRY: Duration = Duration::from_secs(60);

/// The converted pictures on disk, and the downloads that are still to do.
#[derive(Debug)]
pub struct PictureCache {
    fetcher: Arc<Fetcher>,
    /// Only says whether the disk has room.
    store: Arc<BlobStore>,
    store_view: StoreView,
    clock: Clock,
    state: Arc<Mutex<State>>,
    /// Whether the node serves web pages.
    serves_pages: watch::Sender<bool>,
    /// Wakes the workers after a scan.
    scanned: watch::Sender<()>,
    /// A copy of [`State::error`], which can be read during a scan.
    error: watch::Sender<Option<String>>,
}

#[derive(Debug, Default)]
struct State {
    /// The size of each stored picture folder. `None` until the disk has been read.
    stored: Option<BTreeMap<Digest, u64>>,
    queues: BTreeMap<PublisherId, Queue>,
    /// The most recent error during the last scan, if any.
    scan_error: Option<Failure>,
}

/// The download state for the pictures of one member.
#[derive(Debug)]
struct Queue {
    /// The catalog and charter versions from which `sources` was read.
    read_at: Option<(Rank, Digest)>,
    sources: Vec<PictureSource>,
    /// Time of the next attempt. `None` while a worker is busy with this member.
    due: Option<Instant>,
    /// Consecutive failures.
    failures: u32,
    /// The error of the last attempt to write pictures to disk.
    write_error: Option<Failure>,
    /// Round-robin position among the entries with missing pictures. It advances after a failure,
    /// so that one entry cannot block the others.
    turn: usize,
    /// Rate limiter state: the time at which all downloads so far would finish at the allowed rate.
    paid_until: Instant,
}

/// A [`Gallery`] with the content of its files, by name.
#[derive(Default)]
struct Converted {
    gallery: Gallery,
    files: Vec<(String, Vec<u8>)>,
}

impl Converted {
    /// Adds a picture, whose original is at or below `declared_path`.
    fn add(&mut self, role: Role, declared_path: &SafePath, encoded: Encoded) {
        let digest = Digest::of(&encoded.bytes).to_string();
        let picture = Picture {
            name: format!("{digest:.16}.{}", encoded.extension),
            declared_path: declared_path.to_string(),
            width: encoded.width,
            height: encoded.height,
        };

        self.files.push((picture.name.clone(), encoded.bytes));
        match role {
            Role::Logo => self.gallery.logo = Some(picture),
            Role::Screenshot => self.gallery.screenshots.push(picture),
        }
    }

    /// Lists `file` as unusable.
    fn skip(&mut self, file: &ManifestFile) {
        if self.gallery.skipped.len() < SKIPPED_MAX {
            self.gallery.skipped.push(file.path().to_string());
        }
    }
}

impl PictureCache {
    pub(super) fn new(handles: &Handles, store: Arc<BlobStore>, fetcher: Arc<Fetcher>) -> Self {
        Self {
            fetcher,
            store,
            store_view: handles.store_view.clone(),
            clock: handles.clock,
            state: Arc::default(),
            serves_pages: watch::Sender::default(),
            scanned: watch::Sender::default(),
            error: watch::Sender::default(),
        }
    }

    /// Keeps the stored pictures in sync with the catalogs. Nothing is downloaded until
    /// [`Self::enable_downloads`] is called.
    pub async fn run(self: Arc<Self>) {
        // Our own pictures have their own worker, so that they never wait for a peer.
        let own = self.work(true);
        let first = self.work(false);
        let second = self.work(false);
        tokio::join!(self.scan(), own, first, second);
    }

    /// Call this if the node serves web pages.
    pub fn enable_downloads(&self) {
        self.serves_pages.send_replace(true);
    }

    /// Converts the pictures of our own entries now. An exported site needs them even if the node serves no pages.
    pub async fn keep_own(&self) {
        self.update(|state, view| state.scan(view, true)).await;
        let own = self.store_view.snapshot().own_id();
        loop {
            let next = self.state.lock().await.take_next(own, true);
            let Ok(source) = next else {
                return;
            };
            self.keep(source, true).await;
        }
    }

    /// Returns the current error, if any. Reported by `status`.
    pub fn error(&self) -> Option<String> {
        self.error.borrow().clone()
    }

    /// Runs `change` on a blocking thread.
    async fn update<T: Send + 'static>(
        &self,
        change: impl FnOnce(&mut State, &QueryView) -> T + Send + 'static,
    ) -> Option<T> {
        let mut state = Arc::clone(&self.state).lock_owned().await;
        let view = QueryView::from_node(&self.store_view, self.clock.now());
        let error = self.error.clone();
        let changed = spawn_blocking(move || {
            let result = change(&mut state, &view);
            error.send_replace(state.error().map(Failure::to_string));
            result
        });
        changed.await.ok()
    }

    async fn scan(&self) {
        let mut pages = self.serves_pages.subscribe();
        let mut changes = self.store_view.changes();
        loop {
            let start = Instant::now();
            let serves_pages = *pages.borrow_and_update();
            self.update(move |state, view| state.scan(view, serves_pages))
                .await;
            let has_failed = self.state.lock().await.scan_error.is_some();
            self.scanned.send_replace(());

            sleep(throttle::pause_after(start.elapsed(), SCAN_INTERVAL_MIN)).await;
            tokio::select! {
                Ok(()) = changes.changed() => {}
                Ok(()) = pages.changed() => {}
                () = sleep(SCAN_RETRY), if has_failed => {}
                else => return,
            }
        }
    }

    async fn work(&self, is_own: bool) {
        let mut scanned = self.scanned.subscribe();
        let mut pages = self.serves_pages.subscribe();
        let _ = pages.wait_for(|serves_pages| *serves_pages).await.map(drop);

        loop {
            let own = self.store_view.snapshot().own_id();
            let next = self.state.lock().await.take_next(own, is_own);
            match next {
                Ok(source) => self.keep(source, is_own).await,
                Err(due) => {
                    let _ = timeout_at(due, scanned.changed()).await;
                }
            }
        }
    }

    /// Fetches, converts and stores the pictures of an entry, and schedules its publisher's next turn.
    async fn keep(&self, source: PictureSource, is_own: bool) {
        let EntryKey { publisher, slug } = source.entry_key.clone();
        let sets = source.pictures.iter().chain(&source.readme);
        let mut received = sets
            .map(|set| set.summary.files * MANIFEST_RECORD_BYTES)
            .sum();
        let converting = Box::pin(convert_pictures(&self.fetcher, &source, &mut received));
        let result = match timeout(ENTRY_TIMEOUT, converting).await {
            Ok(Ok(converted)) => self.store(source, converted).await,
            Ok(Err(failure)) => Err(failure),
            Err(_) => Err(ErrorCode::FilesIncomplete.into()),
        };
        if let Err(failure) = &result {
            tracing::info!(event = "pictures_not_kept", %publisher, %slug, %failure, "failed to fetch pictures; will retry");
        }

        let charge = if is_own {
            0
        } else {
            received.max(CHARGE_BYTES_MIN)
        };
        if let Some(queue) = self.state.lock().await.queues.get_mut(&publisher) {
            queue.reschedule(result.is_ok(), charge, Instant::now());
        }
    }

    /// Writes the pictures of an entry, and records a write error in its publisher's queue.
    async fn store(&self, source: PictureSource, converted: Converted) -> Result<(), Failure> {
        let publisher = source.entry_key.publisher;
        let store = Arc::clone(&self.store);
        let updated = self.update(move |state, view| {
            let stored = state.store(&store, &view.pictures_folder(), &source, &converted);
            if let Some(queue) = state.queues.get_mut(&publisher) {
                queue.write_error = stored.clone().err();
            }
            stored
        });
        updated.await.unwrap_or(Err(ErrorCode::Internal.into()))
    }
}

impl Queue {
    fn new(now: Instant) -> Self {
        Self {
            read_at: None,
            sources: Vec::new(),
            due: Some(now),
            failures: 0,
            write_error: None,
            turn: 0,
            paid_until: now,
        }
    }

    /// Returns how long the rate limit delays the next download.
    fn rate_delay(&self, now: Instant) -> Duration {
        let burst = Duration::from_secs(PUBLISHER_BYTES_MAX / BYTES_PER_SECOND);
        self.paid_until.duration_since(now).saturating_sub(burst)
    }

    /// Replaces the sources after a change of the catalog, and ends the back-off.
    fn restart(
        &mut self,
        sources: Vec<PictureSource>,
        stored: &BTreeMap<Digest, u64>,
        now: Instant,
    ) {
        if sources
            .iter()
            .all(|source| stored.contains_key(&source.key))
        {
            self.write_error = None;
        }
        self.sources = sources;
        self.failures = 0;
        if self.due.is_some() {
            self.due = Some(now + self.rate_delay(now));
        }
    }

    fn reschedule(&mut self, has_succeeded: bool, bytes: u64, now: Instant) {
        self.paid_until = self.paid_until.max(now) + Duration::from_secs(bytes / BYTES_PER_SECOND);
        let backoff = if has_succeeded {
            self.failures = 0;
            Duration::ZERO
        } else {
            self.turn += 1;
            self.failures = self.failures.saturating_add(1);
            RETRY_MAX.min(Duration::from_secs(2_u64.saturating_pow(self.failures - 1)))
        };
        self.due = Some(now + backoff.max(self.rate_delay(now)));
    }
}

impl State {
    /// Returns a scan or write error, if any. Invalid or unavailable pictures do not count as
    /// errors.
    fn error(&self) -> Option<&Failure> {
        let mut writes = self
            .queues
            .values()
            .filter_map(|queue| queue.write_error.as_ref());
        self.scan_error.as_ref().or_else(|| writes.next())
    }

    /// Rereads the catalogs that have changed, and deletes the folders that no entry needs.
    fn scan(&mut self, view: &QueryView, serves_pages: bool) {
        let Snapshot {
            derived,
            membership,
            ..
        } = &**view;
        let now = Instant::now();
        let folder = view.pictures_folder();

        let stored = self.stored.get_or_insert_with(|| read_folders(&folder));
        self.scan_error = None;
        if stored.is_empty() && !serves_pages {
            return;
        }

        self.queues.retain(|id, _| membership.is_member_or_own(id));
        let members = derived.publishers.keys();
        for id in members.filter(|id| membership.is_member_or_own(id)) {
            let read_at = derived
                .head(id)
                .map(|head| (head.rank(), membership.charter.digest()));
            let queue = self.queues.entry(*id).or_insert_with(|| Queue::new(now));
            if queue.read_at == read_at {
                continue;
            }

            match view.picture_sources(*id) {
                Ok(mut sources) => {
                    if *id != membership.own {
                        sources.truncate(PUBLISHER_ENTRIES_MAX);
                    }
                    queue.read_at = read_at;
                    queue.restart(sources, stored, now);
                }
                Err(failure) => {
                    tracing::warn!(publisher = %id, %failure, "failed to list pictures");
                    self.scan_error = Some(failure);
                }
            }
        }

        self.remove_unneeded(&folder);
    }

    /// Deletes the picture folders in `parent` that no entry needs.
    fn remove_unneeded(&mut self, parent: &Path) {
        let Some(stored) = &mut self.stored else {
            return;
        };
        let sources = self.queues.values().flat_map(|queue| &queue.sources);
        let needed: BTreeSet<Digest> = sources.map(|source| source.key).collect();

        // A folder that cannot be deleted stays listed, so the next scan tries again.
        stored.retain(|key, _| {
            if needed.contains(key) {
                return true;
            }
            match remove(&parent.join(key.to_string())) {
                Ok(()) => false,
                Err(failure) => {
                    self.scan_error = Some(failure);
                    true
                }
            }
        });
    }

    /// Returns the next entry whose pictures should be downloaded. If none is due, `Err` holds the
    /// time to try again.
    fn take_next(&mut self, own: PublisherId, is_own: bool) -> Result<PictureSource, Instant> {
        let now = Instant::now();
        let idle = now + RETRY_MAX;
        let stored = self.stored.as_ref().ok_or(idle)?;
        let is_full = stored.values().sum::<u64>() >= TOTAL_BYTES_MAX;

        let waiting = self.queues.iter_mut().filter(|(id, queue)| {
            let sizes = queue.sources.iter().map(|source| stored.get(&source.key));
            let has_space = !is_full && sizes.clone().flatten().sum::<u64>() < PUBLISHER_BYTES_MAX;
            (**id == own) == is_own
                && (is_own || has_space)
                && sizes.clone().any(|size| size.is_none())
        });
        let scheduled = waiting.filter_map(|(_, queue)| Some((queue.due?, queue)));
        let (due, queue) = scheduled.min_by_key(|(due, _)| *due).ok_or(idle)?;
        if due > now {
            return Err(due);
        }

        let missing: Vec<_> = queue
            .sources
            .iter()
            .filter(|source| !stored.contains_key(&source.key))
            .collect();
        queue.due = None;
        Ok(missing[queue.turn % missing.len()].clone())
    }

    /// Writes the pictures of an entry, unless it was removed in the meantime.
    fn store(
        &mut self,
        store: &BlobStore,
        parent: &Path,
        source: &PictureSource,
        Converted { gallery, files }: &Converted,
    ) -> Result<(), Failure> {
        let queue = self.queues.get(&source.entry_key.publisher);
        if !queue.is_some_and(|queue| queue.sources.iter().any(|other| other.key == source.key)) {
            return Ok(());
        }

        let bytes = files.iter().map(|(_, bytes)| bytes.len() as u64).sum();
        store
            .require_free_space(bytes)
            .map_err(|error| write_failure(&error))?;

        let json = serde_json::to_vec(gallery).map_err(Failure::internal)?;
        let folder = parent.join(source.key.to_string());
        let write = || {
            create_folder(parent, FOLDER_MODE)?;
            create_folder(&folder, FOLDER_MODE)?;
            for (name, bytes) in files {
                replace(&folder.join(name), PLAIN_MODE, bytes)?;
            }
            replace(&folder.join(GALLERY_FILE), PLAIN_MODE, &json)
        };
        write().inspect_err(|_| _ = remove(&folder))?;

        let stored = self.stored.get_or_insert_default();
        stored.insert(source.key, CHARGE_BYTES_MIN.max(bytes));
        Ok(())
    }
}

/// Returns the size of each picture folder in `parent`. Deletes incomplete folders.
fn read_folders(parent: &Path) -> BTreeMap<Digest, u64> {
    let list = |folder: &Path| fs::read_dir(folder).into_iter().flatten().flatten();
    let read = |folder: PathBuf| {
        let key = folder.file_name()?.to_str()?.parse().ok()?;
        if !folder.join(GALLERY_FILE).is_file() {
            let _ = remove(&folder);
            return None;
        }
        let sizes = list(&folder).filter_map(|file| Some(file.metadata().ok()?.len()));
        Some((key, CHARGE_BYTES_MIN.max(sizes.sum())))
    };
    list(parent)
        .map(|folder| folder.path())
        .filter_map(read)
        .collect()
}

fn remove(folder: &Path) -> Result<(), Failure> {
    // A crash must not leave a gallery that lists missing files.
    let _ = fs::remove_file(folder.join(GALLERY_FILE));
    match fs::remove_dir_all(folder) {
        Err(error) if error.kind() != ErrorKind::NotFound => {
            tracing::error!(event = "files_not_collected", %error, "failed to delete pictures");
            Err(io_failure(folder, &error))
        }
        _ => Ok(()),
    }
}

/// Fetches and converts the pictures of an entry, and fetches its README. Adds their size before
/// conversion to `received`.
async fn convert_pictures(
    fetcher: &Fetcher,
    source: &PictureSource,
    received: &mut u64,
) -> Result<Converted, Failure> {
    let mut converted = match &source.pictures {
        Some(files) => convert_set(fetcher, files, &source.paths, received).await?,
        None => Converted::default(),
    };
    let Some(files) = &source.readme else {
        return Ok(converted);
    };

    let (manifest, mut holders) = fetcher.locate(files, Dials::Few).await?;
    if let Some(file) = readme::shown(&manifest) {
        *received += file.size();
        let bytes = fetcher.small_file(files.id(), file, &mut holders).await?;
        converted
            .files
            .push((MANIFEST_FILE.to_owned(), manifest.encode()));
        converted.files.push((README_FILE.to_owned(), bytes));
    }
    Ok(converted)
}

async fn convert_set(
    fetcher: &Fetcher,
    files: &AssetFiles,
    paths: &[(Role, SafePath)],
    received: &mut u64,
) -> Result<Converted, Failure> {
    let (manifest, mut holders) = fetcher.locate(files, Dials::Few).await?;

    let mut converted = Converted::default();
    let mut logos_left = 1;
    let mut screenshots_left = SCREENSHOTS_MAX;
    for (role, path) in paths {
        let left = match role {
            Role::Logo => &mut logos_left,
            Role::Screenshot => &mut screenshots_left,
        };
        for file in manifest.files() {
            if *left == 0 || !file.path().is_within(path) {
                continue;
            }
            if !may_be_picture(file) {
                converted.skip(file);
                continue;
            }

            *left -= 1;
            *received += file.size();
            let bytes = fetcher.small_file(files.id(), file, &mut holders).await?;
            match convert_verified(file, bytes, *role).await {
                Some(encoded) => converted.add(*role, path, encoded),
                None => converted.skip(file),
            }
        }
    }

    Ok(converted)
}

/// Converts the content of `file`. Returns `None` if its SHA-256 is wrong or it is no valid picture.
async fn convert_verified(file: &ManifestFile, bytes: Vec<u8>, role: Role) -> Option<Encoded> {
    if Digest::of(&bytes).as_bytes() != file.sha256() {
        return None;
    }
    convert(Cursor::new(bytes), role).await
}

/// Whether the file's extension and size are acceptable for a picture.
fn may_be_picture(file: &ManifestFile) -> bool {
    let path = file.path().folded();
    (1..=IMAGE_BYTES_MAX).contains(&file.size())
        && [".png", ".jpg", ".jpeg"]
            .iter()
            .any(|end| path.ends_with(end))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn id(number: u8) -> PublisherId {
        PublisherId::from_bytes([number; 32])
    }

    /// Returns a state in which each member has two entries with missing pictures.
    fn state(members: &[u8]) -> State {
        let queue = |member: u8| {
            let source = |number: u8| PictureSource {
                key: Digest::of(&[member, number]),
                entry_key: EntryKey::new(id(member), "kuubu".parse().unwrap()),
                pictures: None,
                paths: Vec::new(),
                readme: None,
            };
            Queue {
                sources: vec![source(0), source(1)],
                ..Queue::new(Instant::now())
            }
        };
        State {
            stored: Some(BTreeMap::new()),
            queues: members
                .iter()
                .map(|member| (id(*member), queue(*member)))
                .collect(),
            scan_error: None,
        }
    }

    #[test]
    fn only_one_download_runs_per_member() {
        let mut state = state(&[1, 2]);
        let mut next = || state.take_next(id(0), false).ok();
        let members = [next(), next(), next()].map(|source| Some(source?.entry_key.publisher));
        assert_eq!(members, [Some(id(1)), Some(id(2)), None]);
    }

    #[test]
    fn own_pictures_are_exempt_from_quota() {
        let mut state = state(&[0, 1, 2]);
        let full = [0, 1].map(|member| (Digest::of(&[member, 0]), PUBLISHER_BYTES_MAX));
        state.stored = Some(full.into());
        let next = state.take_next(id(0), false).unwrap();
        assert_eq!(next.entry_key.publisher, id(2));
        assert!(state.take_next(id(0), false).is_err());
        assert!(state.take_next(id(0), true).is_ok());
    }

    #[test]
    fn downloads_slow_down_after_a_burst() {
        let now = Instant::now();
        let mut queue = Queue::new(now);
        queue.reschedule(true, PUBLISHER_BYTES_MAX, now);
        assert_eq!(queue.due, Some(now));
        queue.reschedule(true, 60 * BYTES_PER_SECOND, now);
        assert_eq!(queue.due, Some(now + Duration::from_secs(60)));
    }
}
