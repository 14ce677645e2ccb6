//! A comparison as a table, with a column for each entry.

use std::iter::once;

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CompareData, FactValue, Freshness, terminal};

use super::{Cell, Sheet};
use crate::wording::{comparison, labels};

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
            Some(FactValue::Price(price)) => {
                price.median().map_or_else(|| Cell::text(text), Cell::Cents)
            }
            Some(FactValue::Cents(cents)) => Cell::Cents(*cents),
            Some(FactValue::Number(number) | FactValue::Counties(number)) => Cell::Number(*number),
            // Other numbers keep their unit.
            Some(FactValue::Json(json)) if ["participants", "population"].contains(&row.key) => {
                json.as_u64().map_or_else(|| Cell::text(text), Cell::Number)
            }
            _ => Cell::text(text),
        };

        let cells = row.values.iter().zip(&row.texts).map(cell).collect();
        push(row.label, cells);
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
