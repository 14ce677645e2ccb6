//! Reads a document for its publisher: its words, its title and what it hides.
//!
//! A file of 2 kB can make a parser take all memory, so [`read`] starts a confined copy of this
//! program for each file. No node ever reads another publisher's document.

mod office;
mod pdf;
mod plain;
mod process;
#[cfg(test)]
mod tests;
mod text;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

pub use process::{enter, read};
pub use text::{dropped_words, merge_words};

use self::text::Text;

/// Number of bytes by which a format is recognised.
const START_BYTES: usize = 256;
const ZIP: &[u8] = b"PK\x03\x04";
const PDF: &[u8] = b"%PDF-";
/// Starts the files of Office up to 2003, and encrypted ones of any version (MS-CFB, section 2.2).
const COMPOUND_FILE: &[u8] = b"\xd0\xcf\x11\xe0";
const RTF: &[u8] = b"{\\rtf";

/// The result of parsing a document. All texts in it are untrusted.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub struct Reading {
    /// The number of pages or slides, if the file states it.
    pub pages: Option<u64>,
    /// The distinct words between spaces, the nouns first.
    pub words: String,
    /// The first heading, or the largest type on the first page of a PDF. It is only a guess.
    pub title: Option<String>,
    /// The first lines, as one. They suggest the type and the task, and are never published.
    pub opening: String,
    pub headings: Vec<String>,
    /// Whether the file is text or Markdown, whose author sees all of it in an editor.
    pub is_plain_text: bool,
    pub hidden: BTreeSet<Hidden>,
    pub hidden_sheets: Vec<String>,
    /// The persons whom the file's properties name as its author or its last editor.
    pub authors: BTreeSet<String>,
    /// Why words are missing. A spreadsheet has none without a reason.
    pub obstacle: Option<Obstacle>,
}

/// Content that the structure of a file shows, and that its author may have overlooked.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
pub enum Hidden {
    Changes,
    Comments,
    Notes,
    Text,
    Slides,
    /// Values in hidden rows or columns.
    Cells,
    /// What somebody has entered into a form.
    Fields,
    Attachments,
    Macros,
    /// The copy that a workbook keeps of the data behind a pivot table, or of another workbook's cells.
    Cache,
    /// Pages of a PDF as they were before an update that was appended to the file.
    Revisions,
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum Obstacle {
    /// The file has no text, like a scan.
    NoText,
    Password,
    Damaged,
    /// A text file is not UTF-8.
    Encoding,
    /// No parser knows the format, such as `.doc` or `.xlsb`.
    Format,
    /// Reading took too much time or memory.
    Limit,
    /// A page, a font, a diagram or an inserted file could not be read. The words are those of the rest.
    Parts,
}

impl From<Obstacle> for Reading {
    fn from(obstacle: Obstacle) -> Self {
        Self {
            obstacle: Some(obstacle),
            ..Self::default()
        }
    }
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
enum Format {
    Pdf,
    Office,
    /// A document for which there is no parser.
    Unsupported,
    Markdown,
    Plain,
}

impl Format {
    /// Recognises a document by the `start` of its content, or else by its `name`.
    fn of(name: &str, start: &[u8]) -> Option<Self> {
        let is_office = contains(start, b"[Content_Types].xml") || contains(start, b"opendocument");
        // OpenDocument and Office can also save a document as one XML file.
        let is_flat = start.starts_with(b"<?xml")
            && (contains(start, b"<office:document ") || contains(start, b"<?mso-application"));
        let name = name.to_lowercase();
        Some(match name.rsplit(['.', '/']).next()? {
            _ if start.starts_with(PDF) => Self::Pdf,
            _ if start.starts_with(ZIP) && is_office => Self::Office,
            _ if start.starts_with(COMPOUND_FILE) || start.starts_with(RTF) => Self::Unsupported,
            _ if is_flat => Self::Unsupported,
            "key" if start.starts_with(ZIP) => Self::Unsupported,
            "pdf" => Self::Pdf,
            "docx" | "docm" | "dotx" | "dotm" | "pptx" | "pptm" | "ppsx" | "potx" | "xlsx"
            | "xlsm" | "xltx" | "xltm" | "ppsm" | "potm" | "odt" | "ott" | "odp" | "otp"
            | "ods" | "ots" | "odg" => Self::Office,
            "doc" | "xls" | "ppt" | "xlsb" | "fodt" | "fods" | "fodp" | "fodg" | "sxw" | "sxc"
            | "sxi" | "pages" | "numbers" | "wpd" | "wps" | "vsdx" | "one" | "xps" | "oxps" => {
                Self::Unsupported
            }
            "md" | "markdown" => Self::Markdown,
            "txt" | "rst" | "adoc" | "readme" => Self::Plain,
            _ => return None,
        })
    }

    const fn is_plain_text(self) -> bool {
        matches!(self, Self::Markdown | Self::Plain)
    }

    fn parse(self, bytes: &[u8]) -> Reading {
        let text = match self {
            Self::Pdf => pdf::parse(bytes),
            Self::Office => office::parse(bytes),
            Self::Unsupported => Err(office::legacy_obstacle(bytes)),
            Self::Markdown => plain::markdown(bytes),
            Self::Plain => plain::lines(bytes),
        };
        let may_be_scan = matches!(self, Self::Pdf | Self::Office)
            && text.as_ref().is_ok_and(|text| !text.is_spreadsheet);
        let mut reading = text.map_or_else(Reading::from, Text::finish);
        reading.is_plain_text = self.is_plain_text();
        if may_be_scan && reading.words.is_empty() {
            reading.obstacle.get_or_insert(Obstacle::NoText);
        }
        reading
    }
}

/// Whether [`read`] takes the file `name`, which begins with `start`, for text or Markdown.
pub fn is_plain_text(name: &str, start: &[u8]) -> bool {
    let start = &start[..start.len().min(START_BYTES)];
    Format::of(name, start).is_some_and(Format::is_plain_text)
}

fn contains(bytes: &[u8], part: &[u8]) -> bool {
    bytes.windows(part.len()).any(|window| window == part)
}
