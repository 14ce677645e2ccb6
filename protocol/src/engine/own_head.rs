//! Finds out from other members whether the newest own head in this store is the newest that was
//! signed, and reacts to doubts about it.

use super::Engine;
use crate::limits::CLOCKS_AGREE_SECONDS;
use crate::own_head::Answers;
use crate::reconcile::ReconcileStep;
use crate::{Doubt, Output, OwnLineWait};

impl<P: Clone + Ord> Engine<P> {
    /// Returns what keeps the own head from being confirmed; nothing where it is.
    #[must_use]
    pub fn own_line_wait(&self) -> Option<OwnLineWait> {
        self.own_line.wait(self.own_line_answers(), self.now.millis)
    }

    /// Says that one may sign, once enough members hold nothing newer of one's own line.
    pub(super) fn confirm_own_line(&mut self) {
        if self.own_line.is_asking()
            && self
                .own_line
                .confirmed(self.own_line_answers(), self.now.millis)
        {
            self.out(Output::OwnLineConfirmed);
        }
        if self
            .own_line
            .has_caught_up(self.fetches.len() > 0, self.now.millis)
        {
            // Whoever asks about a line of its own has not counted our answer so far.
            for peer in self
                .sessions
                .peers()
                .filter(|peer| self.own_line.is_uncertain(peer))
            {
                self.reconciles.plan(peer, ReconcileStep::Greet);
            }
        }
    }

    /// Takes a person's word that nothing newer was signed, unless a member says otherwise.
    pub(super) fn own_line_stated(&mut self) {
        if self.own_line.stated(self.now.millis) {
            self.out(Output::OwnLineConfirmed);
        }
    }

    /// Asks everybody again, under a new number.
    pub(super) fn doubt_own_line(&mut self, run: u64, is_recent: bool) {
        self.config.run = run;
        self.own_line.doubted(self.now.millis);
        if is_recent {
            self.own_line.continues(self.now.millis);
        }
        self.greet_all();
    }

    /// Looks whether a newer own head that a peer brought is this process's by now. Else another
    /// copy of the home signed it, and may go on.
    pub(super) fn notice_other_signer(&mut self) {
        let held = self
            .config
            .own
            .and_then(|own| self.knowledge.head(&own))
            .map(|head| head.position());
        if let Some(by) = self.own_line.take_outdone(held, self.now.millis) {
            self.own_line.doubted(self.now.millis);
            self.out(Output::OwnLineDoubted {
                doubt: Doubt::SignedElsewhere { by },
            });
        }
    }

    /// A member's clock says that time went on while this process stood still: another copy of the
    /// machine may have signed meanwhile.
    pub(super) fn slept(&mut self) {
        self.own_line.doubted(self.now.millis);
        self.out(Output::OwnLineDoubted {
            doubt: Doubt::Slept,
        });
    }

    /// Says whether a peer is the node of another member.
    pub(super) fn is_members_node(&self, peer: &P) -> bool {
        self.owners
            .of(peer)
            .any(|owner| self.is_other_member(owner))
    }

    /// Counts members, each with one voice however many nodes it has. UnknownIdentities have none.
    fn own_line_answers(&self) -> Answers {
        let counts = |owner: &_| self.is_other_member(owner);
        let agreed = self.owners.voices(self.own_line.agreed(), counts);
        let is_certain =
            |peer: &&P| !self.own_line.is_uncertain(peer) && self.shows_same_time(peer);
        Answers {
            members: self.other_members,
            known: self.known_members,
            certain: agreed.values().filter(|peer| is_certain(peer)).count(),
            agreed: agreed.len(),
            silent: self
                .sessions
                .peers()
                .filter(|peer| !self.own_line.agreed().contains(peer) && self.is_members_node(peer))
                .count(),
        }
    }

    fn shows_same_time(&self, peer: &P) -> bool {
        self.clocks
            .ahead_of(peer, self.now)
            .is_some_and(|ahead| ahead.unsigned_abs() <= CLOCKS_AGREE_SECONDS)
    }
}
