//! Periods and metrics, shared by pilots, evaluations and other kinds.

use super::check::Check;
use super::{Field, Path, Shape, slug};
use crate::tree::TreeMap;

/// The type of a date range. A range that has no `until` date is still ongoing.
pub(super) const PERIOD: Shape = Shape::Table(&[
    Field::required("from", Shape::Date, "von", "from"),
    Field::optional("until", Shape::Date, "bis", "until"),
]);

/// A measured quantity with its baseline, target and actual values.
pub(super) const METRIC: Shape = Shape::Table(&[
    Field::required(
        "name",
        Shape::LangLine { min: 1, max: 80 },
        "Messgröße",
        "metric",
    ),
    Field::required("unit", Shape::Line { max: 20 }, "Einheit", "unit"),
    Field::optional("baseline", Shape::Decimal, "vorher", "before"),
    Field::optional("target", Shape::Decimal, "Ziel", "target"),
    Field::optional("actual", Shape::Decimal, "nachher", "after"),
    Field::optional("as_of", Shape::Date, "Stand", "as of"),
]);

/// Checks that the entry's period does not end before it starts.
pub(super) fn check_period(check: &mut Check<'_>) {
    check_period_in(check, check.body(), &Path::default());
}

/// Checks that the period in `table` does not end before it starts.
pub(super) fn check_period_in(check: &mut Check<'_>, table: &TreeMap, at: &Path) {
    if let Some(period) = table.map("period") {
        check.require_date_order(period, &at.key("period"), "from", "until");
    }
}

/// Checks that every metric under `key` has at least one value.
pub(super) fn check_metrics(check: &mut Check<'_>, key: &'static str) {
    check_metrics_in(check, check.body(), &Path::default(), key);
}

/// Checks that every metric under `key` in `table` has a value.
pub(super) fn check_metrics_in(
    check: &mut Check<'_>,
    table: &TreeMap,
    at: &Path,
    key: &'static str,
) {
    let numbers = ["baseline", "target", "actual"];
    let is_empty = |metric: &TreeMap| numbers.iter().all(|number| metric.get(number).is_none());
    for (index, _) in table
        .items(key)
        .iter()
        .enumerate()
        .filter(|(_, item)| item.as_map().is_some_and(is_empty))
    {
        check.report_at(
            at.key(key).index(index),
            slug::NO_NUMBER,
            [("allowed", numbers.join(", "))],
        );
    }
}
