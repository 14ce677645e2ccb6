//! Table of search hits.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CostRange, SearchHit, UntrustedText};
use serde_json::{Value, json};

use super::{Cell, Sheet, csv};
use crate::wording::text::{join_nonempty, line};
use crate::wording::{costs, labels, solution};

/// Returns the CSV columns of `hit` as name-value pairs. If `hit` is `None`, all values are null.
fn record(hit: Option<&SearchHit>) -> [(&'static str, Value); 31] {
    let entry = hit.map(|hit| &hit.entry);
    let usage = hit.map(|hit| &hit.usage);
    let stated = hit.and_then(|hit| hit.stated);
    let year = stated.and_then(|stated| stated.year_cents_range);
    let once = stated.and_then(|stated| stated.once_cents_range);
    let effort = stated.and_then(|stated| stated.effort_days_range);
    let all_year = usage.and_then(|usage| usage.costs.year);
    let contact = usage.and_then(|usage| usage.contact.as_ref());
    [
        ("ref", json!(entry.map(|it| &it.reference))),
        ("kind", json!(entry.map(|it| &it.kind))),
        ("title", json!(entry.map(|it| &it.title))),
        ("summary", json!(entry.map(|it| &it.summary))),
        ("publisher", json!(entry.map(|it| &it.publisher.name))),
        ("ags", json!(entry.map(|it| &it.publisher.ags))),
        ("state", json!(entry.map(|it| &it.state))),
        ("freshness", json!(entry.map(|it| it.freshness))),
        ("updated", json!(entry.map(|it| it.updated))),
        ("version", json!(entry.map(|it| &it.version))),
        ("licence", json!(entry.map(|it| &it.licence))),
        ("topics", json!(entry.map(|it| &it.topics))),
        ("confirmed", json!(entry.map(|it| it.adopters.confirmed))),
        (
            "unconfirmed",
            json!(entry.map(|it| it.adopters.unconfirmed)),
        ),
        ("year_cents_min", json!(year.map(|it| it.min))),
        ("year_cents_max", json!(year.map(|it| it.max))),
        ("year_cents_counties", json!(year.map(|it| it.counties))),
        ("once_cents_min", json!(once.map(|it| it.min))),
        ("once_cents_max", json!(once.map(|it| it.max))),
        ("once_cents_counties", json!(once.map(|it| it.counties))),
        ("effort_days_min", json!(effort.map(|it| it.min))),
        ("effort_days_max", json!(effort.map(|it| it.max))),
        ("effort_days_counties", json!(effort.map(|it| it.counties))),
        ("same", json!(hit.map(equivalents))),
        ("mirrored_from", json!(hit.and_then(mirrored_from))),
        ("all_year_cents_min", json!(all_year.map(|it| it.min_cents))),
        ("all_year_cents_max", json!(all_year.map(|it| it.max_cents))),
        ("used_by", json!(usage.map(|it| &it.used_by))),
        ("contact", json!(contact.map(|it| &it.email))),
        ("silent_since", json!(entry.map(|it| it.silent_since))),
        ("recalled", json!(entry.map(|it| it.recalled))),
    ]
}

/// Returns machine-readable CSV (RFC 4180). Multiple values in a cell are separated by semicolons.
#[must_use]
pub fn csv(hits: &[SearchHit]) -> String {
    let mut text = csv::line(record(None).map(|(name, _)| name.to_owned()));
    for hit in hits {
        text += &csv::line(record(Some(hit)).map(|(_, value)| csv::plain(&value)));
    }
    text
}

/// Builds a localised sheet with one row per hit.
#[must_use]
pub fn sheet(hits: &[SearchHit], language: Language) -> Sheet {
    let min = |range: Option<CostRange>| Cell::cents(range.map(|range| range.min_cents));
    let max = |range: Option<CostRange>| Cell::cents(range.map(|range| range.max_cents));
    let median = |range: Option<CostRange>| Cell::cents(range.and_then(|range| range.median()));
    Sheet::from_items(
        language,
        "office-sheet-hits",
        hits,
        &[
            ("compare-title", &|hit| Cell::title(language, &hit.entry)),
            ("column-county", &|hit| {
                let is_offered = hit.entry.product.is_none();
                Cell::foreign(is_offered.then_some(&hit.entry.publisher.name))
            }),
            ("compare-topics", &|hit| {
                Cell::text(labels::topics(language, &hit.entry, "; "))
            }),
            ("sheet-year-min", &|hit| min(hit.usage.costs.year)),
            ("sheet-year-max", &|hit| max(hit.usage.costs.year)),
            ("compare-used_by", &|hit| {
                Cell::text(join_nonempty(hit.usage.used_by.iter().map(line), ", "))
            }),
            ("heading-contact", &|hit| {
                Cell::optional(hit.usage.contact.as_ref().map(labels::format_contact))
            }),
            ("sheet-five-years-min", &|hit| {
                min(hit.usage.costs.five_years)
            }),
            ("sheet-five-years-max", &|hit| {
                max(hit.usage.costs.five_years)
            }),
            ("sheet-year-median", &|hit| median(hit.usage.costs.year)),
            ("sheet-five-years-median", &|hit| {
                median(hit.usage.costs.five_years)
            }),
            ("sheet-costs", &|hit| {
                Cell::text(costs::summary(language, &hit.usage.costs).join("; "))
            }),
            ("sheet-users", &|hit| {
                Cell::Number(hit.entry.adopters.running())
            }),
            ("column-summary", &|hit| Cell::foreign(&hit.entry.summary)),
            ("column-kind", &|hit| {
                Cell::text(solution::kind(language, &hit.entry))
            }),
            ("column-state", &|hit| {
                let state = hit.entry.state.as_ref();
                Cell::optional(state.map(|state| labels::state(language, state)))
            }),
            ("compare-licence", &|hit| Cell::foreign(&hit.entry.licence)),
            ("column-version", &|hit| Cell::foreign(&hit.entry.version)),
            ("column-updated", &|hit| Cell::Day(hit.entry.updated.day())),
            ("column-freshness", &|hit| {
                Cell::text(labels::freshness(language, &hit.entry))
            }),
            ("column-entry", &|hit| Cell::text(&hit.entry.reference)),
            ("sheet-ags", &|hit| {
                Cell::optional(hit.entry.publisher.ags.clone())
            }),
            ("show-same", &|hit| Cell::text(equivalents(hit))),
            ("compare-mirrored_from", &|hit| {
                Cell::foreign(mirrored_from(hit))
            }),
            ("solution-column", &|hit| {
                Cell::text(solution::product(language, &hit.entry))
            }),
            ("solution-heading", &|hit| Cell::text(joined(hit))),
            ("like-column", &|hit| {
                Cell::text(solution::peer_uses(language, hit))
            }),
        ],
    )
}

fn equivalents(hit: &SearchHit) -> String {
    join_nonempty(hit.same_list.iter().map(|it| it.reference.clone()), "; ")
}

/// Lists the other entries that were merged into `hit`.
fn joined(hit: &SearchHit) -> String {
    let entries = hit.solution.iter().flat_map(|it| &it.entries);
    let others = entries.filter(|it| it.reference != hit.entry.reference);
    join_nonempty(others.map(|it| it.reference.clone()), "; ")
}

fn mirrored_from(hit: &SearchHit) -> Option<&UntrustedText> {
    Some(&hit.entry.mirror.as_ref()?.source)
}
