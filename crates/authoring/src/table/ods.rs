//! Reads the `content.xml` of an OpenDocument spreadsheet.

use std::collections::BTreeMap;
use std::collections::BTreeSet;

use quick_xml::events::{BytesStart, Event};

use super::grid::Font;
use super::grid::{Budget, Cell, ReadError, SHEETS_MAX, Sheet};

type Reader<'a> = quick_xml::Reader<&'a [u8]>;

/// The font of each style, by name.
type Fonts = BTreeMap<String, Font>;

impl From<quick_xml::Error> for ReadError {
    fn from(_: quick_xml::Error) -> Self {
        Self::Format
    }
}

pub(super) fn read(content: &[u8]) -> Result<Vec<Sheet>, ReadError> {
    let mut reader = Reader::from_reader(content);
    reader.config_mut().expand_empty_elements = true;

    let mut sheets = Vec::new();
    let mut budget = Budget::default();
    let mut style = None;
    let mut hidden_styles = BTreeSet::new();
    let mut fonts = Fonts::new();
    loop {
        let element = match reader.read_event()? {
            Event::Start(element) => element,
            Event::Eof => return Ok(sheets),
            _ => continue,
        };
        let get = |name| attribute(&element, name);
        match element.name().as_ref() {
            b"style:style" => style = get("style:name"),
            b"style:table-properties" if get("table:display").as_deref() == Some("false") => {
                hidden_styles.extend(style.take());
            }
            b"style:text-properties" | b"style:table-cell-properties" => {
                budget.charge(0)?;
                let font = fonts.entry(style.clone().unwrap_or_default()).or_default();
                font.is_bold |= get("fo:font-weight").as_deref() == Some("bold");
                font.is_struck |=
                    get("style:text-line-through-style").is_some_and(|line| line != "none");
                font.is_coloured |= ["fo:color", "fo:background-color"]
                    .into_iter()
                    .filter_map(get)
                    .any(|colour| !["#000000", "#ffffff", "transparent"].contains(&&*colour));
            }
            b"table:table" if sheets.len() == SHEETS_MAX => return Err(ReadError::TooLarge),
            b"table:table" => {
                let mut sheet = read_table(&mut reader, &fonts, &mut budget)?;
                sheet.name = get("table:name").unwrap_or_default();
                sheet.is_hidden =
                    get("table:style-name").is_some_and(|style| hidden_styles.contains(&style));
                sheets.push(sheet);
            }
            _ => {}
        }
    }
}

fn read_table(
    reader: &mut Reader<'_>,
    fonts: &Fonts,
    budget: &mut Budget,
) -> Result<Sheet, ReadError> {
    let mut sheet = Sheet::default();
    let mut merged = Vec::new();
    let mut rows = 0..0_u32;
    let mut column = 0_u32;
    let mut declared_columns = 0_u32;
    let mut is_hidden = false;
    let mut row_style = None;
    loop {
        let element = match reader.read_event()? {
            Event::Start(element) => element,
            Event::End(element) if element.name().as_ref() == b"table:table" => break,
            Event::Eof => return Err(ReadError::Format),
            _ => continue,
        };
        let count = |name| {
            let count = attribute(&element, name).and_then(|count| count.parse::<u32>().ok());
            count.unwrap_or(1).max(1)
        };

        match element.name().as_ref() {
            b"table:table-column" => {
                let first = declared_columns;
                declared_columns = first.saturating_add(count("table:number-columns-repeated"));
                if attribute(&element, "table:visibility")
                    .is_some_and(|visibility| visibility != "visible")
                {
                    budget.charge(0)?;
                    sheet.hidden_columns.insert(first, declared_columns - 1);
                }
            }
            b"table:table-row" => {
                rows = rows.end..rows.end.saturating_add(count("table:number-rows-repeated"));
                column = 0;
                is_hidden = attribute(&element, "table:visibility")
                    .is_some_and(|visibility| visibility != "visible");
                row_style = attribute(&element, "table:default-cell-style-name");
            }
            // The content of a covered cell is invisible.
            b"table:covered-table-cell" => {
                column = column.saturating_add(count("table:number-columns-repeated"));
                reader.read_to_end(element.name())?;
            }
            b"table:table-cell" => {
                let columns = column..column.saturating_add(count("table:number-columns-repeated"));
                column = columns.end;
                let style = attribute(&element, "table:style-name").or(row_style.clone());
                let mut font = style
                    .and_then(|name| fonts.get(&name).copied())
                    .unwrap_or_default();
                let cell = read_cell(reader, &element, fonts, &mut font)?;
                let cell = Cell { font, ..cell };
                if cell.is_empty() || columns.is_empty() {
                    continue;
                }

                for row in rows.clone() {
                    for column in columns.clone() {
                        sheet.insert((row, column), cell.clone(), budget)?;
                    }
                    sheet
                        .rows
                        .entry(row)
                        .and_modify(|row| row.is_hidden = is_hidden);
                }

                let first = (rows.start, columns.start);
                let last_row = rows
                    .start
                    .saturating_add(count("table:number-rows-spanned") - 1);
                let last_column = columns
                    .start
                    .saturating_add(count("table:number-columns-spanned") - 1);
                merged.push((first, (last_row, last_column)));
            }
            _ => {}
        }
    }

    for (first, last) in merged {
        sheet.merge(first, last, budget)?;
    }
    Ok(sheet)
}

fn read_cell(
    reader: &mut Reader<'_>,
    start: &BytesStart<'_>,
    fonts: &Fonts,
    font: &mut Font,
) -> Result<Cell, ReadError> {
    let mut cell = Cell::default();
    loop {
        match reader.read_event()? {
            Event::Start(element) => match element.name().as_ref() {
                b"text:p" | b"text:line-break" => cell.text.push('\n'),
                b"text:s" | b"text:tab" => cell.text.push(' '),
                b"text:span" => {
                    let span =
                        attribute(&element, "text:style-name").and_then(|name| fonts.get(&name));
                    font.is_struck |= span.is_some_and(|span| span.is_struck);
                }
                name if name.starts_with(b"text:") => {}
                // Comments and drawings are not part of the value.
                _ => _ = reader.read_to_end(element.name())?,
            },
            Event::Text(text) => cell.text.push_str(&text.unescape()?),
            Event::End(element) if element.name() == start.name() => break,
            Event::Eof => return Err(ReadError::Format),
            _ => {}
        }
    }

    let get = |name| attribute(start, name);
    let is_error = |name| get(name).as_deref() == Some("error");
    if is_error("calcext:value-type") || is_error("office:value-type") {
        return Ok(Cell::error());
    }

    if let Some(number) = get("office:value").and_then(|value| value.parse().ok()) {
        // A text such as `12 T€` states more than the number.
        let is_plain = |c: char| c.is_ascii_digit() || c.is_whitespace() || ".,-€".contains(c);
        if cell.is_empty() || !cell.text.replace("EUR", "").chars().all(is_plain) {
            return Ok(cell);
        }
        let unit = match get("office:value-type").as_deref() {
            Some("percentage") => Some("%".to_owned()),
            _ => get("office:currency"),
        };
        return Ok(Cell::from_number(number, &unit.unwrap_or_default()));
    }
    if let Some(value) = get("office:date-value").or_else(|| get("office:boolean-value")) {
        return Ok(Cell::from_text(value.split('T').next().unwrap_or_default()));
    }
    Ok(cell)
}

fn attribute(element: &BytesStart<'_>, name: &str) -> Option<String> {
    let found = element.try_get_attribute(name).ok()??;
    let value = quick_xml::escape::unescape(std::str::from_utf8(&found.value).ok()?).ok()?;
    Some(value.into_owned())
}
