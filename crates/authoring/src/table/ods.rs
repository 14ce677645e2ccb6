//! Reads the `content.xml` of an OpenDocument spreadsheet.

use std::collections::BTreeMap;
use std::collections::BTreeSet;
use std::ops::Range;

use quick_xml::events::{BytesStart, Event};

use super::grid::Font;
use super::grid::{Budget, Cell, ReadError, SHEETS_MAX, Sheet};

type Reader<'a> = quick_xml::Reader<&'a [u8]>;

/// The font of each style, by name.
type Fonts = BTreeMap<String, Font>;

/// The row and the column of a cell, starting at 0.
type Position = (u32, u32);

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
                add_properties(font, &element);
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

/// Adds the properties of a style's `element` to `font`.
fn add_properties(font: &mut Font, element: &BytesStart<'_>) {
    let get = |name| attribute(element, name);
    font.is_bold |= get("fo:font-weight").as_deref() == Some("bold");
    font.is_struck |= get("style:text-line-through-style").is_some_and(|line| line != "none");
    font.is_coloured |= ["fo:color", "fo:background-color"]
        .into_iter()
        .filter_map(get)
        .any(|colour| !["#000000", "#ffffff", "transparent"].contains(&&*colour));
}

fn read_table(
    reader: &mut Reader<'_>,
    fonts: &Fonts,
    budget: &mut Budget,
) -> Result<Sheet, ReadError> {
    let mut builder = SheetBuilder::default();
    loop {
        let element = match reader.read_event()? {
            Event::Start(element) => element,
            Event::End(element) if element.name().as_ref() == b"table:table" => break,
            Event::Eof => return Err(ReadError::Format),
            _ => continue,
        };
        match element.name().as_ref() {
            b"table:table-column" => builder.declare_columns(&element, budget)?,
            b"table:table-row" => builder.start_rows(&element),
            // The content of a covered cell is invisible.
            b"table:covered-table-cell" => {
                builder.advance(&element);
                reader.read_to_end(element.name())?;
            }
            b"table:table-cell" => {
                let mut font = builder.font(&element, fonts);
                let shown = read_text(reader, &element, fonts, &mut font)?;
                let cell = with_value(shown, &element);
                builder.add_cells(&element, &Cell { font, ..cell }, budget)?;
            }
            _ => {}
        }
    }
    builder.finish(budget)
}

/// A sheet while it is read. One element may stand for several equal rows, columns or cells.
#[derive(Default)]
struct SheetBuilder {
    sheet: Sheet,
    /// The first and the last cell of each area to merge.
    merged: Vec<(Position, Position)>,
    declared_columns: u32,
    /// The rows that the current row element stands for.
    rows: Range<u32>,
    is_row_hidden: bool,
    row_style: Option<String>,
    next_column: u32,
}

impl SheetBuilder {
    fn declare_columns(
        &mut self,
        element: &BytesStart<'_>,
        budget: &mut Budget,
    ) -> Result<(), ReadError> {
        let first = self.declared_columns;
        let end = first.saturating_add(count(element, "table:number-columns-repeated"));
        self.declared_columns = end;
        if is_hidden(element) {
            budget.charge(0)?;
            self.sheet.hidden_columns.insert(first, end - 1);
        }
        Ok(())
    }

    fn start_rows(&mut self, element: &BytesStart<'_>) {
        let first = self.rows.end;
        self.rows = first..first.saturating_add(count(element, "table:number-rows-repeated"));
        self.is_row_hidden = is_hidden(element);
        self.row_style = attribute(element, "table:default-cell-style-name");
        self.next_column = 0;
    }

    /// Moves past `element` and its repetitions.
    fn advance(&mut self, element: &BytesStart<'_>) {
        let repeated = count(element, "table:number-columns-repeated");
        self.next_column = self.next_column.saturating_add(repeated);
    }

    /// Returns the font of a cell's style, or else of its row's.
    fn font(&self, element: &BytesStart<'_>, fonts: &Fonts) -> Font {
        let style = attribute(element, "table:style-name").or(self.row_style.clone());
        style
            .and_then(|name| fonts.get(&name).copied())
            .unwrap_or_default()
    }

    /// Stores `cell` once for each repetition of `element`.
    fn add_cells(
        &mut self,
        element: &BytesStart<'_>,
        cell: &Cell,
        budget: &mut Budget,
    ) -> Result<(), ReadError> {
        let first_column = self.next_column;
        self.advance(element);
        let columns = first_column..self.next_column;
        if cell.is_empty() || columns.is_empty() {
            return Ok(());
        }

        for row in self.rows.clone() {
            for column in columns.clone() {
                self.sheet.insert((row, column), cell.clone(), budget)?;
            }
            if let Some(stored) = self.sheet.rows.get_mut(&row) {
                stored.is_hidden = self.is_row_hidden;
            }
        }

        let first_row = self.rows.start;
        let last_row = first_row.saturating_add(count(element, "table:number-rows-spanned") - 1);
        let last_column =
            first_column.saturating_add(count(element, "table:number-columns-spanned") - 1);
        self.merged
            .push(((first_row, first_column), (last_row, last_column)));
        Ok(())
    }

    fn finish(mut self, budget: &mut Budget) -> Result<Sheet, ReadError> {
        for (first, last) in self.merged {
            self.sheet.merge(first, last, budget)?;
        }
        Ok(self.sheet)
    }
}

/// Reads the text that a cell shows. Marks `font` as struck through if a part of the text is.
fn read_text(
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
    Ok(cell)
}

/// Returns the typed value of the cell `element`, unless the text that is `shown` says more.
fn with_value(shown: Cell, element: &BytesStart<'_>) -> Cell {
    let get = |name| attribute(element, name);
    let is_error = |name| get(name).as_deref() == Some("error");
    if is_error("calcext:value-type") || is_error("office:value-type") {
        return Cell::error();
    }

    if let Some(number) = get("office:value").and_then(|value| value.parse().ok()) {
        // A text such as `12 T€` states more than the number.
        let is_plain = |c: char| c.is_ascii_digit() || c.is_whitespace() || ".,-€".contains(c);
        if shown.is_empty() || !shown.text.replace("EUR", "").chars().all(is_plain) {
            return shown;
        }
        let unit = match get("office:value-type").as_deref() {
            Some("percentage") => Some("%".to_owned()),
            _ => get("office:currency"),
        };
        return Cell::from_number(number, &unit.unwrap_or_default());
    }
    if let Some(value) = get("office:date-value").or_else(|| get("office:boolean-value")) {
        return Cell::from_text(value.split('T').next().unwrap_or_default());
    }
    shown
}

/// Returns the number in the attribute `name`, and at least 1.
fn count(element: &BytesStart<'_>, name: &str) -> u32 {
    let number = attribute(element, name).and_then(|text| text.parse::<u32>().ok());
    number.unwrap_or(1).max(1)
}

fn is_hidden(element: &BytesStart<'_>) -> bool {
    attribute(element, "table:visibility").is_some_and(|visibility| visibility != "visible")
}

fn attribute(element: &BytesStart<'_>, name: &str) -> Option<String> {
    let found = element.try_get_attribute(name).ok()??;
    let value = quick_xml::escape::unescape(std::str::from_utf8(&found.value).ok()?).ok()?;
    Some(value.into_owned())
}
