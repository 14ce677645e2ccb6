//! Requests single catalogs and their inceptions, and handles the responses.

use kreisnetz_catalog::{Delta, Head, Since};
use kreisnetz_identity::{PublisherId, Verified};

use super::Engine;
use super::responses::{Flow, Handled};
use crate::backoff::busy_until;
use crate::fetch::{FetchKind, Start};
use crate::limits::TRANSFER_RATE_MIN;
use crate::pull::{Progress, Pull};
use crate::requests::{DeltaPull, Purpose, Sent};
use crate::sources::Reservation;
use crate::{Output, Reason, Request, Response};

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn start_fetches(&mut self) {
        while self.is_pulling_enabled
            && let Some(start) = self.fetches.next(self.now.millis, self.sessions.peers())
        {
            let sent = self.start_batch(&start);
            let sent = sent.unwrap_or_else(|| self.start_fetch(&start));
            // A slow guest must not occupy a slot of the window, and must not shrink the window.
            if !self.is_deprioritised(&sent.peer) {
                self.fetches.enter_window(&sent);
            }
        }
    }

    fn start_fetch(&mut self, start: &Start<P>) -> Sent<P> {
        let publisher = start.publisher;
        let (request, purpose, reserved) = match start.kind {
            FetchKind::Identity => (
                Request::Identity { publisher },
                Purpose::Identity(publisher),
                Reservation::Nothing,
            ),
            FetchKind::Delta { full } => {
                let since = if full { None } else { self.held(&publisher) };
                let reserved = match since {
                    Some(_) => Reservation::Bytes(0),
                    None => Reservation::Unknown,
                };
                let state = DeltaPull {
                    publisher,
                    pull: None,
                    credit_until: None,
                };
                (
                    Request::Delta { publisher, since },
                    Purpose::Delta(state),
                    reserved,
                )
            }
        };

        let sent = self.send(&start.peer, &request, purpose);
        self.fetches.started(&publisher, sent.clone(), reserved);
        sent
    }

    pub(super) fn identity_response(
        &mut self,
        peer: &P,
        publisher: PublisherId,
        response: Response,
    ) -> Handled {
        let Response::Inception(bytes) = response else {
            return self.fetch_declined(peer, publisher, &response);
        };
        self.inception_received(publisher, peer, &bytes)?;
        self.fetches.identity_received(&publisher);
        Ok(Flow::Close)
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
                    Err(reason) => return self.pulled_head_rejected(publisher, reason),
                }
            }
            (None, response) | (_, response @ (Response::Absent | Response::Busy(_))) => {
                return self.fetch_declined(peer, publisher, &response);
            }
            (Some(pull), response) => match (*pull).take(response) {
                (Some(pull), Progress::More) => pull,
                (_, Progress::Complete(delta)) => {
                    self.fetches.storing(&delta);
                    self.out(Output::Store { delta });
                    return Ok(Flow::Ended);
                }
                _ => return Err(Reason::UnexpectedResponse),
            },
        };

        self.fetches.reserve(&publisher, pull.bytes_held());
        state.pull = Some(Box::new(pull));

        let credit_until = state.credit_until.get_or_insert(now);
        *credit_until += frame_bytes as u64 * 1_000 / TRANSFER_RATE_MIN;
        Ok(Flow::Continue(
            sent.next_frame_deadline(now.min(*credit_until)),
        ))
    }

    /// Schedules a retry after a peer has responded with `Absent` or `Busy`.
    fn fetch_declined(&mut self, peer: &P, publisher: PublisherId, response: &Response) -> Handled {
        let now = self.now.millis;
        match response {
            Response::Absent => self.fetches.failed(&publisher, now),
            Response::Busy(millis) => {
                self.fetches.failed(&publisher, now);
                let until = busy_until(now, *millis);
                self.fetches.defer(&publisher, peer, until);
            }
            _ => return Err(Reason::UnexpectedResponse),
        }
        Ok(Flow::Ended)
    }

    /// Handles a catalog response whose signed head was rejected.
    fn pulled_head_rejected(&mut self, publisher: PublisherId, reason: Reason) -> Handled {
        use Reason::{Known, NeedIdentity, Old, Rate, Unadmitted};
        if !matches!(reason, NeedIdentity | Old | Known | Unadmitted | Rate) {
            return Err(reason);
        }
        self.fetches.failed(&publisher, self.now.millis);
        if reason == NeedIdentity {
            self.fetches.need_identity(&publisher);
        }
        Ok(Flow::Close)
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

        // The quota was checked for the claimed epoch. Check again for the verified one.
        let available_at = self.intake.available_at(&head, self.now.millis);
        if available_at > self.now.millis {
            self.fetches.defer(&publisher, peer, available_at);
            return Err(Reason::Rate);
        }

        if since == 0 {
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

    /// Passes a small catalog update to the store. Returns whether the update was passed on.
    pub(super) fn store_small(&mut self, peer: &P, delta: Box<Delta>) -> bool {
        let now = self.now.millis;
        let is_accepted = self.is_pulling_enabled
            && self.intake.available_at(&delta.head, now) <= now
            && self.fetches.arrived(peer, &delta);
        if is_accepted {
            self.out(Output::Store { delta });
        }
        is_accepted
    }
}
