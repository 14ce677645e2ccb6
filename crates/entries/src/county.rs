//! The official list of the 401 German counties and independent cities.
//!
//! Names, keys and sizes come from the embedded list (`data/counties.csv`, described in
//! `data/SOURCE.md`) or from a newer one ([`set_list`]), never from a publisher's own claims. This
//! module does not know which counties run a node.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use kreisnetz_identity::Ags;
use serde::Deserialize;

use crate::scalar;
use crate::text::slugify;

const COUNTIES_CSV: &str = include_str!("../data/counties.csv");

/// Date of the embedded list (see `data/SOURCE.md`).
const EMBEDDED_DATE: &str = "2026-01-01";

/// Attribution that must accompany any table or map of county names, codes or outlines.
pub const SOURCE_BKG: &str = "© BKG (2025) dl-de/by-2-0 (Daten verändert)";
/// Attribution to show with population and area figures.
pub const SOURCE_DESTATIS: &str = "© Statistisches Bundesamt (Destatis), 2019";

/// Distinguishes rural counties from independent cities.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum CountyType {
    /// A rural county (Landkreis or Kreis).
    County,
    /// An independent city (Kreisfreie Stadt or Stadtkreis).
    City,
}

/// One county or independent city of the official list.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct County {
    ags: Ags,
    slug: String,
    row: Row,
}

#[derive(Clone, Debug, Deserialize, Eq, PartialEq)]
struct Row {
    ags: String,
    name: String,
    #[serde(rename = "type")]
    kind: String,
    designation: String,
    state: String,
    state_code: String,
    population: u64,
    population_date: String,
    area_km2: String,
    nuts3: String,
    lat: String,
    lon: String,
    smarte_land_regionen: String,
}

/// A dated version of the county list.
struct List {
    counties: Vec<County>,
    date: String,
}

static LIST: OnceLock<List> = OnceLock::new();

/// Error parsing a county list.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum ListError {
    /// The first line is not `#` followed by the date of the list.
    #[error("first line must be the date of the list, such as `# 2026-07-01`")]
    MissingDate,
    #[error("line {line}: {reason}")]
    Line {
        /// Line number, starting at 1.
        line: u64,
        reason: String,
    },
    /// The same AGS appears in more than one row.
    #[error("duplicate AGS {0}")]
    Duplicate(Ags),
    /// The list has no rows.
    #[error("county list is empty")]
    Empty,
}

/// Error looking up a county.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum CountyError {
    /// No county matches.
    #[error("unknown county")]
    NotFound {
        /// The most similar slug, if any is close.
        nearest: Option<&'static str>,
    },
    /// More than one county matches.
    #[error("ambiguous county name: {}", slugs.join(", "))]
    Ambiguous {
        /// Slugs of the matching counties, sorted alphabetically.
        slugs: Vec<&'static str>,
    },
}

impl County {
    /// Returns the county's official five-digit code (AGS).
    pub const fn ags(&self) -> Ags {
        self.ags
    }

    /// Returns the unique slug, such as `uelzen`, `muenchen-land` or `muenchen-stadt`.
    pub fn slug(&self) -> &str {
        &self.slug
    }

    /// Returns the official name without its prefix: `Uelzen` rather than `Landkreis Uelzen`.
    pub fn name(&self) -> &str {
        &self.row.name
    }

    /// Whether no other county has this name, unlike the city and the county of München.
    pub(crate) fn has_unique_name(&self) -> bool {
        self.slug == slugify(&self.row.name)
    }

    /// Returns the official designation: `Landkreis`, `Kreis`, `Kreisfreie Stadt`, `Stadtkreis`.
    pub fn designation(&self) -> &str {
        &self.row.designation
    }

    /// Returns the name with its official prefix, such as `Landkreis Uelzen`.
    pub fn full_name(&self) -> String {
        format!("{} {}", self.row.designation, self.row.name)
    }

    pub fn county_type(&self) -> CountyType {
        if self.row.kind == "kreisfreie_stadt" {
            CountyType::City
        } else {
            CountyType::County
        }
    }

    /// Returns the name of the federal state, such as `Niedersachsen`.
    pub fn land(&self) -> &str {
        &self.row.state
    }

    /// Returns the abbreviation of the federal state, such as `NI`.
    pub fn land_code(&self) -> &str {
        &self.row.state_code
    }

    /// Returns the number of inhabitants on [`County::population_date`].
    pub const fn population(&self) -> u64 {
        self.row.population
    }

    /// Whether the county was one of the seven model regions of Smarte.Land.Regionen.
    pub fn is_model_region(&self) -> bool {
        self.row.smarte_land_regionen == "modellregion"
    }

    /// Returns the date on which the population was recorded, such as `2018-12-31`.
    pub fn population_date(&self) -> &str {
        &self.row.population_date
    }

    /// Returns the area in km², as a decimal string with up to two fractional digits.
    pub fn area_km2(&self) -> &str {
        &self.row.area_km2
    }

    /// Returns the NUTS 3 code (2024 version).
    pub fn nuts3(&self) -> &str {
        &self.row.nuts3
    }

    /// Returns the latitude and longitude of a point inside the county, in decimal degrees.
    pub fn position(&self) -> (&str, &str) {
        (&self.row.lat, &self.row.lon)
    }

    /// Returns the distance between the positions of two counties in whole kilometres.
    pub fn distance_km(&self, other: &Self) -> Option<u64> {
        const KILOMETRES_PER_DEGREE: f64 = 111.2;
        let degrees = |county: &Self| -> Option<(f64, f64)> {
            let (latitude, longitude) = county.position();
            Some((latitude.parse().ok()?, longitude.parse().ok()?))
        };
        let (latitude, longitude) = degrees(self)?;
        let (other_latitude, other_longitude) = degrees(other)?;

        let north = latitude - other_latitude;
        // A degree of longitude gets shorter with the cosine of the latitude.
        let east =
            (longitude - other_longitude) * latitude.midpoint(other_latitude).to_radians().cos();
        // `hypot` would need glibc 2.35.
        let degrees = (north * north + east * east).sqrt();
        Some((degrees * KILOMETRES_PER_DEGREE) as u64)
    }

    /// Returns the county's role in the Smarte.Land.Regionen programme, or an empty string.
    pub fn programme(&self) -> &str {
        &self.row.smarte_land_regionen
    }
}

/// Replaces the embedded county list. This has no effect after the first lookup.
///
/// `text` has the same columns as the embedded list. Its first line is a date, such as `#
/// 2026-07-01`.
///
/// # Errors
///
/// Returns [`ListError`] if `text` is malformed. The current list is kept.
pub fn set_list(text: &str) -> Result<(), ListError> {
    let date_text = text
        .lines()
        .next()
        .and_then(|line| line.strip_prefix("# "))
        .map(str::trim);
    let date = date_text
        .filter(|date_text| scalar::date(date_text).is_some())
        .ok_or(ListError::MissingDate)?;

    let list = List {
        counties: parse_list(text)?,
        date: date.to_owned(),
    };
    LIST.get_or_init(|| list);
    Ok(())
}

fn list() -> &'static List {
    LIST.get_or_init(|| List {
        counties: parse_list(COUNTIES_CSV).expect("embedded county list is valid"),
        date: EMBEDDED_DATE.to_owned(),
    })
}

/// Returns all counties, sorted by their official code (AGS).
pub fn all() -> &'static [County] {
    &list().counties
}

/// Returns the date of the active county list.
pub fn list_date() -> &'static str {
    &list().date
}

/// Returns the county for an AGS.
pub fn by_ags(ags: Ags) -> Option<&'static County> {
    all()
        .binary_search_by_key(&ags, County::ags)
        .ok()
        .map(|index| &all()[index])
}

pub fn by_slug(slug: &str) -> Option<&'static County> {
    all().iter().find(|county| county.slug == slug)
}

/// Parses an AGS leniently.
///
/// For example, `03360`, `03360000` and `3360` all mean the same county.
pub fn parse_ags(text: &str) -> Option<Ags> {
    let text = text.trim();
    if !text.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }

    let padded = if matches!(text.len(), 4 | 7) {
        format!("0{text}")
    } else {
        text.to_owned()
    };
    let county = padded
        .strip_suffix("000")
        .filter(|county| county.len() == 5);
    county.unwrap_or(&padded).parse().ok()
}

/// Looks up a county by slug, official code or name.
///
/// # Errors
///
/// Returns [`CountyError::Ambiguous`] if a rural county and a city share the name, and
/// [`CountyError::NotFound`] if nothing matches.
pub fn find(text: &str) -> Result<&'static County, CountyError> {
    if let Some(ags) = parse_ags(text) {
        return by_ags(ags).ok_or(CountyError::NotFound { nearest: None });
    }

    let wanted = slugify(text);
    if let Some(county) = by_slug(&wanted) {
        return Ok(county);
    }

    let full: Vec<_> = all()
        .iter()
        .filter(|county| slugify(&county.full_name()) == wanted)
        .collect();
    let named = if full.is_empty() {
        all()
            .iter()
            .filter(|county| slugify(county.name()) == wanted)
            .collect()
    } else {
        full
    };
    if named.is_empty() {
        return expect_one(by_designation(&wanted), &wanted);
    }
    expect_one(named, &wanted)
}

/// Returns what `kreis-kassel` or `stadt-kassel` means, whatever its official designation is.
fn by_designation(wanted: &str) -> Vec<&'static County> {
    let (county_type, name) = match wanted.split_once('-') {
        Some(("kreis" | "landkreis" | "lk", name)) => (CountyType::County, name),
        Some(("stadt", name)) => (CountyType::City, name),
        _ => return Vec::new(),
    };
    let has_name = |county: &County| {
        [county.name(), short_name(county.name())]
            .map(slugify)
            .contains(&name.to_owned())
    };
    let counties = all().iter();
    counties
        .filter(|county| county.county_type() == county_type && has_name(county))
        .collect()
}

/// Looks up a county like [`find`], but rejects ambiguous short names such as `Oldenburg`. Use this
/// when users identify their own county.
pub fn find_strict(text: &str) -> Result<&'static County, CountyError> {
    let wanted = slugify(text);
    let candidates = by_short_name(&wanted);
    if candidates.len() > 1 && parse_ags(text).is_none() {
        expect_one(candidates, &wanted)
    } else {
        find(text)
    }
}

/// Returns the counties whose short name matches the slug `wanted`.
fn by_short_name(wanted: &str) -> Vec<&'static County> {
    all()
        .iter()
        .filter(|county| slugify(short_name(county.name())) == wanted)
        .collect()
}

/// Shortens a county name, for example `Halle (Saale)` to `Halle`.
fn short_name(name: &str) -> &str {
    let name = ["Region ", "Städteregion ", "Regionalverband "]
        .iter()
        .find_map(|prefix| name.strip_prefix(prefix))
        .unwrap_or(name);
    let ends = [
        " (", ", ", " am ", " an ", " im ", " in ", " a.d.", " i.d.", " a. d.", " i. d.",
    ];
    ends.iter()
        .filter_map(|end| name.find(end))
        .min()
        .map_or(name, |end| &name[..end])
}

/// Looks up a county, accepting a unique prefix of its slug or code.
///
/// # Errors
///
/// Same as [`find`]. A prefix that matches several counties yields [`CountyError::Ambiguous`].
pub fn find_by_prefix(text: &str) -> Result<&'static County, CountyError> {
    match find(text) {
        Err(CountyError::NotFound { .. }) => {}
        other => return other,
    }

    let wanted = slugify(text);
    let has_prefix = |county: &&County| {
        !wanted.is_empty()
            && (county.slug.starts_with(&wanted) || county.row.ags.starts_with(&wanted))
    };
    expect_one(all().iter().filter(has_prefix).collect(), &wanted)
}

fn expect_one(
    mut found: Vec<&'static County>,
    wanted: &str,
) -> Result<&'static County, CountyError> {
    match found.as_slice() {
        [] => Err(CountyError::NotFound {
            nearest: nearest(wanted),
        }),
        [county] => Ok(county),
        _ => {
            found.sort_by(|a, b| a.slug.cmp(&b.slug));
            Err(CountyError::Ambiguous {
                slugs: found.into_iter().map(County::slug).collect(),
            })
        }
    }
}

fn nearest(wanted: &str) -> Option<&'static str> {
    // Slugs do not start with the designation, so each of its letters would count as a typo.
    let name = ["landkreis-", "kreis-", "lk-"]
        .iter()
        .find_map(|designation| wanted.strip_prefix(designation))
        .unwrap_or(wanted);
    by_short_name(name)
        .first()
        .map(|county| county.slug())
        .or_else(|| crate::vocabulary::nearest(name, all().iter().map(County::slug)))
}

/// Parses a county list and assigns unique slugs.
fn parse_list(text: &str) -> Result<Vec<County>, ListError> {
    let mut reader = csv::ReaderBuilder::new()
        .comment(Some(b'#'))
        .from_reader(text.as_bytes());

    let mut rows: Vec<(Ags, Row)> = Vec::new();
    for row in reader.deserialize::<Row>() {
        let row = row.map_err(|error| {
            let line = error.position().map_or(1, csv::Position::line);
            ListError::Line {
                line,
                reason: error.to_string(),
            }
        })?;
        // Lines start at 1, and the date and the header come first.
        let line = rows.len() as u64 + 3;
        let ags: Ags = row.ags.parse().map_err(|_| ListError::Line {
            line,
            reason: format!("invalid AGS {:?}", row.ags),
        })?;
        rows.push((ags, row));
    }

    rows.sort_by_key(|(ags, _)| *ags);
    if rows.is_empty() {
        return Err(ListError::Empty);
    }
    if let Some(duplicate) = rows.windows(2).find(|pair| pair[0].0 == pair[1].0) {
        return Err(ListError::Duplicate(duplicate[0].0));
    }

    Ok(assign_slugs(rows))
}

/// Derives each county's slug from its name. Counties that share a name get a suffix.
fn assign_slugs(rows: Vec<(Ags, Row)>) -> Vec<County> {
    let mut slug_counts: BTreeMap<String, usize> = BTreeMap::new();
    for (_, row) in &rows {
        *slug_counts.entry(slugify(&row.name)).or_default() += 1;
    }

    let to_county = |(ags, row): (Ags, Row)| {
        let mut slug = slugify(&row.name);
        if slug_counts.get(&slug).is_some_and(|count| *count > 1) {
            slug.push_str(if row.kind == "kreisfreie_stadt" {
                "-stadt"
            } else {
                "-land"
            });
        }
        County { ags, slug, row }
    };
    rows.into_iter().map(to_county).collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn designation_tells_a_county_from_its_city() {
        let type_of = |name| find_strict(name).ok().map(County::county_type);
        assert_eq!(type_of("Kreis Kassel"), Some(CountyType::County));
        assert_eq!(type_of("LK Osnabrück"), Some(CountyType::County));
        assert_eq!(type_of("Stadt Kassel"), Some(CountyType::City));
    }

    #[test]
    fn slugs_are_unique() {
        let slugs: BTreeSet<_> = all().iter().map(County::slug).collect();
        assert_eq!((all().len(), slugs.len()), (401, 401));
        let has_suffix = |county: &&County| county.slug() != slugify(county.name());
        assert_eq!(
            all().iter().filter(has_suffix).count(),
            44,
            "22 names belong to a county and a city"
        );
        assert_eq!(
            all()
                .iter()
                .filter(|county| county.county_type() == CountyType::City)
                .count(),
            107
        );
        assert!(slugs.iter().all(|slug| slug.parse::<crate::Slug>().is_ok()));
    }

    #[test]
    fn county_list_is_validated_when_parsed() {
        let [head, flensburg, kiel] =
            [0, 1, 2].map(|index| COUNTIES_CSV.lines().nth(index).unwrap());
        let list =
            |rows: &[&str]| parse_list(&format!("# 2026-07-01\n{head}\n{}\n", rows.join("\n")));
        let merged = flensburg.replace("01001,Flensburg", "01064,Fördekreis");
        assert_eq!(list(&[kiel, &merged]).unwrap()[1].slug(), "foerdekreis");
        assert_eq!(
            list(&[kiel, kiel]),
            Err(ListError::Duplicate("01002".parse().unwrap()))
        );
        assert!(matches!(
            list(&[kiel, "01064,Fördekreis"]),
            Err(ListError::Line { line: 4, .. })
        ));
        assert!(matches!(
            list(&[kiel, &flensburg.replace("01001", "01x01")]),
            Err(ListError::Line { line: 4, .. })
        ));
        assert_eq!(list(&[]), Err(ListError::Empty));
        for undated in [COUNTIES_CSV, "# gestern\n", ""] {
            assert_eq!(set_list(undated), Err(ListError::MissingDate));
        }
        assert_eq!(list_date(), EMBEDDED_DATE);
    }

    #[test]
    fn hanau_is_listed_as_independent_city() {
        let hanau = find("06415").unwrap();
        assert_eq!(hanau.full_name(), "Kreisfreie Stadt Hanau");
        assert_eq!(find("Hanau"), Ok(hanau));
    }

    #[test]
    fn finds_county_by_slug_code_or_name() {
        for text in [
            "uelzen",
            "03360",
            "3360",
            "03360000",
            "Uelzen",
            "Landkreis Uelzen",
        ] {
            assert_eq!(find(text).unwrap().ags().as_str(), "03360", "{text}");
        }
        let uelzen = find("uelzen").unwrap();
        assert_eq!(
            (uelzen.population(), uelzen.area_km2(), uelzen.nuts3()),
            (92_572, "1462.59", "DE93A")
        );
        assert_eq!(
            (uelzen.land(), uelzen.full_name().as_str()),
            ("Niedersachsen", "Landkreis Uelzen")
        );
    }

    #[test]
    fn county_lookup_fails_for_an_unknown_code() {
        for text in ["03360025", "03999", "99999"] {
            assert_eq!(
                find(text),
                Err(CountyError::NotFound { nearest: None }),
                "{text}"
            );
        }
    }

    #[test]
    fn name_shared_by_city_and_county_is_ambiguous() {
        assert_eq!(
            find("München"),
            Err(CountyError::Ambiguous {
                slugs: vec!["muenchen-land", "muenchen-stadt"]
            })
        );
        assert_eq!(find("muenchen-land").unwrap().ags().as_str(), "09184");
        assert_eq!(find("Landkreis München").unwrap().ags().as_str(), "09184");
        assert_eq!(find("09162").unwrap().slug(), "muenchen-stadt");
        assert!(!find("09162").unwrap().has_unique_name());
        assert!(find("Altenburger Land").unwrap().has_unique_name());
    }

    #[test]
    fn parses_variants_of_official_codes() {
        for text in ["03360", "03360000", "3360", " 3360000 "] {
            assert_eq!(
                parse_ags(text).map(|ags| ags.to_string()).as_deref(),
                Some("03360"),
                "{text}"
            );
        }
        assert_eq!(parse_ags("3360025"), None);
        assert_eq!(parse_ags("").or(parse_ags("12a45")), None);
    }

    #[test]
    fn strict_lookup_rejects_ambiguous_short_names() {
        assert_eq!(find("Oldenburg").unwrap().ags().as_str(), "03458");
        assert_eq!(
            find_strict("Oldenburg"),
            Err(CountyError::Ambiguous {
                slugs: vec!["oldenburg", "oldenburg-oldb"]
            })
        );
        for (text, ags) in [
            ("Landkreis Oldenburg", "03458"),
            ("03458", "03458"),
            ("Oldenburg (Oldb)", "03403"),
            ("Uelzen", "03360"),
        ] {
            assert_eq!(find_strict(text).unwrap().ags().as_str(), ags, "{text}");
        }
        assert!(matches!(
            find_strict("Frankfurt"),
            Err(CountyError::Ambiguous { .. })
        ));
        for (text, slug) in [("Hannover", "region-hannover"), ("Halle", "halle-saale")] {
            assert_eq!(
                find(text),
                Err(CountyError::NotFound {
                    nearest: Some(slug)
                }),
                "{text}"
            );
        }
    }

    #[test]
    fn handles_misspelled_and_partial_names() {
        assert_eq!(
            find("uelsen"),
            Err(CountyError::NotFound {
                nearest: Some("uelzen")
            })
        );
        assert!(find("lüchow").is_err());
        assert_eq!(
            find_by_prefix("lüchow").unwrap().slug(),
            "luechow-dannenberg"
        );
        assert!(matches!(
            find_by_prefix("neu"),
            Err(CountyError::Ambiguous { .. })
        ));
        assert!(find_by_prefix("").is_err());
    }

    #[test]
    fn built_in_county_data_is_plausible() {
        for county in all() {
            assert!(
                county
                    .area_km2()
                    .split_once('.')
                    .is_none_or(|(_, places)| places.len() <= 2),
                "{}",
                county.slug()
            );
            assert!(county.population() > 10_000);
            let (lat, lon) = county.position();
            assert!(lat.starts_with(['4', '5']) && lon.contains('.'));
        }
    }
}
