//! Connection management: bootstrapping, peer discovery through catalogs, and redialling of
//! anchors.

use kreisnetz_net::limits::{CONNECTIONS_IN_MAX, CONNECTIONS_OUT_MAX};
use kreisnetz_protocol::{Config, Engine, Failure, Input, View};

use super::World;
use crate::sim::cast::NodeId;
use crate::sim::clock::{MILLISECOND, Micros, SECOND, moment};
use crate::sim::event::Event;
use crate::sim::scenario::Mode;

/// Number of peers a node knows on first start.
const BOOTSTRAP: usize = 3;
/// Maximum number of connections per node, inbound plus outbound, in scenarios without firewalls.
const CONNECTIONS_MAX: usize = (CONNECTIONS_IN_MAX + CONNECTIONS_OUT_MAX) as usize;
/// Number of connections below which a node immediately looks for more peers.
const CONNECTIONS_LOW: usize = 3;
/// Initial and maximum back-off after a failed dial. Doubles with each failure.
const REDIAL: (Micros, Micros) = (5 * SECOND, 60 * SECOND);
/// Interval between searches for more peers.
const SEEK: Micros = 10 * SECOND;

impl World {
    pub(super) fn join(&mut self, node: NodeId) {
        self.start(node);
        if self.scenario.firewalls.is_none() {
            for peer in self.bootstrap(node).into_iter().chain(self.audiences(node)) {
                self.node_mut(node).anchors.insert(peer, 0);
            }
            self.dial_anchors(node);
        }

        if self.needs_first_head(node) {
            self.plan(
                self.now + SECOND,
                Event::Publish {
                    node,
                    number: 0,
                    measured: false,
                },
            );
        }
        self.convergence.disturbed(self.now);
    }

    pub(super) fn start(&mut self, node: NodeId) {
        let seed = self.rngs.starts.number();
        self.load_trust(node);

        let state = self.node(node);
        let own = state.signer.as_ref().map(|own| own.delegation().clone());
        let mut config = Config::new(self.cast.network, own, seed);
        config.reconcile_every_ms = self.scenario.reconcile_every_s * 1_000;
        config.check = self.check.clone();
        if let Some(bytes) = self.scenario.intake_bytes_per_day {
            config.intake_bytes_per_day = bytes;
        }

        let engine = Engine::new(config, self.view(node), moment(self.now, state.skew));
        self.node_mut(node).engine = Some(engine);

        self.feed(node, Input::DeadlineReached);
        self.create_connector(node);

        let wait = self.rngs.peers.below(SEEK);
        let run = self.node(node).run;
        self.plan(self.now + wait, Event::Seek { node, run });
    }

    fn view(&self, node: NodeId) -> View<NodeId> {
        let state = self.node(node);
        let trust = state.trust.as_ref();
        let wanted = trust.map(|trust| trust.outcome().needed_identities.to_vec());
        View {
            knowledge: state.store.knowledge(&self.cast),
            charter: state.store.charter.clone(),
            admission: self.admission(node),
            owners: self.owners_known_to(node),
            wanted_identities: wanted.unwrap_or_default(),
            followed: self.followed_by(node),
            losers: state.store.losers(),
            missing_entries: Default::default(),
            is_intake_open: true,
        }
    }

    /// Tells a running node's engine what the node holds now.
    pub(super) fn send_view(&mut self, node: NodeId) {
        if self.node(node).is_up() {
            self.feed(node, Input::View(Box::new(self.view(node))));
        }
    }

    pub(super) fn needs_first_head(&self, node: NodeId) -> bool {
        !self.scenario.synced && self.node(node).store.catalog(node).is_none()
    }

    /// Returns the peers that `node` knows at its first start. One of them has a lower index, which
    /// guarantees a connected network.
    fn bootstrap(&mut self, node: NodeId) -> Vec<NodeId> {
        let size = self.nodes.len() as u64;
        let mut known = Vec::new();
        if node.0 > 0 {
            known.push(NodeId::of(self.rngs.peers.below(u64::from(node.0)) as usize));
        }
        for _ in 0..4 * BOOTSTRAP {
            let peer = NodeId::of(self.rngs.peers.below(size) as usize);
            if known.len() < BOOTSTRAP && peer != node && !known.contains(&peer) {
                known.push(peer);
            }
        }
        known
    }

    /// Returns the additional peers that a hostile node dials.
    fn audiences(&self, node: NodeId) -> Vec<NodeId> {
        if self.cast.is_guest(node) {
            return self.honest().collect();
        }

        let name = self.cast.name(node);
        let mut hostile = self.scenario.hostile.iter();
        let Some(hostile) = hostile.find(|hostile| hostile.node == name) else {
            return Vec::new();
        };

        // Only honest peers count, since hostile nodes do not attack each other.
        let honest: Vec<NodeId> = self.honest().collect();
        match hostile.mode {
            Mode::Stall | Mode::Besiege | Mode::BesiegeAtRandom => honest,
            mode if mode.equivocates() => {
                let ends = honest.iter().take(2).chain(honest.iter().rev().take(2));
                ends.copied().collect()
            }
            _ => Vec::new(),
        }
    }

    pub(super) fn dial_anchors(&mut self, node: NodeId) {
        let run = self.node(node).run;
        for peer in self.node(node).anchors.keys().copied().collect::<Vec<_>>() {
            let wait = self.rngs.peers.below(2 * SECOND);
            self.plan(self.now + wait, Event::Dial { node, peer, run });
        }
    }

    pub(super) fn dial(&mut self, node: NodeId, peer: NodeId, run: u32) {
        let peer_id = self.node(peer).peer_id;
        if peer_id == self.node(node).peer_id
            || !self.is_running(node, run)
            || self.process_of(node, peer_id).is_some()
        {
            return;
        }

        if self.node(node).reputation.refuses(peer_id, self.now) {
            self.node_mut(node).anchors.remove(&peer);
        } else if self.node(peer).is_absent {
            let wanted = self.scenario.links.anchors;
            let anchors = &mut self.node_mut(node).anchors;
            if anchors.len() >= wanted && anchors.contains_key(&peer) {
                self.plan(self.now + SECOND, Event::Seek { node, run });
            }
            self.node_mut(node).anchors.remove(&peer);
        } else if self.may_connect(node, peer) {
            self.node_mut(node)
                .anchors
                .entry(peer)
                .and_modify(|fails| *fails = 0);
            self.connect(node, peer);
        } else if let Some(fails) = self.node_mut(node).anchors.get_mut(&peer) {
            *fails += 1;
            let (initial, longest) = REDIAL;
            let wait = (initial << (*fails - 1).min(8)).min(longest);
            let wait = self.rngs.peers.between((wait * 3 / 4, wait));
            self.plan(self.now + wait, Event::Dial { node, peer, run });
        }
    }

    /// Makes a node look for more peers.
    pub(super) fn seek(&mut self, node: NodeId, run: u32) {
        if !self.is_running(node, run) || self.poll_dialler(node) {
            return;
        }

        let needs_anchor = self.node(node).anchors.len() < self.scenario.links.anchors;
        if !needs_anchor && self.node(node).connections.len() >= CONNECTIONS_LOW {
            return;
        }

        let peer = NodeId::of(self.rngs.peers.below(self.nodes.len() as u64) as usize);
        let state = self.node(node);
        let is_candidate = peer != node
            && !self.node(peer).is_absent
            && state.store.catalog(peer).is_some()
            && !state.reputation.refuses(self.node(peer).peer_id, self.now);
        if is_candidate {
            if needs_anchor {
                self.node_mut(node).anchors.entry(peer).or_insert(0);
            }
            self.plan(self.now + MILLISECOND, Event::Dial { node, peer, run });
        }

        let wait = self.rngs.peers.between((SEEK / 2, SEEK));
        self.plan(self.now + wait, Event::Seek { node, run });
    }

    pub(super) fn may_connect(&self, from: NodeId, to: NodeId) -> bool {
        let dialler = self.node(from);
        let listener = self.node(to);
        let refused = dialler.reputation.refuses(listener.peer_id, self.now)
            || listener.reputation.refuses(dialler.peer_id, self.now);
        let accepts = match self.scenario.firewalls {
            Some(firewalls) => to.index() < firewalls.open,
            None => listener.connections.len() < CONNECTIONS_MAX,
        };
        listener.is_up() && !refused && accepts && !self.is_cut(from, to) && !self.is_cut(to, from)
    }

    /// Connects two nodes. If `to` is already connected to another node with the same peer ID as
    /// `from`, that connection is replaced without notifying the engine of `to`.
    pub(super) fn connect(&mut self, from: NodeId, to: NodeId) {
        let dialler = self.node(from).peer_id;
        let listener = self.node(to).peer_id;
        let replaced = self.process_of(to, dialler);
        if replaced == Some(from) {
            return;
        }

        self.node_mut(from).connections.insert(to);
        self.node_mut(to).connections.insert(from);
        if let Some(replaced) = replaced {
            self.disconnect(to, replaced);
        }
        self.fill_mesh(from, to);
        self.record_contact(from, to);
        self.record_contact(to, from);
        self.expect_exchange(from, to);

        self.feed(
            from,
            Input::Connected {
                peer: listener,
                outbound: true,
            },
        );
        if replaced.is_none() {
            self.feed(
                to,
                Input::Connected {
                    peer: dialler,
                    outbound: false,
                },
            );
        }
    }

    /// Returns the neighbour of `node` that uses `peer_id`. This may be a cloned node, since a
    /// clone has the same peer ID as the original.
    pub(super) fn process_of(&self, node: NodeId, peer_id: NodeId) -> Option<NodeId> {
        let connections = &self.node(node).connections;
        let copies = self.cast.copies().map(|(copy, _)| copy);
        std::iter::once(peer_id.node())
            .chain(copies)
            .find(|other| connections.contains(other) && self.node(*other).peer_id == peer_id)
    }

    /// Closes a connection on both sides.
    pub(super) fn disconnect(&mut self, a: NodeId, b: NodeId) {
        for (node, peer) in [(a, b), (b, a)] {
            if !self.node_mut(node).connections.remove(&peer) {
                continue;
            }
            let open = &mut self.node_mut(node).open;
            let broken: Vec<_> = open.extract_if(.., |_, open| open.peer == peer).collect();
            self.prune(node, peer);

            let peer_id = self.node(peer).peer_id;
            if self.process_of(node, peer_id).is_some() {
                for (request, _) in broken {
                    let failure = Failure::Broken;
                    self.feed(node, Input::Failed { request, failure });
                }
            } else {
                self.feed(node, Input::Disconnected { peer: peer_id });
            }

            if !self.report_disconnect(node, peer) {
                self.replace(node, peer);
            }
        }
    }

    fn replace(&mut self, node: NodeId, peer: NodeId) {
        if !self.node(node).is_up() {
            return;
        }
        let run = self.node(node).run;
        if self.node(node).anchors.contains_key(&peer) {
            // The real dialler backs off if its connections keep being replaced.
            let other = self.process_of(peer, self.node(node).peer_id);
            let is_replaced = other.is_some_and(|other| other != node);
            let wait = if is_replaced {
                self.rngs.peers.between(REDIAL)
            } else {
                self.rngs.peers.between((SECOND, 2 * SECOND))
            };
            self.plan(self.now + wait, Event::Dial { node, peer, run });
        }
        if self.node(node).connections.len() < CONNECTIONS_LOW {
            self.plan(self.now + SECOND, Event::Seek { node, run });
        }
    }

    pub(super) fn cut(&mut self, number: usize, active: bool) {
        self.cuts[number].set_active(active);
        self.expect_after_cut();
        if !active {
            self.convergence.disturbed(self.now);
        }
    }

    /// Handles the detection of partition `number` by closing all connections that cross it.
    pub(super) fn cut_noticed(&mut self, number: usize) {
        let cut = self.cuts[number];
        for a in self.cast.all() {
            for b in self.node(a).connections.clone() {
                if cut.stops(a, b) || cut.stops(b, a) {
                    self.disconnect(a, b);
                }
            }
        }
    }

    /// Returns whether traffic from `from` to `to` is dropped. Hostile nodes are unaffected by
    /// partitions.
    pub(super) fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        let leaves = |island: [NodeId; 2]| island.contains(&from) != island.contains(&to);
        !self.node(from).is_suspect
            && !self.node(to).is_suspect
            && (self.island.is_some_and(leaves) || self.cuts.iter().any(|cut| cut.stops(from, to)))
    }

    pub(super) fn is_running(&self, node: NodeId, run: u32) -> bool {
        self.node(node).is_up() && self.node(node).run == run
    }

    /// Returns a one-way latency: a fixed base per pair of nodes, plus jitter.
    pub(super) fn latency(&mut self, from: NodeId, to: NodeId) -> Micros {
        let (least, most) = self.scenario.links.latency_ms;
        let pair = (u64::from(from.0.min(to.0)) << 32 | u64::from(from.0.max(to.0))) ^ self.seed;
        let base = least * MILLISECOND + mixed(pair) % ((most - least) * MILLISECOND + 1);
        let jitter_max = self.scenario.links.jitter_ms * MILLISECOND;
        base + self.rngs.links.below(jitter_max + 1)
    }
}

/// The `SplitMix64` finalizer (Steele, Lea, Flood 2014), used as an integer hash.
const fn mixed(number: u64) -> u64 {
    let number = number.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let number = (number ^ (number >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let number = (number ^ (number >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    number ^ (number >> 31)
}
