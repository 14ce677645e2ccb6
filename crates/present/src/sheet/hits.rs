//! Table of search hits.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Price, SearchHit, UntrustedText};

use super::{Cell, Sheet};
use crate::wording::text::{join_nonempty, line};
use crate::wording::{costs, labels};

/// Builds a localised sheet with one row per hit.
pub fn sheet(hits: &[SearchHit], language: Language) -> Sheet {
    let median = |price: &Option<Price>| Cell::cents(price.as_ref().and_then(Price::median));
    Sheet::from_items(
        language,
        "office-sheet-hits",
        hits,
        &[
            ("compare-title", &|hit| Cell::title(language, &hit.entry)),
            ("column-county", &|hit| {
                let is_offered = !hit.entry.is_outside();
                Cell::foreign(is_offered.then_some(&hit.entry.publisher.name))
            }),
            ("compare-tasks", &|hit| {
                Cell::text(labels::tasks(language, &hit.entry))
            }),
            ("sheet-costs", &|hit| {
                Cell::text(
                    costs::summary(language, &hit.usage.costs, &hit.entry.publisher.name)
                        .join("; "),
                )
            }),
            ("compare-used_by", &|hit| {
                Cell::text(join_nonempty(hit.usage.used_by.iter().map(line), ", "))
            }),
            ("heading-contact", &|hit| {
                Cell::optional(hit.usage.contact.as_ref().map(labels::format_contact))
            }),
            ("sheet-year-median", &|hit| median(&hit.usage.costs.year)),
            ("sheet-once-median", &|hit| median(&hit.usage.costs.once)),
            ("sheet-users", &|hit| {
                Cell::Number(hit.entry.adopters.running())
            }),
            ("column-summary", &|hit| Cell::foreign(&hit.entry.summary)),
            ("column-kind", &|hit| {
                Cell::text(labels::kind(language, &hit.entry.kind))
            }),
            ("column-state", &|hit| {
                Cell::optional(labels::state(language, &hit.entry))
            }),
            ("compare-licence", &|hit| Cell::foreign(&hit.entry.licence)),
            ("column-version", &|hit| Cell::foreign(&hit.entry.version)),
            ("column-updated", &|hit| Cell::Day(hit.entry.updated.day())),
            ("column-freshness", &|hit| {
                Cell::text(labels::freshness(language, &hit.entry))
            }),
            ("column-entry", &|hit| Cell::text(&hit.entry.reference)),
            ("sheet-ags", &|hit| {
                if hit.entry.is_outside() {
                    return Cell::Empty;
                }
                Cell::optional(hit.entry.publisher.ags.clone())
            }),
            ("compare-mirrored_from", &|hit| {
                Cell::foreign(mirrored_from(hit))
            }),
            ("compare-vendor", &|hit| {
                Cell::foreign(
                    hit.entry
                        .product
                        .as_ref()
                        .and_then(|product| product.vendor.as_ref()),
                )
            }),
        ],
    )
}

fn mirrored_from(hit: &SearchHit) -> Option<&UntrustedText> {
    Some(&hit.entry.mirror.as_ref()?.source)
}
