//! Vouch thresholds and per-author limits.

use std::collections::BTreeSet;

use kreisnetz_identity::{Ags, Class};

/// Number of vouches that a county or partner organisation needs to become a member.
pub const QUORUM: usize = 3;
/// Minimum number of federal states (Länder) that the vouching counties must come from.
pub const LAENDER_MIN: usize = 2;
/// Recommended number of vouches per member. It leaves a margin in case some are lost.
pub const VOUCHES_RECOMMENDED: usize = 5;
/// Maximum number of vouches that one county can give. Vouches for its own municipalities have a
/// separate limit.
pub const VOUCHES_MAX: usize = 24;
/// Maximum number of vouches that a county can give to its own municipalities.
pub const MUNICIPALITY_VOUCHES_MAX: usize = 300;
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
    /// The publisher is a municipality, and its own county has not vouched for it.
    OwnCounty,
    /// The network already has [`MEMBERS_MAX`] members.
    Capacity,
}

/// The distinct counties that vouch for one publisher.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally {
    counties: BTreeSet<Ags>,
    laender: usize,
}

impl Tally {
    /// Adds a vouching county. Returns `false` if the county was already counted.
    pub(super) fn add(&mut self, county: Ags) -> bool {
        // Counties of the same Land are adjacent in the set.
        let before = self.counties.range(..county).next_back();
        let after = self.counties.range(county..).next();
        let is_known_land = (before.into_iter().chain(after)).any(|it| it.land() == county.land());
        self.laender += usize::from(!is_known_land);
        self.counties.insert(county)
    }

    /// Returns the membership requirements that are not met yet.
    ///
    /// For a municipality, the caller must count only the vouch from its own county.
    pub(super) fn unmet(
        &self,
        class: Class,
        quorum: usize,
    ) -> impl Iterator<Item = UnmetRequirement> + use<> {
        let (counties, laender) = (self.counties.len(), self.laender);
        let unmet = match class {
            Class::Municipality => [(counties == 0).then_some(UnmetRequirement::OwnCounty), None],
            Class::County | Class::Partner => [
                (counties < quorum).then_some(UnmetRequirement::Counties {
                    have: counties,
                    need: quorum,
                }),
                (laender < LAENDER_MIN).then_some(UnmetRequirement::Laender {
                    have: laender,
                    need: LAENDER_MIN,
                }),
            ],
        };
        unmet.into_iter().flatten()
    }
}
