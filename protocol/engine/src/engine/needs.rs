//! Derives the needs from the view and a neighbour's offers, and keeps the table of next tries in
//! step with them.
//!
//! A need lasts until the view satisfies it, or the neighbour no longer offers it. No failure ends
//! one.

use std::collections::BTreeSet;

use kreisnetz_catalog::Rank;
use kreisnetz_identity::PublisherId;

use super::Engine;
use crate::backoff::Pace;
use crate::limits::GUESSED_NEIGHBOURS_MAX;
use crate::need::{Lane, Need};
use crate::neighbour::Neighbour;

impl<P: Clone + Ord> Engine<P> {
    /// Returns what we need from `peer` about `publisher`.
    fn need_about(&self, peer: &P, publisher: PublisherId) -> Option<(Need, Lane)> {
        let Some(offer) = self.neighbours.get(peer)?.offers.get(&publisher) else {
            // A vouch arrives before the catalog that it admits, and often before the identity.
            let is_guessed = self.guessed_identities.contains(&publisher)
                && self.lacks_identity(&publisher)
                && self.may_guess_at(peer);
            return is_guessed.then_some((Need::Identity(publisher), Lane::Guess));
        };

        let is_catalog_needed = offer
            .rank()
            .is_some_and(|rank| self.needs_catalog(&publisher, rank));
        // A batch brings the identity along.
        if is_catalog_needed
            && (self.identity(&publisher).is_some() || !self.pulls.history(&publisher).is_alone)
        {
            let lane = if self.followed.has_publisher(&publisher) {
                Lane::Followed
            } else {
                Lane::Catalog
            };
            return Some((Need::Catalog(publisher), lane));
        }

        let is_wanted = is_catalog_needed || self.newcomers.is_pinned(&publisher);
        if is_wanted && self.lacks_identity(&publisher) {
            return Some((Need::Identity(publisher), Lane::Inquiry));
        }
        self.has_other_conflict(&publisher, offer)
            .then_some((Need::Conflict(publisher), Lane::Inquiry))
    }

    /// Whether to ask `peer` for identities that it has not offered.
    ///
    /// A node that serves the country would send hundreds of requests for each vouch. It asks only
    /// those that it has dialled, and newcomers introduce themselves to such nodes anyway.
    fn may_guess_at(&self, peer: &P) -> bool {
        if self.neighbours.len() <= GUESSED_NEIGHBOURS_MAX {
            return self.is_known_node(peer);
        }
        let neighbour = self.neighbours.get(peer);
        neighbour.is_some_and(|neighbour| neighbour.is_dialled)
    }

    /// Whether we would store the catalog with the head `rank`.
    pub(super) fn needs_catalog(&self, publisher: &PublisherId, rank: Rank) -> bool {
        self.held(publisher) < Some(rank)
            && self.validator().accepts(publisher)
            && !self.config.is_former_epoch(publisher, rank.epoch)
            && !self.awaits_later_epoch(publisher, rank.epoch)
            && !self.is_unreadable(publisher, rank)
    }

    /// Returns the needs that concern only this node and `peer`.
    fn own_affairs(&self, peer: &P, neighbour: &Neighbour) -> Vec<(Need, Lane)> {
        let mut needs = Vec::new();
        if self.has_other_charter(neighbour) {
            needs.push((Need::Charter, Lane::Charter));
        }
        for head in neighbour.losers.keys() {
            needs.push((Need::Loser(*head), Lane::Loser));
        }
        for (head, publisher) in self.handbacks.all() {
            let is_owner = self.owners.of(peer).any(|owner| *owner == publisher);
            if is_owner && self.own() != Some(publisher) {
                needs.push((Need::Handback(head), Lane::Inquiry));
            }
        }
        if !self.missing_entries.is_empty() && self.is_known_node(peer) {
            needs.push((Need::Entries, Lane::Inquiry));
        }
        if self.own().is_some_and(|own| !self.is_member(&own)) {
            needs.push((Need::Introduction, Lane::Inquiry));
        }
        needs
    }

    /// Derives all needs at `peer` again.
    pub(super) fn review(&mut self, peer: &P) {
        let Some(neighbour) = self.neighbours.get(peer) else {
            return;
        };
        let mut publishers: BTreeSet<PublisherId> = neighbour.offers.keys().copied().collect();
        publishers.extend(neighbour.retries.needs().filter_map(Need::publisher));
        if self.may_guess_at(peer) {
            publishers.extend(&self.guessed_identities);
        }

        self.review_own_affairs(peer);
        for publisher in publishers {
            self.review_publisher(peer, publisher);
        }
    }

    pub(super) fn review_own_affairs(&mut self, peer: &P) {
        let Some(neighbour) = self.neighbours.get(peer) else {
            return;
        };
        let needs = self.own_affairs(peer, neighbour);
        let is_over = |need: &Need| {
            need.publisher().is_none() && needs.iter().all(|(derived, _)| derived != need)
        };
        let over: Vec<Need> = neighbour.retries.needs().filter(is_over).collect();

        if let Some(neighbour) = self.neighbours.get_mut(peer) {
            for need in over {
                neighbour.retries.remove(need);
            }
            for (need, lane) in needs {
                neighbour.retries.insert(need, lane, self.now.millis);
            }
        }
    }

    pub(super) fn review_publisher(&mut self, peer: &P, publisher: PublisherId) {
        let neighbour = self.neighbours.get(peer);
        let offer = neighbour.and_then(|neighbour| neighbour.offers.get(&publisher).copied());
        let is_met = offer.is_some_and(|offer| !self.is_new(&publisher, &offer));
        if let Some(rank) = offer.and_then(|offer| offer.rank()) {
            self.count_if_unreadable(publisher, rank, peer);
        }
        let derived = self.need_about(peer, publisher);

        let Some(neighbour) = self.neighbours.get_mut(peer) else {
            return;
        };
        if is_met {
            neighbour.offers.remove(&publisher);
        }
        for need in Need::all_about(publisher) {
            match derived {
                Some((derived, lane)) if derived == need => {
                    neighbour.retries.insert(need, lane, self.now.millis);
                }
                _ => neighbour.retries.remove(need),
            }
        }
    }

    /// Derives the needs about `publisher` again, at all neighbours.
    pub(super) fn review_everywhere(&mut self, publisher: PublisherId) {
        let is_involved = |neighbour: &Neighbour| {
            neighbour.offers.contains_key(&publisher)
                || Need::all_about(publisher).any(|need| neighbour.retries.get(need).is_some())
        };
        let involved: Vec<P> = self
            .neighbours
            .iter()
            .filter(|(_, neighbour)| is_involved(neighbour))
            .map(|(peer, _)| peer.clone())
            .collect();
        for peer in involved {
            self.review_publisher(&peer, publisher);
        }
    }

    /// Schedules the next try for `need` at `peer`, no earlier than `not_before`.
    pub(super) fn retry(&mut self, peer: &P, need: Need, pace: Pace, not_before: u64) {
        if let Some(neighbour) = self.neighbours.get_mut(peer) {
            let now = self.now.millis;
            neighbour.retries.failed(need, now, pace, not_before);
        }
    }

    /// Returns how soon to try again when `peer` has not delivered what it offers.
    pub(super) fn pace_of(&self, peer: &P) -> Pace {
        if self.is_known_node(peer) {
            Pace::SOON
        } else {
            Pace::GUEST
        }
    }
}
