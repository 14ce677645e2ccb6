//! The invariants of a network, as far as they exist in the simulated world; a violation names the
//! invariant, the node and the moment.
//!
//! The world has no sockets, so the invariants about those have no counterpart here. That a seed
//! replays is checked by the digests of state and trace.

use std::collections::BTreeMap;

use kreisnetz_catalog::{Leaf, Rank, parse_head};
use kreisnetz_identity::Digest;
use kreisnetz_protocol::HeadCheck;
use kreisnetz_protocol::limits::{DELTAS_PER_PEER, PUBLISHERS_MAX, REQUESTS_PER_PEER, WANTS_MAX};

use super::cast::{Cast, NodeId};
use super::clock::{Micros, shown};
use super::node::Node;
use super::signed_catalog::{self, SignedCatalog};

/// What must never be otherwise.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Invariant {
    /// I1: an acknowledged publication is there after any crash and, after healing, on every node.
    /// After a fork it may be in a draft instead.
    Acknowledged,
    /// A recall survives every merge.
    RecallKept,
    /// No node that has met an honest peer shows a catalog of a former key, and no county merges one.
    FormerKey,
    /// I3: no node moves to a lower head of a publisher.
    NeverBack,
    /// I4: every stored record verifies again from its bytes; every stored catalog gives its root.
    Verifies,
    /// I6: two conflicting heads leave the same conflict on every honest node.
    ConflictShown,
    /// I8: what a node keeps for others stays within its bound at every step.
    Bounded,
    /// I9: without hostile peers nobody is cut off, and with them only they are.
    NobodyBlamed,
    /// False counties and partners are members only while three keys of two Länder vouch for them.
    FalseMembers,
    /// An honest county lapses only by a theft, and is a member again when that has been dealt with.
    StaysMember,
    /// All running nodes come to hold the same charter, members and catalogs.
    Agreement,
    /// A running member holds the file of each live entry.
    Files,
    /// The people of a script can do what it asks of them.
    Script,
    /// I12: a refusal is loud, and a shorter or failed answer deletes nothing.
    Loud,
}

/// An invariant that did not hold.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
#[error("{invariant} at {node} after {}: {what}", shown(*at))]
pub(crate) struct Violation {
    pub(crate) invariant: Invariant,
    pub(crate) node: String,
    pub(crate) at: Micros,
    pub(crate) what: String,
}

impl std::fmt::Display for Invariant {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(match self {
            Self::Acknowledged => "I1 (an acknowledged publication is never lost)",
            Self::RecallKept => "I1 (a recall is never lost)",
            Self::FormerKey => "I7 (a former key has no effect)",
            Self::NeverBack => "I3 (no node moves back)",
            Self::Verifies => "I4 (what is stored verifies again)",
            Self::ConflictShown => "I6 (all nodes show the same conflict)",
            Self::Bounded => "I8 (state stays within its bounds)",
            Self::NobodyBlamed => "I9 (no honest node is cut off)",
            Self::FalseMembers => "membership (no false member without a quorum)",
            Self::StaysMember => "membership (no honest county lapses)",
            Self::Agreement => "agreement (on charter, members and catalogs)",
            Self::Files => "files (those of live entries can be fetched)",
            Self::Script => "script (every step can be carried out)",
            Self::Loud => "I12 (a refusal is loud)",
        })
    }
}

/// The ordering rule, stated again so that the checks do not depend on the code that they check.
pub(crate) const fn order(rank: Rank) -> (u64, u64, Digest) {
    (rank.epoch, rank.seq, rank.digest)
}

/// What the checker remembers of a run; the first violation ends it.
#[derive(Debug, Default)]
pub(crate) struct Checker {
    acknowledged: BTreeMap<NodeId, Rank>,
    violation: Option<Violation>,
}

/// Where and when something is checked.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Checkpoint<'a> {
    pub(crate) cast: &'a Cast,
    pub(crate) node: NodeId,
    pub(crate) now: Micros,
}

impl Checker {
    pub(crate) const fn violation(&self) -> Option<&Violation> {
        self.violation.as_ref()
    }

    /// Notes for I1 that a publication was acknowledged.
    pub(crate) fn acknowledge(&mut self, node: NodeId, rank: Rank) {
        self.acknowledged.insert(node, rank);
    }

    /// I1, when a node starts again: what it acknowledged is in its store.
    pub(crate) fn keeps_acknowledged(&mut self, place: Checkpoint<'_>, node: &Node) {
        let held = node.store.rank(place.node);
        let promised = self.acknowledged.get(&place.node).copied();
        if held < promised {
            self.violated(
                Invariant::Acknowledged,
                place,
                format!("{promised:?} was acknowledged, {held:?} is there"),
            );
        }
    }

    /// I1, at the end: what was acknowledged anywhere is on this node.
    pub(crate) fn holds_acknowledged(&mut self, place: Checkpoint<'_>, node: &Node) {
        let missing = self
            .acknowledged
            .iter()
            .find(|(publisher, rank)| node.store.rank(**publisher) < Some(**rank));
        if let Some((publisher, rank)) = missing.map(|(publisher, rank)| (*publisher, *rank)) {
            let name = place.cast.name(publisher);
            self.violated(
                Invariant::Acknowledged,
                place,
                format!("{rank:?} of {name} was acknowledged and is not held"),
            );
        }
    }

    /// I3, at every commit.
    pub(crate) fn moves_on(
        &mut self,
        place: Checkpoint<'_>,
        publisher: NodeId,
        before: Option<Rank>,
        after: Rank,
    ) {
        if before.map(order) >= Some(order(after)) {
            let name = place.cast.name(publisher);
            self.violated(
                Invariant::NeverBack,
                place,
                format!("{name} went from {before:?} to {after:?}"),
            );
        }
    }

    /// I3, at a start and at the end: the engine holds what the store holds, of all that changed in
    /// this run.
    pub(crate) fn engine_follows_store(&mut self, place: Checkpoint<'_>, node: &Node) {
        let Some(engine) = &node.engine else { return };
        let is_member = |publisher: &_| {
            node.trust
                .as_ref()
                .is_none_or(|trust| trust.is_member(publisher))
        };
        let differs = node.store.since_ground().find(|(publisher, held)| {
            let publisher = place.cast.publisher(*publisher);
            is_member(&publisher)
                && engine.identity(&publisher).is_some()
                && engine.frontier().rank(&publisher) < Some(held.rank())
        });
        if let Some((publisher, _)) = differs {
            let name = place.cast.name(publisher);
            self.violated(
                Invariant::NeverBack,
                place,
                format!("the engine is behind the store with {name}"),
            );
        }
    }

    /// I4, at the end, once for each catalog that was ever stored.
    pub(crate) fn verifies_again(
        &mut self,
        place: Checkpoint<'_>,
        held: &SignedCatalog,
        check: &dyn HeadCheck,
    ) {
        let Some(publisher) = place.cast.number(&held.head.publisher) else {
            return;
        };
        let identity = &place.cast.part(publisher).identity;
        let head = parse_head(held.head.bytes())
            .ok()
            .and_then(|head| check.check(head, identity).ok());
        let root = signed_catalog::root(&held.leaves);
        let entries = held
            .leaves
            .iter()
            .filter_map(Leaf::entry)
            .all(|(digest, length)| {
                held.entries.get(&digest).is_some_and(|bytes| {
                    bytes.len() as u64 == length && Digest::of(bytes) == digest
                })
            });
        if head.is_none() || root != held.head.root || !entries {
            self.violated(
                Invariant::Verifies,
                place,
                format!(
                    "the catalog {} of {}",
                    held.head.seq,
                    place.cast.name(publisher)
                ),
            );
        }
    }

    /// I8, after every input.
    pub(crate) fn stays_bounded(&mut self, place: Checkpoint<'_>, node: &Node) {
        let Some(engine) = &node.engine else { return };
        if engine.lag() > WANTS_MAX || engine.frontier().len() > PUBLISHERS_MAX {
            self.violated(
                Invariant::Bounded,
                place,
                format!(
                    "{} catalogs wanted, {} held",
                    engine.lag(),
                    engine.frontier().len()
                ),
            );
        }
    }

    /// I8, when a request goes out.
    pub(crate) fn asks_within_bounds(
        &mut self,
        place: Checkpoint<'_>,
        (all, pulls): (usize, usize),
    ) {
        if all > REQUESTS_PER_PEER || pulls > DELTAS_PER_PEER {
            self.violated(
                Invariant::Bounded,
                place,
                format!("{all} requests to one peer, {pulls} of them for catalogs"),
            );
        }
    }

    /// I9, when a node cuts off a peer.
    pub(crate) fn blames(
        &mut self,
        place: Checkpoint<'_>,
        peer: NodeId,
        is_suspect: bool,
        reason: &'static str,
    ) {
        if !is_suspect {
            let name = place.cast.name(peer);
            self.violated(
                Invariant::NobodyBlamed,
                place,
                format!("{name} was cut off for {reason}"),
            );
        }
    }

    /// I12, after every input.
    pub(crate) fn refuses_loudly(&mut self, place: Checkpoint<'_>, rejected: usize, told: usize) {
        if rejected > told {
            self.violated(
                Invariant::Loud,
                place,
                format!("{rejected} messages rejected, {told} refusals told"),
            );
        }
    }

    /// Keeps the first violation.
    pub(crate) fn violated(&mut self, invariant: Invariant, place: Checkpoint<'_>, what: String) {
        let node = place.cast.name(place.node).to_owned();
        self.violation.get_or_insert(Violation {
            invariant,
            node,
            at: place.now,
            what,
        });
    }
}
