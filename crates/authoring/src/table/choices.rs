//! Parses the user's decisions on a table.

use std::collections::BTreeMap;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{TableInput, TableTopic};
use kreisnetz_entries::ProductKey;
use kreisnetz_entries::text::slugify;
use kreisnetz_entries::vocabulary::STAGE;

use super::columns::{Column, Field};
use super::formats::ENCODINGS;
use super::grid::column_name;
use super::values::{self, is_one_of};

/// The choice of no field or no task.
pub(super) const NONE: &str = "-";
/// The choices that concern the whole file.
const SETTINGS: &str = "sheet blatt headings kopfzeile encoding kodierung";

/// The user's decisions, except those on columns.
#[derive(Default)]
pub(super) struct Choices<'a> {
    pub(super) sheet: Option<&'a str>,
    pub(super) headings: Option<u32>,
    pub(super) encoding: Option<&'a str>,
    /// Corrected cells, by row number and column.
    pub(super) cells: BTreeMap<u32, BTreeMap<u32, &'a str>>,
    ticks: BTreeMap<u32, bool>,
    products: BTreeMap<u32, ProductKey>,
    /// Answers with their topic, by the key of their question.
    answers: BTreeMap<String, (TableTopic, &'a str)>,
}

impl<'a> Choices<'a> {
    /// Reads the choices that concern the whole file.
    pub(super) fn from_settings(input: &'a TableInput) -> Result<Self, Failure> {
        let setting = |names: &str| input.choices.iter().find(|(key, _)| is_one_of(key, names));
        let invalid = |key: &str, value: &str| invalid_choice(&format!("{key}={value}"));

        let mut choices = Self {
            sheet: setting("sheet blatt").map(|(_, name)| name.as_str()),
            ..Self::default()
        };
        if let Some((key, value)) = setting("headings kopfzeile") {
            let number = value.parse::<u32>().ok().filter(|number| *number > 0);
            choices.headings = Some(number.ok_or_else(|| invalid(key, value))?);
        }
        if let Some((key, value)) = setting("encoding kodierung") {
            let name = ENCODINGS
                .into_iter()
                .find(|name| name.eq_ignore_ascii_case(value));
            choices.encoding = Some(name.ok_or_else(|| invalid(key, value))?);
        }
        Ok(choices)
    }

    /// Reads the remaining choices. Those on columns are applied to `columns`.
    pub(super) fn complete(
        &mut self,
        input: &'a TableInput,
        columns: &mut [Column],
    ) -> Result<(), Failure> {
        for (key, value) in &input.choices {
            if !is_one_of(key, SETTINGS) {
                self.add(key, value, columns)
                    .ok_or_else(|| invalid_choice(&format!("{key}={value}")))?;
            }
        }
        Ok(())
    }

    pub(super) fn tick(&self, row: u32) -> Option<bool> {
        self.ticks.get(&row).copied()
    }

    pub(super) fn product(&self, row: u32) -> Option<&ProductKey> {
        self.products.get(&row)
    }

    pub(super) fn answer(&self, key: &str) -> Option<&'a str> {
        self.answers.get(key).map(|(_, answer)| *answer)
    }

    /// Returns the keys of the answers that are meant for one particular question.
    pub(super) fn answered_questions(&self) -> impl Iterator<Item = &str> {
        self.answers
            .iter()
            .filter(|(key, (topic, _))| *topic != TableTopic::Task && **key != topic.key_for_all())
            .map(|(key, _)| key.as_str())
    }

    /// Records one decision. Returns `None` if it is invalid.
    fn add(&mut self, key: &str, value: &'a str, columns: &mut [Column]) -> Option<()> {
        if let Ok(row) = key.parse() {
            self.ticks.insert(row, values::boolean(value)?);
            return Some(());
        }
        if let Some((prefix, id)) = key.split_once(':') {
            if is_one_of(prefix, "product produkt")
                && let Ok(row) = id.parse()
            {
                self.products.insert(row, ProductKey::from_address(value)?);
                return Some(());
            }
            let mut topics = TableTopic::ALL.into_iter();
            if let Some(topic) = topics.find(|topic| is_one_of(prefix, topic.name()))
                && !id.is_empty()
            {
                self.add_answer(topic, id, value);
                return Some(());
            }
        }

        let (letters, digits) =
            key.split_at(key.trim_end_matches(|c: char| c.is_ascii_digit()).len());
        let by_letters = columns
            .iter()
            .position(|column| column_name(column.index).eq_ignore_ascii_case(letters));
        if let Some(at) = by_letters
            && let Ok(row) = digits.parse()
        {
            // The next import would find the mark again, and withdraw the use for good.
            if columns[at].is_plain_clearance() {
                return None;
            }
            self.cells
                .entry(row)
                .or_default()
                .insert(columns[at].index, value);
            return Some(());
        }

        let by_heading = columns.iter().position(|column| {
            !column.heading.is_empty() && slugify(&column.heading) == slugify(key)
        });
        let column = &mut columns[by_letters.or(by_heading)?];
        let field = match value {
            "" | NONE => None,
            name => Some(Field::parse(name)?),
        };
        // The decision is remembered, and would publish the rows that are marked later.
        if column.is_plain_clearance() && !field.is_some_and(Field::is_clearance) {
            return None;
        }
        column.field = field;
        column.is_chosen = true;
        Some(())
    }

    fn add_answer(&mut self, topic: TableTopic, id: &str, typed: &'a str) {
        let (key, answer) = match topic {
            TableTopic::Status => (topic.key(values::word_id(id)), values::term(typed, &STAGE)),
            TableTopic::Below => {
                let answer =
                    values::boolean(typed).map(|is_read| if is_read { "yes" } else { "no" });
                (topic.key(id), answer)
            }
            _ => (topic.key(id), None),
        };
        self.answers.insert(key, (topic, answer.unwrap_or(typed)));
    }
}

pub(super) fn invalid_choice(choice: &str) -> Failure {
    Failure::new(ErrorCode::Usage)
        .detail("table_map")
        .with("value", choice)
}
