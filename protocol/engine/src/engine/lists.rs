//! Learns what a neighbour has, after a greeting has shown that it may be something new.
//!
//! A list is fetched only if the neighbour's fingerprint differs from ours and from that of its last
//! list. A lasting difference therefore costs nothing.

use std::collections::BTreeMap;

use kreisnetz_catalog::Fingerprint;

use super::Engine;
use super::responses::{Flow, Handled};
use crate::frontier::bucket_of;
use crate::limits::{
    BUCKETS, COMPARISONS_MAX, COMPARISONS_PER_PARTY_MAX, IDLE_MS_MAX, PLAIN_LIST_MAX, SETTLE_MS,
};
use crate::neighbour::{Comparison, Timer};
use crate::quota::Taken;
use crate::reconcile::List;
use crate::requests::{Pool, Purpose};
use crate::turns::Party;
use crate::{Hello, Notice, Output, Request, Response};

impl<P: Clone + Ord> Engine<P> {
    /// Takes the next step with each neighbour whose offers may not match its latest greeting.
    pub(super) fn start_lists(&mut self) {
        let now = self.now.millis;
        let mut waiting: Vec<(u64, P)> = self
            .neighbours
            .iter()
            .filter_map(|(peer, neighbour)| Some((neighbour.comparison.list.due?, peer.clone())))
            .collect();
        waiting.sort();

        // Hundreds of neighbours may be waiting, and this runs after every input.
        let mut running = self.running_lists();
        for (_, peer) in waiting {
            let comparison = &self.neighbours[&peer].comparison;
            let Some(hello) = &comparison.hello else {
                continue;
            };
            let theirs = hello.fingerprint;
            if running.contains_key(&peer) {
                continue;
            }

            if theirs == self.knowledge.frontier.fingerprint() {
                self.found_equal(&peer, theirs);
            } else if comparison.listed == Some(theirs) {
                self.end_announced_offers(&peer);
                self.compared(&peer);
            } else if self.list_start(comparison) <= now && self.has_list_slot(&peer, &running) {
                let first_request = self.first_list_request(hello);
                self.request_list(&peer, first_request, theirs);
                running = self.running_lists();
            }
        }
    }

    /// Returns when to request a list. While catalogs are arriving, the difference may be just
    /// those, so a further list waits for them.
    fn list_start(&self, comparison: &Comparison) -> u64 {
        let is_further = comparison.compared_as_of.is_some() && comparison.differing.is_none();
        match comparison.list.due {
            Some(due) if is_further && self.pulls.is_busy() => due + SETTLE_MS,
            Some(due) => due,
            None => u64::MAX,
        }
    }

    pub(super) fn list_deadline(&self) -> u64 {
        let neighbours = self.neighbours.values();
        let starts = neighbours.map(|neighbour| self.list_start(&neighbour.comparison));
        let next = starts.filter(|start| *start > self.now.millis).min();
        next.unwrap_or(u64::MAX)
    }

    /// Returns the peers that are sending a list, and for each whether it is a known node.
    fn running_lists(&self) -> BTreeMap<P, bool> {
        self.requests
            .in_pool(Pool::List)
            .map(|pending| &pending.sent.peer)
            .map(|peer| (peer.clone(), self.is_known_node(peer)))
            .collect()
    }

    /// Guests have slots of their own, and a county gets only a few, so that slow peers cannot hold
    /// up the others.
    fn has_list_slot(&self, peer: &P, running: &BTreeMap<P, bool>) -> bool {
        let is_known = self.is_known_node(peer);
        let alike = running.values().filter(|other| **other == is_known);
        let is_free = alike.count() < COMPARISONS_MAX && self.is_within_share(peer, running);
        is_free || self.followed.has_node(peer)
    }

    fn is_within_share(&self, peer: &P, running: &BTreeMap<P, bool>) -> bool {
        self.parties(peer).into_iter().any(|party| {
            let others = running.keys();
            let of_party = others.filter(|other| self.parties(other).contains(&party));
            party == Party::Guests || of_party.count() < COMPARISONS_PER_PARTY_MAX
        })
    }

    /// Comparing buckets pays only if the peer's list is long, and we may hold much of it.
    fn first_list_request(&self, theirs: &Hello) -> Request {
        let shorter = theirs.count.min(self.knowledge.frontier.len() as u64);
        if shorter > PLAIN_LIST_MAX as u64 {
            Request::Fingerprints
        } else {
            Request::Frontier
        }
    }

    fn request_list(&mut self, peer: &P, first_request: Request, theirs: Fingerprint) {
        let now = self.now.millis;
        let is_known = self.is_known_node(peer);
        let Some(neighbour) = self.neighbours.get_mut(peer) else {
            return;
        };

        // The peer's quota counts the request for buckets too.
        if let Taken::Wait(millis) = self.sessions.take_list(peer, is_known, now) {
            neighbour.comparison.list.due = Some(now + millis);
            return;
        }
        let (request, fingerprint) = match neighbour.comparison.differing.take() {
            Some((buckets, of)) if buckets.count() as usize * 2 > BUCKETS => {
                (Request::Frontier, of)
            }
            Some((buckets, of)) => (Request::Lists(buckets), of),
            None => (first_request, theirs),
        };
        let list = List::new(&request, fingerprint);
        self.send(peer, &request, Purpose::List(list));
    }

    pub(super) fn list_response(
        &mut self,
        peer: &P,
        list: &mut List,
        response: Response,
    ) -> Handled {
        match response {
            Response::Frontier(items) => list.add_items(items)?,
            Response::Fingerprints(theirs) => {
                list.set_fingerprints(&self.knowledge.frontier.fingerprints(), &theirs)?;
            }
            Response::End => {
                self.list_ended(peer, list);
                return Ok(Flow::Ended);
            }
            _ => return Flow::declined(&response),
        }
        Ok(Flow::Continue(self.now.millis + IDLE_MS_MAX))
    }

    fn list_ended(&mut self, peer: &P, list: &List) {
        let own = self.own();
        let is_known = self.is_known_node(peer);
        let Some(neighbour) = self.neighbours.get_mut(peer) else {
            return;
        };
        let comparison = &mut neighbour.comparison;
        match list.differing {
            Some(buckets) if buckets.count() == 0 => self.found_equal(peer, list.fingerprint),
            Some(buckets) => {
                // We may publish before the buckets arrive, and must not assume that the peer has that.
                let own_bucket = own.as_ref().map(bucket_of);
                let wanted = buckets.iter().chain(own_bucket).collect();
                comparison.differing = Some((wanted, list.fingerprint));
            }
            None => {
                let ours = &self.knowledge.frontier;
                let own = own.and_then(|own| ours.item(&own));
                let theirs = own.and_then(|own| list.counterpart(own));
                comparison.own_rank = theirs.map(|item| item.rank);
                let mut older = list.older(ours);
                comparison.ahead = older.len();
                older.retain(|id| self.admission.membership(id).is_member());
                // Any number of guests may lack every catalog, and a sync does not ask them.
                comparison.lacking = if is_known { older } else { Vec::new() };
                comparison.listed = Some(list.fingerprint);

                self.replace_offers(peer, &list.items);
                self.compared(peer);
            }
        }
    }

    pub(super) fn list_failed(&mut self, peer: &P, not_before: u64) {
        let now = self.now.millis;
        let pace = self.pace_of(peer);
        if let Some(neighbour) = self.neighbours.get_mut(peer) {
            let list = &mut neighbour.comparison.list;
            list.due = Some(not_before.max(now + pace.wait(list.failures)));
            list.failures = list.failures.saturating_add(1);
        }
    }

    fn found_equal(&mut self, peer: &P, fingerprint: Fingerprint) {
        let own_rank = self.own().and_then(|own| self.held(&own));
        if let Some(neighbour) = self.neighbours.get_mut(peer) {
            let comparison = &mut neighbour.comparison;
            comparison.own_rank = own_rank;
            comparison.ahead = 0;
            comparison.lacking.clear();
            comparison.listed = Some(fingerprint);
            comparison.differing = None;
        }
        self.replace_offers(peer, &[]);
        self.compared(peer);
    }

    /// Reports a finished comparison. Another follows if the peer has greeted us in the meantime.
    fn compared(&mut self, peer: &P) {
        let Some(neighbour) = self.neighbours.get_mut(peer) else {
            return;
        };
        let comparison = &mut neighbour.comparison;
        let latest = comparison.hello.as_ref().map(|hello| hello.fingerprint);
        if comparison.listed == latest {
            comparison.list = Timer::default();
            comparison.compared_as_of = Some(comparison.greeted_as_of);
        } else {
            comparison.list = Timer {
                due: Some(self.now.millis),
                failures: 0,
            };
        }

        let neighbour = &self.neighbours[peer];
        let is_newer = |publisher: &&_| {
            self.is_member(publisher) && neighbour.offered(publisher) > self.held(publisher)
        };
        let notice = Notice::Reconciled {
            peer: peer.clone(),
            behind: neighbour.offers.keys().filter(is_newer).count(),
            ahead: neighbour.comparison.ahead,
            own_rank: neighbour.comparison.own_rank,
        };
        self.out(Output::Notice(notice));
        self.record_comparison();
    }
}
