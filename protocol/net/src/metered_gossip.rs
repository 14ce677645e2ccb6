//! Rate limits for gossip, applied before gossipsub caches a message or its ID.
//!
//! Each member has its own budget. The guests of an IP block share a budget, and all guests
//! together share a global budget. An attacker therefore gains little from having many addresses.
//! Excess messages are dropped without penalty, since reconciliation recovers them. Guests are
//! disconnected only if they send more than any honest node could.

use std::collections::{BTreeMap, VecDeque};
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use std::task::{Context, Poll};

use kreisnetz_identity::PublisherId;
use kreisnetz_protocol::limits::GOSSIP_MESSAGE_BYTES_MAX;
use kreisnetz_protocol::{Bucket, Taken};
use libp2p::core::Endpoint;
use libp2p::core::transport::PortUse;
use libp2p::swarm::behaviour::{ConnectionClosed, ConnectionEstablished};
use libp2p::swarm::{
    CloseConnection, ConnectionDenied, ConnectionId, FromSwarm, NetworkBehaviour, THandler,
    THandlerInEvent, THandlerOutEvent, ToSwarm,
};
use libp2p::{Multiaddr, PeerId, gossipsub};

use super::clock::{Clock, millis};
use super::dial_rules::DialRules;
use super::gossip::Gossip;
use super::ip_block::IpBlock;
use super::limits::{FLOOD_BAN_AFTER, FLOOD_BAN_DURATION, GossipRate};

/// Number of initial control packets from a peer that are exempt from the rate limit.
///
/// These packets carry the subscription, which gossipsub never resends.
const FREE_PACKETS: u32 = 4;

/// How often our subscription is repeated to a peer that stays connected. gossipsub queues
/// subscriptions without a limit, and the peer may never read them.
const RESUBSCRIPTIONS_MAX: u32 = 16;

/// Maximum size of the control messages in one packet from a non-member.
///
/// gossipsub copies message IDs from them into its send queue. Without a limit, the IDs would pile
/// up if the peer never reads.
const GUEST_CONTROL_BYTES_MAX: usize = 512;

/// The event type of gossipsub's connection handler.
type HandlerEvent = THandlerOutEvent<Gossip>;

/// A `Hasher` that only counts the bytes written to it. Used to measure the size of gossipsub
/// messages, whose types are private.
struct ByteCount(usize);

impl ByteCount {
    fn of(value: &impl Hash) -> usize {
        let mut count = Self(0);
        value.hash(&mut count);
        count.0
    }
}

impl Hasher for ByteCount {
    fn write(&mut self, bytes: &[u8]) {
        self.0 += bytes.len();
    }

    fn finish(&self) -> u64 {
        self.0 as u64
    }
}

/// A connection was refused because its IP block is temporarily banned for flooding gossip.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("guests from this address are banned for flooding gossip")]
struct FloodBan;

/// Gossipsub with rate limits on inbound traffic.
pub struct MeteredGossip {
    gossip: Gossip,
    clock: Clock,
    rules: DialRules,
    members: Arc<BTreeMap<PeerId, PublisherId>>,
    /// The IP block of each connected peer. Bounded by the connection limits.
    blocks: BTreeMap<PeerId, IpBlock>,
    /// Number of control packets that each peer may still send before rate limiting applies.
    free: BTreeMap<PeerId, u32>,
    /// How often our subscription was repeated to each connected peer.
    resubscriptions: BTreeMap<PeerId, u32>,
    /// The token bucket of each connected member.
    of_members: BTreeMap<PeerId, Bucket>,
    /// The token bucket of each connected non-member in a private IP range.
    of_private_guests: BTreeMap<PeerId, Bucket>,
    /// Rate limiter state of the IP blocks that were active in the last few minutes.
    of_blocks: BTreeMap<IpBlock, Guests>,
    of_all_guests: Bucket,
    closing: VecDeque<PeerId>,
}

/// Rate limiter state shared by all non-members in one IP block.
#[derive(Clone, Copy, Debug)]
struct Guests {
    budget: Bucket,
    /// Messages dropped since the bucket was last full.
    dropped: u32,
    banned_until: u64,
}

impl MeteredGossip {
    /// Wraps `gossip` with rate limits. `clock` must be monotonic.
    pub(super) fn new(gossip: Gossip, rules: DialRules, clock: Clock) -> Self {
        let of_all_guests = GossipRate::GUESTS.bucket(millis(clock.now()));
        Self {
            gossip,
            clock,
            rules,
            free: BTreeMap::new(),
            resubscriptions: BTreeMap::new(),
            members: Arc::default(),
            blocks: BTreeMap::new(),
            of_members: BTreeMap::new(),
            of_private_guests: BTreeMap::new(),
            of_blocks: BTreeMap::new(),
            of_all_guests,
            closing: VecDeque::new(),
        }
    }

    /// Sets the peer IDs of the nodes that belong to members.
    pub(super) fn set_members(&mut self, members: Arc<BTreeMap<PeerId, PublisherId>>) {
        self.of_members.retain(|peer, _| members.contains_key(peer));
        self.members = members;
    }

    pub(super) const fn gossip(&self) -> &Gossip {
        &self.gossip
    }

    pub(super) const fn gossip_mut(&mut self) -> &mut Gossip {
        &mut self.gossip
    }

    fn is_free(&mut self, peer: &PeerId) -> bool {
        let Some(left @ 1..) = self.free.get_mut(peer) else {
            return false;
        };
        *left -= 1;
        true
    }

    /// Removes the messages that exceed the peer's rate limit.
    ///
    /// Returns `false` if the entire packet should be dropped.
    fn meter(&mut self, peer: &PeerId, event: &mut HandlerEvent) -> bool {
        let HandlerEvent::Message {
            rpc,
            invalid_messages,
        } = event
        else {
            return true;
        };

        if !self.members.contains_key(peer)
            && ByteCount::of(&rpc.control_msgs) > GUEST_CONTROL_BYTES_MAX
        {
            rpc.control_msgs.clear();
        }

        // Drop messages on other topics. gossipsub would cache them for a minute without ever
        // validating them.
        rpc.messages.retain(|message| {
            self.charge_message(peer, message.data.len())
                && self.gossip.topics().any(|topic| *topic == message.topic)
        });
        invalid_messages.retain(|_| self.charge(peer));

        !rpc.messages.is_empty()
            || !invalid_messages.is_empty()
            || self.is_free(peer)
            || self.charge(peer)
    }

    /// Charges a message of `bytes` to the peer's budget. Returns `false` if it is exhausted.
    fn charge_message(&mut self, peer: &PeerId, bytes: usize) -> bool {
        let tokens = bytes.div_ceil(GOSSIP_MESSAGE_BYTES_MAX).max(1);
        (0..tokens).all(|_| self.charge(peer))
    }

    /// Takes one token from a peer's budget. Returns `false` if there is none.
    fn charge(&mut self, peer: &PeerId) -> bool {
        let now = millis(self.clock.now());
        if self.members.contains_key(peer) {
            let budget = self
                .of_members
                .entry(*peer)
                .or_insert_with(|| GossipRate::MEMBER.bucket(now));
            return budget.take(now) == Taken::Yes;
        }

        let Some(block) = self.blocks.get(peer).copied() else {
            return false;
        };
        // Addresses in private ranges are not grouped by block, just as in the connection limits.
        if matches!(block, IpBlock::Ip(ip) if self.rules.is_private_range(ip)) {
            let budget = self
                .of_private_guests
                .entry(*peer)
                .or_insert_with(|| GossipRate::PRIVATE_GUEST.bucket(now));
            return budget.take(now) == Taken::Yes && self.of_all_guests.take(now) == Taken::Yes;
        }
        self.charge_block(peer, block, now)
    }

    /// Takes one token from the budget that the guests in `block` share, and bans them if they flood.
    fn charge_block(&mut self, peer: &PeerId, block: IpBlock, now: u64) -> bool {
        if !self.of_blocks.contains_key(&block) {
            // The map grows only here, so this is where idle blocks are forgotten.
            self.of_blocks
                .retain(|_, guests| !guests.budget.is_full(now) || guests.banned_until > now);
        }
        let guests = self.of_blocks.entry(block).or_insert_with(|| Guests {
            budget: GossipRate::BLOCK.bucket(now),
            dropped: 0,
            banned_until: 0,
        });

        if guests.budget.is_full(now) {
            guests.dropped = 0;
        }
        if guests.budget.take(now) == Taken::Yes {
            return self.of_all_guests.take(now) == Taken::Yes;
        }

        guests.dropped += 1;
        if guests.dropped >= FLOOD_BAN_AFTER && guests.banned_until <= now {
            guests.dropped = 0;
            guests.banned_until = now + millis(FLOOD_BAN_DURATION);
            tracing::warn!(event = "guests_shut_out", %peer, "guests from one address are flooding gossip; banned for a minute");
            self.disconnect_guests(block);
        }
        false
    }

    /// Sends our subscription again, to a peer that has lost one of several connections.
    ///
    /// gossipsub sends it only on the first connection. A peer that is back from a crash before we
    /// have dropped its dead connection would never get it, and never gossip to us. It cannot be
    /// sent earlier, because all connections share one queue and the dead one might take it.
    fn resubscribe(&mut self, closed: &ConnectionClosed<'_>) {
        let count = self.resubscriptions.entry(closed.peer_id).or_default();
        if *count == RESUBSCRIPTIONS_MAX {
            return;
        }
        *count += 1;

        let mut endpoint = closed.endpoint.clone();
        endpoint.set_remote_address(Multiaddr::empty());
        let as_if_first = ConnectionEstablished {
            peer_id: closed.peer_id,
            connection_id: closed.connection_id,
            endpoint: &endpoint,
            failed_addresses: &[],
            other_established: 0,
        };
        self.gossip
            .on_swarm_event(FromSwarm::ConnectionEstablished(as_if_first));
    }

    fn disconnect_guests(&mut self, block: IpBlock) {
        let guests = self
            .blocks
            .iter()
            .filter(|(peer, of)| **of == block && !self.members.contains_key(peer))
            .map(|(peer, _)| *peer);
        self.closing.extend(guests);
    }
}

impl NetworkBehaviour for MeteredGossip {
    type ConnectionHandler = <Gossip as NetworkBehaviour>::ConnectionHandler;
    type ToSwarm = gossipsub::Event;

    fn handle_established_inbound_connection(
        &mut self,
        connection: ConnectionId,
        peer: PeerId,
        local: &Multiaddr,
        remote: &Multiaddr,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        let now = millis(self.clock.now());
        let is_banned = self
            .of_blocks
            .get(&IpBlock::of(remote))
            .is_some_and(|guests| guests.banned_until > now);
        if is_banned && !self.members.contains_key(&peer) {
            return Err(ConnectionDenied::new(FloodBan));
        }
        self.gossip
            .handle_established_inbound_connection(connection, peer, local, remote)
    }

    fn handle_established_outbound_connection(
        &mut self,
        connection: ConnectionId,
        peer: PeerId,
        address: &Multiaddr,
        role: Endpoint,
        port: PortUse,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        self.gossip
            .handle_established_outbound_connection(connection, peer, address, role, port)
    }

    fn on_swarm_event(&mut self, event: FromSwarm) {
        match &event {
            FromSwarm::ConnectionEstablished(established) => {
                let block = IpBlock::of(established.endpoint.get_remote_address());
                self.blocks.insert(established.peer_id, block);
                self.free.insert(established.peer_id, FREE_PACKETS);

                // Hide the address from gossipsub, which keeps an entry for every IP that it has
                // ever seen. It needs these entries only for a score that we disable.
                let mut endpoint = established.endpoint.clone();
                endpoint.set_remote_address(Multiaddr::empty());
                let anonymous = ConnectionEstablished {
                    endpoint: &endpoint,
                    ..*established
                };
                return self
                    .gossip
                    .on_swarm_event(FromSwarm::ConnectionEstablished(anonymous));
            }
            FromSwarm::AddressChange(_) => return,
            FromSwarm::ConnectionClosed(ConnectionClosed {
                peer_id,
                remaining_established: 0,
                ..
            }) => {
                self.blocks.remove(peer_id);
                self.free.remove(peer_id);
                self.resubscriptions.remove(peer_id);
                self.of_members.remove(peer_id);
                self.of_private_guests.remove(peer_id);
            }
            FromSwarm::ConnectionClosed(closed) => self.resubscribe(closed),
            _ => {}
        }
        self.gossip.on_swarm_event(event);
    }

    fn on_connection_handler_event(
        &mut self,
        peer: PeerId,
        connection: ConnectionId,
        mut event: HandlerEvent,
    ) {
        if self.meter(&peer, &mut event) {
            self.gossip
                .on_connection_handler_event(peer, connection, event);
        }
    }

    fn poll(
        &mut self,
        context: &mut Context<'_>,
    ) -> Poll<ToSwarm<Self::ToSwarm, THandlerInEvent<Self>>> {
        if let Some(peer_id) = self.closing.pop_front() {
            return Poll::Ready(ToSwarm::CloseConnection {
                peer_id,
                connection: CloseConnection::All,
            });
        }
        self.gossip.poll(context)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicU64, Ordering};
    use std::time::Duration;

    use libp2p::core::ConnectedPoint;
    use libp2p::swarm::behaviour::ConnectionEstablished;
    use libp2p::swarm::{ConnectionId, FromSwarm, NetworkBehaviour};
    use libp2p::{Multiaddr, PeerId};

    use super::MeteredGossip;
    use crate::clock::Clock;
    use crate::gossip::{Topic, build};
    use crate::limits::{FLOOD_BAN_AFTER, GossipRate};
    use crate::test_peers::{UELZEN, counties, numbered, peer};

    fn arrive(gossip: &mut MeteredGossip, ip: &str, peer: PeerId) -> bool {
        let address: Multiaddr = format!("/ip4/{ip}/tcp/4480").parse().unwrap();
        let connection_id = ConnectionId::new_unchecked(gossip.blocks.len());
        let is_allowed = gossip
            .handle_established_inbound_connection(connection_id, peer, &address, &address)
            .is_ok();
        if is_allowed {
            let endpoint = ConnectedPoint::Listener {
                local_addr: address.clone(),
                send_back_addr: address,
            };
            gossip.on_swarm_event(FromSwarm::ConnectionEstablished(ConnectionEstablished {
                peer_id: peer,
                connection_id,
                endpoint: &endpoint,
                failed_addresses: &[],
                other_established: 0,
            }));
        }
        is_allowed
    }

    fn heard(gossip: &mut MeteredGossip, peer: &PeerId, times: u32) -> u32 {
        (0..times).map(|_| u32::from(gossip.charge(peer))).sum()
    }

    #[tokio::test]
    async fn large_messages_use_more_of_the_rate_limit() {
        let mut gossip = MeteredGossip::new(
            build(&Topic::new("heads")).unwrap(),
            crate::dial_rules::DialRules::default(),
            Clock::new(|| Duration::from_secs(1)),
        );
        assert!(arrive(&mut gossip, "127.0.0.1", numbered(1)));
        let passed = (0..200).filter(|_| gossip.charge_message(&numbered(1), 64 * 1024));
        assert_eq!(passed.count(), GossipRate::BLOCK.burst as usize / 19);
    }

    #[tokio::test]
    async fn non_members_on_one_ip_share_a_rate_limit() {
        let seconds = Arc::new(AtomicU64::new(1));
        let source = Arc::clone(&seconds);
        let clock = Clock::new(move || Duration::from_secs(source.load(Ordering::Relaxed)));
        let mut gossip = MeteredGossip::new(
            build(&Topic::new("heads")).unwrap(),
            crate::dial_rules::DialRules::default(),
            clock,
        );
        gossip.set_members(Arc::new(counties([peer(UELZEN)])));
        for (ip, guest) in [("127.0.0.1", 1), ("127.0.0.1", 2), ("127.0.0.2", 3)] {
            assert!(arrive(&mut gossip, ip, numbered(guest)));
        }
        assert!(arrive(&mut gossip, "127.0.0.1", peer(UELZEN)));
        let budget = GossipRate::BLOCK.burst;
        assert_eq!(heard(&mut gossip, &numbered(1), budget), budget);
        assert_eq!(
            heard(&mut gossip, &numbered(2), 9),
            0,
            "of the same address"
        );
        assert_eq!(heard(&mut gossip, &numbered(3), 9), 9);
        assert!(gossip.closing.is_empty(), "no peer is penalised");

        heard(&mut gossip, &numbered(1), FLOOD_BAN_AFTER);
        assert_eq!(
            gossip
                .closing
                .iter()
                .copied()
                .collect::<std::collections::BTreeSet<_>>(),
            [numbered(1), numbered(2)].into()
        );
        assert!(
            !arrive(&mut gossip, "127.0.0.1", numbered(9))
                && arrive(&mut gossip, "127.0.0.1", peer(UELZEN))
        );
        assert_eq!(heard(&mut gossip, &peer(UELZEN), budget), budget);
        seconds.store(62, Ordering::Relaxed);
        assert!(arrive(&mut gossip, "127.0.0.1", numbered(9)));

        let blocks = GossipRate::GUESTS.burst / budget + 2;
        let all: u32 = (0..blocks)
            .map(|block| {
                let guest = numbered(100 + u64::from(block));
                assert!(arrive(&mut gossip, &format!("127.0.1.{block}"), guest));
                heard(&mut gossip, &guest, budget)
            })
            .sum();
        assert_eq!(all, GossipRate::GUESTS.burst, "many addresses gain little");
    }
}
