//! The thread that keeps the index up to date with the store.
//!
//! The thread has its own store reader. Storing and announcing never wait for it; only publish and
//! search requests do. If the index fails, it is reopened, and rebuilt if necessary, while the node
//! keeps running.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::Failure;
use kreisnetz_store::Reader;
use tokio::sync::watch;

use super::backlog::{Backlog, Work};
use super::updater::{IndexContext, IndexError, IndexUpdater, catch_panic};
use crate::derived::{Derived, MembershipView, Subject};
use crate::index::view::{IndexState, IndexView};
use kreisnetz_home::disk_space::is_full;
use kreisnetz_home::store::read_failure;
use kreisnetz_home::system::clock::Clock;

const THREAD_NAME: &str = "index";
/// Number of processed entries after which the index is committed. This limits how long searches
/// and publications have to wait.
const ENTRIES_PER_COMMIT: u64 = 65_536;
/// Initial back-off after an index failure. Doubles with each consecutive failure.
const RETRY_MIN: Duration = Duration::from_millis(250);
/// Maximum back-off.
const RETRY_MAX: Duration = Duration::from_secs(5 * 60);
/// Interval for checking whether a full disk has free space again.
const DISK_POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Minimum time between two purges of erased entries from the index files. This keeps a member from
/// overloading the index with erasures.
const PURGE_INTERVAL_MIN: Duration = Duration::from_secs(6 * 60 * 60);

/// Purge state, reset whenever the index is reopened.
#[derive(Default)]
struct Purges {
    /// The membership state at the time of the last check for blocked entries.
    checked: Option<Arc<MembershipView>>,
    last: Option<Instant>,
}

/// State of the index thread: the writer and its inputs.
#[derive(Debug)]
pub(crate) struct Indexer {
    pub folder: PathBuf,
    /// The index writer, or `None` if the index could not be opened at startup.
    pub(crate) updater: Option<IndexUpdater>,
    pub view: watch::Sender<IndexView>,
    pub(crate) backlog: Backlog,
    pub reader: Reader,
    pub derived: watch::Receiver<Arc<Derived>>,
    pub membership: watch::Receiver<Arc<MembershipView>>,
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
                    self.backlog.fail(failure);
                    on_failure();
                    return;
                }
                Err(IndexError::Index(why)) => why,
            };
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
            self.backlog.suspend(BTreeSet::new(), false);
            if !self.backlog.sleep(backoff) {
                return;
            }
            // Wait for free space: a new index would fail too, and the old one still serves
            // searches.
            while is_full(&self.folder) {
                if !self.backlog.sleep(DISK_POLL_INTERVAL) {
                    return;
                }
            }
        }
    }

    /// Indexes changes until shutdown.
    fn process_backlog(&mut self) -> Result<(), IndexError> {
        let mut updater = match self.updater.take() {
            Some(updater) => updater,
            None => self.open()?,
        };
        self.backlog
            .set_visible(updater.seen(), updater.is_complete());
        let (mut purges, mut has_more) = (Purges::default(), false);
        loop {
            if updater.uncommitted() == 0 && !has_more {
                self.purge(&mut updater, &mut purges)?;
            }
            match self.backlog.next(updater.seen()) {
                Work::Flush {
                    touched,
                    recount,
                    waiters,
                } => {
                    let result = catch_panic(|| self.flush(&mut updater, &touched, recount));
                    // The change is already signed and stored, so acknowledge it even if indexing
                    // failed.
                    waiters.into_iter().for_each(|callback| callback());
                    if result.is_err() {
                        self.backlog.suspend(touched, recount);
                    }
                    result?;
                }
                Work::Step { upto } => {
                    has_more = self.with_context(|context| updater.step(upto, context))?;
                    if !has_more || updater.uncommitted() >= ENTRIES_PER_COMMIT {
                        self.commit(&mut updater)?;
                    }
                }
                Work::Reopen(why) => return Err(IndexError::Index(why)),
                Work::Shutdown => return self.commit(&mut updater),
            }
        }
    }

    /// Purges blocked and erased entries from the index files. Blocked entries are purged
    /// immediately, and erased ones and those of former members at most every six hours.
    fn purge(&self, updater: &mut IndexUpdater, purges: &mut Purges) -> Result<(), IndexError> {
        let membership = self.membership.borrow().clone();
        let checked = purges.checked.replace(Arc::clone(&membership));
        let has_blocked = checked.is_none_or(|checked| !Arc::ptr_eq(&checked, &membership))
            && self.with_context(|context| updater.remove_blocked(context))?;
        let is_allowed = purges
            .last
            .is_none_or(|last| last.elapsed() >= PURGE_INTERVAL_MIN);
        if has_blocked || (is_allowed && updater.needs_purge()) {
            let start = Instant::now();
            updater.purge()?;
            purges.last = Some(start);
            tracing::info!(
                event = "index_purged",
                took_ms = start.elapsed().as_millis(),
                "removed entries were deleted from the files of the search index"
            );
        }
        Ok(())
    }

    /// Reopens the index after a failure, or rebuilds it after repeated failures.
    fn open(&self) -> Result<IndexUpdater, IndexError> {
        let sequence = self.reader.sequence().map_err(read_failure)?;
        let open = if self.failures > 1 {
            IndexUpdater::recreate
        } else {
            IndexUpdater::open
        };
        let is_reader = self.membership.borrow().is_reader();
        let updater = open(&self.folder, sequence, is_reader)?;
        tracing::info!(
            event = "index_opened",
            seen = updater.seen(),
            sequence,
            "reopened the search index"
        );
        self.view
            .send_replace(IndexView::new(Some(&updater), self.backlog.clone()));
        self.backlog.resume();
        Ok(updater)
    }

    fn flush(
        &mut self,
        updater: &mut IndexUpdater,
        touched: &BTreeSet<Subject>,
        recount: bool,
    ) -> Result<(), IndexError> {
        // Include a small backlog in this commit, so that the next search does not need another
        // commit.
        if let Some(upto) = self.backlog.small_batch_end() {
            self.with_context(|context| updater.step(upto, context))?;
        }
        self.with_context(|context| {
            updater.reindex_with_related(touched, context)?;
            if recount {
                updater.recount(context)
            } else {
                Ok(())
            }
        })?;
        self.commit(updater)
    }

    fn commit(&mut self, updater: &mut IndexUpdater) -> Result<(), IndexError> {
        let start = Instant::now();
        let is_written = updater.commit()?;
        self.backlog
            .set_visible(updater.seen(), updater.is_complete());
        if is_written {
            self.backlog.record_commit(start.elapsed());
            self.failures = 0;
        }
        if updater.is_complete() && self.view.borrow().state() != IndexState::Complete {
            tracing::info!(
                event = "index_complete",
                seen = updater.seen(),
                "search index rebuild complete"
            );
            self.view
                .send_replace(IndexView::new(Some(updater), self.backlog.clone()));
        }
        Ok(())
    }

    fn with_context<T>(
        &self,
        work: impl FnOnce(&IndexContext<'_>) -> Result<T, IndexError>,
    ) -> Result<T, IndexError> {
        let (derived, membership) = (
            self.derived.borrow().clone(),
            self.membership.borrow().clone(),
        );
        work(&IndexContext {
            reader: &self.reader,
            derived: &derived,
            membership: &membership,
            today: self.clock.today(),
        })
    }
}
