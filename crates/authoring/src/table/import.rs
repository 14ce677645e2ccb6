//! The state that the steps of an import share, and the report that they fill.

use std::collections::BTreeMap;

use kreisnetz_api::{
    CommonProblem, Problem, ProblemLevel, RowOutcome, TableData, TableOption, TableQuestion,
    TableRow, TableTopic, UntrustedText,
};
use kreisnetz_entries::task::{self, TASKS_MAX};
use kreisnetz_query::suggest_task;

use super::choices::{Choices, NONE};
use super::columns::quote;
use super::layout::{Table, problem};
use super::property::{Properties, Property};
use super::register::{Product, Register};
use crate::import_memory::{Fingerprint, ImportMemory, ImportedUse, ImportedValue};
use crate::planner::Planner;

/// Minimum number of rows with the same warning for it to be said only once.
const COMMON_ROWS_MIN: usize = 5;

pub(super) struct Import<'a, 'p> {
    pub(super) planner: &'a mut Planner<'p>,
    pub(super) table: &'a Table<'a>,
    pub(super) choices: &'a Choices<'a>,
    pub(super) register: &'a Register,
    pub(super) memory: &'a mut ImportMemory,
    rows: BTreeMap<u32, TableRow>,
    questions: Vec<TableQuestion>,
}

impl<'a, 'p> Import<'a, 'p> {
    pub(super) const fn new(
        planner: &'a mut Planner<'p>,
        table: &'a Table<'a>,
        choices: &'a Choices<'a>,
        register: &'a Register,
        memory: &'a mut ImportMemory,
    ) -> Self {
        Self {
            planner,
            table,
            choices,
            register,
            memory,
            rows: BTreeMap::new(),
            questions: Vec::new(),
        }
    }

    /// Returns the report on the row with this number.
    pub(super) fn row(&mut self, number: u32) -> &mut TableRow {
        self.rows.entry(number).or_insert_with(|| TableRow {
            number,
            ..TableRow::default()
        })
    }

    /// Reports the outcome of a row that is not simply taken.
    pub(super) fn explain(&mut self, number: u32, outcome: RowOutcome, reason: &Reason) {
        let row = self.row(number);
        row.outcome = outcome;
        row.reason = Some(row_warning(number, reason.slug, &reason.actual));
    }

    /// Lists `question`, and returns its answer: the user's own, or else the preselected one, or else
    /// the one for all of its topic. A question that several rows share is listed once.
    pub(super) fn ask(&mut self, mut question: TableQuestion) -> Option<String> {
        let mut listed = self.questions.iter_mut();
        if let Some(listed) = listed.find(|listed| listed.key == question.key) {
            listed.rows.extend(question.rows);
            listed.rows.sort_unstable();
            listed.is_required |= question.is_required;
            return listed.answer.clone();
        }

        let own = self.choices.answer(&question.key);
        let for_all = self.choices.answer(&question.topic.key_for_all());
        let answer = own.or(question.answer.as_deref()).or(for_all);
        let mut options = question.options.iter();
        let chosen = options.find(|option| Some(option.value.as_str()) == answer);
        let chosen = chosen.map(|option| option.value.clone());

        // An answer that does not fit must not pass unnoticed.
        question.is_required |= own.is_some() && chosen.is_none();
        question.answer.clone_from(&chosen);
        self.questions.push(question);
        chosen
    }

    /// Returns the tasks that the user has typed for a row. Asks if one of them is unknown.
    pub(super) fn chosen_tasks(&mut self, number: u32) -> Option<String> {
        let typed = self.choices.answer(&TableTopic::Task.key(number))?;
        if typed == NONE {
            return Some(String::new());
        }
        let labels = typed.split(';').take(TASKS_MAX);
        let ids: Option<Vec<&str>> = labels
            .map(|label| Some(task::by_label(label.trim())?.id()))
            .collect();
        if let Some(ids) = ids {
            return Some(ids.join("\n"));
        }

        let similar = task::nearest(typed).and_then(task::by_label);
        let candidates = suggest_task(typed).into_iter().chain(similar);
        let mut ids: Vec<&str> = candidates.map(|task| task.id()).chain([NONE]).collect();
        ids.dedup();
        self.ask(TableQuestion {
            rows: vec![number],
            ..question(TableTopic::Task, number, &quote(typed), &ids)
        })
    }

    /// Returns the memory of the use `slug`.
    pub(super) fn imported(&mut self, slug: &str) -> &mut ImportedUse {
        self.memory.uses.entry(slug.to_owned()).or_default()
    }

    /// Remembers `values` as the last ones imported for the use `slug`.
    pub(super) fn remember(&mut self, slug: &str, values: &Properties) {
        let table = self.table;
        let remembered = &mut self.imported(slug).values;
        for (property, value) in values {
            if value.is_empty() {
                remembered.remove(property.name());
                continue;
            }
            let imported = ImportedValue {
                fingerprint: Fingerprint::of(value),
                is_implied: !table.has_column_for(*property),
            };
            remembered.insert(property.name().to_owned(), imported);
        }
    }

    /// Moves the rows and the questions into the `report` on the file at `path`.
    pub(super) fn finish(self, path: &str, report: &mut TableData) {
        let mut note = |slug: &str, actual: &str| {
            let note = problem(ProblemLevel::Note, path, slug, actual);
            report.problems.push(note);
        };
        for key in self.choices.answered_questions() {
            match self.questions.iter().find(|question| question.key == key) {
                None => note("table_not_asked", key),
                Some(question) if question.answer.is_none() => note("table_unfit_answer", key),
                Some(_) => {}
            }
        }

        let lacks_task = |row: &&TableRow| {
            row.outcome == RowOutcome::New && !row.values.contains_key(Property::Tasks.name())
        };
        if let Some(row) = self.rows.values().find(lacks_task) {
            note("table_no_task", &row.number.to_string());
        }
        let mut reasons = self.rows.values().filter_map(|row| row.reason.as_ref());
        if reasons.any(|reason| reason.slug == Reason::SENSITIVE) {
            note("table_why_sensitive", "");
        }

        report.rows = self.rows.into_values().collect();
        report.common = take_common_problems(&mut report.rows);
        report.questions = self.questions;
        report.questions.sort_by_key(|question| question.topic);
    }
}

/// Why a row is not simply taken.
#[derive(Clone)]
pub(super) struct Reason {
    slug: &'static str,
    /// The text that causes it, if any.
    actual: String,
}

impl Reason {
    pub(super) const SENSITIVE: &'static str = "table_sensitive";

    pub(super) fn new(slug: &'static str, actual: &str) -> Self {
        Self {
            slug,
            actual: actual.to_owned(),
        }
    }
}

pub(super) fn row_warning(number: u32, slug: &str, actual: &str) -> Problem {
    let place = number.to_string();
    problem(ProblemLevel::Warning, &place, slug, &quote(actual))
}

/// Creates a question that must be answered. `id` tells it from the others of its topic.
pub(super) fn question(
    topic: TableTopic,
    id: impl std::fmt::Display,
    subject: &str,
    options: &[&str],
) -> TableQuestion {
    let options = options.iter().map(|value| TableOption {
        value: (*value).to_owned(),
        text: None,
    });
    TableQuestion {
        key: topic.key(id),
        topic,
        subject: subject.into(),
        detail: None,
        rows: Vec::new(),
        options: options.collect(),
        answer: None,
        is_required: true,
    }
}

/// Returns a use in the form of [`TableRow::values`].
pub(super) fn describe(product: &Product, values: &Properties) -> BTreeMap<String, UntrustedText> {
    let name = product.public_name();
    let vendor = product.vendor.clone().unwrap_or_default();
    values
        .iter()
        .map(|(property, value)| (property.name(), value))
        .chain([("name", &name), ("vendor", &vendor)])
        .filter(|(_, value)| !value.is_empty())
        .map(|(name, value)| (name.to_owned(), value.as_str().into()))
        .collect()
}

/// Removes the warnings that more than half of the imported rows have, and returns each of them once.
fn take_common_problems(rows: &mut [TableRow]) -> Vec<CommonProblem> {
    let kind = |problem: &Problem| (problem.slug.clone(), problem.key.clone());
    let mut by_kind = BTreeMap::new();
    for row in rows.iter() {
        for problem in &row.problems {
            let common = by_kind
                .entry(kind(problem))
                .or_insert_with(|| CommonProblem {
                    example: problem.clone(),
                    rows: Vec::new(),
                });
            if common.rows.last() != Some(&row.number) {
                common.rows.push(row.number);
            }
        }
    }

    let imported = rows.iter().filter(|row| row.slug.is_some()).count();
    by_kind.retain(|_, common| common.rows.len() >= COMMON_ROWS_MIN.max(imported / 2 + 1));
    for row in rows {
        row.problems
            .retain(|problem| !by_kind.contains_key(&kind(problem)));
    }
    by_kind.into_values().collect()
}
