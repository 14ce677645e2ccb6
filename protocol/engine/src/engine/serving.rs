//! Serves inbound requests.

use kreisnetz_catalog::Membership;
use kreisnetz_catalog::{FrontierItem, Rank, Ranked, Since};
use kreisnetz_identity::PublisherId;

use super::Engine;
use crate::message::{Access, MessageError};
use crate::serve::ResponseFrames;
use crate::session::Allowance;
use crate::{Buckets, Output, Reason, Request, Response, StoreRead, StreamToken};

impl<P: Clone + Ord> Engine<P> {
    /// Handles an inbound request. Every stream gets a response, even if the request is refused.
    pub(super) fn requested(&mut self, peer: &P, stream: StreamToken, request: &[u8]) {
        let request = match Request::decode(request) {
            Ok(request) => request,
            Err(MessageError::UnknownType(_)) => {
                return self.respond(stream, ResponseFrames::absent());
            }
            Err(MessageError::Malformed(_)) => {
                self.refused(peer, None, Reason::Malformed);
                return self.respond(stream, ResponseFrames::absent());
            }
        };

        let (class, access) = request.policy();
        match self.sessions.allow(peer, class, self.now.millis) {
            Allowance::Granted if self.may_access(peer, access) => {
                self.serve(peer, stream, request)
            }
            Allowance::Granted => self.respond(stream, ResponseFrames::absent()),
            Allowance::Busy(millis) => self.respond(stream, ResponseFrames::busy(millis)),
            Allowance::Abuse(millis) => {
                self.refused(peer, None, Reason::Quota);
                self.respond(stream, ResponseFrames::busy(millis));
            }
        }
    }

    fn may_access(&self, peer: &P, access: Access) -> bool {
        match access {
            Access::Anyone => true,
            Access::NodesOf(publisher) => self.owners.of(peer).any(|owner| *owner == publisher),
        }
    }

    fn serve(&mut self, peer: &P, stream: StreamToken, request: Request) {
        match request {
            Request::Hello(hello) => self.handle_hello(peer, stream, &hello),
            Request::Frontier => self.respond(stream, ResponseFrames::frontier(&self.items(None))),
            Request::Lists(buckets) => {
                self.respond(stream, ResponseFrames::frontier(&self.items(Some(buckets))))
            }
            Request::Fingerprints => self.respond(
                stream,
                ResponseFrames::fingerprints(self.knowledge.frontier.fingerprints()),
            ),
            Request::Delta { publisher, since } => {
                self.handle_delta_request(peer, stream, publisher, since)
            }
            Request::Entries(wanted) => self.handle_entries_request(stream, wanted),
            Request::Batch(wanted) => self.handle_batch_request(peer, stream, wanted),
            Request::Identity { publisher } => {
                let frames = match self.identity(&publisher) {
                    Some(identity) => ResponseFrames::identity(identity.bytes()),
                    None => ResponseFrames::absent(),
                };
                self.respond(stream, frames);
            }
            Request::Conflict { publisher } => {
                let conflict = self.conflict(&publisher);
                let frame = conflict.map_or(Response::Absent, |conflict| {
                    Response::Conflict(conflict.encode())
                });
                self.respond(stream, vec![frame.encode()]);
            }
            Request::Offer(head) => {
                let response = self.offered(peer, &head);
                self.respond(stream, vec![response.encode()]);
            }
            Request::Loser { publisher, .. } if self.is_hidden(&publisher) => {
                self.respond(stream, ResponseFrames::absent())
            }
            Request::Loser { publisher, head } => self.out(Output::Serve {
                stream,
                reading: StoreRead::Loser { publisher, head },
            }),
            Request::Charter(held) => {
                self.respond(stream, vec![self.charters.response(&held).encode()]);
            }
            Request::Introduce(inception) => {
                let response = self.introduced(peer, &inception);
                self.respond(stream, vec![response.encode()]);
            }
            Request::Clock => self.respond(stream, vec![Response::Clock(self.now.wall).encode()]),
            Request::DialBack => self.out(Output::DialBack {
                peer: peer.clone(),
                stream,
            }),
        }
    }

    /// Serves a request for catalog changes.
    ///
    /// If we are still fetching that catalog ourselves, the response may be delayed until the fetch
    /// completes. Requests from the peer we are fetching from are never delayed, as that would
    /// deadlock.
    fn handle_delta_request(
        &mut self,
        peer: &P,
        stream: StreamToken,
        publisher: PublisherId,
        since: Option<Rank>,
    ) {
        let held = self.held(&publisher);
        let awaited = self.awaited.get(&publisher);
        let is_fetching = awaited.is_some_and(|awaited| Some(awaited.head.rank()) > since)
            || self.pulls.is_active(&publisher);
        let running = self.pulls.running(&publisher);
        let is_our_source = running.is_some_and(|running| running.sent.peer == *peer);

        let must_wait = held <= since && is_fetching && !is_our_source;
        let is_parked = must_wait
            && self
                .parked_requests
                .park(publisher, stream, since, self.now.millis);
        if !is_parked {
            self.serve_delta(stream, publisher, since);
        }
    }

    /// Answers the requests that were waiting for the catalog of `publisher`.
    pub(super) fn serve_parked(&mut self, publisher: &PublisherId) {
        for parked in self.parked_requests.take(publisher) {
            self.serve_delta(parked.stream, *publisher, parked.since);
        }
    }

    fn serve_delta(&mut self, stream: StreamToken, publisher: PublisherId, since: Option<Rank>) {
        let Some(since) = self.served_since(&publisher, since) else {
            return self.respond(stream, ResponseFrames::absent());
        };
        self.out(Output::Serve {
            stream,
            reading: StoreRead::Delta { publisher, since },
        });
    }

    /// Returns the starting point of the delta for a peer whose catalog is at version `theirs`.
    /// Returns `None` if we have nothing newer.
    pub(super) fn served_since(
        &self,
        publisher: &PublisherId,
        theirs: Option<Rank>,
    ) -> Option<Since> {
        let held = self.held(publisher)?;
        if self.is_hidden(publisher) {
            return None;
        }
        match theirs {
            Some(theirs) if theirs >= held => None,
            Some(theirs) if theirs.epoch == held.epoch && theirs.seq < held.seq => {
                Some(Since::Seq(theirs.seq))
            }
            _ => Some(Since::Start),
        }
    }

    /// Whether a stored catalog must not be served. That of a lapsed member is, for its `recover`.
    pub(super) fn is_hidden(&self, publisher: &PublisherId) -> bool {
        self.admission.membership(publisher) == Membership::Blocked
            && self.own() != Some(*publisher)
    }

    fn items(&self, buckets: Option<Buckets>) -> Vec<FrontierItem> {
        let frontier = &self.knowledge.frontier;
        match buckets {
            None => frontier.items().copied().collect(),
            Some(buckets) => buckets
                .iter()
                .flat_map(|bucket| frontier.bucket_items(bucket))
                .copied()
                .collect(),
        }
    }
}
