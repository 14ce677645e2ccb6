//! A comparison as a table, with a column for each entry.

use std::iter::once;

use serde::Deserialize;
use serde_json::Value;

use super::{Cell, Sheet, csv};
use crate::wording::{comparison, costs, labels};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Amount, CompareData, Freshness, terminal};

/// Builds a localised sheet. Amounts are numeric cells, with their reliability in the row below.
#[must_use]
pub fn sheet(data: &CompareData, language: Language) -> Sheet {
    let references = data
        .items
        .iter()
        .map(|item| terminal::line(&item.reference));
    let mut rows = Vec::new();
    if data
        .items
        .iter()
        .any(|item| item.freshness != Freshness::Current)
    {
        let cells = data
            .items
            .iter()
            .map(|item| labels::freshness(language, item));
        rows.push(
            once(language.say("column-freshness"))
                .chain(cells)
                .map(Cell::text)
                .collect(),
        );
    }
    for row in comparison::rows(data) {
        let amounts: Vec<_> = row
            .cells
            .iter()
            .map(|cell| Amount::deserialize(cell).ok())
            .collect();
        let cells = row
            .cells
            .iter()
            .zip(&amounts)
            .zip(comparison::cells(language, data, row))
            .map(|((cell, amount), words)| match (amount, cell.as_u64()) {
                (Some(amount), _) => Cell::Cents(amount.cents),
                (_, Some(cents)) if row.key.ends_with("_cents") => Cell::Cents(cents),
                (_, Some(number)) if !row.key.contains("days") => Cell::Number(number),
                _ => Cell::text(words),
            });
        rows.push(
            once(Cell::text(comparison::name(language, data, row)))
                .chain(cells)
                .collect(),
        );
        if amounts.iter().any(Option::is_some) {
            let caveats = amounts
                .iter()
                .map(|amount| Cell::optional(amount.map(|amount| costs::caveat(language, amount))));
            rows.push(
                once(Cell::text(language.say("sheet-sureness")))
                    .chain(caveats)
                    .collect(),
            );
        }
    }
    Sheet {
        headings: once(language.say("column-compared"))
            .chain(references)
            .collect(),
        rows,
    }
}

/// Returns all rows as machine-readable CSV.
#[must_use]
pub fn csv(data: &CompareData) -> String {
    let references = data.items.iter().map(|item| item.reference.clone());
    let mut text = csv::line(once("row".to_owned()).chain(references), ",");
    if data.items.iter().any(|item| item.recalled) {
        let cells = data.items.iter().map(|item| item.recalled.to_string());
        text.push_str(&csv::line(once("recalled".to_owned()).chain(cells), ","));
    }
    for row in &data.rows {
        text.push_str(&csv::line(
            once(row.key.clone()).chain(row.cells.iter().map(plain)),
            ",",
        ));
    }
    text
}

/// Formats a cell for machine-readable output. List items are separated by semicolons.
#[must_use]
pub fn plain(cell: &Value) -> String {
    match cell {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(plain).collect::<Vec<_>>().join("; "),
        other => other.to_string(),
    }
}
