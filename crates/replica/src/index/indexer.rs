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
use super::indexing::{Indexing, IndexingError, Round, guarded};
use crate::derived::{Derived, MembershipView, Subject};
use crate::index::view::{IndexState, IndexView};
use kreisnetz_home::disk_space::is_full;
use kreisnetz_home::store::read_failure;
use kreisnetz_home::system::clock::Clock;

const THREAD: &str = "index";
/// Number of processed entries after which the index commits even if more are pending. This makes
/// progress visible early and bounds the commit that a concurrent publish has to wait for.
const ENTRIES_PER_COMMIT: u64 = 8_192;
/// Initial back-off after an index failure. Doubles with each consecutive failure.
const RETRY_MIN: Duration = Duration::from_millis(250);
/// Maximum back-off.
const RETRY_MAX: Duration = Duration::from_secs(5 * 60);
/// Interval for checking whether a full disk has free space again.
const ROOM_LOOK_EVERY: Duration = Duration::from_secs(5);

/// Minimum interval between purges caused by withdrawals, so that a member cannot keep the index
/// busy. The daily recount ensures that a deferred purge eventually runs.
const PURGE_EVERY: Duration = Duration::from_secs(24 * 60 * 60);

/// Purge state, reset whenever the index is reopened.
#[derive(Default)]
struct Purges {
    /// The membership view whose blocked entries have already been removed from disk.
    checked: Option<Arc<MembershipView>>,
    last: Option<Instant>,
}

/// State of the index thread: the writer and its inputs.
#[derive(Debug)]
pub(crate) struct Indexer {
    pub folder: PathBuf,
    /// `None` if the index could not be opened at startup.
    pub(crate) indexing: Option<Indexing>,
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
    /// Spawns the thread. It runs until the backlog signals shutdown or the store becomes
    /// unreadable. In the latter case it calls `tell` to notify the storage thread.
    pub(crate) fn start(self, tell: impl Fn() + Send + 'static) -> Result<JoinHandle<()>, Failure> {
        let thread = std::thread::Builder::new()
            .name(THREAD.to_owned())
            .spawn(move || self.run(&tell));
        thread.map_err(Failure::internal)
    }

    fn run(mut self, tell: &impl Fn()) {
        loop {
            let why = match guarded(|| self.follow()) {
                Ok(()) => return,
                Err(IndexingError::Store(failure)) => {
                    tracing::error!(event = "index_ended", %failure, "the index cannot read the store");
                    self.backlog.fail(failure);
                    tell();
                    return;
                }
                Err(IndexingError::Index(why)) => why,
            };
            let wait = RETRY_MIN
                .saturating_mul(1 << self.failures.min(16))
                .min(RETRY_MAX);
            self.failures = self.failures.saturating_add(1);
            tracing::error!(
                event = "index_failed",
                why,
                retry_ms = wait.as_millis(),
                "the search index failed; everything else goes on"
            );
            self.view.send_modify(IndexView::fail);
            self.backlog.suspend(BTreeSet::new(), false);
            if !self.backlog.rest(wait) {
                return;
            }
            // Wait for free space: a new index would fail too, and the old one still serves
            // searches.
            while is_full(&self.folder) {
                if !self.backlog.rest(ROOM_LOOK_EVERY) {
                    return;
                }
            }
        }
    }

    /// Indexes changes until shutdown.
    fn follow(&mut self) -> Result<(), IndexingError> {
        let mut indexing = match self.indexing.take() {
            Some(indexing) => indexing,
            None => self.open()?,
        };
        self.backlog.shows(indexing.seen(), indexing.is_complete());
        let mut purges = Purges::default();
        loop {
            if indexing.uncommitted() == 0 {
                self.purge(&mut indexing, &mut purges)?;
            }
            match self.backlog.next(indexing.seen()) {
                Work::Now {
                    touched,
                    recount,
                    answers,
                } => {
                    let done = guarded(|| self.look_at_all(&mut indexing, &touched, recount));
                    // The change is already signed and stored, so acknowledge it even if indexing
                    // failed.
                    answers.into_iter().for_each(|answer| answer());
                    if done.is_err() {
                        self.backlog.suspend(touched, recount);
                    }
                    done?;
                }
                Work::Step { upto } => {
                    let is_more = self.round(|round| indexing.step(upto, round))?;
                    if !is_more || indexing.uncommitted() >= ENTRIES_PER_COMMIT {
                        self.commit(&mut indexing)?;
                    }
                }
                Work::Reopen(why) => return Err(IndexingError::Index(why)),
                Work::End => return self.commit(&mut indexing),
            }
        }
    }

    /// Purges blocked entries from disk immediately. Purges for erased entries are rate-limited.
    fn purge(&self, indexing: &mut Indexing, purges: &mut Purges) -> Result<(), IndexingError> {
        let membership = self.membership.borrow().clone();
        let checked = purges.checked.replace(Arc::clone(&membership));
        let has_blocked = checked.is_none_or(|checked| !Arc::ptr_eq(&checked, &membership))
            && self.round(|round| indexing.remove_blocked(round))?;
        let is_allowed = purges.last.is_none_or(|last| last.elapsed() >= PURGE_EVERY);
        if has_blocked || (is_allowed && indexing.needs_purge()) {
            let began = Instant::now();
            indexing.purge()?;
            purges.last = Some(began);
            tracing::info!(
                event = "index_purged",
                took_ms = began.elapsed().as_millis(),
                "removed entries were deleted from the files of the search index"
            );
        }
        Ok(())
    }

    /// Reopens the index after a failure. A single failure may be transient, but after a second one
    /// without a commit in between, the index is rebuilt.
    fn open(&self) -> Result<Indexing, IndexingError> {
        let sequence = self.reader.sequence().map_err(read_failure)?;
        let open = if self.failures > 1 {
            Indexing::begin
        } else {
            Indexing::open
        };
        let indexing = open(&self.folder, sequence)?;
        tracing::info!(
            event = "index_opened",
            seen = indexing.seen(),
            sequence,
            "there is a search index again"
        );
        self.view
            .send_replace(IndexView::new(Some(&indexing), self.backlog.clone()));
        self.backlog.resume();
        Ok(indexing)
    }

    fn look_at_all(
        &mut self,
        indexing: &mut Indexing,
        touched: &BTreeSet<Subject>,
        recount: bool,
    ) -> Result<(), IndexingError> {
        // Include a small backlog in this commit, so that the next search does not need another
        // one.
        if let Some(upto) = self.backlog.few_upto() {
            self.round(|round| indexing.step(upto, round))?;
        }
        self.round(|round| {
            for subject in touched {
                indexing.look_at(subject, round)?;
            }
            if recount {
                indexing.recount(round)
            } else {
                Ok(())
            }
        })?;
        self.commit(indexing)
    }

    fn commit(&mut self, indexing: &mut Indexing) -> Result<(), IndexingError> {
        let began = Instant::now();
        let is_written = indexing.commit()?;
        self.backlog.shows(indexing.seen(), indexing.is_complete());
        if is_written {
            self.backlog.committed(began.elapsed());
            self.failures = 0;
        }
        if indexing.is_complete() && self.view.borrow().state() != IndexState::Complete {
            tracing::info!(
                event = "index_complete",
                seen = indexing.seen(),
                "the new search index holds everything"
            );
            self.view
                .send_replace(IndexView::new(Some(indexing), self.backlog.clone()));
        }
        Ok(())
    }

    fn round<T>(
        &self,
        work: impl FnOnce(&Round<'_>) -> Result<T, IndexingError>,
    ) -> Result<T, IndexingError> {
        let (derived, membership) = (
            self.derived.borrow().clone(),
            self.membership.borrow().clone(),
        );
        work(&Round {
            reader: &self.reader,
            derived: &derived,
            membership: &membership,
            today: self.clock.today(),
        })
    }
}
