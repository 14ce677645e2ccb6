//! The life cycle of an outbound request: sending, response frames, failures, timeouts and
//! disconnects.

use super::Engine;
use crate::limits::BROKEN_MS;
use crate::requests::{DeltaPull, Pending, Purpose, Sent};
use crate::{Failure, MessageError, Notice, Output, Reason, Request, RequestId, Response};

/// The next step for a request after a valid response frame has arrived.
pub(super) enum Flow {
    /// Wait for another frame until this deadline.
    Continue(u64),
    /// The response is complete. The peer will close the stream.
    Ended,
    /// No further frame is needed, so we close the stream.
    Close,
}

/// Result of handling a frame. An error ends the request and counts against the peer.
pub(super) type Handled = Result<Flow, Reason>;

/// Why a request ended without a usable response.
#[derive(Clone, Copy, Eq, PartialEq)]
enum Abort {
    Invalid,
    Failed(Failure),
    Disconnected,
}

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn send(&mut self, peer: &P, request: &Request, purpose: Purpose) -> Sent<P> {
        let sent = self.requests.start(peer.clone(), purpose, self.now.millis);
        self.out(Output::Request {
            peer: peer.clone(),
            request: sent.id,
            bytes: request.encode(),
        });
        sent
    }

    /// Closes a request's stream. Frames that are still on their way are ignored.
    pub(super) fn cancel(&mut self, request: RequestId) {
        self.requests.remove(request);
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

        let Pending { sent, purpose, .. } = &mut pending;
        match self.handle_frame(sent, purpose, frame) {
            Ok(Flow::Continue(deadline)) => self.requests.insert(Pending {
                deadline,
                ..pending
            }),
            Ok(Flow::Ended) => {}
            Ok(Flow::Close) => self.cancel(id),
            Err(reason) => {
                self.cancel(id);
                self.abort(sent, purpose, Abort::Invalid);
                self.refused(&sent.peer, purpose.publisher(), reason);
            }
        }
    }

    fn handle_frame(&mut self, sent: &Sent<P>, purpose: &mut Purpose, frame: &[u8]) -> Handled {
        // Congestion control counts every frame, valid or not.
        match purpose {
            Purpose::Identity(_) | Purpose::Delta(_) => self.fetches.frame_received(sent),
            Purpose::Batch(batch) => self.fetches.batch_received(sent, batch, self.now.millis),
            _ => {}
        }

        let response = Response::decode(frame).map_err(|error| match error {
            MessageError::UnknownType(_) => Reason::UnknownVersion,
            MessageError::Malformed(_) => Reason::Malformed,
        })?;

        let peer = &sent.peer;
        match purpose {
            Purpose::Reconcile(state) => self.reconcile_response(peer, state, response),
            Purpose::Identity(publisher) => self.identity_response(peer, *publisher, response),
            Purpose::Delta(state) => self.delta_response(sent, state, response, frame.len()),
            Purpose::Batch(batch) => self.batch_response(sent, batch, response, frame.len()),
            Purpose::Loser { head, pull } => self.loser_response(sent, head, pull, response),
            Purpose::Charter(queue) => self.charter_response(peer, *queue, response),
            Purpose::Inquiry(inquiry) => self.inquiry_response(peer, *inquiry, response),
            Purpose::UnknownIdentity(publisher) => {
                self.unknown_identity_response(peer, *publisher, response)
            }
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
        self.fetches.expire_window(self.now.millis);
        while let Some(pending) = self.requests.pop_expired(self.now.millis) {
            self.cancel(pending.sent.id);
            self.fail(&pending, Failure::Timeout);
        }
    }

    /// Ends the requests to a disconnected peer, without a penalty.
    pub(super) fn drop_requests(&mut self, peer: &P) {
        for Pending { sent, purpose, .. } in self.requests.remove_peer(peer) {
            self.abort(&sent, &purpose, Abort::Disconnected);
        }
    }

    /// Ends a failed request and reports the failure. The peer may be penalised for a timeout or an
    /// oversized frame.
    fn fail(&mut self, Pending { sent, purpose, .. }: &Pending<P>, failure: Failure) {
        self.abort(sent, purpose, Abort::Failed(failure));

        let peer = &sent.peer;
        let publisher = purpose.publisher();
        let (reason, is_penalised) = match (failure, purpose) {
            // Clock requests go to idle connections, which may have died unnoticed.
            (_, Purpose::Clock) => return,
            // Firewalls break streams.
            (Failure::Broken, _) => (Reason::UnexpectedResponse, false),
            // Our own link may be too slow for a full frame, so don't penalise a member's node.
            (Failure::Timeout, Purpose::Batch(_)) => {
                (Reason::Timeout, self.owners.of(peer).next().is_none())
            }
            (Failure::Timeout, _) => (Reason::Timeout, true),
            (Failure::TooLarge, _) => (Reason::TooLarge, true),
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

    /// Releases the resources of an unsuccessful request and schedules any retry.
    fn abort(&mut self, sent: &Sent<P>, purpose: &Purpose, cause: Abort) {
        let peer = &sent.peer;
        let now = self.now.millis;
        if !matches!(purpose, Purpose::Clock | Purpose::Inquiry(_)) {
            self.syncing.failed(peer);
        }

        match (purpose, cause) {
            (Purpose::Reconcile(_), Abort::Invalid) => self.back_off(peer),
            (Purpose::Reconcile(_), Abort::Failed(failure)) => {
                // A broken stream usually means a lost connection. Use a fixed delay, because
                // exponential back-off would block a peer for minutes after a few restarts.
                if failure == Failure::Broken {
                    self.backoff.defer(peer, now + BROKEN_MS);
                } else {
                    self.back_off(peer);
                }
                self.notify(peer);
            }
            (Purpose::Identity(publisher) | Purpose::Delta(DeltaPull { publisher, .. }), _) => {
                self.fetches.failed(publisher, now);
                if cause == Abort::Failed(Failure::Timeout) {
                    self.fetch_from_members(*publisher, Some(peer));
                }
            }
            (Purpose::Batch(batch), _) => {
                // An invalid frame has already ended the batch.
                if cause != Abort::Invalid {
                    self.fetches.end_batch(sent, batch);
                }
                self.fetches.batch_failed(sent, batch, now);
            }
            (Purpose::Charter(queue), Abort::Invalid) => self.charters.pause(*queue, now),
            _ => {}
        }
    }
}
