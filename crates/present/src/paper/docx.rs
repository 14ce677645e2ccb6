//! Renders a paper as a `.docx` document (ECMA-376, part 1). The parts that do not depend on the
//! paper are in `docx/`. The order of elements is prescribed by the standard's schemas.

use std::io::{Cursor, Write};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::terminal;
use quick_xml::escape::escape;

use super::{Block, Paper, TableCell};

/// Width of an A4 page between the margins in `docx/document.xml`, in twentieths of a point.
const TEXT_WIDTH: usize = 9_582;
const KEEP_NEXT: &str = "<w:keepNext/>";

impl Paper {
    /// Renders the paper as an A4 `.docx` document.
    pub fn docx(&self) -> Result<Vec<u8>, Failure> {
        let locale = match self.language {
            Language::German => "de-DE",
            Language::English => "en-GB",
        };
        let say = |key| text(&self.language.say(key));
        let styles = format!(
            include_str!("docx/styles.xml"),
            locale = locale,
            note = say("office-style-note")
        );
        let footer = format!(
            include_str!("docx/footer.xml"),
            page = say("office-page"),
            of = say("office-page-of")
        );
        let document = format!(include_str!("docx/document.xml"), body = self.body());
        let properties = format!(
            include_str!("docx/core.xml"),
            title = text(&self.title),
            locale = locale
        );

        let parts = [
            ("[Content_Types].xml", include_str!("docx/types.xml")),
            ("_rels/.rels", include_str!("docx/package.rels")),
            ("docProps/core.xml", &properties),
            (
                "word/_rels/document.xml.rels",
                include_str!("docx/document.rels"),
            ),
            ("word/document.xml", &document),
            ("word/footer1.xml", &footer),
            ("word/numbering.xml", include_str!("docx/numbering.xml")),
            ("word/settings.xml", include_str!("docx/settings.xml")),
            ("word/styles.xml", &styles),
        ];

        let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
        for (name, xml) in parts {
            archive
                .start_file(name, zip::write::SimpleFileOptions::default())
                .map_err(Failure::internal)?;
            archive
                .write_all(xml.as_bytes())
                .map_err(Failure::internal)?;
        }
        Ok(archive.finish().map_err(Failure::internal)?.into_inner())
    }

    fn body(&self) -> String {
        let mut xml =
            paragraph("Body", "", &self.letterhead) + &paragraph("Title", "", &self.title);
        for section in &self.sections {
            xml += &paragraph("Heading1", "", &section.heading);
            for (index, block) in section.blocks.iter().enumerate() {
                let is_caption = matches!(section.blocks.get(index + 1), Some(Block::Table(..)));
                xml += &match block {
                    Block::Paragraph(text) => {
                        paragraph("Body", if is_caption { KEEP_NEXT } else { "" }, text)
                    }
                    Block::Note(text) => paragraph("Note", "", text),
                    Block::List(items) => items
                        .iter()
                        .map(|item| paragraph("ListBullet", "", item))
                        .collect(),
                    Block::Table(headings, rows) => table(headings, rows),
                };
            }
        }
        xml
    }
}

/// Escapes `text`, and removes the control characters that XML forbids.
fn text(text: &str) -> String {
    escape(terminal::line(text)).into_owned()
}

/// Renders a paragraph. Its placeholders, which are in square brackets, are highlighted.
fn paragraph(style: &str, properties: &str, content: &str) -> String {
    let run = |properties, text: &str| match text {
        "" => String::new(),
        text => format!(r#"<w:r>{properties}<w:t xml:space="preserve">{text}</w:t></w:r>"#),
    };

    let mut runs = String::new();
    for piece in text(content).split_inclusive(']') {
        let start = match piece.rfind('[') {
            Some(start) if piece.ends_with(']') => start,
            _ => piece.len(),
        };
        let (plain, placeholder) = piece.split_at(start);
        runs += &run("", plain);
        runs += &run(
            r#"<w:rPr><w:highlight w:val="yellow"/></w:rPr>"#,
            placeholder,
        );
    }
    format!(r#"<w:p><w:pPr><w:pStyle w:val="{style}"/>{properties}</w:pPr>{runs}</w:p>"#)
}

fn table(headings: &[String], rows: &[Vec<TableCell>]) -> String {
    let widths = column_widths(headings, rows);
    let cell = |width, properties, content: String| {
        format!(
            r#"<w:tc><w:tcPr><w:tcW w:w="{width}" w:type="dxa"/>{properties}</w:tcPr>{content}</w:tc>"#
        )
    };
    let row = |properties, cells: String| {
        format!("<w:tr><w:trPr><w:cantSplit/>{properties}</w:trPr>{cells}</w:tr>")
    };

    let header = headings.iter().zip(&widths).map(|(text, width)| {
        cell(
            width,
            r#"<w:shd w:val="clear" w:fill="E7EDF9"/>"#,
            paragraph("TableHeading", KEEP_NEXT, text),
        )
    });

    let body = rows.iter().map(|cells| {
        let cells = cells
            .iter()
            .zip(&widths)
            .map(|(TableCell { text, note }, width)| {
                let mut content = paragraph("TableContents", "", text);
                if !note.is_empty() {
                    content += &paragraph("Note", "", note);
                }
                cell(width, "", content)
            });
        row("", cells.collect())
    });

    let grid: String = widths
        .iter()
        .map(|width| format!(r#"<w:gridCol w:w="{width}"/>"#))
        .collect();
    let body: String = body.collect();
    format!(
        include_str!("docx/table.xml"),
        width = TEXT_WIDTH,
        grid = grid,
        rows = row("<w:tblHeader/>", header.collect()) + &body,
    )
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
    weights
        .iter()
        .map(|weight| TEXT_WIDTH * weight / total)
        .collect()
}
