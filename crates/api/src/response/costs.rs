//! Reported costs of a solution. Amounts are gross and exclude the county's own staff.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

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
    /// Extrapolated from invoices or quotes.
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

/// Indicates which kinds of cost are missing from a total.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct MissingCosts {
    /// Whether the one-off costs are missing.
    pub once: bool,
    /// Whether the yearly costs are missing.
    pub year: bool,
    /// Whether the total leaves out a cost that is priced per unit.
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
    /// Reliability of the amount.
    pub sureness: CostConfidence,
    /// Whether the amount is a lower bound because a component is missing.
    pub at_least: bool,
    /// The costs that are missing from the amount.
    #[serde(default)]
    pub missing: MissingCosts,
}

/// Yearly price per inhabitant, user or site.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct UnitPrice {
    /// What the price refers to: `per-inhabitant-year`, `per-user-year` or `per-site-year`.
    pub basis: String,
    /// The price of one unit.
    pub price: Amount,
}

/// The costs that one publisher or adopter reports. Unspecified values are `null`.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Costs {
    /// One-off cost.
    pub once: Option<Amount>,
    /// Yearly cost. Includes any per-inhabitant price, multiplied by this county's population.
    pub year: Option<Amount>,
    /// Total cost over five years: the one-off cost plus five times the yearly cost. From 100 euros
    /// upwards, it is rounded to a multiple of 100 euros.
    pub five_years: Option<Amount>,
    /// The stated prices per inhabitant, user or site. Prices per user or site are excluded from
    /// all sums.
    pub unit_prices: Vec<UnitPrice>,
    /// Rollout effort in person-days.
    pub effort_days: Option<u64>,
}

/// The range of amounts that different counties report for one type of cost.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct CostRange {
    /// The upper median of the amounts, in cents.
    pub median_cents: u64,
    /// The lowest amount that is not an outlier.
    pub min_cents: u64,
    /// The highest amount that is not an outlier.
    pub max_cents: u64,
    /// How reliable the amounts are. The least reliable one decides, but a mix of estimated and
    /// other amounts is `partly_estimated`.
    pub sureness: CostConfidence,
    /// Whether the amounts are only lower bounds.
    pub at_least: bool,
    /// Which types of cost are not included in the amounts.
    #[serde(default)]
    pub missing: MissingCosts,
    /// Number of reported amounts that this range summarises, including outliers. At least 1.
    pub sources: u64,
    /// Number of amounts outside the range.
    pub outliers: u64,
    /// The source of the amount if there is just one; `null` if there are several.
    pub only: Option<CostSource>,
    /// Whether the range is the sum of one-off and yearly costs.
    ///
    /// For such a sum, `sources` is the smaller of the two components' source counts, or 1 if a
    /// component is missing.
    #[serde(default)]
    pub is_total: bool,
}

impl CostRange {
    /// Minimum number of sources for a median. With fewer, a single source could dictate the
    /// result.
    pub const MEDIAN_SOURCES: u64 = 3;

    /// Returns the median, if enough sources state an amount.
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

/// The range of the values reported by several counties, excluding outliers.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct ReportedRange {
    pub min: u64,
    pub max: u64,
    /// Number of counties that reported a value.
    pub counties: u64,
}

/// Whether a reported cost comes from the publisher or from an adopter.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CostSource {
    Publisher,
    Adopter,
}

/// The reason why a reported cost is doubtful.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CostDoubt {
    /// The figure differs from the median by more than a factor of three. It is excluded from cost
    /// ranges.
    Outlier,
    /// There are only two figures, and they differ by more than a factor of three.
    Disputed,
    /// Only one adopter reports this type of cost. The figure is excluded from cost ranges.
    Unconfirmed,
}

/// A reported figure that the other sources do not confirm.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct CostRemark {
    /// Name of the publisher that reported the figure.
    pub name: UntrustedText,
    /// What the figure measures: a cost basis such as `per-year`, or `person-days` for effort.
    pub basis: String,
    /// The reported figure, in cents or person-days depending on `basis`.
    pub value: u64,
    pub doubt: CostDoubt,
}

/// The budget proposed for a solution. Amounts without reliable data are `null`.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct ProposedBudget {
    pub once_cents: Option<u64>,
    pub year_cents: Option<u64>,
}

/// Summary of the costs reported by a solution's current and former adopters.
///
/// The publisher's own figures are included if fewer than three adopters report costs. They are
/// also used for any type of cost that no adopter reports.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct CostSummary {
    /// The population used to convert per-inhabitant prices to totals, if any.
    pub population: Option<u64>,
    /// The costs according to the solution's publisher.
    pub publisher: Costs,
    /// One-off cost.
    pub once: Option<CostRange>,
    /// Yearly cost.
    pub year: Option<CostRange>,
    /// Total cost over five years: `once` plus five times `year`. Each of these two amounts is
    /// taken as its median if it has at least three sources.
    pub five_years: Option<CostRange>,
    /// The median price for each kind of unit.
    pub unit_prices: Vec<UnitPrice>,
    /// Rollout effort in person-days, without outliers.
    pub effort_days: Option<ReportedRange>,
    /// Outliers and other unconfirmed figures.
    pub remarks: Vec<CostRemark>,
    /// Whether the entry is a freely licensed document or data set with no known costs.
    pub is_free: bool,
    pub budget: ProposedBudget,
}
