//! Validates search filters and translates them into index facets.

use std::collections::BTreeMap;

use jiff::Span;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use kreisnetz_api::SearchRequest;
use kreisnetz_api::facets::{FACETS, FAMILIES, Facet, MIN_ADOPTERS};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::schema::licence::{self, Family};
use kreisnetz_entries::text::slug_of;
use kreisnetz_entries::{typed, vocabulary};
use kreisnetz_search::{Query, Sort};
use serde_json::Value;

use super::QueryView;
use kreisnetz_replica::index::{MIN_ADOPTERS_MAX, hidden};

/// Sort order by confirmed adopters, each weighted by its similarity to this county.
pub(super) const SIMILAR: &str = "similar";
const LICENCE: &str = "licence";
/// Maximum number of indexed licence expressions that one filter value expands to. The most
/// frequent are kept.
const LICENCES_MAX: usize = 16;

/// Validated search filters, both as index facets and as echoed in the response.
#[derive(Debug, Default)]
pub(super) struct Filters {
    pub(super) facets: BTreeMap<String, Vec<String>>,
    pub(super) updated_since: Option<i64>,
    pub(super) given: BTreeMap<String, Value>,
}

impl Filters {
    fn add(&mut self, flag: &str, facet: &str, values: Vec<String>, typed: impl Into<Value>) {
        if !values.is_empty() {
            self.facets.insert(facet.to_owned(), values);
            self.given.insert(flag.to_owned(), typed.into());
        }
    }
}

impl QueryView {
    pub(super) fn filters(&self, request: &SearchRequest) -> Result<Filters, Failure> {
        let mut filters = Filters::default();
        let of_flags = [
            ("kind", &request.kind),
            ("topic", &request.topic),
            ("land", &request.land),
            (LICENCE, &request.licence),
            ("publisher", &request.publisher),
        ];
        for (name, typed) in of_flags {
            let meant = self.meant(&format!("--{name}"), name, typed)?;
            // Echo the requested licence, not every expression it expands to.
            let given = if name == LICENCE {
                typed.clone()
            } else {
                meant.clone()
            };
            filters.add(name, name, meant, given);
        }
        self.add_use(request, &mut filters)?;
        self.add_facets(&request.facet, &mut filters)?;
        if let Some(since) = &request.since {
            filters.updated_since = Some(start(since, self.today())?);
            filters
                .given
                .insert("since".to_owned(), since.as_str().into());
        }
        Ok(filters)
    }

    /// Adds the `--where FACET=VALUE` filters. Multiple values for one facet are combined with OR.
    fn add_facets(&self, typed: &[String], filters: &mut Filters) -> Result<(), Failure> {
        for text in typed {
            let Some((name, values)) = text
                .split_once('=')
                .filter(|(_, values)| !values.trim().is_empty())
            else {
                return Err(not_among("--where", text, "FACET=VALUE"));
            };
            let name = Facet::by_label(name)
                .map_or(name.trim(), |facet| facet.name)
                .to_owned();
            term("--where", &name, FACETS.iter().map(|facet| facet.name))?;
            let values: Vec<String> = values.split(',').map(str::to_owned).collect();
            let meant = self.meant(&format!("--where {name}"), &name, &values)?;
            filters.facets.entry(name).or_default().extend(meant);
        }
        if !typed.is_empty() {
            filters
                .given
                .insert("where".to_owned(), typed.to_vec().into());
        }
        Ok(())
    }

    /// Resolves user input to facet values.
    fn meant(&self, flag: &str, name: &str, typed: &[String]) -> Result<Vec<String>, Failure> {
        match (name, Facet::named(name)) {
            (LICENCE, _) => self.licences(flag, typed),
            ("publisher", _) => typed
                .iter()
                .map(|name| self.indexed_slug(name.trim()))
                .collect(),
            (_, Some(facet)) => facet
                .rejoin(typed)
                .iter()
                .map(|word| value(flag, facet, word))
                .collect(),
            (_, None) => Err(Failure::internal(format!("no facet {name}"))),
        }
    }

    /// Returns the slug under which a publisher is indexed. Members in a dispute share one slug,
    /// which is accepted here because facet links use it.
    fn indexed_slug(&self, name: &str) -> Result<String, Failure> {
        if (self.searched()).any(|(_, known)| known.is_disputed && known.stable_slug() == name) {
            return Ok(name.to_owned());
        }
        Ok(self.publisher(name)?.stable_slug())
    }

    fn add_use(&self, request: &SearchRequest, filters: &mut Filters) -> Result<(), Failure> {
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
                return Err(not_among(
                    "--min-adopters",
                    &number.to_string(),
                    &format!("0..{MIN_ADOPTERS_MAX}"),
                ));
            }
        }
        for wanted in &request.has {
            term("--has", wanted, hidden::HAS.iter().map(|(name, _)| *name))?;
            let facets = hidden::HAS.iter().filter(|(name, _)| name == wanted);
            facets.for_each(|(_, facet)| {
                filters.add(
                    "has",
                    facet,
                    vec![hidden::YES.to_owned()],
                    request.has.clone(),
                )
            });
        }
        Ok(())
    }

    /// Expands each licence or licence family to the matching expressions in the index.
    fn licences(&self, flag: &str, typed: &[String]) -> Result<Vec<String>, Failure> {
        if typed.is_empty() {
            return Ok(Vec::new());
        }
        let everything = self.search_index(&Query::default())?;
        let held = everything
            .facets
            .get(LICENCE)
            .map(Vec::as_slice)
            .unwrap_or_default();
        let mut meant = Vec::new();
        for text in typed {
            let wanted = Licence::parse(flag, text.trim())?;
            let found = held
                .iter()
                .map(|(expression, _)| expression)
                .filter(|expression| wanted.is(expression));
            meant.extend(found.take(LICENCES_MAX).cloned());
            // Also add the value as typed. If no entry uses the licence, the filter is then
            // non-empty and yields no hits.
            meant.push(text.clone());
        }
        meant.sort();
        meant.dedup();
        Ok(meant)
    }
}

/// Resolves `word` to a value of `facet`.
fn value(flag: &str, facet: &Facet, word: &str) -> Result<String, Failure> {
    facet.value(word).map_or_else(
        || match facet.refusal(flag, word) {
            Some(failure) => Err(failure),
            None => term(flag, word, facet.values().into_iter()).map(|()| word.to_owned()),
        },
        Ok,
    )
}

/// A parsed licence filter.
enum Licence {
    Family(Family),
    Expression(String),
}

impl Licence {
    fn parse(flag: &str, text: &str) -> Result<Self, Failure> {
        if let Some(family) = FAMILIES
            .into_iter()
            .find(|family| family.name() == slug_of(text))
        {
            return Ok(Self::Family(family));
        }
        licence::canonical(text)
            .map(Self::Expression)
            .map_err(|error| {
                let failure = not_among(
                    flag,
                    text,
                    "SPDX, permissive, copyleft, public-domain, open-data, not-open",
                );
                with_nearest(failure, error.nearest)
            })
    }

    fn is(&self, expression: &str) -> bool {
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

/// Checks that `value` is in `allowed`.
fn term<'a>(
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
        not_among(flag, value, &allowed.join(", ")),
        nearest,
    ))
}

pub(super) fn not_among(flag: &str, value: &str, allowed: &str) -> Failure {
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

/// Parses the `--sort` value.
pub(super) fn sort(text: Option<&str>) -> Result<Sort, Failure> {
    match text {
        None | Some("relevance") => Ok(Sort::Relevance),
        // Sort by adopters first, which puts entries with confirmed adopters at the top. The hits
        // are re-sorted by similarity afterwards.
        Some(SIMILAR) => Ok(Sort::Adopters),
        Some("fresh") => Ok(Sort::Fresh),
        Some("adopters") => Ok(Sort::Adopters),
        Some(other) => {
            term(
                "--sort",
                other,
                ["relevance", "fresh", "adopters", SIMILAR].into_iter(),
            )?;
            Ok(Sort::Relevance)
        }
    }
}

/// Parses a date or an age (`7d`, `3m`, `1y`) and returns the start of that day as a Unix
/// timestamp.
fn start(text: &str, today: Date) -> Result<i64, Failure> {
    let wrong = || not_among("--since", text, "30d, 6w, 3m, 1y, 31.01.2026, 2026-01-31");
    let day = match typed::date(text).or_else(|| text.parse().ok()) {
        Some(day) => day,
        None => today
            .checked_sub(span(text).ok_or_else(wrong)?)
            .map_err(|_| wrong())?,
    };
    day.to_zoned(TimeZone::UTC)
        .map(|start| start.timestamp().as_second())
        .map_err(|_| wrong())
}

/// Parses `3m`, or an age as displayed in lists: `vor 3 Monaten`, `3 months ago`, `gestern`.
fn span(text: &str) -> Option<Span> {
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
        assert_eq!(start("1y", today).unwrap(), day(date(2025, 11, 23)));
        assert_eq!(start("7d", today).unwrap(), day(date(2026, 11, 16)));
        assert_eq!(start("2026-02-01", today).unwrap(), day(date(2026, 2, 1)));
        for shown in ["23.08.2026", "vor 3 Monaten", "3 months ago"] {
            assert_eq!(start(shown, today).unwrap(), day(date(2026, 8, 23)));
        }
        for wrong in [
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
                start(wrong, today).unwrap_err().slug(),
                ErrorCode::Usage,
                "{wrong}"
            );
        }
    }

    #[test]
    fn licence_matches_family_and_alternatives() {
        assert!(
            Licence::parse("--licence", "copyleft")
                .unwrap()
                .is("EUPL-1.2")
        );
        assert!(
            !Licence::parse("--licence", "permissive")
                .unwrap()
                .is("EUPL-1.2")
        );
        assert!(
            Licence::parse("--licence", "mit")
                .unwrap()
                .is("MIT OR Apache-2.0")
        );
        assert!(Licence::parse("--licence", "no licence").is_err());
    }

    #[test]
    fn misspelt_value_suggests_nearest() {
        let failure = value("--topic", Facet::named("topic").unwrap(), "mobilty").unwrap_err();
        assert_eq!(failure.context()["nearest"], "mobility");
        assert!(sort(Some("simlar")).is_err());
    }
}
