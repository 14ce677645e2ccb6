//! Takes over a new view of what the node holds and wants.

use std::sync::Arc;

use kreisnetz_catalog::Ranked;
use kreisnetz_identity::{PublisherId, Verified};

use super::Engine;
use crate::limits::{GOSSIP_LEAD_MS, STRANGERS_WANTED_MAX};
use crate::need::Need;
use crate::{Knowledge, Notice, Output, View};

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn view_changed(&mut self, view: View<P>) {
        let now = self.now.millis;
        let before = self.hello();
        let lapsed = self.admission.lapsed_in(&view.admission);
        let admitted = view.admission.lapsed_in(&self.admission);
        let has_readmitted = admitted.iter().any(|id| self.knowledge.head(id).is_some());

        let misses_other_entries = view.missing_entries != self.missing_entries;

        let stored = view.knowledge.clone();
        let added = self.adopt_identities(&stored);
        self.adopt_wishes(view);
        self.adopt_heads(&stored);
        let has_deleted = self.forget_deleted(&stored);
        for publisher in added {
            self.newcomer_arrived(publisher, 0);
        }
        for publisher in &lapsed {
            self.stop_waiting_for(*publisher);
        }

        let after = self.hello();
        let is_new_charter = after.charter != before.charter;
        if is_new_charter {
            self.plan_news(now);
        } else if after != before {
            self.plan_news(now + GOSSIP_LEAD_MS);
        }

        let has_regrouped = !lapsed.is_empty() || has_readmitted || has_deleted;
        for neighbour in self.neighbours.values_mut() {
            // We keep only a part of each list, and the rest may matter now.
            let comparison = &mut neighbour.comparison;
            if has_regrouped || comparison.is_truncated {
                comparison.listed = None;
                comparison.list.plan(now);
            }
            // A long chain of versions takes several responses.
            if is_new_charter {
                neighbour.retries.reset(Need::Charter, now);
            }
            if misses_other_entries {
                neighbour.retries.reset(Need::Entries, now);
            }
        }
        for peer in self.peers() {
            self.review(&peer);
        }
    }

    /// Takes over everything in `view` except for its knowledge.
    pub(super) fn adopt_wishes(&mut self, view: View<P>) {
        self.admission = view.admission;
        self.member_count = self.admission.members().count();
        let own = self.own();
        let admission = &self.admission;
        let is_member = |publisher: &PublisherId| admission.membership(publisher).is_member();
        self.knowledge
            .sort(|publisher| is_member(publisher) || own == Some(*publisher));
        self.newcomers.admitted(is_member);

        self.charters.chain = view.charter;
        self.owners = view.owners;
        self.plan_first_clocks();
        self.handbacks.set(view.losers, self.now.millis);
        self.missing_entries = view.missing_entries;
        self.is_intake_open = view.is_intake_open;

        let wanted = view.wanted_identities.iter().copied();
        let missing = wanted.filter(|publisher| self.lacks_identity(publisher));
        self.guessed_identities = missing.take(STRANGERS_WANTED_MAX).collect();
        self.pin_identities(view.wanted_identities);

        if self.followed.set(view.followed) {
            self.dial_followed();
        }
    }

    /// Adds the identities that did not come from a peer, and returns their publishers.
    fn adopt_identities(&mut self, stored: &Knowledge) -> Vec<PublisherId> {
        self.newcomers
            .confirm_evictions(|publisher| !stored.identities.contains_key(publisher));

        let mut added = Vec::new();
        for (publisher, identity) in stored.identities.iter() {
            let is_being_deleted =
                self.newcomers.is_evicted(publisher) && stored.head(publisher).is_none();
            if self.identity(publisher).is_none() && !is_being_deleted {
                self.knowledge.add_identity(Arc::clone(identity));
                added.push(*publisher);
            }
        }
        added
    }

    /// Adds the heads and conflicts that did not come from a peer.
    fn adopt_heads(&mut self, stored: &Knowledge) {
        for head in stored.heads() {
            let publisher = head.publisher;
            if self.held(&publisher) < Some(head.rank()) {
                self.advance(Verified::clone(head));
                // The store's answer to a pull may still be on its way, and is reported then.
                if self.own() != Some(publisher) && !self.pulls.is_storing(&publisher) {
                    let seq = head.seq;
                    self.out(Output::Notice(Notice::Replicated { publisher, seq }));
                }
            }
            if let Some(conflict) = stored.frontier.conflict(&publisher) {
                self.knowledge.frontier.keep_conflict(conflict);
            }
        }
    }

    /// Forgets the catalogs that the store has deleted. Returns whether there were any.
    fn forget_deleted(&mut self, stored: &Knowledge) -> bool {
        let recent = std::mem::take(&mut self.stored_since_view);
        let held = self.knowledge.heads().map(|head| head.publisher);
        let deleted: Vec<PublisherId> = held
            .filter(|publisher| stored.head(publisher).is_none() && !recent.contains(publisher))
            .collect();

        for publisher in &deleted {
            self.knowledge.forget_catalog(publisher);
        }
        !deleted.is_empty()
    }

    /// Stops waiting for the catalog of a publisher that is no longer a member, unless it is ours.
    fn stop_waiting_for(&mut self, publisher: PublisherId) {
        if !self.validator().accepts(&publisher) {
            self.awaited.remove(&publisher);
            self.cancel_pull(publisher);
            self.pulls.forget_history(&publisher, false);
        }
    }
}
