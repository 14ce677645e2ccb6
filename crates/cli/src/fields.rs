//! `--fields`: restricts a response to the requested fields.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::terminal;
use serde_json::{Map, Value};

/// Removes everything except `fields` from a JSON response.
pub(super) fn select(mut document: Value, fields: &[String]) -> Result<Value, Failure> {
    if fields.is_empty() {
        return Ok(document);
    }
    let data = &mut document["data"];
    match data.get_mut("items").and_then(Value::as_array_mut) {
        Some(items) => {
            for item in items {
                *item = pick(item, fields)?;
            }
        }
        None => *data = pick(data, fields)?,
    }
    Ok(document)
}

/// Formats `fields` as tab-separated columns, one line per item.
pub(super) fn columns(data: &Value, fields: &[String]) -> String {
    let line = |item: &Value| {
        let cells: Vec<String> = fields
            .iter()
            .map(|field| cell(get_path(item, field).unwrap_or(&Value::Null)))
            .collect();
        cells.join("\t") + "\n"
    };
    match data.get("items").and_then(Value::as_array) {
        Some(items) => items.iter().map(line).collect(),
        None => line(data),
    }
}

fn pick(item: &Value, fields: &[String]) -> Result<Value, Failure> {
    let mut result = Value::Object(Map::new());
    for field in fields {
        let value = get_path(item, field)
            .ok_or_else(|| unknown_field(item, field))?
            .clone();
        set_path(&mut result, field, value);
    }
    Ok(result)
}

fn get_path<'a>(item: &'a Value, field: &str) -> Option<&'a Value> {
    field.split('.').try_fold(item, |value, name| match value {
        // Any field of `null` is `null`.
        Value::Null => Some(value),
        value => value.get(name),
    })
}

fn set_path(target: &mut Value, field: &str, value: Value) {
    let slot = field.split('.').fold(target, |value, name| {
        if !value.is_object() {
            *value = Value::Object(Map::new());
        }
        &mut value[name]
    });
    *slot = value;
}

fn unknown_field(item: &Value, field: &str) -> Failure {
    let parent = field
        .rsplit_once('.')
        .and_then(|(parent, _)| get_path(item, parent))
        .filter(|value| value.is_object())
        .unwrap_or(item);
    let known = parent.as_object().map(|fields| {
        fields
            .keys()
            .map(String::as_str)
            .collect::<Vec<_>>()
            .join(", ")
    });
    Failure::new(ErrorCode::UnknownField)
        .with("field", field)
        .with("known", known.unwrap_or_default())
}

fn cell(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => terminal::line(text),
        Value::Array(items) => items.iter().map(cell).collect::<Vec<_>>().join(","),
        value => terminal::line(&value.to_string()),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::json;

    use super::*;

    fn names(fields: &[&str]) -> Vec<String> {
        fields.iter().map(|field| (*field).to_owned()).collect()
    }

    #[test]
    fn keeps_only_named_fields() {
        let document = json!({"data": {"total": 1, "items": [{"ref": "uelzen/kuubu", "publisher": {"ags": "03360", "slug": "uelzen"}}]}});
        let fields = names(&["ref", "publisher.ags"]);
        let selected = select(document, &fields).unwrap();
        assert_eq!(
            selected["data"]["items"][0],
            json!({"ref": "uelzen/kuubu", "publisher": {"ags": "03360"}})
        );
        assert_eq!(columns(&selected["data"], &fields), "uelzen/kuubu\t03360\n");
    }

    #[test]
    fn unknown_field_error_lists_known_fields() {
        let document = json!({"data": {"items": [{"ref": "x", "title": "y"}]}});
        let failure = select(document, &names(&["titel"])).unwrap_err();
        assert_eq!(failure.code(), ErrorCode::UnknownField);
        assert_eq!(failure.context()["known"], "ref, title");
    }
}
