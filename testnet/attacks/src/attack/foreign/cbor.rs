//! The subset of deterministic CBOR (RFC 8949 §4.2.1) needed for messages and signed documents.

use ciborium::Value;
use sha2::{Digest, Sha256};

/// Encodes a value. Its maps must have been built with [`map`].
pub(crate) fn encode(value: &Value) -> Vec<u8> {
    let mut bytes = Vec::new();
    // Writing to a `Vec` cannot fail.
    let _ = ciborium::into_writer(value, &mut bytes);
    bytes
}

/// Builds a map in canonical key order: by length, then bytewise.
pub(crate) fn map<'a>(fields: impl IntoIterator<Item = (&'a str, Value)>) -> Value {
    let mut fields: Vec<(&str, Value)> = fields.into_iter().collect();
    fields.sort_by_key(|(key, _)| (key.len(), *key));
    Value::Map(
        fields
            .into_iter()
            .map(|(key, value)| (key.into(), value))
            .collect(),
    )
}

pub(crate) fn bytes(bytes: impl AsRef<[u8]>) -> Value {
    Value::Bytes(bytes.as_ref().to_vec())
}

pub(crate) fn sha256(bytes: &[u8]) -> [u8; 32] {
    Sha256::digest(bytes).into()
}

/// Decodes a value, or returns `Null` if the input is invalid.
pub(crate) fn decode(bytes: &[u8]) -> Value {
    ciborium::from_reader(bytes).unwrap_or(Value::Null)
}

pub(crate) fn with(map: Value, key: &str, value: Value) -> Value {
    let mut fields = map.into_map().unwrap_or_default();
    fields.retain(|(other, _)| other.as_text() != Some(key));
    fields.push((key.into(), value));
    fields.sort_by_key(|(key, _)| encode(key));
    Value::Map(fields)
}

/// Adds an unknown field to a map, or an unknown element to an array.
pub(crate) fn extend(value: Value) -> Value {
    let unknown = Value::Map(vec![((-1).into(), Value::Array(Vec::new()))]);
    match value {
        Value::Map(_) => with(value, "later", unknown),
        Value::Array(mut items) => {
            items.push(unknown);
            Value::Array(items)
        }
        other => other,
    }
}
