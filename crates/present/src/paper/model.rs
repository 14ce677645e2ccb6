//! The parts of a paper. Placeholders for the author are in square brackets.

use kreisnetz_api::i18n::Language;

/// A paper in one language. All strings are plain text, which a renderer must escape.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Paper {
    pub language: Language,
    /// The line above the title, which names the county, the office and the date.
    pub letterhead: String,
    pub title: String,
    /// The sections in the order in which they are printed.
    pub sections: Vec<Section>,
}

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Section {
    pub heading: String,
    pub blocks: Vec<Block>,
}

/// A content block within a section.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Block {
    Paragraph(String),
    /// Small print.
    Note(String),
    /// Bullet points.
    List(Vec<String>),
    /// A table, given as its column headings and its rows.
    Table(Vec<String>, Vec<Vec<TableCell>>),
}

#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct TableCell {
    /// The cell's main text, such as a name or a number. May be empty.
    pub text: String,
    /// Small print below the text. May be empty.
    pub note: String,
}

impl TableCell {
    pub(super) const fn plain(text: String) -> Self {
        Self {
            text,
            note: String::new(),
        }
    }
}
