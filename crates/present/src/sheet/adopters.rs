//! Table of an entry's adopters.

use super::{Cell, Sheet};
use crate::wording::{adopters, costs, labels, recalls, sourcing};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptersData, Amount};

/// Builds a sheet with one row per county.
pub fn sheet(data: &AdoptersData, language: Language) -> Sheet {
    let cents = |amount: Option<Amount>| Cell::cents(amount.map(|amount| amount.cents));
    Sheet::from_items(
        language,
        "sheet-users",
        &data.items,
        &[
            ("column-county", &|item| Cell::foreign(&item.publisher.name)),
            ("column-stage", &|item| {
                Cell::text(labels::stage(language, &item.stage))
            }),
            ("column-since", &|item| Cell::day(item.since)),
            ("office-recall", &|item| {
                Cell::alert(recalls::of_adopter(language, item))
            }),
            ("sheet-year", &|item| cents(item.experience.costs.year)),
            ("sheet-once", &|item| cents(item.experience.costs.once)),
            ("sheet-five-years", &|item| {
                cents(item.experience.costs.five_years)
            }),
            ("sheet-sureness", &|item| {
                Cell::optional(
                    item.experience
                        .costs
                        .five_years
                        .map(|sum| costs::caveat(language, sum)),
                )
            }),
            ("sheet-year-sureness", &|item| {
                let year = item.experience.costs.year;
                Cell::optional(year.map(|amount| costs::caveat(language, amount)))
            }),
            ("sheet-days", &|item| {
                item.experience
                    .costs
                    .effort_days
                    .map_or(Cell::Empty, Cell::Number)
            }),
            ("heading-contact", &|item| {
                Cell::optional(item.experience.contact.as_ref().map(labels::format_contact))
            }),
            ("label-operating_model", &|item| {
                Cell::optional(adopters::operating_model(language, &item.experience))
            }),
            ("label-adoption-dates", &|item| {
                Cell::text(adopters::timeline(language, &item.experience))
            }),
            ("compare-unit_prices", &|item| {
                Cell::text(costs::unit_prices(
                    language,
                    &item.experience.costs.unit_prices,
                ))
            }),
            ("column-version", &|item| Cell::foreign(&item.version)),
            ("label-adoption-provider", &|item| {
                Cell::foreign(&item.experience.contract.provider)
            }),
            ("heading-procurement", &|item| {
                Cell::optional(sourcing::procurement(language, &item.experience.contract))
            }),
            ("column-contract-until", &|item| {
                Cell::day(item.experience.contract.contract_until)
            }),
            ("adopt-note", &|item| Cell::foreign(&item.experience.note)),
        ],
    )
}
