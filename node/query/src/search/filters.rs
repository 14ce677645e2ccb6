//! Validates the filters of a search.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Span;
use jiff::civil::Date;
use kreisnetz_api::SearchRequest;
use kreisnetz_api::choice::with_nearest;
use kreisnetz_api::facets::{FACETS, FAMILIES, Facet};
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::search_limits::FILTER_VALUES_MAX;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::schema::licence::{self, Family};
use kreisnetz_entries::text::slugify;
use kreisnetz_entries::{lenient, vocabulary};
use serde_json::Value;

use crate::QueryView;
use crate::search::index::limit_failure;

pub(crate) const LICENCE: &str = "licence";
pub(crate) const PUBLISHER: &str = "publisher";

/// Maximum value of the filter for the minimum number of users.
pub(crate) const MIN_ADOPTERS_MAX: usize = 100;

/// Validated search filters.
#[derive(Debug, Default)]
pub(crate) struct Filters {
    /// For each facet, an entry must have one of the values.
    pub(crate) facets: BTreeMap<String, Vec<String>>,
    /// The parsed values of the facet [`LICENCE`].
    pub(crate) licences: Vec<LicenceFilter>,
    pub(crate) updated_since: Option<Date>,
    /// The entries that stand for the uses of a publisher. A hit must be one of them.
    pub(crate) adopted_by: Option<BTreeSet<EntryKey>>,
    /// How many counties must use the solution.
    pub(crate) min_adopters: usize,
    pub(crate) has: Vec<Has>,
    /// The filters as the response repeats them, by flag.
    pub(crate) echoed: BTreeMap<String, Value>,
}

/// Something that a hit must have.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Has {
    Files,
    Cost,
    Evaluation,
}

impl Has {
    const ALL: [(&str, Self); 3] = [
        ("files", Self::Files),
        ("cost", Self::Cost),
        ("evaluation", Self::Evaluation),
    ];
}

impl Filters {
    fn echo(&mut self, flag: &str, input: impl Into<Value>) {
        self.echoed.insert(flag.to_owned(), input.into());
    }
}

impl QueryView {
    pub(crate) fn filters(&self, request: &SearchRequest) -> Result<Filters, Failure> {
        let mut filters = Filters::default();
        let by_flag = [
            ("kind", &request.kind),
            ("topic", &request.topic),
            ("land", &request.land),
            (LICENCE, &request.licence),
            (PUBLISHER, &request.publisher),
        ];
        for (name, input) in by_flag {
            let values = self.resolve_values(&format!("--{name}"), name, input)?;
            if !values.is_empty() {
                filters.echo(name, values.clone());
                filters.facets.insert(name.to_owned(), values);
            }
        }
        self.add_facets(&request.facet, &mut filters)?;

        let values: usize = filters.facets.values().map(Vec::len).sum();
        if values > FILTER_VALUES_MAX {
            return Err(limit_failure(msg!(
                "error-usage-query_filters",
                number = values,
                limit = FILTER_VALUES_MAX
            )));
        }
        for text in filters.facets.get(LICENCE).into_iter().flatten() {
            let licence = LicenceFilter::parse("--licence", text.trim())?;
            filters.licences.push(licence);
        }

        self.add_adoption_filters(request, &mut filters)?;
        if let Some(since) = &request.since {
            filters.updated_since = Some(parse_since(since, self.today())?);
            filters.echo("since", since.as_str());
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
            filters.echo("where", input.to_vec());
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
            (LICENCE, _) => Ok(input.to_vec()),
            (PUBLISHER, _) => input
                .iter()
                .map(|name| self.facet_slug(name.trim()))
                .collect(),
            (_, Some(facet)) => facet
                .rejoin(input)
                .iter()
                .map(|word| resolve_value(flag, facet, word))
                .collect(),
            (_, None) => Err(Failure::internal(format!("unknown facet {name}"))),
        }
    }

    /// Returns the value of the facet `publisher` for the publisher `name`.
    fn facet_slug(&self, name: &str) -> Result<String, Failure> {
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
            let slug = self.facet_slug(name)?;
            filters.echo("adopted_by", slug.as_str());
            let users = self
                .searched()
                .filter(|(_, known)| known.stable_slug() == slug);
            let uses = users.flat_map(|(id, _)| self.uses_of(*id));
            filters.adopted_by = Some(uses.map(|used| used.shown.entry_key.clone()).collect());
        }

        if let Some(number) = request.min_adopters.filter(|number| *number > 0) {
            filters.min_adopters = bounded("--min-adopters", number, MIN_ADOPTERS_MAX)?;
            filters.echo("min_adopters", number);
        }

        for wanted in &request.has {
            require_one_of("--has", wanted, Has::ALL.iter().map(|(name, _)| *name))?;
            let named = Has::ALL.iter().filter(|(name, _)| name == wanted);
            filters.has.extend(named.map(|(_, has)| *has));
        }
        if !request.has.is_empty() {
            filters.echo("has", request.has.clone());
        }
        Ok(())
    }
}

pub(crate) fn bounded(flag: &str, number: u64, limit: usize) -> Result<usize, Failure> {
    let valid = usize::try_from(number)
        .ok()
        .filter(|number| *number <= limit);
    valid.ok_or_else(|| invalid_value(flag, &number.to_string(), &format!("0..{limit}")))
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

#[derive(Debug)]
pub(crate) enum LicenceFilter {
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

    pub(crate) fn matches(&self, expression: &str) -> bool {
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

pub(crate) fn require_one_of<'a>(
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

pub(crate) fn invalid_value(flag: &str, value: &str, allowed: &str) -> Failure {
    failure!("error-usage-values", flag, value, allowed)
}

/// Parses a date or an age such as `7d`.
fn parse_since(text: &str, today: Date) -> Result<Date, Failure> {
    let invalid = || invalid_value("--since", text, "30d, 6w, 3m, 1y, 31.01.2026, 2026-01-31");
    if let Some(day) = lenient::date(text).or_else(|| text.parse().ok()) {
        return Ok(day);
    }
    let age = parse_age(text).ok_or_else(invalid)?;
    today.checked_sub(age).map_err(|_| invalid())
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
    use kreisnetz_api::failure::ErrorCode;

    use super::*;

    #[test]
    fn parses_ages_and_dates() {
        let today = date(2026, 11, 23);
        assert_eq!(parse_since("1y", today).unwrap(), date(2025, 11, 23));
        assert_eq!(parse_since("7d", today).unwrap(), date(2026, 11, 16));
        assert_eq!(parse_since("2026-02-01", today).unwrap(), date(2026, 2, 1));
        for shown in ["23.08.2026", "vor 3 Monaten", "3 months ago"] {
            assert_eq!(parse_since(shown, today).unwrap(), date(2026, 8, 23));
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
        assert_eq!(
            failure.hints(),
            [msg!("hint-usage-nearest", nearest = "mobility")]
        );
    }
}
