//! Table of this county's adoptions.

use super::{Cell, Sheet};
use crate::wording::text::{join_nonempty, line};
use crate::wording::{labels, notices, sourcing};
use kreisnetz_api::AdoptionsData;
use kreisnetz_api::i18n::Language;

/// Builds a sheet with one row per adoption.
#[must_use]
pub fn sheet(data: &AdoptionsData, language: Language) -> Sheet {
    Sheet::from_items(
        language,
        &data.items,
        &[
            ("compare-title", &|item| Cell::text(&item.reference)),
            ("column-county", &|item| Cell::foreign(&item.publisher.name)),
            ("column-stage", &|item| {
                Cell::text(labels::stage(language, &item.stage))
            }),
            ("column-since", &|item| {
                item.since.map_or(Cell::Empty, Cell::Day)
            }),
            ("sheet-year", &|item| Cell::cents(item.cost.year_cents)),
            ("sheet-once", &|item| Cell::cents(item.cost.once_cents)),
            ("sheet-days", &|item| {
                item.cost.effort_days.map_or(Cell::Empty, Cell::Number)
            }),
            ("column-version", &|item| Cell::foreign(&item.version)),
            ("sheet-latest", &|item| {
                let latest = notices::provider_state(language, item)
                    .or_else(|| item.latest_version.as_ref().map(line));
                let parts = [latest, notices::silence_badge(language, item)];
                Cell::text(join_nonempty(parts, ", "))
            }),
            ("column-confirm-by", &|item| {
                item.confirm_by.map_or(Cell::Empty, Cell::Day)
            }),
            ("column-product", &|item| Cell::foreign(&item.product)),
            ("label-adoption-provider", &|item| {
                Cell::foreign(&item.contract.provider)
            }),
            ("heading-procurement", &|item| {
                Cell::optional(sourcing::procurement(language, &item.contract))
            }),
            ("column-contract-until", &|item| {
                (item.contract.contract_until).map_or(Cell::Empty, Cell::Day)
            }),
            ("adopt-note", &|item| Cell::foreign(&item.note)),
        ],
    )
}
