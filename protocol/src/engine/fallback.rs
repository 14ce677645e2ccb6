//! Prevents a slow source from delaying a catalog that members can deliver.
//!
//! Each catalog has at most one active pull, and gossip reports only the first peer that announces
//! a head. A guest could announce a head first and then stall. Without a fallback, that guest would
//! be the only known source.

use kreisnetz_identity::PublisherId;
use rand_core::Rng;

use super::Engine;
use crate::limits::SOURCES_MAX;
use crate::limits::{
    FALLBACK_PEERS, GUEST_PULL_MS, LATE_MS, RECOVERY_FALLBACK_MS, RECOVERY_FALLBACKS,
};
use crate::reconcile::ReconcileStep;

/// A timer that guards against a stalled catalog download. When it expires, the node requests the
/// catalog from members.
#[derive(Clone, Copy, Debug)]
pub(super) struct Fallback {
    due: u64,
    /// Number of previous attempts.
    round: u32,
}

impl<P: Clone + Ord> Engine<P> {
    /// Whether `peer` is a non-member that should be asked only after the connected members.
    pub(super) fn is_deprioritised(&self, peer: &P) -> bool {
        !self.catch_up.is_active()
            && !self.is_members_node(peer)
            && self.sessions.peers().any(|peer| self.is_members_node(peer))
    }

    /// Moves a catalog download from a non-member to `peer`, if `peer` is a member.
    pub(super) fn prefer_member(&mut self, publisher: PublisherId, peer: &P) {
        if !self.is_members_node(peer) {
            return;
        }
        let is_guest = |other: &P| self.is_deprioritised(other);
        let active_source = self.fetches.active_source(&publisher);
        // If all sources are guests, they have filled the list and `peer` was not added.
        if active_source.is_some_and(is_guest) || self.fetches.sources_of(&publisher).all(is_guest)
        {
            self.reassign(publisher, std::slice::from_ref(peer), false);
        }
    }

    /// Frees a place among a catalog's sources for `peer` if it adds a voice. Otherwise the nodes of
    /// one county could take all places and withhold the catalog.
    pub(super) fn make_room_for(&mut self, publisher: PublisherId, peer: &P) {
        let sources: Vec<&P> = self.fetches.sources_of(&publisher).collect();
        if sources.len() < SOURCES_MAX || !self.is_members_node(peer) {
            return;
        }

        let voices = |peer: &P| {
            let owners = self.owners.of(peer);
            owners.map(|owner| self.voice(owner)).collect::<Vec<_>>()
        };
        let count = |voice: &_| {
            sources
                .iter()
                .filter(|source| voices(source).contains(voice))
                .count()
        };
        let adds_voice = voices(peer).iter().any(|voice| count(voice) == 0);
        let is_spare = |source: &&P| voices(source).iter().all(|voice| count(voice) > 1);

        if adds_voice && let Some(spare) = sources.iter().copied().find(is_spare).cloned() {
            self.fetches.remove_source(&publisher, &spare);
        }
    }

    /// Schedules a request to the members as a fallback, in case an untrusted peer fails to deliver
    /// the catalog.
    ///
    /// After a key change, all peers count as untrusted, because someone who stole the publisher's
    /// old key could pose as a member.
    pub(super) fn plan_fallback(&mut self, publisher: PublisherId, peer: &P, not_before: u64) {
        let has_guest = self
            .fetches
            .sources_of(&publisher)
            .chain([peer])
            .any(|source| self.is_deprioritised(source));
        if (has_guest || self.is_recovering(&publisher))
            && let Some(target) = self.fetches.target(&publisher)
        {
            let available_at =
                self.intake
                    .available_at_unverified(&publisher, target.epoch, self.now.millis);
            let start = not_before.max(available_at);

            // Further announcements must not postpone the fallback.
            let due = start + GUEST_PULL_MS;
            let planned = self
                .fallbacks
                .entry(publisher)
                .or_insert(Fallback { due, round: 0 });
            planned.due = planned.due.min(due);
        }
    }

    /// Requests the overdue catalogs from members.
    pub(super) fn run_fallbacks(&mut self) {
        let now = self.now.millis;
        let overdue: Vec<_> = self
            .fallbacks
            .extract_if(.., |_, fallback| fallback.due <= now)
            .collect();

        for (publisher, Fallback { round, .. }) in overdue {
            // Keep retrying during a recovery: a key thief can relay the new head before any member
            // has its catalog.
            if round < RECOVERY_FALLBACKS && self.is_recovering(&publisher) {
                let next = Fallback {
                    due: now + (RECOVERY_FALLBACK_MS << round),
                    round: round + 1,
                };
                self.fallbacks.insert(publisher, next);
                self.compare_with_guests();
            }

            let active_source = self.fetches.active_source(&publisher);
            if !self.is_pulling_enabled
                || self.fetches.target(&publisher).is_none()
                || active_source.is_some_and(|peer| !self.is_deprioritised(peer))
            {
                continue;
            }

            if self.fetches.storing_from(&publisher).is_some() {
                // The guest's data may still fail verification.
                let due = now + GUEST_PULL_MS;
                self.fallbacks.insert(publisher, Fallback { due, round });
            } else if self.announced.contains_key(&publisher) {
                self.fetch_from_members(publisher, None);
            } else {
                self.compare_with_member(publisher);
                let due = self.next_fallback_comparison;
                self.fallbacks.insert(publisher, Fallback { due, round });
            }
        }
    }

    /// Reconciles with all non-member peers, because one of them may be a member that has changed
    /// its keys.
    fn compare_with_guests(&mut self) {
        let guests: Vec<P> = self
            .sessions
            .peers()
            .filter(|peer| self.is_deprioritised(peer))
            .cloned()
            .collect();
        for guest in guests {
            self.reconciles.plan(&guest, ReconcileStep::List);
        }
    }

    /// Reconciles with a member to check whether an announced catalog really exists.
    ///
    /// This is rate-limited, because anyone can forge an announcement.
    fn compare_with_member(&mut self, publisher: PublisherId) {
        if self.now.millis >= self.next_fallback_comparison {
            self.next_fallback_comparison = self.now.millis + LATE_MS;
            if let Some(member) = self.sample_members(publisher, None).first() {
                self.reconciles.plan(member, ReconcileStep::List);
            }
        }
    }

    pub(super) fn fallback_deadline(&self) -> u64 {
        let due = self.fallbacks.values().map(|fallback| fallback.due);
        due.min().unwrap_or(u64::MAX)
    }

    /// Requests a catalog from its publisher and from random members.
    ///
    /// Does nothing without a verified announcement of the catalog, since an unverified one may be
    /// forged.
    pub(super) fn fetch_from_members(&mut self, publisher: PublisherId, except: Option<&P>) {
        if !self.announced.contains_key(&publisher) || self.catch_up.is_active() {
            return;
        }
        let members = self.sample_members(publisher, except);
        if !members.is_empty() {
            self.reassign(publisher, &members, true);
        }
    }

    fn sample_members(&mut self, publisher: PublisherId, except: Option<&P>) -> Vec<P> {
        let peers = self.sessions.peers();
        let mut members: Vec<P> = peers
            .filter(|peer| Some(*peer) != except && self.is_members_node(peer))
            .cloned()
            .collect();
        members.sort_by_cached_key(|peer| {
            let is_publisher = self.owners.of(peer).any(|owner| *owner == publisher);
            (!is_publisher, self.entropy.next_u32())
        });
        members.truncate(FALLBACK_PEERS);
        members
    }

    fn reassign(&mut self, publisher: PublisherId, members: &[P], is_guess: bool) {
        let now = self.now.millis;
        if let Some(request) = self.fetches.reassign(publisher, members, is_guess, now) {
            self.cancel(request);
        }
    }
}
