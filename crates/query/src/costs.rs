//! Combines the amounts that users state into one price.

use kreisnetz_api::{Costs, Figure, Median, Price};
use kreisnetz_entries::entry::Entry;
use kreisnetz_replica::derived::{Adoption, Amounts, KnownPublisher};

use crate::item::best_text;

/// Minimum number of counties for a median. From this number on, one false figure cannot move the
/// median beyond the true ones.
const MEDIAN_COUNTIES_MIN: usize = 3;

/// Returns the price that `users` pay, by the `amount` of each. `None` if nobody states it.
///
/// `users` must be sorted by AGS, which puts a county before its municipalities. The first of them
/// that has the solution and states the amount gives the county's figure.
pub(crate) fn price(
    users: &[(&KnownPublisher, &Adoption)],
    amount: impl Fn(Amounts) -> Option<u64>,
) -> Option<Price> {
    let figure = |(known, adoption): &(&KnownPublisher, &Adoption)| {
        Some(Figure {
            cents: amount(adoption.amounts).filter(|_| adoption.stage.is_in_use())?,
            name: known.name().as_ref().into(),
            is_estimate: adoption.amounts.is_estimate,
        })
    };
    let counties = users.chunk_by(|a, b| a.0.voice() == b.0.voice());
    let mut figures = Vec::from_iter(counties.filter_map(|users| users.iter().find_map(figure)));
    figures.sort_by_key(|figure| figure.cents);
    match figures.len() {
        0 => None,
        1..MEDIAN_COUNTIES_MIN => Some(Price::Figures(figures)),
        count => Some(Price::Median(Median {
            cents: figures[(count - 1) / 2]
                .cents
                .midpoint(figures[count / 2].cents),
            counties: count as u64,
            estimates: figures.iter().filter(|it| it.is_estimate).count() as u64,
        })),
    }
}

/// Returns the total of five years, if both parts are known.
pub(crate) fn five_years(amounts: Amounts) -> Option<u64> {
    Some(amounts.once? + 5 * amounts.yearly?)
}

/// Returns the costs that `entry` states.
pub(crate) fn stated(entry: &Entry, lang: &str) -> Option<Costs> {
    entry.costs().map(|costs| Costs {
        once_cents: costs.once(),
        year_cents: costs.yearly(),
        is_estimate: costs.is_estimate(),
        covers: best_text(costs.covers(), lang),
    })
}
