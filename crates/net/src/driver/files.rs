//! Routes file streams, bypassing the engine. Outbound streams go to the caller that opened them,
//! inbound ones to the file source.

use kreisnetz_protocol::TransferResponse;
use libp2p::PeerId;
use tokio::sync::oneshot;
use tokio::time::Instant;

use super::Driver;
use crate::exchange::TaskEvent;
use crate::ip_block::{IpBlock, ip_of};
use crate::limits::NEGOTIATION_MAX;
use crate::streams::{OpenError, StreamEvent, SyncStream, refuse};

/// Reply channel for a request to open a stream.
pub(super) type Waiting = oneshot::Sender<Result<SyncStream, OpenError>>;

impl Driver {
    pub(super) fn open_files(&mut self, peer: PeerId, reply: Waiting) {
        match self.swarm.behaviour_mut().files.open(peer) {
            Ok(id) => drop(self.opening_files.insert(id, reply)),
            Err(error) => drop(reply.send(Err(error))),
        }
    }

    pub(super) fn files_event(&mut self, event: StreamEvent) {
        match event {
            StreamEvent::Arrived { peer, stream } => {
                self.swarm.behaviour_mut().limits.active(&peer);
                let is_member = self.swarm.behaviour().limits.is_member(&peer);
                let address = self.peers.address(&peer).and_then(ip_of);
                let limited = address.filter(|ip| !is_member && !self.rules.is_private_range(*ip));
                let slot = limited.map(|ip| self.guest_file_streams.acquire(IpBlock::of_ip(ip)));
                if matches!(slot, Some(None)) {
                    return self.files_event(StreamEvent::Excess { stream });
                }
                let (serving, task_events) = (
                    self.files.serve(peer, is_member, stream),
                    self.task_events.0.clone(),
                );
                self.tasks.spawn(async move {
                    let _slot = slot;
                    if let Some(offence) = serving.await {
                        let _ = task_events
                            .send(TaskEvent::Offended { peer, offence })
                            .await;
                    }
                });
            }
            StreamEvent::Excess { stream } => {
                let busy = TransferResponse::Busy.encode();
                self.tasks.spawn(async move {
                    let _ = refuse(stream, &busy, Instant::now() + NEGOTIATION_MAX).await;
                });
            }
            StreamEvent::Opened { id, stream } => {
                if let Some(reply) = self.opening_files.remove(&id) {
                    let _ = reply.send(Ok(stream));
                }
            }
            StreamEvent::OpenFailed { id, error } => {
                if let Some(reply) = self.opening_files.remove(&id) {
                    let _ = reply.send(Err(error));
                }
            }
        }
    }
}
