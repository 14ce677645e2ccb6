//! The thread that keeps the index up to date with the store.
//!
//! The thread has its own store reader. Only a search for words waits
//! for it. If the index fails, it is reopened, and rebuilt if necessary, while the node
//! keeps running.

use super::updater::Leftovers;
use crate::Snapshot;
use std::path::PathBuf;
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use tokio::sync::watch;

use super::backlog::{Backlog, Work};
use super::updater::{IndexError, IndexUpdater, catch_panic};
use crate::index::view::{IndexState, IndexView};
use kreisnetz_home::clock::Clock;
use kreisnetz_home::disk_space::is_full;

const THREAD_NAME: &str = "index";
/// Initial back-off after an index failure. Doubles with each consecutive failure.
const RETRY_MIN: Duration = Duration::from_millis(250);
/// Maximum back-off.
const RETRY_MAX: Duration = Duration::from_secs(5 * 60);
/// Interval for checking whether a full disk has free space again.
const DISK_POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Minimum time between two purges of erased entries from the index files. This keeps a member from
/// overloading the index with erasures.
const PURGE_INTERVAL_MIN: Duration = Duration::from_secs(6 * 60 * 60);

/// State of the index thread: the writer and its inputs.
#[derive(Debug)]
pub(crate) struct Indexer {
    pub folder: PathBuf,
    /// The index writer, or `None` if the index could not be opened at startup.
    pub(crate) updater: Option<IndexUpdater>,
    pub view: watch::Sender<IndexView>,
    pub(crate) backlog: Backlog,
    pub snapshots: watch::Receiver<Snapshot>,
    pub clock: Clock,
    /// Number of failures since the last successful commit.
    pub failures: u32,
}

impl Indexer {
    /// Spawns the index thread. The thread calls `on_failure` if the store becomes unreadable.
    pub(crate) fn start(
        self,
        on_failure: impl Fn() + Send + 'static,
    ) -> Result<JoinHandle<()>, Failure> {
        let log = tracing::dispatcher::get_default(Clone::clone);
        let thread = std::thread::Builder::new()
            .name(THREAD_NAME.to_owned())
            .spawn(move || tracing::dispatcher::with_default(&log, || self.run(&on_failure)));
        thread.map_err(Failure::internal)
    }

    fn run(mut self, on_failure: &impl Fn()) {
        loop {
            let why = match catch_panic(|| self.process_backlog()) {
                Ok(()) => return,
                Err(IndexError::Store(failure)) => {
                    tracing::error!(event = "index_ended", %failure, "indexer failed to read the store");
                    self.backlog.suspend(Some(failure));
                    on_failure();
                    return;
                }
                Err(IndexError::Index(why)) => why,
            };

            let backoff = self.record_failure(&why);
            if !self.wait_for_retry(backoff) {
                return;
            }
        }
    }

    /// Marks the index as unavailable. Returns how long to wait before reopening it.
    fn record_failure(&mut self, why: &str) -> Duration {
        let backoff = RETRY_MIN
            .saturating_mul(1 << self.failures.min(16))
            .min(RETRY_MAX);
        self.failures = self.failures.saturating_add(1);
        tracing::error!(
            event = "index_failed",
            why,
            retry_ms = backoff.as_millis(),
            "search index failed; the node keeps running"
        );
        self.view.send_modify(IndexView::mark_failed);
        self.backlog.suspend(None);
        backoff
    }

    /// Waits until the index may be reopened. Returns `false` on shutdown.
    fn wait_for_retry(&self, backoff: Duration) -> bool {
        if !self.backlog.sleep(backoff) {
            return false;
        }
        // Wait for free space: a new index would fail too, and the old one still serves searches.
        while is_full(&self.folder) {
            if !self.backlog.sleep(DISK_POLL_INTERVAL) {
                return false;
            }
        }
        true
    }

    /// Indexes changes until shutdown.
    fn process_backlog(&mut self) -> Result<(), IndexError> {
        let (mut compared, mut updater) = match self.updater.take() {
            Some(updater) => (0, updater),
            None => (self.backlog.recorded(), self.open()?),
        };
        let mut purges = PurgeSchedule::default();

        loop {
            let is_busy = updater.pending() > 0 || !updater.is_complete();
            match self.backlog.next(compared, is_busy) {
                Work::Compare(upto) => {
                    self.with_snapshot(|snapshot| updater.compare(snapshot))?;
                    compared = upto;
                }
                Work::Step => {}
                Work::Reopen(why) => return Err(IndexError::Index(why)),
                Work::Shutdown { is_indexed } => {
                    // New words can wait for the next search, but erased ones must go now.
                    if !is_indexed {
                        self.with_snapshot(|snapshot| updater.compare(snapshot))?;
                    }
                    return updater.purge_erased();
                }
            }

            let has_more = self.with_snapshot(|snapshot| updater.step(snapshot))?;
            if !has_more {
                self.finish_run(&mut updater, compared, &mut purges)?;
            }
        }
    }

    /// Announces that the first `compared` changes are searchable, and tidies up the index files.
    fn finish_run(
        &mut self,
        updater: &mut IndexUpdater,
        compared: u64,
        purges: &mut PurgeSchedule,
    ) -> Result<(), IndexError> {
        if self.view.borrow().state() != IndexState::Complete {
            tracing::info!(event = "index_complete", "search index rebuild complete");
            self.view
                .send_replace(IndexView::new(Some(&*updater), self.backlog.clone()));
        }
        self.backlog.set_indexed(compared);

        purges.purge_if_due(updater, self.clock.today())?;
        if updater.finish()? {
            self.failures = 0;
        }
        Ok(())
    }

    /// Reopens the index after a failure, or rebuilds it after repeated failures.
    fn open(&self) -> Result<IndexUpdater, IndexError> {
        let open = if self.failures > 1 {
            IndexUpdater::recreate
        } else {
            IndexUpdater::open
        };
        let mut updater = open(&self.folder)?;
        self.with_snapshot(|snapshot| updater.compare(snapshot))?;
        tracing::info!(
            event = "index_opened",
            entries = updater.pending(),
            "reopened the search index"
        );
        self.view
            .send_replace(IndexView::new(Some(&updater), self.backlog.clone()));
        self.backlog.resume();
        Ok(updater)
    }

    fn with_snapshot<T>(
        &self,
        work: impl FnOnce(&Snapshot) -> Result<T, IndexError>,
    ) -> Result<T, IndexError> {
        let snapshot = self.snapshots.borrow().clone();
        work(&snapshot)
    }
}

/// Decides when the words of removed entries are deleted from the index files.
#[derive(Default)]
struct PurgeSchedule {
    /// When erased entries last caused a purge.
    erased_at: Option<Instant>,
    checked_on: Option<Date>,
}

impl PurgeSchedule {
    /// Purges blocked entries immediately, erased ones at most every six hours, and all others when
    /// a day begins.
    fn purge_if_due(&mut self, updater: &mut IndexUpdater, today: Date) -> Result<(), IndexError> {
        let is_new_day = self.checked_on != Some(today);
        self.checked_on = Some(today);

        let start = Instant::now();
        let has_interval_passed = self
            .erased_at
            .is_none_or(|last| start - last >= PURGE_INTERVAL_MIN);
        let is_due = match updater.leftovers() {
            Leftovers::None => false,
            Leftovers::Erased if has_interval_passed => {
                self.erased_at = Some(start);
                true
            }
            Leftovers::Erased | Leftovers::Replaced => is_new_day,
            Leftovers::Blocked => true,
        };

        if is_due {
            updater.purge()?;
            tracing::info!(
                event = "index_purged",
                took_ms = start.elapsed().as_millis(),
                "removed entries were deleted from the files of the search index"
            );
        }
        Ok(())
    }
}
