//! Builds peer reports from connection state, the dialler and reputation.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kreisnetz_identity::{PublisherId, Timestamp};
use kreisnetz_protocol::NodeOwners;
use libp2p::{Multiaddr, PeerId};

use super::Clocks;
use crate::agent::version_in;
use crate::behaviour::Behaviour;
use crate::dialler::Dialler;
use crate::handle::{Link, PeerReport};
use crate::translate::{self, Direction};

#[derive(Debug)]
struct PeerState {
    direction: Direction,
    address: Multiaddr,
    since: Timestamp,
    version: Option<String>,
    round_trip: Option<Duration>,
    compared: Option<Comparison>,
    /// Whether the peer has sent a response since the handshake. The handshake alone is not enough,
    /// because it succeeds even if the peer has banned us.
    has_responded: bool,
}

/// The result of comparing catalogs with a peer.
#[derive(Clone, Copy, Debug)]
struct Comparison {
    /// Number of catalogs for which the peer's version was newer than ours.
    behind: usize,
    /// Number of catalogs for which our version was newer than the peer's.
    ahead: usize,
    at: Timestamp,
}

/// State of connected peers. Bounded by the connection limits.
#[derive(Debug, Default)]
pub(super) struct PeerTable {
    connected: BTreeMap<PeerId, PeerState>,
    own: Option<PublisherId>,
    /// The peers that belong to other members.
    members: BTreeSet<PeerId>,
    /// When we last compared catalogs with another member's node.
    reconciled_at: Option<Timestamp>,
    /// The uptime at which a member last disconnected.
    member_left_at: Duration,
}

impl PeerTable {
    pub(super) fn new(own: Option<PublisherId>, owners: &NodeOwners<PeerId>) -> Self {
        let mut table = Self {
            own,
            ..Self::default()
        };
        table.set_owners(owners, Duration::ZERO);
        table
    }

    pub(super) fn set_owners(&mut self, owners: &NodeOwners<PeerId>, now: Duration) {
        let before = self.connected_members().count();
        let is_of_other = |peer: &&PeerId| owners.of(peer).any(|id| Some(*id) != self.own);
        self.members = owners.peers().filter(is_of_other).copied().collect();
        self.record_drop(before, now);

        // A member's node counts as a guest until its catalog arrives, so include reconciliations
        // from the time when it was still a guest.
        let compared = self.connected_members().filter_map(|state| state.compared);
        let latest = compared.map(|comparison| comparison.at).max();
        self.reconciled_at = self.reconciled_at.max(latest);
    }

    fn connected_members(&self) -> impl Iterator<Item = &PeerState> {
        self.connected
            .iter()
            .filter(|(peer, state)| state.has_responded && self.members.contains(peer))
            .map(|(_, state)| state)
    }

    fn record_drop(&mut self, before: usize, now: Duration) {
        if self.connected_members().count() < before {
            self.member_left_at = now;
        }
    }

    /// Returns the remote address of a connected peer.
    pub(super) fn address(&self, peer: &PeerId) -> Option<&Multiaddr> {
        self.connected.get(peer).map(|state| &state.address)
    }

    pub(super) fn is_dialled(&self, peer: &PeerId) -> bool {
        let state = self.connected.get(peer);
        state.is_some_and(|state| state.direction == Direction::Outbound)
    }

    pub(super) fn connected(
        &mut self,
        peer: PeerId,
        direction: Direction,
        address: Multiaddr,
        since: Timestamp,
    ) {
        self.connected.insert(
            peer,
            PeerState {
                direction,
                address,
                since,
                version: None,
                round_trip: None,
                compared: None,
                has_responded: false,
            },
        );
    }

    pub(super) fn disconnected(&mut self, peer: &PeerId, now: Duration) {
        let before = self.connected_members().count();
        self.connected.remove(peer);
        self.record_drop(before, now);
    }

    /// Returns how long no member has been connected, or `None` if one is. `now` is the uptime.
    pub(super) fn alone_for(&self, now: Duration) -> Option<Duration> {
        let is_alone = self.connected_members().next().is_none();
        is_alone.then(|| now.saturating_sub(self.member_left_at))
    }

    pub(super) fn identified(&mut self, peer: PeerId, agent: &str) {
        if let Some(state) = self.connected.get_mut(&peer) {
            state.version = version_in(agent).map(str::to_owned);
            state.has_responded = true;
        }
    }

    pub(super) fn pinged(&mut self, peer: PeerId, round_trip: Duration) {
        if let Some(state) = self.connected.get_mut(&peer) {
            state.round_trip = Some(round_trip);
            state.has_responded = true;
        }
    }

    pub(super) fn reconciled(&mut self, peer: PeerId, behind: usize, ahead: usize, now: Timestamp) {
        if self.members.contains(&peer) {
            self.reconciled_at = Some(now);
        }
        if let Some(state) = self.connected.get_mut(&peer) {
            state.compared = Some(Comparison {
                behind,
                ahead,
                at: now,
            });
            state.has_responded = true;
        }
    }

    pub(super) fn connected_peers(&self) -> impl Iterator<Item = PeerId> + '_ {
        self.connected.keys().copied()
    }

    pub(super) fn reconciled_at(&self) -> Option<Timestamp> {
        self.reconciled_at
    }

    pub(super) fn report(
        &self,
        dialler: &Dialler,
        behaviour: &Behaviour,
        clocks: &Clocks,
    ) -> Vec<PeerReport> {
        let peers: BTreeSet<PeerId> = self
            .connected
            .keys()
            .filter(|peer| !dialler.is_former(peer))
            .chain(dialler.known())
            .copied()
            .collect();
        peers
            .into_iter()
            .map(|peer| self.report_peer(peer, dialler, behaviour, clocks))
            .collect()
    }

    fn report_peer(
        &self,
        peer: PeerId,
        dialler: &Dialler,
        behaviour: &Behaviour,
        clocks: &Clocks,
    ) -> PeerReport {
        let state = self.connected.get(&peer);
        let wait = dialler.retry_at(&peer).saturating_sub(clocks.waiting.now());
        let link = match state {
            Some(state) => Link::Connected {
                direction: state.direction,
                carrier: translate::carrier(&state.address),
                is_proxied: state.direction == Direction::Outbound
                    && dialler.is_through_proxy(&state.address),
                address: state.address.clone(),
                since: state.since,
            },
            None if behaviour.limits.is_banned(&peer) => Link::Refused,
            None if dialler.is_dialling(&peer) => Link::Dialling,
            None if !wait.is_zero() => Link::Backoff {
                retry_at: clocks.wall.now() + wait,
            },
            None => Link::Idle,
        };

        let compared = state.and_then(|state| state.compared);
        PeerReport {
            peer,
            link,
            addresses: dialler.addresses(&peer),
            unreached: if state.is_none() {
                dialler.unreached_reason(&peer)
            } else {
                None
            },
            version: state.and_then(|state| state.version.clone()),
            round_trip: state.and_then(|state| state.round_trip),
            compared: compared.map(|comparison| (comparison.behind, comparison.ahead)),
            reconciled_at: compared.map(|comparison| comparison.at),
            points: behaviour.limits.points(&peer),
        }
    }
}

#[cfg(test)]
mod tests {
    use kreisnetz_identity::Digest;

    use super::*;
    use crate::test_peers::{COESFELD, UELZEN, peer};

    #[test]
    fn only_connections_to_other_members_are_counted() {
        let [own, other] = [b"a", b"b"].map(|name| PublisherId::from(Digest::of(name)));
        let member = peer(COESFELD);
        let sibling = peer(UELZEN);
        let guest = PeerId::random();
        let owners = [(member, other), (sibling, own)].into_iter().collect();
        let mut table = PeerTable::new(Some(own), &owners);
        let at = Duration::from_secs;
        let now = Timestamp::from_seconds(1);
        for peer in [member, sibling, guest] {
            table.connected(peer, Direction::Outbound, Multiaddr::empty(), now);
        }
        table.reconciled(sibling, 0, 0, now);
        table.reconciled(guest, 0, 0, now);
        table.disconnected(&member, at(40));
        assert_eq!(table.alone_for(at(50)), Some(at(50)));
        assert_eq!(table.reconciled_at(), None);

        table.set_owners(&[(guest, other)].into_iter().collect(), at(60));
        assert_eq!(table.alone_for(at(70)), None);
        assert_eq!(table.reconciled_at(), Some(now));
        table.set_owners(&owners, at(80));
        assert_eq!(table.alone_for(at(90)), Some(at(10)));
    }
}
