//! Singles out the best entry in a row of a comparison.

use serde::Deserialize;

use crate::{AdoptionCounts, Amount, CompareRow, Sureness};

/// Returns the column with the most users or the lowest costs, and the message for it. There is
/// none unless the next one is more than a tenth of the highest value away, and none where a figure
/// is missing or estimated.
#[must_use]
pub fn praise(row: &CompareRow) -> Option<(usize, &'static str)> {
    let value = |cell| match row.key.as_str() {
        "in_use" => AdoptionCounts::deserialize(cell)
            .ok()
            .map(|counts| counts.confirmed + counts.unconfirmed),
        "five_years" => Amount::deserialize(cell)
            .ok()
            .filter(|sum| sum.sureness <= Sureness::Offer && !sum.at_least)
            .map(|sum| sum.cents),
        _ => None,
    };
    let mut values = row
        .cells
        .iter()
        .zip(0..)
        .map(|(cell, column)| Some((value(cell)?, column)))
        .collect::<Option<Vec<_>>>()?;
    values.sort_unstable();
    let (best, next, key) = match (row.key.as_str(), values.as_slice()) {
        ("in_use", [.., next, best]) => (best, next, "web-compare-most"),
        (_, [best, next, ..]) => (best, next, "web-compare-least"),
        _ => return None,
    };
    (best.0.abs_diff(next.0) > values.last()?.0 / 10).then_some((best.1, key))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_cheapest_is_praised_only_with_a_clear_lead_and_never_for_an_estimate() {
        for (cents, sureness, praised) in [
            (899, "offer", Some(1)),
            (900, "settled", None),
            (100, "partly_estimated", None),
        ] {
            let cells = [(1000, "settled"), (cents, sureness)].map(|(cents, sureness)| json!({ "cents": cents, "sureness": sureness, "at_least": false }));
            let row = CompareRow {
                key: "five_years".to_owned(),
                cells: cells.into(),
                differs: true,
            };
            assert_eq!(praise(&row).map(|(column, _)| column), praised);
        }
    }
}
