//! Reads an Excel workbook (ECMA-376, SpreadsheetML).
//!
//! Every copy of a shared string or format is charged to the [`Budget`]. calamine copies
//! links and styles without a limit, so that a file of a few kilobytes can exhaust the memory.

use std::collections::BTreeMap;

use jiff::Span;
use jiff::civil::{Date, date};
use quick_xml::events::{BytesStart, Event};

use super::grid::Font;
use super::grid::{Budget, Cell, ReadError, SHEETS_MAX, Sheet};

/// The files in a workbook's zip archive, keyed by lowercase path. Each file is removed when it is
/// parsed.
pub(super) type Parts = BTreeMap<String, Vec<u8>>;
type Reader<'a> = quick_xml::Reader<&'a [u8]>;

/// How a number is displayed.
enum Format {
    Date,
    /// The cell shows nothing.
    Blank,
    /// A number with a unit. Contains the text around the number, such as `€/Monat` or `%`.
    Unit(String),
}

struct Relationship {
    kind: String,
    target: String,
}

/// The data that the sheets of a workbook share.
#[derive(Default)]
struct Workbook {
    strings: Vec<Cell>,
    fonts: Vec<Font>,
    /// The ID of the format, and the font, of each cell style.
    styles: Vec<(u32, Font)>,
    /// The custom formats by ID.
    formats: BTreeMap<u32, Format>,
    /// Whether dates count from 1904 instead of 1900.
    is_1904: bool,
}

pub(super) fn read(mut parts: Parts) -> Result<Vec<Sheet>, ReadError> {
    let path = find(&relationships(&mut parts, "")?, "", "/officeDocument");
    let path = path.ok_or(ReadError::Format)?;
    let related = relationships(&mut parts, &path)?;

    let mut workbook = Workbook::default();
    let mut listed = workbook.list_sheets(parts.remove(&path), &related)?;
    let mut take = |kind| parts.remove(&find(&related, &path, kind)?);
    workbook.read_strings(take("/sharedStrings"))?;
    workbook.read_styles(take("/styles"))?;

    let mut budget = Budget::default();
    for (sheet, part) in listed.iter_mut().filter(|(sheet, _)| !sheet.is_hidden) {
        // Resolved one at a time, because all sheets may refer to the same huge target.
        let path = resolve(&path, &part.target);
        let xml = parts.remove(path.as_str()).ok_or(ReadError::Format)?;
        workbook.read_sheet(xml, sheet, &mut budget)?;
    }
    Ok(listed.into_iter().map(|(sheet, _)| sheet).collect())
}

impl Workbook {
    /// Reads the workbook's main part. Returns its sheets, still empty, each with the link to its cells.
    fn list_sheets<'r>(
        &mut self,
        xml: Option<Vec<u8>>,
        related: &'r BTreeMap<String, Relationship>,
    ) -> Result<Vec<(Sheet, &'r Relationship)>, ReadError> {
        let mut listed: Vec<(Sheet, &Relationship)> = Vec::new();
        visit(xml, |_, element| {
            let get = |name| attribute(element, name);
            match element.local_name().as_ref() {
                b"workbookPr" => self.is_1904 = is_true(get("date1904")),
                b"sheet" if listed.len() == SHEETS_MAX => return Err(ReadError::TooLarge),
                b"sheet" => {
                    let part = get("id").and_then(|id| related.get(&id));
                    let part = part.filter(|part| part.kind.ends_with("/worksheet"));
                    let sheet = Sheet {
                        name: get("name").unwrap_or_default(),
                        is_hidden: get("state").is_some_and(|state| state != "visible"),
                        ..Sheet::default()
                    };
                    if let Some(part) = part {
                        listed.push((sheet, part));
                    }
                }
                _ => {}
            }
            Ok(())
        })?;
        Ok(listed)
    }

    fn read_strings(&mut self, xml: Option<Vec<u8>>) -> Result<(), ReadError> {
        let mut budget = Budget::default();
        visit(xml, |reader, element| {
            if element.local_name().as_ref() == b"si" {
                let (cell, _) = content(reader, element)?;
                budget.charge(cell.text.len())?;
                self.strings.push(cell);
            }
            Ok(())
        })
    }

    fn read_styles(&mut self, xml: Option<Vec<u8>>) -> Result<(), ReadError> {
        let mut budget = Budget::default();
        visit(xml, |reader, element| {
            let id = number(element, "numFmtId").unwrap_or(0);
            match element.local_name().as_ref() {
                // These contain elements that are named like those below.
                b"cellStyleXfs" | b"dxfs" | b"borders" | b"fills" => {
                    _ = reader.read_to_end(element.name())?
                }
                b"numFmt" => {
                    let code = attribute(element, "formatCode").unwrap_or_default();
                    budget.charge(code.len())?;
                    self.formats.insert(id, Format::parse(&code));
                }
                b"xf" => {
                    budget.charge(0)?;
                    let font = self.style_font(element);
                    self.styles.push((id, font));
                }
                b"font" => {
                    budget.charge(0)?;
                    self.fonts.push(Font::default());
                }
                // These are children of the `font` element that was opened last.
                b"color" | b"b" | b"strike" => {
                    if let Some(font) = self.fonts.last_mut() {
                        set_property(font, element);
                    }
                }
                _ => {}
            }
            Ok(())
        })
    }

    /// Returns the font of the cell style `element`, which counts as coloured if the cell is filled.
    fn style_font(&self, element: &BytesStart<'_>) -> Font {
        let index = number(element, "fontId").unwrap_or(0) as usize;
        let mut font = self.fonts.get(index).copied().unwrap_or_default();
        // The first two fills are reserved, and mean no colour.
        font.is_coloured |= number(element, "fillId") > Some(1);
        font
    }

    fn read_sheet(
        &self,
        xml: Vec<u8>,
        sheet: &mut Sheet,
        budget: &mut Budget,
    ) -> Result<(), ReadError> {
        // Rows and cells may omit their position. `row` starts at 1 and `column` at 0.
        let mut row = 0_u32;
        let mut column = 0_u32;
        let mut merged = Vec::new();
        let mut is_hidden = false;

        visit(Some(xml), |reader, element| {
            let get = |name| attribute(element, name);
            match element.local_name().as_ref() {
                b"col" if is_true(get("hidden")) || get("width").as_deref() == Some("0") => {
                    let index = |name| number(element, name)?.checked_sub(1);
                    budget.charge(0)?;
                    sheet.hidden_columns.extend(index("min").zip(index("max")));
                }
                b"row" => {
                    row = number(element, "r").unwrap_or(row.saturating_add(1));
                    column = 0;
                    is_hidden = is_true(get("hidden"))
                        || get("ht").and_then(|height| height.parse().ok()) == Some(0.0);
                }
                b"c" => {
                    let at = match get("r") {
                        Some(name) => position(&name).ok_or(ReadError::Format)?,
                        None => (row.saturating_sub(1), column),
                    };
                    let (cell_row, cell_column) = at;
                    column = cell_column.saturating_add(1);
                    sheet.insert(at, self.read_cell(reader, element)?, budget)?;
                    sheet
                        .rows
                        .entry(cell_row)
                        .and_modify(|row| row.is_hidden |= is_hidden);
                }
                b"mergeCell" => {
                    budget.charge(0)?;
                    merged.extend(get("ref").and_then(|name| area(&name)));
                }
                _ => {}
            }
            Ok(())
        })?;

        for (first, last) in merged {
            sheet.merge(first, last, budget)?;
        }
        Ok(())
    }

    fn read_cell(
        &self,
        reader: &mut Reader<'_>,
        start: &BytesStart<'_>,
    ) -> Result<Cell, ReadError> {
        let (Cell { text, font, .. }, has_formula) = content(reader, start)?;
        let style = self.styles.get(number(start, "s").unwrap_or(0) as usize);
        let (format, styled) = style.copied().unwrap_or_default();
        let mut cell = match attribute(start, "t").as_deref() {
            Some("str" | "inlineStr") => Cell::from_text(text),
            _ if text.is_empty() && has_formula => Cell::error(),
            _ if text.is_empty() => Cell::default(),
            Some("e") => Cell::error(),
            Some("s") => {
                let index = text.trim().parse::<usize>().ok();
                let shared = index.and_then(|index| self.strings.get(index));
                shared.ok_or(ReadError::Format)?.clone()
            }
            Some("b") => Cell::from_text(if text == "0" { "false" } else { "true" }),
            Some("d") => Cell::from_text(text.split('T').next().unwrap_or_default()),
            _ => match text.trim().parse() {
                Ok(value) => self.format(value, format),
                Err(_) => Cell::from_text(text),
            },
        };

        cell.font = Font {
            is_struck: cell.font.is_struck || font.is_struck || styled.is_struck,
            ..styled
        };
        if matches!(self.formats.get(&format), Some(Format::Blank)) {
            return Ok(Cell::default());
        }
        Ok(cell)
    }

    fn format(&self, value: f64, id: u32) -> Cell {
        // IDs without a custom format are built in.
        match (self.formats.get(&id), id) {
            (Some(Format::Unit(unit)), _) => Cell::from_number(value, unit),
            (Some(Format::Date), _) | (None, 14..=22 | 45..=47) => {
                let day = self.day(value);
                day.map_or_else(Cell::error, |day| Cell::from_text(day.to_string()))
            }
            (None, 9 | 10) => Cell::from_number(value, "%"),
            _ => Cell::from_number(value, ""),
        }
    }

    fn day(&self, serial: f64) -> Option<Date> {
        let epoch = if self.is_1904 {
            date(1904, 1, 1)
        } else {
            date(1899, 12, 30)
        };
        let days = Span::new().try_days(serial as i64).ok()?;
        epoch.checked_add(days).ok()
    }
}

impl Format {
    /// Parses an Excel number format such as `#,##0 "T€"`. Only the section for positive numbers is
    /// used.
    fn parse(code: &str) -> Self {
        if code.starts_with(';') {
            return Self::Blank;
        }

        let code = code.replace("General", "0");
        let mut unit = String::new();
        let mut chars = code.chars().peekable();
        while let Some(c) = chars.next() {
            match c {
                ';' => break,
                '"' => unit.extend(chars.by_ref().take_while(|c| *c != '"')),
                '\\' => unit.extend(chars.next()),
                // Padding.
                '_' | '*' => drop(chars.next()),
                // A currency such as `[$€-407]`, a colour or a condition.
                '[' => {
                    let inner: String = chars.by_ref().take_while(|c| *c != ']').collect();
                    unit.extend(
                        inner
                            .strip_prefix('$')
                            .and_then(|currency| currency.split('-').next()),
                    );
                }
                // A comma after the digits scales the display, so the unit does not fit the value.
                ',' if !matches!(chars.peek(), Some('0' | '#' | '?' | '-')) => unit += "÷1000 ",
                '0' | '#' | '?' | '.' | ',' | '@' => {}
                _ if "dmyhs".contains(c.to_ascii_lowercase()) => return Self::Date,
                _ => unit.push(c),
            }
        }
        Self::Unit(unit.trim().to_owned())
    }
}

/// Applies a child of a `font` element to `font`.
fn set_property(font: &mut Font, element: &BytesStart<'_>) {
    match element.local_name().as_ref() {
        b"color" => {
            font.is_coloured |=
                attribute(element, "rgb").is_some_and(|rgb| !rgb.ends_with("000000"))
        }
        b"b" => font.is_bold = is_set(element),
        b"strike" => font.is_struck = is_set(element),
        _ => {}
    }
}

/// Calls `on_element` for each start tag in `xml`. Does nothing if `xml` is `None`.
fn visit(
    xml: Option<Vec<u8>>,
    mut on_element: impl FnMut(&mut Reader<'_>, &BytesStart<'_>) -> Result<(), ReadError>,
) -> Result<(), ReadError> {
    let xml = xml.unwrap_or_default();
    let mut reader = Reader::from_reader(xml.as_slice());
    reader.config_mut().expand_empty_elements = true;
    loop {
        match reader.read_event()? {
            Event::Start(element) => on_element(&mut reader, &element)?,
            Event::Eof => return Ok(()),
            _ => {}
        }
    }
}

/// Returns the text of a cell or shared string, and whether it has a formula.
fn content(reader: &mut Reader<'_>, start: &BytesStart<'_>) -> Result<(Cell, bool), ReadError> {
    let mut font = Font::default();
    let mut text = String::new();
    let mut has_formula = false;
    let mut is_value = false;
    loop {
        match reader.read_event()? {
            Event::Start(element) => match element.local_name().as_ref() {
                b"v" | b"t" => is_value = true,
                b"is" | b"r" | b"rPr" => {}
                b"strike" => font.is_struck |= is_set(&element),
                name => {
                    has_formula |= name == b"f";
                    reader.read_to_end(element.name())?;
                }
            },
            Event::Text(part) if is_value => text.push_str(&part.unescape()?),
            Event::CData(part) if is_value => text.push_str(&String::from_utf8_lossy(&part)),
            Event::End(element) if element.name() == start.name() => break,
            Event::End(_) => is_value = false,
            Event::Eof => return Err(ReadError::Format),
            _ => {}
        }
    }

    // Excel escapes the characters of a line break.
    let text = text
        .replace("_x000D_", "")
        .replace("_x000A_", "\n")
        .replace("_x000B_", "\n");
    let cell = Cell {
        font,
        ..Cell::from_text(text)
    };
    Ok((cell, has_formula))
}

/// Reads the relationships (links to other workbook parts) of the part at `path`, keyed by ID.
fn relationships(
    parts: &mut Parts,
    path: &str,
) -> Result<BTreeMap<String, Relationship>, ReadError> {
    let name = path.rsplit('/').next().unwrap_or_default();
    let xml = parts.remove(&resolve(path, &format!("_rels/{name}.rels")));
    let mut found = BTreeMap::new();
    let mut budget = Budget::default();
    visit(xml, |_, element| {
        let get = |name| attribute(element, name);
        if let (Some(id), Some(kind), Some(target)) = (get("Id"), get("Type"), get("Target")) {
            budget.charge(target.len())?;
            found.insert(id, Relationship { kind, target });
        }
        Ok(())
    })?;
    Ok(found)
}

/// Returns the path of the file that the first relationship of type `kind` points to.
fn find(related: &BTreeMap<String, Relationship>, path: &str, kind: &str) -> Option<String> {
    let found = related
        .values()
        .find(|relationship| relationship.kind.ends_with(kind))?;
    Some(resolve(path, &found.target))
}

/// Resolves `target` relative to the file at `path`.
fn resolve(path: &str, target: &str) -> String {
    match (target.strip_prefix('/'), path.rsplit_once('/')) {
        (Some(absolute), _) => absolute.to_lowercase(),
        (None, Some((folder, _))) => format!("{folder}/{target}").to_lowercase(),
        (None, None) => target.to_lowercase(),
    }
}

/// Parses a name such as `B7` into its row and column, starting at 0.
fn position(name: &str) -> Option<(u32, u32)> {
    let (letters, digits) = name.split_at(name.find(|c: char| !c.is_ascii_uppercase())?);
    let column = letters.bytes().try_fold(0_u32, |column, letter| {
        column
            .checked_mul(26)?
            .checked_add(u32::from(letter - b'A') + 1)
    })?;
    let row = digits.parse::<u32>().ok()?;
    Some((row.checked_sub(1)?, column.checked_sub(1)?))
}

/// Parses a name such as `B7:C9` into its first and last position.
fn area(name: &str) -> Option<((u32, u32), (u32, u32))> {
    let (first, last) = name.split_once(':').unwrap_or((name, name));
    position(first).zip(position(last))
}

/// Returns an attribute by its local name.
fn attribute(element: &BytesStart<'_>, name: &str) -> Option<String> {
    let mut attributes = element.attributes();
    let mut attributes = attributes.with_checks(false).map_while(Result::ok);
    let found =
        attributes.find(|attribute| attribute.key.local_name().as_ref() == name.as_bytes())?;
    let value = quick_xml::escape::unescape(std::str::from_utf8(&found.value).ok()?).ok()?;
    Some(value.into_owned())
}

fn number(element: &BytesStart<'_>, name: &str) -> Option<u32> {
    attribute(element, name)?.parse().ok()
}

fn is_true(value: Option<String>) -> bool {
    matches!(value.as_deref(), Some("1" | "true"))
}

/// Whether a property such as `<strike/>` is on.
fn is_set(element: &BytesStart<'_>) -> bool {
    attribute(element, "val").is_none_or(|value| is_true(Some(value)))
}
