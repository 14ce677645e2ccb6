//! Executes engine outputs.

use kreisnetz_catalog::Since;
use kreisnetz_identity::PublisherId;
use kreisnetz_protocol::limits::BATCH_CATALOG_BYTES_MAX;
use kreisnetz_protocol::{
    BatchRead, Notice, Output, ResponseFrames, SmallDelta, StoreRead, StreamToken, Verdict,
};

use super::{World, checkpoint};
use crate::sim::cast::NodeId;
use crate::sim::catalog_cache::shared;
use crate::sim::clock::MILLISECOND;
use crate::sim::event::Event;
use crate::sim::node::Node;
use crate::sim::signed_catalog::SignedCatalog;

pub(super) const fn is_rejection(output: &Output<NodeId>) -> bool {
    matches!(
        output,
        Output::Verdict {
            verdict: Verdict::Reject(_),
            ..
        }
    )
}

pub(super) const fn is_refusal_notice(output: &Output<NodeId>) -> bool {
    matches!(output, Output::Notice(Notice::Refused { .. }))
}

impl World {
    pub(super) fn perform(&mut self, node: NodeId, output: Output<NodeId>) {
        match output {
            Output::Verdict { token, verdict, .. } => self.gossip_validated(node, token, verdict),
            Output::Announce { bytes } => self.announce(node, &bytes),
            Output::Connect { peer } => {
                let peer = peer.node();
                let run = self.node(node).run;
                self.plan(self.now + MILLISECOND, Event::Dial { node, peer, run });
            }
            Output::Request {
                peer,
                request,
                bytes,
            } => self.send_engine_request(node, peer, request, &bytes),
            Output::Cancel { request } => drop(self.node_mut(node).open.remove(&request)),
            Output::Respond { stream, frames } => self.respond(node, stream, frames),
            Output::Serve { stream, reading } => self.serve(node, stream, reading),
            Output::DialBack { stream, .. } => self.respond(node, stream, ResponseFrames::absent()),
            Output::StoreIdentity { identity } => {
                if let Some(publisher) = self.cast.number(&identity.publisher()) {
                    self.keep_identity(node, publisher);
                }
            }
            Output::StoreCharter { chain } => self.store_charter(node, chain),
            // Simulated stores never forget an identity.
            Output::ForgetIdentity { .. } => {}
            Output::StoreConflict { conflict } => {
                if let Some(publisher) = self.cast.number(&conflict.publisher()) {
                    self.node_mut(node).store.put_conflict(publisher, *conflict);
                }
            }
            Output::Examine { peer, head } => {
                let at = self.when_durable(node);
                self.plan(
                    at,
                    Event::Examined {
                        node,
                        run: self.node(node).run,
                        peer,
                        head,
                    },
                );
            }
            Output::Store { delta, .. } => {
                let at = self.when_durable(node);
                let run = self.node(node).run;
                self.plan(at, Event::Commit { node, run, delta });
            }
            Output::Offence { peer, offence } => {
                self.offended(node, peer, offence.points, offence.reason.code())
            }
            Output::Merge { delta, .. } => {
                let at = self.when_durable(node);
                let run = self.node(node).run;
                self.plan(at, Event::Merge { node, run, delta });
            }
            Output::Notice(Notice::QuotaExhausted { .. }) if !self.node(node).is_suspect => {
                self.counts.intakes_used_up += 1;
            }
            // The other outputs only inform the rest of a real node.
            _ => {}
        }
    }

    fn serve(&mut self, node: NodeId, stream: StreamToken, reading: StoreRead) {
        match reading {
            StoreRead::Batch(readings) => self.serve_batch(node, stream, readings),
            StoreRead::Delta { publisher, since } => {
                self.serve_delta(node, stream, &publisher, since)
            }
            // No simulated charter ends the block of an entry.
            StoreRead::Entries(_) => self.respond(node, stream, ResponseFrames::absent()),
            StoreRead::Loser { head, .. } => match self.node(node).store.loser(&head).cloned() {
                Some(loser) => {
                    let response = self.catalog_cache.serve(&loser, Since::Start);
                    self.send_catalog(node, stream, &response);
                }
                None => self.respond(node, stream, ResponseFrames::absent()),
            },
        }
    }

    fn serve_batch(&mut self, node: NodeId, stream: StreamToken, readings: Vec<BatchRead>) {
        let mut more = 0;
        let frames = ResponseFrames::batch(readings, |publisher, since| {
            // A hostile node omits catalogs from batches. This forces peers to pull them
            // individually, and the attack intercepts those pulls.
            if self.node(node).adversary.is_some() {
                return None;
            }

            let held = self
                .node(node)
                .store
                .catalog(self.cast.number(publisher)?)?;
            let delta = self.small_delta(held, since, BATCH_CATALOG_BYTES_MAX)?;
            more += self.padding(&delta);
            Some(delta)
        });
        self.send_frames(node, stream, &shared(frames), more, 0);
    }

    /// Returns a catalog's changes after `since`, or `None` if they exceed `bytes_max`.
    pub(super) fn small_delta(
        &self,
        held: &SignedCatalog,
        since: Since,
        bytes_max: usize,
    ) -> Option<SmallDelta> {
        let entry = |digest: &_| held.entries.get(digest).map(|entry| entry.to_vec());
        let leaves = held.leaves_since(since);
        let unpadded = SmallDelta::collect(&held.head, since, &leaves, bytes_max, entry)?;

        // The delta must also fit when its entries are counted at their simulated size.
        let bytes_left = bytes_max.checked_sub(self.padding(&unpadded) as usize)?;
        SmallDelta::collect(&held.head, since, &leaves, bytes_left, entry)
    }

    /// Returns the number of padding bytes needed to bring a delta's entries up to their simulated
    /// size.
    pub(super) fn padding(&self, delta: &SmallDelta) -> u64 {
        delta
            .entries()
            .map(|entry| self.scenario.entry_bytes.saturating_sub(entry.len() as u64))
            .sum()
    }

    fn serve_delta(
        &mut self,
        node: NodeId,
        stream: StreamToken,
        publisher: &PublisherId,
        since: Since,
    ) {
        let held = self
            .cast
            .number(publisher)
            .and_then(|publisher| self.node(node).store.catalog(publisher).cloned());
        match held {
            Some(held) if !is_beyond(since, held.head.seq) => {
                let response = self.catalog_cache.serve(&held, since);
                self.send_catalog(node, stream, &response);
            }
            _ => self.respond(node, stream, ResponseFrames::absent()),
        }
    }

    pub(super) fn offended(
        &mut self,
        node: NodeId,
        peer: NodeId,
        points: u32,
        reason: &'static str,
    ) {
        // Bans are applied only by nodes that have a signer, which excludes simulated guests and
        // thieves.
        if self.node(node).signer.is_none() {
            return;
        }
        if !self.node(node).is_suspect {
            *self.offences.entry(reason).or_default() += 1;
        }

        // A stolen peer ID may legitimately be penalised because of the thief.
        let is_abused = |other: &Node| other.is_suspect && other.peer_id == peer;
        let is_suspect = self.node(node).is_suspect
            || self.node(peer.node()).is_suspect
            || self.nodes[self.cast.len()..].iter().any(is_abused);
        let at_node = checkpoint(&self.cast, node, self.now);
        self.checker
            .check_penalty(at_node, peer.node(), is_suspect, reason);

        let now = self.now;
        let is_banned = self.node_mut(node).reputation.offended(peer, points, now);
        if is_banned && let Some(process) = self.process_of(node, peer) {
            self.disconnect(node, process);
        }
    }
}

const fn is_beyond(since: Since, held: u64) -> bool {
    match since {
        Since::Start => false,
        Since::Seq(seq) => seq > held,
    }
}
