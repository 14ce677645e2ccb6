//! Converts a `Document` to a tantivy document.

use std::collections::BTreeSet;

use tantivy::TantivyDocument;

use crate::document::{Document, Family, LocalText};
use crate::limits::{FACET_VALUE_BYTES_MAX, SNIPPET_SOURCE_BYTES_MAX};
use crate::schema::{self, FACET_SEPARATOR, Fields};
use crate::{DocumentId, glossary, names};

/// Name of the facet that holds the entry's kind. Every document has it.
const KIND: &str = "kind";

/// Converts `document` to a Tantivy document.
pub(crate) fn to_tantivy(document: &Document, fields: &Fields) -> TantivyDocument {
    let mut doc = TantivyDocument::with_capacity(2048);
    doc.add_u64(
        fields.id,
        DocumentId::new(&document.publisher, &document.slug).0,
    );
    doc.add_u64(fields.fingerprint, document.fingerprint);
    doc.add_bytes(fields.publisher, &document.publisher);
    doc.add_text(fields.slug, &document.slug);
    doc.add_text(fields.reference, &document.reference);
    doc.add_i64(fields.updated, document.updated);
    if let Some(expires) = document.expires {
        doc.add_i64(fields.expires, expires);
    }

    doc.add_u64(fields.adopters, document.adopters_confirmed);
    doc.add_bool(fields.evaluated, document.is_evaluated);
    doc.add_bool(fields.author_counted, document.is_author_counted);
    doc.add_bool(fields.was_in_use, document.has_unconfirmed_use);
    doc.add_bool(fields.unready, document.is_unready);

    for name in names::document_terms(document) {
        doc.add_u64(fields.name, name);
    }
    add_family(&mut doc, &document.family, fields);

    for facet in facets(document) {
        doc.add_text(fields.facet, facet);
    }
    for link in document
        .links
        .iter()
        .filter(|link| link.len() <= FACET_VALUE_BYTES_MAX)
    {
        doc.add_text(fields.link, link);
    }

    doc.add_text(fields.labels.field, &document.labels);
    let translation = glossary::translate(&document.texts);
    for text in document.texts.iter().chain(&translation) {
        add_classes(&mut doc, text, fields);
    }
    for text in &document.texts {
        add_passages(&mut doc, text, fields);
    }
    doc
}

fn facets(document: &Document) -> BTreeSet<String> {
    let custom = document
        .facets
        .iter()
        .filter(|(name, _)| !name.contains(FACET_SEPARATOR));
    let mut facets: BTreeSet<String> = custom
        .flat_map(|(name, values)| values.iter().map(move |value| schema::facet(name, value)))
        .collect();
    facets.insert(schema::facet(KIND, &document.kind));
    facets.retain(|facet| facet.len() <= FACET_VALUE_BYTES_MAX);
    facets
}

fn add_family(doc: &mut TantivyDocument, family: &Family, fields: &Fields) {
    for (field, values) in [
        (fields.anchor, &family.anchors),
        (fields.part_of, &family.part_of),
        (fields.report_on, &family.report_on),
    ] {
        for value in values {
            doc.add_u64(field, *value);
        }
    }
}

/// Adds each class of `text` to its own field.
fn add_classes(doc: &mut TantivyDocument, text: &LocalText, fields: &Fields) {
    let [title, other, summary, description] = &fields.classes;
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
