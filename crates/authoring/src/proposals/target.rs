//! Finds the entry that a proposal is about.

use crate::desk::{Action, Values};
use crate::plan::has_form;
use crate::planner::Planner;
use crate::{adopt, draft_text};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptRequest, terminal};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self};
use kreisnetz_entries::text::shorten;
use kreisnetz_query::Context;
use kreisnetz_query::page_source::PageSource;
use kreisnetz_store::StoreReader;
use toml::Table;

use super::merge::clean_all;
use super::store::Record;
use crate::PlanSources;

/// Maximum length of a proposal's title in characters.
const TITLE_CHARS_MAX: usize = 120;

#[derive(Debug, Default)]
pub(super) struct Target {
    /// Kind of the entry. Empty if the proposal concerns no single entry.
    pub(super) kind: String,
    /// Our published entry that the proposal applies to, if there is one.
    pub(super) entry: Option<Entry>,
    /// The form values of the published entry, if one is being edited.
    pub(super) values: Option<Values>,
    /// Initial values of a new entry.
    pub(super) defaults: Values,
    /// Reference to the catalog entry being adopted, if any.
    pub(super) adopted: Option<String>,
    /// Fallback title for the proposal, used if the form provides none.
    name: String,
}

impl Target {
    /// Looks up the entry that `action` applies to.
    pub(super) fn find(
        planner: &Planner<'_>,
        context: &Context<'_>,
        action: &Action,
    ) -> Result<Self, Failure> {
        let sources = planner.sources;
        let reader = &sources.store_view.reader;
        let mut target = match action {
            Action::New { kind } => {
                let is_new = |schema: &&schema::Schema| {
                    !schema.singleton && schema.origin == schema::Origin::Draft
                };
                let schema = schema::by_name(kind).filter(is_new);
                Self {
                    kind: schema.ok_or_else(not_editable)?.name.to_owned(),
                    ..Self::default()
                }
            }
            Action::Use { reference } => Self::adoption(planner, reference)?,
            Action::Change { slug }
            | Action::Confirm { slug }
            | Action::Recall { slug }
            | Action::AllClear { slug }
            | Action::Withdraw { slug } => Self::own(sources, slug)?,
            Action::Vouch => Self {
                kind: Kind::Vouch.name().to_owned(),
                ..Self::default()
            },
            Action::Lapsed | Action::Undo => Self::default(),
        };
        target.check(action)?;

        let entry = target.entry.as_ref();
        if let Action::New { .. } | Action::Change { .. } | Action::Use { .. } = action {
            target.values = entry.map(|entry| values_of(reader, entry));
        }

        let draft = entry
            .map(|entry| draft_text::fields(reader, entry))
            .unwrap_or_default();
        if target.adopted.is_none() && target.kind == Kind::Adoption.name() {
            target.adopted = adopted_reference(&draft);
        }
        let name = match &target.adopted {
            Some(reference) => Some(catalog_title(context, reference)),
            None => own_title(&draft),
        };
        if let Some(name) = name {
            target.name = name;
        }
        Ok(target)
    }

    /// Returns the slug of the published entry that is being edited, if any.
    pub(super) fn copied_slug(&self) -> Option<String> {
        match (&self.entry, &self.values) {
            (Some(entry), Some(_)) => Some(entry.slug().to_string()),
            _ => None,
        }
    }

    /// Returns the title that the approver sees. Uses only inputs that the action reads.
    pub(super) fn title(&self, record: &Record) -> String {
        let inputs: &[&str] = match record.summary.action {
            Action::New { .. } | Action::Change { .. } | Action::Use { .. } => {
                &["title.de", "title.en"]
            }
            Action::Vouch => &["county"],
            Action::Lapsed
            | Action::Undo
            | Action::Confirm { .. }
            | Action::Recall { .. }
            | Action::AllClear { .. }
            | Action::Withdraw { .. } => &[],
        };
        let typed = inputs.iter().find_map(|input| record.values.get(*input));
        let title = match typed {
            Some(typed) if self.adopted.is_none() => typed,
            _ => &self.name,
        };
        shorten(&terminal::line(title), TITLE_CHARS_MAX)
    }

    /// Checks that `action` is allowed for this entry.
    fn check(&self, action: &Action) -> Result<(), Failure> {
        let schema = schema::by_name(&self.kind);
        let has_form = has_form(&self.kind);
        match action {
            Action::Change { .. } | Action::Confirm { .. } if self.entry.is_none() => {
                Err(Failure::new(ErrorCode::Withdrawn).detail("proposal"))
            }
            Action::New { .. } | Action::Change { .. } | Action::Confirm { .. } if !has_form => {
                Err(not_editable())
            }
            Action::Withdraw { .. } if schema.is_some_and(|schema| schema.singleton) => {
                Err(not_editable())
            }
            _ => Ok(()),
        }
    }

    /// Looks up one of our entries, which may be withdrawn.
    fn own(sources: &PlanSources, name: &str) -> Result<Self, Failure> {
        let missing = || Failure::new(ErrorCode::NotFound).with("ref", terminal::line(name));
        let slug: Slug = name.parse().map_err(|_| missing())?;
        let leaf = sources.leaf(&slug)?;
        Ok(Self {
            kind: leaf.ok_or_else(missing)?.kind().to_owned(),
            entry: sources.published(&slug)?,
            name: name.to_owned(),
            ..Self::default()
        })
    }

    /// Looks up our adoption of `reference`, which may be a mirror.
    fn adoption(planner: &Planner<'_>, reference: &str) -> Result<Self, Failure> {
        let request = AdoptRequest {
            reference: reference.to_owned(),
            // Ending is always allowed, so this also finds the adoption of a former member's entry.
            stage: Some("ended".to_owned()),
            ..AdoptRequest::default()
        };
        let mut selected = adopt::select(planner, &request, &Values::new())?;
        selected.defaults.remove("stage");
        let product = selected.product.unwrap_or_default();
        let name = product.get("name").and_then(toml::Value::as_str);
        Ok(Self {
            name: name.unwrap_or_default().to_owned(),
            kind: Kind::Adoption.name().to_owned(),
            entry: selected.before,
            defaults: selected.defaults,
            adopted: selected.entry.map(|(name, _)| name),
            ..Self::default()
        })
    }
}

/// Returns the entry that an adoption is about, without a version or a part.
fn adopted_reference(draft: &Table) -> Option<String> {
    let about = draft.get("about")?.as_str()?;
    about.split(['@', '#']).next().map(str::to_owned)
}

/// Returns the title of the entry `reference`, or else the reference itself.
fn catalog_title(context: &Context<'_>, reference: &str) -> String {
    match context.title(reference, Language::German) {
        Some(title) => title.as_untrusted().to_owned(),
        None => reference.to_owned(),
    }
}

/// Returns the title in `draft`, or else the name of its product.
fn own_title(draft: &Table) -> Option<String> {
    let text = |field: &str, part: &str| {
        let value = draft.get(field)?;
        value.get(part).unwrap_or(value).as_str()
    };
    let title = text("title", "de").or_else(|| text("product", "name"));
    title.map(str::to_owned)
}

pub(super) fn not_editable() -> Failure {
    Failure::new(ErrorCode::Usage).detail("not_editable")
}

pub(super) fn values_of(reader: &StoreReader, entry: &Entry) -> Values {
    let values = entry
        .kind()
        .map(|kind| crate::form_values::to_values(kind, &draft_text::fields(reader, entry)));
    clean_all(&values.unwrap_or_default())
}
