//! Table of an entry's adopters.

use super::{Cell, Sheet};
use crate::wording::{adopters, costs, labels, recalls, sourcing};
use kreisnetz_api::AdoptersData;
use kreisnetz_api::i18n::Language;

/// Builds a sheet with one row per user.
pub fn sheet(data: &AdoptersData, language: Language) -> Sheet {
    Sheet::from_items(
        language,
        "sheet-users",
        &data.items,
        &[
            ("column-county", &|item| Cell::foreign(&item.publisher.name)),
            ("column-stage", &|item| {
                Cell::text(labels::stage(language, item.stage))
            }),
            ("column-since", &|item| Cell::day(item.since)),
            ("office-recall", &|item| {
                Cell::alert(recalls::of_adopter(language, item))
            }),
            ("compare-population", &|item| {
                item.inhabitants.map_or(Cell::Empty, Cell::Number)
            }),
            ("sheet-year", &|item| Cell::cents(item.costs.year_cents)),
            ("sheet-per-inhabitant", &|item| {
                Cell::cents(costs::cents_per_inhabitant(item).filter(|cents| *cents > 0))
            }),
            ("sheet-once", &|item| Cell::cents(item.costs.once_cents)),
            ("cost-covers", &|item| {
                Cell::text(costs::note(language, &item.costs))
            }),
            ("sheet-days", &|item| {
                item.effort_days.map_or(Cell::Empty, Cell::Number)
            }),
            ("heading-contact", &|item| {
                Cell::optional(item.contact.as_ref().map(labels::format_contact))
            }),
            ("label-operating_model", &|item| {
                Cell::optional(adopters::operating_model(language, item))
            }),
            ("record-changed", &|item| Cell::Day(item.updated.day())),
            ("column-version", &|item| Cell::foreign(&item.version)),
            ("label-adoption-provider", &|item| {
                Cell::foreign(&item.contract.provider)
            }),
            ("heading-procurement", &|item| {
                Cell::optional(sourcing::procurement(language, &item.contract))
            }),
            ("column-contract-until", &|item| {
                Cell::day(item.contract.contract_until)
            }),
            ("adopt-note", &|item| Cell::foreign(&item.note)),
        ],
    )
}
