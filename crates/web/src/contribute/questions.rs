//! Form definitions. Any other required fields are left to the operator who publishes the entry.

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::{
    ASSET_TYPE, COST_BASIS, COST_CONFIDENCE, OPERATING_MODEL, STAGE, SUPPORT_FORM, TOPIC,
    Vocabulary,
};

use crate::links::Link;
use crate::ui::Ui;

pub(super) struct Form {
    /// The last segment of the form's URL path.
    pub(super) name: &'static str,
    pub(super) kind: Kind,
    pub(super) questions: &'static [Question],
}

pub(super) struct Question {
    /// The key in a draft, which is also the name of the control.
    pub(super) key: &'static str,
    /// Suffix of the message keys for the question's label and hint.
    pub(super) message_key: &'static str,
    pub(super) input: Input,
    pub(super) is_required: bool,
}

#[derive(Clone, Copy)]
pub(super) enum Input {
    Line,
    Text,
    Date,
    One(&'static Vocabulary),
    Several(&'static Vocabulary),
    /// Rows of [`COST_PARTS`].
    Costs,
    /// One row of [`CONTACT_PARTS`].
    Contact,
}

/// The keys of a cost row, each with its vocabulary if it has one.
pub(super) const COST_PARTS: [(&str, Option<&Vocabulary>); 4] = [
    ("what", None),
    ("eur", None),
    ("basis", Some(&COST_BASIS)),
    ("confidence", Some(&COST_CONFIDENCE)),
];
/// Maximum number of costs in an entry.
pub(super) const COST_ROWS_MAX: usize = 8;
pub(super) const CONTACT_PARTS: [&str; 2] = ["role", "email"];

pub(super) const FORMS: [Form; 3] = [
    Form {
        name: "asset",
        kind: Kind::Asset,
        questions: &[
            required("title", "name", Input::Line),
            required("summary", "summary", Input::Line),
            required("description", "description", Input::Text),
            required("type", "type", Input::One(&ASSET_TYPE)),
            required("topics", "topics", Input::Several(&TOPIC)),
            optional("costs", "their-costs", Input::Costs),
            required("contact", "contact", Input::Contact),
        ],
    },
    Form {
        name: "adoption",
        kind: Kind::Adoption,
        questions: &[
            required("stage", "stage", Input::One(&STAGE)),
            required("dates", "since", Input::Date),
            optional("operating_model", "model", Input::One(&OPERATING_MODEL)),
            optional("costs", "our-costs", Input::Costs),
            optional("lessons", "lessons", Input::Text),
            required("contact", "contact", Input::Contact),
        ],
    },
    Form {
        name: "request",
        kind: Kind::SupportRequest,
        questions: &[
            required("title", "subject", Input::Line),
            required("need", "need", Input::Text),
            required("forms", "forms", Input::Several(&SUPPORT_FORM)),
            required("topics", "topics", Input::Several(&TOPIC)),
            required("deadline", "deadline", Input::Date),
            required("contact", "contact", Input::Contact),
        ],
    },
];

const fn required(key: &'static str, message_key: &'static str, input: Input) -> Question {
    Question {
        key,
        message_key,
        input,
        is_required: true,
    }
}

const fn optional(key: &'static str, message_key: &'static str, input: Input) -> Question {
    Question {
        is_required: false,
        ..required(key, message_key, input)
    }
}

impl Form {
    pub(super) fn path(&self) -> String {
        format!("/contribute/{}", self.name)
    }

    pub(super) fn title(&self, ui: &Ui<'_>) -> String {
        ui.say(&format!("form-title-{}", self.name))
    }
}

impl Question {
    pub(super) fn label(&self, ui: &Ui<'_>) -> String {
        ui.say(&format!("form-label-{}", self.message_key))
    }

    pub(super) fn hint(&self, ui: &Ui<'_>) -> String {
        ui.say(&format!("form-hint-{}", self.message_key))
    }
}

/// Returns the links to all forms.
pub(super) fn tabs(ui: &Ui<'_>) -> [Link; 3] {
    FORMS.map(|form| Link::new(form.title(ui), ui.to(&form.path())).current(ui.path == form.path()))
}
