//! Finds similar counties and their adoptions.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{CountySize, DistanceComponents, SimilarCounty};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::similarity::{Distance, Profile};
use kreisnetz_identity::PublisherId;

use super::QueryView;
use kreisnetz_replica::derived::{AdoptionClass, KnownPublisher, Subject};

/// Maximum number of similar counties shown on a profile.
const SIMILAR_MAX: usize = 5;

impl QueryView {
    /// Returns a county's published profile, falling back to the official list.
    pub(super) fn profile(&self, known: &KnownPublisher) -> Result<Option<Profile>, Failure> {
        let Ok(slug) = Kind::County.name().parse() else {
            return Ok(None);
        };
        let live = self.live_entry(&(known.identity.publisher(), slug))?;
        let own = live
            .as_ref()
            .and_then(|live| Profile::from_entry(&live.entry.county()?));
        Ok(own.or_else(|| known.county().and_then(Profile::from_county)))
    }

    /// Returns the members at the same administrative level as `county`, most similar first.
    pub(super) fn rank_by_similarity(
        &self,
        county: &KnownPublisher,
    ) -> Result<Vec<(&KnownPublisher, Distance)>, Failure> {
        let Some(own) = self.profile(county)? else {
            return Ok(Vec::new());
        };
        let mut others = Vec::new();
        for (id, known) in self.searched() {
            if *id == county.identity.publisher() {
                continue;
            }
            if let Some(distance) = self.profile(known)?.and_then(|other| own.distance(&other)) {
                others.push((known, distance));
            }
        }
        others.sort_by(|(a, near), (b, far)| {
            near.sum()
                .total_cmp(&far.sum())
                .then_with(|| a.identity.ags().cmp(&b.identity.ags()))
        });
        Ok(others)
    }

    /// Returns the similar counties to show on a county's profile.
    pub(super) fn similar(&self, county: &KnownPublisher) -> Result<Vec<SimilarCounty>, Failure> {
        let ranked = self.rank_by_similarity(county)?;
        ranked
            .into_iter()
            .filter(|(_, distance)| distance.is_similar())
            .take(SIMILAR_MAX)
            .map(|(known, distance)| {
                Ok(self.similar_county(known, distance, self.relative_size(known, county)?))
            })
            .collect()
    }

    /// Compares the population and the population density of `county` with those of `other`.
    pub(super) fn relative_size(
        &self,
        county: &KnownPublisher,
        other: &KnownPublisher,
    ) -> Result<Option<CountySize>, Failure> {
        let percent = |part: f64, whole: f64| (100.0 * part / whole).round() as u64;
        let profiles = self.profile(county)?.zip(self.profile(other)?);
        Ok(profiles.map(|(county, other)| CountySize {
            population: county.population() as u64,
            density: county.density(),
            population_percent: percent(county.population(), other.population()),
            density_percent: percent(county.density(), other.density()),
        }))
    }

    fn similar_county(
        &self,
        known: &KnownPublisher,
        distance: Distance,
        size: Option<CountySize>,
    ) -> SimilarCounty {
        let mut adopted: Vec<String> = self
            .derived
            .adoptions
            .by_adopter(known.identity.publisher())
            .filter(|(_, adoption)| adoption.class(self.today()) != AdoptionClass::Ended)
            .map(|(subject, _)| self.qualified_name(&subject.0, &subject.1))
            .collect();
        adopted.sort();
        adopted.dedup();
        SimilarCounty {
            publisher: self.membership.publisher(known),
            distance: distance.sum(),
            parts: DistanceComponents {
                population: distance.population,
                density: distance.density,
                land: distance.land,
                rural_type: distance.rural_type,
            },
            adopted,
            size,
        }
    }

    /// Returns each publisher's similarity to our county, from 0 to 1. If this node has no county,
    /// all values are 1.
    pub(super) fn similarity_weights(&self) -> Result<Vec<(PublisherId, f64)>, Failure> {
        if self.is_reader() {
            return Ok(self.searched().map(|(id, _)| (*id, 1.0)).collect());
        }
        let ranked = self.rank_by_similarity(self.own()?)?;
        Ok(ranked
            .into_iter()
            .map(|(known, distance)| (known.identity.publisher(), distance.weight()))
            .collect())
    }

    /// Counts an entry's confirmed adopters, weighting each by its similarity score in `weights`.
    pub(super) fn weighted_adopters(
        &self,
        subject: &Subject,
        weights: &[(PublisherId, f64)],
    ) -> f64 {
        let counted = self
            .derived
            .counted_adoptions(subject, &self.membership, self.today());
        let confirmed = counted
            .into_iter()
            .filter(|(_, _, class)| *class == AdoptionClass::Confirmed);
        let weight = |id: PublisherId| {
            // Our own adoption gets the maximum weight.
            if id == self.membership.own {
                return 1.0;
            }
            weights
                .iter()
                .find(|(known, _)| *known == id)
                .map_or(0.0, |(_, weight)| *weight)
        };
        confirmed
            .map(|(_, adoption, _)| weight(adoption.adopter))
            .sum()
    }
}
