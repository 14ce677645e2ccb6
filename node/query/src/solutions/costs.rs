//! Combines the amounts that users state into a price.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Costs, Figure, Price, PriceRange};
use kreisnetz_entries::county::County;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::similarity::{Distance, Profile};
use kreisnetz_replica::Use;
use kreisnetz_replica::derived::{Amounts, KnownPublisher};

use crate::solutions::item::best_text;
use crate::solutions::similar::profile;

/// The one amount of a county.
struct Stated<'a> {
    known: &'a KnownPublisher,
    cents: u64,
    is_estimate: bool,
    /// `None` for the compared county itself, and for one that cannot be compared with it.
    distance: Option<Distance>,
}

impl Stated<'_> {
    fn figure(&self) -> Figure {
        Figure {
            name: self.known.name().as_ref().into(),
            cents: self.cents,
        }
    }

    fn remoteness(&self) -> f64 {
        self.distance.map_or(f64::INFINITY, |apart| apart.sum())
    }
}

/// Returns the price that `users` pay, by the `amount` of each. `None` if nobody states it.
///
/// The users may come in any order. The most similar county is the one most like `compared`.
pub(crate) fn price(
    users: &[Use<'_>],
    compared: Option<&'static County>,
    amount: impl Fn(Amounts) -> Option<u64>,
) -> Option<Price> {
    let mut users = users.to_vec();
    users.retain(|user| user.stage().is_acquired());
    // If two counties tie, every page names the same one.
    users.sort_by_key(|user| (user.known.identity.ags(), user.row.publisher()));
    let stated: Vec<Stated<'_>> = users
        .into_iter()
        .filter_map(|user| {
            Some(Stated {
                known: user.known,
                cents: amount(user.amounts())?,
                is_estimate: user.amounts().is_estimate,
                distance: compared.and_then(|county| distance(county, user.known)),
            })
        })
        .collect();

    // 0 € mostly means that a flat fee covers the solution, which says nothing about its price.
    let (estimated, paid): (Vec<&Stated<'_>>, Vec<_>) = stated
        .iter()
        .filter(|one| one.cents > 0)
        .partition(|one| one.is_estimate);
    if let Some(range) = range(&paid) {
        return Some(Price::Range(range));
    }
    if let Some(estimate) = closest(estimated.into_iter()) {
        return Some(Price::Estimate(estimate.figure()));
    }
    (!stated.is_empty()).then_some(Price::Zero(stated.len() as u64))
}

fn range(paid: &[&Stated<'_>]) -> Option<PriceRange> {
    let similar = paid
        .iter()
        .copied()
        .filter(|one| one.distance.is_some_and(|apart| apart.is_similar()));
    Some(PriceRange {
        lowest: paid.iter().min_by_key(|one| one.cents)?.figure(),
        highest: paid.iter().max_by_key(|one| one.cents)?.figure(),
        counties: paid.len() as u64,
        most_similar: closest(similar).map(Stated::figure),
    })
}

fn closest<'s, 'a>(stated: impl Iterator<Item = &'s Stated<'a>>) -> Option<&'s Stated<'a>> {
    stated.min_by(|a, b| a.remoteness().total_cmp(&b.remoteness()))
}

fn distance(county: &'static County, other: &KnownPublisher) -> Option<Distance> {
    if other.identity.ags() == Some(county.ags()) {
        return None;
    }
    Profile::from_county(county)?.distance(&profile(other)?)
}

/// Returns the costs that `entry` states.
pub(crate) fn stated(entry: &Entry, lang: Language) -> Option<Costs> {
    entry.costs().map(|costs| Costs {
        once_cents: costs.once(),
        year_cents: costs.yearly(),
        is_estimate: costs.is_estimate(),
        covers: best_text(costs.covers(), lang),
    })
}
