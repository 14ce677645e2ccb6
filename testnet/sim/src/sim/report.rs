//! Statistics of a run.

use std::collections::BTreeMap;

use kreisnetz_catalog::Head;
use kreisnetz_identity::{PublisherId, Verified};
use serde::Serialize;

use super::cast::NodeId;
use super::clock::SECOND;
use super::propagation::Percentiles;
use super::traffic::Sums;
use super::world::World;

/// Size of an `Arc`'s two reference counts.
const SHARED: usize = 16;

#[derive(Clone, Debug, Serialize)]
pub(crate) struct Report {
    pub(crate) scenario: String,
    pub(crate) seed: u64,
    pub(crate) publishers: usize,
    pub(crate) entries_total: usize,
    /// Simulated size of each entry in bytes.
    pub(crate) entry_bytes: u64,
    pub(crate) virtual_s: u64,
    /// Seconds from the last disturbance until all nodes had the same catalogs.
    pub(crate) converged_s: Option<f64>,
    pub(crate) heads: Percentiles,
    pub(crate) entries: Percentiles,
    /// Average traffic sent per node.
    pub(crate) sent_per_node: Sums,
    pub(crate) received_per_node: Sums,
    pub(crate) messages: u64,
    /// Average gossip rate per node in kbit/s, sent plus received.
    pub(crate) gossip_kbit: f64,
    /// Estimated memory that a real node would need for its frontier, in bytes per publisher.
    pub(crate) frontier_bytes: usize,
    pub(crate) offences: BTreeMap<&'static str, u64>,
    pub(crate) cut_off: Vec<String>,
    /// Longest time, in seconds, that a county behind a firewall had fewer than three connections.
    pub(crate) lonely_s: f64,
    /// Number of inbound connections that were closed to make room for another peer.
    pub(crate) gave_way: u64,
    /// Named counters about membership, the charter and files. Empty unless the scenario simulates
    /// vouching.
    pub(crate) figures: BTreeMap<&'static str, u64>,
    /// Number of restarts from a snapshot.
    pub(crate) restored: u64,
    /// Number of heads that counties signed to merge a fork.
    pub(crate) merges: u64,
    /// Number of times that a county fetched a fork of its own catalog.
    pub(crate) losers_pulled: u64,
    /// Number of changes that a merge discarded. Counts only those whose author was notified of the
    /// loss.
    pub(crate) drafts: usize,
    /// Number of forged catalogs that honest nodes stored.
    pub(crate) forgeries_stored: u64,
    /// Number of times an honest node hit its daily download limit for a publisher.
    pub(crate) intakes_used_up: u64,
    pub(crate) unpublished: u64,
    pub(crate) steps: u64,
    pub(crate) state: String,
    pub(crate) trace: String,
}

impl Report {
    /// Summarizes a finished run.
    pub(crate) fn of(world: &World) -> Self {
        let (sent, received) = sums(world);
        let nodes = world.nodes.len() as u64;
        let gossip = (sent.gossip.bytes + received.gossip.bytes) / nodes;
        let converged_s = if world.scenario.is_scripted() {
            None
        } else {
            world
                .convergence
                .took()
                .map(|took| took as f64 / SECOND as f64)
        };

        Self {
            scenario: world.scenario.name.clone(),
            seed: world.seed,
            publishers: world.scenario.publishers,
            entries_total: world.scenario.publishers * world.scenario.entries,
            entry_bytes: world.scenario.entry_bytes,
            virtual_s: world.now / SECOND,
            converged_s,
            heads: world.propagation.heads(),
            entries: world.propagation.entries(),
            sent_per_node: sent.per(nodes),
            received_per_node: received.per(nodes),
            messages: sent.messages(),
            gossip_kbit: gossip as f64 * 8.0 / 1_000.0 / (world.now / SECOND).max(1) as f64,
            frontier_bytes: frontier_bytes(world),
            offences: world.offences.clone(),
            cut_off: cut_off(world),
            lonely_s: world
                .connectivity
                .longest
                .map_or(0.0, |(time, _)| time as f64 / SECOND as f64),
            gave_way: world.connectivity.gave_way,
            figures: world.figures.clone(),
            restored: world.counts.restored,
            merges: world.counts.merges,
            losers_pulled: world.counts.losers_pulled,
            drafts: world.acknowledged.reported_count(),
            forgeries_stored: world.counts.forgeries_stored,
            intakes_used_up: world.counts.intakes_used_up,
            unpublished: world.unpublished,
            steps: world.trace.steps(),
            state: world.state().to_string(),
            trace: world.trace.digest().to_string(),
        }
    }
}

fn sums(world: &World) -> (Sums, Sums) {
    let mut sent = Sums::default();
    let mut received = Sums::default();
    for node in &world.nodes {
        sent.join(&node.traffic.sent);
        received.join(&node.traffic.received);
    }
    (sent, received)
}

/// Estimates a real node's memory per head, in bytes, from the heads that one honest node has
/// stored. It assumes a B-tree that is two-thirds full.
fn frontier_bytes(world: &World) -> usize {
    let Some(node) = world.honest().next() else {
        return 0;
    };

    let store = &world.node(node).store;
    let catalogs = world
        .cast
        .all()
        .filter_map(|publisher| store.catalog(publisher));
    // The decoded head has its own copy of the delegation.
    let sizes: Vec<usize> = catalogs
        .map(|held| held.head.bytes().len() + held.head.delegation.bytes().len())
        .collect();

    let slot = size_of::<PublisherId>() + size_of::<Verified<Head>>() + 32;
    sizes.iter().sum::<usize>() / sizes.len().max(1) + 3 * SHARED + slot * 3 / 2
}

fn cut_off(world: &World) -> Vec<String> {
    let mut nodes: Vec<_> = world
        .honest()
        .flat_map(|node| world.node(node).reputation.cut_off().map(NodeId::node))
        .collect();
    nodes.sort_unstable();
    nodes.dedup();
    nodes
        .into_iter()
        .map(|node| world.cast.name(node).to_owned())
        .collect()
}
