//! Routes file streams, bypassing the engine. Outbound streams go to the caller that opened them,
//! inbound ones to the file source.

use kreisnetz_address::ip_of;
use kreisnetz_protocol::TransferResponse;
use libp2p::PeerId;
use tokio::sync::oneshot;
use tokio::time::Instant;

use super::Driver;
use crate::exchange::TaskEvent;
use crate::ip_block::IpBlock;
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
            StreamEvent::Arrived { peer, stream } => self.serve_files(peer, stream),
            StreamEvent::Excess { stream } => self.refuse_files(stream),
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

    fn serve_files(&mut self, peer: PeerId, stream: SyncStream) {
        self.swarm.behaviour_mut().limits.active(&peer);
        let is_member = self.swarm.behaviour().limits.is_member(&peer);

        let mut slot = None;
        if !is_member
            && let Some(ip) = self.peers.address(&peer).and_then(ip_of)
            && !self.rules.is_private_range(ip)
        {
            slot = self.guest_file_streams.acquire(IpBlock::of_ip(ip));
            if slot.is_none() {
                return self.refuse_files(stream);
            }
        }

        let encoder = self.compressors.encoder();
        let serving = self.files.serve(peer, is_member, stream, encoder);
        let events = self.task_sender.clone();
        self.tasks.spawn(async move {
            let _slot = slot;
            if let Some(offence) = serving.await {
                let _ = events.send(TaskEvent::Offended { peer, offence }).await;
            }
        });
    }

    fn refuse_files(&mut self, stream: SyncStream) {
        let busy = TransferResponse::Busy.encode();
        self.tasks.spawn(async move {
            let _ = refuse(stream, &busy, Instant::now() + NEGOTIATION_MAX).await;
        });
    }
}
