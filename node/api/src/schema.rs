//! Constraints for `#[schemars(transform = ..)]` on string fields and lists of strings.
//!
//! They only describe a field in the OpenAPI document. The handler of a request validates it, and
//! the schemathesis test checks that the two agree.
//!
//! Validation is left to the handlers because they suggest corrections and accept German labels.

use schemars::Schema;
use serde_json::Value;

/// Regular expression for `slug[@version]`.
pub(crate) const SLUG_PATTERN: &str = "^[a-z0-9]+(-[a-z0-9]+)*(@.+)?$";
/// Regular expression for `[county/]slug[@version]`.
const REFERENCE_PATTERN: &str = "^([^/@]+/)?[a-z0-9]+(-[a-z0-9]+)*(@.+)?$";

/// Restricts a field to `values`.
pub(crate) fn one_of(values: impl IntoIterator<Item = &'static str>) -> impl FnMut(&mut Schema) {
    let values: Vec<Value> = values.into_iter().map(Value::from).collect();
    move |schema| {
        let mut values = values.clone();
        if schema.get("type").is_some_and(Value::is_array) {
            values.push(Value::Null);
        }
        set(schema, "enum", values.into());
    }
}

/// Returns a schema transform that adds `example` as an example value.
pub(crate) fn like(example: &'static str) -> impl FnMut(&mut Schema) {
    move |schema| set(schema, "examples", vec![example].into())
}

/// Marks a field as a reference to an entry.
pub(crate) fn entry_ref(schema: &mut Schema) {
    set(schema, "pattern", REFERENCE_PATTERN.into());
    like("uelzen/kuubu")(schema);
}

/// Sets a JSON Schema `keyword` on a field, or on the items of a list.
fn set(schema: &mut Schema, keyword: &str, value: Value) {
    match schema.get_mut("items").and_then(Value::as_object_mut) {
        Some(items) => items.insert(keyword.to_owned(), value),
        None => schema.insert(keyword.to_owned(), value),
    };
}
