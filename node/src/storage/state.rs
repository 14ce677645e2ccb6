//! The state that the storage thread owns, and the update of everything that is derived from the
//! store.

use std::collections::BTreeSet;
use std::ops::ControlFlow;
use std::sync::Arc;

use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::{Leaf, VerifiedUpdate};
use kreisnetz_identity::{IdentityLog, PublisherId, SecretKey};
use kreisnetz_net::pulse::Pulse;
use kreisnetz_store::{Guard, GuardState, Store};
use tokio::sync::{oneshot, watch};

use super::admission::Admitting;
use super::open_files::OpenFiles;
use crate::derived::follow::{follow_ledger, follow_repository, is_derived_from};
use crate::derived::{Derived, KnownPublisher, MembershipView, Subject};
use crate::home::disk_space::Room;
use crate::home::store;
use crate::index::backlog::Backlog;
use crate::index::indexer::Indexer;
use crate::system::clock::Clock;

/// Everything that the storage thread owns. There is one per process.
#[derive(Debug)]
pub struct Storage {
    pub(crate) store: Store,
    pub(crate) guard: Guard,
    /// What store and guard write to.
    pub(crate) files: OpenFiles,
    pub(crate) pulse: Pulse,
    /// Pauses after which peers were asked.
    pub(crate) pauses: u64,
    /// The guard's state, for whoever waits for it.
    pub(crate) guard_state: watch::Sender<GuardState>,
    pub(crate) key: SecretKey,
    pub(crate) log: Arc<IdentityLog>,
    pub(crate) indexer: Option<Indexer>,
    pub(crate) backlog: Backlog,
    pub(crate) derived: watch::Sender<Arc<Derived>>,
    pub(crate) membership: watch::Sender<Arc<MembershipView>>,
    pub(crate) admitting: Admitting,
    pub(crate) clock: Clock,
    /// The day for which the index counted adopters.
    pub(crate) counted_on: Date,
    pub(crate) room: Room,
}

/// Whether the storage thread continues after a command, or ends because the disk fails.
pub(crate) type Step = ControlFlow<Failure>;

impl Storage {
    /// Takes newly stored identities and catalogs over into what is derived, and tells the index.
    pub(crate) fn follow_all<'a>(
        &mut self,
        identities: impl IntoIterator<Item = Arc<IdentityLog>>,
        stored: impl IntoIterator<Item = &'a VerifiedUpdate>,
    ) -> Result<(), Failure> {
        let mut derived = Derived::clone(&self.derived.borrow());
        let (mut disputed, mut heard): (BTreeSet<PublisherId>, BTreeSet<PublisherId>) =
            Default::default();
        let mut judged_anew: BTreeSet<PublisherId> = BTreeSet::new();
        for log in identities {
            know(&mut derived, Arc::clone(&log));
            // An event may void the head that is held, and a new epoch resolve what froze the
            // catalog.
            judged_anew.insert(log.publisher());
            heard.insert(log.publisher());
        }
        let mut touched: Vec<Subject> = Vec::new();
        for update in stored {
            let head = update.head().clone();
            let publisher = head.publisher;
            if let Some(known) = derived.publishers.get_mut(&publisher) {
                Arc::make_mut(&mut known.issued).insert(head.seq, head.issued);
                Arc::make_mut(&mut known.received).note(head.position(), self.clock.unix_ms());
                known.head = Some(head);
            }
            // A further head may tell more of what is common.
            disputed.insert(publisher);
            heard.insert(publisher);
            touched.extend(self.follow(update, &mut derived)?);
        }
        disputed.retain(|publisher| {
            derived
                .publisher(publisher)
                .is_some_and(|known| known.is_contradicted() || known.is_frozen())
        });
        disputed.append(&mut judged_anew);
        self.derived.send_replace(Arc::new(derived));
        for publisher in disputed {
            self.refreeze(publisher)?;
        }
        self.admitting.follow(&heard, &self.derived.borrow());
        self.backlog.stored(
            self.store
                .reader()
                .sequence()
                .map_err(store::read_failure)?,
            touched,
        );
        self.count_for_today();
        Ok(())
    }

    /// Lets the index count adopters again once a day.
    pub(super) fn count_for_today(&mut self) {
        let today = self.clock.today();
        if today != self.counted_on {
            self.counted_on = today;
            self.backlog.recount();
        }
    }

    pub(super) fn tell_guard(&self) {
        let now = self.guard.state();
        self.guard_state
            .send_if_modified(|state| std::mem::replace(state, now) != now);
    }

    pub(crate) fn change(&self, change: impl FnOnce(&mut Derived)) {
        let mut derived = Derived::clone(&self.derived.borrow());
        change(&mut derived);
        self.derived.send_replace(Arc::new(derived));
    }

    /// Returns entries of others whose adopters or originals changed, and the publisher's unchanged
    /// ones where it says something else of itself.
    fn follow(
        &self,
        update: &VerifiedUpdate,
        derived: &mut Derived,
    ) -> Result<Vec<Subject>, Failure> {
        let publisher = update.head().publisher;
        let rural_type = |derived: &Derived| {
            derived
                .publisher(&publisher)
                .and_then(|known| known.rural_type.clone())
        };
        let (before, mut touched) = (rural_type(derived), Vec::new());
        let reader = self.store.reader();
        let changed = update
            .changed()
            .iter()
            .map(|leaf| (leaf.slug(), Some(leaf)));
        for (slug, leaf) in changed.chain(update.removed().iter().map(|slug| (slug, None))) {
            let subject = (publisher, slug.clone());
            if is_derived_from(&subject, leaf.map(Leaf::kind), derived) {
                touched.extend(follow_ledger(&subject, derived, reader)?);
            }
            touched.extend(follow_repository(
                &subject,
                leaf,
                update.entries(),
                derived,
                reader,
            )?);
        }
        if rural_type(derived) != before {
            let unchanged = update
                .leaves()
                .iter()
                .filter(|leaf| update.changed().binary_search(leaf).is_err());
            touched.extend(unchanged.map(|leaf| (publisher, leaf.slug().clone())));
        }
        Ok(touched)
    }
}

/// Takes over an identity that is new or has grown.
fn know(derived: &mut Derived, log: Arc<IdentityLog>) {
    let known = derived.publishers.entry(log.publisher());
    known
        .and_modify(|known| known.log = log.clone())
        .or_insert_with(|| KnownPublisher::new(log));
}

/// Answers; somebody who no longer waits is no reason to stop.
pub(crate) fn answer<T>(reply: oneshot::Sender<T>, answer: T) -> Step {
    let _ = reply.send(answer);
    ControlFlow::Continue(())
}

/// Answers with what was done; a failure of the disk ends the thread.
pub(super) fn finished<T>(
    done: Result<T, Failure>,
    reply: oneshot::Sender<Result<T, Failure>>,
) -> Step {
    match done {
        Err(failure) if failure.slug() != ErrorCode::NotFound => fail(reply, failure),
        done => answer(reply, done),
    }
}

pub(crate) fn fail<T>(reply: oneshot::Sender<Result<T, Failure>>, failure: Failure) -> Step {
    let _ = reply.send(Err(failure.clone()));
    ControlFlow::Break(failure)
}
