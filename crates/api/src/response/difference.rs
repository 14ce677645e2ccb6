//! Computes [`Difference`]s, and converts their values to and from the text form used in JSON
//! documents.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_entries::schema::Shape;
use serde_json::{Map, Value};

use super::show::Difference;
use crate::UntrustedText;

const LIST_SEPARATOR: &str = ", ";

impl Difference {
    /// Returns the fields that differ between `before` and `after`.
    ///
    /// The result is sorted by path, with `version` first.
    #[must_use]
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
                before: before.get(path).map(|value| encode(value).into()),
                after: after.get(path).map(|value| encode(value).into()),
            })
            .filter(|change| change.before != change.after)
            .collect();
        changes.sort_by_key(|change| change.field != "version");
        changes
    }

    /// Returns the old and the new value, typed according to the field's `shape`.
    #[must_use]
    pub fn values(&self, shape: &Shape) -> [Option<Value>; 2] {
        let typed = |text: &UntrustedText| decode(shape, text.as_untrusted());
        [&self.before, &self.after].map(|text| text.as_ref().map(typed))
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
        _ => drop(leaves.insert(path, value)),
    }
}

fn encode(value: &Value) -> String {
    match value {
        Value::Array(items) => Vec::from_iter(items.iter().map(encode)).join(LIST_SEPARATOR),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

fn decode(shape: &Shape, text: &str) -> Value {
    match shape {
        Shape::List { element: of, .. } => (text.split(LIST_SEPARATOR))
            .map(|item| decode(of, item))
            .collect(),
        Shape::Uint { .. } | Shape::Euro | Shape::Bool => {
            serde_json::from_str(text).unwrap_or_else(|_| text.into())
        }
        _ => text.into(),
    }
}
