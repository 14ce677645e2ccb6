//! How the rest of the node talks to the network task: a cloneable sender of commands, each with
//! its reply.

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

/// Commands waiting for the network task at most; a full queue slows the sender down.
pub const COMMANDS_MAX: usize = 64;

/// Events that a slow listener may be behind, before it misses some.
pub const EVENTS_MAX: usize = 256;

/// How long a peer is asked whether it reaches this node: its dials have 15 s.
const DIALLED_BACK_WITHIN: Duration = Duration::from_secs(25);

/// The network task is gone.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("the network has stopped")]
pub struct NetworkStopped;

/// Talks to the network task. When the last handle is dropped, the task ends.
#[derive(Clone, Debug)]
pub struct NetworkHandle {
    pub(super) commands: mpsc::Sender<Command>,
    pub(super) events: broadcast::WeakSender<NetworkEvent>,
    pub(super) is_caught_up: watch::Receiver<bool>,
}

/// What the rest of the node asks of the network task.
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

/// The network in numbers.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct NetworkStatus {
    /// Peers connected.
    pub connected: usize,
    /// Peers known by address.
    pub known: usize,
    /// Guests among the connected.
    pub guests: usize,
    /// Publishers whose catalog is held.
    pub publishers: usize,
    /// Newer catalogs known and not held yet.
    pub lag: usize,
    /// Catalogs and charters that need a newer version of the program.
    pub left_out: usize,
    /// Whether the first catalogs of many members are coming in.
    pub is_catching_up: bool,
    /// How far this machine's wall clock is from those of other members; nothing while none is
    /// known.
    pub clock: Option<ClockDifference>,
    /// Addresses listened on.
    pub listening: Vec<Multiaddr>,
    /// The last time frontiers were compared with another member's node.
    pub reconciled_at: Option<Timestamp>,
    /// What streams and gossip carried since the start.
    pub traffic: TrafficFigures,
    /// Since when few nodes of other members are connected.
    pub company: Company,
    /// Why peers without a connection were not reached: at most eight, the last tries first.
    pub unreached: Vec<Unreached>,
    /// Host and port of the county's proxy, where there is one.
    pub proxy: Option<String>,
}

/// For how long few nodes of other members have been connected. Guests do not count.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Company {
    connected: usize,
    running: Duration,
    /// How long ago the number of connected peers last fell to each number.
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

    /// Returns for how long there have been fewer peers than so many; since the start where there
    /// never were enough, nothing where there are.
    pub fn fewer_than(&self, wanted: usize) -> Option<Duration> {
        let too_few = wanted
            .checked_sub(1)
            .filter(|too_few| self.connected <= *too_few)?;
        Some(self.fell_to.get(&too_few).copied().unwrap_or(self.running))
    }
}

/// How it stands with a peer.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Link {
    /// A connection stands.
    Connected {
        /// Who dialled.
        direction: Direction,
        /// Over what.
        carrier: Carrier,
        /// Whether the county's own proxy is on the way.
        is_proxied: bool,
        /// The peer's address.
        address: Multiaddr,
        /// Since when.
        since: Timestamp,
    },
    /// Being dialled.
    Dialling,
    /// To be dialled again, in wall time since 1970.
    Backoff {
        /// From when on.
        retry_at: Duration,
    },
    /// Known by address and not needed now.
    Idle,
    /// Refused for its conduct.
    Refused,
}

/// One peer.
#[derive(Clone, Debug, PartialEq)]
pub struct PeerReport {
    /// Who.
    pub peer: PeerId,
    /// How it stands.
    pub link: Link,
    /// Addresses known, of all sources, the preferred ones first.
    pub addresses: Vec<Multiaddr>,
    /// Why there is no connection, where that is known.
    pub unreached: Option<Unreached>,
    /// Version of its program, by its own word: at most 24 ASCII letters, digits and `.-+`.
    pub version: Option<String>,
    /// Time to it and back, at the last ping.
    pub round_trip: Option<Duration>,
    /// Heads that it had newer, and heads that we had newer, when frontiers were last compared.
    pub compared: Option<(usize, usize)>,
    /// When that was.
    pub reconciled_at: Option<Timestamp>,
    /// Its points, 0 or below for nonsense.
    pub points: f64,
}

/// Something that others may want to show or count.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum NetworkEvent {
    /// The first connection with a peer stands.
    Connected {
        /// Who.
        peer: PeerId,
        /// Who dialled.
        direction: Direction,
    },
    /// The last connection with a peer is gone.
    Disconnected {
        /// Who.
        peer: PeerId,
    },
    /// A newer catalog is stored.
    Replicated {
        /// Whose.
        publisher: PublisherId,
        /// Its number.
        seq: u64,
    },
    /// Frontiers were compared.
    Reconciled {
        /// With whom.
        peer: PeerId,
        /// Heads that it had newer.
        behind: usize,
        /// Heads that we had newer.
        ahead: usize,
        /// Whether it holds the newest own head.
        holds_own: bool,
    },
    /// Something was not taken.
    Refused {
        /// From whom it came.
        peer: PeerId,
        /// Whose it is, where that is known.
        publisher: Option<PublisherId>,
        /// Why.
        reason: Reason,
    },
    /// A peer is refused for its conduct.
    PeerRefused {
        /// Who.
        peer: PeerId,
        /// Wall time since 1970 until which.
        until: Duration,
    },
}

impl NetworkHandle {
    /// Announces a head of our own, which is signed and stored.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`], here and below.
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

    /// Whether [`Self::caught_up`] would return at once.
    pub fn is_caught_up(&self) -> bool {
        *self.is_caught_up.borrow()
    }

    /// Waits until the first comparison with a peer is done and no newer own catalog is pending.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn caught_up(&self) -> Result<(), NetworkStopped> {
        let mut is_caught_up = self.is_caught_up.clone();
        let waited = is_caught_up.wait_for(|is_caught_up| *is_caught_up).await;
        waited.map(drop).map_err(|_| NetworkStopped)
    }

    /// Asks all connected peers for a head of theirs that had seen one of this publisher, and
    /// returns what they gave, unproven.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn witnesses(&self, publisher: PublisherId) -> Result<Vec<Vec<u8>>, NetworkStopped> {
        self.ask(|reply| Command::Witnesses { publisher, reply })
            .await
    }

    /// Tells of catalogs that came in a file and are stored, with the identities that they rest on.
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

    /// Sets the charter that is offered to peers. It must be durable.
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

    /// Tells who the members are, and which peers are their nodes; all others are guests.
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

    /// Tells whose identities are vouched for and not known: peers are asked for them, in place of
    /// those told before.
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

    /// Tells what a source says now of where peers are reached. Addresses of other sources stay,
    /// also where this one names none.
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

    /// Tells which publishers offer something that is in use here, and which nodes their entries
    /// name: these are always asked.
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

    /// Greets all connected peers now: what is urgent does not wait for gossip alone.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn greet_everybody(&self) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::GreetEverybody { done }).await
    }

    /// Pulls no catalogs any more, or does so again: the store has no room for them.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn set_intake(&self, is_open: bool) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Intake { is_open, done }).await
    }

    /// Changes the time between two rounds of comparisons.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn reconcile_every(&self, every: Duration) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::ReconcileEvery { every, done })
            .await
    }

    /// Compares frontiers with all connected peers now. Returns how many those are.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn reconcile_now(&self) -> Result<usize, NetworkStopped> {
        self.ask(|reply| Command::ReconcileNow { reply }).await
    }

    /// Begins to dial a peer where a person says, whatever its back-off, and remembers the address.
    /// The answer says why it was not begun; whether it succeeds is an event, and why not is in
    /// [`PeerReport::unreached`].
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn dial(&self, contact: Contact) -> Result<Result<(), DialFailure>, NetworkStopped> {
        self.ask(|reply| Command::Dial { contact, reply }).await
    }

    /// Begins to dial a peer at any of the addresses known, or at those given where none is, unless
    /// it is connected or being dialled. Returns whether it is now: `false` means that there is no
    /// address to dial.
    ///
    /// The connection stays for a minute from the last call, and while files travel over it.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn connect(&self, contact: Contact) -> Result<bool, NetworkStopped> {
        self.ask(|reply| Command::Connect { contact, reply }).await
    }

    /// Disconnects a peer and refuses it, as an operator's word.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn refuse(&self, peer: PeerId) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Refuse { peer, done }).await
    }

    /// Opens a stream of files to a connected peer. It is not dialled.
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

    /// Asks a connected peer whether it reaches this node at the addresses of its published entry.
    /// Returns `None` if the peer gives no usable response.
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

    /// Forgets what is held against a peer.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn pardon(&self, peer: PeerId) -> Result<(), NetworkStopped> {
        self.ask(|done| Command::Pardon { peer, done }).await
    }

    /// Returns all peers that are connected or known by address, by id.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn peers(&self) -> Result<Vec<PeerReport>, NetworkStopped> {
        self.ask(|reply| Command::Peers { reply }).await
    }

    /// Returns the network in numbers.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn status(&self) -> Result<NetworkStatus, NetworkStopped> {
        self.ask(|reply| Command::Status { reply }).await
    }

    /// Returns the newest heads held, sorted by publisher, for the `seen_root` of the next own one.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn frontier(&self) -> Result<Vec<FrontierItem>, NetworkStopped> {
        self.ask(|reply| Command::Frontier { reply }).await
    }

    /// Returns when gossip brought the last heads of a publisher, in wall time since 1970; none of
    /// before this start.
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

    /// Returns what should be known again after a restart.
    ///
    /// # Errors
    ///
    /// [`NetworkStopped`].
    pub async fn memory(&self) -> Result<NetworkMemory, NetworkStopped> {
        self.ask(|reply| Command::Memory { reply }).await
    }

    /// Listens to events from now on; a listener that is slow misses the oldest.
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
    fn too_few_are_counted_from_the_last_time_that_there_were_enough() {
        let at = Duration::from_secs;
        let alone = Company::new(0, at(900), BTreeMap::new());
        assert_eq!(
            (alone.fewer_than(1), alone.fewer_than(0)),
            (Some(at(900)), None)
        );
        // Three came, two went 500 s ago, one of them was back for a while.
        let company = Company::new(1, at(900), BTreeMap::from([(2, at(500)), (1, at(40))]));
        assert_eq!(
            [1, 2, 3, 4].map(|wanted| company.fewer_than(wanted)),
            [None, Some(at(40)), Some(at(500)), Some(at(900))]
        );
    }
}
