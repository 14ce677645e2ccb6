//! A comparison as a table, with a column for each entry.

use std::iter::once;

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CompareData, FactValue, Freshness, terminal};

use super::{Cell, Sheet};
use crate::wording::{comparison, costs, labels};

/// Converts a comparison to a localised sheet.
pub fn sheet(data: &CompareData, language: Language) -> Sheet {
    let items = || data.items.iter();
    let mut rows = Vec::new();
    let mut push = |label: String, cells: Vec<Cell>| {
        rows.push(once(Cell::text(label)).chain(cells).collect());
    };
    if items().any(|item| item.freshness != Freshness::Current || item.recalled) {
        let cells = items().map(|item| match labels::freshness(language, item) {
            text if item.recalled => Cell::alert(Some(text)),
            text => Cell::text(text),
        });
        push(language.say("column-freshness"), cells.collect());
    }
    for row in comparison::rows(language, data) {
        let cell = |(value, text): (&Option<FactValue>, &String)| match value {
            Some(FactValue::Amount(amount)) => Cell::Cents(amount.cents),
            Some(FactValue::Cents(cents)) => Cell::Cents(*cents),
            Some(FactValue::Number(number) | FactValue::Counties(number)) => Cell::Number(*number),
            // Numbers of days keep their unit.
            Some(FactValue::Json(json)) if !row.key.contains("days") => {
                json.as_u64().map_or_else(|| Cell::text(text), Cell::Number)
            }
            _ => Cell::text(text),
        };
        let caveat = |value: &Option<FactValue>| match value {
            Some(FactValue::Amount(amount)) => Cell::text(costs::caveat(language, *amount)),
            _ => Cell::Empty,
        };
        let cells = row.values.iter().zip(&row.texts).map(cell).collect();
        let caveats: Vec<_> = row.values.iter().map(caveat).collect();
        push(row.label, cells);
        if caveats.iter().any(|caveat| *caveat != Cell::Empty) {
            push(language.say("sheet-sureness"), caveats);
        }
    }
    let headings = once(language.say("column-compared"))
        .chain(items().map(|item| terminal::line(&item.reference)))
        .collect();
    Sheet {
        name: language.say("office-sheet-comparison"),
        headings,
        rows,
    }
}
