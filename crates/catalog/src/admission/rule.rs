//! Vouch thresholds and per-author limits.

use std::collections::BTreeSet;

use kreisnetz_identity::Ags;

/// Number of vouches that a county or partner organisation needs to become a member, unless most
/// trustees vouch for it.
pub const QUORUM: usize = 3;
/// Minimum number of federal states (Länder) that the vouching counties must come from.
pub const LAENDER_MIN: usize = 2;
/// Recommended number of vouches per member. It leaves a margin in case some are lost.
pub const VOUCHES_RECOMMENDED: usize = 5;
/// Maximum number of vouches that one county can give.
pub const VOUCHES_MAX: usize = 24;
/// Replaces [`VOUCHES_MAX`] for a trustee, so that the trustees alone can admit every county.
pub const TRUSTEE_VOUCHES_MAX: usize = 400;
/// Maximum number of members in a network.
pub const MEMBERS_MAX: usize = 16_384;

/// A requirement for membership that a publisher does not meet.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum UnmetRequirement {
    /// Too few counties vouch for the publisher.
    Counties {
        /// Number of counties that vouch for the publisher.
        have: usize,
        /// Number of counties required.
        need: usize,
    },
    /// The vouching counties come from too few federal states (Länder).
    Laender {
        /// Number of federal states that the vouching counties come from.
        have: usize,
        /// Number of federal states required.
        need: usize,
    },
    /// Too few trustees vouch for the publisher. Meeting this replaces the two requirements above.
    Trustees {
        /// Number of trustees that vouch for the publisher.
        have: usize,
        /// More than half of the trustees that are counties.
        need: usize,
    },
    /// The network already has [`MEMBERS_MAX`] members.
    Capacity,
}

/// The distinct counties that vouch for one publisher.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally {
    counties: BTreeSet<Ags>,
    laender: usize,
    trustees: usize,
}

impl Tally {
    /// Adds a vouching county. Returns whether its vouch counts.
    ///
    /// A trustee always counts as one, even if another identity with its AGS has vouched before.
    pub(super) fn add(&mut self, county: Ags, is_trustee: bool) -> bool {
        if is_trustee {
            self.trustees += 1;
        }

        // Counties of the same Land are adjacent in the set.
        let before = self.counties.range(..county).next_back();
        let after = self.counties.range(county..).next();
        let is_known_land = before
            .into_iter()
            .chain(after)
            .any(|neighbour| neighbour.land() == county.land());
        if !is_known_land {
            self.laender += 1;
        }

        self.counties.insert(county) || is_trustee
    }

    /// Returns the membership requirements that are not met yet.
    pub(super) fn unmet(
        &self,
        trustee_majority: Option<usize>,
    ) -> impl Iterator<Item = UnmetRequirement> + use<> {
        let counties = self.counties.len();
        let laender = self.laender;
        let trustees = self.trustees;
        let has_quorum = counties >= QUORUM && laender >= LAENDER_MIN;
        let has_majority = trustee_majority.is_some_and(|need| trustees >= need);

        // An array avoids an allocation for each vouch that the search visits.
        let unmet = if has_quorum || has_majority {
            [None; 3]
        } else {
            [
                (counties < QUORUM).then_some(UnmetRequirement::Counties {
                    have: counties,
                    need: QUORUM,
                }),
                (laender < LAENDER_MIN).then_some(UnmetRequirement::Laender {
                    have: laender,
                    need: LAENDER_MIN,
                }),
                trustee_majority.map(|need| UnmetRequirement::Trustees {
                    have: trustees,
                    need,
                }),
            ]
        };
        unmet.into_iter().flatten()
    }
}
