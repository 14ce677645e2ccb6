//! Reads a file into sheets. The format is detected from the content.

use encoding_rs::Encoding;
use std::io::{Cursor, Read};

use super::grid::{Budget, Cell, ReadError, Sheet};
use super::ods;
use super::xlsx::{self, Parts};

/// Maximum size of a workbook's unpacked content.
const UNPACKED_MAX: u64 = 16 * 1024 * 1024;
/// Maximum number of fields in a CSV file, including empty ones.
const FIELDS_MAX: usize = 500_000;
/// Maximum number of tags in each XML file of a workbook. This limits the parser's memory use.
const TAGS_MAX: usize = 1_000_000;
const SEPARATORS: [u8; 4] = *b";\t,|";

/// The characters from 0x80 on in code page 850, which Excel uses for "CSV (MS-DOS)".
const CP850: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}";
/// The encodings in which office programs save CSV files without saying so.
pub const ENCODINGS: [&str; 4] = ["windows-1252", "cp850", "macintosh", "utf-8"];
/// The characters outside ASCII that a German table is expected to have.
const EXPECTED: &str = "äöüÄÖÜßéè€§°²³®©™„“”‚‘’–—…•·«»\u{a0}";

/// Decodes a CSV file. Also returns the assumed encoding if the bytes leave it open and none was `chosen`.
pub(super) fn decode(
    bytes: &[u8],
    chosen: Option<&str>,
) -> Result<(String, Option<&'static str>), ReadError> {
    let with = |name: &str| match Encoding::for_label(name.as_bytes()) {
        Some(encoding) => encoding.decode(bytes).0.into_owned(),
        None => bytes.iter().copied().map(cp850_char).collect(),
    };

    let is_unicode = Encoding::for_bom(bytes).is_some() || str::from_utf8(bytes).is_ok();
    let (text, assumed) = match chosen.or(is_unicode.then_some("utf-8")) {
        Some(name) => (with(name), None),
        None => {
            let is_plausible = |name: &&str| {
                with(name)
                    .chars()
                    .all(|c| c.is_ascii() || EXPECTED.contains(c))
            };
            let plausible: Vec<_> = ENCODINGS.into_iter().filter(is_plausible).collect();
            match plausible[..] {
                [only] => (with(only), None),
                _ => (with(ENCODINGS[0]), Some(ENCODINGS[0])),
            }
        }
    };

    if text.contains('\0') {
        Err(ReadError::Format)
    } else {
        Ok((text, assumed))
    }
}

fn cp850_char(byte: u8) -> char {
    byte.checked_sub(0x80)
        .and_then(|at| CP850.chars().nth(at.into()))
        .unwrap_or(char::from(byte))
}

/// Parses a workbook, or returns `None` if `bytes` are not one.
pub(super) fn read_workbook(bytes: &[u8]) -> Option<Result<Vec<Sheet>, ReadError>> {
    let read = |parts: Parts| match parts.get("content.xml") {
        Some(content) => ods::read(content),
        None => xlsx::read(parts),
    };
    bytes
        .starts_with(b"PK\x03\x04")
        .then(|| read(unpack(bytes)?))
}

/// Parses a CSV file. The separator with the highest `score` is used.
pub(super) fn read_text<S: Ord>(
    text: &str,
    score: impl Fn(&Sheet) -> S,
) -> Result<Vec<Sheet>, ReadError> {
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    // Excel hides this line, so it does not count as a row.
    if let Some((first, rest)) = text.split_once('\n')
        && let [b's', b'e', b'p', b'=', separator, ..] =
            first.trim_matches('"').to_ascii_lowercase().as_bytes()
    {
        return Ok(vec![read_csv(rest, *separator)?]);
    }

    // Keep only one sheet in memory at a time.
    let scores = SEPARATORS
        .iter()
        .rev()
        .map(|byte| Ok((score(&read_csv(&text, *byte)?), *byte)));
    let scores = scores.collect::<Result<Vec<_>, ReadError>>()?;
    let best = scores
        .into_iter()
        .max_by(|(one, _), (other, _)| one.cmp(other));
    best.into_iter()
        .map(|(_, byte)| read_csv(&text, byte))
        .collect()
}

/// Unpacks a zip archive without trusting its declared file sizes.
fn unpack(bytes: &[u8]) -> Result<Parts, ReadError> {
    let mut archive = zip::ZipArchive::new(Cursor::new(bytes)).map_err(|_| ReadError::Format)?;
    let mut remaining = UNPACKED_MAX;
    let mut packed = bytes.len() as u64;
    let mut parts = Parts::new();
    for index in 0..archive.len() {
        let member = archive.by_index(index).map_err(|_| ReadError::Format)?;
        let name = String::from_utf8_lossy(member.name_raw());
        let name = name.replace('\\', "/").to_lowercase();
        // Members that are larger than their archive overlap, and would be unpacked many times.
        packed = packed
            .checked_sub(member.compressed_size())
            .ok_or(ReadError::Format)?;

        let mut content = Vec::new();
        let size = member.take(remaining + 1).read_to_end(&mut content);
        let size = size.map_err(|_| ReadError::Format)? as u64;
        remaining = remaining.checked_sub(size).ok_or(ReadError::TooLarge)?;
        let mut tags = content.iter().filter(|byte| **byte == b'<');
        if tags.nth(TAGS_MAX).is_some() {
            return Err(ReadError::TooLarge);
        }
        parts.insert(name, content);
    }
    Ok(parts)
}

fn read_csv(text: &str, separator: u8) -> Result<Sheet, ReadError> {
    let mut separators = text.matches(char::from(separator));
    if separators.nth(FIELDS_MAX).is_some() {
        return Err(ReadError::TooLarge);
    }

    let mut reader = csv::ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .delimiter(separator)
        .from_reader(text.as_bytes());
    let mut sheet = Sheet::default();
    let mut budget = Budget::default();
    let mut record = csv::StringRecord::new();
    let mut index = 0;
    let mut start = 0;
    while reader
        .read_record(&mut record)
        .map_err(|_| ReadError::Format)?
    {
        let end = reader.position().byte() as usize;
        let with_blank_lines = text.get(start..end).unwrap_or_default();
        let raw = with_blank_lines.trim_start_matches('\n');
        // The reader skips blank lines, but a spreadsheet numbers them.
        index += (with_blank_lines.len() - raw.len()) as u32;

        for (column, field) in (0..).zip(&record) {
            sheet.insert((index, column), csv_cell(field), &mut budget)?;
        }
        if let Some(row) = sheet.rows.get_mut(&index) {
            row.fields = record.len();
            row.has_open_quote = raw.trim_end().contains('\n') && raw.matches('"').count() % 2 == 1;
        }
        index += 1;
        start = end;
    }
    Ok(sheet)
}

/// Converts a field of a CSV file. A formula, or an error value such as `#REF!`, has no usable value.
fn csv_cell(field: &str) -> Cell {
    let is_error = field.starts_with('=')
        || (field.starts_with('#') && field.ends_with(['!', '?']))
        || matches!(field, "#NV" | "#N/A");
    if is_error {
        Cell::error()
    } else {
        Cell::from_text(field)
    }
}
