//! Network partitions that drop traffic silently, like a firewall.

use super::cast::NodeId;
use super::scenario::{Direction, Partition};

/// A partition that isolates the nodes with an index below `border`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Cut {
    border: NodeId,
    direction: Direction,
    active: bool,
}

impl Cut {
    pub(crate) fn new(partition: &Partition, nodes: usize) -> Self {
        let border = NodeId::of(nodes * partition.share as usize / 1_000);
        Self {
            border,
            direction: partition.direction,
            active: false,
        }
    }

    pub(crate) const fn set_active(&mut self, active: bool) {
        self.active = active;
    }

    /// Returns whether traffic from `from` to `to` is dropped.
    pub(crate) fn stops(&self, from: NodeId, to: NodeId) -> bool {
        let is_from_inside = from < self.border;
        let is_to_inside = to < self.border;
        if !self.active || is_from_inside == is_to_inside {
            return false;
        }

        match self.direction {
            Direction::Both => true,
            Direction::Inward => is_to_inside,
            Direction::Outward => is_from_inside,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const UELZEN: NodeId = NodeId(0);
    const COESFELD: NodeId = NodeId(2);

    #[test]
    fn one_way_partition_blocks_only_one_direction() {
        let partition = Partition {
            from_s: 0,
            until_s: 1,
            share: 500,
            direction: Direction::Inward,
            noticed_s: 60,
        };
        let mut cut = Cut::new(&partition, 4);
        assert!(!cut.stops(COESFELD, UELZEN), "not yet");
        cut.set_active(true);
        assert!(cut.stops(COESFELD, UELZEN) && !cut.stops(UELZEN, COESFELD));
    }
}
