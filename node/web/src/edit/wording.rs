//! Labels, hints and error messages for people who never see a draft or a command line.
//!
//! The text for the field `links[0].url` in the form `asset` is the first existing message of
//! `edit-label-asset-links-url` and `edit-label-links-url`. Without one, the
//! schema's label is used. Hints and choices are looked up in the same way.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::failure::{Cause, ErrorCode};
use kreisnetz_api::i18n::{Family, Language, Message, msg};
use kreisnetz_api::terminal;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{Field, Shape};
use kreisnetz_wording::labels;
use kreisnetz_wording::text::capitalize;

use crate::ui::Ui;
use kreisnetz_authoring::editing::{Action, OWNER, Summary};
use kreisnetz_authoring::form_values::is_multiline;

/// Looks up the localised labels and hints for one form.
#[derive(Clone, Copy)]
pub(super) struct Wording<'a> {
    pub(super) ui: &'a Ui<'a>,
    pub(super) form: &'a str,
}

impl Wording<'_> {
    /// Returns the names under which the texts for `path` are looked up, the more specific first.
    fn names(form: &str, path: &str) -> [String; 2] {
        let steps = path.split('.').filter_map(|step| step.split('[').next());
        let steps: Vec<&str> = steps.collect();
        let name = steps.join("-");
        [format!("{form}-{name}"), name]
    }

    fn find(&self, family: Family, path: &str, suffix: &str) -> Option<String> {
        let mut names = Self::names(self.form, path).into_iter();
        let message = names.find_map(|name| family.lookup(&format!("{name}{suffix}")))?;
        Some(self.ui.say(message))
    }

    pub(super) fn label(&self, name: &str, field: &Field) -> String {
        let from_schema = match self.ui.language {
            Language::German => field.label_de(),
            Language::English => field.label_en(),
        };
        self.find(Family::FormLabel, name, "")
            .unwrap_or_else(|| capitalize(from_schema))
    }

    /// Joins a field's label and its value into one line of a preview.
    pub(super) fn labelled(&self, name: &str, field: &Field, value: &str) -> String {
        let label = self.label(name, field);
        format!("{} {value}", with_colon(&label))
    }

    pub(super) fn hint(&self, name: &str, field: &Field) -> String {
        let ui = self.ui;
        if let Some(own) = self.find(Family::FormHint, name, "") {
            return own;
        }

        match field.shape {
            Shape::List { element, .. } if is_multiline(element) => ui.say(msg!("edit-lines")),
            _ => String::new(),
        }
    }

    /// Returns the label for the option `value` of the field `name`.
    pub(super) fn choice(&self, name: &str, shape: &Shape, value: &str) -> String {
        let language = self.ui.language;
        let own = self.find(Family::FormChoice, name, &format!("-{value}"));
        own.unwrap_or_else(|| match shape {
            Shape::Term(vocabulary) => match vocabulary.term(value) {
                Some(term) if term.label(language.tag()).contains('.') => {
                    term.label(language.tag()).to_owned()
                }
                Some(term) => capitalize(term.label(language.tag())),
                None => terminal::line(value),
            },
            Shape::Bool if value == "true" => capitalize(&language.say(msg!("yes"))),
            Shape::Bool => capitalize(&language.say(msg!("no"))),
            Shape::Spdx => labels::licence(language, value),
            Shape::Task => labels::task(language, value),
            _ => terminal::line(value),
        })
    }

    /// Returns the heading of the form's collapsible section.
    pub(super) fn more(&self) -> String {
        if self.form == Kind::Asset.name() {
            self.ui.say(msg!("edit-more-asset"))
        } else {
            self.ui.say(msg!("edit-more"))
        }
    }

    /// Returns the label for a single item of the list field `name`.
    pub(super) fn item(&self, name: &str, element: &Shape) -> String {
        self.ui.say(match (name, element) {
            ("files", _) => msg!("edit-item-files"),
            ("links", _) => msg!("edit-item-links"),
            (_, Shape::Ref(_)) => msg!("edit-item-entry"),
            _ => msg!("edit-item"),
        })
    }

    pub(super) fn language_name(&self, tag: &str) -> String {
        self.ui.say(match tag {
            "cs" => msg!("edit-language-cs"),
            "da" => msg!("edit-language-da"),
            "de-simple" => msg!("edit-language-de-simple"),
            "dsb" => msg!("edit-language-dsb"),
            "frr" => msg!("edit-language-frr"),
            "hsb" => msg!("edit-language-hsb"),
            "nds" => msg!("edit-language-nds"),
            _ => msg!("language-name", tag),
        })
    }
}

/// Appends a colon to `label`, unless it is a question.
pub(super) fn with_colon(label: &str) -> String {
    let colon = if label.ends_with('?') { "" } else { ":" };
    format!("{label}{colon}")
}

pub(super) fn title(ui: &Ui<'_>, action: &Action, is_short: bool) -> String {
    ui.say(match action {
        Action::New { .. } if is_short => msg!("edit-title-answer"),
        Action::New { kind } => match kind.parse::<Kind>() {
            Ok(Kind::Asset) => msg!("edit-title-asset"),
            Ok(Kind::Offer) => msg!("edit-title-offer"),
            Ok(Kind::Report) => msg!("edit-title-report"),
            Ok(Kind::Request) => msg!("edit-title-request"),
            _ => msg!("edit-new", value = labels::kind(ui.language, kind)),
        },
        Action::Change { .. } if is_short => msg!("edit-title-release"),
        Action::Change { .. } => msg!("edit-title-change"),
        Action::Use { .. } if is_short => msg!("edit-title-reuse"),
        Action::Use { .. } => msg!("edit-title-use"),
        Action::Recall { .. } => msg!("edit-title-recall"),
        Action::AllClear { .. } => msg!("edit-title-all-clear"),
        Action::Withdraw { .. } => msg!("edit-title-withdraw"),
    })
}

pub(super) fn intro(ui: &Ui<'_>, action: &Action, is_short: bool) -> Option<String> {
    let intro = match action {
        Action::New { kind } if !is_short && kind == Kind::Asset.name() => msg!("edit-intro-asset"),
        Action::Change { .. } if is_short => msg!("edit-intro-release"),
        Action::New { .. } | Action::Change { .. } => return None,
        Action::Use { .. } if is_short => msg!("edit-intro-reuse"),
        Action::Use { .. } => msg!("edit-intro-use"),
        Action::Recall { .. } => msg!("edit-intro-recall"),
        Action::AllClear { .. } => msg!("edit-intro-all-clear"),
        Action::Withdraw { .. } => msg!("edit-intro-withdraw"),
    };
    Some(ui.say(intro))
}

pub(super) fn proposal_title(ui: &Ui<'_>, summary: &Summary) -> String {
    if terminal::is_blank(&summary.title) {
        ui.say(msg!("edit-untitled"))
    } else {
        terminal::line(&summary.title)
    }
}

pub(super) fn user(ui: &Ui<'_>, name: &str) -> String {
    match name {
        OWNER => ui.say(msg!("edit-owner")),
        _ => terminal::line(name),
    }
}

/// Formats a failure for a web form, without command-line hints.
pub(super) fn failure(ui: &Ui<'_>, failure: &Failure) -> String {
    // These messages name files on the node's machine.
    let is_about_node = matches!(
        failure.code(),
        ErrorCode::Internal
            | ErrorCode::ConfigInvalid
            | ErrorCode::KeyMissing
            | ErrorCode::StoreDamaged
    );
    if is_about_node || failure.cause() == Some(&Cause::LocalFile) {
        tracing::warn!(event = "page_failed", %failure, "failed to store a change");
        return ui.say(if failure.code() == ErrorCode::DiskFull {
            msg!("edit-disk-full")
        } else {
            msg!("edit-failed")
        });
    }
    sentence(ui, failure.message())
}

/// Renders a problem, a warning or an error as a sentence for a web form.
pub(super) fn sentence(ui: &Ui<'_>, message: &Message) -> String {
    let text = ui.language.say_in_form(message);
    capitalize(text.trim_end_matches('.')) + "."
}

#[cfg(test)]
mod tests;
