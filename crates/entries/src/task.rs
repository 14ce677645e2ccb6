//! The list of tasks: the things for which a county needs software or a service.
//!
//! The list is `data/tasks.tsv`. Releases add tasks, and never reuse an id.

use std::sync::LazyLock;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use crate::text::slugify;
use crate::vocabulary::{SECTION, TOPIC, Term};

/// Maximum number of tasks of an entry other than a strategy.
pub const TASKS_MAX: usize = 3;
/// The task that fits everything, and so says nothing about an entry.
pub const OTHER: &str = "sonstiges";

/// The section of general IT tools and "Sonstiges".
const GENERAL: &str = "general";

#[derive(Debug, Eq, PartialEq)]
pub struct Task {
    /// The id and the labels.
    pub term: Term,
    /// A value of the vocabulary `topic`.
    pub topic: &'static str,
    /// A value of the vocabulary `section`, or empty.
    section: &'static str,
    /// Whether every county has the task, listed or not.
    pub is_duty: bool,
    /// What the task covers, as a German sentence.
    pub scope: &'static str,
    /// The words that staff type for the task, separated by semicolons.
    words: &'static str,
}

impl Serialize for Task {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.id())
    }
}

impl<'de> Deserialize<'de> for &'static Task {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        by_id(&String::deserialize(deserializer)?).ok_or_else(|| de::Error::custom("unknown task"))
    }
}

impl Task {
    pub const fn id(&self) -> &'static str {
        self.term.value
    }

    /// Returns the heading under which the task is listed.
    pub fn heading(&self) -> Option<&'static Term> {
        SECTION
            .term(self.section)
            .or_else(|| TOPIC.term(self.topic))
    }

    /// Whether this is a catch-all task, whose products have little to do with each other.
    pub fn is_general(&self) -> bool {
        self.section == GENERAL
    }

    pub fn words(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.words.split(';').map(str::trim)
    }
}

/// Returns all tasks, grouped by heading. The general ones come last.
pub fn all() -> &'static [Task] {
    static TASKS: LazyLock<Vec<Task>> = LazyLock::new(|| {
        let rows = include_str!("../data/tasks.tsv").lines().skip(1);
        let tasks = rows.map(|row| match row.split('\t').collect::<Vec<_>>()[..] {
            [value, de, en, topic, section, duty, scope, words] => Task {
                term: Term { value, de, en },
                topic,
                section,
                is_duty: !duty.is_empty(),
                scope,
                words,
            },
            _ => unreachable!("a row of tasks.tsv has eight columns: {row}"),
        });
        tasks.collect()
    });
    &TASKS
}

/// Returns each heading with its tasks.
pub fn by_heading(language: &str) -> Vec<(&'static str, &'static [Task])> {
    let heading = |task: &Task| task.heading().map_or("", |term| term.label(language));
    let groups = all().chunk_by(|a, b| heading(a) == heading(b));
    groups.map(|tasks| (heading(&tasks[0]), tasks)).collect()
}

pub fn by_id(id: &str) -> Option<&'static Task> {
    all().iter().find(|task| task.id() == id)
}

/// Looks up a task by its id or one of its labels, ignoring case.
pub fn by_label(label: &str) -> Option<&'static Task> {
    let wanted = slugify(label);
    let is_named = |task: &&Task| task.term.words().any(|word| slugify(word) == wanted);
    by_id(label).or_else(|| all().iter().find(is_named))
}

/// Returns the id of the task that has `text` among its words, or else the most similar id or label.
pub fn nearest(text: &str) -> Option<&'static str> {
    let wanted = slugify(text);
    let by_word = all()
        .iter()
        .find(|task| task.words().any(|word| slugify(word) == wanted));
    let names = all().iter().flat_map(|task| task.term.words());
    by_word
        .map(Task::id)
        .or_else(|| crate::vocabulary::nearest(text, names))
}

/// Returns the label of a task, or the id itself if this version does not know it.
pub fn label<'a>(id: &'a str, language: &str) -> &'a str {
    by_id(id).map_or(id, |task| task.term.label(language))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Slug;

    #[test]
    fn every_task_has_a_heading_and_unique_names() {
        for task in all() {
            assert!(task.id().parse::<Slug>().is_ok(), "{task:?}");
            assert!(TOPIC.term(task.topic).is_some(), "{task:?}");
            assert!(task.section.is_empty() || SECTION.term(task.section).is_some());
            for name in task.term.words() {
                assert_eq!(by_label(name), Some(task));
            }
        }
    }

    #[test]
    fn each_heading_occurs_once_and_general_tasks_come_last() {
        let mut headings: Vec<_> = all()
            .iter()
            .filter_map(Task::heading)
            .map(|heading| heading.de)
            .collect();
        headings.dedup();
        let distinct: std::collections::BTreeSet<_> = headings.iter().collect();
        assert_eq!(distinct.len(), headings.len());
        assert!(all().is_sorted_by_key(Task::is_general));
    }
}
