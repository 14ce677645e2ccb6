//! A comparison as a table, with a column for each entry.

use std::iter::once;

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CompareData, Entry, FactValue, Freshness, terminal};

use super::{Cell, Sheet};
use crate::wording::{comparison, labels};

/// Converts a comparison to a localised sheet.
pub fn sheet(data: &CompareData, language: Language) -> Sheet {
    let items = || data.items.iter();
    let mut rows = Vec::new();
    if items().any(|item| item.freshness != Freshness::Current || item.recalled) {
        let cells = items().map(|item| freshness_cell(language, item));
        rows.push(labelled(&language.say("column-freshness"), cells));
    }
    for row in comparison::rows(language, data) {
        let values = row.values.iter().zip(&row.texts);
        let cells = values.map(|(value, text)| value_cell(row.key, value.as_ref(), text));
        rows.push(labelled(&row.label, cells));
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

fn labelled(label: &str, cells: impl Iterator<Item = Cell>) -> Vec<Cell> {
    once(Cell::text(label)).chain(cells).collect()
}

fn freshness_cell(language: Language, entry: &Entry) -> Cell {
    let text = labels::freshness(language, entry);
    if entry.recalled {
        Cell::alert(Some(text))
    } else {
        Cell::text(text)
    }
}

/// Returns a numeric cell for a value in the row `key` if possible, and otherwise its `text`.
fn value_cell(key: &str, value: Option<&FactValue>, text: &str) -> Cell {
    let numeric = match value {
        Some(FactValue::Cents(cents)) => Some(Cell::Cents(*cents)),
        Some(FactValue::Number(number) | FactValue::Counties(number)) => {
            Some(Cell::Number(*number))
        }
        // Other numbers keep their unit.
        Some(FactValue::Json(json)) if ["participants", "population"].contains(&key) => {
            json.as_u64().map(Cell::Number)
        }
        _ => None,
    };
    numeric.unwrap_or_else(|| Cell::text(text))
}
