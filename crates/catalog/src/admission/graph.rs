//! Computes the least fixed point of the membership rule by breadth-first search from the starting
//! points.

use kreisnetz_identity::{Class, PublisherId};

use super::members::{Admission, Membership, MembershipReason, Row};
use super::profile::Profile;
use super::rule::{MEMBERS_MAX, Tally, UnmetRequirement};

/// A graph with publishers as nodes and vouches as edges.
pub(super) struct Graph {
    /// The publishers, sorted by id. Edges are indices into this list.
    pub(super) nodes: Vec<Node>,
    /// How many trustees can admit a publisher by themselves. `None` if no county is a trustee.
    pub(super) trustee_majority: Option<usize>,
}

pub(super) struct Node {
    pub(super) id: PublisherId,
    /// The publisher's class and AGS. `None` if its inception is unknown.
    pub(super) profile: Option<Profile>,
    /// A membership status that overrides any vouches, such as "blocked".
    pub(super) fixed_status: Option<MembershipReason>,
    pub(super) is_trustee: bool,
    pub(super) vouches_for: Vec<usize>,
}

/// The vouches found so far for one publisher.
#[derive(Clone, Default)]
struct Support {
    tally: Tally,
    /// Indices of the members that vouch for the publisher, and whose vouches count.
    vouchers: Vec<usize>,
    is_admitted: bool,
}

impl Node {
    fn class(&self) -> Class {
        self.profile
            .map_or(Class::County, |profile| profile.class())
    }

    fn is_starting_point(&self) -> bool {
        self.fixed_status
            .as_ref()
            .is_some_and(|reason| Membership::from(reason).is_member())
    }
}

impl Graph {
    pub(super) fn admit(&self) -> Admission {
        let (members, supports) = self.search();
        let is_member = self.within_capacity(members);

        let mut rows = Vec::with_capacity(self.nodes.len());
        for (index, (node, support)) in self.nodes.iter().zip(supports).enumerate() {
            let vouchers = support
                .vouchers
                .iter()
                .filter(|voucher| is_member[**voucher])
                .map(|voucher| self.nodes[*voucher].id)
                .collect();
            rows.push(Row {
                id: node.id,
                ags: node.profile.and_then(|profile| profile.ags()),
                reason: self.reason(node, &support, is_member[index]),
                vouchers,
            });
        }
        Admission::from_rows(rows)
    }

    /// Returns for each node whether it is among the `members` that the network has room for.
    fn within_capacity(&self, mut members: Vec<usize>) -> Vec<bool> {
        // The sort is stable, so counties stay in order of admission, and each county comes after
        // the vouchers that admitted it. Truncating to `MEMBERS_MAX` therefore never drops a county
        // that a remaining county depends on.
        members.sort_by_key(|index| {
            let node = &self.nodes[*index];
            (!node.is_starting_point(), node.class() != Class::County)
        });

        let mut is_member = vec![false; self.nodes.len()];
        for index in members.into_iter().take(MEMBERS_MAX) {
            is_member[index] = true;
        }
        is_member
    }

    fn reason(&self, node: &Node, support: &Support, is_member: bool) -> MembershipReason {
        match &node.fixed_status {
            Some(blocked @ MembershipReason::Blocked { .. }) => blocked.clone(),
            fixed_status if is_member => fixed_status.clone().unwrap_or(MembershipReason::Vouched),
            _ if support.is_admitted => MembershipReason::Pending {
                unmet: vec![UnmetRequirement::Capacity],
            },
            _ => MembershipReason::Pending {
                unmet: support.tally.unmet(self.trustee_majority).collect(),
            },
        }
    }

    /// Finds the members by breadth-first search over the vouches. Returns their indices and each
    /// node's `Support`.
    fn search(&self) -> (Vec<usize>, Vec<Support>) {
        let mut supports = vec![Support::default(); self.nodes.len()];
        let mut members: Vec<usize> = (0..self.nodes.len())
            .filter(|index| self.nodes[*index].is_starting_point())
            .collect();
        for index in &members {
            supports[*index].is_admitted = true;
        }

        let mut visited = 0;
        while let Some(&author) = members.get(visited) {
            visited += 1;
            let voucher = &self.nodes[author];
            let Some(county) = voucher.profile.and_then(|profile| profile.county()) else {
                continue;
            };

            for &index in &voucher.vouches_for {
                let support = &mut supports[index];
                let is_counted = support.tally.add(county, voucher.is_trustee);
                if !is_counted {
                    continue;
                }

                support.vouchers.push(author);
                if self.can_admit(&self.nodes[index], support) {
                    support.is_admitted = true;
                    members.push(index);
                }
            }
        }
        (members, supports)
    }

    /// Whether `node` is still undecided and now has enough vouches.
    fn can_admit(&self, node: &Node, support: &Support) -> bool {
        let is_undecided = node.fixed_status.is_none() && !support.is_admitted;
        is_undecided && support.tally.unmet(self.trustee_majority).count() == 0
    }
}
