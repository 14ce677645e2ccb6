//! Updates a draft from a publiccode.yml that is imported again. What a person changed in the draft
//! stays.

use kreisnetz_api::Difference;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_interop::publiccode::Imported;
use serde_json::{Map, Value};
use toml_edit::DocumentMut;

use crate::query::between;

/// A draft that was updated by an import.
pub(super) struct Updated {
    pub(super) text: String,
    /// What changed in it.
    pub(super) changes: Vec<Difference>,
    /// What a person had changed, and the file says otherwise by now: from the draft's words to the
    /// file's.
    pub(super) kept: Vec<Difference>,
}

impl Updated {
    /// Says whether the draft has a value for a key by now.
    pub(super) fn has(&self, key: &str) -> bool {
        values(&self.text).is_ok_and(|values| values.contains_key(key))
    }
}

/// Says whether a draft was made of an earlier version of the same file: for the same repository,
/// or from the same place where either names none. In every project the file is called the same, so
/// that its name says nothing against another repository.
pub(super) fn is_of(draft: &str, before: &Imported, now: &Imported) -> bool {
    let from = |draft: &str| {
        draft
            .lines()
            .next()
            .and_then(|line| line.strip_prefix("# from ")?.rsplit_once(", SHA-256 "))
            .map(|(from, _)| from.to_owned())
    };
    let repository = |imported: &Imported| values(&imported.draft).ok()?.remove("repository");
    match (repository(before), repository(now)) {
        (Some(before), Some(now)) => before == now,
        _ => from(draft).is_some() && from(draft) == from(&now.draft),
    }
}

/// Brings a draft up to date: `before` is what the same import gave when it was made.
///
/// # Errors
///
/// `draft_invalid` for a draft that is no TOML.
pub(super) fn update(
    shown: &str,
    draft: &str,
    before: &Imported,
    now: &Imported,
) -> Result<Updated, Failure> {
    merge(shown, &without_gaps(draft, now), &before.draft, &now.draft)
}

/// Applies to a draft what changed between two generated ones, except in keys that a person edited.
///
/// # Errors
///
/// `draft_invalid` for a draft that is no TOML.
pub(super) fn merge(shown: &str, draft: &str, before: &str, now: &str) -> Result<Updated, Failure> {
    let parse = |text: &str| {
        let wrong = |error: toml_edit::TomlError| {
            Failure::new(ErrorCode::DraftInvalid)
                .detail("file")
                .with("path", shown)
                .with("why", error.message())
        };
        text.parse::<DocumentMut>().map_err(wrong)
    };
    let (mut own, old, new) = (parse(draft)?, values(before)?, parse(now)?);
    let (said, says) = (values(draft)?, values(now)?);
    let (mut ours, mut theirs) = (Map::new(), Map::new());
    for key in old
        .keys()
        .chain(says.keys().filter(|key| !old.contains_key(*key)))
    {
        let [was, is, here] = [&old, &says, &said].map(|document| document.get(key));
        if was == is || here == is {
            continue;
        }
        if here != was {
            ours.extend(here.map(|value| (key.clone(), value.clone())));
            theirs.extend(is.map(|value| (key.clone(), value.clone())));
            continue;
        }
        match new.get(key) {
            Some(item) => drop(own.insert(key, item.clone())),
            None => drop(own.remove(key)),
        }
    }
    let text = own.to_string();
    let (first, rest) = text.split_once('\n').unwrap_or(("", &text));
    let header = now.lines().next().unwrap_or_default();
    let text = if first.starts_with("# from ") {
        format!("{header}\n{rest}")
    } else {
        text
    };
    let changes = between(&Value::Object(said), &Value::Object(values(&text)?));
    Ok(Updated {
        text,
        changes,
        kept: between(&Value::Object(ours), &Value::Object(theirs)),
    })
}

/// Returns a draft without the lines that stood in for what the file could not fill then, and can
/// now.
fn without_gaps(draft: &str, now: &Imported) -> String {
    let is_filled = |line: &str| {
        let key = line
            .strip_prefix("# ")
            .and_then(|line| line.split_once(" = "))
            .map(|(key, _)| key);
        line.contains("# missing")
            && key.is_some_and(|key| !now.missing.iter().any(|missing| missing.key == key))
    };
    draft
        .split_inclusive('\n')
        .filter(|line| !is_filled(line))
        .collect()
}

fn values(text: &str) -> Result<Map<String, Value>, Failure> {
    let table: toml::Table = text.parse().map_err(Failure::internal)?;
    Ok(table
        .into_iter()
        .map(|(key, value)| (key, json(value)))
        .collect())
}

/// A day is a text in JSON.
fn json(value: toml::Value) -> Value {
    match value {
        toml::Value::String(text) => Value::String(text),
        toml::Value::Integer(number) => number.into(),
        toml::Value::Float(number) => number.into(),
        toml::Value::Boolean(is_so) => is_so.into(),
        toml::Value::Datetime(day) => Value::String(day.to_string()),
        toml::Value::Array(items) => items.into_iter().map(json).collect(),
        toml::Value::Table(table) => table
            .into_iter()
            .map(|(key, value)| (key, json(value)))
            .collect(),
    }
}
