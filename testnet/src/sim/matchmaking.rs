//! Decides which county vouches for which.

use std::collections::{BTreeMap, BTreeSet};

use super::cast::{Cast, NodeId};
use super::dice::Dice;

/// Vouchers that a county needs, and Länder that they come from (docs/protocol.md, "Members");
/// said here again, so that a weaker rule is found.
pub(crate) const VOUCHERS: usize = 3;
pub(crate) const LAENDER: usize = 2;
/// Maximum number of vouchers of a county in a [`grown`] network.
const GROWN_VOUCHERS_MAX: u64 = 5;
/// Maximum number of vouches of an author in a [`grown`] network.
const GROWN_GIVEN_MAX: usize = 16;

/// Who turns up when, and who was vouched for by whom.
#[derive(Debug)]
pub(crate) struct Matchmaking {
    arrivals: Vec<(u64, NodeId)>,
    given: BTreeMap<NodeId, BTreeSet<NodeId>>,
}

/// A member that may vouch today.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Author {
    pub(crate) node: NodeId,
    /// Vouches left before its limit.
    pub(crate) left: usize,
}

impl Matchmaking {
    /// Lets these turn up in their order, evenly over so many days.
    pub(crate) fn new(newcomers: &[NodeId], over_days: u64) -> Self {
        let of = newcomers.len().max(1) as u64;
        let arrivals = (0..)
            .zip(newcomers)
            .map(|(place, node): (u64, _)| (place * over_days / of, *node))
            .collect();
        Self {
            arrivals,
            given: BTreeMap::new(),
        }
    }

    /// Returns who vouches for whom on a day. The first authors are asked until they reach their limit.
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
                    && is_of_use(cast, given, author.node)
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

/// Says whether one more voucher brings a newcomer nearer to what it needs.
fn is_of_use(cast: &Cast, given: &BTreeSet<NodeId>, author: NodeId) -> bool {
    let laender: BTreeSet<_> = given.iter().map(|node| cast.land(*node)).collect();
    let is_last = given.len() + 1 == VOUCHERS;
    let is_of_one_land_too_many =
        is_last && laender.len() < LAENDER && laender.contains(&cast.land(author));
    given.len() < VOUCHERS && !given.contains(&author) && !is_of_one_land_too_many
}

/// Returns the subjects of each author's vouches in a network that the counties joined in random
/// order, each with three to five vouches from earlier members.
pub(crate) fn grown(cast: &Cast, founders: usize, dice: &mut Dice) -> Vec<Vec<NodeId>> {
    let all: Vec<NodeId> = cast.initial().collect();
    let (founders, others) = all.split_at(founders.min(all.len()));
    let (mut authors, mut given) = (founders.to_vec(), vec![Vec::new(); all.len()]);
    for newcomer in dice.draw(others, others.len()) {
        authors.retain(|author| given[author.index()].len() < GROWN_GIVEN_MAX);
        let wanted = dice.between((VOUCHERS as u64, GROWN_VOUCHERS_MAX)) as usize;
        let mut vouchers = BTreeSet::new();
        for author in dice.draw(&authors, authors.len()) {
            if (VOUCHERS..wanted).contains(&vouchers.len()) || is_of_use(cast, &vouchers, author) {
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
