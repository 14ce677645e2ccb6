//! Combines the costs that counties report, so that no single source controls the result.
//!
//! Each county is one source. With three or more sources, the figure is the median, which always
//! lies between two honest amounts if only one source lies. A source could avoid the median by
//! stating a component that the others omit, so such an amount is named but not used.

use kreisnetz_api::{
    Amount, CostDoubt, CostRange, CostRemark, CostSource, CostSummary, Costs, MissingCosts,
    ProposedBudget, ReportedRange, UnitPrice,
};
use kreisnetz_replica::derived::{Effort, KnownPublisher};

/// Factor by which two figures must differ before one can count as an outlier.
const OUTLIER_FACTOR: u64 = 3;
/// Tolerance for outlier detection, in cents. Cost differences up to this amount are ignored.
const TOLERANCE_CENTS: u64 = 50_000;
/// An effort within this many person-days of the median is never an outlier.
const TOLERANCE_DAYS: u64 = 5;
const MEDIAN_SOURCES: usize = CostRange::MEDIAN_SOURCES as usize;
const UNIT_BASES: [&str; 3] = ["per-inhabitant-year", "per-user-year", "per-site-year"];

/// The costs stated by the entry's publisher.
pub(super) struct Offer<'a> {
    pub(super) publisher: &'a KnownPublisher,
    pub(super) effort: Effort,
    /// Whether the entry is a freely licensed document or data set.
    pub(super) is_free: bool,
}

struct Source<'a> {
    known: &'a KnownPublisher,
    role: CostSource,
    costs: Costs,
}

impl Source<'_> {
    fn has_prices(&self) -> bool {
        self.costs.five_years.is_some() || !self.costs.unit_prices.is_empty()
    }
}

/// The parties that have reported costs for one solution.
struct Sources<'a> {
    adopters: Vec<Source<'a>>,
    publisher: Option<Source<'a>>,
    /// Number of adopters that report at least one price.
    priced_adopters: usize,
    /// Whether the publisher's own figures are counted alongside those of the adopters.
    counts_publisher: bool,
    is_free: bool,
}

/// The reported figures for one cost component, in ascending order.
#[derive(Default)]
struct Sample<'a> {
    accepted: Vec<(u64, &'a Source<'a>)>,
    doubted: Vec<(u64, &'a Source<'a>, CostDoubt)>,
    median: u64,
    outliers: u64,
}

/// Summarises the costs of a solution. `adopters` must contain at most one report per county.
pub(super) fn summarise(
    offer: Option<Offer<'_>>,
    adopters: &[(&KnownPublisher, &Effort)],
    population: Option<u64>,
) -> CostSummary {
    let sources = Sources::new(offer, adopters, population);
    let mut remarks = Vec::new();
    let mut sample = |basis: &str, tolerance, value: &dyn Fn(&Costs) -> Option<u64>| {
        let sample = sources.sample(tolerance, value);
        remarks.extend(sample.remarks(basis));
        sample
    };
    let year = sample("per-year", TOLERANCE_CENTS, &|it| Some(it.year?.cents));
    let year = year.range(|costs| costs.year);
    let once = sample("one-off", TOLERANCE_CENTS, &|it| Some(it.once?.cents));
    let once = once.range(|costs| costs.once);
    let unit_prices = UNIT_BASES.into_iter().filter_map(|basis| {
        let sample = sample(basis, 0, &|it| Some(unit_price(it, basis)?.price.cents));
        unit_price(&sample.typical()?.costs, basis).cloned()
    });
    let unit_prices: Vec<UnitPrice> = unit_prices.collect();
    let effort_days = sample("person-days", TOLERANCE_DAYS, &|it| it.effort_days).bare_range();
    let missing_units = year.is_none() && !unit_prices.is_empty();
    let five_years = sources.five_years(once, year, missing_units);
    let mut all = sources.adopters.iter().chain(&sources.publisher);
    let is_scaled = all.any(|source| unit_price(&source.costs, UNIT_BASES[0]).is_some());
    CostSummary {
        population: population.filter(|_| is_scaled),
        publisher: (sources.publisher.as_ref()).map_or_else(Costs::default, |it| it.costs.clone()),
        is_free: sources.is_free && five_years.is_none() && unit_prices.is_empty(),
        budget: ProposedBudget {
            once_cents: sources.budget(|costs| costs.once),
            year_cents: sources.budget(|costs| costs.year),
        },
        once,
        year,
        five_years,
        unit_prices,
        effort_days,
        remarks,
    }
}

fn is_far(a: u64, b: u64, tolerance: u64) -> bool {
    a.abs_diff(b) > tolerance && a.max(b) > a.min(b).saturating_mul(OUTLIER_FACTOR)
}

fn unit_price<'a>(costs: &'a Costs, basis: &str) -> Option<&'a UnitPrice> {
    costs.unit_prices.iter().find(|price| price.basis == basis)
}

impl<'a> Sources<'a> {
    fn new(
        offer: Option<Offer<'a>>,
        adopters: &[(&'a KnownPublisher, &Effort)],
        population: Option<u64>,
    ) -> Self {
        let source = |known, role, effort: &Effort| Source {
            known,
            role,
            costs: effort.costs(population),
        };
        let adopters: Vec<_> = (adopters.iter())
            .filter(|(_, effort)| **effort != Effort::default())
            .map(|&(known, effort)| source(known, CostSource::Adopter, effort))
            .collect();
        let is_free = offer.as_ref().is_some_and(|offer| offer.is_free);
        let publisher = offer.map(|it| source(it.publisher, CostSource::Publisher, &it.effort));
        let priced_adopters = adopters.iter().filter(|it| it.has_prices()).count();
        // A publisher may also control an adopter. Counting both would let it outvote two honest
        // adopters.
        let counts_publisher = publisher.as_ref().is_some_and(|publisher| {
            let voice = publisher.known.voice();
            priced_adopters < MEDIAN_SOURCES && adopters.iter().all(|it| it.known.voice() != voice)
        });
        Self {
            is_free: is_free && !publisher.as_ref().is_some_and(Source::has_prices),
            adopters,
            publisher,
            priced_adopters,
            counts_publisher,
        }
    }

    fn counted(&self) -> impl Iterator<Item = &Source<'a>> {
        let publisher = self.publisher.iter().filter(|_| self.counts_publisher);
        self.adopters.iter().chain(publisher)
    }

    /// Whether at least three sources give prices, so that two correct ones can outvote a false
    /// one.
    fn has_majority(&self) -> bool {
        self.counted().filter(|it| it.has_prices()).count() >= MEDIAN_SOURCES
    }

    fn sorted(&self, value: impl Fn(&Costs) -> Option<u64>) -> Vec<(u64, &Source<'a>)> {
        let values = self
            .counted()
            .filter_map(|it| Some((value(&it.costs)?, it)));
        let mut values: Vec<_> = values.collect();
        values.sort_by_key(|(value, _)| *value);
        values
    }

    fn sample(&self, tolerance: u64, value: &dyn Fn(&Costs) -> Option<u64>) -> Sample<'_> {
        let mut sample = Sample::default();
        let mut values = self.sorted(value);
        if let [(lone, source)] = values[..]
            && source.role == CostSource::Adopter
            && (self.has_majority() || self.is_free)
        {
            sample.doubted.push((lone, source, CostDoubt::Unconfirmed));
            values.clear();
        }
        if values.is_empty() {
            values.extend((self.publisher.iter()).filter_map(|it| Some((value(&it.costs)?, it))));
        }
        sample.median = values.get(values.len() / 2).map_or(0, |(it, _)| *it);
        let is_disputed = matches!(values[..], [(a, _), (b, _)] if is_far(a, b, tolerance));
        for &(value, source) in &values {
            if values.len() >= MEDIAN_SOURCES && is_far(value, sample.median, tolerance) {
                sample.doubted.push((value, source, CostDoubt::Outlier));
                sample.outliers += 1;
                continue;
            }
            if is_disputed {
                sample.doubted.push((value, source, CostDoubt::Disputed));
            }
            sample.accepted.push((value, source));
        }
        sample
    }

    /// Calculates the range of the total cost over five years.
    fn five_years(
        &self,
        once: Option<CostRange>,
        year: Option<CostRange>,
        missing_units: bool,
    ) -> Option<CostRange> {
        let partly = |once, year| MissingCosts {
            once,
            year,
            units: false,
        };
        let onces = once.map(|range| self.bounds(range, partly(true, false)));
        let years = year.map(|range| self.bounds(range, partly(false, true)));
        let total = |end: usize| {
            let [once, year] = [onces, years].map(|bounds| bounds.map(|it| it[end]));
            Effort::five_years(once, year, missing_units)
        };
        let (low, high) = (total(0)?, total(1)?);
        let parts = || once.iter().chain(&year);
        let only = parts().next()?.only.filter(|role| {
            let is_one_source = *role == CostSource::Publisher || self.priced_adopters == 1;
            is_one_source && parts().all(|part| part.only == Some(*role))
        });
        let sources = |range: Option<CostRange>| range.map_or(1, |it| it.sources);
        Some(CostRange {
            min_cents: low.cents,
            sources: sources(once).min(sources(year)),
            only,
            is_total: true,
            ..high.into()
        })
    }

    /// Returns the lower and upper bound of a cost component.
    ///
    /// A single source must not be able to inflate the cost. So if three or more sources give
    /// prices but only two include this component, both bounds are the lower amount, marked with
    /// `partly_missing`.
    fn bounds(&self, range: CostRange, partly_missing: MissingCosts) -> [Amount; 2] {
        let amount = |cents, missing: MissingCosts| Amount {
            cents,
            sureness: range.sureness,
            at_least: missing != MissingCosts::default(),
            missing,
        };
        match range.median() {
            Some(median) => [amount(median, range.missing); 2],
            None if self.has_majority() && range.min_cents != range.max_cents => {
                [amount(range.min_cents, range.missing.union(partly_missing)); 2]
            }
            None => [range.min_cents, range.max_cents].map(|it| amount(it, range.missing)),
        }
    }

    /// Returns the proposed budget for one cost component, in cents.
    fn budget(&self, amount: fn(&Costs) -> Option<Amount>) -> Option<u64> {
        let values = self.sorted(|costs| Some(amount(costs).filter(|it| !it.at_least)?.cents));
        match values[..] {
            [] => None,
            [(cents, source)] => {
                (source.role == CostSource::Publisher && self.priced_adopters < 2).then_some(cents)
            }
            [(low, _), (high, _)] if is_far(low, high, TOLERANCE_CENTS) => None,
            // The third source omits this component, so it counts as the lowest of three.
            [(low, _), _] if self.has_majority() => Some(low),
            _ => Some(values[values.len() / 2].0),
        }
    }
}

impl<'a> Sample<'a> {
    fn remarks(&self, basis: &str) -> Vec<CostRemark> {
        let remark = |&(value, source, doubt): &(u64, &Source<'_>, CostDoubt)| CostRemark {
            name: source.known.name().as_ref().into(),
            basis: basis.to_owned(),
            value,
            doubt,
        };
        self.doubted.iter().map(remark).collect()
    }

    /// Returns the source that reported the median figure. If there are only two sources, the
    /// publisher is preferred.
    fn typical(&self) -> Option<&'a Source<'a>> {
        let is_pair = self.accepted.len() == 2 && self.outliers == 0;
        let best = self.accepted.iter().max_by_key(|(value, source)| {
            let is_preferred = is_pair && source.role == CostSource::Publisher;
            (is_preferred, *value == self.median)
        });
        best.map(|(_, source)| *source)
    }

    fn bare_range(&self) -> Option<ReportedRange> {
        Some(ReportedRange {
            min: self.accepted.first()?.0,
            max: self.accepted.last()?.0,
            counties: self.accepted.len() as u64,
        })
    }

    fn range(&self, amount: fn(&Costs) -> Option<Amount>) -> Option<CostRange> {
        let amounts = self.accepted.iter().filter_map(|(_, it)| amount(&it.costs));
        let range = amounts.map(CostRange::from).reduce(|a, b| CostRange {
            max_cents: b.max_cents,
            sureness: a.sureness.combine(b.sureness),
            at_least: a.at_least || b.at_least,
            missing: a.missing.union(b.missing),
            ..a
        })?;
        let sources = self.accepted.len() as u64 + self.outliers;
        Some(CostRange {
            median_cents: self.median,
            sources,
            outliers: self.outliers,
            only: (self.accepted.first().filter(|_| sources == 1)).map(|(_, it)| it.role),
            ..range
        })
    }
}
