//! Checks the network invariants that apply to the simulation.
//!
//! Invariants about sockets are not covered. Determinism is checked separately, through the state
//! and trace digests.

use std::collections::BTreeMap;

use kreisnetz_catalog::{Leaf, Rank, parse_head};
use kreisnetz_identity::Digest;
use kreisnetz_protocol::HeadCheck;
use kreisnetz_protocol::limits::{DELTAS_PER_PEER, PUBLISHERS_MAX, REQUESTS_PER_PEER};

use super::cast::{Cast, NodeId};
use super::clock::{Micros, shown};
use super::node::Node;
use super::signed_catalog::{self, SignedCatalog};

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Invariant {
    /// A confirmed publication is never lost silently (I1).
    Acknowledged,
    /// An erasure survives every merge.
    ErasureKept,
    /// Catalogs signed with a replaced key have no lasting effect.
    FormerKey,
    /// No node replaces a publisher's catalog with an older version (I3).
    Monotonic,
    /// Every stored record passes verification, and every stored catalog matches its Merkle root
    /// (I4).
    Verifies,
    /// All honest nodes store the same proof of a publisher's conflicting catalogs (I6).
    ConflictShown,
    /// The state that a node keeps about other nodes stays within its limits at every step (I8).
    Bounded,
    /// Only hostile peers get penalty points (I9).
    NoHonestPenalties,
    /// A catalog reaches every neighbour within 60 seconds, if the link is good.
    Delivery,
    /// A fake county or partner cannot be a member without three vouches from at least two federal
    /// states.
    FalseMembers,
    /// An honest county stays a member, except temporarily after a key theft.
    StaysMember,
    /// Nothing in one member's catalog hides the catalog of a member that the charter lists.
    ListedStaysVisible,
    /// All running nodes converge on the same charter, members and catalogs.
    Agreement,
    /// For every published entry, at least one running member stores its file.
    Files,
    /// Every step of a scripted scenario can be carried out.
    Script,
    /// Every rejected message is reported, and failed responses never delete data (I12).
    RejectionsReported,
}

/// A violated invariant, with the node and time.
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
            Self::ErasureKept => "I1 (an erasure is never lost)",
            Self::FormerKey => "I7 (a former key has no effect)",
            Self::Monotonic => "I3 (no node moves back)",
            Self::Verifies => "I4 (stored data passes verification)",
            Self::ConflictShown => "I6 (all nodes show the same conflict)",
            Self::Bounded => "I8 (state stays within its bounds)",
            Self::NoHonestPenalties => "I9 (no honest node is penalised)",
            Self::Delivery => "delivery (a neighbour has each catalog after 60 s)",
            Self::FalseMembers => "membership (no false member without a quorum)",
            Self::StaysMember => "membership (no honest county lapses)",
            Self::ListedStaysVisible => "membership (no catalog hides a listed member)",
            Self::Agreement => "agreement (on charter, members and catalogs)",
            Self::Files => "files (those of live entries can be fetched)",
            Self::Script => "script (every step can be carried out)",
            Self::RejectionsReported => "I12 (every rejection is reported)",
        })
    }
}

/// Returns the sort key of a head. This duplicates the ordering of `Rank`, so that the
/// checks do not rely on the code under test.
pub(crate) const fn order(rank: Rank) -> (u64, u64, Digest) {
    (rank.epoch, rank.seq, rank.digest)
}

/// Invariant checker. The first violation ends the run.
#[derive(Debug, Default)]
pub(crate) struct Checker {
    acknowledged: BTreeMap<NodeId, Rank>,
    violation: Option<Violation>,
}

/// The node that is being checked, and the time of the check.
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

    /// Records that `node` has told its user that the head `rank` is published.
    pub(crate) fn acknowledge(&mut self, node: NodeId, rank: Rank) {
        self.acknowledged.insert(node, rank);
    }

    /// Checks that a restarted node has not lost the last publication that it confirmed to the
    /// user.
    pub(crate) fn check_own_acknowledged(&mut self, at_node: Checkpoint<'_>, node: &Node) {
        let held = node.store.rank(at_node.node);
        let promised = self.acknowledged.get(&at_node.node).copied();
        if held < promised {
            self.violated(
                Invariant::Acknowledged,
                at_node,
                format!("{promised:?} was acknowledged, but {held:?} is stored"),
            );
        }
    }

    /// Checks that a node has the last confirmed publication of every publisher.
    pub(crate) fn check_all_acknowledged(&mut self, at_node: Checkpoint<'_>, node: &Node) {
        let missing = self
            .acknowledged
            .iter()
            .find(|(publisher, rank)| node.store.rank(**publisher) < Some(**rank));
        if let Some((publisher, rank)) = missing.map(|(publisher, rank)| (*publisher, *rank)) {
            let name = at_node.cast.name(publisher);
            self.violated(
                Invariant::Acknowledged,
                at_node,
                format!("{rank:?} of {name} was acknowledged and is not held"),
            );
        }
    }

    /// Checks that a commit replaces a catalog only with a newer version.
    pub(crate) fn check_monotonic(
        &mut self,
        at_node: Checkpoint<'_>,
        publisher: NodeId,
        before: Option<Rank>,
        after: Rank,
    ) {
        if before.map(order) >= Some(order(after)) {
            let name = at_node.cast.name(publisher);
            self.violated(
                Invariant::Monotonic,
                at_node,
                format!("{name} went from {before:?} to {after:?}"),
            );
        }
    }

    /// Checks that a node's engine and store agree on each catalog's version.
    pub(crate) fn check_engine_matches_store(&mut self, at_node: Checkpoint<'_>, node: &Node) {
        let Some(engine) = &node.engine else { return };
        let is_member = |publisher: &_| {
            node.trust
                .as_ref()
                .is_none_or(|trust| trust.is_member(publisher))
        };
        let differs = node.store.stored_during_run().find(|(publisher, held)| {
            let publisher = at_node.cast.publisher(*publisher);
            is_member(&publisher)
                && engine.identity(&publisher).is_some()
                && engine.frontier().rank(&publisher) < Some(held.rank())
        });

        if let Some((publisher, _)) = differs {
            let name = at_node.cast.name(publisher);
            self.violated(
                Invariant::Monotonic,
                at_node,
                format!("the engine's head of {name} is older than the stored one"),
            );
        }
    }

    /// Checks the signature, Merkle root and entries of a catalog.
    pub(crate) fn check_stored_catalogs(
        &mut self,
        at_node: Checkpoint<'_>,
        held: &SignedCatalog,
        check: &dyn HeadCheck,
    ) {
        let Some(publisher) = at_node.cast.number(&held.head.publisher) else {
            return;
        };

        let identity = &at_node.cast.part(publisher).identity;
        let head = parse_head(held.head.bytes())
            .ok()
            .and_then(|head| check.check(head, identity).ok());
        let root = signed_catalog::root(&held.leaves);
        let has_valid_entries =
            held.leaves
                .iter()
                .filter_map(Leaf::entry)
                .all(|(digest, length)| {
                    held.entries.get(&digest).is_some_and(|bytes| {
                        bytes.len() as u64 == length && Digest::of(bytes) == digest
                    })
                });

        if head.is_none() || root != held.head.root || !has_valid_entries {
            self.violated(
                Invariant::Verifies,
                at_node,
                format!(
                    "the catalog {} of {}",
                    held.head.seq,
                    at_node.cast.name(publisher)
                ),
            );
        }
    }

    /// Checks that the engine's tables are within their size limits.
    pub(crate) fn check_bounds(&mut self, at_node: Checkpoint<'_>, node: &Node) {
        let Some(engine) = &node.engine else { return };
        if engine.lag().max(engine.frontier().len()) > PUBLISHERS_MAX {
            self.violated(
                Invariant::Bounded,
                at_node,
                format!(
                    "{} catalogs wanted, {} held",
                    engine.lag(),
                    engine.frontier().len()
                ),
            );
        }
    }

    /// Checks that a node does not have too many requests in flight to one peer.
    pub(crate) fn check_request_bounds(
        &mut self,
        at_node: Checkpoint<'_>,
        (all, pulls): (usize, usize),
    ) {
        if all > REQUESTS_PER_PEER || pulls > DELTAS_PER_PEER {
            self.violated(
                Invariant::Bounded,
                at_node,
                format!("{all} requests to one peer, {pulls} of them for catalogs"),
            );
        }
    }

    /// Checks that a penalised peer is really hostile.
    pub(crate) fn check_penalty(
        &mut self,
        at_node: Checkpoint<'_>,
        peer: NodeId,
        is_suspect: bool,
        reason: &'static str,
    ) {
        if !is_suspect {
            let name = at_node.cast.name(peer);
            self.violated(
                Invariant::NoHonestPenalties,
                at_node,
                format!("{name} was penalised for {reason}"),
            );
        }
    }

    /// Checks that the engine has reported every message that it rejected. Called after every
    /// input.
    pub(crate) fn check_refusals_reported(
        &mut self,
        at_node: Checkpoint<'_>,
        rejected: usize,
        reported: usize,
    ) {
        if rejected > reported {
            self.violated(
                Invariant::RejectionsReported,
                at_node,
                format!("{rejected} messages rejected, but only {reported} reported"),
            );
        }
    }

    /// Records a violation, unless one is already recorded.
    pub(crate) fn violated(&mut self, invariant: Invariant, at_node: Checkpoint<'_>, what: String) {
        let node = at_node.cast.name(at_node.node).to_owned();
        self.violation.get_or_insert(Violation {
            invariant,
            node,
            at: at_node.now,
            what,
        });
    }
}
