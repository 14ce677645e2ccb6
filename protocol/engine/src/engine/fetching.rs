//! Starts the pulls that are due, and handles the responses to single ones.

use kreisnetz_catalog::{Delta, Head, Since};
use kreisnetz_identity::{PublisherId, Verified};

use super::Engine;
use super::responses::{Flow, Handled};
use super::sources::{Source, Standing};
use crate::backoff::Pace;
use crate::limits::{BATCH_CATALOGS_MAX, LATE_MS, TRANSFER_RATE_MIN};
use crate::need::{Lane, Need};
use crate::neighbour::Neighbour;
use crate::pull::{Progress, Pull};
use crate::pulls::{Running, delta_base};
use crate::requests::{DeltaPull, Purpose, Sent};
use crate::turns::Party;
use crate::{Output, Reason, Request, Response, Route};

/// Maximum number of a neighbour's needs that are considered for one request.
const CANDIDATES_MAX: usize = 4 * BATCH_CATALOGS_MAX;

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn start_pulls(&mut self) {
        if !self.is_intake_open {
            return;
        }
        self.preempt_slow_pulls();
        for lane in [Lane::Followed, Lane::Catalog] {
            while self.advance_lane(lane) {}
        }
    }

    /// Sends one request, or sets aside needs that have to wait. Returns whether it did either.
    fn advance_lane(&mut self, lane: Lane) -> bool {
        let now = self.now.millis;
        let is_due = |neighbour: &Neighbour| neighbour.retries.due(lane, now).next().is_some();
        if !self.neighbours.values().any(is_due) {
            return false;
        }
        // Followed publishers are few, so they bypass the byte limits and the window.
        let is_urgent = lane == Lane::Followed;
        if !is_urgent && !self.pulls.has_capacity(self.requests.receiving_bytes()) {
            return false;
        }

        let sources = self.free_sources(is_urgent, is_due);
        let mut yielded = None;
        let mut has_set_aside = false;
        for source in &sources {
            let due = self.neighbours[&source.peer].retries.due(lane, now);
            let publishers = due.filter_map(|(_, need)| need.publisher());
            let candidates: Vec<PublisherId> = publishers.take(CANDIDATES_MAX).collect();

            let mut chosen = Vec::new();
            for publisher in candidates {
                if self.set_aside(&source.peer, publisher) {
                    has_set_aside = true;
                } else if !self.is_first(source, &sources, publisher) {
                    yielded = yielded.or(Some(publisher));
                } else if !is_urgent && !self.pulls.history(&publisher).is_alone {
                    chosen.push(publisher);
                    if chosen.len() >= self.pulls.batch_size() {
                        break;
                    }
                } else if chosen.is_empty() {
                    // This catalog needs a request of its own.
                    chosen.push(publisher);
                    break;
                }
            }
            if !chosen.is_empty() {
                self.start_pull(source, chosen);
                return true;
            }
        }
        // Many sources offer the same catalog. Starting over after each would rank them all again.
        if has_set_aside {
            return true;
        }

        // Each source may have yielded its candidates to one that has not looked that far.
        let Some(publisher) = yielded else {
            return false;
        };
        let is_first = |source: &&Source<P>| self.is_first(source, &sources, publisher);
        let Some(source) = sources.iter().find(is_first) else {
            return false;
        };
        if !self.set_aside(&source.peer, publisher) {
            self.start_pull(source, vec![publisher]);
        }
        true
    }

    /// Takes a catalog out of the queue of `peer` if it is on its way already, or has to wait for a
    /// quota. Returns whether it did.
    fn set_aside(&mut self, peer: &P, publisher: PublisherId) -> bool {
        let now = self.now.millis;
        let history = self.pulls.history(&publisher);
        let mut not_before = history.not_before;
        if history.reserved_until > now
            && self.tries(peer, &publisher) > 0
            && self.has_untried_member(publisher)
        {
            not_before = not_before.max(history.reserved_until);
        }

        let need = Need::Catalog(publisher);
        let Some(neighbour) = self.neighbours.get_mut(peer) else {
            return false;
        };
        if self.pulls.is_active(&publisher) {
            return neighbour.retries.suspend(need);
        }

        let epoch = neighbour.offered(&publisher).map_or(0, |rank| rank.epoch);
        let available_at = self.intake.available_at_unverified(&publisher, epoch, now);
        let due = available_at.max(not_before);
        if due > now {
            neighbour.retries.reschedule(need, due);
        }
        due > now
    }

    /// Whether a member offers the catalog of `publisher`, and has not been asked for it.
    fn has_untried_member(&self, publisher: PublisherId) -> bool {
        self.neighbours.iter().any(|(peer, neighbour)| {
            let next = neighbour.retries.get(Need::Catalog(publisher));
            next.is_some_and(|next| next.due <= self.now.millis)
                && self.is_members_node(peer)
                && self.tries(peer, &publisher) == 0
        })
    }

    fn start_pull(&mut self, source: &Source<P>, publishers: Vec<PublisherId>) {
        let first = publishers[0];
        let is_batch = publishers.len() > 1 || self.identity(&first).is_none();
        let sent = if is_batch {
            let with_held = |publisher: &PublisherId| (*publisher, self.held(publisher));
            let request = Request::Batch(publishers.iter().map(with_held).collect());
            self.send(&source.peer, &request, Purpose::Batch(publishers.clone()))
        } else {
            self.request_delta(&source.peer, first)
        };

        // A slow guest must not occupy a slot of the window, and must not shrink the window.
        let has_member = || {
            self.neighbours
                .keys()
                .any(|peer| self.is_members_node(peer))
        };
        if source.standing < Standing::Guest || !has_member() {
            self.pulls.window.sent(sent.id, sent.at);
        }
        for publisher in publishers {
            for party in &source.parties {
                self.pulls.take_turn(publisher, *party);
            }
            let sent = sent.clone();
            self.pulls.started(publisher, Running { sent, is_batch });
        }
    }

    fn request_delta(&mut self, peer: &P, publisher: PublisherId) -> Sent<P> {
        let next = self.neighbours[peer].retries.get(Need::Catalog(publisher));
        let since = if next.is_some_and(|next| next.is_full) {
            None
        } else {
            self.held(&publisher)
        };
        let state = DeltaPull {
            publisher,
            is_full: since.is_none(),
            pull: None,
            credit_until: None,
        };
        let request = Request::Delta { publisher, since };
        self.send(peer, &request, Purpose::Delta(state))
    }

    /// Returns those of `publishers` whose catalog still depends on the request `sent`.
    pub(super) fn pulled_by(&self, sent: &Sent<P>, publishers: &[PublisherId]) -> Vec<PublisherId> {
        let depends = |publisher: &PublisherId| {
            let running = self.pulls.running(publisher);
            running.is_some_and(|running| running.sent.id == sent.id)
        };
        publishers.iter().copied().filter(depends).collect()
    }

    /// Stops waiting for the request that fetches the catalog of `publisher`. A batch goes on for
    /// its other catalogs.
    pub(super) fn cancel_pull(&mut self, publisher: PublisherId) {
        if let Some(running) = self.pulls.running(&publisher)
            && !running.is_batch
        {
            self.cancel(running.sent.id);
        }
        self.end_pull(publisher);
    }

    /// Puts a catalog back into the queues of its sources.
    pub(super) fn end_pull(&mut self, publisher: PublisherId) {
        self.pulls.end(&publisher);
        for neighbour in self.neighbours.values_mut() {
            neighbour.retries.resume(Need::Catalog(publisher));
        }
    }

    /// Ends the turn of `peer`, which has not delivered the catalog of `publisher`.
    pub(super) fn pull_failed(
        &mut self,
        peer: &P,
        publisher: PublisherId,
        pace: Pace,
        not_before: u64,
    ) {
        // The source whose turn it is may be busy with other catalogs just now.
        self.pulls.reserve(publisher, self.now.millis + LATE_MS);
        self.retry(peer, Need::Catalog(publisher), pace, not_before);

        let neighbour = self.neighbours.get_mut(peer);
        if let Some(offer) = neighbour.and_then(|neighbour| neighbour.offers.get_mut(&publisher))
            && offer.is_guess()
        {
            offer.announced = None;
        }
        self.review_everywhere(publisher);
    }

    /// Handles one frame of a response to a catalog request.
    pub(super) fn delta_response(
        &mut self,
        sent: &Sent<P>,
        state: &mut DeltaPull,
        response: Response,
        frame_bytes: usize,
    ) -> Handled {
        let peer = &sent.peer;
        let publisher = state.publisher;
        let now = self.now.millis;

        let pull = match (state.pull.take(), response) {
            (None, Response::Head { head, since }) => {
                match self.check_pulled(publisher, peer, &head, since) {
                    Ok((head, since)) => Pull::begin(head, since),
                    Err(reason) => return pulled_head_rejected(reason),
                }
            }
            (None, response) | (_, response @ (Response::Absent | Response::Busy(_))) => {
                return Flow::declined(&response);
            }
            (Some(pull), response) => match (*pull).take(response) {
                (Some(pull), Progress::More) => pull,
                (_, Progress::Complete(delta)) => {
                    self.demote_if_slow(sent);
                    self.pulls
                        .arrived(peer, &delta, self.held(&publisher), false);
                    self.out(Output::Store {
                        peer: peer.clone(),
                        route: Route::Pull(sent.id),
                        delta,
                    });
                    return Ok(Flow::Ended);
                }
                _ => return Err(Reason::UnexpectedResponse),
            },
        };

        if state.is_full
            && let Some(neighbour) = self.neighbours.get_mut(peer)
        {
            neighbour.catalog_bytes = Some(pull.bytes_held());
        }
        state.pull = Some(Box::new(pull));

        let credit_until = state.credit_until.get_or_insert(now);
        *credit_until += frame_bytes as u64 * 1_000 / TRANSFER_RATE_MIN;
        Ok(Flow::Continue(
            sent.next_frame_deadline(now.min(*credit_until)),
        ))
    }

    /// Validates the first frame of a catalog response.
    pub(super) fn check_pulled(
        &mut self,
        publisher: PublisherId,
        peer: &P,
        bytes: &[u8],
        since: u64,
    ) -> Result<(Verified<Head>, Since), Reason> {
        let head = match self.validator().validate(bytes) {
            Ok(head) if head.publisher == publisher => head,
            Ok(_) => return Err(Reason::UnexpectedResponse),
            Err(refused) => {
                if let Some(lower) = refused.lower {
                    self.observe(peer, &lower);
                }
                if refused.reason == Reason::UnknownVersion {
                    self.unreadable_received(publisher, peer, bytes);
                }
                return Err(refused.reason);
            }
        };

        self.observe(peer, &head);
        if self.awaits_later_epoch(&publisher, head.epoch) {
            return Err(Reason::Old);
        }
        self.await_head(&head);

        // The quota was checked for the claimed epoch. Check again for the verified one.
        if self.available_at(&head) > self.now.millis {
            return Err(Reason::Rate);
        }

        if since == 0 {
            let may_repeat =
                |party: Party| self.intake.may_repeat(party, publisher, self.now.millis);
            if delta_base(&head, self.held(&publisher)).is_some()
                && !self.parties(peer).into_iter().any(may_repeat)
            {
                return Err(Reason::Rate);
            }
            return Ok((head, Since::Start));
        }
        match self.held(&publisher) {
            Some(held) if (held.epoch, held.seq) == (head.epoch, since) => {
                Ok((head, Since::Seq(since)))
            }
            // The stored catalog may have changed since the request.
            _ => Err(Reason::Old),
        }
    }

    /// Passes a small catalog update to the store, in place of a running pull. Returns whether it did.
    pub(super) fn store_small(&mut self, peer: &P, route: Route, delta: Box<Delta>) -> bool {
        let publisher = delta.head.publisher;
        let is_accepted = self.is_intake_open
            && !self.pulls.is_storing(&publisher)
            && self.available_at(&delta.head) <= self.now.millis;
        if is_accepted {
            if self.pulls.is_pulled_alone(&publisher) {
                self.cancel_pull(publisher);
            }
            self.pulls
                .arrived(peer, &delta, self.held(&publisher), true);
            self.out(Output::Store {
                peer: peer.clone(),
                route,
                delta,
            });
        }
        is_accepted
    }
}

/// Distinguishes a head that is of no use now from one that no honest peer sends.
const fn pulled_head_rejected(reason: Reason) -> Handled {
    use Reason::{Known, NeedIdentity, Old, Rate, Unadmitted};
    match reason {
        NeedIdentity | Old | Known | Unadmitted | Rate => Ok(Flow::Declined { wait_ms: 0 }),
        _ => Err(reason),
    }
}
