//! Reads, checks and changes the fields of an asset's draft.

use kreisnetz_api::{DraftText, Problem};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, Issue};
use kreisnetz_entries::vocabulary::{AssetType, MAIN_ROLES};
use toml::{Table, Value};

use crate::planner::left_out;

/// Returns what speaks against `text` as the value of the field `key`.
pub fn objections(key: &str, text: &str) -> Vec<Issue> {
    let asset = schema::of(Kind::Asset);
    let envelope = schema::envelope(asset);
    let field = envelope
        .iter()
        .chain(asset.body)
        .find(|field| field.name == key);
    field.map_or_else(Vec::new, |field| {
        schema::check_text(asset, &field.shape, text)
    })
}

/// Whether `text` is a valid value for the field `key`.
pub(super) fn is_fit(key: &str, text: &str) -> bool {
    !text.is_empty() && objections(key, text).is_empty()
}

/// Says why `text`, which comes from `file`, is not used for the field `key`.
pub(super) fn report_unfit(file: &str, key: &str, text: &str, problems: &mut Vec<Problem>) {
    if let Some(issue) = objections(key, text).first() {
        let reason = Problem::from_violation(file, issue).with_key(key);
        problems.extend(left_out(&reason, key));
    }
}

/// Sets the text of `key` in one language, and keeps its other translations.
pub fn set_text(fields: &mut Table, key: &str, language: &str, text: &str) {
    let mut texts = match fields.remove(key) {
        Some(Value::Table(texts)) => texts,
        Some(german) => Table::from_iter([("de".to_owned(), german)]),
        None => Table::new(),
    };
    texts.insert(language.into(), text.into());
    fields.insert(key.into(), texts.into());
}

/// Returns the fields of a published entry, as suggestions. The node has written the text, so it parses.
pub fn fields_of(draft: &DraftText) -> Table {
    draft.text.parse().unwrap_or_default()
}

/// Returns a field's text: the German one of several, or the first of a list.
pub fn text_of<'a>(fields: &'a Table, key: &str) -> Option<&'a str> {
    let value = fields.get(key)?;
    value.get("de").or(value.get(0)).unwrap_or(value).as_str()
}

pub fn english_text<'a>(fields: &'a Table, key: &str) -> Option<&'a str> {
    fields.get(key)?.get("en")?.as_str()
}

pub fn is_software(fields: &Table) -> bool {
    text_of(fields, "type") == Some(AssetType::Software.value())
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

/// Replaces the first task in `fields` with `task`, unless that is already listed.
pub fn set_main_task(fields: &mut Table, task: &str) {
    let mut tasks = take_list(fields, "tasks");
    let task = Value::from(task);
    if tasks.is_empty() {
        tasks.push(task);
    } else if !tasks.contains(&task) {
        tasks[0] = task;
    }
    fields.insert("tasks".into(), tasks.into());
}

pub(super) fn take_list(fields: &mut Table, key: &str) -> Vec<Value> {
    match fields.remove(key) {
        Some(Value::Array(items)) => items,
        _ => Vec::new(),
    }
}
