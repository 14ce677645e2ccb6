//! Measures how long a recall takes to reach the entry's adopters.

use std::collections::{BTreeMap, BTreeSet};

use super::cast::NodeId;
use super::clock::Micros;

/// Progress of the scenario's recall.
#[derive(Clone, Debug)]
pub(crate) struct Recall {
    pub(crate) publisher: NodeId,
    pub(crate) adopters: BTreeSet<NodeId>,
    /// Signing time and sequence number of the recall, once it is signed.
    pub(crate) signed: Option<(Micros, u64)>,
    queried: BTreeMap<NodeId, Micros>,
    had: BTreeMap<NodeId, Micros>,
}

/// An adopter that did not receive the recall in time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Late {
    pub(crate) adopter: NodeId,
    /// The delay, or `None` if the recall never arrived.
    pub(crate) after: Option<Micros>,
}

impl Recall {
    pub(crate) const fn new(publisher: NodeId, adopters: BTreeSet<NodeId>) -> Self {
        Self {
            publisher,
            adopters,
            signed: None,
            queried: BTreeMap::new(),
            had: BTreeMap::new(),
        }
    }

    /// Records that an adopter queried an honest node that has the recall.
    pub(crate) fn queried(&mut self, adopter: NodeId, now: Micros) {
        self.queried.entry(adopter).or_insert(now);
    }

    /// Records that `node` has stored version `seq` of the catalog that contains the recall.
    pub(crate) fn stored(&mut self, node: NodeId, seq: u64, now: Micros) {
        if self.adopters.contains(&node) && self.signed.is_some_and(|(_, recalled)| seq >= recalled)
        {
            self.had.entry(node).or_insert(now);
        }
    }

    /// Returns whether an adopter has received the recall.
    #[cfg(test)]
    pub(crate) fn has(&self, node: NodeId) -> bool {
        self.had.contains_key(&node)
    }

    /// Returns the number of adopters that have received the recall.
    pub(crate) fn reached(&self) -> usize {
        self.had.len()
    }

    /// Returns the first adopter that did not receive the recall within the time limit `at_most`.
    ///
    /// Time is measured from the signing of the recall. If `since_query` is set, it is instead
    /// measured from the adopter's first query to an honest node that has the recall. Adopters
    /// without such a query are then skipped.
    pub(crate) fn late(&self, at_most: Micros, since_query: bool) -> Option<Late> {
        let (signed, _) = self.signed?;
        for &adopter in &self.adopters {
            let begun = if since_query {
                self.queried.get(&adopter).copied()
            } else {
                Some(signed)
            };
            let Some(begun) = begun else { continue };

            let after = self.had.get(&adopter).map(|had| had.saturating_sub(begun));
            if after.is_none_or(|after| after > at_most) {
                return Some(Late { adopter, after });
            }
        }
        None
    }
}
