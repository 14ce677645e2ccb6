//! Table of search hits.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CostRange, Foreign, SearchHit, StatedRange};

use super::{Cell, Sheet, csv};
use crate::wording::text::{joined, line};
use crate::wording::{costs, labels};

/// CSV column names, matching the JSON field names.
const COLUMNS: [&str; 30] = [
    "ref",
    "kind",
    "title",
    "summary",
    "publisher",
    "ags",
    "state",
    "freshness",
    "updated",
    "version",
    "licence",
    "topics",
    "confirmed",
    "unconfirmed",
    "year_cents_min",
    "year_cents_max",
    "year_cents_counties",
    "once_cents_min",
    "once_cents_max",
    "once_cents_counties",
    "effort_days_min",
    "effort_days_max",
    "effort_days_counties",
    "same",
    "mirrored_from",
    "our_year_cents_min",
    "our_year_cents_max",
    "used_by",
    "contact",
    "silent_since",
];

/// Returns machine-readable CSV (RFC 4180). Multiple values in a cell are separated by semicolons.
#[must_use]
pub fn csv(hits: &[SearchHit]) -> String {
    let mut text = format!("{}\r\n", COLUMNS.join(","));
    for hit in hits {
        let entry = &hit.entry;
        let freshness = serde_json::to_value(entry.freshness)
            .ok()
            .and_then(|value| value.as_str().map(str::to_owned));
        let mut cells = vec![
            entry.reference.clone(),
            entry.kind.clone(),
            entry.title.as_untrusted().to_owned(),
            foreign(entry.summary.as_ref()).to_owned(),
            entry.publisher.name.as_untrusted().to_owned(),
            entry.publisher.ags.clone().unwrap_or_default(),
            entry.state.clone().unwrap_or_default(),
            freshness.unwrap_or_default(),
            entry.updated.to_string(),
            foreign(entry.version.as_ref()).to_owned(),
            foreign(entry.licence.as_ref()).to_owned(),
            entry.topics.join("; "),
            entry.adopters.confirmed.to_string(),
            entry.adopters.unconfirmed.to_string(),
        ];
        for range in ranges(hit) {
            let numbers = range.map_or([None; 3], |range| {
                [range.min, range.max, range.counties].map(Some)
            });
            cells.extend(
                numbers.map(|number| number.map(|number| number.to_string()).unwrap_or_default()),
            );
        }
        cells.push(same(hit));
        cells.push(mirrored_from(hit).to_owned());
        let year = hit.usage.costs.year;
        cells.extend([
            year.map(|year| year.min_cents.to_string())
                .unwrap_or_default(),
            year.map(|year| year.max_cents.to_string())
                .unwrap_or_default(),
            joined(hit.usage.used_by.iter().map(line), "; "),
            foreign(hit.usage.contact.as_ref().map(|contact| &contact.email)).to_owned(),
            (entry.silent_since.map(|since| since.to_string())).unwrap_or_default(),
        ]);
        text.push_str(&csv::line(cells, ","));
    }
    text
}

/// Builds a localised sheet with one row per hit.
#[must_use]
pub fn sheet(hits: &[SearchHit], language: Language) -> Sheet {
    let min =
        |range: Option<CostRange>| range.map_or(Cell::Empty, |range| Cell::Cents(range.min_cents));
    let max =
        |range: Option<CostRange>| range.map_or(Cell::Empty, |range| Cell::Cents(range.max_cents));
    Sheet::of(
        language,
        hits,
        &[
            ("compare-title", &|hit| Cell::text(line(&hit.entry.title))),
            ("column-county", &|hit| {
                Cell::text(line(&hit.entry.publisher.name))
            }),
            ("compare-topics", &|hit| {
                Cell::text(joined(
                    hit.entry
                        .topics
                        .iter()
                        .map(|topic| labels::topic(language, topic)),
                    "; ",
                ))
            }),
            ("sheet-year-min", &|hit| min(hit.usage.costs.year)),
            ("sheet-year-max", &|hit| max(hit.usage.costs.year)),
            ("compare-used_by", &|hit| {
                Cell::text(joined(hit.usage.used_by.iter().map(line), ", "))
            }),
            ("heading-contact", &|hit| {
                Cell::optional(hit.usage.contact.as_ref().map(labels::office))
            }),
            ("sheet-five-years-min", &|hit| {
                min(hit.usage.costs.five_years)
            }),
            ("sheet-five-years-max", &|hit| {
                max(hit.usage.costs.five_years)
            }),
            ("sheet-costs", &|hit| {
                Cell::text(costs::summary(language, &hit.usage.costs).join("; "))
            }),
            ("sheet-users", &|hit| {
                Cell::Number(hit.entry.adopters.confirmed + hit.entry.adopters.unconfirmed)
            }),
            ("column-summary", &|hit| {
                Cell::text(foreign(hit.entry.summary.as_ref()))
            }),
            ("column-kind", &|hit| {
                Cell::text(labels::kind(language, &hit.entry.kind))
            }),
            ("column-state", &|hit| {
                Cell::optional(
                    hit.entry
                        .state
                        .as_ref()
                        .map(|state| labels::state(language, state)),
                )
            }),
            ("compare-licence", &|hit| {
                Cell::text(foreign(hit.entry.licence.as_ref()))
            }),
            ("column-version", &|hit| {
                Cell::text(foreign(hit.entry.version.as_ref()))
            }),
            ("column-updated", &|hit| Cell::Day(hit.entry.updated.day())),
            ("column-freshness", &|hit| {
                Cell::text(labels::freshness(language, &hit.entry))
            }),
            ("column-entry", &|hit| Cell::text(&hit.entry.reference)),
            ("sheet-ags", &|hit| {
                Cell::optional(hit.entry.publisher.ags.clone())
            }),
            ("show-same", &|hit| Cell::text(same(hit))),
            ("compare-mirrored_from", &|hit| {
                Cell::text(mirrored_from(hit))
            }),
        ],
    )
}

fn ranges(hit: &SearchHit) -> [Option<StatedRange>; 3] {
    hit.stated.map_or([None; 3], |stated| {
        [
            stated.year_cents_range,
            stated.once_cents_range,
            stated.effort_days_range,
        ]
    })
}

fn same(hit: &SearchHit) -> String {
    hit.same_list
        .iter()
        .filter_map(|note| note.reference.as_deref())
        .collect::<Vec<_>>()
        .join("; ")
}

fn mirrored_from(hit: &SearchHit) -> &str {
    foreign(hit.entry.mirror.as_ref().map(|mirror| &mirror.source))
}

fn foreign(text: Option<&Foreign>) -> &str {
    text.map_or("", Foreign::as_untrusted)
}
