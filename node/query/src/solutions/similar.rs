//! Finds similar counties and their adoptions.

use std::collections::BTreeMap;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{CountySize, DistanceComponents, SimilarCounty};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::county::County;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::similarity::{Distance, Profile};
use kreisnetz_identity::PublisherId;

use crate::QueryView;
use kreisnetz_replica::derived::KnownPublisher;

/// Maximum number of similar counties shown on a profile.
const SIMILAR_MAX: usize = 5;
/// Number of counties whose solutions come first in the order `similar`.
const SCORED_MAX: usize = 20;

impl QueryView {
    /// Returns the population that a publisher states, or else that of the official list.
    pub(crate) fn inhabitants(&self, known: &KnownPublisher) -> Result<Option<u64>, Failure> {
        let slug = Kind::County.name().parse().map_err(Failure::internal)?;
        let entry = self.live_entry(&EntryKey::new(known.identity.publisher(), slug))?;
        let stated = entry.and_then(|found| found.entry.county()?.population());
        Ok(stated.or(known.county().map(County::population)))
    }

    /// Returns the members at the same administrative level as `county`, most similar first.
    pub(crate) fn rank_by_similarity(
        &self,
        county: &KnownPublisher,
    ) -> Vec<(&KnownPublisher, Distance)> {
        let others = self
            .searched()
            .filter(|(id, _)| **id != county.identity.publisher());
        let mut others: Vec<_> = others
            .filter_map(|(_, known)| Some((known, distance(county, known)?)))
            .collect();
        others.sort_by(|(a, near), (b, far)| {
            near.sum()
                .total_cmp(&far.sum())
                .then_with(|| a.identity.ags().cmp(&b.identity.ags()))
        });
        others
    }

    /// Returns the similar counties to show on a county's profile.
    pub(crate) fn similar(&self, county: &KnownPublisher) -> Vec<SimilarCounty> {
        let ranked = self.rank_by_similarity(county).into_iter();
        ranked
            .filter(|(_, distance)| distance.is_similar())
            .take(SIMILAR_MAX)
            .map(|(known, distance)| {
                self.similar_county(known, distance, relative_size(known, county))
            })
            .collect()
    }

    fn similar_county(
        &self,
        known: &KnownPublisher,
        distance: Distance,
        size: Option<CountySize>,
    ) -> SimilarCounty {
        let uses = self.uses_of(known.identity.publisher());
        let mut adopted: Vec<_> = uses
            .iter()
            .filter(|used| used.is_in_use())
            // A use without an entry appears only on its own county's page.
            .filter(|used| used.shown.adoption.is_none())
            .map(|used| self.name(&used.shown.entry_key))
            .collect();
        adopted.sort();
        SimilarCounty {
            publisher: self.membership.publisher(known),
            distance: distance.sum(),
            parts: DistanceComponents {
                population: distance.population,
                density: distance.density,
                land: distance.land,
            },
            adopted,
            size,
        }
    }

    /// Returns the weight of each of the counties most similar to ours. Our own weight is 1. A reader
    /// has none.
    pub(crate) fn similarity_weights(&self) -> BTreeMap<PublisherId, f64> {
        let Ok(own) = self.own() else {
            return BTreeMap::new();
        };
        let closest = self.rank_by_similarity(own).into_iter().take(SCORED_MAX);
        closest
            .map(|(known, distance)| (known.identity.publisher(), distance.weight()))
            .chain([(self.membership.own, 1.0)])
            .collect()
    }
}

/// Only official figures are used, so that no county can fake a similarity to another.
pub(crate) fn profile(known: &KnownPublisher) -> Option<Profile> {
    Profile::from_county(known.county()?)
}

pub(crate) fn distance(one: &KnownPublisher, other: &KnownPublisher) -> Option<Distance> {
    profile(one)?.distance(&profile(other)?)
}

/// Compares the population and the population density of `county` with those of `other`.
pub(crate) fn relative_size(county: &KnownPublisher, other: &KnownPublisher) -> Option<CountySize> {
    let percent = |part: f64, whole: f64| (100.0 * part / whole).round() as u64;
    let (county, other) = profile(county).zip(profile(other))?;
    Some(CountySize {
        population: county.population() as u64,
        density: county.density(),
        population_percent: percent(county.population(), other.population()),
        density_percent: percent(county.density(), other.density()),
    })
}
