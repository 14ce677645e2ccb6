//! Request-response streams. Response frames arrive in order, limited by the responder's uplink.

use std::sync::Arc;

use kreisnetz_protocol::limits::FRAME_BYTES_MAX;
use kreisnetz_protocol::{Failure, Input, Request, RequestId, ResponseFrames, StreamToken};

use super::{Stream, World, checkpoint};
use crate::sim::cast::NodeId;
use crate::sim::catalog_cache::{DeltaResponse, Frames, shared};
use crate::sim::clock::{MILLISECOND, Micros};
use crate::sim::event::{Event, Part, Requester};
use crate::sim::node::Open;
use crate::sim::traffic::{Kind, frame_bytes};

/// Maximum delay until a stream failure is detected.
const FAILURE_DETECTION_MAX: Micros = 500 * MILLISECOND;
/// The wait that a refusing node asks for.
const BUSY_MS: u64 = 1_000;

impl World {
    pub(super) fn send_engine_request(
        &mut self,
        node: NodeId,
        peer: NodeId,
        request: RequestId,
        bytes: &[u8],
    ) {
        let decoded = Request::decode(bytes);
        let is_pull = matches!(decoded, Ok(Request::Delta { .. } | Request::Batch(_)));
        if is_pull || matches!(decoded, Ok(Request::Loser { .. })) {
            self.record_activity(node, "pulled a catalog");
        }

        let peer = self.process_of(node, peer).unwrap_or(peer.node());
        let run = self.node(node).run;
        self.node_mut(node)
            .open
            .insert(request, Open { peer, is_pull });
        self.checker.check_request_bounds(
            checkpoint(&self.cast, node, self.now),
            self.nodes[node.index()].in_flight_to(peer),
        );
        self.send_request(node, peer, Requester::Engine { request, run }, bytes);
    }

    /// Sends a raw request from an engine or a hostile node.
    pub(super) fn send_request(
        &mut self,
        node: NodeId,
        peer: NodeId,
        requester: Requester,
        bytes: &[u8],
    ) {
        let kind = kind(bytes);
        let wire = frame_bytes(bytes.len());
        let now = self.now;
        let sent = self.node_mut(node).send(now, wire);
        self.node_mut(node).traffic.sent.add(kind, wire);

        if !self.node(node).connections.contains(&peer) {
            self.plan(
                now + MILLISECOND,
                Event::Frame {
                    to: node,
                    requester,
                    part: Part::Broken,
                },
            );
        } else if !self.is_cut(node, peer) {
            self.node_mut(peer).traffic.received.add(kind, wire);
            let at = sent + self.latency(node, peer);
            self.plan(
                at,
                Event::Request {
                    to: peer,
                    from: node,
                    requester,
                    bytes: bytes.into(),
                },
            );
        }
    }

    pub(super) fn requested(
        &mut self,
        to: NodeId,
        from: NodeId,
        requester: Requester,
        bytes: &Arc<[u8]>,
    ) {
        if !self.node(to).is_up() || !self.node(to).connections.contains(&from) {
            return;
        }
        self.record_query(from, to);

        let stream = StreamToken(self.next_token());
        self.streams.insert(
            stream.0,
            Stream {
                peer: from,
                requester,
                kind: kind(bytes),
            },
        );

        let refused = self.scenario.links.refused;
        if refused > 0 && self.rngs.links.per_mille(refused) {
            self.refuse(to, stream);
        } else if !self.intercepts_request(to, from, stream, bytes) {
            self.feed(
                to,
                Input::Requested {
                    peer: self.node(from).peer_id,
                    stream,
                    request: bytes.to_vec(),
                },
            );
        }
    }

    /// Answers a request with `Absent`, with `Busy`, or not at all.
    fn refuse(&mut self, node: NodeId, stream: StreamToken) {
        let frames = match self.rngs.links.below(3) {
            0 => ResponseFrames::absent(),
            1 => ResponseFrames::busy(BUSY_MS),
            _ => Vec::new(),
        };
        self.respond(node, stream, frames);
    }

    pub(super) fn respond(&mut self, node: NodeId, stream: StreamToken, frames: Vec<Vec<u8>>) {
        self.send_frames(node, stream, &shared(frames), 0, 0);
    }

    pub(super) fn send_catalog(
        &mut self,
        node: NodeId,
        stream: StreamToken,
        response: &DeltaResponse,
    ) {
        let nominal = response.entries * self.scenario.entry_bytes;
        let real: u64 = response.frames.iter().map(|frame| frame.len() as u64).sum();
        self.send_frames(
            node,
            stream,
            &response.frames,
            nominal.saturating_sub(real),
            0,
        );
    }

    /// Sends `frames` at intervals of `pace`. To simulate a larger response, `more` bytes are added
    /// to the size of the second-to-last frame.
    pub(super) fn send_frames(
        &mut self,
        node: NodeId,
        stream: StreamToken,
        frames: &Frames,
        more: u64,
        pace: Micros,
    ) {
        let Some(Stream {
            peer,
            requester,
            kind,
        }) = self.streams.remove(&stream.0)
        else {
            return;
        };

        let breaks = self.rngs.links.per_mille(self.scenario.links.broken);
        let broken_at = if breaks {
            self.rngs.links.below(frames.len() as u64) as usize
        } else {
            frames.len()
        };
        let kind = if kind == Kind::Pull {
            Kind::Frames
        } else {
            kind
        };
        let latency = self.latency(node, peer);

        let now = self.now;
        let mut at = now;
        for (number, bytes) in frames.iter().enumerate() {
            let extra = if number == frames.len().saturating_sub(2) {
                more
            } else {
                0
            };
            let wire = frame_bytes(bytes.len()) + extra;
            at = self.node_mut(node).send(now, wire).max(at);
            if number > 0 {
                at += pace;
            }
            self.node_mut(node).traffic.sent.add(kind, wire);

            if number == broken_at {
                return self.break_stream(peer, requester, at + latency);
            }
            if !self.is_cut(node, peer) {
                let part = Part::Frame {
                    bytes: Arc::clone(bytes),
                    wire,
                    is_last: number + 1 == frames.len(),
                    kind,
                };
                self.plan(
                    at + latency,
                    Event::Frame {
                        to: peer,
                        requester,
                        part,
                    },
                );
            }
        }
    }

    /// Fails a stream. Chooses at random whether the stream reports an error or stalls silently.
    fn break_stream(&mut self, to: NodeId, requester: Requester, at: Micros) {
        if self.rngs.links.below(2) == 0 {
            let wait = self.rngs.links.below(FAILURE_DETECTION_MAX);
            self.plan(
                at + wait,
                Event::Frame {
                    to,
                    requester,
                    part: Part::Broken,
                },
            );
        }
    }

    pub(super) fn frame_arrived(&mut self, to: NodeId, requester: Requester, part: Part) {
        let Requester::Engine { request, run } = requester else {
            return;
        };
        if !self.is_running(to, run) || !self.node(to).open.contains_key(&request) {
            return;
        }

        let input = match part {
            Part::Frame {
                bytes,
                wire,
                is_last,
                kind,
            } => {
                self.node_mut(to).traffic.received.add(kind, wire);
                if is_last {
                    self.node_mut(to).open.remove(&request);
                }
                if bytes.len() > FRAME_BYTES_MAX {
                    self.node_mut(to).open.remove(&request);
                    Input::Failed {
                        request,
                        failure: Failure::TooLarge,
                    }
                } else {
                    Input::Received {
                        request,
                        frame: bytes.to_vec(),
                    }
                }
            }
            Part::Broken => {
                self.node_mut(to).open.remove(&request);
                Input::Failed {
                    request,
                    failure: Failure::Broken,
                }
            }
        };
        self.feed(to, input);
    }
}

fn kind(request: &[u8]) -> Kind {
    match Request::decode(request) {
        Ok(
            Request::Delta { .. }
            | Request::Batch(_)
            | Request::Identity { .. }
            | Request::Loser { .. },
        ) => Kind::Pull,
        _ => Kind::Reconcile,
    }
}
