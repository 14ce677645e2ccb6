//! Cost and effort reported by adopters.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Cost and effort reported by an entry's adopters.
///
/// The ranges may come from different counties and must not be added up.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct ReportedCosts {
    /// Lower median of the effort in person-days.
    pub effort_days: Option<u64>,
    /// Lower median of the one-off cost in cents.
    pub once_cents: Option<u64>,
    /// Lower median of the yearly cost in cents.
    pub year_cents: Option<u64>,
    /// Number of counties that report an effort or a cost.
    pub adopters: u64,
    /// Range of the effort in person days.
    pub effort_days_range: Option<ReportedRange>,
    /// Range of the one-time costs in cents.
    pub once_cents_range: Option<ReportedRange>,
    /// Range of the yearly costs in cents.
    pub year_cents_range: Option<ReportedRange>,
}

/// The range of the values reported by several counties, excluding outliers.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct ReportedRange {
    pub min: u64,
    pub max: u64,
    /// Number of counties that reported a value.
    pub counties: u64,
}
