//! Cost and effort of using an entry, as stated by its publisher or an adopter.

use std::cmp::Reverse;

use kreisnetz_api::{Amount, CostConfidence, Costs, MissingCosts, UnitPrice};
use kreisnetz_entries::entry::{AdoptionView, Cost};

const ONE_OFF: &str = "one-off";
const PER_UNIT: [&str; 3] = ["per-inhabitant-year", "per-user-year", "per-site-year"];
const EURO: u64 = 100;

/// Cost and effort stated in one entry.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Effort {
    /// Rollout effort in person-days.
    pub days: Option<u64>,
    once: Option<Amount>,
    year: Option<Amount>,
    /// The per-unit prices, in the order of [`PER_UNIT`].
    per_unit: [Option<Amount>; 3],
}

impl Effort {
    /// Sums the cost lines of an entry.
    ///
    /// If several lines cover the same item, only the most reliable ones count. For recurring
    /// costs, ties are broken in favour of the latest year.
    pub fn from_costs(costs: &[Cost<'_>], days: Option<u64>) -> Self {
        let lines: Vec<CostLine<'_>> = costs.iter().filter_map(CostLine::from_cost).collect();
        let total = |basis: &str| {
            lines
                .iter()
                .filter(|line| {
                    line.basis == basis && !lines.iter().any(|other| other.replaces(line))
                })
                .map(|line| line.amount)
                .reduce(plus)
        };
        Self {
            days,
            once: total(ONE_OFF),
            year: total("per-year"),
            per_unit: PER_UNIT.map(total),
        }
    }

    /// Computes the costs that an adoption reports, ignoring outdated recurring costs.
    pub fn from_adoption(adoption: &AdoptionView<'_>) -> Self {
        let mut costs = adoption.costs();
        let is_yearly = |cost: &Cost<'_>| cost.basis() != Some(ONE_OFF);
        let billed = costs
            .iter()
            .filter(|cost| is_yearly(cost) && matches!(cost.confidence(), None | Some("actual")))
            .filter_map(Cost::year)
            .max();
        costs.retain(|cost| !is_yearly(cost) || cost.year() >= billed);
        Self::from_costs(&costs, adoption.effort_days())
    }

    /// Returns the one-off costs in cents.
    pub fn once_cents(&self) -> Option<u64> {
        self.once.map(|once| once.cents)
    }

    /// Returns the yearly costs in cents. `None` if they are unknown or include a per-unit price.
    pub fn year_cents(&self) -> Option<u64> {
        self.year
            .filter(|_| self.per_unit == [None; 3])
            .map(|year| year.cents)
    }

    pub fn costs(&self, population: Option<u64>) -> Costs {
        let [per_inhabitant, per_user, per_site] = self.per_unit;
        let scaled = per_inhabitant
            .zip(population)
            .map(|(price, people)| rounded(projected(times(price, people)), EURO));
        let missing_units =
            per_user.or(per_site).is_some() || (per_inhabitant.is_some() && population.is_none());
        let missing = MissingCosts {
            units: missing_units,
            ..MissingCosts::default()
        };
        let year = sum([self.year, scaled], missing);
        let unit_prices = PER_UNIT
            .into_iter()
            .zip(self.per_unit)
            .filter_map(|(basis, price)| {
                Some(UnitPrice {
                    basis: basis.to_owned(),
                    price: price?,
                })
            });
        Costs {
            once: self.once,
            year,
            five_years: Self::five_years(self.once, year, missing_units),
            unit_prices: unit_prices.collect(),
            effort_days: self.days,
        }
    }

    /// Returns the rounded total cost over five years: the one-off cost plus five times the yearly
    /// cost.
    ///
    /// `missing_units` indicates that the yearly cost omits some per-unit prices.
    pub fn five_years(
        once: Option<Amount>,
        year: Option<Amount>,
        missing_units: bool,
    ) -> Option<Amount> {
        let missing = MissingCosts {
            once: once.is_none(),
            year: year.is_none() && !missing_units,
            units: missing_units,
        };
        let parts = [once, year.map(|year| times(year, 5))];
        let missing = (parts.iter().flatten()).fold(missing, |all, it| all.union(it.missing));
        sum(parts, missing).map(|sum| rounded(projected(sum), 100 * EURO))
    }
}

struct CostLine<'a> {
    /// Name of the cost item, without any year.
    item: String,
    basis: &'a str,
    /// The year of a recurring cost. `None` for one-off costs.
    year: Option<u64>,
    amount: Amount,
}

impl<'a> CostLine<'a> {
    fn from_cost(cost: &Cost<'a>) -> Option<Self> {
        let (basis, year) = (cost.basis()?, cost.year()?);
        let sureness = match cost.confidence() {
            None => CostConfidence::Unspecified,
            Some("actual") => CostConfidence::Settled,
            Some("offer") => CostConfidence::Offer,
            Some(_) => CostConfidence::Estimated,
        };
        let (_, what) = cost.what()?.best("de")?;
        Some(Self {
            item: what.replace(&year.to_string(), "").trim().to_lowercase(),
            basis,
            year: (basis != ONE_OFF).then_some(year),
            amount: Amount {
                cents: cost.cents()?,
                sureness,
                at_least: false,
                missing: MissingCosts::default(),
            },
        })
    }

    fn replaces(&self, other: &Self) -> bool {
        // A plain amount supersedes an older invoice.
        let rank = |line: &Self| {
            let certainty = match line.amount.sureness {
                CostConfidence::Unspecified => CostConfidence::Settled,
                other => other,
            };
            (certainty, Reverse(line.year), line.amount.sureness)
        };
        self.item == other.item
            && self.year.is_some() == other.year.is_some()
            && rank(self) < rank(other)
    }
}

fn sum(parts: [Option<Amount>; 2], missing: MissingCosts) -> Option<Amount> {
    let mut sum = parts.into_iter().flatten().reduce(plus)?;
    sum.missing = missing;
    sum.at_least = missing != MissingCosts::default();
    Some(sum)
}

fn plus(a: Amount, b: Amount) -> Amount {
    Amount {
        cents: a.cents.saturating_add(b.cents),
        sureness: a.sureness.combine(b.sureness),
        at_least: a.at_least || b.at_least,
        missing: a.missing.union(b.missing),
    }
}

fn times(amount: Amount, factor: u64) -> Amount {
    Amount {
        cents: amount.cents.saturating_mul(factor),
        ..amount
    }
}

/// Marks an amount as a projection.
fn projected(amount: Amount) -> Amount {
    Amount {
        sureness: amount.sureness.max(CostConfidence::Projected),
        ..amount
    }
}

/// Rounds `amount` to the nearest multiple of `step` cents. An "at least" amount is always rounded
/// down. Amounts below `step` stay unchanged.
fn rounded(mut amount: Amount, step: u64) -> Amount {
    if amount.cents > step {
        let half = if amount.at_least { 0 } else { step / 2 };
        amount.cents = amount.cents.saturating_add(half) / step * step;
    }
    amount
}
