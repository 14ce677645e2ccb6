//! What a solution would cost a county of this one's size: gross, without its own staff.

use serde::{Deserialize, Serialize};

use super::stated::StatedRange;

/// How sure an amount is, the surest first.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Sureness {
    /// All of it was billed.
    Settled,
    /// Some of it is known from an offer only.
    Offer,
    /// Some of it is estimated.
    PartlyEstimated,
    /// All of it is estimated.
    Estimated,
}

impl Sureness {
    /// Returns the sureness of two amounts taken together, which is that of the weaker one.
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        if self == other {
            self
        } else {
            self.max(other).min(Self::PartlyEstimated)
        }
    }
}

/// The parts that a sum lacks.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct MissingCosts {
    /// No one-off costs are stated.
    pub once: bool,
    /// No yearly costs are stated.
    pub year: bool,
    /// A price by unit cannot be added, because the number of units is unknown.
    pub units: bool,
}

impl MissingCosts {
    /// Returns what either of two sums lacks.
    #[must_use]
    pub const fn or(self, other: Self) -> Self {
        Self {
            once: self.once || other.once,
            year: self.year || other.year,
            units: self.units || other.units,
        }
    }
}

/// An amount of money.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Amount {
    /// The amount in cents.
    pub cents: u64,
    /// The sureness of its weakest part.
    pub sureness: Sureness,
    /// Whether a part is not stated or cannot be added, so that the real amount may be higher.
    pub at_least: bool,
    /// The parts that are missing if `at_least` is set.
    #[serde(default)]
    pub missing: MissingCosts,
}

/// A yearly price for each inhabitant, user or site.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct UnitPrice {
    /// `per-inhabitant-year`, `per-user-year` or `per-site-year`.
    pub basis: String,
    /// The price of one unit.
    pub price: Amount,
}

/// The costs by the figures of one publisher or adopter; `null` where it states nothing.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Costs {
    /// What is paid once.
    pub once: Option<Amount>,
    /// What is paid a year, with a price per inhabitant multiplied by this county's population.
    pub year: Option<Amount>,
    /// One-off costs and five times the yearly ones; from 100 euros on rounded to 100 euros.
    pub five_years: Option<Amount>,
    /// Prices by unit, as stated. Those per user or site are not part of any sum.
    pub unit_prices: Vec<UnitPrice>,
    /// Effort of the introduction in person days.
    pub effort_days: Option<u64>,
}

/// The lowest and the highest of several amounts.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct CostRange {
    /// The lowest amount in cents.
    pub min_cents: u64,
    /// The highest amount in cents.
    pub max_cents: u64,
    /// The sureness of the weakest amount.
    pub sureness: Sureness,
    /// Whether one of the amounts lacks a part.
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

/// The costs by the figures of the publisher and all adopters, including those that stopped.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct CostSummary {
    /// The population that prices per inhabitant are multiplied by; `null` where it is unknown.
    pub population: Option<u64>,
    /// The figures of the publisher alone.
    pub publisher: Costs,
    /// What is paid once.
    pub once: Option<CostRange>,
    /// What is paid a year.
    pub year: Option<CostRange>,
    /// What is paid in five years. Sums without yearly costs count only if nobody states any.
    pub five_years: Option<CostRange>,
    /// Prices by unit: the publisher's, else those of the first adopter that states any.
    pub unit_prices: Vec<UnitPrice>,
    /// Effort of the introduction in person days.
    pub effort_days: Option<StatedRange>,
}
