//! The cloneable handle through which the rest of the node sends commands to the network task.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use kreisnetz_catalog::{Admission, Chain, FrontierItem, Head, Position};
use kreisnetz_identity::{Identity, PublisherId, Signed, Timestamp, Verified};
use kreisnetz_protocol::{
    ClockDifference, DialledBack, NodeOwners, Offence, Reason, Request, Response, SmallDelta,
};
use libp2p::{Multiaddr, PeerId};
use tokio::sync::{broadcast, mpsc, oneshot, watch};
use tokio::time::{Instant, sleep};

use super::addresses::AddressSource;
use super::dial_failure::DialFailure;
use super::dialler::Unreached;
use super::exchange::ask_once;
use super::memory::NetworkMemory;
use super::peer_address::Contact;
use super::streams::{OpenError, SyncStream};
use super::traffic::TrafficFigures;
use super::translate::{Carrier, Direction};

/// Capacity of the command queue. Senders wait while it is full.
pub const COMMANDS_MAX: usize = 64;

/// Number of events a subscriber may lag behind before it misses some.
pub const EVENTS_MAX: usize = 256;

/// Timeout for a dial-back request. The peer's dials can take 15 s.
const DIALLED_BACK_WITHIN: Duration = Duration::from_secs(25);

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("the network has stopped")]
pub struct NetworkStopped;

/// A handle to the network task. The task ends when the last handle is dropped.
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
    Losers {
        heads: Vec<Signed<Head>>,
        done: oneshot::Sender<()>,
    },
    Imported {
        heads: Vec<Verified<Head>>,
        identities: Vec<Arc<Identity>>,
        done: oneshot::Sender<()>,
    },
    Witnesses {
        publisher: PublisherId,
        reply: oneshot::Sender<Vec<Vec<u8>>>,
    },
    WantIdentities {
        publishers: Vec<PublisherId>,
        done: oneshot::Sender<()>,
    },
    Charter {
        chain: Arc<Chain>,
        done: oneshot::Sender<()>,
    },
    CatalogDeleted {
        publisher: PublisherId,
        done: oneshot::Sender<()>,
    },
    Admission {
        admission: Arc<Admission>,
        owners: NodeOwners<PeerId>,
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
    Follow {
        nodes: BTreeMap<PublisherId, BTreeSet<PeerId>>,
        done: oneshot::Sender<()>,
    },
    GreetEverybody {
        done: oneshot::Sender<()>,
    },
    Intake {
        is_open: bool,
        done: oneshot::Sender<()>,
    },
    ReconcileEvery {
        every: Duration,
        done: oneshot::Sender<()>,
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
    Frontier {
        reply: oneshot::Sender<Vec<FrontierItem>>,
    },
    Heard {
        publisher: PublisherId,
        reply: oneshot::Sender<Vec<(Position, Duration)>>,
    },
    Memory {
        reply: oneshot::Sender<NetworkMemory>,
    },
}

/// A snapshot of the network's state.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct NetworkStatus {
    /// Number of connected peers.
    pub connected: usize,
    /// Number of peers in the address book.
    pub known: usize,
    /// Number of connected guests.
    pub guests: usize,
    /// Number of publishers with a stored catalog.
    pub publishers: usize,
    /// Number of newer catalogs that are known but not yet stored.
    pub lag: usize,
    /// Number of catalogs and charters that need a newer version of the program.
    pub left_out: usize,
    /// Whether the initial sync of many members' catalogs is in progress.
    pub is_catching_up: bool,
    /// Offset of the local wall clock from those of other members, if known.
    pub clock: Option<ClockDifference>,
    pub listening: Vec<Multiaddr>,
    /// Time of the last reconciliation with another member's node.
    pub reconciled_at: Option<Timestamp>,
    /// Stream and gossip traffic since start-up.
    pub traffic: TrafficFigures,
    /// Connectivity to other members over time.
    pub company: Company,
    /// Up to eight unreachable peers, most recently tried first.
    pub unreached: Vec<Unreached>,
    /// Host and port of the proxy, if any.
    pub proxy: Option<String>,
}

/// The current and past numbers of connected nodes that belong to other members. Excludes guests.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Company {
    connected: usize,
    running: Duration,
    /// Maps each count to the time since the number of connected nodes last dropped to that count.
    fell_to: BTreeMap<usize, Duration>,
}

impl Company {
    pub(super) fn new(
        connected: usize,
        running: Duration,
        fell_to: BTreeMap<usize, Duration>,
    ) -> Self {
        Self {
            connected,
            running,
            fell_to,
        }
    }

    /// Returns the number of connected nodes of other members.
    pub const fn connected(&self) -> usize {
        self.connected
    }

    /// Returns how long the number of connected nodes has been below `wanted`, or `None` if there
    /// are enough now. Counts from start-up if there never were enough.
    pub fn fewer_than(&self, wanted: usize) -> Option<Duration> {
        let too_few = wanted
            .checked_sub(1)
            .filter(|too_few| self.connected <= *too_few)?;
        Some(self.fell_to.get(&too_few).copied().unwrap_or(self.running))
    }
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
        /// The remote address.
        address: Multiaddr,
        since: Timestamp,
    },
    Dialling,
    /// Waiting to be dialled again.
    Backoff {
        /// Wall time since the Unix epoch.
        retry_at: Duration,
    },
    /// Known, but not currently needed.
    Idle,
    /// Banned for misbehaviour.
    Refused,
}

/// Status of one peer.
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
    /// Number of publishers for which we were `(behind, ahead)` at the last reconciliation.
    pub compared: Option<(usize, usize)>,
    /// Time of the last reconciliation.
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
        /// Sequence number of the new head.
        seq: u64,
    },
    /// Frontiers were compared.
    Reconciled {
        peer: PeerId,
        /// Number of publishers for which the peer had a newer head.
        behind: usize,
        /// Number of publishers for which we had a newer head.
        ahead: usize,
        /// Whether the peer has our latest head.
        holds_own: bool,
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
    /// Announces one of our own heads, which must already be stored.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn published(
        &self,
        head: Verified<Head>,
        change: Option<SmallDelta>,
    ) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Published {
            head: Box::new(head),
            change,
            done,
        })
        .await
    }

    /// Replaces the list of losing heads that are offered to their publishers' nodes.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn set_losers(&self, heads: Vec<Signed<Head>>) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Losers { heads, done }).await
    }

    /// Whether [`Self::caught_up`] would return immediately.
    pub fn is_caught_up(&self) -> bool {
        *self.is_caught_up.borrow()
    }

    /// Waits until the first reconciliation has finished and no newer version of our own catalog is
    /// pending.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn caught_up(&self) -> Result<(), NetworkStopped> {
        let mut is_caught_up = self.is_caught_up.clone();
        let waited = is_caught_up.wait_for(|is_caught_up| *is_caught_up).await;
        waited.map(drop).map_err(|_| NetworkStopped)
    }

    /// Asks all connected peers for witnesses. A witness is one of the peer's own heads that
    /// attests to a head of `publisher`. The results are unverified.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn witnesses(&self, publisher: PublisherId) -> Result<Vec<Vec<u8>>, NetworkStopped> {
        self.ask(|reply| Command::Witnesses { publisher, reply })
            .await
    }

    /// Reports catalogs that were imported from a file and stored, along with the identities they
    /// depend on.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn imported(
        &self,
        heads: Vec<Verified<Head>>,
        identities: Vec<Arc<Identity>>,
    ) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Imported {
            heads,
            identities,
            done,
        })
        .await
    }

    /// Sets the charter offered to peers. It must already be persisted.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn set_charter(&self, chain: Arc<Chain>) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Charter { chain, done }).await
    }

    /// Reports that the store has deleted a publisher's catalog.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn catalog_deleted(&self, publisher: PublisherId) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::CatalogDeleted { publisher, done })
            .await
    }

    /// Sets the members and their nodes. All other peers are guests.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn set_admission(
        &self,
        admission: Arc<Admission>,
        owners: NodeOwners<PeerId>,
    ) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Admission {
            admission,
            owners,
            done,
        })
        .await
    }

    /// Sets the publishers that have been vouched for but whose identities are missing, so that
    /// they are requested from peers. Replaces the previous list.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn want_identities(
        &self,
        publishers: Vec<PublisherId>,
    ) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::WantIdentities { publishers, done })
            .await
    }

    /// Updates the peer addresses from `source`. Addresses from other sources are unaffected.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn learn(
        &self,
        source: AddressSource,
        contacts: Vec<Contact>,
    ) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Learn {
            source,
            contacts,
            done,
        })
        .await
    }

    /// Sets the nodes of silent publishers, which are dialled last.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn set_silent(&self, peers: BTreeSet<PeerId>) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::SetSilent { peers, done }).await
    }

    /// Sets the publishers whose work is used here, with their nodes. These nodes are always
    /// queried for updates.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn follow(
        &self,
        nodes: BTreeMap<PublisherId, BTreeSet<PeerId>>,
    ) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Follow { nodes, done }).await
    }

    /// Greets all connected peers now, so that urgent updates do not depend on gossip alone.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn greet_everybody(&self) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::GreetEverybody { done }).await
    }

    /// Pauses or resumes pulling catalogs. Used when the store runs out of space.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn set_intake(&self, is_open: bool) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Intake { is_open, done }).await
    }

    /// Sets the reconciliation interval.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn reconcile_every(&self, every: Duration) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::ReconcileEvery { every, done })
            .await
    }

    /// Reconciles with all connected peers now, and returns their number.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn reconcile_now(&self) -> Result<usize, NetworkStopped> {
        self.ask(|reply| Command::ReconcileNow { reply }).await
    }

    /// Dials a peer at an address given by the operator, ignoring back-off, and remembers the
    /// address.
    ///
    /// The inner result only covers starting the dial. Success is reported as an event, and failure
    /// in [`PeerReport::unreached`].
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn dial(&self, contact: Contact) -> Result<Result<(), DialFailure>, NetworkStopped> {
        self.ask(|reply| Command::Dial { contact, reply }).await
    }

    /// Ensures that a peer is connected or being dialled. Uses its known addresses, or those in
    /// `contact` if there are none. Returns `false` if there is no address to dial.
    ///
    /// The connection stays open for a minute after the last call, and while files are being
    /// transferred.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn connect(&self, contact: Contact) -> Result<bool, NetworkStopped> {
        self.ask(|reply| Command::Connect { contact, reply }).await
    }

    /// Disconnects and bans a peer at the operator's request.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn refuse(&self, peer: PeerId) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Refuse { peer, done }).await
    }

    /// Opens a file stream to a connected peer. Never dials.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn open_files(
        &self,
        peer: PeerId,
    ) -> Result<Result<SyncStream, OpenError>, NetworkStopped> {
        self.ask(|reply| Command::OpenFiles { peer, reply }).await
    }

    /// Asks a connected peer whether it can reach this node at its published addresses. Returns
    /// `None` if the peer gives no usable response.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn ask_dial_back(
        &self,
        peer: PeerId,
    ) -> Result<Option<Vec<DialledBack>>, NetworkStopped> {
        let end = Instant::now() + DIALLED_BACK_WITHIN;
        while Instant::now() < end {
            let opened = self.ask(|reply| Command::OpenSync { peer, reply }).await?;
            let Ok(stream) = opened else {
                return Ok(None);
            };
            let answer = ask_once(stream, &Request::DialBack.encode()).await;
            match answer.as_deref().map(Response::decode) {
                Ok(Ok(Response::DialledBack(places))) => return Ok(Some(places)),
                Ok(Ok(Response::Busy(millis))) => {
                    let wait = Duration::from_millis(millis);
                    sleep(wait.min(end.saturating_duration_since(Instant::now()))).await;
                }
                _ => return Ok(None),
            }
        }
        Ok(None)
    }

    /// Counts an offence against a peer.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn offended(&self, peer: PeerId, offence: Offence) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Offended {
            peer,
            offence,
            done,
        })
        .await
    }

    /// Clears a peer's penalties and lifts any ban.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn pardon(&self, peer: PeerId) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Pardon { peer, done }).await
    }

    /// Returns all connected or known peers, sorted by ID.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn peers(&self) -> Result<Vec<PeerReport>, NetworkStopped> {
        self.ask(|reply| Command::Peers { reply }).await
    }

    /// Returns a snapshot of the network's state.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn status(&self) -> Result<NetworkStatus, NetworkStopped> {
        self.ask(|reply| Command::Status { reply }).await
    }

    /// Returns the latest stored heads, sorted by publisher. Used for the `seen_root` of our next
    /// head.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn frontier(&self) -> Result<Vec<FrontierItem>, NetworkStopped> {
        self.ask(|reply| Command::Frontier { reply }).await
    }

    /// Returns when a publisher's recent heads arrived by gossip, in wall time since the Unix
    /// epoch. Covers only the current run.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn heard(
        &self,
        publisher: PublisherId,
    ) -> Result<Vec<(Position, Duration)>, NetworkStopped> {
        self.ask(|reply| Command::Heard { publisher, reply }).await
    }

    /// Returns the state to persist across restarts.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn memory(&self) -> Result<NetworkMemory, NetworkStopped> {
        self.ask(|reply| Command::Memory { reply }).await
    }

    /// Subscribes to events. A subscriber that lags behind misses the oldest ones.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub fn events(&self) -> Result<broadcast::Receiver<NetworkEvent>, NetworkStopped> {
        self.events
            .upgrade()
            .map(|events| events.subscribe())
            .ok_or(NetworkStopped)
    }

    async fn ask<T>(
        &self,
        command: impl FnOnce(oneshot::Sender<T>) -> Command,
    ) -> Result<T, NetworkStopped> {
        let (reply, answer) = oneshot::channel();
        self.commands
            .send(command(reply))
            .await
            .map_err(|_| NetworkStopped)?;
        answer.await.map_err(|_| NetworkStopped)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::time::Duration;

    use super::Company;

    #[test]
    fn measures_time_below_threshold() {
        let at = Duration::from_secs;
        let alone = Company::new(0, at(900), BTreeMap::new());
        assert_eq!(
            (alone.fewer_than(1), alone.fewer_than(0)),
            (Some(at(900)), None)
        );
        // Three peers connected and two left 500 s ago. One of those returned briefly.
        let company = Company::new(1, at(900), BTreeMap::from([(2, at(500)), (1, at(40))]));
        assert_eq!(
            [1, 2, 3, 4].map(|wanted| company.fewer_than(wanted)),
            [None, Some(at(40)), Some(at(500)), Some(at(900))]
        );
    }
}
