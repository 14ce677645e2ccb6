//! When the index thread works, and who waits for it.
//!
//! The storage thread only counts changes, so writes never block on the index. Indexing starts
//! immediately if a caller is waiting, and otherwise during a pause in incoming catalogs. A few changes
//! are left until the next search, because a commit costs far more than storing them.

use std::fmt;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError, mpsc};
use std::time::{Duration, Instant};

use kreisnetz_api::failure::Failure;

/// Time without new changes after which indexing starts.
const QUIET_PERIOD: Duration = Duration::from_millis(400);

/// Maximum indexing delay while changes keep arriving.
const DELAY_MAX: Duration = Duration::from_secs(10);

/// Maximum number of pending changes in a small batch.
const SMALL_BATCH_MAX: u64 = 128;

/// Maximum delay before a small batch of changes is indexed.
const SMALL_BATCH_DELAY_MAX: Duration = Duration::from_secs(120);

/// Maximum time that searches wait for pending changes to be indexed.
const CATCH_UP_MAX: Duration = Duration::from_secs(20);

/// Maximum time spent on a small batch during shutdown. A large one is left to the next search.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(2);

/// Callback that wakes a caller waiting for the index.
pub(crate) type Callback = Box<dyn FnOnce() + Send>;

struct Waiter {
    /// The value of [`State::recorded`] when the caller began to wait.
    upto: u64,
    callback: Callback,
}

/// Handle to the changes that have not been indexed yet. Clones share the same state.
#[derive(Clone, Default)]
pub(crate) struct Backlog(Arc<Shared>);

#[derive(Default)]
struct Shared {
    state: Mutex<State>,
    /// Wakes the index thread.
    wake: Condvar,
}

#[derive(Default)]
struct State {
    /// Number of changes since startup.
    recorded: u64,
    /// Number of those that are searchable.
    indexed: u64,
    /// When a search first had to wait for the index. Reset when the index has caught up.
    awaited_since: Option<Instant>,
    /// Arrival times of the oldest and the newest change since the last comparison.
    arrivals: Option<(Instant, Instant)>,
    waiters: Vec<Waiter>,
    /// Pending liveness checks of the index thread.
    pings: Vec<Callback>,
    shutdown_at: Option<Instant>,
    /// Whether a large batch is indexed only while a caller waits.
    paused: bool,
    /// Whether the index is temporarily unavailable.
    suspended: bool,
    search_error: Option<String>,
    failure: Option<Failure>,
}

/// Next task for the index thread.
#[derive(Debug, Eq, PartialEq)]
pub(crate) enum Work {
    /// Compare the index with the store, which includes this many changes.
    Compare(u64),
    /// Index the next entries that the last comparison found.
    Step,
    /// Reopen the index because a search failed with this error.
    Reopen(String),
    /// Stop. `is_indexed` is whether all changes are searchable.
    Shutdown { is_indexed: bool },
}

impl Backlog {
    /// Records that about `count` entries have changed in the store and in the derived state.
    pub(crate) fn record(&self, count: u64) {
        if count == 0 {
            return;
        }

        let mut state = self.lock();
        let now = Instant::now();
        let first = state.arrivals.map_or(now, |(first, _)| first);
        state.recorded += count;
        state.arrivals = Some((first, now));
        self.0.wake.notify_one();
    }

    /// Returns the number of changes since startup.
    pub(crate) fn recorded(&self) -> u64 {
        self.lock().recorded
    }

    /// Calls `callback` once the changes recorded so far are searchable, or the index has failed.
    pub(crate) fn when_indexed(&self, callback: Callback) {
        let mut state = self.lock();
        if state.is_working() {
            let upto = state.recorded;
            state.waiters.push(Waiter { upto, callback });
            self.0.wake.notify_one();
        } else {
            callback();
        }
    }

    /// Records that the first `upto` changes are searchable, and wakes their waiters.
    pub(crate) fn set_indexed(&self, upto: u64) {
        let mut state = self.lock();
        state.indexed = upto;
        state.awaited_since = None;
        let done = state.waiters.extract_if(.., |waiter| waiter.upto <= upto);
        done.for_each(|waiter| (waiter.callback)());
    }

    /// Asks the index thread to call `callback` between two tasks.
    pub(crate) fn ping(&self, callback: Callback) {
        self.lock().pings.push(callback);
        self.0.wake.notify_one();
    }

    /// Waits until the changes recorded so far are searchable, and returns whether they are.
    ///
    /// The time limit starts with the first search that had to wait, so that a hung index delays
    /// no later ones.
    pub(crate) fn catch_up(&self) -> bool {
        let mut state = self.lock();
        let upto = state.recorded;
        if state.indexed == upto {
            return true;
        }
        let waited = state
            .awaited_since
            .get_or_insert_with(Instant::now)
            .elapsed();
        drop(state);

        if let Some(remaining) = CATCH_UP_MAX.checked_sub(waited) {
            let (reply, done) = mpsc::channel::<()>();
            self.when_indexed(Box::new(move || drop(reply)));
            let _ = done.recv_timeout(remaining);
        }
        self.lock().indexed >= upto
    }

    /// Has the changes recorded so far indexed without waiting for that, unless they are left for a search.
    pub(crate) fn hurry(&self) {
        if !self.lock().is_left_for_search() {
            self.when_indexed(Box::new(|| {}));
        }
    }

    /// Leaves large batches until a caller waits for them.
    pub(crate) fn pause(&self) {
        self.lock().paused = true;
    }

    /// Signals shutdown to the index thread.
    pub(crate) fn shut_down(&self) {
        self.lock().shutdown_at = Some(Instant::now());
        self.0.wake.notify_one();
    }

    /// Reports a failed search, which causes the index to be reopened.
    pub(crate) fn report_search_error(&self, reason: &str) {
        self.lock().search_error = Some(reason.to_owned());
        self.0.wake.notify_one();
    }

    /// Marks the index as unavailable and wakes all waiting callers. A `failure` is fatal.
    pub(crate) fn suspend(&self, failure: Option<Failure>) {
        let mut state = self.lock();
        state.suspended = true;
        state.failure = failure;
        state.wake_all();
    }

    /// Marks the index as available again.
    pub(crate) fn resume(&self) {
        let mut state = self.lock();
        state.suspended = false;
        state.search_error = None;
    }

    /// Sleeps for `time` while still responding to pings. Returns `false` on shutdown.
    pub(crate) fn sleep(&self, time: Duration) -> bool {
        let until = Instant::now() + time;
        let mut state = self.lock();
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

    /// Blocks until there is work. `compared` is the number of changes at the last comparison, and
    /// `is_busy` whether some of its entries are still to be indexed.
    pub(crate) fn next(&self, compared: u64, is_busy: bool) -> Work {
        let mut state = self.lock();
        loop {
            state.pings.drain(..).for_each(|callback| callback());
            if let Some(reason) = state.search_error.take() {
                return Work::Reopen(reason);
            }

            if compared == state.recorded {
                state.arrivals = None;
            }
            if state.is_ready_to_stop() {
                state.wake_all();
                let is_indexed = state.indexed == state.recorded;
                return Work::Shutdown { is_indexed };
            }

            let wait = state.time_until_work(is_busy);
            if wait.is_zero() {
                return state.take_work(compared, is_busy);
            }
            state = self.wait(state, wait);
        }
    }

    fn wait<'a>(&self, state: MutexGuard<'a, State>, time: Duration) -> MutexGuard<'a, State> {
        let time = time.min(Duration::from_hours(24));
        let waited = self.0.wake.wait_timeout(state, time);
        let (state, _) = waited.unwrap_or_else(PoisonError::into_inner);
        state
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    /// Whether the index thread will wake a caller that starts to wait now.
    const fn is_working(&self) -> bool {
        !self.suspended && self.shutdown_at.is_none()
    }

    fn has_small_batch(&self) -> bool {
        (1..=SMALL_BATCH_MAX).contains(&(self.recorded - self.indexed))
    }

    const fn is_left_for_search(&self) -> bool {
        self.paused && self.recorded - self.indexed > SMALL_BATCH_MAX
    }

    fn wake_all(&mut self) {
        self.waiters
            .drain(..)
            .for_each(|waiter| (waiter.callback)());
    }

    /// Whether a shutdown was requested, and no small batch is left that there is time for.
    fn is_ready_to_stop(&self) -> bool {
        self.shutdown_at
            .is_some_and(|at| at.elapsed() > SHUTDOWN_TIMEOUT || !self.has_small_batch())
    }

    /// Returns how long the index thread may sleep.
    fn time_until_work(&self, is_busy: bool) -> Duration {
        let is_awaited = self.shutdown_at.is_some() || !self.waiters.is_empty();
        if is_awaited {
            return Duration::ZERO;
        }
        if self.is_left_for_search() {
            return Duration::MAX;
        }
        if is_busy {
            Duration::ZERO
        } else {
            self.due_in()
        }
    }

    /// Chooses between a new comparison and the next step of the last one.
    fn take_work(&mut self, compared: u64, is_busy: bool) -> Work {
        if compared < self.recorded && !is_busy {
            self.arrivals = None;
            return Work::Compare(self.recorded);
        }
        Work::Step
    }

    /// Returns the time until background indexing is due.
    fn due_in(&self) -> Duration {
        let due = match self.arrivals {
            None => return Duration::MAX,
            Some((first, _)) if self.has_small_batch() => first + SMALL_BATCH_DELAY_MAX,
            Some((first, last)) => (last + QUIET_PERIOD).min(first + DELAY_MAX),
        };
        due.saturating_duration_since(Instant::now())
    }
}

impl fmt::Debug for Backlog {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("Backlog")
            .field("recorded", &self.recorded())
            .finish_non_exhaustive()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// Starts to wait, and returns a check whether the wait is over.
    fn wait_for(backlog: &Backlog) -> impl Fn() -> bool + use<> {
        let (reply, done) = mpsc::channel::<()>();
        backlog.when_indexed(Box::new(move || drop(reply)));
        move || done.try_recv() == Err(mpsc::TryRecvError::Disconnected)
    }

    #[test]
    fn caller_waits_for_the_changes_before_it() {
        let backlog = Backlog::default();
        backlog.record(900);
        assert_eq!(backlog.next(0, false), Work::Compare(900));
        backlog.record(1);
        let is_done = wait_for(&backlog);
        assert_eq!(backlog.next(900, true), Work::Step);
        backlog.set_indexed(900);
        assert!(!is_done());
        assert_eq!(backlog.next(900, false), Work::Compare(901));
        backlog.set_indexed(901);
        assert!(is_done());
    }

    #[test]
    fn small_batch_is_left_to_the_next_search() {
        let backlog = Backlog::default();
        backlog.record(SMALL_BATCH_MAX + 1);
        assert!(backlog.lock().due_in() <= QUIET_PERIOD);
        backlog.set_indexed(SMALL_BATCH_MAX);
        assert!(backlog.lock().due_in() > DELAY_MAX);
    }

    #[test]
    fn search_waits_for_a_large_batch() {
        let backlog = Backlog::default();
        backlog.record(900);
        std::thread::scope(|scope| {
            let search = scope.spawn(|| backlog.catch_up());
            while backlog.lock().waiters.is_empty() && !search.is_finished() {
                std::thread::yield_now();
            }
            backlog.set_indexed(900);
            assert!(search.join().unwrap());
        });
    }

    #[test]
    fn hung_index_is_awaited_only_once() {
        let backlog = Backlog::default();
        backlog.record(1);
        backlog.lock().awaited_since = Some(Instant::now() - CATCH_UP_MAX);
        assert!(!backlog.catch_up());
        assert!(backlog.lock().waiters.is_empty());
    }

    #[test]
    fn shutdown_indexes_a_small_batch_until_it_is_overdue() {
        let backlog = Backlog::default();
        backlog.record(9);
        let is_done = wait_for(&backlog);
        backlog.shut_down();
        assert!(wait_for(&backlog)());
        assert_eq!(backlog.next(0, false), Work::Compare(9));
        backlog.lock().shutdown_at = Some(Instant::now() - 2 * SHUTDOWN_TIMEOUT);
        assert_eq!(backlog.next(9, true), Work::Shutdown { is_indexed: false });
        assert!(is_done());
    }

    #[test]
    fn shutdown_leaves_a_large_batch() {
        let backlog = Backlog::default();
        backlog.record(SMALL_BATCH_MAX + 1);
        backlog.shut_down();
        assert_eq!(backlog.next(0, false), Work::Shutdown { is_indexed: false });
    }

    #[test]
    fn paused_index_takes_a_large_batch_only_for_a_caller() {
        const LARGE: u64 = SMALL_BATCH_MAX + 1;
        let backlog = Backlog::default();
        backlog.pause();
        backlog.record(LARGE);
        backlog.hurry();
        assert_eq!(backlog.lock().time_until_work(true), Duration::MAX);

        std::thread::scope(|scope| {
            let search = scope.spawn(|| backlog.catch_up());
            assert_eq!(backlog.next(0, false), Work::Compare(LARGE));
            backlog.set_indexed(LARGE);
            assert!(search.join().unwrap());
        });
    }

    #[test]
    fn nobody_waits_for_a_failed_index() {
        let backlog = Backlog::default();
        let is_done = wait_for(&backlog);
        backlog.suspend(None);
        assert!(is_done() && wait_for(&backlog)());
        backlog.resume();
        assert!(!wait_for(&backlog)());
    }
}
