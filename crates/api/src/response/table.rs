//! How a spreadsheet was read, and `kreisnetz.known/1`: the known solutions that a product may be.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

use super::Document;
use crate::{KnownSolution, Moment, Problem, UntrustedText};

/// The results of looking up a product in the catalogs.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct KnownData {
    /// The solutions that the author may mean, the most widely used first.
    pub solutions: Vec<KnownSolution>,
    /// Id of the task that most counties chose for the product, or else that its words suggest.
    pub task: Option<String>,
}

/// How a spreadsheet was read. In its problems, `file` is a cell, a column or a row.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TableData {
    /// Names of the visible sheets, beginning with the one that was read. Empty for a CSV file.
    pub sheets: Vec<UntrustedText>,
    /// Number of the row with the headings, starting at 1.
    pub heading_row: u32,
    /// The encoding that was assumed, if the file leaves it open.
    pub encoding: Option<String>,
    pub columns: Vec<TableColumn>,
    pub rows: Vec<TableRow>,
    /// Remarks on the whole table.
    pub problems: Vec<Problem>,
    /// The warnings that most rows have. The rows do not repeat them.
    pub common: Vec<CommonProblem>,
    /// The questions, both open and answered, sorted by topic.
    pub questions: Vec<TableQuestion>,
    /// When the last published table was received.
    pub previous: Option<Moment>,
    /// Whether the import has answers, names or values to remember, even if it signs nothing.
    pub has_news: bool,
}

impl TableData {
    /// Whether a question must be answered before the table can be published.
    pub fn is_blocked(&self) -> bool {
        self.questions.iter().any(TableQuestion::blocks)
    }

    pub fn count(&self, outcomes: &[RowOutcome]) -> usize {
        self.rows
            .iter()
            .filter(|row| outcomes.contains(&row.outcome))
            .count()
    }

    /// Returns the questions about the uses that have no row, even after their answer.
    pub fn missing(&self) -> impl Iterator<Item = &TableQuestion> {
        self.questions.iter().filter(|question| {
            let answer = question.answer.as_deref().unwrap_or_default();
            question.topic == TableTopic::Missing && answer.parse::<u32>().is_err()
        })
    }
}

#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CommonProblem {
    pub example: Problem,
    pub rows: Vec<u32>,
}

/// What a question about a table concerns.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum TableTopic {
    /// Whether the rows below an empty one belong to the list.
    Below,
    /// Which of several uses a row means.
    Use,
    /// What has become of a use that has no row. The number of any row without a use is an answer too.
    Missing,
    /// Whether a use is confidential.
    Private,
    /// What a status word means.
    Status,
    /// Which value holds, if both the use and the table have changed.
    Conflict,
    /// Which task a typed text means.
    Task,
}

impl TableTopic {
    pub const ALL: [Self; 7] = [
        Self::Below,
        Self::Use,
        Self::Missing,
        Self::Private,
        Self::Status,
        Self::Conflict,
        Self::Task,
    ];

    /// Returns the name used in JSON and in keys.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Below => "below",
            Self::Use => "use",
            Self::Missing => "missing",
            Self::Private => "private",
            Self::Status => "status",
            Self::Conflict => "conflict",
            Self::Task => "task",
        }
    }

    /// Returns the key of the choice that answers the question `id` of this topic.
    pub fn key(self, id: impl std::fmt::Display) -> String {
        format!("{}:{id}", self.name())
    }

    /// Returns the key of the choice that answers all open questions of this topic.
    pub fn key_for_all(self) -> String {
        self.key("all")
    }
}

#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TableQuestion {
    /// The key of the choice that answers it, such as `missing:nutzung-atlas`.
    pub key: String,
    pub topic: TableTopic,
    /// The product or the text in question.
    pub subject: UntrustedText,
    /// The field of a conflict, or the sign that a use is confidential.
    pub detail: Option<UntrustedText>,
    pub rows: Vec<u32>,
    pub options: Vec<TableOption>,
    /// The value of the option that was chosen, remembered or preselected.
    pub answer: Option<String>,
    /// Whether nothing is published without an answer. Otherwise only its rows are left out.
    pub is_required: bool,
}

impl TableQuestion {
    pub const fn blocks(&self) -> bool {
        self.is_required && self.answer.is_none()
    }
}

#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TableOption {
    pub value: String,
    /// The product or the field's value that the option stands for.
    pub text: Option<UntrustedText>,
}

/// What an import does with a row.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum RowOutcome {
    New,
    Changed,
    Unchanged,
    /// Only the yearly confirmation is renewed.
    Confirmed,
    /// The row is confidential, so its use is withdrawn for good.
    Withdrawn,
    /// Another row of the same product shows the result.
    Merged,
    /// The product gets no use.
    LeftOut,
    /// The row is not taken for a product.
    #[default]
    Unread,
}

#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TableColumn {
    /// The column's letters, such as `C`.
    pub name: String,
    pub heading: UntrustedText,
    /// The first value below the heading.
    pub sample: UntrustedText,
    /// What the column is read as, such as `vendor`; `null` if it is not read.
    pub field: Option<String>,
    /// Why the column is left out until the user decides.
    pub question: Option<Problem>,
}

#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TableRow {
    /// Number of the row, starting at 1.
    pub number: u32,
    pub name: UntrustedText,
    pub outcome: RowOutcome,
    /// Why the row is not simply taken.
    pub reason: Option<Problem>,
    /// Whether the row is taken; `null` if a tick would change nothing.
    pub is_ticked: Option<bool>,
    /// The use after the import, by field. A list has one item in each line, and an amount is
    /// written as `4800.00` or `ca. 4800.00`.
    pub values: BTreeMap<String, UntrustedText>,
    /// The use before the import, if it changes.
    pub before: Option<BTreeMap<String, UntrustedText>>,
    /// The table's values that are not taken, because the use was changed in another way.
    pub overruled: BTreeMap<String, UntrustedText>,
    /// The address of the product as the row spells it, if another one is selected.
    pub as_written: Option<String>,
    /// Id of the task that weak evidence suggests for a new row without one.
    pub offered_task: Option<String>,
    /// Slug of the adoption; `null` if the row is left out.
    pub slug: Option<String>,
    /// The cells of the columns that are read, by column.
    pub cells: BTreeMap<String, UntrustedText>,
    /// Why some of its cells are left out, and what the user should check.
    pub problems: Vec<Problem>,
    /// The other solutions that a new row may mean.
    pub known: Vec<KnownSolution>,
}

impl Document for KnownData {
    const SCHEMA: &'static str = "kreisnetz.known/1";
}
