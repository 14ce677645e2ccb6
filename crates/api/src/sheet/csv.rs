//! Lines of CSV (RFC 4180) in which a spreadsheet finds no formula.

use crate::terminal;

/// Returns one line with its line break.
pub(super) fn line(cells: impl IntoIterator<Item = String>, separator: &str) -> String {
    let cells: Vec<String> = cells.into_iter().map(|cell| quoted(&cell)).collect();
    cells.join(separator) + "\r\n"
}

/// Both separators are quoted, because the reader may split at either.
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
