//! Table of search hits.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CostRange, SearchHit, UntrustedText};

use super::{Cell, Sheet};
use crate::wording::text::{join_nonempty, line};
use crate::wording::{costs, labels, solution};

/// Builds a localised sheet with one row per hit.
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
