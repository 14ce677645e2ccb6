//! Initial values of new forms.

use std::collections::BTreeSet;

use jiff::ToSpan as _;
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{Admission, TaskRequest};
use kreisnetz_entries::kind::Kind;
use kreisnetz_wording::task::answer_title;
use kreisnetz_wording::text::format_list;
use kreisnetz_wording::text::line;

use crate::ui::Ui;
use kreisnetz_authoring::editing::{Values, field_of};

const REQUEST_MONTHS: i64 = 3;

/// Fills in the initial values of the form for a new entry.
pub(super) fn new_entry(ui: &Ui<'_>, kind: Kind, values: &mut Values) {
    let mut set = |name: &str, value: &str| values.insert(name.to_owned(), value.to_owned());
    if let Some(title) = ui.parameter("title") {
        set("title.de", title);
    }
    if let Some(subtype) = ui.parameter("type") {
        set("type", subtype);
    }
    if let Some(task) = ui
        .parameter("task")
        .and_then(kreisnetz_entries::task::by_id)
    {
        set("tasks[0]", task.id());
    }

    if kind == Kind::Request {
        let deadline = ui.now.day().date().saturating_add(REQUEST_MONTHS.months());
        set("deadline", &deadline.to_string());
    } else if let Some(reference) = ui.parameter("ref") {
        refer_to(ui, kind, reference, values);
    }
}

/// Makes a new entry refer to `reference`, if that is stored. An offer is drafted as an answer.
fn refer_to(ui: &Ui<'_>, kind: Kind, reference: &str, values: &mut Values) {
    let Some(title) = ui.source.title(reference, Language::German) else {
        return;
    };
    values.insert("about[0]".to_owned(), reference.to_owned());
    if kind != Kind::Offer {
        return;
    }

    values.insert("title.de".to_owned(), answer_title(title.as_untrusted()));
    if let Some(names) = own_solutions(ui, reference) {
        let text = Language::German.say(msg!("edit-answer-we-use", names));
        values.insert("description.de".to_owned(), text);
    }
}

/// Names what we use for the tasks of the question `reference`, if anything.
fn own_solutions(ui: &Ui<'_>, reference: &str) -> Option<String> {
    let question = ui.show(reference).ok()?.data.entry;
    if question.kind != Kind::Request {
        return None;
    }

    let mut names = BTreeSet::new();
    for task in question.tasks {
        let request = TaskRequest {
            task,
            all: false,
            like: None,
            lang: Language::German,
        };
        let Ok(response) = ui.source.task(&request) else {
            continue;
        };
        for solution in response.data.used() {
            let is_ours = solution
                .users
                .iter()
                .any(|user| user.publisher.admission == Admission::Own);
            if is_ours {
                names.insert(line(&solution.entry.title));
            }
        }
    }

    (!names.is_empty()).then(|| format_list(Language::German, names, usize::MAX))
}

/// Chooses the first task of the solution `reference`.
pub(super) fn task(ui: &Ui<'_>, reference: &str, values: &mut Values) {
    if let Ok(response) = ui.show(reference)
        && let Some(id) = response.data.entry.tasks.into_iter().next()
    {
        values.insert("tasks[0]".to_owned(), id);
    }
}

/// Clears the version-specific fields for a new release.
pub(super) fn release(values: &mut Values) {
    values.retain(|name, _| !["version", "released", "release_notes"].contains(&field_of(name)));
}
