//! Finds the entry that a proposal is about.

use crate::editing::{Action, Values, field_of};
use crate::plan::has_form;
use crate::planner::Planner;
use crate::{adopt, draft_text};
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptRequest, terminal};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::markdown::typed;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::schema::{self};
use kreisnetz_entries::text::shorten;
use kreisnetz_query::Context;
use kreisnetz_query::page_source::PageSource;
use kreisnetz_store::StoreReader;
use toml::Table;

use super::store::Record;
use crate::PlanSources;

/// Maximum length of a proposal's title in characters.
const TITLE_CHARS_MAX: usize = 120;
/// The fields of a form that describe one set of files.
const RELEASE_FIELDS: [&str; 4] = ["files", "version", "released", "release_notes"];

#[derive(Debug, Default)]
pub(super) struct Target {
    /// Kind of the entry.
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
        let db = &sources.store_view.db;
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
            | Action::Recall { slug }
            | Action::AllClear { slug }
            | Action::Withdraw { slug } => Self::own(sources, slug)?,
        };
        target.check(action)?;

        let entry = target.entry.as_ref();
        if let Action::New { .. } | Action::Change { .. } | Action::Use { .. } = action {
            target.values = entry.map(|entry| values_of(db, entry));
        }

        let draft = entry
            .map(|entry| draft_text::fields(db, entry))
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

    /// Returns the digest of our published entry, or an empty string if there is none.
    pub(super) fn version(&self) -> String {
        let digest = self.entry.as_ref().map(|entry| entry.digest().to_string());
        digest.unwrap_or_default()
    }

    /// Returns the [`version`](Self::version) if the form replaces the fields of the entry, and
    /// otherwise an empty string.
    pub(super) fn base(&self) -> String {
        if self.values.is_some() {
            self.version()
        } else {
            String::new()
        }
    }

    /// Notes which of the posted fields the author has not changed.
    pub(super) fn note_untouched(&self, record: &mut Record, has_uploads: bool) {
        let Some(published) = &self.values else {
            record.untouched.clear();
            return;
        };
        let is_same = |field: &&String| {
            let [typed, before] = [&record.values, published]
                .map(|values| values.iter().filter(|(name, _)| field_of(name) == *field));
            typed.eq(before)
        };
        record.untouched = record.fields.iter().filter(is_same).cloned().collect();

        let is_published = |path: &String| published.values().any(|value| value == path);
        if has_uploads {
            let is_of_release = |field: &String| RELEASE_FIELDS.contains(&field.as_str());
            record.untouched.retain(|field| !is_of_release(field));
        } else if record.base != self.base() && !record.file_names().all(is_published) {
            // The form was open while a new release replaced its files.
            record.untouched.extend(RELEASE_FIELDS.map(str::to_owned));
            self.complete(record);
        }
    }

    /// Gives the fields that the author has not changed their published or initial values.
    pub(super) fn complete(&self, record: &mut Record) {
        let is_posted = |name: &str| {
            let follows = self.values.is_some() && record.untouched.contains(field_of(name));
            record.fields.contains(field_of(name)) && !follows
        };
        let mut others = self.values.as_ref().unwrap_or(&self.defaults).clone();
        others.retain(|name, _| !is_posted(name));
        record.values.retain(|name, _| is_posted(name));
        record.values.extend(others);
    }

    /// Returns the title that the approver sees. Uses only inputs that the action reads.
    pub(super) fn title(&self, record: &Record) -> String {
        let inputs: &[&str] = match record.summary.action {
            Action::New { .. } | Action::Change { .. } | Action::Use { .. } => {
                &["title.de", "title.en"]
            }
            Action::Recall { .. } | Action::AllClear { .. } | Action::Withdraw { .. } => &[],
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
            Action::Change { .. } if self.entry.is_none() => {
                Err(failure!("error-withdrawn-proposal"))
            }
            Action::New { .. } | Action::Change { .. } if !has_form => Err(not_editable()),
            Action::Withdraw { .. } if schema.is_some_and(|schema| schema.singleton) => {
                Err(not_editable())
            }
            Action::Withdraw { .. } if self.kind == Kind::Vouch.name() => Err(not_editable()),
            _ => Ok(()),
        }
    }

    /// Looks up one of our entries, which may be withdrawn.
    fn own(sources: &PlanSources, name: &str) -> Result<Self, Failure> {
        let missing = || failure!("error-not_found-ref", ref = name);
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
            adopted: selected.entry.map(|(name, _)| name.into()),
            ..Self::default()
        })
    }
}

/// Returns the entry that an adoption is about, without a version or a part.
fn adopted_reference(draft: &Table) -> Option<String> {
    let about = draft.get("about")?.as_str()?;
    Some(Reference::split(about).name.to_owned())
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
    failure!("error-usage-not_editable")
}

pub(super) fn values_of(db: &StoreReader, entry: &Entry) -> Values {
    let values = entry
        .kind()
        .map(|kind| crate::form_values::to_values(kind, &draft_text::fields(db, entry)));
    clean_all(&values.unwrap_or_default())
}

/// Trims all values, normalises their line breaks, and drops the empty ones.
pub(super) fn clean_all(values: &Values) -> Values {
    let clean = |value: &str| typed::clean(value);
    values
        .iter()
        .map(|(name, value)| (name.clone(), clean(value)))
        .filter(|(_, value)| !value.is_empty())
        .collect()
}
