//! Deterministic encoding.

use serde::Serialize;

/// Returns the deterministic CBOR encoding of a value.
///
/// Struct fields must be declared in canonical order: shorter names first, then alphabetically.
///
/// # Panics
///
/// Panics if the value has no deterministic encoding. The possible causes are fields in the wrong
/// order, a map of unknown length, a float, or a `None` that is not skipped. Each of these is a bug
/// in the type's declaration.
pub fn encode<T: Serialize + ?Sized>(value: &T) -> Vec<u8> {
    // Large enough for leaves and frontier items, which are encoded by the thousand.
    let mut bytes = Vec::with_capacity(128);
    if let Err(error) = ciborium::into_writer(value, &mut bytes) {
        panic!("failed to serialise value: {error}");
    }
    if let Err(error) = crate::check(&bytes) {
        panic!("type has no deterministic encoding: {error}");
    }
    bytes
}
