//! Sends the requests for all needs other than catalogs, and handles the one-frame responses.

use super::Engine;
use super::responses::{Flow, Handled};
use crate::backoff::Pace;
use crate::limits::{GUEST_PULL_MS, HOUR_MS, INTRODUCTION_MS_MIN};
use crate::need::{Lane, Need};
use crate::requests::Purpose;
use crate::{Request, Response};

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn start_inquiries(&mut self) {
        let now = self.now.millis;
        for lane in [Lane::Charter, Lane::Loser, Lane::Inquiry, Lane::Guess] {
            // The neighbour that has waited longest goes first.
            let mut waiting: Vec<(u64, P)> = Vec::new();
            for (peer, neighbour) in &self.neighbours {
                if let Some((since, _)) = neighbour.retries.due(lane, now).next() {
                    waiting.push((since, peer.clone()));
                }
            }
            waiting.sort();

            for (_, peer) in waiting {
                while self.requests.has_small_slot(&peer) && self.advance_inquiry(&peer, lane) {}
            }
        }
    }

    /// Sends or postpones the next request of `lane` to `peer`. Returns whether it did either.
    fn advance_inquiry(&mut self, peer: &P, lane: Lane) -> bool {
        let now = self.now.millis;
        let Some((_, need)) = self.neighbours[peer].retries.due(lane, now).next() else {
            return false;
        };
        let request = match need {
            Need::Charter if !self.may_request_charter(peer) => return false,
            Need::Loser(head) => return self.start_loser_pull(peer, head),
            _ => self.inquiry(need),
        };

        // All neighbours would give the same answer, so a prompt one saves the other requests.
        // Guests could take turns for ever, so a known node does not wait for them.
        let is_known = self.is_known_node(peer);
        let others = self.requests.sent_for(need);
        let others = others.filter(|sent| !is_known || self.is_known_node(&sent.peer));
        let next_turn = others.map(|sent| sent.at + GUEST_PULL_MS).max();
        let next_turn = next_turn.filter(|at| need.publisher().is_some() && *at > now);

        let Some(neighbour) = self.neighbours.get_mut(peer) else {
            return false;
        };
        match (request, next_turn) {
            (None, _) => neighbour.retries.remove(need),
            (Some(_), Some(at)) => neighbour.retries.reschedule(need, at),
            (Some(request), None) => {
                neighbour.retries.suspend(need);
                self.send(peer, &request, Purpose::Inquiry(need));
            }
        }
        true
    }

    fn inquiry(&mut self, need: Need) -> Option<Request> {
        match need {
            Need::Charter => self.charter_request(),
            Need::Entries => self.entries_request(),
            Need::Identity(publisher) => Some(Request::Identity { publisher }),
            Need::Conflict(publisher) => Some(Request::Conflict { publisher }),
            Need::Handback(head) => Some(Request::Offer(self.handbacks.head(&head)?.to_vec())),
            Need::Introduction => {
                let identity = self.identity(&self.own()?)?;
                Some(Request::Introduce(identity.bytes().to_vec()))
            }
            Need::Catalog(_) | Need::Loser(_) => unreachable!("{need:?} takes several frames"),
        }
    }

    pub(super) fn inquiry_response(&mut self, peer: &P, need: Need, response: Response) -> Handled {
        match (need, response) {
            (Need::Charter, Response::Charters(versions)) => self.charter_received(peer, versions),
            (Need::Charter, Response::Absent) => {
                self.charter_exhausted(peer);
                return Flow::declined(&Response::Absent);
            }
            (Need::Identity(publisher), Response::Inception(bytes)) => {
                self.inception_received(publisher, peer, &bytes)?;
            }
            (Need::Conflict(publisher), Response::Conflict(bytes)) => {
                self.conflict_received(peer, publisher, &bytes)?;
            }
            (Need::Entries, Response::Entries(entries)) => self.entries_received(entries),
            (Need::Handback(head), Response::End) => self.handbacks.merged(&head),
            (Need::Introduction, Response::End) => {}
            (_, response) => return Flow::declined(&response),
        }

        // If the need outlasts its answer, asking again soon would bring the same one.
        let pace = self.own_pace(need).unwrap_or(Pace::RARELY);
        self.retry(peer, need, pace, self.now.millis);
        Ok(Flow::Close)
    }

    pub(super) fn inquiry_failed(&mut self, peer: &P, need: Need, not_before: u64) {
        let neighbour = self.neighbours.get(peer);
        let is_unlikely = neighbour.is_some_and(|neighbour| match need {
            Need::Identity(publisher) => !neighbour.offers.contains_key(&publisher),
            Need::Charter => neighbour.is_charter_exhausted,
            _ => false,
        });
        let pace = match self.own_pace(need) {
            Some(pace) => pace,
            None if is_unlikely => Pace::RARELY,
            None => self.pace_of(peer),
        };
        self.retry(peer, need, pace, not_before);
    }

    /// Returns the pace of a need that does not depend on an offer. It is repeated whatever the answer,
    /// because the peer may lose what it got, or get what it lacked.
    fn own_pace(&self, need: Need) -> Option<Pace> {
        match need {
            Need::Entries => Some(Pace::UNOFFERED),
            Need::Handback(_) => Some(Pace::HANDBACK),
            Need::Introduction => Some(Pace {
                first_ms: INTRODUCTION_MS_MIN,
                longest_ms: HOUR_MS.max(self.config.reconcile_every_ms),
            }),
            _ => None,
        }
    }
}
