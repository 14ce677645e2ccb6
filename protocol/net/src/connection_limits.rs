//! Connection admission. Addresses are checked before the handshake, and peer keys after it.
//!
//! A peer is a guest if no admitted publisher lists its key. Counties need to search and adopt
//! before they are admitted, so a few slots are reserved for guests. When these slots are full, a
//! new guest evicts a guest from the IP block that has the most guests. If the blocks are balanced,
//! a guest that has been idle for a long time is evicted instead. See [`super::eviction`] for the
//! eviction of members.
//!
//! Bans are enforced here for both inbound and outbound connections, so they cover all protocols.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::convert::Infallible;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use kreisnetz_address::ip_of;
use kreisnetz_identity::PublisherId;
use libp2p::core::transport::PortUse;
use libp2p::core::{ConnectedPoint, Endpoint};
use libp2p::swarm::behaviour::{
    ConnectionClosed, ConnectionEstablished, DialFailure, ListenFailure,
};
use libp2p::swarm::{
    CloseConnection, ConnectionDenied, ConnectionId, FromSwarm, NetworkBehaviour, THandler,
    THandlerInEvent, THandlerOutEvent, ToSwarm, dummy,
};
use libp2p::{Multiaddr, PeerId};

use super::accept_rate::AcceptRate;
use super::clock::Clock;
use super::dial_rules::DialRules;
use super::eviction::{Eviction, InboundConnection};
use super::ip_block::IpBlock;
use super::limits::{
    CONNECTIONS_PER_PEER_MAX, GUEST_IDLE, GUESTS_MAX, GUESTS_PER_BLOCK_MAX, PENDING_CROWDED,
    PENDING_IN_MAX, PENDING_OUT_MAX, PENDING_PER_BLOCK_MAX, PENDING_PER_MEMBER_BLOCK_CROWDED,
    PENDING_UNKNOWN_MAX, reserved_for_guests,
};
use super::reputation::{Penalty, Reputation};
use super::translate::{self, Carrier};

/// How long a lack of slots is reported. A refused member may stay away for half of this time.
const SHORTAGE_REPORTED_FOR: Duration = Duration::from_hours(1);

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
enum Denied {
    #[error("the peer is banned")]
    Banned,
    #[error("too many {0}")]
    TooMany(&'static str),
}

/// A peer was just banned. The ban should be logged and persisted.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct NewlyBanned {
    pub peer: PeerId,
    /// End of the ban, in wall time.
    pub until: Duration,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Connection {
    peer: PeerId,
    block: IpBlock,
    is_inbound: bool,
    since: Duration,
    /// Time of the peer's last activity.
    active: Duration,
}

/// Enforces connection limits and bans. Consulted before all other behaviours.
pub struct ConnectionLimits {
    inbound_max: usize,
    outbound_max: usize,
    memory_bytes_max: usize,
    rules: DialRules,
    pub(super) standing: Reputation,
    members: Arc<BTreeMap<PeerId, PublisherId>>,
    anchors: BTreeSet<PeerId>,
    accept_rate: AcceptRate,
    eviction: Eviction,
    /// Number of times that a member was refused or evicted for lack of slots.
    pub(super) turned_away: u64,
    turned_away_at: Option<Duration>,
    /// The handshakes in progress, with the IP block and transport of each inbound one.
    pending: BTreeMap<ConnectionId, Option<(IpBlock, Carrier)>>,
    connections: BTreeMap<ConnectionId, Connection>,
    clock: Clock,
    wall: Clock,
    events: VecDeque<ToSwarm<NewlyBanned, Infallible>>,
}

impl ConnectionLimits {
    /// Creates the behaviour. `clock` must be monotonic.
    pub(super) fn new(
        inbound_max: usize,
        outbound_max: usize,
        memory_bytes_max: usize,
        rules: DialRules,
        standing: Reputation,
        clock: Clock,
    ) -> Self {
        Self {
            inbound_max,
            outbound_max,
            memory_bytes_max,
            rules,
            standing,
            members: Arc::default(),
            anchors: BTreeSet::new(),
            accept_rate: AcceptRate::default(),
            eviction: Eviction::default(),
            turned_away: 0,
            turned_away_at: None,
            pending: BTreeMap::new(),
            connections: BTreeMap::new(),
            clock,
            wall: Clock::wall(),
            events: VecDeque::new(),
        }
    }

    /// Sets the peer IDs of the nodes that belong to members.
    pub(super) fn set_members(&mut self, members: Arc<BTreeMap<PeerId, PublisherId>>) {
        self.members = members;
        self.close_excess_guests();
    }

    /// Closes the newest inbound connections of guests if there are too many.
    ///
    /// A county decides which peers are its nodes. By replacing them while they are connected, it
    /// could otherwise exceed the limit on guests.
    fn close_excess_guests(&mut self) {
        let excess: Vec<_> = self.guests().skip(GUESTS_MAX).map(|(id, _)| *id).collect();
        for id in excess {
            self.evict(id);
        }
    }

    /// Returns the member whose node `peer` is, or `None` for a guest.
    pub(super) fn owner(&self, peer: &PeerId) -> Option<PublisherId> {
        self.members.get(peer).copied()
    }

    /// Sets the peers that may connect even if all slots are taken.
    pub(super) fn set_anchors(&mut self, anchors: BTreeSet<PeerId>) {
        self.anchors = anchors;
    }

    pub(super) fn is_member(&self, peer: &PeerId) -> bool {
        self.members.contains_key(peer)
    }

    /// Whether the process has reached its limit. Mapped files do not count, since the kernel can drop them.
    pub(super) fn is_short_of_memory(&self) -> bool {
        anonymous_bytes().is_some_and(|bytes| bytes >= self.memory_bytes_max)
    }

    /// Records a request from `peer`, resetting its idle time.
    pub(super) fn active(&mut self, peer: &PeerId) {
        let now = self.clock.now();
        for connection in self.connections.values_mut() {
            if connection.peer == *peer {
                connection.active = now;
            }
        }
    }

    fn inbound(&self) -> impl Iterator<Item = (&ConnectionId, &Connection)> {
        self.connections
            .iter()
            .filter(|(_, connection)| connection.is_inbound)
    }

    pub(super) fn guests(&self) -> impl Iterator<Item = (&ConnectionId, &Connection)> {
        self.inbound()
            .filter(|(_, connection)| !self.is_member(&connection.peer))
    }

    /// Lowers a peer's reputation by `points`, which may ban the peer.
    pub(super) fn penalise(&mut self, peer: PeerId, points: u32) -> Penalty {
        let was_banned = self.is_banned(&peer);
        let penalty = self.standing.penalise(self.wall.now(), peer, points);
        if let Penalty::Banned { until } = penalty {
            self.close(peer, CloseConnection::All);
            if !was_banned {
                let refused = NewlyBanned { peer, until };
                self.events.push_back(ToSwarm::GenerateEvent(refused));
            }
        }
        penalty
    }

    pub(super) fn points(&self, peer: &PeerId) -> f64 {
        self.standing.points(self.wall.now(), peer)
    }

    pub(super) fn is_banned(&self, peer: &PeerId) -> bool {
        self.standing.is_banned(self.wall.now(), peer)
    }

    /// Whether `remote` is exempt from the per-address limits.
    fn is_exempt(&self, remote: &Multiaddr) -> bool {
        ip_of(remote).is_some_and(|ip| self.rules.is_private_range(ip))
    }

    /// Checks an inbound connection before its handshake.
    fn check_address(&mut self, remote: &Multiaddr) -> Result<(IpBlock, Carrier), Denied> {
        let block = IpBlock::of(remote);
        let carrier = translate::carrier(remote);
        let is_exempt = self.is_exempt(remote);
        let is_known = is_exempt || self.accept_rate.is_near_member(self.clock.now(), block);

        let pending = || self.pending.values().flatten();
        let of_carrier = pending().filter(|(_, other)| *other == carrier).count();
        let total_max = if is_known {
            PENDING_IN_MAX
        } else {
            PENDING_UNKNOWN_MAX
        };
        check_limit(of_carrier, total_max, "handshakes").inspect_err(|_| {
            tracing::warn!(event = "handshakes_limited", peer = %remote, "too many handshakes; new connections are refused");
        })?;

        if !is_exempt {
            let of_block = pending()
                .filter(|other| **other == (block, carrier))
                .count();
            let block_max = pending_per_block_max(of_carrier, is_known);
            check_limit(of_block, block_max, "handshakes from one address")?;
            if !self.accept_rate.take(self.clock.now(), block, carrier) {
                return Err(Denied::TooMany("new connections from one address"));
            }
        }
        Ok((block, carrier))
    }

    /// Checks whether an authenticated peer may connect.
    fn check_peer(&mut self, peer: &PeerId, is_inbound: bool, max: usize) -> Result<(), Denied> {
        if self.is_banned(peer) {
            return Err(Denied::Banned);
        }

        let connections = || self.connections.values();
        let of_peer = connections().filter(|other| other.peer == *peer).count();
        check_limit(
            of_peer,
            CONNECTIONS_PER_PEER_MAX,
            "connections with one peer",
        )?;
        if self.anchors.contains(peer) {
            return Ok(());
        }

        if !is_inbound {
            let outbound = connections().filter(|other| !other.is_inbound);
            return check_limit(outbound.count(), max, "connections");
        }
        match self.owner(peer) {
            Some(owner) => self.make_room_for_member(*peer, owner),
            // Guests are limited separately, in `check_guest`.
            None => Ok(()),
        }
    }

    /// Frees a slot for a member if necessary. Call this after all other checks.
    fn make_room_for_member(&mut self, peer: PeerId, owner: PublisherId) -> Result<(), Denied> {
        let members_max = self.inbound_max - reserved_for_guests(self.inbound_max);
        if self.inbound_members().count() < members_max {
            if self.inbound().count() >= self.inbound_max {
                self.close_idlest_guest();
            }
            return Ok(());
        }

        let taken: Vec<_> = self
            .inbound_members()
            .filter(|other| !self.anchors.contains(&other.peer))
            .collect();
        let Some(evicted) =
            self.eviction
                .evict_for(self.clock.now(), peer, owner, taken.into_iter())
        else {
            self.record_turned_away(peer);
            return Err(Denied::TooMany("connections"));
        };
        self.evict(evicted);
        Ok(())
    }

    fn inbound_members(&self) -> impl Iterator<Item = InboundConnection<ConnectionId>> {
        self.inbound().filter_map(|(id, connection)| {
            Some(InboundConnection {
                connection: *id,
                peer: connection.peer,
                owner: self.owner(&connection.peer)?,
                since: connection.since,
            })
        })
    }

    fn close_idlest_guest(&mut self) {
        let guest = self.guests().min_by_key(|(_, guest)| guest.active);
        if let Some((&id, _)) = guest {
            self.evict(id);
        }
    }

    /// Closes a connection, and frees its slot at once.
    fn evict(&mut self, id: ConnectionId) {
        let Some(Connection { peer, .. }) = self.connections.remove(&id) else {
            return;
        };
        self.close(peer, CloseConnection::One(id));
        if self.is_member(&peer) {
            self.record_turned_away(peer);
        }
    }

    fn record_turned_away(&mut self, peer: PeerId) {
        self.turned_away += 1;
        self.turned_away_at = Some(self.clock.now());
        tracing::warn!(event = "slots_full", %peer, "a member was refused or disconnected for lack of slots");
    }

    /// Whether a member was recently refused or evicted for lack of slots.
    pub(super) fn is_short_of_slots(&self) -> bool {
        self.turned_away_at
            .is_some_and(|at| self.clock.now() < at + SHORTAGE_REPORTED_FOR)
    }

    fn check_guest(&self, peer: &PeerId, remote: &Multiaddr) -> Result<(), Denied> {
        if self.members.contains_key(peer) {
            return Ok(());
        }
        let block = IpBlock::of(remote);
        if !self.is_exempt(remote) {
            let of_block = self.guests().filter(|(_, guest)| guest.block == block);
            check_limit(
                of_block.count(),
                GUESTS_PER_BLOCK_MAX,
                "guests from one address",
            )?;
        }
        self.guest_to_evict(block).map(drop)
    }

    /// Picks a non-member connection to close, to make room for a new one from the IP block
    /// `newcomer`.
    ///
    /// Returns `None` if a slot is free, and fails if no connection may be closed.
    fn guest_to_evict(&self, newcomer: IpBlock) -> Result<Option<ConnectionId>, Denied> {
        let free = self
            .inbound_max
            .saturating_sub(self.inbound_members().count());
        let guests_max = free.clamp(reserved_for_guests(self.inbound_max), GUESTS_MAX);
        if self.guests().count() < guests_max {
            return Ok(None);
        }

        let mut blocks: BTreeMap<IpBlock, usize> = BTreeMap::new();
        for (_, guest) in self.guests() {
            *blocks.entry(guest.block).or_default() += 1;
        }
        let of_newcomer = blocks.get(&newcomer).copied().unwrap_or_default();
        let of_largest = blocks.values().copied().max().unwrap_or_default();

        // A guest from a block with no other guests always gets a slot. Otherwise an attacker with
        // 32 addresses could lock everybody out.
        let is_fair = of_newcomer == 0 || of_largest > of_newcomer + 1;
        let now = self.clock.now();
        let evicted = if is_fair {
            // Evict the oldest guest, regardless of idle time. If idle time decided, attackers
            // could keep their connections active, and new guests would always be evicted first.
            self.guests()
                .filter(|(_, guest)| blocks.get(&guest.block) == Some(&of_largest))
                .min_by_key(|(_, guest)| guest.since)
        } else {
            self.guests()
                .filter(|(_, guest)| now.saturating_sub(guest.active) >= GUEST_IDLE)
                .min_by_key(|(_, guest)| guest.active)
        };
        evicted
            .map(|(id, _)| Some(*id))
            .ok_or(Denied::TooMany("guests"))
    }

    fn established(&mut self, id: ConnectionId, peer: PeerId, endpoint: &ConnectedPoint) {
        let now = self.clock.now();
        let block = IpBlock::of(endpoint.get_remote_address());
        let is_inbound = endpoint.is_listener();
        if is_inbound && self.members.contains_key(&peer) {
            self.accept_rate.member_seen(now, block);
        } else if is_inbound && let Ok(Some(evicted)) = self.guest_to_evict(block) {
            self.evict(evicted);
        }

        let connection = Connection {
            peer,
            block,
            is_inbound,
            since: now,
            active: now,
        };
        self.connections.insert(id, connection);
    }

    fn close(&mut self, peer_id: PeerId, connection: CloseConnection) {
        self.events.push_back(ToSwarm::CloseConnection {
            peer_id,
            connection,
        });
    }
}

/// Returns `RssAnon` of this process (`proc_pid_status(5)`).
#[allow(
    clippy::disallowed_methods,
    reason = "the kernel generates this small file"
)]
fn anonymous_bytes() -> Option<usize> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let (_, rest) = status.split_once("RssAnon:")?;
    let kib = rest.split_whitespace().next()?;
    Some(kib.parse::<usize>().ok()? * 1024)
}

fn check_limit(count: usize, max: usize, what: &'static str) -> Result<(), Denied> {
    if count < max {
        Ok(())
    } else {
        Err(Denied::TooMany(what))
    }
}

/// Returns how many handshakes one IP block may have while `pending` are in progress in total.
fn pending_per_block_max(pending: usize, is_known: bool) -> usize {
    if pending < PENDING_CROWDED {
        PENDING_PER_BLOCK_MAX
    } else if is_known {
        PENDING_PER_MEMBER_BLOCK_CROWDED
    } else {
        1
    }
}

impl NetworkBehaviour for ConnectionLimits {
    type ConnectionHandler = dummy::ConnectionHandler;
    type ToSwarm = NewlyBanned;

    fn handle_pending_inbound_connection(
        &mut self,
        connection: ConnectionId,
        _local: &Multiaddr,
        remote: &Multiaddr,
    ) -> Result<(), ConnectionDenied> {
        let from = self.check_address(remote).map_err(ConnectionDenied::new)?;
        self.pending.insert(connection, Some(from));
        Ok(())
    }

    fn handle_established_inbound_connection(
        &mut self,
        _connection: ConnectionId,
        peer: PeerId,
        _local: &Multiaddr,
        remote: &Multiaddr,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        // A shortage of memory must not cut us off from members, since a block has to reach us.
        if !self.is_member(&peer) && self.is_short_of_memory() {
            return Err(ConnectionDenied::new(Denied::TooMany("bytes in memory")));
        }
        self.check_peer(&peer, true, self.inbound_max)
            .and_then(|()| self.check_guest(&peer, remote))
            .map_err(ConnectionDenied::new)?;
        Ok(dummy::ConnectionHandler)
    }

    fn handle_pending_outbound_connection(
        &mut self,
        connection: ConnectionId,
        peer: Option<PeerId>,
        _addresses: &[Multiaddr],
        _role: Endpoint,
    ) -> Result<Vec<Multiaddr>, ConnectionDenied> {
        if peer.is_some_and(|peer| self.is_banned(&peer)) {
            return Err(ConnectionDenied::new(Denied::Banned));
        }
        let dials = self.pending.values().filter(|from| from.is_none()).count();
        check_limit(dials, PENDING_OUT_MAX, "dials").map_err(ConnectionDenied::new)?;
        self.pending.insert(connection, None);
        Ok(Vec::new())
    }

    fn handle_established_outbound_connection(
        &mut self,
        _connection: ConnectionId,
        peer: PeerId,
        _address: &Multiaddr,
        _role: Endpoint,
        _port: PortUse,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        self.check_peer(&peer, false, self.outbound_max)
            .map_err(ConnectionDenied::new)?;
        Ok(dummy::ConnectionHandler)
    }

    fn on_swarm_event(&mut self, event: FromSwarm) {
        match event {
            FromSwarm::ConnectionEstablished(ConnectionEstablished {
                peer_id,
                connection_id,
                endpoint,
                ..
            }) => {
                self.pending.remove(&connection_id);
                self.established(connection_id, peer_id, endpoint);
            }
            FromSwarm::ListenFailure(ListenFailure { connection_id, .. })
            | FromSwarm::DialFailure(DialFailure { connection_id, .. }) => {
                self.pending.remove(&connection_id);
            }
            FromSwarm::ConnectionClosed(ConnectionClosed { connection_id, .. }) => {
                self.connections.remove(&connection_id);
            }
            _ => {}
        }
    }

    fn on_connection_handler_event(
        &mut self,
        _peer: PeerId,
        _connection: ConnectionId,
        event: THandlerOutEvent<Self>,
    ) {
        match event {}
    }

    /// Returns the next queued event. No waker is needed, because the swarm polls again after every
    /// callback.
    fn poll(&mut self, _: &mut Context<'_>) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        self.events.pop_front().map_or(Poll::Pending, Poll::Ready)
    }
}
