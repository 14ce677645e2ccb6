//! `kreisnetz.compare/1`: entries side by side.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::Document;
use crate::Entry;

/// Entries side by side.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CompareData {
    /// The entries, in the order in which they were named.
    pub items: Vec<Entry>,
    /// What is compared, a row each.
    pub rows: Vec<CompareRow>,
    /// Rows that are left out because their cells are equal.
    pub equal: u64,
    /// The population that prices per inhabitant are multiplied by.
    pub population: Option<u64>,
}

/// One compared property, with a cell for each entry.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CompareRow {
    /// Its name, such as `licence`; money ends in `_cents`.
    pub key: String,
    /// A number, a text, a list of texts, a [`StatedRange`](crate::StatedRange), or `null`
    /// where nothing is stated. Texts of entries are text of others.
    ///
    /// The rows `five_years`, `once` and `year` hold an [`Amount`](crate::Amount) of the publisher,
    /// `five_years_range`, `once_range` and `year_range` a [`CostRange`](crate::CostRange) over the
    /// publisher and all adopters, `unit_prices` a list of [`UnitPrice`](crate::UnitPrice), and
    /// `in_use` [`AdoptionCounts`](crate::AdoptionCounts).
    pub cells: Vec<Value>,
    /// Whether the cells differ.
    pub differs: bool,
}

impl Document for CompareData {
    const SCHEMA: &'static str = "kreisnetz.compare/1";
}
