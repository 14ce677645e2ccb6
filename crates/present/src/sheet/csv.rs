//! CSV output (RFC 4180) with protection against formula injection.

use kreisnetz_api::terminal;
use serde_json::Value;

/// Formats one record, including its CRLF.
pub(super) fn line(cells: impl IntoIterator<Item = String>) -> String {
    let cells: Vec<String> = cells.into_iter().map(|cell| escape(&cell)).collect();
    cells.join(",") + "\r\n"
}

/// Formats a JSON value as a machine-readable cell. List items are separated by semicolons.
pub(super) fn plain(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(plain).collect::<Vec<_>>().join("; "),
        other => other.to_string(),
    }
}

/// Escapes a CSV cell for both `,` and `;` as separators.
fn escape(cell: &str) -> String {
    let mut text = terminal::line(cell);
    if text.trim_start().starts_with(['=', '+', '-', '@']) {
        text.insert(0, '\'');
    }
    if text.contains([',', '"', ';', '\'']) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text
    }
}
