//! Labels, hints and error messages for people who never see a draft or a command line.
//!
//! The text for the field `links[0].url` in the form `asset` is the first existing message of
//! `edit-label-asset-links-url` and `edit-label-links-url`. Without one, the
//! schema's label is used. Hints and choices are looked up in the same way.

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Args, Language, args};
use kreisnetz_api::{Problem, Warning, terminal};
use kreisnetz_entries::schema::{Field, Shape};
use kreisnetz_wording::labels;
use kreisnetz_wording::text::capitalize;

use crate::ui::Ui;
use kreisnetz_authoring::desk::{Action, OWNER, Summary};
use kreisnetz_authoring::form_values::is_multiline;

/// Looks up the localised labels and hints for one form.
#[derive(Clone, Copy)]
pub(super) struct Wording<'a> {
    pub(super) ui: &'a Ui<'a>,
    pub(super) form: &'a str,
}

impl Wording<'_> {
    fn find(&self, family: &str, name: &str, suffix: &str) -> Option<String> {
        let steps = name.split('.').filter_map(|step| step.split('[').next());
        let steps: Vec<&str> = steps.collect();
        let path = steps.join("-");

        [format!("{}-{path}", self.form), path]
            .into_iter()
            .find_map(|path| optional(self.ui, &format!("edit-{family}-{path}{suffix}")))
    }

    pub(super) fn label(&self, name: &str, field: &Field) -> String {
        let from_schema = match self.ui.language {
            Language::German => field.label_de(),
            Language::English => field.label_en(),
        };
        self.find("label", name, "")
            .unwrap_or_else(|| capitalize(from_schema))
    }

    /// Joins a field's label and its value into one line of a preview.
    pub(super) fn labelled(&self, name: &str, field: &Field, value: &str) -> String {
        let label = self.label(name, field);
        let label = label.trim_end_matches(self.ui.fill("edit-optional", "").as_str());
        format!("{} {value}", with_colon(label))
    }

    pub(super) fn hint(&self, name: &str, field: &Field) -> String {
        let ui = self.ui;
        if let Some(own) = self.find("hint", name, "") {
            return own;
        }

        let is_table_part = name.contains('.');
        let generic = match field.shape {
            _ if is_table_part && !matches!(field.shape, Shape::List { .. }) => None,
            Shape::Ags => Some(ui.say("edit-place")),
            Shape::List {
                element: Shape::Ags,
                ..
            } => Some(format!("{} {}", ui.say("edit-place"), ui.say("edit-lines"))),
            Shape::List { element, .. } if is_multiline(element) => Some(ui.say("edit-lines")),
            _ => None,
        };
        generic.unwrap_or_default()
    }

    /// Returns the label for the option `value` of the field `name`.
    pub(super) fn choice(&self, name: &str, shape: &Shape, value: &str) -> String {
        let language = self.ui.language;
        let own = self.find("choice", name, &format!("-{value}"));
        own.unwrap_or_else(|| match shape {
            Shape::Term(vocabulary) => match vocabulary.term(value) {
                Some(term) if term.label(language.tag()).contains('.') => {
                    term.label(language.tag()).to_owned()
                }
                Some(term) => capitalize(term.label(language.tag())),
                None => terminal::line(value),
            },
            Shape::Bool => capitalize(&language.say(if value == "true" { "yes" } else { "no" })),
            Shape::Spdx => labels::licence(language, value),
            Shape::Task => labels::task(language, value),
            _ => terminal::line(value),
        })
    }

    /// Returns the heading of the form's collapsible section.
    pub(super) fn more(&self) -> String {
        let own = optional(self.ui, &format!("edit-more-{}", self.form));
        own.unwrap_or_else(|| self.ui.say("edit-more"))
    }

    /// Returns the label for a single item of the list field `name`.
    pub(super) fn item(&self, name: &str, element: &Shape) -> String {
        self.find("item", name, "")
            .unwrap_or_else(|| match element {
                Shape::Ref(_) => self.ui.say("edit-item-entry"),
                _ => self.ui.say("edit-item"),
            })
    }

    pub(super) fn language_name(&self, tag: &str) -> String {
        optional(self.ui, &format!("edit-language-{tag}"))
            .unwrap_or_else(|| self.ui.text("language-name", &args!["tag" => tag]))
    }
}

/// Appends a colon to `label`, unless it is a question.
pub(super) fn with_colon(label: &str) -> String {
    let colon = if label.ends_with('?') { "" } else { ":" };
    format!("{label}{colon}")
}

/// Returns the message `key`, or `None` if there is no such message.
pub(super) fn optional(ui: &Ui<'_>, key: &str) -> Option<String> {
    ui.language.try_text(key, &Args::default())
}

/// Returns the name of `action` for use in message keys.
fn task(action: &Action, is_short: bool) -> &str {
    match action {
        Action::New { .. } if is_short => "answer",
        Action::New { kind } => kind.as_str(),
        Action::Change { .. } if is_short => "release",
        Action::Change { .. } => "change",
        Action::Use { .. } if is_short => "reuse",
        Action::Use { .. } => "use",
        Action::Recall { .. } => "recall",
        Action::AllClear { .. } => "all-clear",
        Action::Withdraw { .. } => "withdraw",
    }
}

pub(super) fn title(ui: &Ui<'_>, action: &Action, is_short: bool) -> String {
    let task = task(action, is_short);
    optional(ui, &format!("edit-title-{task}"))
        .unwrap_or_else(|| ui.fill("edit-new", labels::kind(ui.language, task)))
}

pub(super) fn intro(ui: &Ui<'_>, action: &Action, is_short: bool) -> Option<String> {
    optional(ui, &format!("edit-intro-{}", task(action, is_short)))
}

pub(super) fn proposal_title(ui: &Ui<'_>, summary: &Summary) -> String {
    if terminal::is_blank(&summary.title) {
        ui.say("edit-untitled")
    } else {
        terminal::line(&summary.title)
    }
}

pub(super) fn user(ui: &Ui<'_>, name: &str) -> String {
    match name {
        OWNER => ui.say("edit-owner"),
        _ => terminal::line(name),
    }
}

/// Formats a problem for display in a web form. Where possible, the message does not mention TOML
/// or its keys.
pub(super) fn problem(ui: &Ui<'_>, problem: &Problem) -> String {
    let slug = match problem.slug.as_str() {
        "missing" | "empty" => "missing",
        "unknown_value" | "unknown_value_nearest" | "unknown_value_label" => "choice",
        "bad_ref" | "ref_not_found" | "ref_nearest" | "ref_publisher" | "ref_ambiguous"
        | "ref_version" | "ref_withdrawn" | "ref_kind" => "reference",
        "bad_ags" | "unknown_ags" => "place",
        "bad_spdx" | "bad_spdx_nearest" => "licence",
        other => other,
    };

    let mut args = Args::default();
    for (name, value) in &problem.args {
        args.set(name, value);
    }
    let own = ui.language.try_text(&format!("edit-problem-{slug}"), &args);
    own.unwrap_or_else(|| sentence(&problem.text(ui.language)))
}

pub(super) fn warning(ui: &Ui<'_>, warning: &Warning) -> String {
    optional(ui, &format!("edit-warning-{}", warning.slug))
        .unwrap_or_else(|| sentence(&warning.text(ui.language)))
}

/// Formats a failure for a web form, without command-line hints.
pub(super) fn failure(ui: &Ui<'_>, failure: &Failure) -> String {
    // These messages name files on the node's machine.
    if failure.context().contains_key("path") || failure.code() == ErrorCode::Internal {
        tracing::warn!(event = "page_failed", %failure, "failed to store a change");
        return ui.say(if failure.code() == ErrorCode::DiskFull {
            "edit-disk-full"
        } else {
            "edit-failed"
        });
    }
    sentence(&failure.message(ui.language))
}

/// Turns a command-line message into a sentence for a web page. Clauses that mention a command or a
/// flag are cut off.
fn sentence(text: &str) -> String {
    let command = text.find("kreisnetz ").or_else(|| text.find(" --"));
    let end = command.and_then(|start| text[..start].rfind([';', ':', '.']));
    let text = text[..end.unwrap_or(text.len())].trim_end_matches('.');
    capitalize(text) + "."
}
