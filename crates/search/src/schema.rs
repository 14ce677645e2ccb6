//! Index schema, field weights and format version.

use tantivy::Term;
use tantivy::schema::{FAST, Field, INDEXED, STORED, STRING, Schema, TextOptions};

use crate::document::PublisherKey;

/// Index format version. Bump it whenever the fields, their contents or the analysis change. An
/// index with a different version is rebuilt.
pub(crate) const INDEX_VERSION: u32 = 9;

/// Separates a facet's name from its value.
pub(crate) const FACET_SEPARATOR: char = '\u{1f}';

/// The scoring parameters of a class of text, such as title or summary.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TextClass {
    /// Score multiplier.
    pub(crate) weight: f32,
    /// Typical length of this kind of text, in words. BM25 uses it instead of the actual average,
    /// so that scores do not depend on deleted documents.
    pub(crate) typical_words: f32,
}

/// A bit set of text classes, such as title or summary. The title has the highest bit.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub(crate) struct ClassMask(u8);

impl ClassMask {
    pub(crate) const COUNT: usize = 1 << CLASSES;

    /// Returns a mask with only one text class set. `index` is its position in [`Fields::classes`].
    pub(crate) const fn from_class(index: usize) -> Self {
        Self(1 << (CLASSES - 1 - index))
    }

    /// Decodes a mask from the lowest [`CLASSES`] bits.
    pub(crate) fn from_bits(bits: u32) -> Self {
        Self(bits as u8 & (Self::COUNT as u8 - 1))
    }

    pub(crate) fn to_bits(self) -> u32 {
        self.0.into()
    }

    /// Converts the mask to an array index.
    pub(crate) fn to_index(self) -> usize {
        self.0.into()
    }

    /// Converts an array index to a mask.
    pub(crate) fn from_index(index: usize) -> Self {
        Self::from_bits(u32::try_from(index).unwrap_or_default())
    }

    pub(crate) fn merge(&mut self, other: Self) {
        self.0 |= other.0;
    }

    pub(crate) fn contains(self, class: usize) -> bool {
        self.0 & Self::from_class(class).0 != 0
    }
}

/// Number of separately weighted classes of text, such as title and summary.
pub(crate) const CLASSES: usize = 4;

/// Handles to the schema's fields.
#[derive(Clone, Debug)]
pub(crate) struct Fields {
    /// Primary key: publisher and slug.
    pub(crate) key: Field,
    /// The 32-byte publisher key, for filtering and deleting by publisher.
    pub(crate) publisher: Field,
    pub(crate) slug: Field,
    pub(crate) reference: Field,
    /// The facet values. Each is one term of the form `name U+001F value`.
    pub(crate) facet: Field,
    /// Keys for looking up related entries. They are kept out of the facets, where so many unique
    /// values would slow down every search.
    pub(crate) link: Field,
    pub(crate) updated: Field,
    pub(crate) expires: Field,
    pub(crate) adopters: Field,
    pub(crate) evaluated: Field,
    pub(crate) was_in_use: Field,
    pub(crate) author_counted: Field,
    /// Hashes for looking up a document by publisher and slug, or by publisher and title.
    pub(crate) name: Field,
    pub(crate) anchor: Field,
    pub(crate) part_of: Field,
    pub(crate) report_on: Field,
    /// Source text for snippets, one `language\ntext` value per passage.
    pub(crate) passage: Field,
    /// Scoring parameters for each class of text, in the order title, other, summary, description.
    pub(crate) classes: [TextClass; CLASSES],
}

impl Fields {
    /// Returns the primary key term of an entry.
    pub(crate) fn key_term(&self, publisher: &PublisherKey, slug: &str) -> Term {
        Term::from_field_text(self.key, &key(publisher, slug))
    }

    pub(crate) fn facet_term(&self, name: &str, value: &str) -> Term {
        Term::from_field_text(self.facet, &facet(name, value))
    }
}

/// Names of the fast fields.
pub(crate) mod column {
    pub(crate) const PUBLISHER: &str = "publisher";
    pub(crate) const REFERENCE: &str = "reference";
    pub(crate) const FACET: &str = "facet";
    pub(crate) const UPDATED: &str = "updated";
    pub(crate) const EXPIRES: &str = "expires";
    pub(crate) const ADOPTERS: &str = "adopters";
    pub(crate) const EVALUATED: &str = "evaluated";
    pub(crate) const AUTHOR_COUNTED: &str = "author_counted";
    pub(crate) const WAS_IN_USE: &str = "was_in_use";
    pub(crate) const ANCHOR: &str = "anchor";
    pub(crate) const PART_OF: &str = "part_of";
    pub(crate) const REPORT_ON: &str = "report_on";
}

pub(crate) fn key(publisher: &PublisherKey, slug: &str) -> String {
    let mut key: String = publisher
        .iter()
        .flat_map(|byte| [byte >> 4, byte & 15])
        .filter_map(|nibble| char::from_digit(nibble.into(), 16))
        .collect();
    key.push('/');
    key.push_str(slug);
    key
}

pub(crate) fn facet(name: &str, value: &str) -> String {
    format!("{name}{FACET_SEPARATOR}{value}")
}

/// Builds the schema for [`INDEX_VERSION`] and its field handles.
pub(crate) fn schema() -> (Schema, Fields) {
    let mut builder = Schema::builder();
    let class = |weight, typical_words| TextClass {
        weight,
        typical_words,
    };
    let classes = [
        class(4.0, 4.0),
        class(2.4, 12.0),
        class(2.0, 12.0),
        class(1.0, 80.0),
    ];
    let fields = Fields {
        key: builder.add_text_field("key", STRING),
        publisher: builder.add_bytes_field(column::PUBLISHER, INDEXED | FAST | STORED),
        slug: builder.add_text_field("slug", STORED),
        reference: builder.add_text_field(
            column::REFERENCE,
            TextOptions::default().set_fast("raw").set_stored(),
        ),
        facet: builder.add_text_field(column::FACET, STRING | FAST),
        link: builder.add_text_field("link", STRING),
        updated: builder.add_i64_field(column::UPDATED, FAST),
        expires: builder.add_i64_field(column::EXPIRES, FAST),
        adopters: builder.add_u64_field(column::ADOPTERS, FAST),
        evaluated: builder.add_bool_field(column::EVALUATED, FAST),
        author_counted: builder.add_bool_field(column::AUTHOR_COUNTED, FAST),
        was_in_use: builder.add_bool_field(column::WAS_IN_USE, FAST),
        name: builder.add_u64_field("name", INDEXED),
        anchor: builder.add_u64_field(column::ANCHOR, FAST),
        part_of: builder.add_u64_field(column::PART_OF, FAST),
        report_on: builder.add_u64_field(column::REPORT_ON, FAST),
        passage: builder.add_text_field("passage", STORED),
        classes,
    };
    (builder.build(), fields)
}
