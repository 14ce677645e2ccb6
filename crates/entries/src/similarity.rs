//! Measures how similar two counties are in size, density, Land and rural type.
//!
//! `d = |ln(p₁/p₂)| + |ln(ρ₁/ρ₂)| + 0.25·[other Land] + 0.5·[other rural type]`, where p is the
//! population and ρ = p / area in km². The rural type counts only if both counties use the same
//! classification scheme. Only counties of the same level are compared.

use crate::county::{County, CountyType};
use crate::entry::CountyView;

/// Distance that is added if two counties are in different federal states.
const LAND_PENALTY: f64 = 0.25;
/// Added to the distance between two counties if they are different types of rural area.
const RURAL_TYPE_PENALTY: f64 = 0.5;

/// The attributes by which counties are compared.
#[derive(Clone, Debug, PartialEq)]
pub struct Profile {
    level: String,
    land: Option<String>,
    population: f64,
    density: f64,
    rural: Option<(String, String)>,
}

/// The components of the distance between two counties.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Distance {
    /// Difference in population, as the absolute logarithm of the ratio: `|ln(p₁/p₂)|`.
    pub population: f64,
    /// Difference in population density, as the absolute logarithm of the ratio: `|ln(ρ₁/ρ₂)|`.
    pub density: f64,
    /// 0.25 if the counties are in different federal states, and 0 otherwise.
    pub land: f64,
    /// 0.5 if the counties have different types of rural area, and 0 otherwise. `None` if the types
    /// cannot be compared.
    pub rural_type: Option<f64>,
}

impl Profile {
    /// Builds a profile from a county's own entry. Returns `None` if population or area is missing
    /// or not positive.
    pub fn from_entry(view: &CountyView<'_>) -> Option<Self> {
        let population = view.population()?.0;
        let area = view.area_km2()?.parse().ok()?;
        let land = view.ags().map(|ags| ags.land().to_owned());
        let rural = view
            .rural_type()
            .map(|(scheme, code)| (scheme.to_owned(), code.to_owned()));
        Self::new(view.level()?.to_owned(), land, population, area, rural)
    }

    /// Builds a profile from the official county list.
    pub fn from_county(county: &County) -> Option<Self> {
        let level = match county.county_type() {
            CountyType::County => "county",
            CountyType::City => "city",
        };
        let land = Some(county.ags().land().to_owned());
        Self::new(
            level.to_owned(),
            land,
            county.population(),
            county.area_km2().parse().ok()?,
            None,
        )
    }

    #[expect(
        clippy::cast_precision_loss,
        reason = "fewer than 2⁵² people live in a county"
    )]
    fn new(
        level: String,
        land: Option<String>,
        population: u64,
        area_km2: f64,
        rural: Option<(String, String)>,
    ) -> Option<Self> {
        let population = population as f64;
        let is_comparable = population > 0.0 && area_km2 > 0.0 && area_km2.is_finite();
        is_comparable.then(|| Self {
            level,
            land,
            population,
            density: population / area_km2,
            rural,
        })
    }

    /// Returns the population per km².
    pub const fn density(&self) -> f64 {
        self.density
    }

    pub const fn population(&self) -> f64 {
        self.population
    }

    /// Returns the distance to `other`, or `None` for different administrative levels.
    pub fn distance(&self, other: &Self) -> Option<Distance> {
        if self.level != other.level {
            return None;
        }
        let rural = match (&self.rural, &other.rural) {
            (Some((scheme, code)), Some((other_scheme, other_code))) if scheme == other_scheme => {
                Some(if code == other_code {
                    0.0
                } else {
                    RURAL_TYPE_PENALTY
                })
            }
            _ => None,
        };
        Some(Distance {
            population: (self.population / other.population).ln().abs(),
            density: (self.density / other.density).ln().abs(),
            land: if self.land == other.land {
                0.0
            } else {
                LAND_PENALTY
            },
            rural_type: rural,
        })
    }
}

impl Distance {
    /// Whether the populations are within a factor of 2 and the densities within a factor of 3.
    pub fn is_similar(&self) -> bool {
        self.population <= 2_f64.ln() && self.density <= 3_f64.ln()
    }

    pub fn sum(&self) -> f64 {
        self.population + self.density + self.land + self.rural_type.unwrap_or_default()
    }

    /// Returns a similarity weight between 0 and 1, where 1 means identical.
    pub fn weight(&self) -> f64 {
        (-self.sum()).exp()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::county;

    /// Returns the five counties closest to `slug` with their distances. Ties are broken by AGS.
    fn nearest(slug: &str) -> Vec<(String, String)> {
        let own = county::by_slug(slug).unwrap();
        let profile = Profile::from_county(own).unwrap();
        let mut others: Vec<(f64, String)> = county::all()
            .iter()
            .filter(|other| other.ags() != own.ags())
            .filter_map(|other| {
                Some((
                    profile.distance(&Profile::from_county(other)?)?.sum(),
                    other.ags().to_string(),
                ))
            })
            .collect();
        others.sort_by(|a, b| a.0.total_cmp(&b.0).then_with(|| a.1.cmp(&b.1)));
        others
            .into_iter()
            .take(5)
            .map(|(distance, ags)| (ags, format!("{distance:.3}")))
            .collect()
    }

    fn golden(rows: [(&str, &str); 5]) -> Vec<(String, String)> {
        rows.map(|(ags, distance)| (ags.to_owned(), distance.to_owned()))
            .to_vec()
    }

    #[test]
    fn similarity_ranking_matches_golden_values() {
        let uelzen = [
            ("09374", "0.312"),
            ("07232", "0.356"),
            ("15086", "0.383"),
            ("16075", "0.489"),
            ("12062", "0.511"),
        ];
        assert_eq!(nearest("uelzen"), golden(uelzen));
        let luechow = [
            ("12070", "0.805"),
            ("15081", "0.875"),
            ("03462", "0.947"),
            ("12068", "0.972"),
            ("07233", "0.996"),
        ];
        assert_eq!(nearest("luechow-dannenberg"), golden(luechow));
    }

    #[test]
    fn rural_categories_from_different_schemes_are_not_compared() {
        let profile = |scheme: &str, code: &str| Profile {
            rural: Some((scheme.to_owned(), code.to_owned())),
            ..Profile::from_county(county::by_slug("uelzen").unwrap()).unwrap()
        };
        let weak = profile("thuenen", "very-rural-weak");
        assert_eq!(weak.distance(&weak).unwrap().sum(), 0.0);
        assert_eq!(weak.distance(&weak).unwrap().weight(), 1.0);
        assert_eq!(
            weak.distance(&profile("thuenen", "very-rural-strong"))
                .unwrap()
                .sum(),
            0.5
        );
        assert_eq!(
            weak.distance(&profile("bbsr", "bbsr-4"))
                .unwrap()
                .rural_type,
            None
        );
    }

    #[test]
    fn different_administrative_levels_are_not_compared() {
        let profile = |slug: &str| Profile::from_county(county::by_slug(slug).unwrap()).unwrap();
        assert_eq!(
            profile("muenchen-land").distance(&profile("muenchen-stadt")),
            None
        );
    }
}
