//! The building blocks of schemas: fields and the shapes of their values.

use super::Kind;
use crate::vocabulary::Vocabulary;

/// A field of an entry or of a nested table.
#[derive(Clone, Copy, Debug)]
pub struct Field {
    pub name: &'static str,
    pub shape: Shape,
    /// Whether the field is required.
    pub presence: Presence,
    /// Whether the author or the program sets the value.
    pub set_by: SetBy,
    /// German label of the field. A hint for authors may follow after a comma, semicolon or colon.
    pub de: &'static str,
    /// English label, in the same format as `de`.
    pub en: &'static str,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Presence {
    Required,
    Optional,
}

/// The source of a field's value.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum SetBy {
    /// Written by the author in the draft.
    Author,
    /// Written into the draft by a command, such as an import. Forms and templates leave it out.
    Command,
    /// Set automatically on publication. Drafts must not contain the field.
    Publish,
}

/// The type of a field's value.
///
/// The code in parentheses on a variant is the type's notation in the format specification.
#[derive(Clone, Copy, Debug)]
pub enum Shape {
    /// One line of text (`s(max)`).
    Line {
        /// Maximum length in grapheme clusters.
        max: usize,
    },
    /// One line of multilingual text (`l(max)`).
    LangLine {
        /// Maximum length in grapheme clusters.
        max: usize,
    },
    /// Multilingual text with paragraphs and lists (`m(max)`).
    LangText {
        /// Maximum length in grapheme clusters.
        max: usize,
    },
    /// An unsigned integer (`u(max)`).
    Uint {
        /// Inclusive lower bound.
        min: u64,
        /// Inclusive upper bound.
        max: u64,
    },
    /// A gross amount in euros, encoded as cents (`eur`).
    Euro,
    /// A calendar date (`date`).
    Date,
    /// The date of a past event. It may be at most one day after the entry's modification date.
    PastDate,
    Bool,
    Term(&'static Vocabulary),
    /// The id of a [task](crate::task).
    Task,
    /// A reference to an entry (`ref(k)`).
    Ref(Targets),
    /// The official code of a county (`ags`).
    Ags,
    /// An SPDX licence expression.
    Spdx,
    Slug,
    Version,
    /// An HTTP or HTTPS URL. The node never fetches it.
    Url,
    Email,
    /// A telephone number, as it was typed.
    Phone,
    /// A file path relative to the draft's folder.
    FilePath,
    PeerId,
    /// The multiaddress of a peer.
    Address,
    /// A 32-byte SHA-256 digest.
    Digest,
    /// An Ed25519 signature, 64 bytes.
    Signature,
    /// A list without duplicates (`[T;max]`).
    List {
        element: &'static Shape,
        /// Maximum number of items.
        max: usize,
    },
    Table(&'static [Field]),
}

impl Shape {
    pub(crate) const fn list(element: &'static Self, max: usize) -> Self {
        Self::List { element, max }
    }
}

/// The kinds of entry that a reference may point to.
#[derive(Clone, Copy, Debug)]
pub enum Targets {
    Any,
    Only(&'static [Kind]),
    /// Any kind of entry that counties can adopt.
    Adoptable,
}

impl Targets {
    /// Returns the names of the allowed kinds, or an empty list if any kind is allowed.
    pub fn names(self) -> Vec<&'static str> {
        match self {
            Self::Any => Vec::new(),
            Self::Only(kinds) => kinds.iter().map(|kind| super::of(*kind).name).collect(),
            Self::Adoptable => super::names(|schema| schema.adoptable),
        }
    }
}

impl Field {
    pub(crate) const fn required(
        name: &'static str,
        shape: Shape,
        de: &'static str,
        en: &'static str,
    ) -> Self {
        Self {
            name,
            shape,
            presence: Presence::Required,
            set_by: SetBy::Author,
            de,
            en,
        }
    }

    pub(crate) const fn optional(
        name: &'static str,
        shape: Shape,
        de: &'static str,
        en: &'static str,
    ) -> Self {
        Self {
            presence: Presence::Optional,
            ..Self::required(name, shape, de, en)
        }
    }

    /// Returns the German label without the hint for authors.
    pub fn label_de(&self) -> &'static str {
        label(self.de)
    }

    /// Returns the field's English label, without the hint for authors that may follow it.
    pub fn label_en(&self) -> &'static str {
        label(self.en)
    }

    /// Sets the rule for when the field is required.
    pub(crate) const fn with_presence(self, presence: Presence) -> Self {
        Self { presence, ..self }
    }

    pub(crate) const fn set_by_command(self) -> Self {
        Self {
            set_by: SetBy::Command,
            ..self
        }
    }

    /// Marks the field as one that the program fills in when the entry is published.
    pub(crate) const fn set_on_publish(self) -> Self {
        Self {
            set_by: SetBy::Publish,
            ..self
        }
    }
}

fn label(text: &'static str) -> &'static str {
    text.split([',', ';', ':']).next().unwrap_or(text)
}
