//! Table of search hits.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Price, SearchHit, UntrustedText};

use super::{Cell, Sheet};
use crate::wording::text::{join_nonempty, line};
use crate::wording::{costs, labels};

/// The position of the column that tells hits from related entries.
const MATCH_COLUMN: usize = 3;

/// Builds a localised sheet with one row for each hit, and then for each related entry.
pub fn sheet(hits: &[SearchHit], related: &[SearchHit], language: Language) -> Sheet {
    let mut sheet = entries(hits, language);
    sheet.rows.extend(entries(related, language).rows);

    let heading = language.say("sheet-match");
    sheet.headings.insert(MATCH_COLUMN, heading);
    for (index, row) in sheet.rows.iter_mut().enumerate() {
        let key = if index < hits.len() {
            "sheet-match-exact"
        } else {
            "sheet-match-related"
        };
        row.insert(MATCH_COLUMN, Cell::text(language.say(key)));
    }
    sheet
}

fn entries(hits: &[SearchHit], language: Language) -> Sheet {
    let lowest = |price: &Option<Price>| {
        let range = price.as_ref().and_then(Price::range);
        Cell::cents(range.map(|range| range.lowest.cents))
    };
    let highest = |price: &Option<Price>| {
        let range = price.as_ref().and_then(Price::range);
        Cell::cents(range.map(|range| range.highest.cents))
    };
    Sheet::from_items(
        language,
        "office-sheet-hits",
        hits,
        &[
            ("compare-title", &|hit| Cell::title(language, &hit.entry)),
            ("column-county", &|hit| {
                Cell::foreign(hit.entry.author().map(|author| &author.name))
            }),
            ("compare-tasks", &|hit| {
                Cell::text(labels::tasks(language, &hit.entry))
            }),
            ("sheet-costs", &|hit| {
                Cell::text(
                    costs::summary(language, &hit.usage.costs, hit.entry.publisher_name())
                        .join("; "),
                )
            }),
            ("compare-used_by", &|hit| {
                Cell::text(join_nonempty(hit.usage.used_by.iter().map(line), ", "))
            }),
            ("heading-contact", &|hit| {
                Cell::optional(hit.usage.contact.as_ref().map(labels::format_contact))
            }),
            ("sheet-year-lowest", &|hit| lowest(&hit.usage.costs.year)),
            ("sheet-year-highest", &|hit| highest(&hit.usage.costs.year)),
            ("sheet-once-lowest", &|hit| lowest(&hit.usage.costs.once)),
            ("sheet-once-highest", &|hit| highest(&hit.usage.costs.once)),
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
                Cell::optional(hit.entry.author().and_then(|author| author.ags.clone()))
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
