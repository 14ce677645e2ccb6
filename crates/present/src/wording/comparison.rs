//! The rows of a comparison, shared by terminal, page and sheet.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CompareData, CompareRow, CostConfidence, Entry, FactValue};
use kreisnetz_entries::vocabulary::{STATE, TOPIC};

use super::{fields, labels, value};

/// A localised row of the comparison table, with one value and one display text per compared entry.
#[derive(Clone, Debug)]
pub struct Row<'a> {
    pub key: &'a str,
    pub label: String,
    pub values: &'a [Option<FactValue>],
    pub texts: Vec<String>,
    /// The value that all compared solutions have in common, if any.
    pub common: Option<String>,
}

/// Returns the localised rows.
pub fn rows(language: Language, data: &CompareData) -> Vec<Row<'_>> {
    let are_solutions = data.items.iter().all(Entry::is_solution);
    data.rows
        .iter()
        .map(|row| {
            let mut localised = Row::new(language, data, row);
            if are_solutions && !row.differs {
                localised.common = localised.standalone_text(language);
            }
            localised
        })
        .collect()
}

impl<'a> Row<'a> {
    fn new(language: Language, data: &CompareData, row: &'a CompareRow) -> Self {
        let (key, field) = (row.key.as_str(), data.field(&row.key));
        let label = match (field, TOPIC.term(key)) {
            (Some((kind, field)), _) => fields::label(language, kind.name(), field),
            (None, Some(topic)) => topic.label(language.tag()).to_owned(),
            (None, None) => language.say(&format!("compare-{key}")),
        };
        let is_cost = ["once", "year", "five_years"].contains(&key.trim_end_matches("_range"));
        let is_free = |entry: &Entry| {
            let free = data.rows.iter().filter(|row| row.key == "free");
            let mut cells = free.flat_map(|row| row.cells.iter().zip(&data.items));
            cells.any(|(cell, item)| cell.is_some() && item.reference == entry.reference)
        };
        let text = |(cell, entry): (&Option<FactValue>, &Entry)| match (cell, field) {
            (None, _) if matches!(key, "free" | "outliers") => "–".to_owned(),
            (None, _) if key == "used_by" => language.say("use-nobody"),
            (None, _) if is_cost && is_free(entry) => language.say("cost-free"),
            (None, _) => language.say("not-stated"),
            (Some(FactValue::Json(json)), Some((_, field))) if key == "maintenance" => {
                fields::phrase(language, key, field, &fields::maintenance(entry, json))
            }
            (Some(FactValue::Json(json)), Some((_, field))) => {
                fields::phrase(language, key, field, json)
            }
            (Some(cell), _) => value::text(language, cell),
        };
        Self {
            key,
            label,
            values: &row.cells,
            texts: row.cells.iter().zip(&data.items).map(text).collect(),
            common: None,
        }
    }

    fn standalone_text(&self, language: Language) -> Option<String> {
        match (self.key, self.values.first()?.as_ref()?) {
            (_, FactValue::State(state)) => Some(labels::inline(&STATE, language, state)),
            (_, FactValue::Json(json)) if json == "unknown" => None,
            ("kind" | "type" | "topics" | "evidence" | "licence", _)
            | ("privacy" | "accessibility", _) => self.texts.first().cloned(),
            _ => None,
        }
    }

    /// Returns the index of the best column and the message key of its badge. The best column has
    /// the most adopters or the lowest five-year cost.
    ///
    /// Returns `None` unless the figures are reliable and the lead exceeds 10%.
    pub fn best(&self) -> Option<(usize, &'static str)> {
        let bounds = |cell: &Option<FactValue>| match (self.key, cell.as_ref()?) {
            (_, FactValue::Adoptions(counts)) => Some([counts.running(); 2]),
            ("five_years_range", FactValue::CostRange(sum)) => {
                let is_reliable = sum.sureness <= CostConfidence::Projected && !sum.at_least;
                let bounds = sum
                    .median()
                    .map_or([sum.min_cents, sum.max_cents], |it| [it; 2]);
                (is_reliable && sum.sources > 1).then_some(bounds)
            }
            _ => None,
        };
        let mut values = (self.values.iter().zip(0..))
            .map(|(cell, column)| Some((bounds(cell)?, column)))
            .collect::<Option<Vec<_>>>()?;
        values.sort_unstable();
        let (lead, column, key) = match (self.key, values.as_slice()) {
            ("in_use", [.., ([next, _], _), ([best, _], column)]) => {
                (best - next, column, "web-compare-most")
            }
            (_, [([_, best], column), ([next, _], _), ..]) => {
                (next.saturating_sub(*best), column, "web-compare-least")
            }
            _ => return None,
        };
        let highest = values.iter().map(|([_, max], _)| max).max()?;
        (lead > highest / 10).then_some((*column, key))
    }
}

#[cfg(test)]
mod tests {
    use kreisnetz_api::{CostRange, MissingCosts};

    use super::*;

    #[test]
    fn highlights_cheapest_option_only_if_clearly_cheaper() {
        let range = |min_cents, max_cents, sureness| {
            Some(FactValue::CostRange(CostRange {
                median_cents: max_cents,
                outliers: 0,
                only: None,
                is_total: true,
                min_cents,
                max_cents,
                sureness,
                at_least: false,
                missing: MissingCosts::default(),
                sources: 2,
            }))
        };
        for (cents, sureness, best) in [
            (899, CostConfidence::Offer, Some(1)),
            (900, CostConfidence::Settled, None),
            (100, CostConfidence::PartlyEstimated, None),
        ] {
            let row = Row {
                key: "five_years_range",
                label: String::new(),
                values: &[
                    range(1000, 1000, CostConfidence::Settled),
                    range(50, cents, sureness),
                ],
                texts: Vec::new(),
                common: None,
            };
            assert_eq!(row.best().map(|(column, _)| column), best);
        }
    }
}
