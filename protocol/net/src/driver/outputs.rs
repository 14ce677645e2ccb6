//! Executes the engine's outputs.

use std::sync::Arc;

use futures::FutureExt;
use futures::future::BoxFuture;
use kreisnetz_catalog::{Delta, Head};
use kreisnetz_identity::Verified;
use kreisnetz_protocol::{
    Failure, Input, Notice, Offence, Output, Reason, RequestId, ResponseFrames, StoreOutcome,
    StreamToken,
};
use libp2p::PeerId;
use tokio::sync::mpsc::error::TrySendError;
use tokio::sync::oneshot;
use tracing::Instrument;

use super::Driver;
use crate::behaviour::Announced;
use crate::exchange::{self, FrameSink};
use crate::frames::FrameError;
use crate::handle::NetworkEvent;
use crate::ip_block::IpBlock;
use crate::limits::SMALL_RESPONSE_BYTES_MAX;
use crate::storing::{Examined, StoreJob};
use crate::translate;

impl Driver {
    pub(super) fn perform(&mut self, output: Output<PeerId>) {
        match output {
            Output::Verdict {
                token,
                peer,
                verdict,
            } => {
                if let Some(message) = self.validating.remove(&token) {
                    let acceptance = translate::acceptance(verdict);
                    let behaviour = self.swarm.behaviour_mut();
                    behaviour.gossip_verdict(&message, &peer, acceptance);
                }
            }
            Output::Announce { bytes } => self.announce(bytes),
            Output::Connect { peer } => drop(self.visit(peer, &[])),
            Output::Request {
                peer,
                request,
                bytes,
            } => self.request(peer, request, bytes),
            Output::Cancel { request } => self.cancel(request),
            Output::Respond { stream, frames } => {
                let bytes: usize = frames.iter().map(Vec::len).sum();
                let is_large = bytes > SMALL_RESPONSE_BYTES_MAX;
                self.respond(stream, is_large, |sink| exchange::respond(sink, frames));
            }
            Output::Serve { stream, reading } => {
                let source = Arc::clone(&self.source);
                self.respond(stream, true, |sink| source.serve(reading, sink));
            }
            Output::DialBack { peer, stream } => self.dial_back(peer, stream),
            Output::StoreIdentity { identity } => self.store(StoreJob::Identity { identity }),
            Output::ForgetIdentity { publisher } => {
                self.store(StoreJob::ForgetIdentity { publisher })
            }
            Output::Store { delta, .. } => {
                let publisher = delta.head.publisher;
                self.store_catalog(delta, move |outcome| Input::Stored { publisher, outcome });
            }
            Output::Merge { delta, .. } => {
                self.store_catalog(delta, |outcome| Input::Merged { outcome });
            }
            Output::StoreCharter { chain } => self.store(StoreJob::Charter { chain }),
            Output::StoreEntries { entries } => self.store(StoreJob::Entries { entries }),
            Output::StoreConflict { conflict } => self.store(StoreJob::Conflict { conflict }),
            Output::Examine { peer, head } => self.examine(peer, head),
            Output::CaughtUp => {
                self.is_caught_up.send_replace(true);
            }
            Output::Offence { peer, offence } => self.offended(peer, offence),
            Output::Notice(notice) => self.notice(notice),
        }
    }

    /// Asks the store to check `head` for conflicts, and passes the result to the engine.
    fn examine(&mut self, peer: PeerId, head: Box<Verified<Head>>) {
        let (reply, found) = oneshot::channel();
        self.store(StoreJob::Examine {
            head: head.clone(),
            reply,
        });

        let examined = move |found: Result<Examined, _>| {
            // If the store has failed, the head must not pass for merged.
            let Examined {
                conflict,
                is_unmerged,
            } = found.unwrap_or(Examined {
                conflict: None,
                is_unmerged: true,
            });
            Input::Examined {
                peer,
                head,
                conflict,
                is_unmerged,
            }
        };
        self.storing.push(found.map(examined).boxed());
    }

    fn store_catalog(
        &mut self,
        delta: Box<Delta>,
        input: impl FnOnce(StoreOutcome) -> Input<PeerId> + Send + 'static,
    ) {
        let (reply, outcome) = oneshot::channel();
        let stored = outcome.map(|outcome| input(outcome.unwrap_or(StoreOutcome::Failed)));
        self.storing.push(stored.boxed());
        self.store(StoreJob::Catalog { delta, reply });
    }

    /// Sends a response. Large responses are subject to a concurrency limit.
    fn respond<F>(&mut self, token: StreamToken, is_large: bool, send: impl FnOnce(FrameSink) -> F)
    where
        F: Future<Output = Result<(), FrameError>> + Send + 'static,
    {
        let Some((peer, sink)) = self.waiting.remove(&token) else {
            return;
        };
        let span = tracing::debug_span!("serve", %peer, id = token.0);
        let send = |sink| send(sink).instrument(span);

        if !is_large {
            self.tasks.spawn(send(sink).map(drop));
            return;
        }

        let Some(evicted) = self.response_slot(peer) else {
            let busy = exchange::respond(sink, ResponseFrames::busy(SLOT_BUSY_MS));
            self.tasks.spawn(busy.map(drop));
            return;
        };
        let sending = send(sink);
        self.tasks.spawn(async move {
            tokio::select! {
                () = evicted => {}
                _ = sending => {}
            }
        });
    }

    /// Takes a slot for a large response. The future holds the slot, and completes if it is evicted.
    fn response_slot(&mut self, peer: PeerId) -> Option<BoxFuture<'static, ()>> {
        if let Some(owner) = self.swarm.behaviour().limits.owner(&peer) {
            let ended = self.member_responses.begin(peer, owner)?;
            let slot = ended.clone().drop_guard();
            return Some(ended.cancelled_owned().map(|()| drop(slot)).boxed());
        }

        let block = self.peers.address(&peer).map_or(IpBlock::NoIp, IpBlock::of);
        let slot = self.guest_responses.acquire(block)?;
        Some(async move { slot.evicted().await }.boxed())
    }

    pub(super) fn offended(&mut self, peer: PeerId, offence: Offence) {
        // A timeout may be the fault of the line.
        if offence.reason == Reason::Timeout && self.swarm.behaviour().limits.is_member(&peer) {
            return;
        }
        if offence.reason != Reason::Timeout {
            self.swarm.behaviour().traffic().rejected();
        }
        tracing::info!(%peer, reason = offence.reason.code(), points = offence.points, "offence");
        self.swarm.behaviour_mut().penalise(peer, offence.points);
    }

    fn announce(&mut self, bytes: Vec<u8>) {
        let announced = self.swarm.behaviour_mut().announce(&self.topic, bytes);
        if announced != Announced::Sent {
            tracing::debug!(
                ?announced,
                "not gossiped; the next greeting tells the peers"
            );
        }
    }

    fn request(&mut self, peer: PeerId, request: RequestId, bytes: Vec<u8>) {
        match self.swarm.behaviour_mut().streams.open(peer) {
            Ok(id) => {
                self.opening.insert(id, (request, bytes));
            }
            Err(error) => self.feed(Input::Failed {
                request,
                failure: translate::open_failure(&error),
            }),
        }
    }

    /// Cancels a request. If its stream is still opening, the stream is dropped once it opens.
    fn cancel(&mut self, request: RequestId) {
        self.opening.retain(|_, (other, _)| *other != request);
        if let Some(task) = self.in_flight.remove(&request) {
            task.abort();
        }
    }

    /// Queues a job for the store, preserving order.
    pub(super) fn store(&mut self, job: StoreJob) {
        self.to_store.push_back(job);
        self.fill_store();
    }

    pub(super) fn fill_store(&mut self) {
        while let Some(job) = self.to_store.pop_front() {
            match self.store.try_send(job) {
                Ok(()) => {}
                // The main loop detects a closed queue when it reserves capacity.
                Err(TrySendError::Full(job) | TrySendError::Closed(job)) => {
                    self.to_store.push_front(job);
                    return;
                }
            }
        }
    }

    fn notice(&mut self, notice: Notice<PeerId>) {
        match notice {
            Notice::Refused {
                peer,
                publisher,
                reason,
            } => {
                tracing::debug!(%peer, ?publisher, reason = reason.code(), "refused");
                self.emit(NetworkEvent::Refused {
                    peer,
                    publisher,
                    reason,
                });
            }
            Notice::Reconciled {
                peer,
                behind,
                ahead,
                own_rank,
            } => {
                self.peers
                    .reconciled(peer, behind, ahead, self.clocks.timestamp());
                self.emit(NetworkEvent::Reconciled {
                    peer,
                    behind,
                    ahead,
                    own_rank,
                });
            }
            Notice::QuotaExhausted { publisher } => {
                tracing::warn!(event = "much_changed", %publisher, "publisher exceeded its daily quota; further heads are delayed");
            }
            Notice::HeadReceived {
                publisher,
                position,
                ..
            } => {
                let now = self.clocks.wall.now();
                self.arrivals.heard(publisher, position, now);
            }
            Notice::Conflict {
                publisher,
                position,
            } => {
                tracing::warn!(event = "conflict", %publisher, epoch = position.epoch, seq = position.seq, "publisher signed two heads with the same sequence number");
            }
            Notice::Replicated { publisher, seq } => {
                self.swarm.behaviour().traffic().pulled();
                self.emit(NetworkEvent::Replicated { publisher, seq });
            }
        }
    }

    /// Returns the BUSY response for streams that exceed the stream limit.
    pub(super) fn busy() -> Vec<u8> {
        ResponseFrames::busy(BUSY_MS).concat()
    }

    pub(super) fn request_failed(&mut self, request: RequestId, failure: Failure) {
        self.in_flight.remove(&request);
        self.feed(Input::Failed { request, failure });
    }
}

/// The retry delay that we send to a peer that has too many streams.
const BUSY_MS: u64 = 5_000;

/// Retry delay when too many large responses are in progress, in milliseconds.
const SLOT_BUSY_MS: u64 = 500;
