//! Finds values that Excel does not show: in hidden rows and columns (ECMA-376, part 1, section 18.3.1),
//! and in the caches of pivot tables (18.10.1) and of linked workbooks (18.14).
//!
//! A part is read tag by tag, because the tree of a long list would exceed the memory limit.

use std::io::{self, BufRead};

/// Empty cells do not count, since many templates hide all that they do not use.
pub(super) fn hides_values(xml: impl BufRead) -> io::Result<bool> {
    let mut hidden_columns = Vec::new();
    let mut is_row_hidden = false;
    let mut column: u32 = 0;
    for piece in xml.split(b'<') {
        let piece = piece?;
        let piece = String::from_utf8_lossy(&piece);
        if piece.starts_with('/') {
            continue;
        }
        let (tag, _) = piece.split_once('>').unwrap_or_default();
        let name = tag.split_whitespace().next().unwrap_or_default();
        match name.rsplit(':').next() {
            Some("col") if is_hidden(tag, "width") => {
                let number = |name| attribute(tag, name)?.parse::<u32>().ok();
                if let Some((min, max)) = number("min").zip(number("max")) {
                    hidden_columns.push(min..=max);
                }
            }
            Some("row") => {
                is_row_hidden = is_hidden(tag, "ht");
                column = 0;
            }
            Some("c" | "c/") => {
                column = attribute(tag, "r").map_or(column.saturating_add(1), column_of)
            }
            Some("v" | "is" | "f")
                if is_row_hidden || hidden_columns.iter().any(|range| range.contains(&column)) =>
            {
                return Ok(true);
            }
            _ => {}
        }
    }
    Ok(false)
}

/// Whether a cache has a string, a number, a date or the value of a cell.
pub(super) fn caches_values(xml: impl BufRead) -> io::Result<bool> {
    for piece in xml.split(b'<') {
        let piece = piece?;
        let piece = String::from_utf8_lossy(&piece);
        let name = piece.split(|c: char| c == '>' || c.is_whitespace()).next();
        let local_name = name.and_then(|name| name.rsplit(':').next());
        if matches!(local_name, Some("s" | "n" | "d" | "v")) {
            return Ok(true);
        }
    }
    Ok(false)
}

fn is_hidden(tag: &str, extent: &str) -> bool {
    matches!(attribute(tag, "hidden"), Some("1" | "true"))
        || attribute(tag, extent).is_some_and(|extent| extent.parse() == Ok(0.0_f32))
}

fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    let quoted = tag
        .split_whitespace()
        .find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))?;
    quoted.split(['"', '\'']).nth(1)
}

/// Returns 28 for the cell `AB7`.
fn column_of(cell: &str) -> u32 {
    // The last column is `XFD`.
    let letters = cell.bytes().take(3).take_while(u8::is_ascii_uppercase);
    letters.fold(0, |column, letter| {
        column * 26 + u32::from(letter - b'A') + 1
    })
}
