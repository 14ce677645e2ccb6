//! Records when each node stored each change, and derives the latencies. No I/O.
//!
//! All times are Unix milliseconds, which are comparable because the nodes share one clock.

use std::cmp::Reverse;
use std::collections::BTreeSet;

/// A head that a node holds.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) struct StoredHead {
    pub(super) seq: u64,
    pub(super) stored_ms: u64,
}

/// Returns when the node that holds `heads` stored the change `seq`.
pub(super) fn arrival_ms(heads: &[StoredHead], seq: u64) -> Option<u64> {
    // A node may skip to a later head, which also contains the change.
    let containing = heads.iter().filter(|head| head.seq >= seq);
    containing.map(|head| head.stored_ms).min()
}

/// A change that has reached a node other than its author.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) struct Arrival {
    pub(super) author: usize,
    pub(super) seq: u64,
    pub(super) node: usize,
    pub(super) latency_ms: u64,
}

#[derive(Debug)]
struct Change {
    author: usize,
    seq: u64,
    /// When each node stored this or a later head. The author's time is when the change was made.
    stored_ms: Vec<Option<u64>>,
}

/// A period in which a node had no path to the others.
#[derive(Debug)]
struct Interruption {
    node: usize,
    from_ms: u64,
    until_ms: u64,
}

/// The changes and interruptions of a run.
#[derive(Debug)]
pub(super) struct Ledger {
    nodes: usize,
    changes: Vec<Change>,
    /// In chronological order. They do not overlap.
    interruptions: Vec<Interruption>,
}

impl Ledger {
    pub(super) fn new(nodes: usize) -> Self {
        Self {
            nodes,
            changes: Vec::new(),
            interruptions: Vec::new(),
        }
    }

    pub(super) fn add_change(&mut self, author: usize, seq: u64) {
        self.changes.push(Change {
            author,
            seq,
            stored_ms: vec![None; self.nodes],
        });
    }

    /// Records that `node` has lost its connections.
    pub(super) fn interrupt(&mut self, node: usize, now_ms: u64) {
        self.interruptions.push(Interruption {
            node,
            from_ms: now_ms,
            until_ms: now_ms,
        });
    }

    /// Extends the latest interruption until `now_ms`.
    pub(super) fn resume(&mut self, now_ms: u64) {
        if let Some(interruption) = self.interruptions.last_mut() {
            interruption.until_ms = now_ms;
        }
    }

    /// Records the heads of `author` that `node` holds.
    pub(super) fn observe(&mut self, node: usize, author: usize, heads: &[StoredHead]) {
        for change in &mut self.changes {
            if change.author == author && change.stored_ms[node].is_none() {
                change.stored_ms[node] = arrival_ms(heads, change.seq);
            }
        }
    }

    pub(super) fn change_count(&self) -> usize {
        self.changes.len()
    }

    /// Returns the authors of the changes that have not been observed at `node`.
    pub(super) fn awaited_authors(&self, node: usize) -> BTreeSet<usize> {
        self.changes
            .iter()
            .filter(|change| change.stored_ms[node].is_none())
            .map(|change| change.author)
            .collect()
    }

    /// Returns how many changes of `author` have not been observed at every node.
    pub(super) fn open_changes(&self, author: usize) -> usize {
        self.changes
            .iter()
            .filter(|change| change.author == author && change.stored_ms.contains(&None))
            .count()
    }

    /// Returns all observed arrivals, the slowest first.
    pub(super) fn arrivals(&self) -> Vec<Arrival> {
        let mut arrivals = Vec::new();
        for change in &self.changes {
            for node in (0..self.nodes).filter(|node| *node != change.author) {
                if let Some(latency_ms) = self.latency_ms(change, node) {
                    arrivals.push(Arrival {
                        author: change.author,
                        seq: change.seq,
                        node,
                        latency_ms,
                    });
                }
            }
        }
        arrivals.sort_by_key(|arrival| Reverse(arrival.latency_ms));
        arrivals
    }

    /// Returns the longest time for which `node` lacked `change` while it had a path to the author.
    ///
    /// The clock restarts after an interruption of either node. The time before it counts too,
    /// because a restart would otherwise excuse a change that was already late.
    fn latency_ms(&self, change: &Change, node: usize) -> Option<u64> {
        let stored_ms = change.stored_ms[node]?;
        let mut since_ms = change.stored_ms[change.author]?;
        let mut longest_ms: u64 = 0;

        for interruption in &self.interruptions {
            let is_on_path = interruption.node == node || interruption.node == change.author;
            let overlaps = interruption.until_ms >= since_ms && interruption.from_ms <= stored_ms;
            if is_on_path && overlaps {
                longest_ms = longest_ms.max(interruption.from_ms.saturating_sub(since_ms));
                since_ms = interruption.until_ms;
            }
        }
        Some(longest_ms.max(stored_ms.saturating_sub(since_ms)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const AUTHOR: usize = 4;
    const READER: usize = 9;

    fn head(seq: u64, stored_ms: u64) -> StoredHead {
        StoredHead { seq, stored_ms }
    }

    /// Returns the latency of a change that was made at 100 and stored at 200, if `node` was
    /// interrupted in the given period.
    fn latency(node: usize, from_ms: u64, until_ms: u64) -> u64 {
        let mut ledger = Ledger::new(10);
        ledger.add_change(AUTHOR, 2);
        ledger.interrupt(node, from_ms);
        ledger.resume(until_ms);
        ledger.observe(AUTHOR, AUTHOR, &[head(2, 100)]);
        ledger.observe(READER, AUTHOR, &[head(2, 200)]);
        ledger.arrivals()[0].latency_ms
    }

    #[test]
    fn clock_restarts_when_the_path_is_back() {
        assert_eq!(latency(READER, 50, 170), 30);
        assert_eq!(latency(AUTHOR, 110, 170), 30);
    }

    #[test]
    fn unrelated_interruptions_do_not_count() {
        assert_eq!(latency(0, 50, 170), 100);
        assert_eq!(latency(READER, 10, 90), 100);
        assert_eq!(latency(READER, 210, 290), 100);
    }

    #[test]
    fn interruption_does_not_excuse_earlier_delay() {
        assert_eq!(latency(READER, 180, 195), 80);
        assert_eq!(latency(AUTHOR, 180, 250), 80);
    }

    #[test]
    fn later_head_delivers_earlier_changes() {
        let mut ledger = Ledger::new(10);
        for seq in 2..=4 {
            ledger.add_change(AUTHOR, seq);
        }
        ledger.observe(AUTHOR, AUTHOR, &[head(4, 40), head(3, 30), head(2, 20)]);
        ledger.observe(READER, AUTHOR, &[head(3, 35), head(1, 5)]);

        let arrivals = ledger.arrivals();
        let latencies: Vec<u64> = arrivals.iter().map(|arrival| arrival.latency_ms).collect();
        assert_eq!(latencies, [15, 5]);
        assert_eq!(ledger.awaited_authors(READER), BTreeSet::from([AUTHOR]));
        assert!(ledger.awaited_authors(AUTHOR).is_empty());
    }
}
