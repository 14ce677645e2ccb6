//! The life cycle of an outbound request: sending, response frames, failures, timeouts and
//! disconnects.

use super::Engine;
use crate::backoff::Pace;
use crate::compression;
use crate::limits::{BUSY_MS_MAX, BUSY_MS_MIN, FRAME_BYTES_MAX};
use crate::need::Need;
use crate::requests::{Pending, Purpose, Sent};
use crate::{Failure, MessageError, Notice, Output, Reason, Request, RequestId, Response};

/// The next step for a request after a valid response frame has arrived.
pub(super) enum Flow {
    /// Wait for another frame until this deadline.
    Continue(u64),
    /// The response is complete. The peer will close the stream.
    Ended,
    /// No further frame is needed, so we close the stream.
    Close,
    /// The peer has not delivered. It is asked again after a back-off of at least `wait_ms`.
    Declined { wait_ms: u64 },
}

/// Result of handling a frame. An error ends the request and counts against the peer.
pub(super) type Handled = Result<Flow, Reason>;

impl Flow {
    /// Handles a response that is not the requested data. Only `Absent` and `Busy` are valid.
    pub(super) fn declined(response: &Response) -> Handled {
        let wait_ms = match response {
            Response::Absent => 0,
            Response::Busy(millis) => (*millis).clamp(BUSY_MS_MIN, BUSY_MS_MAX),
            _ => return Err(Reason::UnexpectedResponse),
        };
        Ok(Self::Declined { wait_ms })
    }
}

fn reason_for(error: MessageError) -> Reason {
    match error {
        MessageError::UnknownType(_) => Reason::UnknownVersion,
        MessageError::Malformed(_) => Reason::Malformed,
    }
}

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn send(&mut self, peer: &P, request: &Request, purpose: Purpose) -> Sent<P> {
        let mut bytes = request.encode();
        if purpose.asks_for_compression() {
            bytes = compression::ask(bytes);
        }

        let sent = self.requests.start(peer.clone(), purpose, self.now.millis);
        self.out(Output::Request {
            peer: peer.clone(),
            request: sent.id,
            bytes,
        });
        sent
    }

    /// Closes a request's stream. Frames that are still on their way are ignored.
    pub(super) fn cancel(&mut self, request: RequestId) {
        if let Some(Pending { sent, .. }) = self.requests.remove(request) {
            self.pulls.window.ended(sent.id, sent.late_at());
        }
        self.out(Output::Cancel { request });
    }

    /// Decodes a response frame and passes it to the handler for that kind of request.
    pub(super) fn received(&mut self, id: RequestId, frame: &[u8]) {
        // Unknown frames are skipped without extending the deadline.
        if Response::is_unknown(frame) {
            return;
        }
        let Some(mut pending) = self.requests.remove(id) else {
            return;
        };

        let handled = self.handle_frame(&mut pending, frame);
        let Pending { sent, purpose, .. } = &pending;
        match handled {
            Ok(Flow::Continue(deadline)) => self.requests.insert(Pending {
                deadline,
                ..pending
            }),
            Ok(Flow::Ended) => {}
            Ok(Flow::Close) => self.cancel(id),
            Ok(Flow::Declined { wait_ms }) => {
                self.cancel(id);
                self.abort(sent, purpose, self.now.millis + wait_ms);
            }
            Err(reason) => {
                self.cancel(id);
                self.abort_invalid(sent, purpose, reason);
                self.refused(&sent.peer, purpose.publisher(), reason);
            }
        }
    }

    fn handle_frame(&mut self, pending: &mut Pending<P>, frame: &[u8]) -> Handled {
        let sent = &pending.sent;
        let purpose = &mut pending.purpose;
        // Congestion control counts every frame, valid or not.
        self.pulls.window.responded(sent.id, sent.late_at());

        let (response, inflated_bytes) = match Response::decode(frame).map_err(reason_for)? {
            Response::Deflated(deflated) if purpose.asks_for_compression() => {
                let inflated = pending.dictionary.inflate(&deflated, FRAME_BYTES_MAX);
                let inflated = inflated.map_err(reason_for)?;
                let response = Response::decode(&inflated).map_err(reason_for)?;
                (response, inflated.len())
            }
            response => (response, frame.len()),
        };

        let peer = &sent.peer;
        match purpose {
            Purpose::Greeting => self.greeting_response(sent, &response),
            Purpose::List(list) => self.list_response(peer, list, response),
            // The minimum rate counts bytes on the line, or a trickle could keep a pull open.
            Purpose::Delta(state) => self.delta_response(sent, state, response, frame.len()),
            Purpose::Batch(batch) => self.batch_response(sent, batch, response, inflated_bytes),
            Purpose::Loser { head, pull } => self.loser_response(sent, head, pull, response),
            Purpose::Inquiry(need) => self.inquiry_response(peer, *need, response),
            Purpose::Clock => self.clock_response(sent, &response),
        }
    }

    /// Handles a failure that the transport has reported.
    pub(super) fn request_failed(&mut self, id: RequestId, failure: Failure) {
        if let Some(pending) = self.requests.remove(id) {
            self.fail(&pending, failure);
        }
    }

    pub(super) fn expire_requests(&mut self) {
        self.pulls.window.expire(self.now.millis);
        while let Some(pending) = self.requests.pop_expired(self.now.millis) {
            self.cancel(pending.sent.id);
            self.fail(&pending, Failure::Timeout);
        }
    }

    /// Ends the requests to a disconnected peer, without a penalty.
    pub(super) fn drop_requests(&mut self, peer: &P) {
        for Pending { sent, purpose, .. } in self.requests.remove_peer(peer) {
            self.abort(&sent, &purpose, self.now.millis);
        }
    }

    /// Ends a failed request and reports the failure. Only an oversized frame costs a member points.
    fn fail(&mut self, Pending { sent, purpose, .. }: &Pending<P>, failure: Failure) {
        let now = self.now.millis;
        let peer = &sent.peer;
        if failure == Failure::Timeout {
            self.sessions.timed_out(peer, now);
        }
        self.abort(sent, purpose, now);

        let publisher = purpose.publisher();
        let (reason, is_penalised) = match (failure, purpose) {
            (Failure::TooLarge, _) => (Reason::TooLarge, true),
            // These go to idle connections, which may have died unnoticed.
            (_, Purpose::Clock | Purpose::Greeting) => return,
            // Firewalls break streams.
            (Failure::Broken, _) => (Reason::UnexpectedResponse, false),
            // The line may be at fault, even our own. A penalty would lower a member's gossip
            // score, which delays changes for minutes.
            (Failure::Timeout, _) => (Reason::Timeout, self.owners.of(peer).next().is_none()),
        };

        if is_penalised {
            self.refused(peer, publisher, reason);
        } else {
            self.out(Output::Notice(Notice::Refused {
                peer: peer.clone(),
                publisher,
                reason,
            }));
        }
    }

    /// Releases the resources of an unsuccessful request, and schedules the next try for
    /// `not_before` or later.
    fn abort(&mut self, sent: &Sent<P>, purpose: &Purpose, not_before: u64) {
        let peer = &sent.peer;
        self.pulls.window.ended(sent.id, sent.late_at());
        match purpose {
            Purpose::Greeting => self.greeting_failed(peer, not_before),
            Purpose::List(_) => self.list_failed(peer, not_before),
            Purpose::Delta(delta) => {
                self.demote_if_slow(sent);
                self.end_pull(delta.publisher);
                self.pull_failed(peer, delta.publisher, self.pace_of(peer), not_before);
            }
            Purpose::Batch(batch) => self.batch_failed(sent, batch, not_before),
            Purpose::Loser { head, .. } => {
                let need = Need::Loser(head.digest());
                self.retry(peer, need, self.pace_of(peer), not_before);
            }
            Purpose::Inquiry(need) => self.inquiry_failed(peer, *need, not_before),
            Purpose::Clock => {}
        }
    }

    /// Like [`Self::abort`], for a response that was refused for `reason`.
    fn abort_invalid(&mut self, sent: &Sent<P>, purpose: &Purpose, reason: Reason) {
        let now = self.now.millis;
        match purpose {
            Purpose::Greeting => self.greeting_rejected(&sent.peer),
            Purpose::Delta(delta) if reason == Reason::UnknownVersion => {
                self.end_pull(delta.publisher);
                self.pull_failed(&sent.peer, delta.publisher, Pace::RARELY, now);
            }
            Purpose::Inquiry(Need::Charter) => {
                self.pause_charter_requests(&sent.peer);
                self.abort(sent, purpose, now);
            }
            _ => self.abort(sent, purpose, now),
        }
    }
}
