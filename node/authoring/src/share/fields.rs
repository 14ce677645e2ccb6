//! Reads, checks and changes the fields of an asset's draft.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{DraftText, Problem};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, FieldName, Issue};
use kreisnetz_entries::vocabulary::{AssetType, MAIN_ROLES};
use toml::{Table, Value};

use crate::planner::left_out;

const TYPE: &str = "type";
const TASKS: &str = "tasks";

/// The fields of an asset while its author describes it. They may be incomplete or invalid.
///
/// A new release has to keep every field of its entry, also those that no question is about. The
/// values therefore stay as the draft has them.
#[derive(Clone, Debug, Default)]
pub struct AssetFields(pub(crate) Table);

impl AssetFields {
    /// Returns the fields of a published entry. The node has written the text, so it parses.
    pub fn of(draft: &DraftText) -> Self {
        Self(draft.text.parse().unwrap_or_default())
    }

    /// Returns a field's text: the German one of several.
    pub fn text(&self, field: FieldName) -> Option<&str> {
        text_of(&self.0, field.as_str())
    }

    pub fn english_text(&self, field: FieldName) -> Option<&str> {
        self.0.get(field.as_str())?.get("en")?.as_str()
    }

    pub fn has_text(&self, field: FieldName) -> bool {
        self.text(field).is_some()
    }

    /// Whether `field` has any value, even if that is only a translation.
    pub fn contains(&self, field: FieldName) -> bool {
        self.0.contains_key(field.as_str())
    }

    /// Sets the text of `field`, and drops its translations, which would be outdated.
    pub fn set(&mut self, field: FieldName, text: &str) {
        self.0.insert(field.as_str().into(), text.into());
    }

    /// Sets the text of `field` in one language, and keeps its other translations.
    pub fn set_in(&mut self, field: FieldName, language: Language, text: &str) {
        let mut texts = match self.0.remove(field.as_str()) {
            Some(Value::Table(texts)) => texts,
            Some(german) => Table::from_iter([("de".to_owned(), german)]),
            None => Table::new(),
        };
        texts.insert(language.tag().into(), text.into());
        self.0.insert(field.as_str().into(), texts.into());
    }

    /// Takes `field` with all its translations from `other`, if that has it.
    pub fn copy_from(&mut self, other: &Self, field: FieldName) {
        if let Some(value) = other.0.get(field.as_str()) {
            self.0.insert(field.as_str().into(), value.clone());
        }
    }

    pub fn remove(&mut self, field: FieldName) {
        self.0.remove(field.as_str());
    }

    pub fn asset_type(&self) -> Option<AssetType> {
        AssetType::from_value(text_of(&self.0, TYPE)?)
    }

    pub fn set_type(&mut self, asset_type: AssetType) {
        self.0.insert(TYPE.into(), asset_type.value().into());
    }

    pub fn is_software(&self) -> bool {
        self.asset_type() == Some(AssetType::Software)
    }

    /// Returns the id of the first task.
    pub fn main_task(&self) -> Option<&str> {
        text_of(&self.0, TASKS)
    }

    /// Replaces the first task with `task`, unless that is already listed.
    pub fn set_main_task(&mut self, task: &str) {
        let mut tasks = take_list(&mut self.0, TASKS);
        let task = Value::from(task);
        if tasks.is_empty() {
            tasks.push(task);
        } else if !tasks.contains(&task) {
            tasks[0] = task;
        }
        self.0.insert(TASKS.into(), tasks.into());
    }

    pub fn set_searchable(&mut self, is_searchable: bool) {
        let key = FieldName::Searchable.as_str();
        self.0.insert(key.into(), is_searchable.into());
    }

    /// Returns the date of the release. A published entry has it without quotes.
    pub fn released(&self) -> Option<String> {
        Some(match self.0.get(FieldName::Released.as_str())? {
            Value::String(text) => text.clone(),
            date => date.to_string(),
        })
    }

    pub(super) fn files(&self) -> &[Value] {
        items(self.0.get(FieldName::Files.as_str()))
    }

    pub(super) fn set_files(&mut self, files: Vec<Value>) {
        self.0
            .insert(FieldName::Files.as_str().into(), files.into());
    }

    /// Returns the text of the draft.
    pub(super) fn into_toml(mut self) -> String {
        self.0.insert("kind".into(), Kind::Asset.name().into());
        self.0.to_string()
    }
}

/// Returns what speaks against `text` as the value of the field `name`.
pub fn objections(name: FieldName, text: &str) -> Vec<Issue> {
    let asset = schema::of(Kind::Asset);
    let envelope = schema::envelope(asset);
    let field = envelope
        .iter()
        .chain(asset.body)
        .find(|field| field.name == name.as_str());
    field.map_or_else(Vec::new, |field| {
        schema::check_text(asset, &field.shape, text)
    })
}

/// Whether `text` is a valid value for `field`.
pub(super) fn is_fit(field: FieldName, text: &str) -> bool {
    !text.is_empty() && objections(field, text).is_empty()
}

/// Says why `text`, which comes from `file`, is not used for `field`.
pub(super) fn report_unfit(file: &str, field: FieldName, text: &str, problems: &mut Vec<Problem>) {
    if let Some(issue) = objections(field, text).first() {
        let reason = Problem::from_violation(file, issue).with_key(field.as_str());
        problems.extend(left_out(&reason, field.as_str()));
    }
}

/// Returns a field's text: the German one of several, or the first of a list.
pub(super) fn text_of<'a>(fields: &'a Table, key: &str) -> Option<&'a str> {
    let value = fields.get(key)?;
    value.get("de").or(value.get(0)).unwrap_or(value).as_str()
}

pub(super) fn path_of(file: &Value) -> &str {
    file.get("path").and_then(Value::as_str).unwrap_or_default()
}

pub(super) fn role_of(file: &Value) -> Option<&str> {
    file.get("role")?.as_str()
}

pub(super) fn is_main(file: &Value) -> bool {
    role_of(file).is_some_and(|role| MAIN_ROLES.contains(&role))
}

pub(super) fn items(list: Option<&Value>) -> &[Value] {
    list.and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

pub(super) fn take_list(fields: &mut Table, key: &str) -> Vec<Value> {
    match fields.remove(key) {
        Some(Value::Array(items)) => items,
        _ => Vec::new(),
    }
}
