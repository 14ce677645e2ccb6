//! Index schema, field weights and format version.

use tantivy::Term;
use tantivy::schema::{FAST, Field, INDEXED, STORED, Schema, TextOptions};
use tantivy::schema::{IndexRecordOption, TextFieldIndexing};

use crate::{DocumentId, tokenizer};

/// Index format version. Bump it whenever the fields, their contents or the analysis change. An
/// index with a different version is rebuilt.
pub(crate) const INDEX_VERSION: u32 = 16;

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
pub(crate) const CLASSES: usize = 5;
/// The first classes say what an entry is about.
pub(crate) const SUBJECT_CLASSES: usize = 3;
/// With the next one, they are all that its author has written.
pub(crate) const ENTRY_CLASSES: usize = 4;

/// Handles to the schema's fields.
#[derive(Clone, Debug)]
pub(crate) struct Fields {
    /// The [`DocumentId`].
    pub(crate) id: Field,
    pub(crate) fingerprint: Field,
    /// The 32-byte publisher key, for filtering.
    pub(crate) publisher: Field,
    /// Hashes for looking up a document by publisher and slug, or by publisher and title.
    pub(crate) name: Field,
    /// Source text for snippets, one `language\ntext` value per passage.
    pub(crate) passage: Field,
    /// In the order title, other, summary, description, content.
    pub(crate) classes: [TextClass; CLASSES],
    pub(crate) labels: TextClass,
}

impl Fields {
    pub(crate) fn id_term(&self, id: DocumentId) -> Term {
        Term::from_field_u64(self.id, id.0)
    }
}

/// Names of the fast fields.
pub(crate) mod column {
    pub(crate) const ID: &str = "id";
    pub(crate) const FINGERPRINT: &str = "fingerprint";
    pub(crate) const PUBLISHER: &str = "publisher";
}

/// Builds the schema for [`INDEX_VERSION`] and its field handles.
pub(crate) fn schema() -> (Schema, Fields) {
    let mut builder = Schema::builder();
    let words = TextFieldIndexing::default()
        .set_tokenizer(tokenizer::NAME)
        .set_index_option(IndexRecordOption::WithFreqsAndPositions);
    // A list has each word once, and in no order.
    let list = TextFieldIndexing::default()
        .set_tokenizer(tokenizer::LIST_NAME)
        .set_index_option(IndexRecordOption::Basic);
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
        class("content", &list, 0.3, 2000),
    ];
    let labels = class("labels", &stems, 1.0, 24);

    let fields = Fields {
        id: builder.add_u64_field(column::ID, INDEXED | FAST),
        fingerprint: builder.add_u64_field(column::FINGERPRINT, FAST),
        publisher: builder.add_bytes_field(column::PUBLISHER, FAST),
        name: builder.add_u64_field("name", INDEXED),
        passage: builder.add_text_field("passage", STORED),
        classes,
        labels,
    };
    (builder.build(), fields)
}
