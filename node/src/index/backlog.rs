//! What the index still has to look at, shared between the storage thread and the index thread.
//!
//! This is not a queue: a newer change replaces one that waits, so the size is bounded by the
//! store, and storing never waits for the index. It also decides when the index works: at once if a
//! person waits for the result, otherwise while no catalogs are streaming in. A few changes are left
//! for the next search, since a commit of the index costs many times as much as storing one.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError, mpsc};
use std::time::{Duration, Instant};

use kreisnetz_api::failure::Failure;

use crate::derived::Subject;

/// The index leaves the processor to an ingest until nothing was stored for this long.
const QUIET: Duration = Duration::from_millis(400);
/// After this time it follows all the same.
const BEHIND_MAX: Duration = Duration::from_secs(10);
/// Changes that the index takes in so quickly that a search can wait for them.
const FEW_CHANGES: u64 = 128;
/// Without a search, so few changes are indexed after this time.
const FEW_BEHIND_MAX: Duration = Duration::from_secs(120);
/// How long searches wait for them; after that they answer without them.
const CATCH_UP_MAX: Duration = Duration::from_secs(1);
/// Times the last commit took that the index leaves the processor alone for, and that it may lag at
/// least: a commit costs the same for one change as for thousands, and on a machine that is busy
/// with hundreds of catalogs each would slow down what it waits for.
const QUIET_COMMITS: u32 = 9;
const BEHIND_COMMITS: u32 = 20;
/// However slow the disk, the index lags by no more than this times [`BEHIND_COMMITS`].
const COMMIT_TAKEN_MAX: Duration = Duration::from_secs(15);
/// At the end of the node it follows for at most this long; the rest follows at the next start.
const PARTING_MAX: Duration = Duration::from_secs(2);

/// A callback that runs once the index shows the change that it waits for.
pub(crate) type Answer = Box<dyn FnOnce() + Send>;

/// The changes that the index has not seen yet. Clones share them.
#[derive(Clone, Default)]
pub(crate) struct Backlog(Arc<(Mutex<State>, Condvar)>);

#[derive(Default)]
struct State {
    /// Number of the last change that is stored and derived from.
    upto: u64,
    /// Number of the last change that searches find.
    visible: u64,
    /// The index is new and not filled yet, of which `status` warns.
    is_filling: bool,
    /// Since when searches have been waiting for the index.
    awaited: Option<Instant>,
    /// When the last change was told, and the first of those that wait.
    told: Option<(Instant, Instant)>,
    /// Entries to look at whatever the log of changes says.
    touched: BTreeSet<Subject>,
    recount: bool,
    /// How long the last commit took.
    commit: Duration,
    /// Who waits for `touched`.
    answers: Vec<Answer>,
    /// Who waits until the whole log of changes is followed.
    followers: Vec<Answer>,
    /// Who waits for a sign of life from the index thread.
    pings: Vec<Answer>,
    ended: Option<Instant>,
    /// The index looks at nothing but what a person waits for.
    paused: bool,
    /// There is no index for the moment, and nobody waits for it.
    suspended: bool,
    /// Why a search had no answer.
    complaint: Option<String>,
    failure: Option<Failure>,
}

/// The next task of the index thread.
pub(crate) enum Work {
    /// Look at these entries, all adopted ones too where it says so, commit, and then answer.
    Now {
        touched: BTreeSet<Subject>,
        recount: bool,
        answers: Vec<Answer>,
    },
    /// Follow the log of changes a step further.
    Step { upto: u64 },
    /// Open the index again: it did not answer a search, for this reason.
    Reopen(String),
    /// Commit the index and end the thread.
    End,
}

impl Backlog {
    /// Tells that changes up to this number are stored, and which entries besides them look
    /// different now.
    pub(crate) fn stored(&self, upto: u64, touched: impl IntoIterator<Item = Subject>) {
        let mut state = self.lock();
        let now = Instant::now();
        let first = state.told.map_or(now, |(_, first)| first);
        state.upto = upto;
        state.told = Some((now, first));
        state.touched.extend(touched);
        self.0.1.notify_one();
    }

    /// Tells that a person waits for these entries, and how to answer once they are found.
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

    /// Tells that a person waits until everything that is stored can be found, and how to answer
    /// then.
    pub(crate) fn followed(&self, answer: Answer) {
        let mut state = self.lock();
        state.followers.push(answer);
        if !state.is_working() {
            state.followers.drain(..).for_each(|answer| answer());
        }
        self.0.1.notify_one();
    }

    /// Has the index thread answer between two steps of its work.
    pub(crate) fn ping(&self, answer: Answer) {
        self.lock().pings.push(answer);
        self.0.1.notify_one();
    }

    /// Blocks until the index shows everything that is stored, if it lacks only a little.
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

    /// Returns the number of the last change, if the index lacks only a few up to it.
    pub(crate) fn few_upto(&self) -> Option<u64> {
        let state = self.lock();
        (state.lacks_few() && !state.paused).then_some(state.upto)
    }

    /// Tells up to which change searches find everything now, and whether a new index is filled.
    pub(crate) fn shows(&self, seen: u64, is_complete: bool) {
        let mut state = self.lock();
        (state.visible, state.is_filling, state.awaited) = (seen, !is_complete, None);
    }

    /// Returns the number of the last change that searches reflect.
    pub(crate) fn visible(&self) -> u64 {
        self.lock().visible
    }

    /// Tells how long a commit of the index took.
    pub(crate) fn committed(&self, took: Duration) {
        self.lock().commit = took.min(COMMIT_TAKEN_MAX);
    }

    /// Tells that adopters count differently now.
    pub(crate) fn recount(&self) {
        self.lock().recount = true;
        self.0.1.notify_one();
    }

    /// Leaves the index where it is from now on, but for what a person waits for.
    pub(crate) fn pause(&self) {
        self.lock().paused = true;
    }

    /// Tells that no more comes.
    pub(crate) fn end(&self) {
        self.lock().ended = Some(Instant::now());
        self.0.1.notify_one();
    }

    /// Tells that the index did not answer a search.
    pub(crate) fn complain(&self, why: &str) {
        self.lock().complaint = Some(why.to_owned());
        self.0.1.notify_one();
    }

    /// Tells that there is no index for the moment: nobody is kept waiting for it, and `touched` is
    /// to be looked at later.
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

    /// Tells that there is an index again.
    pub(crate) fn resume(&self) {
        let mut state = self.lock();
        (state.suspended, state.complaint) = (false, None);
    }

    /// Waits; says whether the index is still wanted after that.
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

    /// Returns why the index does not work any more.
    pub(crate) fn failure(&self) -> Option<Failure> {
        self.lock().failure.clone()
    }

    /// Waits for something to do; `seen` is the last change that the index has looked at.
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

    /// The store cannot be read, so that the index does not work any more; nobody is kept waiting
    /// for it.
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

    /// A panic of the other side leaves nothing half done in here.
    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    /// Says whether the index thread is sure to answer somebody who begins to wait now.
    const fn is_working(&self) -> bool {
        self.failure.is_none() && !self.suspended && self.ended.is_none()
    }

    fn lacks_few(&self) -> bool {
        (1..=FEW_CHANGES).contains(&self.upto.saturating_sub(self.visible))
    }

    /// Takes out everybody who waits.
    fn waiting(&mut self) -> Vec<Answer> {
        let mut answers = std::mem::take(&mut self.answers);
        answers.append(&mut self.followers);
        answers
    }

    /// When the index is to follow although nobody waits for it, if the last and the first change
    /// that it lacks were told then.
    fn due(&self, last: Instant, first: Instant) -> Instant {
        // What is touched is in no log, so a crash would lose it.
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

    /// What was touched outside the log of changes would be forgotten: it is looked at before the
    /// end.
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
    fn what_a_person_waits_for_comes_before_what_was_stored_earlier() {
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
    fn a_few_changes_are_left_for_the_next_search_and_many_keep_no_search_waiting() {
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
    fn a_new_index_is_filled_without_a_search_however_little_it_lacks() {
        let (backlog, now) = (Backlog::default(), Instant::now());
        backlog.stored(9, []);
        backlog.shows(0, false);
        assert_eq!(backlog.lock().due(now, now), now + QUIET);
    }

    #[test]
    fn who_waits_for_everything_does_not_keep_the_node_from_stopping() {
        let backlog = Backlog::default();
        backlog.stored(1_000_000, []);
        backlog.followed(Box::new(|| {}));
        backlog.lock().ended = Some(Instant::now() - 2 * PARTING_MAX);
        assert!(matches!(backlog.next(0), Work::Now { answers, .. } if answers.len() == 1));
        assert!(matches!(backlog.next(0), Work::End));
    }

    #[test]
    fn a_publication_is_acknowledged_although_the_index_has_ended() {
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
    fn the_index_waits_longer_where_its_commits_are_slow_and_not_for_ever() {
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
    fn who_waits_for_everything_is_answered_when_the_log_is_followed_to_its_end() {
        let backlog = Backlog::default();
        backlog.stored(9, []);
        backlog.followed(Box::new(|| {}));
        assert!(matches!(backlog.next(0), Work::Step { upto: 9 }));
        assert!(matches!(backlog.next(9), Work::Now { answers, .. } if answers.len() == 1));
    }

    #[test]
    fn at_the_end_the_rest_is_followed_and_what_was_touched_is_not_forgotten() {
        let backlog = Backlog::default();
        backlog.stored(9, [subject("radweg")]);
        backlog.end();
        assert!(matches!(backlog.next(0), Work::Step { upto: 9 }));
        assert!(matches!(backlog.next(9), Work::Now { touched, .. } if touched.len() == 1));
        assert!(matches!(backlog.next(9), Work::End));
    }

    #[test]
    fn an_index_that_is_paused_still_shows_what_a_person_waits_for() {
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
    fn nobody_waits_while_there_is_no_index_and_nothing_is_forgotten() {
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
    fn nobody_waits_for_an_index_that_has_failed() {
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
