//! Index schema, field weights and format version.

use tantivy::Term;
use tantivy::schema::{FAST, Field, INDEXED, STORED, STRING, Schema, TextOptions};
use tantivy::schema::{IndexRecordOption, TextFieldIndexing};

use crate::document::PublisherKey;
use crate::{DocumentId, tokenizer};

/// Index format version. Bump it whenever the fields, their contents or the analysis change. An
/// index with a different version is rebuilt.
pub(crate) const INDEX_VERSION: u32 = 12;

/// Separates a facet's name from its value.
pub(crate) const FACET_SEPARATOR: char = '\u{1f}';

/// A class of text, such as title or summary, with its scoring parameters.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TextClass {
    pub(crate) field: Field,
    /// Score multiplier.
    pub(crate) weight: f32,
    /// Typical number of terms. BM25 uses it instead of the actual average, so that scores do not
    /// depend on deleted documents.
    pub(crate) typical_terms: u64,
}

/// Number of separately weighted classes of text, such as title and summary.
pub(crate) const CLASSES: usize = 4;

/// Handles to the schema's fields.
#[derive(Clone, Debug)]
pub(crate) struct Fields {
    /// The [`DocumentId`].
    pub(crate) id: Field,
    pub(crate) fingerprint: Field,
    /// The 32-byte publisher key, for filtering.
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
    pub(crate) unready: Field,
    /// Hashes for looking up a document by publisher and slug, or by publisher and title.
    pub(crate) name: Field,
    pub(crate) anchor: Field,
    pub(crate) part_of: Field,
    pub(crate) report_on: Field,
    /// Source text for snippets, one `language\ntext` value per passage.
    pub(crate) passage: Field,
    /// In the order title, other, summary, description.
    pub(crate) classes: [TextClass; CLASSES],
    pub(crate) labels: TextClass,
}

impl Fields {
    /// Returns the primary key term of an entry.
    pub(crate) fn key_term(&self, publisher: &PublisherKey, slug: &str) -> Term {
        Term::from_field_u64(self.id, DocumentId::new(publisher, slug).0)
    }

    pub(crate) fn facet_term(&self, name: &str, value: &str) -> Term {
        Term::from_field_text(self.facet, &facet(name, value))
    }
}

/// Names of the fast fields.
pub(crate) mod column {
    pub(crate) const ID: &str = "id";
    pub(crate) const FINGERPRINT: &str = "fingerprint";
    pub(crate) const PUBLISHER: &str = "publisher";
    pub(crate) const REFERENCE: &str = "reference";
    pub(crate) const FACET: &str = "facet";
    pub(crate) const UPDATED: &str = "updated";
    pub(crate) const EXPIRES: &str = "expires";
    pub(crate) const ADOPTERS: &str = "adopters";
    pub(crate) const EVALUATED: &str = "evaluated";
    pub(crate) const AUTHOR_COUNTED: &str = "author_counted";
    pub(crate) const WAS_IN_USE: &str = "was_in_use";
    pub(crate) const UNREADY: &str = "unready";
    pub(crate) const ANCHOR: &str = "anchor";
    pub(crate) const PART_OF: &str = "part_of";
    pub(crate) const REPORT_ON: &str = "report_on";
}

pub(crate) fn facet(name: &str, value: &str) -> String {
    format!("{name}{FACET_SEPARATOR}{value}")
}

/// Builds the schema for [`INDEX_VERSION`] and its field handles.
pub(crate) fn schema() -> (Schema, Fields) {
    let mut builder = Schema::builder();
    let words = TextFieldIndexing::default()
        .set_tokenizer(tokenizer::NAME)
        .set_index_option(IndexRecordOption::WithFreqsAndPositions);
    let stems = TextFieldIndexing::default()
        .set_tokenizer(tokenizer::LABELS_NAME)
        .set_index_option(IndexRecordOption::WithFreqs);

    let mut class = |name, indexing: &TextFieldIndexing, weight, typical_terms| {
        let field = builder.add_text_field(
            name,
            TextOptions::default().set_indexing_options(indexing.clone()),
        );
        TextClass {
            field,
            weight,
            typical_terms,
        }
    };
    let classes = [
        class("title", &words, 4.0, 12),
        class("other", &words, 2.4, 36),
        class("summary", &words, 2.0, 36),
        class("description", &words, 1.0, 240),
    ];
    let labels = class("labels", &stems, 1.0, 24);

    let fields = Fields {
        id: builder.add_u64_field(column::ID, INDEXED | FAST),
        fingerprint: builder.add_u64_field(column::FINGERPRINT, FAST),
        publisher: builder.add_bytes_field(column::PUBLISHER, FAST | STORED),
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
        unready: builder.add_bool_field(column::UNREADY, FAST),
        evaluated: builder.add_bool_field(column::EVALUATED, FAST),
        author_counted: builder.add_bool_field(column::AUTHOR_COUNTED, FAST),
        was_in_use: builder.add_bool_field(column::WAS_IN_USE, FAST),
        name: builder.add_u64_field("name", INDEXED),
        anchor: builder.add_u64_field(column::ANCHOR, FAST),
        part_of: builder.add_u64_field(column::PART_OF, FAST),
        report_on: builder.add_u64_field(column::REPORT_ON, FAST),
        passage: builder.add_text_field("passage", STORED),
        classes,
        labels,
    };
    (builder.build(), fields)
}
