//! The differences between two versions of an entry or a draft.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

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
        let [before, after] = [before, after].map(|object| {
            let mut leaves = BTreeMap::new();
            for (key, value) in object {
                collect_leaves(key.clone(), value, &mut leaves);
            }
            leaves
        });

        let paths: BTreeSet<_> = before.keys().chain(after.keys()).collect();
        let mut changes: Vec<_> = paths
            .into_iter()
            .map(|path| Self {
                field: path.clone(),
                before: before.get(path).copied().cloned(),
                after: after.get(path).copied().cloned(),
            })
            .filter(|change| change.before != change.after)
            .collect();
        changes.sort_by_key(|change| change.field != "version");
        changes
    }
}

fn collect_leaves<'a>(path: String, value: &'a Value, leaves: &mut BTreeMap<String, &'a Value>) {
    match value {
        Value::Object(map) => {
            for (key, value) in map {
                collect_leaves(format!("{path}.{key}"), value, leaves);
            }
        }
        Value::Array(items) if items.iter().any(|item| item.is_object() || item.is_array()) => {
            for (index, item) in items.iter().enumerate() {
                collect_leaves(format!("{path}[{index}]"), item, leaves);
            }
        }
        _ => {
            leaves.insert(path, value);
        }
    }
}
