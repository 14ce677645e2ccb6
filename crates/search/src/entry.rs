//! Converts a `Document` to a tantivy document.

use tantivy::TantivyDocument;

use crate::document::{Document, LocalText};
use crate::limits::SNIPPET_SOURCE_BYTES_MAX;
use crate::schema::Fields;
use crate::{glossary, names};

/// Converts `document` to a Tantivy document.
pub(crate) fn to_tantivy(document: &Document, fields: &Fields) -> TantivyDocument {
    let mut doc = TantivyDocument::with_capacity(2048);
    doc.add_u64(fields.id, document.id().0);
    doc.add_u64(fields.fingerprint, document.fingerprint);
    doc.add_bytes(fields.publisher, &document.publisher);
    for name in names::document_terms(document) {
        doc.add_u64(fields.name, name);
    }

    doc.add_text(fields.labels.field, &document.labels);
    let [.., content] = &fields.classes;
    doc.add_text(content.field, &document.content);
    let translation = glossary::translate(&document.texts);
    for text in document.texts.iter().chain(&translation) {
        add_classes(&mut doc, text, fields);
    }
    for text in &document.texts {
        add_passages(&mut doc, text, fields);
    }
    doc
}

/// Adds each class of `text` to its own field.
fn add_classes(doc: &mut TantivyDocument, text: &LocalText, fields: &Fields) {
    let [title, other, summary, description, _] = &fields.classes;
    doc.add_text(title.field, &text.title);
    doc.add_text(other.field, &text.other);
    doc.add_text(summary.field, &text.summary);
    doc.add_text(description.field, &text.description);
}

fn add_passages(doc: &mut TantivyDocument, text: &LocalText, fields: &Fields) {
    for passage in [&text.summary, &text.description] {
        let end = passage.floor_char_boundary(SNIPPET_SOURCE_BYTES_MAX);
        if !passage.trim().is_empty() {
            doc.add_text(
                fields.passage,
                format!("{}\n{}", text.lang, &passage[..end]),
            );
        }
    }
}
