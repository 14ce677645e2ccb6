//! CSV output (RFC 4180) with protection against formula injection.

use kreisnetz_api::terminal;

/// Formats one record, including its CRLF.
pub(super) fn line(cells: impl IntoIterator<Item = String>, separator: &str) -> String {
    let cells: Vec<String> = cells.into_iter().map(|cell| quoted(&cell)).collect();
    cells.join(separator) + "\r\n"
}

/// Escapes a cell. Both `,` and `;` trigger quoting, because the reader may split at either.
fn quoted(cell: &str) -> String {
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
