//! Finds similar counties and their adoptions.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{CountySize, DistanceComponents, SimilarCounty};
use kreisnetz_entries::county::County;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::similarity::{Distance, Profile};
use kreisnetz_identity::{PublisherId, Voice};
use kreisnetz_search::PublisherKey;

use super::QueryView;
use kreisnetz_replica::derived::{AdoptionClass, KnownPublisher, Subject};

/// Maximum number of similar counties shown on a profile.
const SIMILAR_MAX: usize = 5;
/// Number of counties whose solutions come first in the order `similar`.
const SCORED_MAX: usize = 20;
/// The index takes scores as integers, in millionths.
const SCORE_SCALE: f64 = 1e6;

impl QueryView {
    /// Returns the population that a publisher states, or else that of the official list.
    pub(super) fn inhabitants(&self, known: &KnownPublisher) -> Result<Option<u64>, Failure> {
        let slug = Kind::County.name().parse().map_err(Failure::internal)?;
        let entry = self.live_entry(&(known.identity.publisher(), slug))?;
        let stated = entry.and_then(|found| found.entry.county()?.population());
        Ok(stated.or(official(known).map(County::population)))
    }

    /// Returns the members at the same administrative level as `county`, most similar first.
    pub(super) fn rank_by_similarity(
        &self,
        county: &KnownPublisher,
    ) -> Vec<(&KnownPublisher, Distance)> {
        let others = self
            .searched()
            .filter(|(id, _)| **id != county.identity.publisher());
        let mut others =
            Vec::from_iter(others.filter_map(|(_, known)| Some((known, distance(county, known)?))));
        others.sort_by(|(a, near), (b, far)| {
            near.sum()
                .total_cmp(&far.sum())
                .then_with(|| a.identity.ags().cmp(&b.identity.ags()))
        });
        others
    }

    /// Returns the similar counties to show on a county's profile.
    pub(super) fn similar(&self, county: &KnownPublisher) -> Vec<SimilarCounty> {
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
        let mut adopted: Vec<String> = self
            .derived
            .adoptions
            .by_adopter(known.identity.publisher())
            .filter(|(_, adoption)| adoption.class(self.today()) != AdoptionClass::Ended)
            .map(|(subject, _)| self.solution_name(subject))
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
            },
            adopted,
            size,
        }
    }

    /// Scores the solutions that we and the most similar counties have confirmed, by the sum of
    /// their similarity to us, in millionths. A reader has no scores.
    pub(super) fn similarity_scores(&self) -> Vec<(PublisherKey, String, u32)> {
        let Ok(own) = self.own() else {
            return Vec::new();
        };
        let weights = self.similarity_weights(own);
        let subjects: BTreeSet<&Subject> = weights
            .keys()
            .flat_map(|id| self.derived.adoptions.by_adopter(*id))
            .map(|(subject, _)| subject)
            .collect();

        let mut users: BTreeMap<&Subject, BTreeMap<Voice, f64>> = BTreeMap::new();
        for subject in subjects {
            let confirmed = self.weighted_users(subject, &weights);
            // A filter can exclude the lead, and leave a mirror of its product.
            if !self.derived.is_product_use(subject) {
                let of_subject = users.entry(subject).or_default();
                of_subject.extend(confirmed.iter().copied());
            }
            let lead = self.derived.products.lead(subject);
            users.entry(lead).or_default().extend(confirmed);
        }

        let scores = users.into_iter().map(|((publisher, slug), users)| {
            let sum: f64 = users.values().sum();
            let score = (sum * SCORE_SCALE) as u32;
            (*publisher.as_bytes(), slug.to_string(), score)
        });
        scores.filter(|(.., score)| *score > 0).collect()
    }

    /// Returns the weight of each of the counties most similar to `own`. Our own weight is 1.
    fn similarity_weights(&self, own: &KnownPublisher) -> BTreeMap<PublisherId, f64> {
        let closest = self.rank_by_similarity(own).into_iter().take(SCORED_MAX);
        closest
            .map(|(known, distance)| (known.identity.publisher(), distance.weight()))
            .chain([(self.membership.own, 1.0)])
            .collect()
    }

    /// Returns the counties in `weights` that have confirmed `subject`, each with its weight.
    fn weighted_users(
        &self,
        subject: &Subject,
        weights: &BTreeMap<PublisherId, f64>,
    ) -> Vec<(Voice, f64)> {
        self.derived
            .direct_adoptions(subject, &self.membership, self.today())
            .into_iter()
            .filter(|(_, _, class)| *class == AdoptionClass::Confirmed)
            .filter_map(|(known, adoption, _)| {
                Some((known.voice(), *weights.get(&adoption.adopter)?))
            })
            .collect()
    }
}

/// Returns the row of the official list, which has none for a municipality or a partner.
fn official(known: &KnownPublisher) -> Option<&'static County> {
    known
        .county()
        .filter(|county| Some(county.ags()) == known.identity.ags())
}

/// Only official figures are used, so that no county can fake a similarity to another.
pub(super) fn profile(known: &KnownPublisher) -> Option<Profile> {
    Profile::from_county(official(known)?)
}

pub(super) fn distance(one: &KnownPublisher, other: &KnownPublisher) -> Option<Distance> {
    profile(one)?.distance(&profile(other)?)
}

/// Compares the population and the population density of `county` with those of `other`.
pub(super) fn relative_size(county: &KnownPublisher, other: &KnownPublisher) -> Option<CountySize> {
    let percent = |part: f64, whole: f64| (100.0 * part / whole).round() as u64;
    let (county, other) = profile(county).zip(profile(other))?;
    Some(CountySize {
        population: county.population() as u64,
        density: county.density(),
        population_percent: percent(county.population(), other.population()),
        density_percent: percent(county.density(), other.density()),
    })
}
