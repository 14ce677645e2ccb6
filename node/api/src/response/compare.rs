//! `kreisnetz.compare/1`: entries side by side.

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, Field};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use super::fact::FactValue;
use crate::Entry;

/// A side-by-side comparison of entries.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CompareData {
    /// The entries, in request order.
    pub items: Vec<Entry>,
    /// One row per property.
    pub rows: Vec<CompareRow>,
    /// Number of rows omitted because all cells are equal.
    pub equal: u64,
}

/// One compared property, with a cell for each entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CompareRow {
    /// Property name, such as `licence`.
    pub key: String,
    /// The value of the property for each entry; `null` if it is unspecified.
    pub cells: Vec<Option<FactValue>>,
    /// Whether the cells differ.
    pub differs: bool,
}

impl Document for CompareData {
    const SCHEMA: &'static str = "kreisnetz.compare/1";
}

impl CompareData {
    /// Returns the schema field that the row named `key` displays, if any.
    pub fn field(&self, key: &str) -> Option<(Kind, &'static Field)> {
        use Kind::{Asset, County, Service};
        let kind = self.items.first()?.kind.parse().ok()?;
        let kind = match (kind, key) {
            (
                Asset | Service,
                "released" | "maintained_until" | "period" | "privacy" | "accessibility",
            ) => Asset,
            (Asset | Service | County, _) => return None,
            (kind, _) => kind,
        };
        let mut fields = schema::of(kind).body.iter();
        Some((kind, fields.find(|field| field.name == key)?))
    }
}
