//! The rows of a comparison, shared by terminal and page.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CompareData, CompareRow, Entry, FactValue, VocabularyTerm};
use kreisnetz_entries::vocabulary::STATE;

use super::text::format_list;
use super::{fields, labels, value};

/// Maximum number of users that a column names.
const USERS_MAX: usize = 8;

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
    let are_solutions = data.items.iter().all(Entry::is_adoptable);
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
        let key = row.key.as_str();
        let field = data.field(&row.key);
        let label = match field {
            Some((kind, field)) => fields::label(language, kind.name(), field),
            None => language.say(&format!("compare-{key}")),
        };

        let text = |(cell, entry): (&Option<FactValue>, &Entry)| match (cell, field) {
            (None, _) => missing_text(language, data, key, entry),
            (Some(FactValue::Json(json)), Some((_, field))) => {
                fields::phrase(language, key, field, json)
            }
            (Some(FactValue::List(names)), _) if key == "used_by" => {
                let names = names.iter().map(|name| value::text(language, name));
                format_list(language, names, USERS_MAX)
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
            ("state", FactValue::Term(VocabularyTerm { term, .. })) => {
                Some(labels::inline(&STATE, language, term))
            }
            (_, FactValue::Json(json)) if json == "unknown" => None,
            ("kind" | "type" | "tasks" | "licence", _) | ("privacy" | "accessibility", _) => {
                self.texts.first().cloned()
            }
            _ => None,
        }
    }

    /// Returns the index of the column with the most users, if it leads by more than 10%.
    pub fn most_used(&self) -> Option<usize> {
        let users = |(column, cell): (usize, &Option<FactValue>)| match cell {
            Some(FactValue::Adoptions(counts)) => Some((counts.in_use, column)),
            _ => None,
        };
        let columns = self.values.iter().enumerate().map(users);
        let mut columns = columns.collect::<Option<Vec<_>>>()?;
        columns.sort_unstable();

        let [.., (next, _), (most, column)] = columns[..] else {
            return None;
        };
        (most - next > most / 10).then_some(column)
    }
}

/// Returns the text for an `entry` that has no value in the row `key`.
fn missing_text(language: Language, data: &CompareData, key: &str, entry: &Entry) -> String {
    match key {
        "free" | "publisher_costs" => "–".to_owned(),
        "used_by" => language.say("use-nobody"),
        "evaluations" => "0".to_owned(),
        "once" | "year" if is_free(data, entry) => language.say("cost-free"),
        _ => language.say("not-stated"),
    }
}

/// Whether `entry` has a value in the row `free`.
fn is_free(data: &CompareData, entry: &Entry) -> bool {
    data.rows
        .iter()
        .filter(|row| row.key == "free")
        .flat_map(|row| row.cells.iter().zip(&data.items))
        .any(|(cell, item)| cell.is_some() && item.reference == entry.reference)
}
