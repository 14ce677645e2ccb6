//! Validates search filters and translates them into index facets.

use std::collections::BTreeMap;

use jiff::Span;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use kreisnetz_api::SearchRequest;
use kreisnetz_api::facets::{FACETS, FAMILIES, Facet, MIN_ADOPTERS};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::schema::licence::{self, Family};
use kreisnetz_entries::text::slugify;
use kreisnetz_entries::{lenient, vocabulary};
use kreisnetz_search::{Query, Sort};
use serde_json::Value;

use super::QueryView;
use kreisnetz_replica::index::{MIN_ADOPTERS_MAX, hidden};

/// Name of the sort order that favours entries used by similar counties.
pub(super) const SIMILAR: &str = "similar";
const LICENCE: &str = "licence";
/// Maximum number of licence expressions that one filter value expands to.
const LICENCES_MAX: usize = 16;

/// Validated search filters.
#[derive(Debug, Default)]
pub(super) struct Filters {
    pub(super) facets: BTreeMap<String, Vec<String>>,
    pub(super) updated_since: Option<i64>,
    pub(super) echoed: BTreeMap<String, Value>,
}

impl Filters {
    fn add(&mut self, flag: &str, facet: &str, values: Vec<String>, input: impl Into<Value>) {
        if !values.is_empty() {
            self.facets.insert(facet.to_owned(), values);
            self.echoed.insert(flag.to_owned(), input.into());
        }
    }
}

impl QueryView {
    pub(super) fn filters(&self, request: &SearchRequest) -> Result<Filters, Failure> {
        let mut filters = Filters::default();
        let by_flag = [
            ("kind", &request.kind),
            ("topic", &request.topic),
            ("land", &request.land),
            (LICENCE, &request.licence),
            ("publisher", &request.publisher),
        ];
        for (name, input) in by_flag {
            let resolved = self.resolve_values(&format!("--{name}"), name, input)?;
            // Echo the requested licence, not every expression it expands to.
            let echoed = if name == LICENCE {
                input.clone()
            } else {
                resolved.clone()
            };
            filters.add(name, name, resolved, echoed);
        }

        self.add_adoption_filters(request, &mut filters)?;
        self.add_facets(&request.facet, &mut filters)?;
        if let Some(since) = &request.since {
            filters.updated_since = Some(parse_since(since, self.today())?);
            filters
                .echoed
                .insert("since".to_owned(), since.as_str().into());
        }
        Ok(filters)
    }

    /// Adds the `--where FACET=VALUE` filters. Multiple values for one facet are combined with OR.
    fn add_facets(&self, input: &[String], filters: &mut Filters) -> Result<(), Failure> {
        for text in input {
            let Some((name, values)) = text
                .split_once('=')
                .filter(|(_, values)| !values.trim().is_empty())
            else {
                return Err(invalid_value("--where", text, "FACET=VALUE"));
            };
            let name = Facet::by_label(name)
                .map_or(name.trim(), |facet| facet.name)
                .to_owned();
            require_one_of("--where", &name, FACETS.iter().map(|facet| facet.name))?;
            let values: Vec<String> = values.split(',').map(str::to_owned).collect();
            let resolved = self.resolve_values(&format!("--where {name}"), &name, &values)?;
            filters.facets.entry(name).or_default().extend(resolved);
        }

        if !input.is_empty() {
            filters
                .echoed
                .insert("where".to_owned(), input.to_vec().into());
        }
        Ok(())
    }

    /// Resolves user input to facet values.
    fn resolve_values(
        &self,
        flag: &str,
        name: &str,
        input: &[String],
    ) -> Result<Vec<String>, Failure> {
        match (name, Facet::by_name(name)) {
            (LICENCE, _) => self.licences(flag, input),
            ("publisher", _) => input
                .iter()
                .map(|name| self.indexed_slug(name.trim()))
                .collect(),
            (_, Some(facet)) => facet
                .rejoin(input)
                .iter()
                .map(|word| resolve_value(flag, facet, word))
                .collect(),
            (_, None) => Err(Failure::internal(format!("unknown facet {name}"))),
        }
    }

    /// Returns the slug under which the publisher `name` is indexed.
    fn indexed_slug(&self, name: &str) -> Result<String, Failure> {
        if self
            .searched()
            .any(|(_, known)| known.is_disputed && known.stable_slug() == name)
        {
            return Ok(name.to_owned());
        }
        Ok(self.publisher(name)?.stable_slug())
    }

    fn add_adoption_filters(
        &self,
        request: &SearchRequest,
        filters: &mut Filters,
    ) -> Result<(), Failure> {
        if let Some(name) = &request.adopted_by {
            let slug = self.indexed_slug(name)?;
            filters.add("adopted_by", hidden::ADOPTED_BY, vec![slug.clone()], slug);
        }

        match request.min_adopters {
            None | Some(0) => {}
            Some(number) if number <= MIN_ADOPTERS_MAX => {
                filters.add(
                    "min_adopters",
                    MIN_ADOPTERS,
                    vec![number.to_string()],
                    number,
                );
            }
            Some(number) => {
                return Err(invalid_value(
                    "--min-adopters",
                    &number.to_string(),
                    &format!("0..{MIN_ADOPTERS_MAX}"),
                ));
            }
        }

        for wanted in &request.has {
            require_one_of("--has", wanted, hidden::HAS.iter().map(|(name, _)| *name))?;
            let facets = hidden::HAS.iter().filter(|(name, _)| name == wanted);
            for (_, facet) in facets {
                filters.add(
                    "has",
                    facet,
                    vec![hidden::YES.to_owned()],
                    request.has.clone(),
                );
            }
        }
        Ok(())
    }

    /// Expands each licence or licence family in `input` to the indexed licence expressions that
    /// match it.
    fn licences(&self, flag: &str, input: &[String]) -> Result<Vec<String>, Failure> {
        if input.is_empty() {
            return Ok(Vec::new());
        }

        let everything = self.search_index(&Query::default())?;
        let indexed = everything
            .facets
            .get(LICENCE)
            .map(Vec::as_slice)
            .unwrap_or_default();

        let mut resolved = Vec::new();
        for text in input {
            let wanted = LicenceFilter::parse(flag, text.trim())?;
            let found = indexed
                .iter()
                .map(|(expression, _)| expression)
                .filter(|expression| wanted.matches(expression));
            resolved.extend(found.take(LICENCES_MAX).cloned());
            // Also add the value as typed. This keeps the filter non-empty even if no entry uses
            // the licence, so the search correctly yields no hits.
            resolved.push(text.clone());
        }

        resolved.sort();
        resolved.dedup();
        Ok(resolved)
    }
}

fn resolve_value(flag: &str, facet: &Facet, word: &str) -> Result<String, Failure> {
    if let Some(value) = facet.value(word) {
        return Ok(value);
    }
    if let Some(failure) = facet.invalid_value_error(flag, word) {
        return Err(failure);
    }
    require_one_of(flag, word, facet.values().into_iter())?;
    Ok(word.to_owned())
}

enum LicenceFilter {
    Family(Family),
    Expression(String),
}

impl LicenceFilter {
    fn parse(flag: &str, text: &str) -> Result<Self, Failure> {
        if let Some(family) = FAMILIES
            .into_iter()
            .find(|family| family.name() == slugify(text))
        {
            return Ok(Self::Family(family));
        }
        licence::canonical(text)
            .map(Self::Expression)
            .map_err(|error| {
                let failure = invalid_value(
                    flag,
                    text,
                    "SPDX, permissive, copyleft, public-domain, open-data, not-open",
                );
                with_nearest(failure, error.nearest)
            })
    }

    fn matches(&self, expression: &str) -> bool {
        match self {
            Self::Family(family) => {
                licence::is_known(expression) && licence::family(expression) == *family
            }
            Self::Expression(wanted) => {
                let mut words = expression.split([' ', '(', ')']);
                expression == wanted || words.any(|word| word == wanted)
            }
        }
    }
}

fn require_one_of<'a>(
    flag: &str,
    value: &str,
    allowed: impl Iterator<Item = &'a str>,
) -> Result<(), Failure> {
    let allowed: Vec<&str> = allowed.collect();
    if allowed.contains(&value) {
        return Ok(());
    }
    let nearest = vocabulary::nearest(value, allowed.iter().copied());
    Err(with_nearest(
        invalid_value(flag, value, &allowed.join(", ")),
        nearest,
    ))
}

pub(super) fn invalid_value(flag: &str, value: &str, allowed: &str) -> Failure {
    Failure::new(ErrorCode::Usage)
        .detail("values")
        .with("flag", flag)
        .with("value", value)
        .with("allowed", allowed)
}

fn with_nearest(failure: Failure, nearest: Option<&str>) -> Failure {
    match nearest {
        Some(nearest) => failure.with("nearest", nearest).hint("nearest"),
        None => failure,
    }
}

pub(super) fn parse_sort(text: Option<&str>) -> Result<Sort, Failure> {
    match text {
        None | Some("relevance") => Ok(Sort::Relevance),
        // Sort by adopters first, which puts entries with confirmed adopters at the top. The hits
        // are re-sorted by similarity afterwards.
        Some(SIMILAR) => Ok(Sort::Adopters),
        Some("fresh") => Ok(Sort::Fresh),
        Some("adopters") => Ok(Sort::Adopters),
        Some(other) => {
            require_one_of(
                "--sort",
                other,
                ["relevance", "fresh", "adopters", SIMILAR].into_iter(),
            )?;
            Ok(Sort::Relevance)
        }
    }
}

/// Parses a date or an age such as `7d`. Returns the start of that day in Unix seconds.
fn parse_since(text: &str, today: Date) -> Result<i64, Failure> {
    let invalid = || invalid_value("--since", text, "30d, 6w, 3m, 1y, 31.01.2026, 2026-01-31");
    let day = match lenient::date(text).or_else(|| text.parse().ok()) {
        Some(day) => day,
        None => today
            .checked_sub(parse_age(text).ok_or_else(invalid)?)
            .map_err(|_| invalid())?,
    };
    day.to_zoned(TimeZone::UTC)
        .map(|midnight| midnight.timestamp().as_second())
        .map_err(|_| invalid())
}

/// Parses an age such as `3m`, `3 months ago` or `gestern`.
fn parse_age(text: &str) -> Option<Span> {
    let text = text.trim().to_lowercase();
    let text = match text.as_str() {
        "heute" | "today" => "0d",
        "gestern" | "yesterday" => "1d",
        age => age.trim_start_matches("vor ").trim_end_matches(" ago"),
    };

    let (number, unit) = text.split_at(text.find(|c: char| !c.is_ascii_digit())?);
    let number = i64::from(number.parse::<u16>().ok()?);
    match unit.trim() {
        "d" | "day" | "days" | "tag" | "tage" | "tagen" => Span::new().try_days(number).ok(),
        "w" | "week" | "weeks" | "woche" | "wochen" => Span::new().try_weeks(number).ok(),
        "m" | "month" | "months" | "monat" | "monate" | "monaten" => {
            Span::new().try_months(number).ok()
        }
        "y" | "year" | "years" | "jahr" | "jahre" | "jahren" => Span::new().try_years(number).ok(),
        _ => None,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use jiff::civil::date;

    use super::*;

    #[test]
    fn parses_ages_and_dates() {
        let today = date(2026, 11, 23);
        let day = |day: Date| day.to_zoned(TimeZone::UTC).unwrap().timestamp().as_second();
        assert_eq!(parse_since("1y", today).unwrap(), day(date(2025, 11, 23)));
        assert_eq!(parse_since("7d", today).unwrap(), day(date(2026, 11, 16)));
        assert_eq!(
            parse_since("2026-02-01", today).unwrap(),
            day(date(2026, 2, 1))
        );
        for shown in ["23.08.2026", "vor 3 Monaten", "3 months ago"] {
            assert_eq!(parse_since(shown, today).unwrap(), day(date(2026, 8, 23)));
        }
        for invalid in [
            "",
            "60000y",
            "y",
            "1",
            "1x",
            "-1d",
            "9999999y",
            "ä",
            "2026-31-01",
        ] {
            assert_eq!(
                parse_since(invalid, today).unwrap_err().code(),
                ErrorCode::Usage,
                "{invalid}"
            );
        }
    }

    #[test]
    fn licence_filter_matches_by_category_or_identifier() {
        assert!(
            LicenceFilter::parse("--licence", "copyleft")
                .unwrap()
                .matches("EUPL-1.2")
        );
        assert!(
            !LicenceFilter::parse("--licence", "permissive")
                .unwrap()
                .matches("EUPL-1.2")
        );
        assert!(
            LicenceFilter::parse("--licence", "mit")
                .unwrap()
                .matches("MIT OR Apache-2.0")
        );
        assert!(LicenceFilter::parse("--licence", "no licence").is_err());
    }

    #[test]
    fn suggests_nearest_value_for_a_typo() {
        let failure =
            resolve_value("--topic", Facet::by_name("topic").unwrap(), "mobilty").unwrap_err();
        assert_eq!(failure.context()["nearest"], "mobility");
        assert!(parse_sort(Some("simlar")).is_err());
    }
}
