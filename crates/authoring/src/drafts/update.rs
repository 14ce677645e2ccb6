//! Three-way merge of a re-imported publiccode.yml into its draft. Manual edits are preserved.

use kreisnetz_api::Difference;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_interop::publiccode::Imported;
use serde_json::{Map, Value};
use toml_edit::DocumentMut;

/// Result of merging an import into a draft.
pub(super) struct Updated {
    pub(super) text: String,
    /// Changes applied to the draft.
    pub(super) changes: Vec<Difference>,
    /// Conflicts in which the manual edit was kept. Each compares the draft's value (old) with the
    /// imported value (new).
    pub(super) kept: Vec<Difference>,
}

impl Updated {
    /// Whether the updated draft has a value for `key`.
    pub(super) fn has(&self, key: &str) -> bool {
        values(&self.text).is_ok_and(|values| values.contains_key(key))
    }
}

/// Whether `draft` was imported from an earlier version of the same file.
///
/// Compares repository URLs, because the file has the same name in every project. Falls back to the
/// source path only if either version lacks a URL.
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

/// Updates a draft to the import `now`. `before` is the import from which it was generated.
///
/// # Errors
///
/// `draft_invalid` if the draft is not valid TOML.
pub(super) fn update(
    shown: &str,
    draft: &str,
    before: &Imported,
    now: &Imported,
) -> Result<Updated, Failure> {
    merge(shown, &without_gaps(draft, now), &before.draft, &now.draft)
}

/// Applies the changes between the generated drafts `before` and `now` to `draft`, skipping
/// manually edited keys.
///
/// # Errors
///
/// `draft_invalid` if the draft is not valid TOML.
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
    let changes = Difference::between(&said, &values(&text)?);
    Ok(Updated {
        text,
        changes,
        kept: Difference::between(&ours, &theirs),
    })
}

/// Removes the `# missing` placeholder lines for keys that the new import provides.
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

/// Converts TOML to JSON. Dates become strings.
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
