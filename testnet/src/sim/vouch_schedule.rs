//! Decides which county vouches for which.

use std::collections::{BTreeMap, BTreeSet};

use super::cast::{Cast, NodeId};
use super::rng::SimRng;

/// Number of vouchers that a county needs. Deliberately independent of the real constant.
pub(crate) const VOUCHERS: usize = 3;
pub(crate) const LAENDER: usize = 2;
/// Maximum number of vouchers of a county in a [`grown`] network.
const GROWN_VOUCHERS_MAX: u64 = 5;
/// Maximum number of vouches per author in a [`grown`] network.
const GROWN_GIVEN_MAX: usize = 16;

/// Tracks the day on which each newcomer arrives, and who has vouched for it so far.
#[derive(Debug)]
pub(crate) struct VouchSchedule {
    arrivals: Vec<(u64, NodeId)>,
    given: BTreeMap<NodeId, BTreeSet<NodeId>>,
}

/// A member that may vouch today.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Author {
    pub(crate) node: NodeId,
    /// Number of vouches that the member can still give.
    pub(crate) left: usize,
}

impl VouchSchedule {
    /// Spreads the arrivals of `newcomers` evenly over `over_days`, in order.
    pub(crate) fn new(newcomers: &[NodeId], over_days: u64) -> Self {
        let of = newcomers.len().max(1) as u64;
        let arrivals = (0..)
            .zip(newcomers)
            .map(|(index, node): (u64, _)| (index * over_days / of, *node))
            .collect();
        Self {
            arrivals,
            given: BTreeMap::new(),
        }
    }

    /// Returns the vouches that are given on `day`, as `(author, newcomer)` pairs.
    pub(crate) fn of_day(
        &mut self,
        cast: &Cast,
        day: u64,
        authors: &mut [Author],
    ) -> Vec<(NodeId, NodeId)> {
        let mut matches = Vec::new();
        for (_, newcomer) in self.arrivals.iter().filter(|(arrival, _)| *arrival <= day) {
            let given = self.given.entry(*newcomer).or_default();
            for author in authors.iter_mut() {
                if author.left > 0
                    && author.node != *newcomer
                    && is_useful(cast, given, author.node)
                {
                    author.left -= 1;
                    given.insert(author.node);
                    matches.push((author.node, *newcomer));
                }
            }
        }
        matches
    }
}

/// Returns whether a vouch from `author` brings a newcomer closer to admission.
fn is_useful(cast: &Cast, given: &BTreeSet<NodeId>, author: NodeId) -> bool {
    let laender: BTreeSet<_> = given.iter().map(|node| cast.land(*node)).collect();
    let is_last = given.len() + 1 == VOUCHERS;
    let is_of_one_land_too_many =
        is_last && laender.len() < LAENDER && laender.contains(&cast.land(author));
    given.len() < VOUCHERS && !given.contains(&author) && !is_of_one_land_too_many
}

/// Generates the vouch graph of an established network. Returns, for each county, the counties that
/// it vouches for.
pub(crate) fn grown(cast: &Cast, founders: usize, rng: &mut SimRng) -> Vec<Vec<NodeId>> {
    let all: Vec<NodeId> = cast.initial().collect();
    let (founders, others) = all.split_at(founders.min(all.len()));
    let (mut authors, mut given) = (founders.to_vec(), vec![Vec::new(); all.len()]);
    for newcomer in rng.draw(others, others.len()) {
        authors.retain(|author| given[author.index()].len() < GROWN_GIVEN_MAX);
        let wanted = rng.between((VOUCHERS as u64, GROWN_VOUCHERS_MAX)) as usize;
        let mut vouchers = BTreeSet::new();
        for author in rng.draw(&authors, authors.len()) {
            if (VOUCHERS..wanted).contains(&vouchers.len()) || is_useful(cast, &vouchers, author) {
                vouchers.insert(author);
                given[author.index()].push(newcomer);
            }
            if vouchers.len() == wanted {
                break;
            }
        }
        authors.push(newcomer);
    }
    given
}
