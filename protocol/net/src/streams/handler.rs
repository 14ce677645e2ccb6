//! The connection handler, which negotiates streams and enforces their limits.

use std::collections::VecDeque;
use std::convert::Infallible;
use std::sync::Arc;
use std::task::{Context, Poll};

use libp2p::StreamProtocol;
use libp2p::core::upgrade::ReadyUpgrade;
use libp2p::swarm::handler::{
    ConnectionEvent, DialUpgradeError, FullyNegotiatedInbound, FullyNegotiatedOutbound,
};
use libp2p::swarm::{
    ConnectionHandler, ConnectionHandlerEvent, StreamUpgradeError, SubstreamProtocol,
};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio_util::sync::PollSemaphore;

use super::{OpenError, OpenId, StreamKind, SyncStream};
use crate::limits::{
    BUSY_FILE_STREAMS_MAX, BUSY_STREAMS_MAX, NEGOTIATION_MAX, OPENED_FILE_STREAMS_MAX,
    OPENED_STREAMS_MAX, SERVED_FILE_STREAMS_MAX, SERVED_STREAMS_MAX,
};
use crate::traffic::Traffic;

#[derive(Debug)]
pub enum HandlerEvent {
    /// An inbound stream to serve.
    Arrived(SyncStream),
    /// An inbound stream that exceeds the concurrency limit and must be refused.
    Excess(SyncStream),
    /// An outbound stream is ready.
    Opened(OpenId, SyncStream),
    /// Opening an outbound stream failed.
    OpenFailed(OpenId, OpenError),
}

/// An outbound stream under negotiation, with its permit.
#[derive(Debug)]
pub struct Opening {
    id: OpenId,
    counted: OwnedSemaphorePermit,
}

/// Stream limits per connection.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bounds {
    pub(super) served: usize,
    pub(super) busy: usize,
    pub(super) opened: usize,
}

impl Bounds {
    pub(super) const fn of(kind: StreamKind) -> Self {
        match kind {
            StreamKind::Sync => Self {
                served: SERVED_STREAMS_MAX,
                busy: BUSY_STREAMS_MAX,
                opened: OPENED_STREAMS_MAX,
            },
            StreamKind::Files => Self {
                served: SERVED_FILE_STREAMS_MAX,
                busy: BUSY_FILE_STREAMS_MAX,
                opened: OPENED_FILE_STREAMS_MAX,
            },
        }
    }
}

impl Default for Bounds {
    fn default() -> Self {
        Self::of(StreamKind::default())
    }
}

#[derive(Debug)]
pub struct Handler {
    kind: StreamKind,
    served: Arc<Semaphore>,
    busy: Arc<Semaphore>,
    opened: PollSemaphore,
    traffic: Traffic,
    /// Outbound streams waiting for a free slot.
    pending_opens: VecDeque<OpenId>,
    /// Events waiting to be passed to the behaviour.
    events: VecDeque<HandlerEvent>,
}

impl Handler {
    pub(super) fn new(kind: StreamKind, bounds: Bounds, traffic: Traffic) -> Self {
        Self {
            kind,
            traffic,
            served: Arc::new(Semaphore::new(bounds.served)),
            busy: Arc::new(Semaphore::new(bounds.busy)),
            opened: PollSemaphore::new(Arc::new(Semaphore::new(bounds.opened))),
            pending_opens: VecDeque::new(),
            events: VecDeque::new(),
        }
    }

    /// Handles an inbound stream.
    fn arrived(&mut self, stream: libp2p::Stream) {
        if let Ok(counted) = Arc::clone(&self.served).try_acquire_owned() {
            let stream = SyncStream::new(stream, self.traffic.clone(), counted);
            self.events.push_back(HandlerEvent::Arrived(stream));
        } else if let Ok(counted) = Arc::clone(&self.busy).try_acquire_owned() {
            let stream = SyncStream::new(stream, self.traffic.clone(), counted);
            self.events.push_back(HandlerEvent::Excess(stream));
        }
    }
}

impl ConnectionHandler for Handler {
    type FromBehaviour = OpenId;
    type ToBehaviour = HandlerEvent;
    type InboundProtocol = ReadyUpgrade<StreamProtocol>;
    type OutboundProtocol = ReadyUpgrade<StreamProtocol>;
    type InboundOpenInfo = ();
    type OutboundOpenInfo = Opening;

    fn listen_protocol(&self) -> SubstreamProtocol<Self::InboundProtocol> {
        SubstreamProtocol::new(ReadyUpgrade::new(self.kind.protocol()), ())
            .with_timeout(NEGOTIATION_MAX)
    }

    fn poll(
        &mut self,
        context: &mut Context<'_>,
    ) -> Poll<
        ConnectionHandlerEvent<Self::OutboundProtocol, Self::OutboundOpenInfo, Self::ToBehaviour>,
    > {
        if let Some(event) = self.events.pop_front() {
            return Poll::Ready(ConnectionHandlerEvent::NotifyBehaviour(event));
        }
        if !self.pending_opens.is_empty()
            && let Poll::Ready(Some(counted)) = self.opened.poll_acquire(context)
            && let Some(id) = self.pending_opens.pop_front()
        {
            let opening = Opening { id, counted };
            let protocol = SubstreamProtocol::new(ReadyUpgrade::new(self.kind.protocol()), opening)
                .with_timeout(NEGOTIATION_MAX);
            return Poll::Ready(ConnectionHandlerEvent::OutboundSubstreamRequest { protocol });
        }
        Poll::Pending
    }

    fn on_behaviour_event(&mut self, id: OpenId) {
        self.pending_opens.push_back(id);
    }

    fn on_connection_event(
        &mut self,
        event: ConnectionEvent<
            Self::InboundProtocol,
            Self::OutboundProtocol,
            Self::InboundOpenInfo,
            Self::OutboundOpenInfo,
        >,
    ) {
        match event {
            ConnectionEvent::FullyNegotiatedInbound(FullyNegotiatedInbound {
                protocol, ..
            }) => self.arrived(protocol),
            ConnectionEvent::FullyNegotiatedOutbound(FullyNegotiatedOutbound {
                protocol,
                info: Opening { id, counted },
            }) => {
                let stream = SyncStream::new(protocol, self.traffic.clone(), counted);
                self.events.push_back(HandlerEvent::Opened(id, stream));
            }
            ConnectionEvent::DialUpgradeError(DialUpgradeError { info, error }) => {
                let failed = HandlerEvent::OpenFailed(info.id, open_error(error));
                self.events.push_back(failed);
            }
            _ => {}
        }
    }
}

fn open_error(error: StreamUpgradeError<Infallible>) -> OpenError {
    match error {
        StreamUpgradeError::Timeout => OpenError::Timeout,
        error => OpenError::Failed(error.to_string()),
    }
}
