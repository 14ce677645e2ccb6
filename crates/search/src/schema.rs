//! Index schema, field weights and format version.

use tantivy::Term;
use tantivy::schema::{
    FAST, Field, INDEXED, IndexRecordOption, STORED, STRING, Schema, TextFieldIndexing, TextOptions,
};

use crate::analysis::Language;
use crate::document::PublisherKey;

/// Index format version. Bump it whenever the fields, their contents or the analysis change. An
/// index with a different version is rebuilt.
pub(crate) const INDEX_VERSION: u32 = 8;

/// Separates a facet's name from its value.
pub(crate) const FACET_SEPARATOR: char = '\u{1f}';

/// Text is analyzed before indexing, so tantivy only needs to split at whitespace.
const TOKENIZER: &str = "whitespace";

/// The index fields and scoring parameters for one kind of text, such as titles.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TextClass {
    pub(crate) german: Field,
    pub(crate) english: Field,
    /// Score multiplier.
    pub(crate) weight: f32,
    /// Typical length of this kind of text, in words. BM25 uses it instead of the actual average,
    /// so that scores do not depend on deleted documents.
    pub(crate) typical_words: f32,
}

impl TextClass {
    pub(crate) fn field(&self, language: Language) -> Field {
        match language {
            Language::German => self.german,
            Language::English => self.english,
        }
    }
}

/// A bit set of the kinds of text in which a word occurs, such as title or summary.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub(crate) struct ClassMask(u8);

impl ClassMask {
    /// Number of possible masks.
    pub(crate) const COUNT: usize = 1 << CLASSES;

    /// Returns the mask for the class at index `index` in [`Fields::classes`].
    pub(crate) const fn from_class(index: usize) -> Self {
        Self(1 << (CLASSES - 1 - index))
    }

    /// Decodes a mask from a term frequency.
    pub(crate) fn from_term_freq(count: u32) -> Self {
        Self(u8::try_from(count).unwrap_or_default() & (Self::COUNT as u8 - 1))
    }

    /// Encodes the mask as a term frequency.
    pub(crate) fn to_term_freq(self) -> usize {
        self.0.into()
    }

    /// Converts the mask to an array index.
    pub(crate) fn to_index(self) -> usize {
        self.0.into()
    }

    /// Converts an array index to a mask.
    pub(crate) fn from_index(index: usize) -> Self {
        Self::from_term_freq(u32::try_from(index).unwrap_or_default())
    }

    pub(crate) fn merge(&mut self, other: Self) {
        self.0 |= other.0;
    }

    pub(crate) fn contains(self, class: usize) -> bool {
        self.0 & Self::from_class(class).0 != 0
    }
}

/// Number of text classes.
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
    /// The document's link keys, for exact lookups. As a facet, their many unique values would slow
    /// down every search.
    pub(crate) link: Field,
    pub(crate) updated: Field,
    pub(crate) expires: Field,
    pub(crate) adopters: Field,
    pub(crate) evaluated: Field,
    pub(crate) was_in_use: Field,
    pub(crate) author_counted: Field,
    /// Stems of the document's labels. Labels are not matched inside compounds, so *Wald* does not
    /// find the county of Waldeck.
    pub(crate) labels: Field,
    /// Hashes for looking up the document by name.
    pub(crate) name: Field,
    pub(crate) anchor: Field,
    pub(crate) part_of: Field,
    pub(crate) report_on: Field,
    /// Source text for snippets, one `language\ntext` value per passage.
    pub(crate) passage: Field,
    /// Normalized German words, for finding compounds and corrections.
    ///
    /// A word's term frequency encodes its [`ClassMask`].
    pub(crate) vocabulary_german: Field,
    pub(crate) vocabulary_english: Field,
    /// The fields for the four kinds of text, in this order: title, keywords, summary, description.
    pub(crate) classes: [TextClass; CLASSES],
}

impl Fields {
    pub(crate) fn vocabulary(&self, language: Language) -> Field {
        match language {
            Language::German => self.vocabulary_german,
            Language::English => self.vocabulary_english,
        }
    }

    /// Returns the primary key term of an entry.
    pub(crate) fn key_term(&self, publisher: &PublisherKey, slug: &str) -> Term {
        Term::from_field_text(self.key, &key(publisher, slug))
    }

    /// Returns the term of one facet value.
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
    let mut class = |name: &str, weight: f32, typical_words: f32| TextClass {
        german: builder.add_text_field(&format!("{name}_de"), text(IndexRecordOption::WithFreqs)),
        english: builder.add_text_field(&format!("{name}_en"), text(IndexRecordOption::WithFreqs)),
        weight,
        typical_words,
    };
    let classes = [
        class("title", 4.0, 4.0),
        class("other", 2.4, 12.0),
        class("summary", 2.0, 12.0),
        class("description", 1.0, 80.0),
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
        labels: builder.add_text_field("labels", text(IndexRecordOption::Basic)),
        passage: builder.add_text_field("passage", STORED),
        vocabulary_german: builder.add_text_field("vocabulary_de", freqs_only()),
        vocabulary_english: builder.add_text_field("vocabulary_en", text(IndexRecordOption::Basic)),
        classes,
    };
    (builder.build(), fields)
}

/// Returns the options for a field that stores term frequencies but not its length.
fn freqs_only() -> TextOptions {
    let indexing = TextFieldIndexing::default()
        .set_tokenizer(TOKENIZER)
        .set_index_option(IndexRecordOption::WithFreqs)
        .set_fieldnorms(false);
    TextOptions::default().set_indexing_options(indexing)
}

fn text(option: IndexRecordOption) -> TextOptions {
    let has_lengths = option.has_freq();
    let indexing = TextFieldIndexing::default()
        .set_tokenizer(TOKENIZER)
        .set_index_option(option)
        .set_fieldnorms(has_lengths);
    TextOptions::default().set_indexing_options(indexing)
}
