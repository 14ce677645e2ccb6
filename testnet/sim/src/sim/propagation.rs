//! Measures how long a publication takes to reach each node. Records both when the head arrives and
//! when the catalog is stored.

use std::collections::BTreeMap;

use super::cast::NodeId;
use super::clock::{MILLISECOND, Micros};

/// Publication times and per-node latency samples.
#[derive(Debug, Default)]
pub(crate) struct Propagation {
    published: BTreeMap<(NodeId, u64), Micros>,
    heads: Vec<u32>,
    entries: Vec<u32>,
}

/// Latency percentiles in milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, serde::Serialize)]
pub(crate) struct Percentiles {
    pub(crate) samples: usize,
    pub(crate) p50_ms: f64,
    pub(crate) p99_ms: f64,
}

impl Propagation {
    /// Starts measuring a publication.
    pub(crate) fn published(&mut self, publisher: NodeId, seq: u64, now: Micros) {
        self.published.insert((publisher, seq), now);
    }

    pub(crate) fn head_received(&mut self, publisher: NodeId, seq: u64, now: Micros) {
        if let Some(at) = self.published.get(&(publisher, seq)) {
            self.heads.push(waited(now - at));
        }
    }

    /// Records that a node has updated a catalog from version `before` to `seq`.
    pub(crate) fn stored(&mut self, publisher: NodeId, before: u64, seq: u64, now: Micros) {
        if seq <= before {
            return;
        }
        let received = self
            .published
            .range((publisher, before + 1)..=(publisher, seq));
        self.entries
            .extend(received.map(|(_, at)| waited(now - at)));
    }

    pub(crate) fn heads(&self) -> Percentiles {
        Percentiles::of(&self.heads)
    }

    pub(crate) fn entries(&self) -> Percentiles {
        Percentiles::of(&self.entries)
    }
}

impl Percentiles {
    fn of(samples: &[u32]) -> Self {
        let mut sorted = samples.to_vec();
        sorted.sort_unstable();
        let at = |percent: usize| {
            sorted
                .get((sorted.len() * percent / 100).min(sorted.len().saturating_sub(1)))
                .copied()
                .unwrap_or_default()
        };
        let millis = |micros: u32| f64::from(micros) / MILLISECOND as f64;
        Self {
            samples: sorted.len(),
            p50_ms: millis(at(50)),
            p99_ms: millis(at(99)),
        }
    }
}

/// Converts a duration in microseconds to `u32`, saturating at about 71 minutes.
fn waited(micros: Micros) -> u32 {
    u32::try_from(micros).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    const UELZEN: NodeId = NodeId(0);

    #[test]
    fn measures_delivery_time_of_every_published_version() {
        let mut propagation = Propagation::default();
        propagation.published(UELZEN, 2, 0);
        propagation.published(UELZEN, 3, 1_000_000);
        propagation.stored(UELZEN, 1, 3, 2_000_000);
        assert_eq!(
            propagation.entries(),
            Percentiles {
                samples: 2,
                p50_ms: 2_000.0,
                p99_ms: 2_000.0
            }
        );
    }
}
