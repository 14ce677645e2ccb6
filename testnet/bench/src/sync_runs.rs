//! What is measured when two kreisnetz nodes sync.

use std::time::Duration;

use kreisnetz_net::handle::NetworkStatus;
use kreisnetz_net::traffic::TrafficStats;

use crate::baseline::Baseline;
use crate::metering::Cost;

/// Results of one run between two kreisnetz nodes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Outcome {
    pub(crate) first: Cost,
    pub(crate) first_traffic: Pair,
    /// Cost of syncing one change. Taken from the sample with the median duration.
    pub(crate) change: Cost,
    pub(crate) change_traffic: Pair,
    /// Median time from storing a change until it shows up in search results.
    pub(crate) found: Duration,
}

/// Stream and gossip traffic between the two nodes during an interval.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Pair {
    /// Number of streams opened by the pulling node.
    pub(crate) asked: u64,
    /// Payload bytes sent and received on streams.
    pub(crate) stream_bytes: u64,
    /// Bytes of gossip payload received by the node that pulls the catalog.
    pub(crate) gossip_bytes: u64,
}

impl Pair {
    /// Returns the receiving node's traffic between two snapshots. That node is at index 1 in both
    /// arrays.
    pub(crate) fn between(before: &[NetworkStatus; 2], after: &[NetworkStatus; 2]) -> Self {
        let of =
            |read: fn(&TrafficStats) -> u64| read(&after[1].traffic) - read(&before[1].traffic);
        Self {
            asked: of(|traffic| traffic.asked),
            stream_bytes: of(|traffic| traffic.stream_in + traffic.stream_out),
            gossip_bytes: of(|traffic| traffic.gossip_in),
        }
    }
}

/// Results of all kreisnetz runs for one size.
#[derive(Clone, Debug, Default)]
pub(crate) struct Runs {
    /// Results of the runs with indexing enabled.
    pub(crate) indexed: Vec<Outcome>,
    /// Results of the runs with indexing paused. `unindexed[i]` was run directly after
    /// `indexed[i]`.
    pub(crate) unindexed: Vec<Outcome>,
    /// Baseline throughput of redb and SHA-256, measured just before each run.
    pub(crate) baselines: Vec<Baseline>,
}
