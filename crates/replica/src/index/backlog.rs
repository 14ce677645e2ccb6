//! Pending index work, shared between the storage thread and the index thread.
//!
//! Changes to the same entry are coalesced rather than queued, so the backlog is bounded by the
//! size of the store and writes never block on the index.
//!
//! The backlog also schedules indexing: immediately if a caller is waiting, otherwise during a
//! pause in incoming catalogs. Small batches are deferred until the next search, because an index
//! commit costs far more than storing a change.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError, mpsc};
use std::time::{Duration, Instant};

use kreisnetz_api::failure::Failure;

use crate::derived::Subject;

/// Time without new changes after which indexing starts. The wait keeps indexing from slowing down
/// incoming catalogs.
const QUIET_PERIOD: Duration = Duration::from_millis(400);
/// Maximum indexing delay while changes keep arriving.
const DELAY_MAX: Duration = Duration::from_secs(10);
/// Maximum number of pending changes in a small batch. A search waits for such a batch to be
/// indexed.
const SMALL_BATCH_MAX: u64 = 128;
/// Maximum delay before a small batch of changes is indexed.
const SMALL_BATCH_DELAY_MAX: Duration = Duration::from_secs(120);
/// Maximum time that a search waits for pending changes to be indexed.
const CATCH_UP_MAX: Duration = Duration::from_secs(1);
/// Minimum time without changes before indexing starts, as a multiple of the last commit's
/// duration.
const QUIET_COMMITS: u32 = 9;
const DELAY_COMMITS: u32 = 20;
/// Cap on the recorded commit duration, so that one slow commit cannot delay indexing for too long.
const COMMIT_DURATION_MAX: Duration = Duration::from_secs(15);
/// Maximum time spent indexing during shutdown. Remaining changes are indexed at the next start.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(2);

/// Callback that wakes a caller waiting for the index.
pub(crate) type Callback = Box<dyn FnOnce() + Send>;

/// Handle to the changes that have not been indexed yet. Clones share the same state.
#[derive(Clone, Default)]
pub(crate) struct Backlog(Arc<(Mutex<State>, Condvar)>);

#[derive(Default)]
struct State {
    /// Sequence number of the last change that is ready to be indexed.
    upto: u64,
    /// Sequence number of the last change visible to searches.
    visible: u64,
    /// Whether a new index is still being filled.
    is_filling: bool,
    /// When a search first had to wait for the index to catch up. Reset after each commit.
    awaited_since: Option<Instant>,
    /// Arrival times of the newest and the oldest pending change.
    arrivals: Option<(Instant, Instant)>,
    /// Entries to reindex in addition to those in the change log.
    touched: BTreeSet<Subject>,
    /// Whether adopters must be recounted immediately.
    recount: bool,
    /// Whether adopters must be recounted with the next flush.
    deferred_recount: bool,
    commit_duration: Duration,
    /// Callbacks to run once the entries in `touched` are indexed.
    waiters: Vec<Callback>,
    /// Callers waiting for the entire change log to be indexed.
    log_waiters: Vec<Callback>,
    /// Pending liveness checks of the index thread.
    pings: Vec<Callback>,
    shutdown_at: Option<Instant>,
    /// Whether background indexing is paused.
    paused: bool,
    /// Whether the index is temporarily unavailable.
    suspended: bool,
    search_error: Option<String>,
    failure: Option<Failure>,
}

/// Next task for the index thread.
pub(crate) enum Work {
    /// Reindex the `touched` entries and notify the `waiters`. If `recount` is set, also update all
    /// adopter counts.
    Flush {
        touched: BTreeSet<Subject>,
        recount: bool,
        waiters: Vec<Callback>,
    },
    /// Index the next batch from the change log.
    Step { upto: u64 },
    /// Reopen the index because a search failed with this error.
    Reopen(String),
    /// Commit the index and stop the thread.
    Shutdown,
}

impl Backlog {
    /// Records that all changes up to `upto` are stored, and queues `touched` for reindexing.
    pub(crate) fn record_stored(&self, upto: u64, touched: impl IntoIterator<Item = Subject>) {
        let mut state = self.lock();
        state.upto = upto;
        state.record_arrival();
        state.touched.extend(touched);
        self.0.1.notify_one();
    }

    /// Queues the entries in `touched` for priority indexing. Calls `callback` once they are
    /// searchable.
    pub(crate) fn on_indexed(
        &self,
        touched: impl IntoIterator<Item = Subject>,
        callback: Callback,
    ) {
        let mut state = self.lock();
        state.touched.extend(touched);
        state.waiters.push(callback);
        if !state.is_working() {
            state.waiters.drain(..).for_each(|callback| callback());
        }
        self.0.1.notify_one();
    }

    /// Calls `callback` once all stored changes are searchable.
    pub(crate) fn on_caught_up(&self, callback: Callback) {
        let mut state = self.lock();
        state.log_waiters.push(callback);
        if !state.is_working() {
            state.log_waiters.drain(..).for_each(|callback| callback());
        }
        self.0.1.notify_one();
    }

    /// Asks the index thread to call `callback` between two tasks.
    pub(crate) fn ping(&self, callback: Callback) {
        self.lock().pings.push(callback);
        self.0.1.notify_one();
    }

    /// Starts a deferred recount, and waits briefly for the index unless the backlog is large.
    pub(crate) fn catch_up(&self) {
        let mut state = self.lock();
        let starts_recount = std::mem::take(&mut state.deferred_recount);
        if starts_recount {
            state.recount = true;
            self.0.1.notify_one();
        }
        let is_only_recount = starts_recount && state.upto <= state.visible;
        let should_wait = state.has_small_batch() || is_only_recount;
        if !should_wait || state.paused || !state.is_working() {
            return;
        }
        let remaining = CATCH_UP_MAX.saturating_sub(
            state
                .awaited_since
                .get_or_insert_with(Instant::now)
                .elapsed(),
        );
        drop(state);
        if !remaining.is_zero() {
            let (reply, done) = mpsc::channel();
            self.on_caught_up(Box::new(move || {
                let _ = reply.send(());
            }));
            let _ = done.recv_timeout(remaining);
        }
    }

    /// Returns the sequence number of the last pending change if the backlog is small. Returns
    /// `None` otherwise, or if indexing is paused.
    pub(crate) fn small_batch_end(&self) -> Option<u64> {
        let state = self.lock();
        (state.has_small_batch() && !state.paused).then_some(state.upto)
    }

    /// Records the last change visible to searches, and whether the index is fully built.
    pub(crate) fn set_visible(&self, seen: u64, is_complete: bool) {
        let mut state = self.lock();
        (state.visible, state.is_filling, state.awaited_since) = (seen, !is_complete, None);
    }

    /// Returns the sequence number of the last change visible to searches.
    pub(crate) fn visible(&self) -> u64 {
        self.lock().visible
    }

    pub(crate) fn record_commit(&self, duration: Duration) {
        self.lock().commit_duration = duration.min(COMMIT_DURATION_MAX);
    }

    /// Schedules an immediate recount of adopters.
    pub(crate) fn request_recount(&self) {
        self.lock().recount = true;
        self.0.1.notify_one();
    }

    /// Schedules a recount of adopters for the next search, or for when background indexing is due.
    pub(crate) fn defer_recount(&self) {
        let mut state = self.lock();
        state.deferred_recount = true;
        state.record_arrival();
        self.0.1.notify_one();
    }

    /// Pauses background indexing. Changes are still indexed when a caller waits for them.
    pub(crate) fn pause(&self) {
        self.lock().paused = true;
    }

    /// Signals shutdown to the index thread.
    pub(crate) fn shut_down(&self) {
        self.lock().shutdown_at = Some(Instant::now());
        self.0.1.notify_one();
    }

    /// Reports a failed search, which causes the index to be reopened.
    pub(crate) fn report_search_error(&self, reason: &str) {
        self.lock().search_error = Some(reason.to_owned());
        self.0.1.notify_one();
    }

    /// Marks the index as unavailable, requeues the unfinished work and wakes all waiting callers.
    pub(crate) fn suspend(&self, touched: BTreeSet<Subject>, recount: bool) {
        let waiters = {
            let mut state = self.lock();
            state.touched.extend(touched);
            state.recount |= recount;
            state.suspended = true;
            state.take_waiters()
        };
        waiters.into_iter().for_each(|callback| callback());
    }

    /// Marks the index as available again.
    pub(crate) fn resume(&self) {
        let mut state = self.lock();
        (state.suspended, state.search_error) = (false, None);
    }

    /// Sleeps for `time` while still responding to pings. Returns `false` on shutdown.
    pub(crate) fn sleep(&self, time: Duration) -> bool {
        let (until, mut state) = (Instant::now() + time, self.lock());
        while state.shutdown_at.is_none() {
            state.pings.drain(..).for_each(|callback| callback());
            let remaining = until.saturating_duration_since(Instant::now());
            if remaining.is_zero() {
                return true;
            }
            state = self.wait(state, remaining);
        }
        false
    }

    /// Returns the fatal error that stopped indexing, if any.
    pub(crate) fn failure(&self) -> Option<Failure> {
        self.lock().failure.clone()
    }

    /// Blocks until there is work. `seen` is the sequence number of the last change processed.
    pub(crate) fn next(&self, seen: u64) -> Work {
        let mut state = self.lock();
        loop {
            state.pings.drain(..).for_each(|callback| callback());
            if let Some(reason) = state.search_error.take() {
                return Work::Reopen(reason);
            }
            if !state.waiters.is_empty() || state.recount {
                return state.take_flush();
            }
            let now = Instant::now();
            let is_overdue = state
                .shutdown_at
                .is_some_and(|shutdown_at| now > shutdown_at + SHUTDOWN_TIMEOUT);
            if !state.log_waiters.is_empty() {
                if seen < state.upto && !is_overdue {
                    return Work::Step { upto: state.upto };
                }
                state.waiters = std::mem::take(&mut state.log_waiters);
                return state.take_flush();
            }
            if seen >= state.upto && !state.needs_flush() {
                state.arrivals = None;
            }
            let wait = match (state.arrivals, state.shutdown_at) {
                (_, Some(_)) if state.paused => return state.shutdown_work(),
                _ if state.paused => Duration::MAX,
                (_, Some(_)) if seen >= state.upto || is_overdue => return state.shutdown_work(),
                (_, Some(_)) => Duration::ZERO,
                (Some((last, first)), None) => {
                    state.due_at(last, first).saturating_duration_since(now)
                }
                (None, None) => Duration::MAX,
            };
            if wait.is_zero() && seen < state.upto {
                return Work::Step { upto: state.upto };
            } else if wait.is_zero() {
                return state.take_flush();
            } else {
                state = self.wait(state, wait);
            }
        }
    }

    /// Records a fatal store error that stops indexing, and wakes all waiting callers.
    pub(crate) fn fail(&self, failure: Failure) {
        let waiters = {
            let mut state = self.lock();
            state.failure = Some(failure);
            state.take_waiters()
        };
        waiters.into_iter().for_each(|callback| callback());
    }

    fn wait<'a>(&self, state: MutexGuard<'a, State>, time: Duration) -> MutexGuard<'a, State> {
        let waited = if time == Duration::MAX {
            self.0.1.wait(state)
        } else {
            self.0
                .1
                .wait_timeout(state, time)
                .map(|(state, _)| state)
                .map_err(|error| PoisonError::new(error.into_inner().0))
        };
        waited.unwrap_or_else(PoisonError::into_inner)
    }

    /// Locks the state, ignoring poisoning.
    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    /// Whether the index thread is running normally. A caller that starts waiting while this is
    /// true is guaranteed to be woken.
    const fn is_working(&self) -> bool {
        self.failure.is_none() && !self.suspended && self.shutdown_at.is_none()
    }

    fn has_small_batch(&self) -> bool {
        (1..=SMALL_BATCH_MAX).contains(&self.upto.saturating_sub(self.visible))
    }

    /// Whether there is pending work that is not in the change log.
    fn needs_flush(&self) -> bool {
        !self.touched.is_empty() || self.deferred_recount
    }

    fn record_arrival(&mut self) {
        let now = Instant::now();
        let first = self.arrivals.map_or(now, |(_, first)| first);
        self.arrivals = Some((now, first));
    }

    /// Removes and returns the callbacks of all waiting callers.
    fn take_waiters(&mut self) -> Vec<Callback> {
        let mut waiters = std::mem::take(&mut self.waiters);
        waiters.append(&mut self.log_waiters);
        waiters
    }

    /// Returns when background indexing is due. `last` and `first` are the arrival times of the
    /// newest and the oldest pending change.
    fn due_at(&self, last: Instant, first: Instant) -> Instant {
        // Index the entries in `touched` soon. They are not in the change log, so a crash would
        // lose the pending work.
        if self.has_small_batch() && self.touched.is_empty() && !self.is_filling {
            return first + SMALL_BATCH_DELAY_MAX;
        }
        let quiet = QUIET_PERIOD.max(self.commit_duration * QUIET_COMMITS);
        let delay = DELAY_MAX.max(self.commit_duration * DELAY_COMMITS);
        (last + quiet).min(first + delay)
    }

    fn take_flush(&mut self) -> Work {
        let touched = std::mem::take(&mut self.touched);
        self.recount |= std::mem::take(&mut self.deferred_recount);
        Work::Flush {
            touched,
            recount: std::mem::take(&mut self.recount),
            waiters: std::mem::take(&mut self.waiters),
        }
    }

    /// Returns the next task during shutdown. Flushes the `touched` entries and a deferred recount
    /// first, because they cannot be recovered from the change log.
    fn shutdown_work(&mut self) -> Work {
        if self.needs_flush() {
            self.take_flush()
        } else {
            Work::Shutdown
        }
    }
}

impl fmt::Debug for Backlog {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let state = self.lock();
        formatter
            .debug_struct("Backlog")
            .field("upto", &state.upto)
            .field("touched", &state.touched.len())
            .finish_non_exhaustive()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::sync::atomic::{AtomicBool, Ordering};

    use kreisnetz_identity::PublisherId;

    use super::*;
    use kreisnetz_api::failure::ErrorCode;

    fn subject(slug: &str) -> Subject {
        (PublisherId::from_bytes([1; 32]), slug.parse().unwrap())
    }

    #[test]
    fn indexing_prioritises_entries_with_waiting_callers() {
        let backlog = Backlog::default();
        backlog.record_stored(900, [subject("radweg")]);
        backlog.on_indexed([subject("kuubu")], Box::new(|| {}));
        let Work::Flush {
            touched, waiters, ..
        } = backlog.next(0)
        else {
            panic!("expected a flush for the waiting caller")
        };
        assert!(touched.contains(&subject("kuubu")));
        assert_eq!(waiters.len(), 1);
        assert!(matches!(backlog.next(0), Work::Step { upto: 900 }));
    }

    #[test]
    fn search_waits_for_indexing_only_if_backlog_is_small() {
        let (backlog, now) = (Backlog::default(), Instant::now());
        backlog.record_stored(SMALL_BATCH_MAX + 1, []);
        assert_eq!(backlog.lock().due_at(now, now), now + QUIET_PERIOD);
        backlog.catch_up();
        assert!(backlog.lock().log_waiters.is_empty());

        backlog.set_visible(SMALL_BATCH_MAX, true);
        assert_eq!(backlog.lock().due_at(now, now), now + SMALL_BATCH_DELAY_MAX);
        backlog.catch_up();
        backlog.catch_up();
        assert_eq!(
            backlog.lock().log_waiters.len(),
            1,
            "a hung index is awaited only once"
        );
    }

    #[test]
    fn deferred_recount_runs_after_the_change_log() {
        let backlog = Backlog::default();
        backlog.record_stored(900, []);
        backlog.defer_recount();
        assert!(matches!(backlog.next(0), Work::Step { upto: 900 }));
        assert!(matches!(
            backlog.next(900),
            Work::Flush { recount: true, .. }
        ));
    }

    #[test]
    fn search_waits_for_a_deferred_recount() {
        let backlog = Backlog::default();
        backlog.defer_recount();
        backlog.catch_up();
        assert_eq!(backlog.lock().log_waiters.len(), 1);
        assert!(matches!(backlog.next(0), Work::Flush { recount: true, .. }));
    }

    #[test]
    fn shutdown_runs_a_deferred_recount() {
        let backlog = Backlog::default();
        backlog.defer_recount();
        backlog.shut_down();
        assert!(matches!(backlog.next(0), Work::Flush { recount: true, .. }));
        assert!(matches!(backlog.next(0), Work::Shutdown));
    }

    #[test]
    fn initial_indexing_is_scheduled_automatically() {
        let (backlog, now) = (Backlog::default(), Instant::now());
        backlog.record_stored(9, []);
        backlog.set_visible(0, false);
        assert_eq!(backlog.lock().due_at(now, now), now + QUIET_PERIOD);
    }

    #[test]
    fn waiting_caller_does_not_block_shutdown() {
        let backlog = Backlog::default();
        backlog.record_stored(1_000_000, []);
        backlog.on_caught_up(Box::new(|| {}));
        backlog.lock().shutdown_at = Some(Instant::now() - 2 * SHUTDOWN_TIMEOUT);
        assert!(matches!(backlog.next(0), Work::Flush { waiters, .. } if waiters.len() == 1));
        assert!(matches!(backlog.next(0), Work::Shutdown));
    }

    #[test]
    fn callback_registered_after_shutdown_is_called_immediately() {
        let (backlog, (reply, done)) = (Backlog::default(), mpsc::channel());
        backlog.shut_down();
        assert!(matches!(backlog.next(0), Work::Shutdown));
        backlog.on_indexed(
            [subject("kuubu")],
            Box::new(move || reply.send(()).unwrap()),
        );
        assert!(done.try_recv().is_ok());
    }

    #[test]
    fn indexing_delay_grows_with_commit_duration() {
        let (mut state, now) = (State::default(), Instant::now());
        assert_eq!(state.due_at(now, now), now + QUIET_PERIOD);
        state.commit_duration = Duration::from_secs(1);
        assert_eq!(state.due_at(now, now), now + Duration::from_secs(9));
        assert_eq!(
            state.due_at(now + Duration::from_secs(15), now),
            now + Duration::from_secs(20)
        );
        let backlog = Backlog::default();
        backlog.record_commit(Duration::from_secs(3_600));
        assert_eq!(
            backlog.lock().due_at(now, now),
            now + COMMIT_DURATION_MAX * QUIET_COMMITS
        );
    }

    #[test]
    fn waiters_are_released_after_backlog_is_processed() {
        let backlog = Backlog::default();
        backlog.record_stored(9, []);
        backlog.on_caught_up(Box::new(|| {}));
        assert!(matches!(backlog.next(0), Work::Step { upto: 9 }));
        assert!(matches!(backlog.next(9), Work::Flush { waiters, .. } if waiters.len() == 1));
    }

    #[test]
    fn shutdown_flushes_pending_work() {
        let backlog = Backlog::default();
        backlog.record_stored(9, [subject("radweg")]);
        backlog.shut_down();
        assert!(matches!(backlog.next(0), Work::Step { upto: 9 }));
        assert!(matches!(backlog.next(9), Work::Flush { touched, .. } if touched.len() == 1));
        assert!(matches!(backlog.next(9), Work::Shutdown));
    }

    #[test]
    fn waiting_caller_forces_a_flush_while_paused() {
        let backlog = Backlog::default();
        backlog.pause();
        backlog.record_stored(9, [subject("radweg")]);
        backlog.on_indexed([subject("kuubu")], Box::new(|| {}));
        assert!(matches!(backlog.next(0), Work::Flush { waiters, .. } if waiters.len() == 1));
        backlog.shut_down();
        assert!(
            matches!(backlog.next(0), Work::Shutdown),
            "the rest is indexed at the next start"
        );
    }

    #[test]
    fn pending_work_is_resumed_after_suspension() {
        let backlog = Backlog::default();
        backlog.on_indexed([subject("kuubu")], Box::new(|| {}));
        let Work::Flush {
            touched,
            recount,
            waiters,
        } = backlog.next(0)
        else {
            panic!("expected a flush for the waiting caller")
        };
        drop(waiters);
        backlog.suspend(touched, recount);
        let called = Arc::new(AtomicBool::new(false));
        let seen = Arc::clone(&called);
        backlog.on_caught_up(Box::new(move || seen.store(true, Ordering::Relaxed)));
        assert!(called.load(Ordering::Relaxed));
        backlog.resume();
        backlog.on_indexed([], Box::new(|| {}));
        assert!(
            matches!(backlog.next(0), Work::Flush { touched, .. } if touched.contains(&subject("kuubu")))
        );
    }

    #[test]
    fn callers_do_not_hang_after_indexing_fails() {
        let backlog = Backlog::default();
        backlog.fail(Failure::new(ErrorCode::DiskFull));
        let called = Arc::new(AtomicBool::new(false));
        let seen = Arc::clone(&called);
        backlog.on_indexed(
            [subject("kuubu")],
            Box::new(move || seen.store(true, Ordering::Relaxed)),
        );
        assert!(called.load(Ordering::Relaxed));
        assert_eq!(backlog.failure().unwrap().code(), ErrorCode::DiskFull);
    }
}
