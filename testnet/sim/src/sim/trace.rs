//! A running digest of all events, for checking that two runs are identical.

use std::collections::VecDeque;

use kreisnetz_identity::Digest;

use super::cast::NodeId;
use super::clock::Micros;

/// Number of recent steps reported on failure.
const LAST: usize = 12;

#[derive(Clone, Copy, Debug)]
pub(crate) struct TracedEvent {
    pub(crate) at: Micros,
    pub(crate) node: NodeId,
    pub(crate) what: &'static str,
    /// Event-specific detail, such as a peer, a length or a digest prefix.
    pub(crate) detail: u64,
}

/// A record of a simulation run: a digest of all steps, their number and the most recent ones.
#[derive(Debug, Default)]
pub(crate) struct Trace {
    digest: Digest,
    steps: u64,
    last: VecDeque<TracedEvent>,
}

impl Trace {
    pub(crate) fn add(&mut self, step: TracedEvent) {
        let numbers = [step.at, u64::from(step.node.0), step.detail];
        let [at, node, detail] = numbers.map(u64::to_be_bytes);
        self.digest = Digest::of_parts(&[
            self.digest.as_bytes(),
            &at,
            &node,
            &detail,
            step.what.as_bytes(),
        ]);
        self.steps += 1;
        if self.last.len() == LAST {
            self.last.pop_front();
        }
        self.last.push_back(step);
    }

    pub(crate) const fn digest(&self) -> Digest {
        self.digest
    }

    pub(crate) const fn steps(&self) -> u64 {
        self.steps
    }

    pub(crate) fn last(&self) -> impl Iterator<Item = &TracedEvent> {
        self.last.iter()
    }
}
