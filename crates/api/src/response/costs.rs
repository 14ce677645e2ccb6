//! Reported costs of a solution. Amounts are gross and exclude the county's own staff.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::reported::ReportedRange;
use crate::UntrustedText;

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
    /// The source does not say whether the amount is invoiced, quoted or estimated.
    Unspecified,
    /// Calculated from invoices or quotes, for five years or for another population.
    Projected,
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

/// The amounts that several sources state for one component. Each county is one source.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct CostRange {
    /// The median. For an even number of sources, the higher of the two middle amounts.
    pub median_cents: u64,
    /// The lowest amount that is not an outlier.
    pub min_cents: u64,
    /// The highest amount that is not an outlier.
    pub max_cents: u64,
    /// Reliability of the least reliable amount.
    pub sureness: CostConfidence,
    /// Whether any amount is missing a component.
    pub at_least: bool,
    /// The parts that are missing if `at_least` is set.
    #[serde(default)]
    pub missing: MissingCosts,
    /// Number of amounts, including outliers. At least 1.
    pub sources: u64,
    /// Number of amounts outside the range.
    pub outliers: u64,
    /// The role of the source, if there is only one.
    pub only: Option<CostSource>,
    /// Whether this is calculated from the one-off and the yearly range. `sources` is then that of
    /// the component with fewer sources, and 1 if a component is missing.
    #[serde(default)]
    pub is_total: bool,
}

impl CostRange {
    /// Minimum number of sources for a median that no single source controls.
    pub const MEDIAN_SOURCES: u64 = 3;

    /// Returns the median, if enough sources state an amount.
    #[must_use]
    pub fn median(&self) -> Option<u64> {
        (self.sources >= Self::MEDIAN_SOURCES).then_some(self.median_cents)
    }
}

impl From<Amount> for CostRange {
    fn from(amount: Amount) -> Self {
        Self {
            median_cents: amount.cents,
            min_cents: amount.cents,
            max_cents: amount.cents,
            sureness: amount.sureness,
            at_least: amount.at_least,
            missing: amount.missing,
            sources: 1,
            outliers: 0,
            only: None,
            is_total: false,
        }
    }
}

/// The role of a source of costs.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CostSource {
    Publisher,
    Adopter,
}

/// The reason why a figure is listed separately.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CostDoubt {
    /// It is more than three times the median, or less than a third of it. Ranges exclude it.
    Outlier,
    /// There are only two figures, and one is more than three times the other.
    Disputed,
    /// Other sources state costs, but not this component. Ranges exclude it.
    Unconfirmed,
}

/// A figure that other sources do not support.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct CostRemark {
    /// Name of the source.
    pub name: UntrustedText,
    /// A cost basis such as `per-year`, or `person-days`.
    pub basis: String,
    /// Cents or person-days.
    pub value: u64,
    pub doubt: CostDoubt,
}

/// The amounts that a council paper proposes. An amount is `null` if the reports do not support
/// one. It is not an upper limit.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct ProposedBudget {
    pub once_cents: Option<u64>,
    pub year_cents: Option<u64>,
}

/// Costs according to all adopters, including former ones. The publisher's own figures count only
/// while fewer than three adopters report costs, or if the adopters leave a component open.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct CostSummary {
    /// The population by which prices per inhabitant were multiplied; `null` if none was.
    pub population: Option<u64>,
    /// The figures of the publisher alone.
    pub publisher: Costs,
    /// One-off cost.
    pub once: Option<CostRange>,
    /// Yearly cost.
    pub year: Option<CostRange>,
    /// `once` plus five times `year`, using the median of each if it has three or more sources.
    pub five_years: Option<CostRange>,
    /// The median price for each kind of unit.
    pub unit_prices: Vec<UnitPrice>,
    /// Rollout effort in person-days, without outliers.
    pub effort_days: Option<ReportedRange>,
    /// Outliers and other unsupported figures, with their sources.
    pub remarks: Vec<CostRemark>,
    /// Whether the entry is a document or data under a free licence, and has no known costs.
    pub is_free: bool,
    pub budget: ProposedBudget,
}
