//! A simulated node: a real engine with a modelled store and driver.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use kreisnetz_catalog::Change;
use kreisnetz_identity::Signer;
use kreisnetz_protocol::{Engine, RequestId};

use super::cast::NodeId;
use super::clock::Micros;
use super::firewalls::Doors;
use super::hostile::Misdeed;
use super::ledger::Ledger;
use super::messages::{MessageId, Seen};
use super::reputation::Reputation;
use super::store::Store;
use super::trust::Trust;

/// One node.
#[derive(Debug)]
pub(crate) struct Node {
    /// Runs only while the node is up.
    pub(crate) engine: Option<Engine<NodeId>>,
    pub(crate) store: Store,
    /// Stands for its transport key. A copy shares it with its original.
    pub(crate) peer_id: NodeId,
    /// `None` for guests and thieves, whose engines have no catalog of their own.
    pub(crate) signer: Option<Arc<Signer>>,
    /// By peer id.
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
    /// Snapshots of its machine.
    pub(crate) images: Vec<Store>,
    /// Whether its next start is from one of them.
    pub(crate) is_set_back: bool,
    /// False for a newcomer until it has had the time to catch up with an honest peer.
    pub(crate) is_informed: bool,
    /// Steps until it crashes.
    pub(crate) fuse: Option<u32>,
    pub(crate) misdeed: Option<Box<dyn Misdeed>>,
    /// Its view of who is a member, if the nodes run admission.
    pub(crate) trust: Option<Trust>,
    /// The changes of a publication that is about to be signed.
    pub(crate) drafts: Option<Vec<Change>>,
    /// Whether it is off for so long that its peers choose other anchors.
    pub(crate) is_absent: bool,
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
    pub(crate) fn new(
        peer_id: NodeId,
        store: Store,
        skew: i64,
        kbit: u64,
        is_suspect: bool,
    ) -> Self {
        Self {
            engine: None,
            store,
            peer_id,
            signer: None,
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
            images: Vec::new(),
            is_set_back: false,
            is_informed: true,
            fuse: None,
            misdeed: None,
            trust: None,
            drafts: None,
            is_absent: false,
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
        self.fuse = None;
        self.trust = None;
        self.drafts = None;
        self.deadline = Micros::MAX;
    }

    /// Takes the line for so many bytes; returns when the last of them is on it.
    pub(crate) fn send(&mut self, now: Micros, bytes: u64) -> Micros {
        self.uplink_free = self.uplink_free.max(now) + bytes * 8_000 / self.kbit;
        self.uplink_free
    }
}
