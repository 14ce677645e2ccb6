//! `kreisnetz.compare/1`: entries side by side.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::Document;
use crate::Entry;

/// Entries side by side.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CompareData {
    /// The entries, in request order.
    pub items: Vec<Entry>,
    /// One row per property.
    pub rows: Vec<CompareRow>,
    /// Number of rows omitted because all cells are equal.
    pub equal: u64,
    /// The population that prices per inhabitant are multiplied by.
    pub population: Option<u64>,
}

/// One compared property, with a cell for each entry.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CompareRow {
    /// Property name, such as `licence`. Monetary keys end in `_cents`.
    pub key: String,
    /// A number, a string, a list of strings, a [`StatedRange`](crate::StatedRange), or `null` if
    /// unspecified. Strings from entries are untrusted.
    ///
    /// The rows `five_years`, `once` and `year` contain the publisher's [`Amount`](crate::Amount).
    /// `five_years_range`, `once_range` and `year_range` contain a [`CostRange`](crate::CostRange)
    /// over the publisher and all adopters. `unit_prices` contains a list of
    /// [`UnitPrice`](crate::UnitPrice), and `in_use` contains
    /// [`AdoptionCounts`](crate::AdoptionCounts).
    pub cells: Vec<Value>,
    /// Whether the cells differ.
    pub differs: bool,
}

impl Document for CompareData {
    const SCHEMA: &'static str = "kreisnetz.compare/1";
}
