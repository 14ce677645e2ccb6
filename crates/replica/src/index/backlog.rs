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

/// Indexing starts once nothing has been stored for this long, so that it does not compete with
/// ingestion.
const QUIET: Duration = Duration::from_millis(400);
/// Maximum indexing delay while changes keep arriving.
const BEHIND_MAX: Duration = Duration::from_secs(10);
/// Largest batch of changes that can be indexed quickly enough for a search to wait for it.
const FEW_CHANGES: u64 = 128;
/// Maximum delay for such a small batch if no search triggers indexing.
const FEW_BEHIND_MAX: Duration = Duration::from_secs(120);
/// Maximum time that searches wait for a small batch before returning results without it.
const CATCH_UP_MAX: Duration = Duration::from_secs(1);
/// Lower bounds for the quiet period and the maximum delay, as multiples of the last commit's
/// duration. A commit costs the same for one change as for thousands, so frequent commits would
/// slow down ingestion on a busy machine.
const QUIET_COMMITS: u32 = 9;
const BEHIND_COMMITS: u32 = 20;
/// Cap on the measured commit duration. Limits the delay to this value times [`BEHIND_COMMITS`],
/// even on a slow disk.
const COMMIT_TAKEN_MAX: Duration = Duration::from_secs(15);
/// Maximum time spent indexing during shutdown. Remaining changes are indexed at the next start.
const PARTING_MAX: Duration = Duration::from_secs(2);

/// Callback that wakes a caller waiting for the index.
pub(crate) type Answer = Box<dyn FnOnce() + Send>;

/// Handle to the changes that have not been indexed yet. Clones share the same state.
#[derive(Clone, Default)]
pub(crate) struct Backlog(Arc<(Mutex<State>, Condvar)>);

#[derive(Default)]
struct State {
    /// Sequence number of the last change that is stored and included in the derived state.
    upto: u64,
    /// Sequence number of the last change visible to searches.
    visible: u64,
    /// Whether a new index is still being filled. `status` warns about this.
    is_filling: bool,
    /// When searches started waiting for the index.
    awaited: Option<Instant>,
    /// Arrival times of the newest and the oldest pending change.
    told: Option<(Instant, Instant)>,
    /// Entries to reindex in addition to those in the change log.
    touched: BTreeSet<Subject>,
    recount: bool,
    /// Duration of the last commit.
    commit: Duration,
    /// Callers waiting for `touched` to be indexed.
    answers: Vec<Answer>,
    /// Callers waiting for the entire change log to be indexed.
    followers: Vec<Answer>,
    /// Pending liveness checks of the index thread.
    pings: Vec<Answer>,
    ended: Option<Instant>,
    /// While set, only work that a caller is waiting for is done.
    paused: bool,
    /// Whether the index is temporarily unavailable. Callers do not wait while this is set.
    suspended: bool,
    /// Error from a failed search.
    complaint: Option<String>,
    failure: Option<Failure>,
}

/// Next task for the index thread.
pub(crate) enum Work {
    /// Reindex `touched`, plus all adopted entries if `recount` is set, then commit and run
    /// `answers`.
    Now {
        touched: BTreeSet<Subject>,
        recount: bool,
        answers: Vec<Answer>,
    },
    /// Index the next batch from the change log.
    Step { upto: u64 },
    /// Reopen the index because a search failed with this error.
    Reopen(String),
    /// Commit the index and stop the thread.
    End,
}

impl Backlog {
    /// Records that all changes through `upto` are stored. `touched` lists other entries that they
    /// affect.
    pub(crate) fn stored(&self, upto: u64, touched: impl IntoIterator<Item = Subject>) {
        let mut state = self.lock();
        let now = Instant::now();
        let first = state.told.map_or(now, |(_, first)| first);
        state.upto = upto;
        state.told = Some((now, first));
        state.touched.extend(touched);
        self.0.1.notify_one();
    }

    /// Prioritises indexing of `touched` and calls `answer` once those entries are searchable.
    pub(crate) fn answer_when_indexed(
        &self,
        touched: impl IntoIterator<Item = Subject>,
        answer: Answer,
    ) {
        let mut state = self.lock();
        state.touched.extend(touched);
        state.answers.push(answer);
        if !state.is_working() {
            state.answers.drain(..).for_each(|answer| answer());
        }
        self.0.1.notify_one();
    }

    /// Calls `answer` once all stored changes are searchable.
    pub(crate) fn followed(&self, answer: Answer) {
        let mut state = self.lock();
        state.followers.push(answer);
        if !state.is_working() {
            state.followers.drain(..).for_each(|answer| answer());
        }
        self.0.1.notify_one();
    }

    /// Asks the index thread to call `answer` between two tasks.
    pub(crate) fn ping(&self, answer: Answer) {
        self.lock().pings.push(answer);
        self.0.1.notify_one();
    }

    /// If only a few changes are pending, blocks until they are indexed or a timeout expires.
    pub(crate) fn catch_up(&self) {
        let mut state = self.lock();
        if !state.lacks_few() || state.paused || !state.is_working() {
            return;
        }
        let left =
            CATCH_UP_MAX.saturating_sub(state.awaited.get_or_insert_with(Instant::now).elapsed());
        drop(state);
        if !left.is_zero() {
            let (reply, answer) = mpsc::channel();
            self.followed(Box::new(move || {
                let _ = reply.send(());
            }));
            let _ = answer.recv_timeout(left);
        }
    }

    /// Returns the sequence number of the last change if only a few changes are pending.
    pub(crate) fn few_upto(&self) -> Option<u64> {
        let state = self.lock();
        (state.lacks_few() && !state.paused).then_some(state.upto)
    }

    /// Records the last change visible to searches, and whether the index is fully built.
    pub(crate) fn shows(&self, seen: u64, is_complete: bool) {
        let mut state = self.lock();
        (state.visible, state.is_filling, state.awaited) = (seen, !is_complete, None);
    }

    /// Returns the sequence number of the last change visible to searches.
    pub(crate) fn visible(&self) -> u64 {
        self.lock().visible
    }

    /// Records the duration of an index commit.
    pub(crate) fn committed(&self, took: Duration) {
        self.lock().commit = took.min(COMMIT_TAKEN_MAX);
    }

    /// Schedules a recount of adopters.
    pub(crate) fn recount(&self) {
        self.lock().recount = true;
        self.0.1.notify_one();
    }

    /// Stops background indexing. Work that a caller is waiting for is still done.
    pub(crate) fn pause(&self) {
        self.lock().paused = true;
    }

    /// Signals shutdown to the index thread.
    pub(crate) fn end(&self) {
        self.lock().ended = Some(Instant::now());
        self.0.1.notify_one();
    }

    /// Reports a failed search, which causes the index to be reopened.
    pub(crate) fn complain(&self, why: &str) {
        self.lock().complaint = Some(why.to_owned());
        self.0.1.notify_one();
    }

    /// Marks the index as temporarily unavailable. Wakes all waiting callers and requeues `touched`
    /// and `recount`.
    pub(crate) fn suspend(&self, touched: BTreeSet<Subject>, recount: bool) {
        let answers = {
            let mut state = self.lock();
            state.touched.extend(touched);
            state.recount |= recount;
            state.suspended = true;
            state.waiting()
        };
        answers.into_iter().for_each(|answer| answer());
    }

    /// Marks the index as available again.
    pub(crate) fn resume(&self) {
        let mut state = self.lock();
        (state.suspended, state.complaint) = (false, None);
    }

    /// Sleeps for `time` while still responding to pings. Returns `false` on shutdown.
    pub(crate) fn rest(&self, time: Duration) -> bool {
        let (until, mut state) = (Instant::now() + time, self.lock());
        while state.ended.is_none() {
            state.pings.drain(..).for_each(|answer| answer());
            let left = until.saturating_duration_since(Instant::now());
            if left.is_zero() {
                return true;
            }
            state = self.wait(state, left);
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
            state.pings.drain(..).for_each(|answer| answer());
            if let Some(why) = state.complaint.take() {
                return Work::Reopen(why);
            }
            if !state.answers.is_empty() || state.recount {
                return state.take();
            }
            let now = Instant::now();
            let is_overdue = state.ended.is_some_and(|ended| now > ended + PARTING_MAX);
            if !state.followers.is_empty() {
                if seen < state.upto && !is_overdue {
                    return Work::Step { upto: state.upto };
                }
                state.answers = std::mem::take(&mut state.followers);
                return state.take();
            }
            if seen >= state.upto && state.touched.is_empty() {
                state.told = None;
            }
            let wait = match (state.told, state.ended) {
                (_, Some(_)) if state.paused => return state.last(),
                _ if state.paused => Duration::MAX,
                (_, Some(_)) if seen >= state.upto || is_overdue => return state.last(),
                (_, Some(_)) => Duration::ZERO,
                (Some((last, first)), None) => {
                    state.due(last, first).saturating_duration_since(now)
                }
                (None, None) => Duration::MAX,
            };
            if wait.is_zero() && seen < state.upto {
                return Work::Step { upto: state.upto };
            } else if wait.is_zero() {
                return state.take();
            } else {
                state = self.wait(state, wait);
            }
        }
    }

    /// Records a fatal store error that stops indexing, and wakes all waiting callers.
    pub(crate) fn fail(&self, failure: Failure) {
        let answers = {
            let mut state = self.lock();
            state.failure = Some(failure);
            state.waiting()
        };
        answers.into_iter().for_each(|answer| answer());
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

    /// Ignores poisoning, since a panic in another thread cannot leave the state inconsistent.
    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    /// Whether the index thread is guaranteed to wake a caller that starts waiting now.
    const fn is_working(&self) -> bool {
        self.failure.is_none() && !self.suspended && self.ended.is_none()
    }

    fn lacks_few(&self) -> bool {
        (1..=FEW_CHANGES).contains(&self.upto.saturating_sub(self.visible))
    }

    /// Removes and returns the callbacks of all waiting callers.
    fn waiting(&mut self) -> Vec<Answer> {
        let mut answers = std::mem::take(&mut self.answers);
        answers.append(&mut self.followers);
        answers
    }

    /// Returns when background indexing is due, given the arrival times of the newest and the
    /// oldest pending change.
    fn due(&self, last: Instant, first: Instant) -> Instant {
        // Index the entries in `touched` soon: they are not in the change log, so a crash would
        // lose the pending work.
        if self.lacks_few() && self.touched.is_empty() && !self.is_filling {
            return first + FEW_BEHIND_MAX;
        }
        let quiet = QUIET.max(self.commit * QUIET_COMMITS);
        let behind = BEHIND_MAX.max(self.commit * BEHIND_COMMITS);
        (last + quiet).min(first + behind)
    }

    fn take(&mut self) -> Work {
        let touched = std::mem::take(&mut self.touched);
        Work::Now {
            touched,
            recount: std::mem::take(&mut self.recount),
            answers: std::mem::take(&mut self.answers),
        }
    }

    /// Returns the next task during shutdown. Flushes `touched` first, because it is not in the
    /// change log and would be lost.
    fn last(&mut self) -> Work {
        if self.touched.is_empty() {
            Work::End
        } else {
            self.take()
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
    fn awaited_entries_take_priority() {
        let backlog = Backlog::default();
        backlog.stored(900, [subject("radweg")]);
        backlog.answer_when_indexed([subject("kuubu")], Box::new(|| {}));
        let Work::Now {
            touched, answers, ..
        } = backlog.next(0)
        else {
            panic!("somebody waits")
        };
        assert!(touched.contains(&subject("kuubu")));
        assert_eq!(answers.len(), 1);
        assert!(matches!(backlog.next(0), Work::Step { upto: 900 }));
    }

    #[test]
    fn search_waits_only_for_small_backlog() {
        let (backlog, now) = (Backlog::default(), Instant::now());
        backlog.stored(FEW_CHANGES + 1, []);
        assert_eq!(backlog.lock().due(now, now), now + QUIET);
        backlog.catch_up();
        assert!(backlog.lock().followers.is_empty());

        backlog.shows(FEW_CHANGES, true);
        assert_eq!(backlog.lock().due(now, now), now + FEW_BEHIND_MAX);
        backlog.catch_up();
        backlog.catch_up();
        assert_eq!(
            backlog.lock().followers.len(),
            1,
            "an index that hangs is waited for once"
        );
    }

    #[test]
    fn new_index_fills_without_search() {
        let (backlog, now) = (Backlog::default(), Instant::now());
        backlog.stored(9, []);
        backlog.shows(0, false);
        assert_eq!(backlog.lock().due(now, now), now + QUIET);
    }

    #[test]
    fn waiting_caller_does_not_block_shutdown() {
        let backlog = Backlog::default();
        backlog.stored(1_000_000, []);
        backlog.followed(Box::new(|| {}));
        backlog.lock().ended = Some(Instant::now() - 2 * PARTING_MAX);
        assert!(matches!(backlog.next(0), Work::Now { answers, .. } if answers.len() == 1));
        assert!(matches!(backlog.next(0), Work::End));
    }

    #[test]
    fn callback_runs_after_shutdown() {
        let (backlog, (reply, answer)) = (Backlog::default(), mpsc::channel());
        backlog.end();
        assert!(matches!(backlog.next(0), Work::End));
        backlog.answer_when_indexed(
            [subject("kuubu")],
            Box::new(move || reply.send(()).unwrap()),
        );
        assert!(answer.try_recv().is_ok());
    }

    #[test]
    fn delay_scales_with_commit_time() {
        let (mut state, now) = (State::default(), Instant::now());
        assert_eq!(state.due(now, now), now + QUIET);
        state.commit = Duration::from_secs(1);
        assert_eq!(state.due(now, now), now + Duration::from_secs(9));
        assert_eq!(
            state.due(now + Duration::from_secs(15), now),
            now + Duration::from_secs(20)
        );
        let backlog = Backlog::default();
        backlog.committed(Duration::from_secs(3_600));
        assert_eq!(
            backlog.lock().due(now, now),
            now + COMMIT_TAKEN_MAX * QUIET_COMMITS
        );
    }

    #[test]
    fn followers_wake_after_full_catch_up() {
        let backlog = Backlog::default();
        backlog.stored(9, []);
        backlog.followed(Box::new(|| {}));
        assert!(matches!(backlog.next(0), Work::Step { upto: 9 }));
        assert!(matches!(backlog.next(9), Work::Now { answers, .. } if answers.len() == 1));
    }

    #[test]
    fn shutdown_flushes_pending_work() {
        let backlog = Backlog::default();
        backlog.stored(9, [subject("radweg")]);
        backlog.end();
        assert!(matches!(backlog.next(0), Work::Step { upto: 9 }));
        assert!(matches!(backlog.next(9), Work::Now { touched, .. } if touched.len() == 1));
        assert!(matches!(backlog.next(9), Work::End));
    }

    #[test]
    fn paused_index_serves_waiting_callers() {
        let backlog = Backlog::default();
        backlog.pause();
        backlog.stored(9, [subject("radweg")]);
        backlog.answer_when_indexed([subject("kuubu")], Box::new(|| {}));
        assert!(matches!(backlog.next(0), Work::Now { answers, .. } if answers.len() == 1));
        backlog.end();
        assert!(
            matches!(backlog.next(0), Work::End),
            "the rest follows at the next start"
        );
    }

    #[test]
    fn suspend_wakes_callers_and_keeps_work() {
        let backlog = Backlog::default();
        backlog.answer_when_indexed([subject("kuubu")], Box::new(|| {}));
        let Work::Now {
            touched,
            recount,
            answers,
        } = backlog.next(0)
        else {
            panic!("somebody waits")
        };
        drop(answers);
        backlog.suspend(touched, recount);
        let answered = Arc::new(AtomicBool::new(false));
        let seen = Arc::clone(&answered);
        backlog.followed(Box::new(move || seen.store(true, Ordering::Relaxed)));
        assert!(answered.load(Ordering::Relaxed));
        backlog.resume();
        backlog.answer_when_indexed([], Box::new(|| {}));
        assert!(
            matches!(backlog.next(0), Work::Now { touched, .. } if touched.contains(&subject("kuubu")))
        );
    }

    #[test]
    fn failed_index_does_not_block_callers() {
        let backlog = Backlog::default();
        backlog.fail(Failure::new(ErrorCode::DiskFull));
        let answered = Arc::new(AtomicBool::new(false));
        let seen = Arc::clone(&answered);
        backlog.answer_when_indexed(
            [subject("kuubu")],
            Box::new(move || seen.store(true, Ordering::Relaxed)),
        );
        assert!(answered.load(Ordering::Relaxed));
        assert_eq!(backlog.failure().unwrap().slug(), ErrorCode::DiskFull);
    }
}
