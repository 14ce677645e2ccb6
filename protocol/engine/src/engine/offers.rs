//! Remembers what each neighbour offers that is newer than ours.
//!
//! An offer ends with its connection, or with the neighbour's next list.

use std::collections::BTreeMap;

use kreisnetz_catalog::{FrontierItem, Rank};
use kreisnetz_identity::PublisherId;

use super::Engine;
use crate::limits::{GUEST_OFFERS_MAX, LATE_MS, PUBLISHERS_MAX, STRANGERS_WANTED_MAX};
use crate::need::Need;
use crate::neighbour::{Announced, Offer};

impl<P: Clone + Ord> Engine<P> {
    /// Replaces the offers of `peer` by those in its list.
    pub(super) fn replace_offers(&mut self, peer: &P, items: &[FrontierItem]) {
        let is_new = |item: &&FrontierItem| self.is_new(&item.publisher, &Offer::listed(item));
        let mut items: Vec<&FrontierItem> = items.iter().filter(is_new).collect();
        let limit = self.offers_max(peer);
        let is_truncated = items.len() > limit;
        if is_truncated {
            items.sort_by_cached_key(|item| {
                let is_wanted = self.newcomers.is_pinned(&item.publisher);
                (!self.is_member(&item.publisher), !is_wanted)
            });
            items.truncate(limit);
        }

        let offers = items
            .into_iter()
            .map(|item| (item.publisher, Offer::listed(item)));
        self.set_listed(peer, offers.collect());
        if let Some(neighbour) = self.neighbours.get_mut(peer) {
            neighbour.comparison.is_truncated = is_truncated;
        }
    }

    /// Ends what `peer` has only announced, because its list is still the same.
    pub(super) fn end_announced_offers(&mut self, peer: &P) {
        let Some(neighbour) = self.neighbours.get(peer) else {
            return;
        };
        let listed = neighbour
            .offers
            .iter()
            .filter(|(_, offer)| offer.listed.is_some())
            .map(|(publisher, offer)| (*publisher, offer.without_announcement()));
        self.set_listed(peer, listed.collect());
    }

    fn set_listed(&mut self, peer: &P, mut offers: BTreeMap<PublisherId, Offer>) {
        let now = self.now.millis;
        let limit = self.offers_max(peer);
        let Some(neighbour) = self.neighbours.get_mut(peer) else {
            return;
        };
        let before = std::mem::take(&mut neighbour.offers);

        // A peer relays a head before it has the catalog, so its list cannot show that yet.
        for (publisher, offer) in &before {
            let recent = offer.announced.filter(|head| now < head.at + LATE_MS);
            let has_room = offers.len() < limit || offers.contains_key(publisher);
            if recent.is_some() && has_room {
                offers.entry(*publisher).or_default().announced = recent;
            }
        }

        let mut changed = Vec::new();
        for (publisher, offer) in &offers {
            let earlier = before.get(publisher).copied().unwrap_or_default();
            if offer.without_announcement() != earlier.without_announcement() {
                for need in Need::all_about(*publisher) {
                    neighbour.retries.reschedule(need, now);
                }
            }
            if *offer != earlier {
                changed.push(*publisher);
            }
        }
        let ended = before.keys().filter(|id| !offers.contains_key(id));
        changed.extend(ended);

        neighbour.offers = offers;
        for publisher in changed {
            self.review_publisher(peer, publisher);
        }
    }

    /// Records that `peer` has relayed the head `rank`, or is assumed to have seen it.
    pub(super) fn add_offer(
        &mut self,
        peer: &P,
        publisher: PublisherId,
        rank: Rank,
        is_guess: bool,
    ) {
        let now = self.now.millis;
        let limit = self.offers_max(peer);
        // A non-member's head cannot be verified, so it must leave room for those of members.
        let limit = if self.is_member(&publisher) {
            limit
        } else {
            limit.min(GUEST_OFFERS_MAX) / 2
        };
        let Some(neighbour) = self.neighbours.get_mut(peer) else {
            return;
        };
        if neighbour.offers.len() >= limit && !neighbour.offers.contains_key(&publisher) {
            return;
        }

        let offer = neighbour.offers.entry(publisher).or_default();
        let confirms_guess = offer.is_guess() && !is_guess && offer.rank() == Some(rank);
        if offer.rank() < Some(rank) || confirms_guess {
            offer.announced = Some(Announced {
                rank,
                at: now,
                is_guess,
            });
            neighbour.retries.reschedule(Need::Catalog(publisher), now);
            self.review_publisher(peer, publisher);
        }
    }

    /// Whether `offer` has a head or a conflict that we lack.
    pub(super) fn is_new(&self, publisher: &PublisherId, offer: &Offer) -> bool {
        offer.rank() > self.held(publisher) || self.has_other_conflict(publisher, offer)
    }

    pub(super) fn has_other_conflict(&self, publisher: &PublisherId, offer: &Offer) -> bool {
        if offer.conflict.is_none() {
            return false;
        }
        let ours = self.knowledge.frontier.item(publisher);
        ours.zip(offer.listed).is_some_and(|(ours, theirs)| {
            ours.rank.epoch == theirs.epoch && ours.conflict != offer.conflict
        })
    }

    fn offers_max(&self, peer: &P) -> usize {
        let neighbour = self.neighbours.get(peer);
        if neighbour.is_some_and(|neighbour| neighbour.is_dialled) {
            // A new node knows only the trustees as members, and needs the whole list.
            PUBLISHERS_MAX
        } else if self.is_members_node(peer) {
            self.member_count + STRANGERS_WANTED_MAX
        } else {
            GUEST_OFFERS_MAX
        }
    }
}
