//! How a spreadsheet was read, and `kreisnetz.known/1`: the known solutions that a product may be.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

use super::Document;
use crate::{KnownSolution, Problem, UntrustedText};

/// The results of looking up a product in the catalogs.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct KnownData {
    /// The solutions that the author may mean, the most widely used first.
    pub solutions: Vec<KnownSolution>,
    /// Id of the task that most counties chose for the product, or else that its words suggest.
    pub task: Option<String>,
}

/// How a spreadsheet was read. In its problems, `file` is a cell, a column or a row.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TableData {
    /// Names of the visible sheets, beginning with the one that was read. Empty for a CSV file.
    pub sheets: Vec<UntrustedText>,
    /// Number of the row with the headings, starting at 1.
    pub heading_row: u32,
    /// The encoding that was assumed, if the file leaves it open.
    pub encoding: Option<String>,
    pub columns: Vec<TableColumn>,
    pub rows: Vec<TableRow>,
    /// Remarks on the whole table.
    pub problems: Vec<Problem>,
}

#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TableColumn {
    /// The column's letters, such as `C`.
    pub name: String,
    pub heading: UntrustedText,
    /// The first value below the heading.
    pub sample: UntrustedText,
    /// What the column is read as, such as `vendor`; `null` if it is not read.
    pub field: Option<String>,
    /// Why the column is left out until the user decides.
    pub question: Option<Problem>,
}

#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TableRow {
    /// Number of the row, starting at 1.
    pub number: u32,
    pub name: UntrustedText,
    /// Slug of the adoption; `null` if the row is left out.
    pub slug: Option<String>,
    /// The cells of the columns that are read, by column.
    pub cells: BTreeMap<String, UntrustedText>,
    /// Why the row or some of its cells are left out, and what the user should check.
    pub problems: Vec<Problem>,
    /// The products of other counties that a new row may mean.
    pub known: Vec<KnownSolution>,
}

impl Document for KnownData {
    const SCHEMA: &'static str = "kreisnetz.known/1";
}
