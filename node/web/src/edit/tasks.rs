//! The tasks that a form offers: the chosen ones, suggestions, and the whole list.

use kreisnetz_authoring::editing::Values;
use kreisnetz_entries::task::{self, Task};
use kreisnetz_query::suggest_task;

use crate::ui::Ui;

/// Suggests a task for what has been entered so far.
pub(super) fn suggestion(values: &Values) -> Option<&'static Task> {
    let mut texts = ["title.de", "summary.de", "description.de"].into_iter();
    texts.find_map(|name| suggest_task(values.get(name)?))
}

/// Returns the task that the user has picked from the list, or else the one that her words suggest.
pub(super) fn typed(text: &str) -> Option<&'static Task> {
    task::by_label(text).or_else(|| suggest_task(text))
}

/// Returns the labels of all tasks, sorted.
pub(super) fn labels(ui: &Ui<'_>) -> Vec<&'static str> {
    let mut labels: Vec<_> = task::all()
        .iter()
        .map(|task| task.term.label(ui.language.tag()))
        .collect();
    labels.sort_unstable();
    labels
}
