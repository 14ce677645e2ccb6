//! Simulates a recall. The entry's adopters query its publisher in every round.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_identity::PublisherId;

use super::World;
use crate::sim::cast::NodeId;
use crate::sim::clock::{Micros, SECOND};
use crate::sim::event::Event;
use crate::sim::recall::Recall;

/// Sentinel publication number that tells a node to publish the scenario's recall.
pub(super) const RECALL: u64 = u64::MAX;
/// Margin in seconds by which an adopter's downtime is extended at each end. This ensures that the
/// adopter misses the recall.
const LATE_S: u64 = 20;
/// A downtime longer than any run.
const FOREVER: Micros = 1_000_000 * SECOND;

impl World {
    /// Schedules the scenario's recall.
    pub(super) fn plan_recall(&mut self) {
        let Some(plan) = self.scenario.recall.clone() else {
            return;
        };
        let Some(publisher) = self.cast.by_name(&plan.node) else {
            return;
        };

        let adopters: BTreeSet<NodeId> = plan
            .adopters
            .iter()
            .filter_map(|name| self.cast.by_name(name))
            .collect();
        self.recall = Some(Recall::new(publisher, adopters));
        self.plan(plan.at_s * SECOND, Event::Recall { node: publisher });

        let gone = plan.at_s + plan.away_after_s.unwrap_or_default();
        let late: Vec<NodeId> = plan
            .late
            .iter()
            .filter_map(|name| self.cast.by_name(name))
            .collect();
        for node in late {
            let stops = plan.at_s.saturating_sub(LATE_S);
            self.plan(
                stops * SECOND,
                Event::Stop {
                    node,
                    away: (gone + LATE_S - stops) * SECOND,
                    crash: false,
                },
            );
        }

        if let Some(after) = plan.away_after_s {
            self.plan(
                (plan.at_s + after) * SECOND,
                Event::Stop {
                    node: publisher,
                    away: FOREVER,
                    crash: false,
                },
            );
        }
    }

    pub(super) fn recall(&mut self, node: NodeId) {
        self.publish(node, RECALL, false);
    }

    /// Returns the publisher of the recalled entry and its node, if `node` has adopted the entry.
    pub(super) fn followed_by(&self, node: NodeId) -> BTreeMap<PublisherId, BTreeSet<NodeId>> {
        let mut followed = BTreeMap::new();
        if let Some(recall) = &self.recall
            && recall.adopters.contains(&node)
        {
            let publisher = self.cast.publisher(recall.publisher);
            followed.insert(publisher, BTreeSet::from([recall.publisher]));
        }
        followed
    }

    pub(super) fn recall_signed(&mut self, seq: u64) {
        if let Some(recall) = self.recall.as_mut() {
            recall.signed = Some((self.now, seq));
        }
    }

    /// Records that node `from` queried node `to`, provided that `to` is honest and has the recall.
    pub(super) fn record_query(&mut self, from: NodeId, to: NodeId) {
        let now = self.now;
        let Some(recall) = &self.recall else { return };
        let Some((_, recalled_seq)) = recall.signed else {
            return;
        };

        let held = self.node(to).store.rank(recall.publisher);
        let holds = held.is_some_and(|rank| rank.seq >= recalled_seq);
        if holds
            && !self.node(to).is_suspect
            && let Some(recall) = self.recall.as_mut()
        {
            recall.queried(from, now);
        }
    }
}
