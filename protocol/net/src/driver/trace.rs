//! Logs what passes between the driver and the engine, so that a change can be followed.
//!
//! At `trace`, each input and output leaves a line with its kind, peer and size. At `debug`, only
//! heads do. Nothing is logged through `Debug` that may hold content, because an entry can be erased
//! from the store but not from a journal.

use std::collections::BTreeMap;

use kreisnetz_catalog::{Delta, Position};
use kreisnetz_identity::PublisherId;
use kreisnetz_protocol::{
    Failure, Input, Notice, Output, Request, RequestId, Response, Route, StoreOutcome, StreamToken,
    Verdict,
};
use libp2p::PeerId;
use tracing::field::display;
use tracing::{Span, debug, debug_span, trace};

/// Remembers the peers of running work, which later inputs name only by its id. The engine's limits
/// on requests and pulls bound both maps.
#[derive(Debug, Default)]
pub(super) struct Trace {
    pulls: BTreeMap<RequestId, Pull>,
    storing: BTreeMap<PublisherId, Storing>,
}

/// A request to a peer. Its span lasts until the store is done with the response.
#[derive(Debug)]
struct Pull {
    peer: PeerId,
    span: Span,
}

#[derive(Debug)]
struct Storing {
    peer: PeerId,
    route: Route,
    position: Position,
    span: Span,
}

/// All that is logged of an input or output.
#[derive(Default)]
struct Line {
    kind: &'static str,
    /// The type of a message, or an outcome.
    detail: Option<&'static str>,
    peer: Option<PeerId>,
    bytes: Option<usize>,
    span: Option<Span>,
}

impl Trace {
    pub(super) fn input(&mut self, input: &Input<PeerId>) {
        let line = match input {
            Input::View(_) => Line::new("View"),
            Input::Connected { peer, .. } => Line::new("Connected").peer(*peer),
            Input::Located { peer, .. } => Line::new("Located").peer(*peer),
            Input::Disconnected { peer } => Line::new("Disconnected").peer(*peer),
            Input::Gossip { peer, bytes, .. } => Line::new("Gossip").peer(*peer).bytes(bytes.len()),
            Input::Requested { peer, request, .. } => Line::new("Requested")
                .detail(Request::type_name(request))
                .peer(*peer)
                .bytes(request.len()),
            Input::Received { request, frame } => Line::new("Received")
                .detail(Response::type_name(frame))
                .pull(self.pulls.get(request))
                .bytes(frame.len()),
            Input::Failed { request, failure } => {
                let pull = self.pulls.remove(request);
                ended(*failure).pull(pull.as_ref())
            }
            Input::Stored { publisher, outcome } => self.stored(publisher, outcome),
            Input::Published { head, .. } => {
                debug!(publisher = %head.publisher, seq = head.seq, epoch = head.epoch, "head published");
                Line::new("Published").bytes(head.bytes().len())
            }
            Input::Examined { peer, .. } => Line::new("Examined").peer(*peer),
            Input::Merged { outcome } => Line::new("Merged").detail(outcome_name(outcome)),
            Input::ReconcileNow { peer } => Line::new("ReconcileNow").peer(*peer),
            Input::Sync(_) => Line::new("Sync"),
            Input::DeadlineReached => Line::new("DeadlineReached"),
        };
        line.log("input");
    }

    /// Logs an output. `requester` returns the peer that waits on an inbound stream.
    pub(super) fn output(
        &mut self,
        output: &Output<PeerId>,
        requester: impl Fn(StreamToken) -> Option<PeerId>,
    ) {
        let line = match output {
            Output::Verdict { peer, verdict, .. } => Line::new("Verdict")
                .detail(verdict_name(*verdict))
                .peer(*peer),
            Output::Announce { bytes } => Line::new("Announce").bytes(bytes.len()),
            Output::Connect { peer } => Line::new("Connect").peer(*peer),
            Output::Request {
                peer,
                request,
                bytes,
            } => self.request(*peer, *request, bytes),
            Output::Cancel { request } => {
                let pull = self.pulls.remove(request);
                // The engine also cancels a request whose response is complete, such as a greeting.
                Line::new("Close").pull(pull.as_ref())
            }
            Output::Respond { stream, frames } => Line::new("Respond")
                .peer(requester(*stream))
                .bytes(total_bytes(frames)),
            Output::Serve { stream, .. } => Line::new("Serve").peer(requester(*stream)),
            Output::DialBack { peer, .. } => Line::new("DialBack").peer(*peer),
            Output::StoreIdentity { identity } => {
                Line::new("StoreIdentity").bytes(identity.bytes().len())
            }
            Output::ForgetIdentity { .. } => Line::new("ForgetIdentity"),
            Output::StoreCharter { .. } => Line::new("StoreCharter"),
            Output::StoreEntries { entries } => {
                Line::new("StoreEntries").bytes(total_bytes(entries))
            }
            Output::StoreConflict { .. } => Line::new("StoreConflict"),
            Output::Examine { peer, head } => {
                Line::new("Examine").peer(*peer).bytes(head.bytes().len())
            }
            Output::Store { peer, route, delta } => self.store(*peer, *route, delta),
            Output::Merge { peer, delta } => {
                let head = &delta.head;
                debug!(publisher = %head.publisher, seq = head.seq, epoch = head.epoch, %peer, route = "pull", "head of a fork received");
                Line::new("Merge")
                    .peer(*peer)
                    .bytes(total_bytes(&delta.entries))
            }
            Output::CaughtUp => Line::new("CaughtUp"),
            Output::Offence { peer, offence } => Line::new("Offence")
                .detail(offence.reason.code())
                .peer(*peer),
            Output::Notice(notice) => noticed(notice),
        };
        line.log("output");
    }

    fn request(&mut self, peer: PeerId, id: RequestId, bytes: &[u8]) -> Line {
        let span = debug_span!("pull", %id, request = %Request::type_name(bytes));
        self.pulls.insert(id, Pull { peer, span });
        Line::new("Request")
            .pull(self.pulls.get(&id))
            .bytes(bytes.len())
    }

    fn store(&mut self, peer: PeerId, route: Route, delta: &Delta) -> Line {
        let pull = match route {
            Route::Gossip => None,
            Route::Batch(request) | Route::Pull(request) => self.pulls.get(&request),
        };
        let span = pull.map_or_else(Span::none, |pull| pull.span.clone());
        let storing = Storing {
            peer,
            route,
            position: delta.head.position(),
            span: span.clone(),
        };
        self.storing.insert(delta.head.publisher, storing);

        Line::new("Store")
            .peer(peer)
            .span(span)
            .bytes(total_bytes(&delta.entries))
    }

    fn stored(&mut self, publisher: &PublisherId, outcome: &StoreOutcome) -> Line {
        let outcome = outcome_name(outcome);
        let line = Line::new("Stored").detail(outcome);
        let Some(Storing {
            peer,
            route,
            position,
            span,
        }) = self.storing.remove(publisher)
        else {
            return line;
        };

        let Position { epoch, seq } = position;
        let route = route_name(route);
        debug!(parent: &span, %publisher, seq, epoch, %peer, route, outcome, "head received");
        line.peer(peer).span(span)
    }
}

impl Line {
    fn new(kind: &'static str) -> Self {
        Self {
            kind,
            ..Self::default()
        }
    }

    fn detail(mut self, detail: &'static str) -> Self {
        self.detail = Some(detail);
        self
    }

    fn peer(mut self, peer: impl Into<Option<PeerId>>) -> Self {
        self.peer = peer.into();
        self
    }

    fn bytes(mut self, bytes: usize) -> Self {
        self.bytes = Some(bytes);
        self
    }

    fn span(mut self, span: Span) -> Self {
        self.span = Some(span);
        self
    }

    fn pull(self, pull: Option<&Pull>) -> Self {
        match pull {
            Some(pull) => self.peer(pull.peer).span(pull.span.clone()),
            None => self,
        }
    }

    fn log(self, direction: &str) {
        let span = self.span.unwrap_or_else(Span::none);
        let peer = self.peer.map(display);
        trace!(parent: &span, kind = self.kind, detail = self.detail, peer, bytes = self.bytes, "{direction}");
    }
}

fn noticed(notice: &Notice<PeerId>) -> Line {
    match notice {
        Notice::Refused { peer, reason, .. } => {
            Line::new("Refused").detail(reason.code()).peer(*peer)
        }
        Notice::Reconciled { peer, .. } => Line::new("Reconciled").peer(*peer),
        Notice::Conflict { .. } => Line::new("Conflict"),
        Notice::QuotaExhausted { .. } => Line::new("QuotaExhausted"),
        Notice::HeadReceived {
            peer,
            publisher,
            position,
        } => {
            let Position { epoch, seq } = *position;
            debug!(%publisher, seq, epoch, %peer, route = route_name(Route::Gossip), "head announced");
            Line::new("HeadReceived").peer(*peer)
        }
        Notice::Replicated { .. } => Line::new("Replicated"),
    }
}

fn ended(failure: Failure) -> Line {
    match failure {
        // The driver reports the end of a complete response in the same way.
        Failure::Broken => Line::new("Ended"),
        Failure::Timeout => Line::new("Failed").detail("timeout"),
        Failure::TooLarge => Line::new("Failed").detail("too_large"),
    }
}

fn route_name(route: Route) -> &'static str {
    match route {
        Route::Gossip => "gossip",
        Route::Batch(_) => "batch",
        Route::Pull(_) => "pull",
    }
}

fn verdict_name(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Accept => "accepted",
        Verdict::Ignore(reason) | Verdict::Reject(reason) => reason.code(),
    }
}

fn outcome_name(outcome: &StoreOutcome) -> &'static str {
    match outcome {
        StoreOutcome::Stored(_) => "stored",
        StoreOutcome::Repaired(_) => "repaired",
        StoreOutcome::Superseded => "superseded",
        StoreOutcome::RootMismatch => "root_mismatch",
        StoreOutcome::BadCatalog => "bad_catalog",
        StoreOutcome::Incomplete => "incomplete",
        StoreOutcome::Failed => "failed",
    }
}

fn total_bytes(parts: &[Vec<u8>]) -> usize {
    parts.iter().map(Vec::len).sum()
}
