//! The rows of a comparison, shared by terminal and page.

use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{
    CompareData, CompareKey, CompareRow, Entry, FactValue, VocabularyTerm, terminal,
};
use kreisnetz_entries::vocabulary::STATE;

use super::text::format_list;
use super::{costs, fields, labels, value};

/// Maximum number of users that a column names.
const USERS_MAX: usize = 8;

/// A localised row of the comparison table, with one value and one display text per compared entry.
#[derive(Clone, Debug)]
pub struct Row<'a> {
    pub key: &'a CompareKey,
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

/// Returns the note on how to read the prices, if there are any.
pub fn price_note(language: Language, data: &CompareData) -> Option<String> {
    let mut keys = data.rows.iter().map(|row| &row.key);
    let has_prices = keys.any(|key| matches!(key, CompareKey::Year | CompareKey::Once));
    has_prices.then(|| language.say(msg!("cost-compared")))
}

fn prices(language: Language, all: &[FactValue], entry: &Entry) -> String {
    let texts = all.iter().filter_map(|price| match price {
        FactValue::Costs(stated) => costs::said_by(language, stated, &entry.publisher.name),
        reported => Some(value::text(language, reported)),
    });
    texts.collect::<Vec<_>>().join("; ")
}

fn availability(language: Language, has_files: bool, entry: &Entry) -> String {
    language.say(match &entry.version {
        _ if entry.recalled => msg!("compare-available-recalled"),
        _ if !has_files => msg!("compare-available-link"),
        Some(version) => msg!("compare-available-version", version),
        None => msg!("compare-available-files"),
    })
}

impl<'a> Row<'a> {
    fn new(language: Language, data: &CompareData, row: &'a CompareRow) -> Self {
        let key = &row.key;
        let field = data.field(key);
        let label = match field {
            Some((kind, field)) if *key != CompareKey::Requirements => {
                fields::label(language, kind.name(), field)
            }
            _ => heading(language, key),
        };

        let text = |(cell, entry): (&Option<FactValue>, &Entry)| match (cell, field) {
            (None, _) => missing_text(language, data, key, entry),
            (Some(FactValue::Json(json)), Some((_, field))) => {
                fields::phrase(language, field.name, field, json)
            }
            (Some(FactValue::List(names)), _) if *key == CompareKey::UsedBy => {
                let names = names.iter().map(|name| value::text(language, name));
                format_list(language, names, USERS_MAX)
            }
            (Some(FactValue::Bool(has_files)), _) if *key == CompareKey::Available => {
                availability(language, *has_files, entry)
            }
            (Some(FactValue::Text(licence)), _) if *key == CompareKey::Licence => {
                labels::licence(language, licence.as_untrusted())
            }
            (Some(FactValue::List(all)), _)
                if matches!(key, CompareKey::Year | CompareKey::Once) =>
            {
                prices(language, all, entry)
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
            (CompareKey::State, FactValue::Term(VocabularyTerm { term, .. })) => {
                Some(labels::inline(&STATE, language, term))
            }
            (CompareKey::Available, FactValue::Bool(false)) => self.texts.first().cloned(),
            (_, FactValue::Json(json)) if json == "unknown" => None,
            (CompareKey::Type | CompareKey::Tasks | CompareKey::Licence, _)
            | (CompareKey::Privacy | CompareKey::Accessibility, _) => self.texts.first().cloned(),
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

/// Returns the heading of a row that shows no field of the schema.
fn heading(language: Language, key: &CompareKey) -> String {
    language.say(match key {
        CompareKey::MirroredFrom => msg!("compare-mirrored_from"),
        CompareKey::Title => msg!("compare-title"),
        CompareKey::Summary => msg!("compare-summary"),
        CompareKey::Publisher => msg!("compare-publisher"),
        CompareKey::Vendor => msg!("compare-vendor"),
        CompareKey::Available => msg!("compare-available"),
        CompareKey::Changed => msg!("compare-changed"),
        CompareKey::Requirements => msg!("view-needs"),
        CompareKey::Type => msg!("compare-type"),
        CompareKey::Tasks => msg!("compare-tasks"),
        CompareKey::State => msg!("compare-state"),
        CompareKey::InUse => msg!("compare-in_use"),
        CompareKey::UsedBy => msg!("compare-used_by"),
        CompareKey::LikeMine => msg!("compare-like_mine"),
        CompareKey::Experience => msg!("compare-experience"),
        CompareKey::Year => msg!("compare-year"),
        CompareKey::Once => msg!("compare-once"),
        CompareKey::Covers => msg!("compare-covers"),
        CompareKey::Free => msg!("compare-free"),
        CompareKey::Joinable => msg!("compare-joinable"),
        CompareKey::Licence => msg!("compare-licence"),
        CompareKey::Contact => msg!("compare-contact"),
        CompareKey::NamedUsers => msg!("compare-named_users"),
        CompareKey::Evaluations => msg!("compare-evaluations"),
        CompareKey::Population => msg!("compare-population"),
        CompareKey::Density => msg!("compare-density"),
        CompareKey::Land => msg!("compare-land"),
        CompareKey::Programmes => msg!("compare-programmes"),
        CompareKey::Services => msg!("compare-services"),
        CompareKey::Assets => msg!("compare-assets"),
        CompareKey::Adopted => msg!("compare-adopted"),
        CompareKey::AdoptedBy => msg!("compare-adopted_by"),
        // The schema names these, unless the row comes from a node of a later version.
        CompareKey::Period
        | CompareKey::Conditions
        | CompareKey::Privacy
        | CompareKey::Accessibility
        | CompareKey::MaintainedUntil
        | CompareKey::Other(_) => return terminal::line(key.name()),
    })
}

/// Returns the text for an `entry` that has no value in the row `key`.
fn missing_text(language: Language, data: &CompareData, key: &CompareKey, entry: &Entry) -> String {
    match key {
        CompareKey::Free
        | CompareKey::Joinable
        | CompareKey::Conditions
        | CompareKey::Available
        | CompareKey::MirroredFrom
        | CompareKey::NamedUsers
        | CompareKey::Publisher
        | CompareKey::Vendor => "–".to_owned(),
        CompareKey::UsedBy => language.say(msg!("use-nobody")),
        CompareKey::Evaluations => "0".to_owned(),
        CompareKey::Once | CompareKey::Year if is_free(data, entry) => {
            language.say(msg!("cost-free"))
        }
        _ => language.say(msg!("not-stated")),
    }
}

/// Whether `entry` has a value in the row `free`.
fn is_free(data: &CompareData, entry: &Entry) -> bool {
    data.rows
        .iter()
        .filter(|row| row.key == CompareKey::Free)
        .flat_map(|row| row.cells.iter().zip(&data.items))
        .any(|(cell, item)| cell.is_some() && item.reference == entry.reference)
}
