//! Checks that changes always arrive: a node that has been connected to another for
//! [`DELIVERY_MAX`] on a good link holds everything acceptable that the other held back then.

use std::collections::{BTreeMap, VecDeque};

use kreisnetz_catalog::Rank;
use kreisnetz_protocol::limits::RECONCILE_EVERY_MS;

use super::{World, checkpoint};
use crate::sim::cast::NodeId;
use crate::sim::clock::{Micros, SECOND};
use crate::sim::invariants::{Invariant, order};
use crate::sim::scenario::{Mode, Scenario};

const DELIVERY_MAX: Micros = 60 * SECOND;

/// The deliveries that are still to be checked.
#[derive(Debug, Default)]
pub(super) struct Deliveries {
    /// Oldest first.
    expected: VecDeque<Delivery>,
    /// When each `(holder, receiver)` was last connected.
    connected_at: BTreeMap<(NodeId, NodeId), Micros>,
    /// When a partition last began or ended.
    cut_at: Option<Micros>,
}

/// A catalog that `holder` had at the time `since`, while it was connected to `receiver`.
#[derive(Debug)]
struct Delivery {
    holder: NodeId,
    receiver: NodeId,
    publisher: NodeId,
    rank: Rank,
    since: Micros,
}

impl World {
    /// Expects the neighbours of `holder` to get the catalog that it has just stored.
    pub(super) fn expect_from(&mut self, holder: NodeId, publisher: NodeId) {
        if !promises_delivery(&self.scenario) {
            return;
        }
        for receiver in self.node(holder).connections.clone() {
            self.expect_delivery(holder, receiver, publisher);
        }
    }

    /// Expects two nodes that can now reach each other to exchange all their catalogs.
    pub(super) fn expect_exchange(&mut self, a: NodeId, b: NodeId) {
        if !promises_delivery(&self.scenario) {
            return;
        }
        for (holder, receiver) in [(a, b), (b, a)] {
            let link = (holder, receiver);
            self.deliveries.connected_at.insert(link, self.now);
            for publisher in (0..self.cast.len()).map(NodeId::of) {
                self.expect_delivery(holder, receiver, publisher);
            }
        }
    }

    /// Starts the wait anew for all connections, because a partition has begun or ended.
    pub(super) fn expect_after_cut(&mut self) {
        self.deliveries.cut_at = Some(self.now);
        for a in self.honest().collect::<Vec<_>>() {
            for b in self.node(a).connections.clone() {
                if a < b {
                    self.expect_exchange(a, b);
                }
            }
        }
    }

    /// Checks the deliveries that were due before `now`.
    pub(super) fn check_deliveries(&mut self, now: Micros) {
        let is_due = |delivery: &mut Delivery| delivery.since + DELIVERY_MAX < now;
        while let Some(delivery) = self.deliveries.expected.pop_front_if(is_due) {
            let Delivery {
                holder,
                receiver,
                publisher,
                rank,
                since,
            } = delivery;
            let connected_at = self.deliveries.connected_at.get(&(holder, receiver));
            let is_interrupted = connected_at.copied().max(self.deliveries.cut_at) > Some(since);
            if is_interrupted || !self.is_owed(holder, receiver, publisher, rank) {
                continue;
            }

            let what = format!(
                "{} has had head {} of {} for 60 s",
                self.cast.name(holder),
                rank.seq,
                self.cast.name(publisher)
            );
            let at_node = checkpoint(&self.cast, receiver, now);
            self.checker.violated(Invariant::Delivery, at_node, what);
        }
    }

    fn expect_delivery(&mut self, holder: NodeId, receiver: NodeId, publisher: NodeId) {
        if let Some(rank) = self.node(holder).store.rank(publisher)
            && self.is_owed(holder, receiver, publisher, rank)
        {
            self.deliveries.expected.push_back(Delivery {
                holder,
                receiver,
                publisher,
                rank,
                since: self.now,
            });
        }
    }

    /// Whether `receiver` lacks the head `rank`, and has no excuse for not getting it from `holder`.
    fn is_owed(&self, holder: NodeId, receiver: NodeId, publisher: NodeId, rank: Rank) -> bool {
        if self.node(receiver).store.rank(publisher).map(order) >= Some(order(rank)) {
            return false;
        }

        let is_fit = |node: NodeId| {
            let state = self.node(node);
            let is_acceptable = self.is_member(&self.admission(node), publisher);
            is_acceptable && !state.is_suspect && state.kbit == self.scenario.links.kbit
        };
        let is_linked = self.node(holder).connections.contains(&receiver)
            && !self.is_cut(holder, receiver)
            && !self.is_cut(receiver, holder);
        is_fit(holder) && is_fit(receiver) && is_linked
    }
}

/// Whether the links are good, and the interval and the quotas are those of a real node.
fn promises_delivery(scenario: &Scenario) -> bool {
    // A dripping source keeps its turn for a minute or two. Such a scenario states its own limit.
    let drips = scenario
        .hostile
        .iter()
        .any(|hostile| hostile.mode == Mode::BesiegeAtRandom);
    !drips
        && scenario.links.broken == 0
        && scenario.links.refused == 0
        && scenario.intake_bytes_per_day.is_none()
        && scenario.reconcile_every_s * 1_000 <= RECONCILE_EVERY_MS
}
