//! Compares a run with its honest twin, a control run without hostile behaviour. The honest nodes
//! must end with the same catalogs in both.

use super::cast::NodeId;
use super::signed_catalog::SignedCatalog;
use super::world::World;

/// A catalog that differs between the runs with and without attackers.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) struct Difference {
    pub(crate) node: NodeId,
    pub(crate) publisher: NodeId,
}

/// Compares the final catalogs of the honest nodes in both runs, and returns the first difference.
pub(crate) fn difference(hostile: &World, honest: &World) -> Option<Difference> {
    let pairs = hostile
        .honest()
        .flat_map(|node| hostile.cast.all().map(move |publisher| (node, publisher)));
    let differs = |(node, publisher): &(NodeId, NodeId)| {
        let ours = held(hostile, *node, *publisher);
        let theirs = held(honest, *node, *publisher);
        match (ours, theirs) {
            (Some(ours), Some(theirs)) if contradicts(hostile, *publisher) => {
                !undisputed_leaves_match(ours, theirs)
            }
            (ours, theirs) => ours.map(SignedCatalog::seen) != theirs.map(SignedCatalog::seen),
        }
    };

    pairs
        .into_iter()
        .find(differs)
        .map(|(node, publisher)| Difference { node, publisher })
}

/// Returns whether the scenario makes `publisher` sign conflicting heads.
fn contradicts(world: &World, publisher: NodeId) -> bool {
    let name = world.cast.name(publisher);
    world
        .scenario
        .hostile
        .iter()
        .any(|hostile| hostile.node == name && hostile.mode.equivocates())
}

/// Whether `honest` contains every leaf of `ours`. Leaves changed after `honest` was signed are
/// ignored.
fn undisputed_leaves_match(ours: &SignedCatalog, honest: &SignedCatalog) -> bool {
    ours.leaves
        .iter()
        .filter(|leaf| leaf.rev() <= honest.head.seq)
        .all(|leaf| honest.leaves.binary_search(leaf).is_ok())
}

fn held(world: &World, node: NodeId, publisher: NodeId) -> Option<&SignedCatalog> {
    world.node(node).store.catalog(publisher).map(AsRef::as_ref)
}
