//! The selection and order of the fields in each form.

use std::collections::BTreeSet;

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::Presence::{Optional, Required};
use kreisnetz_entries::schema::{self, Field, Origin, Shape};
use kreisnetz_entries::vocabulary::WITHDRAW_REASON;

use kreisnetz_authoring::desk::Action;
use kreisnetz_authoring::form_values::{draft_fields, field};

/// Fields that the program sets itself and that forms hide.
const INTERNAL: &[&str] = &[
    "continues",
    "mirror",
    "level",
    "ags",
    "short_name",
    "nuts3",
    "position",
    "confirmed_on",
    "publisher",
];

/// The fields in the first part of the asset form, shown after the title, summary and description.
const SOLUTION: &[&str] = &["type", "state", "successor", "version", "topics", "files"];

/// The fields in the first part of the adoption form, in display order.
const ADOPTION: &[&str] = &[
    "product",
    "stage",
    "since",
    "ended_reason",
    "replaced_by",
    "operating_model",
    "update",
    "despite_recall",
    "costs",
    "effort_days",
    "lessons",
];

const PLAIN_TEXT: Shape = Shape::Line { max: 500 };
const VERSIONS: Field = field("versions", Shape::Line { max: 200 }, Optional);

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

impl Layout {
    /// Returns the layout of the form for `action`, or `None` if `kind` has no form.
    pub(super) fn new(action: &Action, kind: &str, is_release: bool) -> Option<Self> {
        let (form, first) = match action {
            Action::Use { .. } => return Some(Self::adoption(false)),
            Action::New { .. } | Action::Change { .. } => {
                let is_new = matches!(action, Action::New { .. });
                return Some(match writable(kind)? {
                    Kind::Adoption => Self::adoption(true),
                    Kind::Asset if is_release => Self::release(),
                    Kind::Asset => Self::solution(is_new),
                    kind => Self::entry(kind, is_new),
                });
            }
            Action::Confirm { .. } => ("confirm", Vec::new()),
            Action::Recall { .. } => {
                let reason = field("reason", PLAIN_TEXT, Required);
                ("recall", vec![reason, VERSIONS])
            }
            Action::AllClear { .. } => {
                let reason = field("all_clear", PLAIN_TEXT, Required);
                ("all-clear", vec![reason, VERSIONS])
            }
            Action::Withdraw { .. } => {
                let reason = field("reason", Shape::Term(&WITHDRAW_REASON), Required);
                ("withdraw", vec![reason])
            }
            Action::Vouch => {
                let line = |name| field(name, Shape::Line { max: 100 }, Required);
                ("vouch", vec![line("county"), line("check_digits")])
            }
            Action::Table => ("table", vec![field("table", Shape::FilePath, Required)]),
        };
        Some(Self {
            form,
            first,
            more: Vec::new(),
        })
    }

    fn entry(kind: Kind, is_new: bool) -> Self {
        let is_first = |field: &Field| match (kind, field.name) {
            (Kind::SupportOffer, "about")
            | (Kind::Feedback, "about" | "audience" | "responses" | "ratings" | "text") => true,
            // These have defaults, or apply only later.
            (Kind::SupportRequest, "summary") => false,
            (Kind::SupportRequest | Kind::SupportOffer, "state" | "matched") => !is_new,
            _ => field.presence != Optional,
        };
        let (first, more) = editable(kind).into_iter().partition(is_first);
        Self {
            form: kind.name(),
            first,
            more,
        }
    }

    fn solution(is_new: bool) -> Self {
        let mut more = editable(Kind::Asset);
        let mut first = take(&mut more, &["title", "summary"]);
        if !is_new {
            first.extend(take(&mut more, &["description"]));
        }
        first.extend(take(&mut more, SOLUTION));
        // Few authors know the licence when they first offer a solution.
        let licence = take(&mut more, &["licence"]);
        if is_new {
            more = [licence, more].concat();
        } else {
            first.extend(licence);
        }
        Self {
            form: Kind::Asset.name(),
            first,
            more,
        }
    }

    fn release() -> Self {
        let mut fields = editable(Kind::Asset);
        let mut first = take(&mut fields, &["version", "release_notes", "files"]);
        if let Some(version) = first.first_mut() {
            version.presence = Required;
        }
        Self {
            form: "release",
            first,
            more: take(&mut fields, &["released", "state", "repository"]),
        }
    }

    /// Returns the layout of the adoption form. `is_product` adds the product fields.
    fn adoption(is_product: bool) -> Self {
        let mut more = editable(Kind::Adoption);
        more.retain(|field| !["about", "version"].contains(&field.name));
        more.push(field("since", Shape::PastDate, Optional));
        if !is_product {
            more.retain(|field| field.name != "product");
            more.extend(
                ["update", "despite_recall"].map(|name| field(name, Shape::Bool, Optional)),
            );
        }
        let mut first = take(&mut more, ADOPTION);
        if let Some(product) = first.iter_mut().find(|field| field.name == "product") {
            product.presence = Required;
        }
        Self {
            form: Kind::Adoption.name(),
            first,
            more,
        }
    }

    /// Returns the names of all top-level fields.
    pub(super) fn names(&self) -> BTreeSet<String> {
        let fields = self.first.iter().chain(&self.more);
        fields.map(|field| field.name.to_owned()).collect()
    }
}

fn editable(kind: Kind) -> Vec<Field> {
    let mut fields = draft_fields(kind);
    fields.retain(|field| !INTERNAL.contains(&field.name));
    // Few authors need these, so they come last.
    fields.sort_by_key(|field| ["keywords", "links", "funding"].contains(&field.name));
    fields
}

/// Removes the named fields and returns them in the order of `names`.
fn take(fields: &mut Vec<Field>, names: &[&str]) -> Vec<Field> {
    let taken = names.iter().filter_map(|name| {
        let index = fields.iter().position(|field| field.name == *name)?;
        Some(fields.remove(index))
    });
    taken.collect()
}
