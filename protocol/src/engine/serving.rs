//! Serves inbound requests.

use kreisnetz_catalog::{FrontierItem, Rank, Since};
use kreisnetz_identity::PublisherId;

use super::Engine;
use crate::limits::PLAIN_LIST_MAX;
use crate::message::MessageError;
use crate::reconcile::ReconcileStep;
use crate::serve::Answer;
use crate::session::{Allowance, RequestClass};
use crate::{Buckets, Hello, Output, Reading, Reason, Request, Response, StreamToken};

impl<P: Clone + Ord> Engine<P> {
    /// Handles an inbound request. Every stream gets a response, even if the request is refused.
    pub(super) fn requested(&mut self, peer: &P, stream: StreamToken, request: &[u8]) {
        let request = match Request::decode(request) {
            Ok(request) => request,
            Err(MessageError::UnknownType(_)) => return self.respond(stream, Answer::absent()),
            Err(MessageError::Malformed(_)) => {
                self.refused(peer, None, Reason::Malformed);
                return self.respond(stream, Answer::absent());
            }
        };
        match self.sessions.allow(peer, kind(&request), self.now.millis) {
            Allowance::Granted => self.answer(peer, stream, request),
            Allowance::Busy(millis) => {
                self.respond(stream, Answer::busy(millis));
                // A peer that restarts often gets rate-limited, but its updates should not have to
                // wait for its next greeting.
                if matches!(request, Request::Hello(_))
                    && self.sessions.may_ask_in_return(peer, self.now.millis)
                {
                    self.reconciles.plan(peer, ReconcileStep::List);
                }
            }
            Allowance::Abuse(millis) => {
                self.refused(peer, None, Reason::Quota);
                self.respond(stream, Answer::busy(millis));
            }
        }
    }

    fn answer(&mut self, peer: &P, stream: StreamToken, request: Request) {
        match request {
            Request::Hello(hello) => self.greeted(peer, stream, &hello),
            Request::Frontier => self.respond(stream, Answer::frontier(&self.items(None))),
            Request::Lists(buckets) => {
                self.respond(stream, Answer::frontier(&self.items(Some(buckets))))
            }
            Request::Fingerprints => self.respond(
                stream,
                Answer::fingerprints(self.knowledge.frontier.fingerprints()),
            ),
            Request::Delta { publisher, since } => self.delta_asked(peer, stream, publisher, since),
            Request::Batch(wanted) => self.batch_asked(peer, stream, wanted),
            Request::Identity { publisher } => {
                let frames = match self.identity(&publisher) {
                    Some(identity) => Answer::identity(identity.bytes()),
                    None => Answer::absent(),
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
                self.respond(stream, vec![Response::End.encode()]);
                self.offered(peer, &head);
            }
            // Serve losing catalogs only to their publisher: they may contain entries that were
            // withdrawn later.
            Request::Loser { publisher, head }
                if self.owners.of(peer).any(|owner| *owner == publisher) =>
            {
                self.out(Output::Serve {
                    stream,
                    reading: Reading::Loser { publisher, head },
                });
            }
            Request::Loser { .. } => self.respond(stream, Answer::absent()),
            Request::Witness { publisher } => self.out(Output::Serve {
                stream,
                reading: Reading::Witness { publisher },
            }),
            Request::Charter(held) => {
                self.respond(stream, vec![self.charters.response(&held).encode()]);
            }
            Request::Clock => self.respond(stream, Answer::clock(self.now.wall)),
            Request::DialBack => self.out(Output::DialBack {
                peer: peer.clone(),
                stream,
            }),
        }
    }

    /// Responds to a greeting. If the frontiers differ, appends our list or fingerprints and
    /// requests the peer's.
    fn greeted(&mut self, peer: &P, stream: StreamToken, hello: &Hello) {
        let ours = self.hello();
        if hello.network != ours.network {
            self.refused(peer, None, Reason::WrongNetwork);
            return self.respond(stream, Answer::absent());
        }
        self.sessions
            .set_owes_greeting(peer, false, self.now.millis);
        self.compare_charter(peer, hello);
        let is_equal = hello.fingerprint == ours.fingerprint;
        let rest = if is_equal {
            vec![Response::End.encode()]
        } else if self.is_long() {
            Answer::fingerprints(self.knowledge.frontier.fingerprints())
        } else {
            Answer::frontier(&self.items(None))
        };
        self.respond(
            stream,
            [Response::Hello(ours).encode()]
                .into_iter()
                .chain(rest)
                .collect(),
        );
        if is_equal {
            self.note_comparison();
        } else {
            self.reconciles.plan(peer, ReconcileStep::List);
        }
    }

    /// Serves a delta, or parks the request if we are still fetching that update. Never parks a
    /// request from the peer we are fetching from, which would deadlock.
    fn delta_asked(
        &mut self,
        peer: &P,
        stream: StreamToken,
        publisher: PublisherId,
        since: Option<Rank>,
    ) {
        let held = self.held(&publisher);
        let is_coming = self
            .fetches
            .target(&publisher)
            .is_some_and(|target| Some(target) > since)
            && self.fetches.answering(&publisher) != Some(peer);
        if held > since
            || !is_coming
            || !self
                .waiting_requests
                .park(publisher, stream, since, self.now.millis)
        {
            self.serve_delta(stream, publisher, since);
        }
    }

    /// Serves the parked requests for a catalog from the currently stored version.
    pub(super) fn serve_parked(&mut self, publisher: &PublisherId) {
        for waiting in self.waiting_requests.take(publisher) {
            self.serve_delta(waiting.stream, *publisher, waiting.since);
        }
    }

    fn serve_delta(&mut self, stream: StreamToken, publisher: PublisherId, since: Option<Rank>) {
        let Some(since) = self.served_since(&publisher, since) else {
            return self.respond(stream, Answer::absent());
        };
        self.out(Output::Serve {
            stream,
            reading: Reading::Delta { publisher, since },
        });
    }

    /// Returns the delta base for a peer at rank `theirs`, or `None` if we have nothing newer.
    pub(super) fn served_since(
        &self,
        publisher: &PublisherId,
        theirs: Option<Rank>,
    ) -> Option<Since> {
        let held = self.held(publisher)?;
        match theirs {
            Some(theirs) if theirs >= held => None,
            Some(theirs) if theirs.epoch == held.epoch && theirs.seq < held.seq => {
                Some(Since::Held(theirs.seq))
            }
            _ => Some(Since::Nothing),
        }
    }

    /// Whether the frontier is large enough to compare bucket fingerprints first.
    pub(super) fn is_long(&self) -> bool {
        self.knowledge.frontier.len() > PLAIN_LIST_MAX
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

const fn kind(request: &Request) -> RequestClass {
    match request {
        Request::Hello(_) => RequestClass::Hello,
        Request::Frontier | Request::Fingerprints | Request::Lists(_) | Request::Charter(_) => {
            RequestClass::Frontier
        }
        Request::Delta { .. } | Request::Batch(_) => RequestClass::Delta,
        Request::Identity { .. } => RequestClass::Identity,
        Request::Offer(_)
        | Request::Conflict { .. }
        | Request::Witness { .. }
        | Request::Clock
        | Request::DialBack
        | Request::Loser { .. } => RequestClass::Inquiry,
    }
}
