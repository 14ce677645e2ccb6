//! Converts entry fields to JSON. Field names are unchanged and digests are hex-encoded.

use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::tree::{Tree, TreeMap};
use serde_json::{Map, Value};

use crate::QueryView;

impl QueryView {
    /// Converts `body` to JSON, adding a human-readable `ref` to every reference.
    pub(crate) fn body(&self, body: &TreeMap) -> Map<String, Value> {
        let mut fields: Map<String, Value> = body
            .iter()
            .map(|(key, value)| (key.to_owned(), self.tree_to_json(value)))
            .collect();
        if let Some(reference) = EntryRef::from_map(body) {
            let name = self.target_name(&reference);
            fields.insert("ref".to_owned(), Value::String(name.to_string()));
        }
        fields
    }

    fn tree_to_json(&self, tree: &Tree) -> Value {
        match tree {
            Tree::Uint(number) => Value::from(*number),
            Tree::Negative(number) => Value::from(*number),
            Tree::Bytes(bytes) => Value::String(hex::encode(bytes)),
            Tree::Text(text) => Value::String(text.clone()),
            Tree::Bool(flag) => Value::Bool(*flag),
            Tree::List(items) => {
                Value::Array(items.iter().map(|item| self.tree_to_json(item)).collect())
            }
            Tree::Map(map) => Value::Object(self.body(map)),
        }
    }
}
