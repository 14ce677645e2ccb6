//! Keeps the input of admission up to date with the store, and runs the rule.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::NetworkFile;
use kreisnetz_catalog::admission::{
    Admission, Holds, Membership, Outcome, Policy, Profile, Register,
};
use kreisnetz_entries::Vouch;
use kreisnetz_identity::PublisherId;
use kreisnetz_store::Reader;
use tokio::sync::watch;

use crate::derived::{Derived, KnownPublisher, MembershipView};
use crate::home::store::read_failure;

/// The input of admission and the result of its last run.
#[derive(Debug)]
pub(crate) struct Admitting {
    /// Shared with the view that was published last; copied when it changes while that is in use.
    register: Arc<Register>,
    holds: Holds,
    /// What the last run gave, and its day: the next one looks at what has changed since.
    last: Option<(Outcome, Date)>,
    /// Counts the changes of what admission reads.
    due: watch::Sender<u64>,
}

/// The result of one run of admission.
#[derive(Debug)]
pub(crate) struct Admitted {
    pub(crate) outcome: Outcome,
    pub(crate) register: Arc<Register>,
    pub(crate) are_holds_new: bool,
    day: Date,
}

impl Admitting {
    /// Takes over what is stored. Nothing is due: the caller runs it once.
    pub(crate) fn new(
        network: &NetworkFile,
        policy: Policy,
        derived: &Derived,
        holds: Holds,
    ) -> Self {
        Self {
            register: Arc::new(register_of(network, policy, derived)),
            holds,
            last: None,
            due: watch::channel(0).0,
        }
    }

    /// Returns a receiver that is told of every change of what admission reads.
    pub(crate) fn due(&self) -> watch::Receiver<u64> {
        self.due.subscribe()
    }

    /// Updates admission from the current identities and catalogs of these publishers.
    pub(crate) fn follow<'a>(
        &mut self,
        publishers: impl IntoIterator<Item = &'a PublisherId>,
        derived: &Derived,
    ) {
        let mut is_changed = false;
        for known in publishers
            .into_iter()
            .filter_map(|id| derived.publisher(id))
        {
            is_changed |= self.follow_identity(known);
            is_changed |= self.follow_vouches(known, derived);
        }
        if is_changed {
            self.due.send_modify(|changes| *changes += 1);
        }
    }

    /// Says whether somebody vouches for a publisher, or the local policy names it.
    pub(crate) fn is_spoken_for(&self, publisher: &PublisherId) -> bool {
        self.register.spoken_for().contains(publisher)
    }

    /// Forgets an identity that is kept no longer.
    pub(crate) fn forget(&mut self, publisher: &PublisherId) {
        Arc::make_mut(&mut self.register).remove_identity(publisher);
        self.due.send_modify(|changes| *changes += 1);
    }

    fn follow_identity(&mut self, known: &KnownPublisher) -> bool {
        let id = known.identity.publisher();
        let is_new = self.register.identity(&id).is_none();
        if is_new {
            Arc::make_mut(&mut self.register).set_identity(id, Profile::of(&known.identity));
        }
        is_new
    }

    fn follow_vouches(&mut self, known: &KnownPublisher, derived: &Derived) -> bool {
        let id = known.identity.publisher();
        let told: BTreeSet<_> = derived
            .vouches
            .of(&id)
            .map(|(_, vouch)| vouch.digest())
            .collect();
        let before: BTreeSet<_> = self
            .register
            .given(&id)
            .map(|vouch| vouch.digest())
            .collect();
        if told != before {
            Arc::make_mut(&mut self.register).set_vouches(id, vouches_of(&id, derived));
        }
        told != before
    }

    /// Runs the rule for a day, under the local policy of now.
    pub(crate) fn admit(&mut self, policy: Policy, today: Date) -> Admitted {
        if *self.register.policy() != policy {
            Arc::make_mut(&mut self.register).set_policy(policy);
        }
        // Until this one is durable, a run that follows must not go on from it, nor from the one
        // before: its changes are taken.
        let last = self.last.take();
        let previous = last.as_ref().map(|(outcome, day)| (outcome, *day));
        let outcome = Arc::make_mut(&mut self.register).admit_after(today, previous, &self.holds);
        let are_holds_new = outcome.holds != self.holds;
        Admitted {
            outcome,
            register: Arc::clone(&self.register),
            are_holds_new,
            day: today,
        }
    }

    /// Goes on from a run whose holds are durable now.
    pub(crate) fn hold(&mut self, Admitted { outcome, day, .. }: Admitted) {
        self.holds = outcome.holds.clone();
        self.last = Some((outcome, day));
    }
}

/// Returns the membership view that follows from a store, without anything being written: for whoever
/// only reads.
pub(crate) fn membership_of(
    own: PublisherId,
    network: &NetworkFile,
    policy: Policy,
    (derived, reader): (&Derived, &Reader),
    today: Date,
) -> Result<MembershipView, Failure> {
    let register = register_of(network, policy, derived);
    let Outcome { admission, .. } = register.admit(today, &reader.holds().map_err(read_failure)?);
    Ok(MembershipView {
        own,
        admission,
        register: Arc::new(register),
    })
}

/// Writes into the log who came and who went.
pub(super) fn report(before: &Admission, after: &Admission) {
    for (publisher, reason) in after.all() {
        let (was, is) = (before.membership(&publisher), Membership::from(reason));
        match (was.is_member(), is.is_member()) {
            (false, true) => {
                tracing::info!(event = "admitted", %publisher, "a publisher belongs to the network now")
            }
            (true, false) => {
                tracing::warn!(event = "not_admitted", %publisher, "a publisher belongs to the network no more")
            }
            _ => {}
        }
    }
}

fn register_of(network: &NetworkFile, policy: Policy, derived: &Derived) -> Register {
    let mut register = Register::new(network);
    register.set_policy(policy);
    for (id, known) in &derived.publishers {
        register.set_identity(*id, Profile::of(&known.identity));
        register.set_vouches(*id, vouches_of(id, derived));
    }
    register
}

fn vouches_of(author: &PublisherId, derived: &Derived) -> impl Iterator<Item = Vouch> {
    derived.vouches.of(author).map(|(_, vouch)| *vouch)
}
