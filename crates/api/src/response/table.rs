//! `kreisnetz.table_import/1` and `kreisnetz.known/1`: the result of importing an inventory, and
//! the known solutions for one of its rows.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Difference, KnownSolution, Problem, UntrustedText};

/// What the catalogs contain about a product.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct KnownData {
    /// Matching solutions, best match first.
    pub solutions: Vec<KnownSolution>,
    /// Slug of this county's adoption of the product.
    pub own_adoption: Option<String>,
}

/// The report of importing an inventory.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TableImportData {
    pub dry_run: bool,
    pub sheets: Vec<TableSheet>,
    /// The rows in table order, followed by the drafts whose rows have vanished.
    pub items: Vec<TableItem>,
}

/// How a sheet was read. A sheet without `columns` was skipped.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TableSheet {
    /// Empty for a CSV file.
    pub name: UntrustedText,
    pub columns: Vec<TableColumn>,
}

#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TableColumn {
    pub heading: UntrustedText,
    /// What the column was read as, such as `vendor`; `null` if it was not read.
    pub field: Option<String>,
}

/// Import result for one product.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TableItem {
    pub name: UntrustedText,
    /// The cell that contains the name, such as `A17` or `Software!A17`; `null` for a vanished row.
    pub cell: Option<UntrustedText>,
    /// Slug of the draft; `null` if the row was refused or skipped.
    pub slug: Option<String>,
    pub outcome: TableOutcome,
    /// Changes to an existing draft.
    pub changes: Vec<Difference>,
    /// Manual edits that conflict with the table and were preserved.
    pub kept: Vec<Difference>,
    /// Why the row or some of its cells were left out. `file` is the cell and `key` its heading.
    pub problems: Vec<Problem>,
    pub known: Vec<KnownSolution>,
}

/// Effect of an import on the draft of a product.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum TableOutcome {
    New,
    Changed,
    #[default]
    Unchanged,
    /// Only the date of the yearly confirmation was renewed.
    Confirmed,
    /// The row needs no draft, for example because it repeats another row.
    Skipped,
    /// The row has an error.
    Refused,
    /// The table no longer lists the product as used. The draft is kept.
    Vanished,
}

impl Document for KnownData {
    const SCHEMA: &'static str = "kreisnetz.known/1";
}

impl Document for TableImportData {
    const SCHEMA: &'static str = "kreisnetz.table_import/1";
}
