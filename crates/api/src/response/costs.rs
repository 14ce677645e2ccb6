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

/// An amount, and who stated it.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Figure {
    /// Name of the publisher.
    pub name: UntrustedText,
    pub cents: u64,
    pub is_estimate: bool,
}

/// What the users of a solution pay. Each county gives one figure.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Price {
    /// The figures of one or two counties, the lower first.
    Figures(Vec<Figure>),
    /// The median of three or more counties.
    Median(Median),
}

#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Median {
    pub cents: u64,
    pub counties: u64,
    /// How many of the figures are estimates.
    pub estimates: u64,
}

impl Price {
    /// Returns the median in cents, if there is one.
    pub const fn median(&self) -> Option<u64> {
        match self {
            Self::Median(median) => Some(median.cents),
            Self::Figures(_) => None,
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
