//! Table of this county's adoptions.

use super::{Cell, Sheet};
use crate::wording::text::{joined, line};
use crate::wording::{labels, notices};
use kreisnetz_api::AdoptionsData;
use kreisnetz_api::i18n::Language;

/// Builds a sheet with one row per adoption.
#[must_use]
pub fn sheet(data: &AdoptionsData, language: Language) -> Sheet {
    Sheet::of(
        language,
        &data.items,
        &[
            ("compare-title", &|item| Cell::text(&item.reference)),
            ("column-county", &|item| {
                Cell::text(line(&item.publisher.name))
            }),
            ("column-stage", &|item| {
                Cell::text(labels::stage(language, &item.stage))
            }),
            ("column-since", &|item| {
                item.since.map_or(Cell::Empty, Cell::Day)
            }),
            ("sheet-year", &|item| {
                item.cost.year_cents.map_or(Cell::Empty, Cell::Cents)
            }),
            ("sheet-once", &|item| {
                item.cost.once_cents.map_or(Cell::Empty, Cell::Cents)
            }),
            ("sheet-days", &|item| {
                item.cost.effort_days.map_or(Cell::Empty, Cell::Number)
            }),
            ("column-version", &|item| {
                Cell::optional(item.version.as_ref().map(line))
            }),
            ("sheet-latest", &|item| {
                let latest = notices::provider_state(language, item)
                    .or_else(|| item.latest_version.as_ref().map(line));
                let parts = [latest, notices::silence(language, item)];
                Cell::optional(Some(joined(parts, ", ")).filter(|text| !text.is_empty()))
            }),
            ("column-confirm-by", &|item| {
                item.confirm_by.map_or(Cell::Empty, Cell::Day)
            }),
        ],
    )
}
