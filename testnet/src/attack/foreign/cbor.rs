//! Deterministic CBOR (RFC 8949 §4.2.1), as far as messages and signed documents need it.

use ciborium::Value;
use sha2::{Digest, Sha256};

/// Returns the encoding of a value whose maps were made by [`map`].
pub(crate) fn encode(value: &Value) -> Vec<u8> {
    let mut bytes = Vec::new();
    // Memory takes everything.
    let _ = ciborium::into_writer(value, &mut bytes);
    bytes
}

/// Returns a map with its keys in the order of their encodings: the shorter one first, then by
/// letter.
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

/// Returns a byte string.
pub(crate) fn bytes(bytes: impl AsRef<[u8]>) -> Value {
    Value::Bytes(bytes.as_ref().to_vec())
}

/// Returns SHA-256 of some bytes.
pub(crate) fn sha256(bytes: &[u8]) -> [u8; 32] {
    Sha256::digest(bytes).into()
}

/// Decodes what was encoded here.
pub(crate) fn decode(bytes: &[u8]) -> Value {
    ciborium::from_reader(bytes).unwrap_or(Value::Null)
}

/// Sets a field of a map.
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
        Value::Array(items) => items
            .into_iter()
            .chain([unknown])
            .collect::<Vec<_>>()
            .into(),
        other => other,
    }
}
