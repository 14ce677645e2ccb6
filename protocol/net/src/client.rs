//! A client that sends requests to one node under a throwaway identity. It is used by `recover`,
//! and by a node whose own identity may be banned.
//!
//! The client does not check the remote peer ID, because the ID that we know may be outdated.
//! Callers verify the signatures of the data they receive.

use std::io;
use std::time::Duration;

use futures::StreamExt;
use futures::future::select_ok;
use kreisnetz_protocol::Response;
use kreisnetz_protocol::limits::{FRAME_BYTES_MAX, IDLE_MS_MAX, REQUEST_BYTES_MAX};
use libp2p::identity::Keypair;
use libp2p::swarm::dial_opts::DialOpts;
use libp2p::swarm::{Config, SwarmEvent};
use libp2p::{Multiaddr, PeerId, Swarm};
use tokio::time::{Instant, sleep, timeout};

use super::dial_rules::DialRules;
use super::frames;
use super::https::WebServers;
use super::limits::IDLE_CONNECTION;
use super::streams::{self, ProtocolEvent, StreamEvent, StreamKind, Streams, SyncStream};
use super::traffic::Traffic;
use super::transport;

/// Delay between dials to the addresses of one node.
const STAGGER: Duration = Duration::from_millis(500);
pub(super) const DIAL_TIMEOUT: Duration = Duration::from_secs(12);
const IDLE: Duration = Duration::from_millis(IDLE_MS_MAX);

/// A connection to a node. It closes when dropped.
pub struct Client {
    swarm: Swarm<Streams>,
    peer: PeerId,
}

impl std::fmt::Debug for Client {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "Client({})", self.peer)
    }
}

impl Client {
    /// Connects over the first address that works.
    ///
    /// # Errors
    ///
    /// If the rules allow no address, or every dial fails.
    pub async fn connect(rules: &DialRules, addresses: &[Multiaddr]) -> io::Result<Self> {
        let allowed = addresses
            .iter()
            .filter(|address| rules.check(address).is_ok());
        let routes = allowed.flat_map(|address| rules.routes(address));
        let dials: Vec<_> = (0..)
            .zip(routes)
            .map(|(index, address)| {
                Box::pin(async move {
                    sleep(STAGGER * index).await;
                    timeout(DIAL_TIMEOUT, Self::dial(rules, address)).await?
                })
            })
            .collect();
        if dials.is_empty() {
            return Err(io::Error::other("no address may be dialled"));
        }

        let (client, _) = select_ok(dials).await?;
        Ok(client)
    }

    /// Returns the ID with which the remote node authenticated itself.
    pub const fn peer(&self) -> PeerId {
        self.peer
    }

    pub(super) async fn dial(rules: &DialRules, address: Multiaddr) -> io::Result<Self> {
        let mut seed = [0; 32];
        getrandom::fill(&mut seed).map_err(io::Error::other)?;
        let key = Keypair::ed25519_from_bytes(seed).map_err(io::Error::other)?;
        let mut swarm = Swarm::new(
            transport::build(&key, rules, WebServers::default()).map_err(io::Error::other)?,
            Streams::new(StreamKind::Sync, Traffic::default()),
            key.public().into(),
            Config::with_tokio_executor().with_idle_connection_timeout(IDLE_CONNECTION),
        );

        let options = DialOpts::unknown_peer_id()
            .address(address)
            .allocate_new_port();
        swarm.dial(options.build()).map_err(io::Error::other)?;

        loop {
            match swarm.select_next_some().await {
                SwarmEvent::ConnectionEstablished { peer_id: peer, .. } => {
                    return Ok(Self { swarm, peer });
                }
                SwarmEvent::OutgoingConnectionError { error, .. } => {
                    return Err(io::Error::other(error));
                }
                _ => {}
            }
        }
    }

    /// Sends a request and returns the first response frame and the stream.
    ///
    /// Retries while the node is busy, so the caller must apply a timeout.
    ///
    /// # Errors
    ///
    /// If the connection fails, the response times out, or the frame is malformed.
    pub async fn ask(&mut self, request: &[u8]) -> io::Result<(Response, SyncStream)> {
        loop {
            let mut stream = timeout(IDLE, self.open()).await??;
            let deadline = Instant::now() + IDLE;
            let send = async {
                frames::write(&mut stream, request, REQUEST_BYTES_MAX, deadline).await?;
                frames::finish(&mut stream, deadline).await
            };
            self.drive(send).await.map_err(io::Error::other)?;

            match self.next_frame(&mut stream).await? {
                Response::Busy(millis) => {
                    let wait = Duration::from_millis(millis).clamp(STAGGER, IDLE);
                    self.drive(sleep(wait)).await;
                }
                first => return Ok((first, stream)),
            }
        }
    }

    /// Reads another frame of a response.
    pub async fn next_frame(&mut self, stream: &mut SyncStream) -> io::Result<Response> {
        let deadline = Instant::now() + IDLE;
        loop {
            let read = frames::read(stream, FRAME_BYTES_MAX, deadline);
            let frame = self.drive(read).await.map_err(io::Error::other)?;
            let frame = frame.ok_or(io::ErrorKind::UnexpectedEof)?;
            if !Response::is_unknown(&frame) {
                return Response::decode(&frame).map_err(io::Error::other);
            }
            if Instant::now() >= deadline {
                return Err(io::ErrorKind::TimedOut.into());
            }
        }
    }

    async fn open(&mut self) -> io::Result<SyncStream> {
        self.swarm
            .behaviour_mut()
            .open(self.peer)
            .map_err(io::Error::other)?;
        loop {
            match self.next_event().await {
                StreamEvent::Opened { stream, .. } => return Ok(stream),
                StreamEvent::OpenFailed { error, .. } => return Err(io::Error::other(error)),
                inbound => refuse(inbound),
            }
        }
    }

    /// Polls the swarm until `work` is done.
    async fn drive<T>(&mut self, work: impl Future<Output = T>) -> T {
        tokio::pin!(work);
        loop {
            tokio::select! {
                done = &mut work => return done,
                event = self.next_event() => refuse(event),
            }
        }
    }

    async fn next_event(&mut self) -> StreamEvent {
        loop {
            if let SwarmEvent::Behaviour(ProtocolEvent { event, .. }) =
                self.swarm.select_next_some().await
            {
                return event;
            }
        }
    }
}

/// Responds with `Busy` if `event` is an inbound request.
fn refuse(event: StreamEvent) {
    if let StreamEvent::Arrived { stream, .. } = event {
        tokio::spawn(async move {
            let busy = Response::Busy(IDLE_MS_MAX).encode();
            let _ = streams::refuse(stream, &busy, Instant::now() + IDLE).await;
        });
    }
}
