//! The selection and order of the fields in each form.

use std::collections::BTreeSet;

use kreisnetz_authoring::editing::{Action, field_of};
use kreisnetz_authoring::form_values::{draft_fields, field};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::release::RECALLED_MAX;
use kreisnetz_entries::schema::Presence::{Optional, Required};
use kreisnetz_entries::schema::{self, Field, Origin, Shape};
use kreisnetz_entries::vocabulary::WITHDRAW_REASON;

/// The parts of tables that forms ask for one by one.
const PARTS: [&str; 4] = [
    "costs.yearly",
    "costs.once",
    "costs.estimate",
    "costs.covers",
];
pub(super) const REUSE: &str = "reuse";
const ANSWER: &str = "answer";
/// The questions that only some erasures raise.
pub(super) const LEFTOVERS: [&str; 2] = ["copies", "pictures"];

const PLAIN_TEXT: Shape = Shape::Line { max: 500 };
const VERSIONS: Field = field(
    "versions",
    Shape::List {
        element: &Shape::Version,
        max: RECALLED_MAX,
    },
    Optional,
);

pub(super) struct Layout {
    /// Name of the form, used in the keys of its localised texts.
    pub(super) form: &'static str,
    pub(super) first: Vec<Field>,
    /// The fields in the "More details" section.
    pub(super) more: Vec<Field>,
}

/// Returns the entry kind called `name`, if users can create entries of that kind.
pub(super) fn writable(name: &str) -> Option<Kind> {
    let kind: Kind = name.parse().ok()?;
    (kind == Kind::Adoption || schema::of(kind).origin == Origin::Draft).then_some(kind)
}

pub(super) fn is_new_asset(action: &Action) -> bool {
    matches!(action, Action::New { kind } if kind == Kind::Asset.name())
}

impl Layout {
    /// Returns the layout of the form for `action`, or `None` if `kind` has no form.
    pub(super) fn new(action: &Action, kind: &str, is_short: bool) -> Option<Self> {
        Some(match action {
            Action::Use { .. } if is_short => Self::reuse(),
            Action::Use { .. } => Self::use_of_entry(),
            Action::New { .. } | Action::Change { .. } => match writable(kind)? {
                Kind::Asset if is_short => Self::release(),
                Kind::Offer if is_short => Self::answer(),
                kind => Self::entry(kind, matches!(action, Action::New { .. })),
            },
            Action::Recall { .. } => {
                let reason = field("reason", PLAIN_TEXT, Required);
                Self::simple(
                    "recall",
                    vec![
                        Field {
                            presence: Required,
                            ..VERSIONS
                        },
                        reason,
                    ],
                )
            }
            Action::AllClear { .. } => {
                let reason = field("all_clear", PLAIN_TEXT, Required);
                Self::simple("all-clear", vec![reason, VERSIONS])
            }
            Action::Withdraw { .. } => {
                let reason = field("reason", Shape::Term(&WITHDRAW_REASON), Required);
                let mut fields = vec![reason, VERSIONS];
                fields.extend(LEFTOVERS.map(|name| field(name, Shape::Bool, Required)));
                Self::simple("withdraw", fields)
            }
        })
    }

    /// Returns a form without a "More details" section.
    fn simple(form: &'static str, first: Vec<Field>) -> Self {
        Self {
            form,
            first,
            more: Vec::new(),
        }
    }

    fn entry(kind: Kind, is_new: bool) -> Self {
        let names = match kind {
            Kind::Asset if is_new => "files title summary type tasks period licence",
            Kind::Asset => "title summary description tasks state version licence files",
            Kind::Service => "title summary tasks url uses state joinable costs.yearly",
            Kind::Adoption => "tasks stage costs.yearly costs.once experience",
            Kind::Report => "title type about tasks summary recommendation description files",
            Kind::Request if is_new => "title tasks description",
            Kind::Request => "title tasks description deadline state",
            Kind::Offer => "title about tasks description form paid",
            Kind::Programme => "title summary funder eligible amount own_share duties deadline",
            Kind::County | Kind::Node | Kind::Vouch | Kind::Recall | Kind::Release => {
                "title summary contact population funding"
            }
        };

        let mut more = editable(kind);
        more.retain(|field| kind != Kind::Adoption || field.name != "about");
        let mut first = take(&mut more, names);
        if is_new && requires_task(kind) {
            require(&mut first, "tasks");
        }

        Self {
            form: kind.name(),
            first,
            more,
        }
    }

    fn release() -> Self {
        let mut fields = editable(Kind::Asset);
        // The licence belongs to a release, so there is none to keep after the only one is withdrawn.
        let first = take(&mut fields, "files version release_notes licence");
        Self {
            form: "release",
            first,
            more: take(
                &mut fields,
                "released summary description searchable state repository",
            ),
        }
    }

    /// Returns the form for an answer. Its title and its question are filled in, and not shown.
    fn answer() -> Self {
        let mut first = take(&mut editable(Kind::Offer), "description files");
        require(&mut first, "description");
        Self::simple(ANSWER, first)
    }

    /// Returns the form for reusing a document. Its stage only serves to end that later.
    fn reuse() -> Self {
        let mut fields = editable(Kind::Adoption);
        let mut first = take(&mut fields, "experience");
        first.extend(["update", "despite_recall"].map(|name| field(name, Shape::Bool, Optional)));
        Self {
            form: REUSE,
            first,
            more: take(&mut fields, "stage"),
        }
    }

    /// Returns the form for the use of an entry that the user has already chosen.
    fn use_of_entry() -> Self {
        let mut more = editable(Kind::Adoption);
        more.retain(|field| field.name != "about");
        let mut first = take(&mut more, "tasks stage costs.yearly costs.once experience");
        require(&mut first, "tasks");
        first.extend(["update", "despite_recall"].map(|name| field(name, Shape::Bool, Optional)));
        Self {
            form: Kind::Adoption.name(),
            first,
            more,
        }
    }

    /// Returns the names of all top-level fields.
    pub(super) fn names(&self) -> BTreeSet<String> {
        let fields = self.first.iter().chain(&self.more);
        let mut names: BTreeSet<_> = fields
            .map(|field| field_of(field.name).to_owned())
            .collect();
        if self.form == ANSWER {
            names.extend(["title", "about"].map(str::to_owned));
        }
        names
    }
}

/// Whether the form for a new entry of `kind` requires a task.
pub(super) const fn requires_task(kind: Kind) -> bool {
    matches!(kind, Kind::Adoption | Kind::Request)
}

fn editable(kind: Kind) -> Vec<Field> {
    let mut fields: Vec<_> = draft_fields(kind)
        .into_iter()
        .flat_map(split_into_parts)
        .collect();
    // Few authors need these, so they come last.
    fields.sort_by_key(|field| ["contact", "keywords", "links", "funding"].contains(&field.name));
    fields
}

/// Returns the [`PARTS`] of a table that has any, and otherwise the field itself.
fn split_into_parts(field: Field) -> Vec<Field> {
    let paths = PARTS
        .into_iter()
        .filter(|path| field_of(path) == field.name);
    match field.shape {
        Shape::Table(parts) if paths.clone().next().is_some() => paths
            .filter_map(|name| {
                let part = parts.iter().find(|part| name.ends_with(part.name))?;
                Some(Field { name, ..*part })
            })
            .collect(),
        _ => vec![field],
    }
}

/// Removes the fields in the space-separated list `names`, and returns them in that order.
fn take(fields: &mut Vec<Field>, names: &str) -> Vec<Field> {
    let taken = names.split(' ').filter_map(|name| {
        let index = fields.iter().position(|field| field.name == name)?;
        Some(fields.remove(index))
    });
    taken.collect()
}

fn require(fields: &mut [Field], name: &str) {
    for field in fields.iter_mut().filter(|field| field.name == name) {
        field.presence = Required;
    }
}
