//! Reported costs of a solution. Amounts are gross and exclude the county's own staff.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::UntrustedText;

/// The costs that one entry states.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Costs {
    pub once_cents: Option<u64>,
    pub year_cents: Option<u64>,
    pub is_estimate: bool,
    /// What the amounts cover.
    pub covers: Option<UntrustedText>,
}

/// Divides a yearly amount among `inhabitants`, rounded to cents. Returns `None` if either is zero.
pub fn cents_per_inhabitant(cents: u64, inhabitants: u64) -> Option<u64> {
    if cents == 0 {
        return None;
    }
    cents
        .saturating_add(inhabitants / 2)
        .checked_div(inhabitants)
}

impl Costs {
    /// Returns the yearly amount if it counts in ranges and sums: it is neither an estimate nor 0 €.
    pub fn paid_yearly(&self) -> Option<u64> {
        self.year_cents
            .filter(|cents| *cents > 0 && !self.is_estimate)
    }

    pub const fn has_amount(&self) -> bool {
        self.year_cents.is_some() || self.once_cents.is_some()
    }
}

/// An amount, and who stated it.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Figure {
    /// Name of the publisher.
    pub name: UntrustedText,
    pub cents: u64,
}

/// What the users of a solution pay. Each county gives one figure.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Price {
    /// The amounts that are neither an estimate nor 0 €.
    Range(PriceRange),
    /// Without such an amount: the estimate of the closest county that gives one.
    Estimate(Figure),
    /// Without an estimate either: the number of counties that state 0 €.
    Zero(u64),
}

/// The lowest and the highest amount that counties pay.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct PriceRange {
    pub lowest: Figure,
    pub highest: Figure,
    /// Number of counties whose amounts the range spans.
    pub counties: u64,
    /// The amount of the other county that is most like the compared one, if any is similar.
    pub most_similar: Option<Figure>,
}

impl Price {
    pub const fn range(&self) -> Option<&PriceRange> {
        match self {
            Self::Range(range) => Some(range),
            Self::Estimate(_) | Self::Zero(_) => None,
        }
    }
}

/// The costs of a solution, according to the users that introduce or operate it.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct CostSummary {
    pub once: Option<Price>,
    pub year: Option<Price>,
    /// What the publisher of an asset expects. It is not part of the prices.
    pub publisher: Option<Costs>,
    /// Whether the entry is a freely licensed document or data set with no known costs.
    pub is_free: bool,
}

impl CostSummary {
    /// Whether a user states an amount.
    pub const fn has_price(&self) -> bool {
        self.year.is_some() || self.once.is_some()
    }
}
