//! The differences between two versions of an entry or a draft.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use similar::{Algorithm, capture_diff_slices};

use crate::{Operation, UntrustedText};

/// A field that differs between two versions. Strings in the values are untrusted.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Difference {
    /// The field, such as `version` or `costs[0].eur`.
    pub field: String,
    /// The old value; `null` if the field was added.
    pub before: Option<Value>,
    /// The new value; `null` if the field was removed.
    pub after: Option<Value>,
}

impl Difference {
    /// Returns the fields that differ between `before` and `after`.
    ///
    /// The result is sorted by path, with `version` first.
    pub fn between(before: &Map<String, Value>, after: &Map<String, Value>) -> Vec<Self> {
        let mut changes = Vec::new();
        compare_objects("", before, after, &mut changes);
        changes.sort_by_key(|change| change.field != "version");
        changes
    }
}

fn compare_objects(
    prefix: &str,
    before: &Map<String, Value>,
    after: &Map<String, Value>,
    changes: &mut Vec<Difference>,
) {
    let keys: BTreeSet<_> = before.keys().chain(after.keys()).collect();
    for key in keys {
        compare(
            format!("{prefix}{key}"),
            before.get(key),
            after.get(key),
            changes,
        );
    }
}

fn compare(
    field: String,
    before: Option<&Value>,
    after: Option<&Value>,
    changes: &mut Vec<Difference>,
) {
    if before == after {
        return;
    }
    let no_fields = Map::new();
    let objects = [before, after].map(|side| side.map_or(Some(&no_fields), Value::as_object));
    let no_items = Vec::new();
    let lists = [before, after].map(|side| side.map_or(Some(&no_items), Value::as_array));

    if let [Some(before), Some(after)] = objects {
        compare_objects(&format!("{field}."), before, after, changes);
    } else if let [Some(before), Some(after)] = lists
        && before.iter().chain(after).any(Value::is_object)
    {
        compare_lists(&field, before, after, changes);
    } else {
        changes.push(Difference {
            field,
            before: before.cloned(),
            after: after.cloned(),
        });
    }
}

/// Aligns the items first, so that an inserted one is one change and shifts nothing.
fn compare_lists(field: &str, before: &[Value], after: &[Value], changes: &mut Vec<Difference>) {
    let texts = |items: &[Value]| items.iter().map(Value::to_string).collect::<Vec<_>>();
    for operation in capture_diff_slices(Algorithm::Myers, &texts(before), &texts(after)) {
        let (_, old, new) = operation.as_tag_tuple();
        for offset in 0..old.len().max(new.len()) {
            let old_item = before[old.clone()].get(offset);
            let new_item = after[new.clone()].get(offset);
            let start = if new_item.is_some() {
                new.start
            } else {
                old.start
            };
            let field = format!("{field}[{}]", start + offset);
            if before.is_empty() || old_item.and(new_item).is_some() {
                compare(field, old_item, new_item, changes);
            } else {
                changes.push(Difference {
                    field,
                    before: old_item.cloned(),
                    after: new_item.cloned(),
                });
            }
        }
    }
}

/// What lies between the adopted release of an asset and the current one.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Update {
    /// SHA-256 of the list of the adopted files, if they differ from those on offer.
    pub earlier_files: Option<String>,
    /// The later releases, newest first.
    pub releases: Vec<crate::ReleaseInfo>,
    /// The files that differ. Only the command line fetches both lists and fills this in.
    pub files: Option<Vec<FileChange>>,
}

#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct FileChange {
    pub op: Operation,
    pub path: UntrustedText,
}
