//! Vouch thresholds and per-author limits.

use std::collections::BTreeSet;

use kreisnetz_identity::{Ags, Class};

/// Number of counties that must vouch for a county or partner.
pub const QUORUM: usize = 3;
/// Minimum number of Länder among the vouching counties.
pub const LAENDER_MIN: usize = 2;
/// Recommended number of vouches. A member with this many rarely depends on a single voucher.
pub const VOUCHES_RECOMMENDED: usize = 5;
/// Maximum number of vouches that count per county. Vouches for the county's own municipalities
/// have a separate limit.
pub const VOUCHES_MAX: usize = 24;
/// Maximum number of effective vouches by a county for its own municipalities.
pub const MUNICIPALITY_VOUCHES_MAX: usize = 300;
/// Maximum number of members, which is the maximum size of a frontier.
pub const MEMBERS_MAX: usize = 16_384;

/// A requirement for membership that a publisher does not meet.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum UnmetRequirement {
    /// Too few counties vouch.
    Counties {
        /// Counties that vouch.
        have: usize,
        /// Counties required.
        need: usize,
    },
    /// The vouching counties come from too few Länder.
    Laender {
        /// Distinct Länder among the vouching counties.
        have: usize,
        /// Länder required.
        need: usize,
    },
    /// A municipality lacks the vouch of its county.
    OwnCounty,
    /// The network is full: [`MEMBERS_MAX`] other members take precedence.
    Capacity,
}

/// The counties that vouch for one publisher. Each AGS counts once.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally {
    counties: BTreeSet<Ags>,
    laender: usize,
}

impl Tally {
    /// Counts a county. Returns `false` if its AGS was counted before.
    pub(super) fn add(&mut self, county: Ags) -> bool {
        // Counties of the same Land are adjacent in the set.
        let before = self.counties.range(..county).next_back();
        let after = self.counties.range(county..).next();
        let is_known_land = (before.into_iter().chain(after)).any(|it| it.land() == county.land());
        self.laender += usize::from(!is_known_land);
        self.counties.insert(county)
    }

    /// Returns the unmet requirements for membership. If the publisher is a municipality, the tally
    /// must contain no county other than its own.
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
