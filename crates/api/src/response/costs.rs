//! Estimated cost of a solution for this county. Amounts are gross and exclude the county's own
//! staff.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::reported::ReportedRange;

/// Reliability of an amount, from most to least reliable.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum CostConfidence {
    /// Fully invoiced.
    Settled,
    /// At least partly based on a quote.
    Offer,
    PartlyEstimated,
    Estimated,
}

impl CostConfidence {
    /// Returns the reliability of the sum of two amounts.
    #[must_use]
    pub fn combine(self, other: Self) -> Self {
        if self == other {
            self
        } else {
            self.max(other).min(Self::PartlyEstimated)
        }
    }
}

/// Components missing from a sum.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct MissingCosts {
    /// No one-off costs are stated.
    pub once: bool,
    /// No yearly costs are stated.
    pub year: bool,
    /// A unit price is excluded because the number of units is unknown.
    pub units: bool,
}

impl MissingCosts {
    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self {
            once: self.once || other.once,
            year: self.year || other.year,
            units: self.units || other.units,
        }
    }
}

/// An amount of money.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Amount {
    pub cents: u64,
    /// Reliability of the least reliable component.
    pub sureness: CostConfidence,
    /// Whether the amount is a lower bound because a component is missing.
    pub at_least: bool,
    /// The parts that are missing if `at_least` is set.
    #[serde(default)]
    pub missing: MissingCosts,
}

/// Yearly price per inhabitant, user or site.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct UnitPrice {
    /// `per-inhabitant-year`, `per-user-year` or `per-site-year`.
    pub basis: String,
    /// The price of one unit.
    pub price: Amount,
}

/// Costs according to one publisher or adopter. Unspecified values are `null`.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Costs {
    /// One-off cost.
    pub once: Option<Amount>,
    /// Yearly cost, including any price per inhabitant multiplied by this county's population.
    pub year: Option<Amount>,
    /// One-off cost plus five times the yearly cost. From 100 euros upwards, the total is rounded
    /// to a multiple of 100 euros.
    pub five_years: Option<Amount>,
    /// Unit prices as stated. Prices per user or site are excluded from all sums.
    pub unit_prices: Vec<UnitPrice>,
    /// Rollout effort in person-days.
    pub effort_days: Option<u64>,
}

/// The lowest and the highest of several amounts.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct CostRange {
    pub min_cents: u64,
    pub max_cents: u64,
    /// Reliability of the least reliable amount.
    pub sureness: CostConfidence,
    /// Whether any amount is missing a component.
    pub at_least: bool,
    /// The parts that are missing if `at_least` is set.
    #[serde(default)]
    pub missing: MissingCosts,
    /// Number of amounts, at least 1.
    pub sources: u64,
}

impl From<Amount> for CostRange {
    fn from(amount: Amount) -> Self {
        Self {
            min_cents: amount.cents,
            max_cents: amount.cents,
            sureness: amount.sureness,
            at_least: amount.at_least,
            missing: amount.missing,
            sources: 1,
        }
    }
}

/// Costs according to the publisher and all adopters, including former ones.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct CostSummary {
    /// Population used to scale prices per inhabitant, if known.
    pub population: Option<u64>,
    /// The figures of the publisher alone.
    pub publisher: Costs,
    /// One-off cost.
    pub once: Option<CostRange>,
    /// Yearly cost.
    pub year: Option<CostRange>,
    /// Five-year cost. If any source states a yearly cost, only such sources are used.
    pub five_years: Option<CostRange>,
    /// The publisher's unit prices, or else those of the first adopter that states any.
    pub unit_prices: Vec<UnitPrice>,
    /// Rollout effort in person-days.
    pub effort_days: Option<ReportedRange>,
}
