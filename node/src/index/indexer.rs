//! The thread that keeps the index up to date with the store.
//!
//! It reads the store with a reader of its own. Neither storing nor announcing waits for it, only
//! the person who publishes or searches. If the index fails, it is opened
//! again and rebuilt if that does not help, while the node continues.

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
use crate::home::disk_space::is_full;
use crate::home::store::read_failure;
use crate::index::view::{IndexState, IndexView};
use crate::system::clock::Clock;

/// Name of the thread, as the system shows it.
const THREAD: &str = "index";
/// Entries looked at after which the index is committed although it lags: what is found already
/// need not wait for the rest, and whoever publishes meanwhile not for the commit of more than
/// these.
const ENTRIES_PER_COMMIT: u64 = 8_192;
/// Time between a failure of the index and the next try; each further one in a row doubles it.
const RETRY_MIN: Duration = Duration::from_millis(250);
/// The longest time between two tries.
const RETRY_MAX: Duration = Duration::from_secs(5 * 60);
/// Time between two looks at a full disk.
const ROOM_LOOK_EVERY: Duration = Duration::from_secs(5);

/// Minimum time between two purges for withdrawals, so that no member can keep the index busy. The
/// daily recount ensures that a waiting purge is not forgotten.
const PURGE_EVERY: Duration = Duration::from_secs(24 * 60 * 60);

/// What the index thread remembers about purges while one index is open.
#[derive(Default)]
struct Purges {
    /// The view whose blocked entries are known to be gone from the disk.
    checked: Option<Arc<MembershipView>>,
    last: Option<Instant>,
}

/// The state of the index thread: the writer, and everything that it reads.
#[derive(Debug)]
pub(crate) struct Indexer {
    pub(crate) folder: PathBuf,
    /// Nothing where it could not be opened at the start.
    pub(crate) indexing: Option<Indexing>,
    pub(crate) view: watch::Sender<IndexView>,
    pub(crate) backlog: Backlog,
    pub(crate) reader: Reader,
    pub(crate) derived: watch::Receiver<Arc<Derived>>,
    pub(crate) membership: watch::Receiver<Arc<MembershipView>>,
    pub(crate) clock: Clock,
    /// Failures without a commit between them.
    pub(crate) failures: u32,
}

impl Indexer {
    /// Starts the thread; it ends when the backlog says so, or when the store cannot be read, of
    /// which it tells the storage thread.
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
            // On a full disk a new index would fail as this one did, which still answers searches.
            while is_full(&self.folder) {
                if !self.backlog.rest(ROOM_LOOK_EVERY) {
                    return;
                }
            }
        }
    }

    /// Follows the store until no more is to come.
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
                    // It is durable and signed: it is acknowledged whatever becomes of the index.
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

    /// Deletes blocked entries from the disk at once, and erased ones if no purge was recent.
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

    /// Opens the index again after a failure. The first may be the disk's mood; if another one
    /// follows before anything was written, the index is made anew.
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
        // A few waiting changes share this commit, so that the next search needs no other.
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
