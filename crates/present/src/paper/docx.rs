//! Renders a paper as a `.docx` document (ISO/IEC 29500).

use std::io::Cursor;

use docx_rs::{
    AbstractNumbering, AlignmentType, Docx, Footer, IndentLevel, Level, LevelJc, LevelText,
    LineSpacing, NumPages, NumberFormat, Numbering, NumberingId, PageMargin, PageNum, Paragraph,
    Run, RunFonts, Shading, SpecialIndentType, Start, Style, StyleType, Table, TableBorder,
    TableBorderPosition, TableCellMargins, TableLayoutType, TableRow, WidthType,
};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::terminal;

use super::{Block, Paper, TableCell};

// Lengths are in twentieths of a point.
const A4: (u32, u32) = (11_906, 16_838);
const MARGIN: PageMargin = PageMargin {
    top: 1_020,
    left: 1_304,
    bottom: 1_134,
    right: 1_020,
    header: 567,
    footer: 567,
    gutter: 0,
};
const TEXT_WIDTH: usize = A4.0 as usize - (MARGIN.left + MARGIN.right) as usize;

/// Id of the numbering definition for bullet lists. docx-rs reserves the id 1.
const BULLETS: usize = 2;

impl Paper {
    /// Renders the paper as an A4 `.docx` document.
    pub fn docx(&self) -> Result<Vec<u8>, Failure> {
        let mut docx = blank(self.language)
            .add_paragraph(paragraph("Body", &self.letterhead))
            .add_paragraph(paragraph("Title", &self.title));
        for section in &self.sections {
            docx = docx.add_paragraph(paragraph("Heading1", &section.heading));
            for (index, block) in section.blocks.iter().enumerate() {
                docx = match block {
                    Block::Paragraph(text) => {
                        let next = section.blocks.get(index + 1);
                        let is_caption = matches!(next, Some(Block::Table(..)));
                        docx.add_paragraph(paragraph("Body", text).keep_next(is_caption))
                    }
                    Block::Note(text) => docx.add_paragraph(paragraph("Note", text)),
                    Block::List(items) => items.iter().map(bullet).fold(docx, Docx::add_paragraph),
                    Block::Table(headings, rows) => docx.add_table(table(headings, rows)),
                };
            }
        }

        // docx-rs has no API for the language, header rows or the title. Text cannot match these
        // patterns, because its `<` is escaped.
        let mut parts = docx.build();
        let locale = match self.language {
            Language::German => "de-DE",
            Language::English => "en-GB",
        };
        let defaults_end = "</w:rPr></w:rPrDefault>";
        let language = format!(r#"<w:lang w:val="{locale}" />{defaults_end}"#);
        parts.styles = replace(&parts.styles, defaults_end, &language);
        let first_row = "</w:tblGrid><w:tr><w:trPr>";
        let header_row = format!("{first_row}<w:tblHeader />");
        parts.document = replace(&parts.document, first_row, &header_row);
        parts.doc_props.core = properties(&self.title, locale).into_bytes();

        let mut archive = Cursor::new(Vec::new());
        parts.pack(&mut archive).map_err(Failure::internal)?;
        Ok(archive.into_inner())
    }
}

/// Returns a document with styles and page numbers, but no text.
fn blank(language: Language) -> Docx {
    // Font sizes are in half points.
    let style = |id: &str, name: &str, size, before, after| {
        (Style::new(id, StyleType::Paragraph).name(name))
            .based_on("Normal")
            .size(size)
            .line_spacing(LineSpacing::new().before(before).after(after))
    };
    let mut heading = style("Heading1", "heading 1", 23, 180, 50).outline_lvl(0);
    heading.paragraph_property = heading.paragraph_property.keep_next(true);
    // Word translates the names of its built-in styles.
    let styles = [
        style("Title", "Title", 30, 100, 60).bold(),
        heading.bold().next("Body"),
        style("Body", "Body Text", 20, 60, 60),
        style("ListBullet", "List Bullet", 20, 0, 50),
        style("Note", &language.say("office-style-note"), 16, 60, 40),
        style("TableHeading", "Table Heading", 19, 0, 0).bold(),
        style("TableContents", "Table Contents", 19, 0, 0),
        style("Footer", "footer", 16, 0, 0).align(AlignmentType::Right),
    ];
    let dash = Level::new(
        0,
        Start::new(1),
        NumberFormat::new("bullet"),
        LevelText::new("–"),
        LevelJc::new("left"),
    )
    .indent(Some(284), Some(SpecialIndentType::Hanging(284)), None, None);
    let page_number = paragraph("Footer", &format!("{} ", language.say("office-page")))
        .add_page_num(PageNum::new())
        .add_run(run(&format!(" {} ", language.say("office-page-of"))))
        .add_num_pages(NumPages::new());
    let docx = Docx::new()
        .page_size(A4.0, A4.1)
        .page_margin(MARGIN)
        .default_fonts(RunFonts::new().ascii("Calibri").hi_ansi("Calibri"))
        .default_size(20)
        .add_abstract_numbering(AbstractNumbering::new(BULLETS).add_level(dash))
        .add_numbering(Numbering::new(BULLETS, BULLETS))
        .footer(Footer::new().add_paragraph(page_number));
    styles.into_iter().fold(docx, Docx::add_style)
}

/// Creates a text run without control characters, which XML forbids.
fn run(text: &str) -> Run {
    Run::new().add_text(terminal::line(text))
}

fn paragraph(style: &str, text: &str) -> Paragraph {
    Paragraph::new().style(style).add_run(run(text))
}

fn bullet(text: impl AsRef<str>) -> Paragraph {
    paragraph("ListBullet", text.as_ref()).numbering(NumberingId::new(BULLETS), IndentLevel::new(0))
}

fn table(headings: &[String], rows: &[Vec<TableCell>]) -> Table {
    let widths = column_widths(headings, rows);
    let sized = |width: &usize| docx_rs::TableCell::new().width(*width, WidthType::Dxa);
    let header = headings.iter().zip(&widths).map(|(text, width)| {
        sized(width)
            .shading(Shading::new().fill("E7EDF9"))
            .add_paragraph(paragraph("TableHeading", text).keep_next(true))
    });
    let cell = |(cell, width): (&TableCell, &usize)| {
        [("TableContents", &cell.text), ("Note", &cell.note)]
            .into_iter()
            .filter(|(_, text)| !text.is_empty())
            .map(|(style, text)| paragraph(style, text))
            .fold(sized(width), docx_rs::TableCell::add_paragraph)
    };
    let body = (rows.iter()).map(|cells| cells.iter().zip(&widths).map(cell).collect());
    let rows = std::iter::once(header.collect()).chain(body);
    let rule = |position| TableBorder::new(position).size(4).color("748097");
    Table::without_borders(rows.map(|row| TableRow::new(row).cant_split()).collect())
        .set_border(rule(TableBorderPosition::InsideH))
        .set_border(rule(TableBorderPosition::Bottom))
        .margins(TableCellMargins::new().margin(50, 80, 50, 80))
        .width(TEXT_WIDTH, WidthType::Dxa)
        .layout(TableLayoutType::Fixed)
        .set_grid(widths)
}

/// Returns the width of each table column, based on the length of its text.
fn column_widths(headings: &[String], rows: &[Vec<TableCell>]) -> Vec<usize> {
    let weight = |column: usize| {
        let cells = rows.iter().filter_map(|row| row.get(column));
        // Notes are in small print and may wrap.
        let lengths = cells.map(|cell| cell.text.len().max(cell.note.len() / 2));
        lengths.max().unwrap_or_default().clamp(18, 40)
    };
    let weights: Vec<usize> = (0..headings.len()).map(weight).collect();
    let total: usize = weights.iter().sum();
    weights.iter().map(|it| TEXT_WIDTH * it / total).collect()
}

fn replace(xml: &[u8], from: &str, to: &str) -> Vec<u8> {
    String::from_utf8_lossy(xml).replace(from, to).into_bytes()
}

/// Returns the document's metadata file, `docProps/core.xml`. It replaces the file from docx-rs,
/// which gives the author as "unknown" and the year as 1970.
fn properties(title: &str, locale: &str) -> String {
    let title = (terminal::line(title).replace('&', "&amp;"))
        .replace('<', "&lt;")
        .replace('>', "&gt;");
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\
         <cp:coreProperties \
         xmlns:cp=\"http://schemas.openxmlformats.org/package/2006/metadata/core-properties\" \
         xmlns:dc=\"http://purl.org/dc/elements/1.1/\">\
         <dc:title>{title}</dc:title><dc:language>{locale}</dc:language>\
         </cp:coreProperties>"
    )
}
