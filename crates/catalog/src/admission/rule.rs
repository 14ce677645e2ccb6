//! Vouch thresholds and per-author limits.

use std::collections::BTreeSet;

use kreisnetz_identity::{Ags, Class};

/// Number of counties that must vouch for another county or a partner organisation to make it a
/// member.
pub const QUORUM: usize = 3;
/// Minimum number of federal states (Länder) that the vouching counties must come from.
pub const LAENDER_MIN: usize = 2;
/// Number of vouches that a member should collect, so that losing one voucher is unlikely to end
/// its membership.
pub const VOUCHES_RECOMMENDED: usize = 5;
/// Maximum number of vouches that one county can give. Further vouches do not count.
///
/// Vouches for the county's own municipalities have a separate limit.
pub const VOUCHES_MAX: usize = 24;
/// Maximum number of its own municipalities that one county can vouch for.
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
    /// The network is full: [`MEMBERS_MAX`] other members take precedence.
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

    /// Returns the requirements for membership that the counted vouches do not meet.
    ///
    /// For a municipality, the caller must have counted only the municipality's own county.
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
