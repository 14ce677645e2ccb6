//! The cloneable handle through which the rest of the node sends commands to the network task.

use std::collections::BTreeSet;
use std::time::Duration;

use kreisnetz_address::Contact;
use kreisnetz_catalog::{Head, Position, Rank};
use kreisnetz_identity::{PublisherId, Timestamp, Verified};
use kreisnetz_protocol::{
    Behind, ClockDifference, DialBackResult, Offence, Reason, Request, Response, SmallDelta,
    SyncCommand, SyncStatus, View,
};
use libp2p::{Multiaddr, PeerId};
use tokio::sync::{broadcast, mpsc, oneshot, watch};
use tokio::time::{Instant, sleep};

use super::addresses::AddressSource;
use super::dial_failure::DialFailure;
use super::dialler::Unreached;
use super::exchange::request_once;
use super::memory::NetworkMemory;
use super::streams::{OpenError, SyncStream};
use super::traffic::TrafficStats;
use super::translate::{Carrier, Direction};

/// Capacity of the command queue. Senders wait while it is full.
pub const COMMANDS_MAX: usize = 64;

/// Number of events a subscriber may lag behind before it misses some.
pub const EVENTS_MAX: usize = 256;

/// Timeout for asking a peer to dial us back. It must exceed the 15 s that the peer's dials can
/// take.
const DIAL_BACK_TIMEOUT: Duration = Duration::from_secs(25);

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("the network has stopped")]
pub struct NetworkStopped;

/// A handle to the network task.
///
/// The task ends when the last handle is dropped. If it has ended, calls return [`NetworkStopped`].
#[derive(Clone, Debug)]
pub struct NetworkHandle {
    pub(super) commands: mpsc::Sender<Command>,
    pub(super) events: broadcast::WeakSender<NetworkEvent>,
    pub(super) is_caught_up: watch::Receiver<bool>,
}

#[derive(Debug)]
pub(super) enum Command {
    Published {
        head: Box<Verified<Head>>,
        change: Option<SmallDelta>,
        done: oneshot::Sender<()>,
    },
    View {
        view: Box<View<PeerId>>,
        done: oneshot::Sender<()>,
    },
    Learn {
        source: AddressSource,
        contacts: Vec<Contact>,
        done: oneshot::Sender<()>,
    },
    SetSilent {
        peers: BTreeSet<PeerId>,
        done: oneshot::Sender<()>,
    },
    ReconcileNow {
        reply: oneshot::Sender<usize>,
    },
    Sync {
        command: Option<SyncCommand>,
        reply: oneshot::Sender<SyncReport>,
    },
    Dial {
        contact: Contact,
        reply: oneshot::Sender<Result<(), DialFailure>>,
    },
    Connect {
        contact: Contact,
        reply: oneshot::Sender<bool>,
    },
    Refuse {
        peer: PeerId,
        done: oneshot::Sender<()>,
    },
    Pardon {
        peer: PeerId,
        done: oneshot::Sender<()>,
    },
    OpenFiles {
        peer: PeerId,
        reply: oneshot::Sender<Result<SyncStream, OpenError>>,
    },
    OpenSync {
        peer: PeerId,
        reply: oneshot::Sender<Result<SyncStream, OpenError>>,
    },
    Offended {
        peer: PeerId,
        offence: Offence,
        done: oneshot::Sender<()>,
    },
    Peers {
        reply: oneshot::Sender<Vec<PeerReport>>,
    },
    Status {
        reply: oneshot::Sender<NetworkStatus>,
    },
    Heard {
        publisher: PublisherId,
        reply: oneshot::Sender<Vec<(Position, Duration)>>,
    },
    Memory {
        reply: oneshot::Sender<NetworkMemory>,
    },
}

#[derive(Clone, Debug)]
pub struct SyncReport {
    pub status: SyncStatus,
    /// Whether the node is still connecting to peers.
    pub is_dialling: bool,
}

/// A snapshot of the network's state.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct NetworkStatus {
    /// Number of connected peers.
    pub connected: usize,
    /// Number of peers in the address book.
    pub known: usize,
    /// Number of connected peers that do not belong to a member.
    pub guests: usize,
    /// Number of publishers with a stored catalog.
    pub publishers: usize,
    /// Number of catalogs with a newer version still to fetch.
    pub lag: usize,
    /// Number of catalogs and charters that were skipped because they need a newer version of the
    /// program.
    pub left_out: usize,
    /// The catalogs of which a newer head is verified, and has not been stored for a while.
    pub behind: Behind,
    /// The same without that delay.
    pub awaited: BTreeSet<PublisherId>,
    /// The members whose connected nodes follow another charter.
    pub on_other_charter: BTreeSet<PublisherId>,
    /// Whether guests are refused for lack of memory.
    pub is_short_of_memory: bool,
    /// Whether a member was refused or disconnected for lack of slots in the last hour.
    pub is_short_of_slots: bool,
    /// Number of times that a member was refused or disconnected for lack of slots.
    pub turned_away: u64,
    /// Offset of the local wall clock from those of other members, if known.
    pub clock: Option<ClockDifference>,
    pub listening: Vec<Multiaddr>,
    /// When we last compared catalogs with another member's node.
    pub reconciled_at: Option<Timestamp>,
    /// Stream and gossip traffic since start-up.
    pub traffic: TrafficStats,
    /// How long no node of another member has been connected. `None` while one is.
    pub alone_for: Option<Duration>,
    /// Up to eight unreachable peers, most recently tried first.
    pub unreached: Vec<Unreached>,
    /// Host and port of the proxy, if any.
    pub proxy: Option<String>,
}

/// Connection state of a peer.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Link {
    Connected {
        direction: Direction,
        /// The transport in use.
        carrier: Carrier,
        /// Whether the connection goes through the local proxy.
        is_proxied: bool,
        address: Multiaddr,
        since: Timestamp,
    },
    Dialling,
    /// Waiting to be dialled again.
    Backoff {
        /// When the peer may be dialled again, as the time since the Unix epoch.
        retry_at: Duration,
    },
    /// The peer is not connected, and we do not need to dial it at the moment.
    Idle,
    /// Banned for misbehaviour.
    Refused,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PeerReport {
    pub peer: PeerId,
    pub link: Link,
    /// Known addresses from all sources, most preferred first.
    pub addresses: Vec<Multiaddr>,
    /// Why the peer is not connected, if known.
    pub unreached: Option<Unreached>,
    /// Self-reported program version: up to 24 ASCII letters, digits and `.-+`.
    pub version: Option<String>,
    /// Round-trip time of the last ping.
    pub round_trip: Option<Duration>,
    /// Result of the last catalog comparison, as `(newer on the peer, newer on this node)`. Both
    /// values count catalogs.
    pub compared: Option<(usize, usize)>,
    /// When we last compared catalogs with the peer.
    pub reconciled_at: Option<Timestamp>,
    /// Reputation points: 0, or negative after misbehaviour.
    pub points: f64,
}

/// An event for display or metrics.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum NetworkEvent {
    /// The first connection to a peer was established.
    Connected { peer: PeerId, direction: Direction },
    /// The last connection to a peer closed.
    Disconnected { peer: PeerId },
    /// A newer catalog was stored.
    Replicated {
        publisher: PublisherId,
        /// Sequence number of the stored head.
        seq: u64,
    },
    /// We have compared our heads with those of a peer.
    Reconciled {
        peer: PeerId,
        /// Number of catalogs for which the peer's version was newer than ours.
        behind: usize,
        /// Number of catalogs for which our version was newer than the peer's.
        ahead: usize,
        /// The peer's version of our own catalog.
        own_rank: Option<Rank>,
    },
    /// Data from a peer was rejected.
    Refused {
        peer: PeerId,
        /// The publisher of the data, if known.
        publisher: Option<PublisherId>,
        reason: Reason,
    },
    /// A peer was banned for misbehaviour.
    PeerRefused {
        peer: PeerId,
        /// End of the ban, in wall time since the Unix epoch.
        until: Duration,
    },
}

impl NetworkHandle {
    /// Announces a new version of our own catalog. The version must already be stored.
    pub async fn published(
        &self,
        head: Verified<Head>,
        change: Option<SmallDelta>,
    ) -> Result<(), NetworkStopped> {
        let head = Box::new(head);
        self.call(|done| Command::Published { head, change, done })
            .await
    }

    /// Replaces the view of what the node holds and wants. All of it must already be stored.
    pub async fn set_view(&self, view: View<PeerId>) -> Result<(), NetworkStopped> {
        let view = Box::new(view);
        self.call(|done| Command::View { view, done }).await
    }

    /// Whether [`Self::caught_up`] would return immediately.
    pub fn is_caught_up(&self) -> bool {
        *self.is_caught_up.borrow()
    }

    /// Waits until the node has compared its own catalog with a peer's copy and has fetched any
    /// newer version.
    pub async fn caught_up(&self) -> Result<(), NetworkStopped> {
        let mut is_caught_up = self.is_caught_up.clone();
        let waited = is_caught_up.wait_for(|is_caught_up| *is_caught_up).await;
        waited.map(drop).map_err(|_| NetworkStopped)
    }

    /// Replaces the complete list of contacts from `source`. A peer that is no longer listed by any
    /// source is not dialled again.
    pub async fn learn(
        &self,
        source: AddressSource,
        contacts: Vec<Contact>,
    ) -> Result<(), NetworkStopped> {
        self.call(|done| Command::Learn {
            source,
            contacts,
            done,
        })
        .await
    }

    /// Sets the peers of long-inactive publishers, which are dialled last.
    pub async fn set_silent(&self, peers: BTreeSet<PeerId>) -> Result<(), NetworkStopped> {
        self.call(|done| Command::SetSilent { peers, done }).await
    }

    /// Greets all connected peers now. Returns the number of peers.
    pub async fn reconcile_now(&self) -> Result<usize, NetworkStopped> {
        self.call(|reply| Command::ReconcileNow { reply }).await
    }

    /// Executes an optional sync `command` and returns the state of the sync.
    pub async fn sync(&self, command: Option<SyncCommand>) -> Result<SyncReport, NetworkStopped> {
        self.call(|reply| Command::Sync { command, reply }).await
    }

    /// Starts dialling an address given by the operator, ignoring back-off.
    ///
    /// Success is reported later as an event, and failure in [`PeerReport::unreached`].
    pub async fn dial(&self, contact: Contact) -> Result<Result<(), DialFailure>, NetworkStopped> {
        self.call(|reply| Command::Dial { contact, reply }).await
    }

    /// Connects to a peer temporarily. Returns `false` if there is no address to dial.
    ///
    /// The connection stays open for a minute after the last call, and during file transfers.
    pub async fn connect(&self, contact: Contact) -> Result<bool, NetworkStopped> {
        self.call(|reply| Command::Connect { contact, reply }).await
    }

    /// Disconnects and bans a peer at the operator's request.
    pub async fn refuse(&self, peer: PeerId) -> Result<(), NetworkStopped> {
        self.call(|done| Command::Refuse { peer, done }).await
    }

    /// Opens a file stream to a connected peer. Never dials.
    pub async fn open_files(
        &self,
        peer: PeerId,
    ) -> Result<Result<SyncStream, OpenError>, NetworkStopped> {
        self.call(|reply| Command::OpenFiles { peer, reply }).await
    }

    /// Sends a request directly to a connected peer and returns the first response frame. Returns
    /// `None` if the stream fails or the frame is invalid.
    pub async fn request(
        &self,
        peer: PeerId,
        request: &Request,
    ) -> Result<Option<Response>, NetworkStopped> {
        let Ok(stream) = self.call(|reply| Command::OpenSync { peer, reply }).await? else {
            return Ok(None);
        };
        let frame = request_once(stream, &request.encode()).await.ok();
        Ok(frame.and_then(|frame| Response::decode(&frame).ok()))
    }

    /// Asks a connected peer whether it can reach this node. Returns `None` if the peer gives no
    /// usable response.
    pub async fn request_dial_back(
        &self,
        peer: PeerId,
    ) -> Result<Option<Vec<DialBackResult>>, NetworkStopped> {
        let end = Instant::now() + DIAL_BACK_TIMEOUT;
        while Instant::now() < end {
            match self.request(peer, &Request::DialBack).await? {
                Some(Response::DialBack(results)) => return Ok(Some(results)),
                Some(Response::Busy(millis)) => {
                    let wait = Duration::from_millis(millis);
                    sleep(wait.min(end.saturating_duration_since(Instant::now()))).await;
                }
                _ => return Ok(None),
            }
        }
        Ok(None)
    }

    /// Lowers the reputation of `peer` because of `offence`.
    pub async fn offended(&self, peer: PeerId, offence: Offence) -> Result<(), NetworkStopped> {
        self.call(|done| Command::Offended {
            peer,
            offence,
            done,
        })
        .await
    }

    /// Clears a peer's penalties and lifts any ban.
    pub async fn pardon(&self, peer: PeerId) -> Result<(), NetworkStopped> {
        self.call(|done| Command::Pardon { peer, done }).await
    }

    /// Returns all connected or known peers, sorted by ID.
    pub async fn peers(&self) -> Result<Vec<PeerReport>, NetworkStopped> {
        self.call(|reply| Command::Peers { reply }).await
    }

    /// Returns a snapshot of the network's state.
    pub async fn status(&self) -> Result<NetworkStatus, NetworkStopped> {
        self.call(|reply| Command::Status { reply }).await
    }

    /// Returns the times at which a publisher's recent heads arrived by gossip. Times
    /// are measured from the Unix epoch.
    pub async fn heard(
        &self,
        publisher: PublisherId,
    ) -> Result<Vec<(Position, Duration)>, NetworkStopped> {
        self.call(|reply| Command::Heard { publisher, reply }).await
    }

    /// Returns the state to persist across restarts.
    pub async fn memory(&self) -> Result<NetworkMemory, NetworkStopped> {
        self.call(|reply| Command::Memory { reply }).await
    }

    /// Subscribes to events. A subscriber that lags behind misses the oldest ones.
    pub fn events(&self) -> Result<broadcast::Receiver<NetworkEvent>, NetworkStopped> {
        self.events
            .upgrade()
            .map(|events| events.subscribe())
            .ok_or(NetworkStopped)
    }

    async fn call<T>(
        &self,
        command: impl FnOnce(oneshot::Sender<T>) -> Command,
    ) -> Result<T, NetworkStopped> {
        let (reply, result) = oneshot::channel();
        self.commands
            .send(command(reply))
            .await
            .map_err(|_| NetworkStopped)?;
        result.await.map_err(|_| NetworkStopped)
    }
}
