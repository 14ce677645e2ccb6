//! Renders a form with its submitted values and validation errors.

use askama::Template;
use kreisnetz_entries::vocabulary::Vocabulary;

use super::answers::{FieldError, FormValues, cost_control};
use super::questions::{CONTACT_PARTS, COST_PARTS, COST_ROWS_MAX, Form, Input, Question, tabs};
use crate::links::Link;
use crate::ui::Ui;

#[derive(Template)]
#[template(path = "contribute/form.html")]
pub(super) struct Page<'a> {
    pub(super) ui: &'a Ui<'a>,
    pub(super) form: &'a Form,
    pub(super) user: &'a str,
    /// The entry that the proposal is about.
    pub(super) about: Option<Link>,
    pub(super) answers: &'a FormValues,
    pub(super) errors: &'a [FieldError],
    /// Why a valid form could not be saved.
    pub(super) alert: Option<String>,
}

#[derive(Default)]
struct Control {
    name: String,
    /// `textarea`, `select`, or the type of an `input`.
    kind: &'static str,
    label: String,
    hint: String,
    error: String,
    value: String,
    choices: Vec<Choice>,
    is_required: bool,
    has_focus: bool,
}

struct Choice {
    value: &'static str,
    label: &'static str,
    is_chosen: bool,
}

impl Control {
    /// Returns the `aria-describedby` value: the ids of the hint and the error.
    fn described_by(&self) -> String {
        let notes = [("hint", &self.hint), ("error", &self.error)];
        let present = notes.iter().filter(|(_, text)| !text.is_empty());
        present
            .map(|(note, _)| format!("{}-{note}", self.name))
            .collect::<Vec<_>>()
            .join(" ")
    }
}

impl Page<'_> {
    fn question(&self, question: &Question) -> Control {
        let (kind, vocabulary) = match question.input {
            Input::Text => ("textarea", None),
            Input::Date => ("date", None),
            Input::One(vocabulary) => ("radio", Some(vocabulary)),
            Input::Several(vocabulary) => ("checkbox", Some(vocabulary)),
            Input::Line | Input::Costs | Input::Contact => ("text", None),
        };
        Control {
            kind,
            label: question.label(self.ui),
            hint: question.hint(self.ui),
            is_required: question.is_required,
            ..self.control(question.key.to_owned(), vocabulary)
        }
    }

    fn costs(&self) -> Vec<[Control; 4]> {
        let rows = self.answers.cost_rows();
        let controls = |row| {
            COST_PARTS.map(|(part, vocabulary)| Control {
                kind: vocabulary.map_or("text", |_| "select"),
                label: self.ui.say(&format!("form-part-{part}")),
                has_focus: self.answers.wants_cost_row() && row + 1 == rows && part == "what",
                ..self.control(cost_control(row, part), vocabulary)
            })
        };
        (0..rows).map(controls).collect()
    }

    fn can_add_cost_row(&self) -> bool {
        self.answers.cost_rows() < COST_ROWS_MAX
    }

    fn contact(&self) -> [Control; 2] {
        CONTACT_PARTS.map(|part| Control {
            kind: if part == "email" { "email" } else { "text" },
            label: self.ui.say(&format!("form-part-{part}")),
            is_required: true,
            ..self.control(format!("contact-{part}"), None)
        })
    }

    fn control(&self, name: String, vocabulary: Option<&Vocabulary>) -> Control {
        let chosen = self.answers.all(&name);
        let terms = vocabulary.iter().flat_map(|vocabulary| vocabulary.terms);
        let choices = terms.map(|term| Choice {
            value: term.value,
            label: term.label(self.ui.language.tag()),
            is_chosen: chosen.contains(&term.value),
        });
        let error = self.errors.iter().find(|error| error.control == name);
        Control {
            error: error.map(|error| error.text.clone()).unwrap_or_default(),
            value: self.answers.one(&name).to_owned(),
            choices: choices.collect(),
            name,
            ..Control::default()
        }
    }
}
