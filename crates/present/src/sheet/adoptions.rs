//! The register of this county's adoptions, in the format that the import reads.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptionItem, Costs};
use kreisnetz_entries::vocabulary::{OPERATING_MODEL, PROCUREMENT, STAGE};

use super::{Cell, Sheet};
use crate::wording::text::{join_nonempty, line};
use crate::wording::{labels, notices};

/// Builds a sheet with one row per adoption. Importing it changes nothing.
///
/// It has no long texts, because the import would strip their markup.
pub fn sheet(items: &[AdoptionItem], language: Language) -> Sheet {
    let term = |vocabulary, value: Option<&str>| {
        Cell::optional(value.map(|value| labels::term(vocabulary, language, value)))
    };
    Sheet::from_items(
        language,
        "ours-list-uses",
        items,
        &[
            ("sheet-register-name", &|item| Cell::foreign(&item.title)),
            ("sheet-register-vendor", &|item| Cell::foreign(&item.maker)),
            ("sheet-register-tasks", &|item| {
                let tasks = item.tasks.iter().map(|id| labels::task(language, id));
                Cell::text(join_nonempty(tasks, "; "))
            }),
            ("sheet-register-stage", &|item| {
                term(&STAGE, Some(item.stage.value()))
            }),
            ("sheet-register-yearly", &|item| {
                amount(&item.costs, item.costs.year_cents)
            }),
            ("sheet-register-once", &|item| {
                amount(&item.costs, item.costs.once_cents)
            }),
            ("sheet-register-covers", &|item| {
                Cell::foreign(&item.costs.covers)
            }),
            ("sheet-register-provider", &|item| {
                Cell::foreign(&item.contract.provider)
            }),
            ("sheet-register-model", &|item| {
                term(&OPERATING_MODEL, item.operating_model.as_deref())
            }),
            ("sheet-register-procurement", &|item| {
                term(&PROCUREMENT, item.contract.procurement.as_deref())
            }),
            ("column-contract-until", &|item| {
                Cell::day(item.contract.contract_until)
            }),
            // The import does not read the remaining columns.
            ("column-since", &|item| Cell::day(item.since)),
            ("sheet-days", &|item| {
                item.effort_days.map_or(Cell::Empty, Cell::Number)
            }),
            ("column-version", &|item| {
                let version = item.version.as_ref().map(line).unwrap_or_default();
                Cell::marked(language, version, item.is_recalled())
            }),
            ("sheet-latest", &|item| {
                let latest = notices::provider_state(language, item)
                    .or_else(|| item.latest_version.as_ref().map(line));
                let parts = [latest, notices::silence_badge(language, item)];
                Cell::text(join_nonempty(parts, ", "))
            }),
            ("column-confirm-by", &|item| Cell::day(item.confirm_by)),
        ],
    )
}

fn amount(costs: &Costs, cents: Option<u64>) -> Cell {
    match cents {
        Some(cents) if costs.is_estimate => {
            Cell::text(format!("ca. {},{:02}", cents / 100, cents % 100))
        }
        _ => Cell::cents(cents),
    }
}
