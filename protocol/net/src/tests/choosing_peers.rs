//! The connections that a node without an address keeps, among peers with host names.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kreisnetz_address::Contact;
use libp2p::PeerId;

use crate::addresses::AddressSource;
use crate::dial_failure::DialOutcome;
use crate::dial_rules::DialRules;
use crate::dialler::Dialler;
use crate::limits::HANDSHAKE_OUT_MAX;
use crate::test_peers::{UELZEN, numbered, owner, peer};

const HOUR: u64 = 3_600;

/// A dialler in virtual time.
struct Node {
    dialler: Dialler,
    now: Duration,
    connected: BTreeSet<PeerId>,
    /// Every successful dial, in order.
    reached: Vec<PeerId>,
    /// The peers that do not answer.
    down: BTreeSet<PeerId>,
    /// When each unanswered dial times out.
    pending: BTreeMap<PeerId, Duration>,
}

fn contact(number: u64) -> Contact {
    let address = format!("/dns/netz.kreis-{number}.de/tcp/443/https");
    Contact::new(numbered(number), vec![address.parse().unwrap()])
}

impl Node {
    /// Creates a node among 150 members, of which the first `reachable` have an address.
    fn among(reachable: u64) -> Self {
        let mut dialler = Dialler::new(peer(UELZEN), DialRules::default(), Duration::ZERO);
        let hidden = (reachable..149).map(numbered).chain([peer(UELZEN)]);
        let hidden = hidden.map(|peer| Contact::new(peer, Vec::new()));
        dialler.learn(AddressSource::Entry, hidden, || 0);
        let mut owners = BTreeMap::new();
        for number in 0..reachable {
            owners.insert(numbered(number), owner(numbered(number)));
            dialler.set_owners(owners.clone(), || number);
            dialler.learn(AddressSource::Entry, [contact(number)], || number);
        }
        Self {
            dialler,
            now: Duration::ZERO,
            connected: BTreeSet::new(),
            reached: Vec::new(),
            down: BTreeSet::new(),
            pending: BTreeMap::new(),
        }
    }

    /// Puts the peers up to `last` into one county, and gives each other peer a county of its own.
    fn with_large_county(mut self, last: u64) -> Self {
        let owners =
            (0..149).map(|number: u64| (numbered(number), owner(numbered(number.max(last)))));
        self.dialler.set_owners(owners.collect(), || 0);
        self
    }

    /// Applies a membership in which each pair is a listed peer and its county.
    fn set_members(&mut self, listed: &[(u64, u64)], blocked: &[u64]) {
        let county = |number: &u64| owner(numbered(*number));
        let owners = listed
            .iter()
            .map(|(peer, member)| (numbered(*peer), county(member)));
        self.dialler.set_owners(owners.collect(), || 0);
        let blocked: Vec<_> = blocked.iter().map(county).collect();
        self.dialler
            .find_former(self.now, |id| blocked.contains(id), || 0);
    }

    fn run(&mut self, seconds: u64) {
        for _ in 0..seconds {
            self.now += Duration::from_secs(1);
            let now = self.now;
            for (peer, _) in self.pending.extract_if(.., |_, until| *until <= now) {
                self.dialler
                    .failed(now, peer, DialOutcome::Failed(Vec::new()), || u64::MAX);
            }
            for peer in [self.dialler.surplus(now), self.dialler.blocked(now)].concat() {
                self.disconnect(peer);
            }
            while let Some(dial) = self.dialler.next(now, |_| false) {
                if self.down.contains(&dial.peer) {
                    self.pending.insert(dial.peer, now + HANDSHAKE_OUT_MAX);
                } else {
                    self.connect(&Contact::new(dial.peer, dial.addresses));
                }
            }
        }
    }

    fn connect(&mut self, contact: &Contact) {
        self.dialler
            .connected(self.now, contact.peer(), contact.addresses().first());
        self.connected.insert(contact.peer());
        self.reached.push(contact.peer());
    }

    fn disconnect(&mut self, peer: PeerId) {
        self.dialler.disconnected(self.now, peer, 0);
        self.connected.remove(&peer);
    }

    fn anchors(&self) -> BTreeSet<PeerId> {
        self.dialler.anchors().map(|(peer, _)| peer).collect()
    }
}

fn peers(numbers: impl IntoIterator<Item = u64>) -> BTreeSet<PeerId> {
    numbers.into_iter().map(numbered).collect()
}

#[test]
fn keeps_two_anchors_and_rotates_a_third_peer() {
    let mut node = Node::among(12);
    node.run(60);
    for third in (2..12).chain(2..12) {
        assert_eq!(node.anchors(), peers(0..2));
        assert_eq!(node.connected, peers([0, 1, third]));
        node.run(300);
    }
}

#[test]
fn keeps_ten_connections_while_it_publishes_a_tcp_port() {
    let mut node = Node::among(10);
    let port = "/dns/netz.uelzen.de/tcp/4480".parse().unwrap();
    let own = Contact::new(peer(UELZEN), vec![port]);
    node.dialler
        .replace(AddressSource::Charter, vec![own], || 0);
    node.run(60);
    assert_eq!(node.connected.len(), 10);
    assert_eq!(node.anchors().len(), 8);

    node.dialler
        .replace(AddressSource::Charter, Vec::new(), || 0);
    node.run(60);
    assert_eq!(node.connected.len(), 3);
    assert_eq!(node.anchors().len(), 2);
}

#[test]
fn connects_to_three_different_counties() {
    let mut node = Node::among(12).with_large_county(9);
    node.run(60);
    assert_eq!(node.connected, peers([0, 10, 11]));
    node.run(HOUR);
    assert_eq!(node.connected, peers([0, 10, 11]));
}

#[test]
fn sole_county_gets_all_connections_but_one_anchor() {
    let mut node = Node::among(12).with_large_county(11);
    node.run(60);
    assert_eq!(node.connected.len(), 3);
    assert_eq!(node.anchors().len(), 1);
}

#[test]
fn county_with_many_nodes_gets_one_turn() {
    let mut node = Node::among(40).with_large_county(34);
    node.dialler
        .restore_anchors([38, 39].map(|number| (numbered(number), Duration::ZERO)));
    node.run(HOUR);
    let turns = [0, 35, 36, 37, 1, 35, 36, 37].map(numbered);
    assert_eq!(node.reached[2..10], turns);
}

#[test]
fn working_peer_is_not_traded_for_a_dead_one() {
    let mut node = Node::among(12);
    node.down = peers(3..12);
    node.run(HOUR);
    assert_eq!(node.connected, peers(0..3));
    assert_eq!(node.reached.len(), 3);
}

#[test]
fn visit_takes_no_slot_and_ends() {
    let mut node = Node::among(12);
    node.dialler.visit_begun(numbered(11));
    node.connect(&contact(11));
    node.run(60);
    assert_eq!(node.connected, peers([0, 1, 2, 11]));

    node.dialler.visit_ended(node.now, &numbered(11));
    node.run(1);
    assert_eq!(node.connected, peers(0..3));
}

#[test]
fn configured_peers_do_not_stop_the_rotation() {
    let mut node = Node::among(12);
    node.dialler
        .learn(AddressSource::Settings, (8..12).map(contact), || 0);
    node.run(60);
    assert_eq!(node.connected, peers([0, 8, 9, 10, 11]));
    node.run(300);
    assert_eq!(node.connected, peers([1, 8, 9, 10, 11]));
}

#[test]
fn anchor_is_replaced_only_after_a_failed_dial() {
    let mut node = Node::among(12);
    node.run(100);
    node.disconnect(numbered(0));
    node.run(100);
    assert_eq!(node.anchors(), peers(0..2));

    node.down = peers([0]);
    node.disconnect(numbered(0));
    node.run(30);
    assert_eq!(node.anchors(), peers(1..3));
    assert_eq!(node.connected, peers(1..4));
}

#[test]
fn slow_anchors_survive_a_restart() {
    let mut node = Node::among(12);
    node.dialler
        .restore_anchors([10, 11].map(|number| (numbered(number), Duration::ZERO)));
    node.down = peers(10..12);
    node.run(5);
    assert_eq!(node.connected, peers([0]));
    assert_eq!(node.anchors(), peers(10..12));
}

#[test]
fn soon_finds_the_only_node_that_is_back() {
    for reachable in [3, 12] {
        for survivor in 0..reachable {
            let mut node = Node::among(reachable);
            node.run(100);
            node.down = peers(0..reachable);
            for number in 0..3 {
                node.disconnect(numbered(number));
            }
            node.run(600);

            node.down.remove(&numbered(survivor));
            node.run(90);
            assert_eq!(node.connected, peers([survivor]));
        }
    }
}

#[test]
fn few_reachable_nodes_are_retried_every_minute() {
    let mut node = Node::among(3);
    node.down = peers([2]);
    node.run(HOUR);
    node.down.clear();
    node.run(HANDSHAKE_OUT_MAX.as_secs() + 60);
    assert_eq!(node.connected, peers(0..3));
}

#[test]
fn only_members_are_anchors() {
    let mut node = Node::among(3);
    node.run(10);
    node.set_members(&[(2, 2)], &[]);
    assert_eq!(node.anchors(), peers([2]));
}

#[test]
fn configured_peer_is_left_alone_while_it_is_blocked() {
    let mut node = Node::among(2);
    node.dialler
        .learn(AddressSource::Settings, [contact(0)], || 0);
    node.run(10);

    node.set_members(&[(1, 1)], &[0]);
    node.run(1);
    assert_eq!(node.connected, peers([1]));
    node.run(HOUR);
    assert_eq!(node.reached.len(), 2);

    // Its catalog has been deleted, so nothing lists the peer yet.
    node.set_members(&[(1, 1)], &[]);
    node.run(1);
    assert_eq!(node.connected, peers([0, 1]));
}

#[test]
fn new_peer_id_inherits_the_configured_address() {
    let mut node = Node::among(1);
    node.dialler
        .learn(AddressSource::Settings, [contact(0)], || 0);
    for successor in [50, 51] {
        node.set_members(&[(successor, 0)], &[]);
        node.run(HOUR);
        assert_eq!(
            node.dialler.addresses(&numbered(successor)),
            contact(0).addresses()
        );
    }
    assert_eq!(node.reached, [numbered(50), numbered(51)]);
    assert!(node.dialler.known().all(|peer| *peer != numbered(0)));
}
