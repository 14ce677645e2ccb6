//! `kreisnetz.compare/1`: entries side by side.

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, Field};
use kreisnetz_entries::vocabulary::{
    ASSET_TYPE, DUTY, FUNDER_LEVEL, OPERATING_MODEL, RURAL_TYPE, TOPIC,
};
use schemars::JsonSchema;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

use super::Document;
use super::fact::FactValue;
use crate::Entry;

/// A side-by-side comparison of entries.
#[derive(Clone, Debug, JsonSchema, PartialEq, Serialize)]
pub struct CompareData {
    /// The entries, in request order.
    pub items: Vec<Entry>,
    /// One row per property.
    pub rows: Vec<CompareRow>,
    /// Number of rows omitted because all cells are equal.
    pub equal: u64,
    /// The population used to convert per-inhabitant prices to totals.
    pub population: Option<u64>,
}

/// One compared property, with a cell for each entry.
#[derive(Clone, Debug, JsonSchema, PartialEq, Serialize)]
pub struct CompareRow {
    /// Property name, such as `licence`. Monetary keys end in `_cents`.
    pub key: String,
    /// The value of the property for each entry.
    ///
    /// A value is usually a number, a string, a list of strings, a `ReportedRange`, or `null` if it
    /// is unspecified. Strings from entries are untrusted. Some rows contain other types:
    ///
    /// - `five_years`, `once` and `year`: the `Amount` that the publisher states.
    /// - `five_years_range`, `once_range` and `year_range`: a `CostRange`, as in `CostSummary`.
    /// - `unit_prices`: a list of `UnitPrice`.
    /// - `outliers`: a list of `CostRemark`.
    /// - `in_use`: `AdoptionCounts`.
    #[schemars(with = "Vec<Value>")]
    pub cells: Vec<Option<FactValue>>,
    /// Whether the cells differ.
    pub differs: bool,
}

impl Document for CompareData {
    const SCHEMA: &'static str = "kreisnetz.compare/1";
}

impl CompareData {
    /// Returns the schema field that the row named `key` displays, if any.
    #[must_use]
    pub fn field(&self, key: &str) -> Option<(Kind, &'static Field)> {
        use Kind::{Asset, County, Programme, Service, Strategy};
        let first = self.items.first()?;
        let kind = (first.product.as_ref()).map_or(first.kind.parse().ok()?, |_| Asset);
        let kind = match (kind, key) {
            (Asset | Service, "maintenance" | "privacy" | "accessibility") => Asset,
            (Asset | Service | County | Strategy | Programme, _) => return None,
            (kind, _) => kind,
        };
        let mut fields = schema::of(kind).body.iter();
        Some((kind, fields.find(|field| field.name == key)?))
    }
}

impl<'de> Deserialize<'de> for CompareData {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        struct RawData {
            items: Vec<Entry>,
            rows: Vec<RawRow>,
            equal: u64,
            population: Option<u64>,
        }
        #[derive(Deserialize)]
        struct RawRow {
            key: String,
            cells: Vec<Option<Value>>,
            differs: bool,
        }
        let raw = RawData::deserialize(deserializer)?;
        let mut data = Self {
            items: raw.items,
            rows: Vec::new(),
            equal: raw.equal,
            population: raw.population,
        };
        for row in raw.rows {
            let is_computed = data.field(&row.key).is_none();
            let typed = |json| {
                let value = is_computed.then(|| decode(&row.key, &json)).flatten();
                value.unwrap_or(FactValue::Json(json))
            };
            data.rows.push(CompareRow {
                cells: row.cells.into_iter().map(|cell| cell.map(typed)).collect(),
                key: row.key,
                differs: row.differs,
            });
        }
        Ok(data)
    }
}

/// Decodes a JSON cell of the row `key` into a typed value.
fn decode(key: &str, json: &Value) -> Option<FactValue> {
    fn parse<'a, T: Deserialize<'a>>(json: &'a Value) -> Option<T> {
        T::deserialize(json).ok()
    }
    if key == "outliers" {
        return parse(json).map(FactValue::CostRemarks);
    }
    if let Value::Array(items) = json {
        let items = items.iter().map(|item| decode(key, item));
        return Some(FactValue::List(items.collect::<Option<_>>()?));
    }
    let term = |vocabulary| Some(FactValue::Term(vocabulary, parse(json)?));
    let pair = |separator| json.as_str()?.split_once(separator);
    match key {
        "kind" => parse(json).map(FactValue::Kind),
        "state" => parse(json).map(FactValue::State),
        "evidence" => parse(json).map(FactValue::Evidence),
        "topics" => term(&TOPIC),
        "type" => term(&ASSET_TYPE),
        "operating_models" => term(&OPERATING_MODEL),
        "rural_type" => term(&RURAL_TYPE),
        "funder_level" => term(&FUNDER_LEVEL),
        "transfer" | "open_source" => term(&DUTY),
        "area_km2" | "density" | "feedback" => parse(json).map(FactValue::Decimal),
        "like_mine" => parse(json).map(FactValue::Counties),
        "population_date" | "approved_on" | "latest_adoption" | "maintained_until" => {
            parse(json).map(FactValue::Day)
        }
        "updated" => parse(json).map(FactValue::Time),
        "period" | "call" => {
            pair('/').map(|(from, until)| FactValue::Period(from.parse().ok(), until.parse().ok()))
        }
        "five_years" | "once" | "year" => parse(json).map(FactValue::Amount),
        "five_years_range" | "once_range" | "year_range" => parse(json).map(FactValue::CostRange),
        "unit_prices" => parse(json).map(FactValue::UnitPrice),
        "effort_days_range" => parse(json).map(FactValue::Effort),
        "in_use" => parse(json).map(FactValue::Adoptions),
        "same" => pair(':').map(|(why, reference)| FactValue::Equivalent {
            why: why.to_owned(),
            reference: reference.to_owned(),
        }),
        _ if TOPIC.term(key).is_some() => {
            let (category, count) = pair(':')?;
            Some(FactValue::Tally(category.to_owned(), count.parse().ok()?))
        }
        _ if key.ends_with("_cents") => parse(json).map(FactValue::Cents),
        _ if json.is_number() => parse(json).map(FactValue::Number),
        _ => parse(json).map(FactValue::Text),
    }
}
