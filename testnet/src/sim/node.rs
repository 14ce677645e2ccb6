//! A simulated node: a real engine with a modelled store and driver.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use kreisnetz_catalog::Change;
use kreisnetz_protocol::{Engine, RequestId};

use super::cast::NodeId;
use super::clock::Micros;
use super::firewalls::Doors;
use super::hostile::Misdeed;
use super::ledger::Ledger;
use super::messages::{MessageId, Seen};
use super::reputation::Reputation;
use super::scenario::Restored;
use super::store::Store;
use super::trust::Trust;

/// One node.
#[derive(Debug)]
pub(crate) struct Node {
    /// Runs only while the node is up.
    pub(crate) engine: Option<Engine<NodeId>>,
    pub(crate) store: Store,
    pub(crate) reputation: Reputation,
    pub(crate) ledger: Ledger,
    /// Seconds by which its wall clock is wrong.
    pub(crate) skew: i64,
    /// Counts its starts; what was on its way to an earlier one is lost.
    pub(crate) run: u32,
    /// Peers that it chose, and how often in a row they could not be reached.
    pub(crate) anchors: BTreeMap<NodeId, u32>,
    pub(crate) connections: BTreeSet<NodeId>,
    /// The real dialler, where there are firewalls.
    pub(crate) doors: Option<Doors>,
    pub(crate) mesh: BTreeSet<NodeId>,
    pub(crate) seen: Seen,
    /// The last changes of which it told its mesh that it wants no further copy, and when.
    pub(crate) declined: VecDeque<(MessageId, Micros)>,
    /// Our requests under way.
    pub(crate) open: BTreeMap<RequestId, Open>,
    /// When its next deadline is planned.
    pub(crate) deadline: Micros,
    pub(crate) disk_free: Micros,
    pub(crate) uplink_free: Micros,
    pub(crate) kbit: u64,
    /// Whether a publication is between its reservation and its commit; there is one signer.
    pub(crate) signing: bool,
    /// Whether peers have confirmed that it holds its newest own head; it signs nothing before.
    pub(crate) confirmed: bool,
    /// Older states of its machine.
    pub(crate) images: Vec<Image>,
    /// How it will start again from one of them, if it will.
    pub(crate) set_back: Option<Restored>,
    /// The number that the machine noted last outside the home, since it was booted.
    pub(crate) noted: Option<u64>,
    /// Steps until it crashes.
    pub(crate) fuse: Option<u32>,
    pub(crate) misdeed: Option<Box<dyn Misdeed>>,
    /// Its view of who is a member, where the network grows.
    pub(crate) trust: Option<Trust>,
    /// Vouches that its next publication gives.
    pub(crate) drafts: Vec<Change>,
    /// Whether it is hostile in this scenario, in the honest twin too.
    pub(crate) is_suspect: bool,
}

/// A request under way.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Open {
    pub(crate) peer: NodeId,
    /// Whether a catalog was asked for.
    pub(crate) is_pull: bool,
}

impl Node {
    pub(crate) fn new(store: Store, skew: i64, kbit: u64, is_suspect: bool) -> Self {
        Self {
            engine: None,
            store,
            reputation: Reputation::default(),
            ledger: Ledger::default(),
            skew,
            run: 0,
            anchors: BTreeMap::new(),
            connections: BTreeSet::new(),
            doors: None,
            mesh: BTreeSet::new(),
            seen: Seen::default(),
            declined: VecDeque::new(),
            open: BTreeMap::new(),
            deadline: Micros::MAX,
            disk_free: 0,
            uplink_free: 0,
            kbit,
            signing: false,
            confirmed: true,
            images: Vec::new(),
            set_back: None,
            noted: Some(0),
            fuse: None,
            misdeed: None,
            trust: None,
            drafts: Vec::new(),
            is_suspect,
        }
    }

    pub(crate) const fn is_up(&self) -> bool {
        self.engine.is_some()
    }

    /// Returns how many requests a peer is answering, and how many of them are for catalogs.
    pub(crate) fn asked_of(&self, peer: NodeId) -> (usize, usize) {
        let open = self.open.values().filter(|open| open.peer == peer);
        open.fold((0, 0), |(all, pulls), open| {
            (all + 1, pulls + usize::from(open.is_pull))
        })
    }

    /// Loses all that was in memory.
    pub(crate) fn stop(&mut self) {
        self.engine = None;
        self.run += 1;
        self.seen = Seen::default();
        self.open.clear();
        self.mesh.clear();
        self.signing = false;
        self.fuse = None;
        self.deadline = Micros::MAX;
    }

    /// Takes the line for so many bytes; returns when the last of them is on it.
    pub(crate) fn send(&mut self, now: Micros, bytes: u64) -> Micros {
        self.uplink_free = self.uplink_free.max(now) + bytes * 8_000 / self.kbit;
        self.uplink_free
    }
}

/// The state of a machine at some moment.
#[derive(Clone, Debug)]
pub(crate) struct Image {
    pub(crate) store: Store,
    /// What the machine had noted outside the home; see
    /// [`Node::noted`](Node::noted).
    pub(crate) noted: Option<u64>,
}
