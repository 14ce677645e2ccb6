//! Tracks convergence by counting the nodes that have each publisher's newest catalog.

use kreisnetz_catalog::Rank;

use super::cast::NodeId;
use super::clock::Micros;
use super::invariants::order;

/// Convergence state of the honest nodes.
#[derive(Debug)]
pub(crate) struct Convergence {
    newest: Vec<Option<Rank>>,
    holders: Vec<usize>,
    nodes: usize,
    behind: usize,
    since: Option<Micros>,
    /// Time of the last disturbance, such as a publication or a node restart.
    disturbed: Micros,
    /// The last delivery before convergence, as `(publisher, receiver)`.
    last: Option<(NodeId, NodeId)>,
}

impl Convergence {
    /// Creates a tracker that checks whether the catalogs of the first `counted` publishers have
    /// reached all `honest` nodes.
    ///
    /// `initial_state` lists the heads that all nodes start with. It may be empty.
    pub(crate) fn new(
        publishers: usize,
        counted: usize,
        honest: usize,
        initial_state: &[Rank],
    ) -> Self {
        let newest: Vec<Option<Rank>> = (0..publishers)
            .map(|number| initial_state.get(number).copied())
            .collect();
        let holders = newest
            .iter()
            .map(|newest| if newest.is_some() { honest } else { 0 })
            .collect();
        let behind = counted - initial_state.len();

        Self {
            newest,
            holders,
            nodes: honest,
            behind,
            since: (behind == 0).then_some(0),
            disturbed: 0,
            last: None,
        }
    }

    /// Records that a publisher has signed a head. The version is ignored if a
    /// higher-ranked one exists.
    pub(crate) fn signed(&mut self, publisher: NodeId, rank: Rank) {
        let index = publisher.index();
        if self.newest[index].map(order) >= Some(order(rank)) {
            return;
        }
        if self.newest[index].is_some() && self.holders[index] == self.nodes {
            self.behind += 1;
        }
        self.newest[index] = Some(rank);
        self.holders[index] = 0;
        self.since = None;
    }

    /// Records that an honest node stored a new catalog.
    pub(crate) fn stored(&mut self, node: NodeId, publisher: NodeId, rank: Rank, now: Micros) {
        let index = publisher.index();
        if self.newest[index] != Some(rank) {
            return;
        }
        self.holders[index] += 1;
        if self.holders[index] == self.nodes {
            self.behind -= 1;
            self.last = Some((publisher, node));
            self.since = (self.behind == 0).then_some(now);
        }
    }

    /// Records that an honest node no longer has this head.
    pub(crate) fn lost(&mut self, publisher: NodeId, rank: Rank) {
        let index = publisher.index();
        if self.newest[index] != Some(rank) {
            return;
        }
        if self.holders[index] == self.nodes {
            self.behind += 1;
            self.since = None;
        }
        self.holders[index] -= 1;
    }

    /// Records a disturbance: a publication, or a link or node coming back up.
    pub(crate) fn disturbed(&mut self, now: Micros) {
        self.disturbed = self.disturbed.max(now);
    }

    /// Returns the number of catalogs that have not reached all nodes.
    pub(crate) const fn behind(&self) -> usize {
        self.behind
    }

    /// Returns a publisher whose newest catalog has not reached all nodes, and that catalog's rank.
    pub(crate) fn first_behind(&self) -> Option<(NodeId, Rank)> {
        let behind = (0..self.newest.len())
            .find(|index| self.newest[*index].is_some() && self.holders[*index] != self.nodes)?;
        Some((NodeId::of(behind), self.newest[behind]?))
    }

    /// Returns the last delivery before convergence, as `(publisher, receiver)`.
    pub(crate) const fn last(&self) -> Option<(NodeId, NodeId)> {
        self.last
    }

    /// Returns the time from the last disturbance to convergence, or `None` if the nodes have not
    /// converged.
    pub(crate) fn took(&self) -> Option<Micros> {
        self.since.map(|since| since.saturating_sub(self.disturbed))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const UELZEN: NodeId = NodeId(0);

    #[test]
    fn converges_once_all_nodes_have_the_catalog() {
        let rank = |seq| Rank::from((1, seq, kreisnetz_identity::Digest::default()));
        let mut convergence = Convergence::new(1, 1, 2, &[rank(1)]);
        assert_eq!(convergence.took(), Some(0));
        convergence.signed(UELZEN, rank(2));
        convergence.disturbed(100);
        convergence.stored(UELZEN, UELZEN, rank(2), 100);
        assert_eq!((convergence.took(), convergence.behind()), (None, 1));
        convergence.stored(UELZEN, UELZEN, rank(1), 150);
        convergence.stored(UELZEN, UELZEN, rank(2), 170);
        assert_eq!((convergence.took(), convergence.behind()), (Some(70), 0));
    }
}
