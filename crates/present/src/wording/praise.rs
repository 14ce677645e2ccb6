//! Highlights the best entry in a comparison row.

use serde::Deserialize;

use kreisnetz_api::{AdoptionCounts, CompareRow, CostRange, Sureness};

/// Returns the column with the most adopters or the lowest cost, and the message key of its badge.
///
/// Returns `None` if a figure is missing or estimated, or if there is no clear winner. The gap to
/// the runner-up must exceed 10% of the highest value.
#[must_use]
pub fn praise(row: &CompareRow) -> Option<(usize, &'static str)> {
    // Map each cell to `[min, max]`.
    let value = |cell| match row.key.as_str() {
        "in_use" => AdoptionCounts::deserialize(cell)
            .ok()
            .map(|counts| [counts.confirmed + counts.unconfirmed; 2]),
        "five_years_range" => CostRange::deserialize(cell)
            .ok()
            .filter(|sum| sum.sureness <= Sureness::Offer && !sum.at_least)
            .map(|sum| [sum.min_cents, sum.max_cents]),
        _ => None,
    };
    let mut values = row
        .cells
        .iter()
        .zip(0..)
        .map(|(cell, column)| Some((value(cell)?, column)))
        .collect::<Option<Vec<_>>>()?;
    values.sort_unstable();
    let (lead, column, key) = match (row.key.as_str(), values.as_slice()) {
        ("in_use", [.., ([next, _], _), ([best, _], column)]) => {
            (best - next, column, "web-compare-most")
        }
        (_, [([_, best], column), ([next, _], _), ..]) => {
            (next.saturating_sub(*best), column, "web-compare-least")
        }
        _ => return None,
    };
    let highest = values.iter().map(|([_, most], _)| most).max()?;
    (lead > highest / 10).then_some((*column, key))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn needs_clear_lead_and_firm_costs() {
        for (cents, sureness, praised) in [
            (899, "offer", Some(1)),
            (900, "settled", None),
            (100, "partly_estimated", None),
        ] {
            let cells =
                [(1000, 1000, "settled"), (50, cents, sureness)].map(|(min, max, sureness)| {
                    json!({
                        "min_cents": min, "max_cents": max,
                        "sureness": sureness, "at_least": false, "sources": 2,
                    })
                });
            let row = CompareRow {
                key: "five_years_range".to_owned(),
                cells: cells.into(),
                differs: true,
            };
            assert_eq!(praise(&row).map(|(column, _)| column), praised);
        }
    }
}
