//! The rows of a comparison.

use kreisnetz_entries::vocabulary::{STATE, TOPIC};
use serde::Deserialize;
use serde_json::Value;

use super::text::joined;
use super::{adopters, costs, fields, labels};
use kreisnetz_api::i18n::{Language, args, whole};
use kreisnetz_api::{
    AdoptionCounts, Amount, CompareData, CompareRow, CostRange, StatedRange, UnitPrice,
};

/// Rows omitted from human-readable comparisons of solutions, because other rows cover them.
const FOR_PROGRAMS: [&str; 11] = [
    "confirmed",
    "unconfirmed",
    "on_the_way",
    "ended",
    "latest_adoption",
    "year_cents",
    "effort_days",
    "adopters_year_cents",
    "adopters_once_cents",
    "adopters_effort_days",
    "maintained_until",
];

/// Returns the rows to show in human-readable output.
pub fn rows(data: &CompareData) -> impl Iterator<Item = &CompareRow> {
    let of_solutions = data.items.iter().all(kreisnetz_api::Entry::is_solution);
    data.rows
        .iter()
        .filter(move |row| !(of_solutions && FOR_PROGRAMS.contains(&row.key.as_str())))
}

/// Returns the value of `row` if it is the same for all solutions and can be understood without the
/// row's label.
#[must_use]
pub fn common(language: Language, data: &CompareData, row: &CompareRow) -> Option<String> {
    let value = row
        .cells
        .first()
        .filter(|value| !row.differs && *value != "unknown")?;
    match row.key.as_str() {
        _ if !data.items.iter().all(kreisnetz_api::Entry::is_solution) => None,
        "state" => Some(labels::spoken(&STATE, language, value.as_str()?)),
        "kind" | "type" | "topics" | "evidence" | "licence" | "privacy" | "accessibility" => {
            Some(cell(language, data, row, value))
        }
        _ => None,
    }
}

/// Returns the localised label of a row.
#[must_use]
pub fn name(language: Language, data: &CompareData, row: &CompareRow) -> String {
    schema_of(data, row)
        .and_then(|kind| Some(fields::one(language, kind, &row.key, &Value::Null)?.name))
        .or_else(|| Some(TOPIC.term(&row.key)?.label(language.tag()).to_owned()))
        .unwrap_or_else(|| language.say(&format!("compare-{}", row.key)))
}

/// Returns the localised cells of a row.
#[must_use]
pub fn cells(language: Language, data: &CompareData, row: &CompareRow) -> Vec<String> {
    let worded = |(column, value)| match data.items.get(column) {
        Some(entry) if row.key == "maintenance" => {
            cell(language, data, row, &fields::maintenance(entry, value))
        }
        _ => cell(language, data, row, value),
    };
    row.cells.iter().enumerate().map(worded).collect()
}

fn cell(language: Language, data: &CompareData, row: &CompareRow, cell: &Value) -> String {
    if cell.is_null() {
        return language.say(if row.key == "used_by" {
            "use-nobody"
        } else {
            "not-stated"
        });
    }
    schema_of(data, row)
        .and_then(|kind| Some(fields::one(language, kind, &row.key, cell)?.text))
        .or_else(|| figure(language, &row.key, cell))
        .unwrap_or_else(|| plain(language, &row.key, cell))
}

/// Returns the entry kind whose schema defines the row's field, if any.
fn schema_of<'a>(data: &'a CompareData, row: &CompareRow) -> Option<&'a str> {
    match (data.items.first()?.kind.as_str(), row.key.as_str()) {
        ("asset" | "service", "maintenance" | "privacy" | "accessibility") => Some("asset"),
        ("asset" | "service" | "county" | "strategy" | "programme", _) => None,
        (kind, _) => Some(kind),
    }
}

fn figure(language: Language, key: &str, cell: &Value) -> Option<String> {
    Some(match key {
        "five_years" | "once" | "year" => {
            costs::qualified(language, Amount::deserialize(cell).ok()?)
        }
        "five_years_range" | "once_range" | "year_range" => {
            costs::qualified(language, CostRange::deserialize(cell).ok()?)
        }
        "unit_prices" => costs::unit_prices(language, &Vec::<UnitPrice>::deserialize(cell).ok()?),
        "effort_days_range" => costs::days(language, StatedRange::deserialize(cell).ok()?),
        "like_mine" => language.text("compared-counties", &args!["count" => cell.as_u64()?]),
        "in_use" => adopters::in_use(language, AdoptionCounts::deserialize(cell).ok()?, &[]),
        _ => return None,
    })
}

fn plain(language: Language, key: &str, cell: &Value) -> String {
    match (cell, cell.as_u64()) {
        (_, Some(cents)) if key.ends_with("_cents") => labels::euros(language, cents),
        (_, Some(number)) => whole(language, number),
        (Value::Array(items), _) => {
            joined(items.iter().map(|item| plain(language, key, item)), ", ")
        }
        (Value::String(text), _) => labels::value(language, key, text),
        (other, _) => kreisnetz_api::terminal::line(&other.to_string()),
    }
}
