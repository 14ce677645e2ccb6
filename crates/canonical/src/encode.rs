//! Deterministic encoding.

use serde::Serialize;

/// Returns the deterministic encoding of a value.
///
/// Struct fields must be declared in the bytewise order of their encoded names: for names under 24
/// bytes, by length and then alphabetically. They are not sorted at runtime, so encoding takes one
/// pass and no copy.
///
/// # Panics
///
/// If the value has no deterministic encoding: fields out of order, a map of unknown length, a
/// float, or a `None` that is not skipped. This is a bug in the type's declaration and shows up in
/// its first test.
#[must_use]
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
