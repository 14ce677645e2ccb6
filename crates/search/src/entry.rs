//! Converts a `Document` to a tantivy document.

use std::collections::{BTreeMap, BTreeSet};

use tantivy::TantivyDocument;

use crate::analysis::{self, Language, Word};
use crate::document::{Document, Family, LocalText};
use crate::limits::{FACET_VALUE_BYTES_MAX, SNIPPET_SOURCE_BYTES_MAX};
use crate::names;
use crate::schema::{self, ClassMask, FACET_SEPARATOR, Fields};

/// Name of the facet that every document has.
const KIND: &str = "kind";

pub(crate) fn to_tantivy(document: &Document, fields: &Fields) -> TantivyDocument {
    let mut doc = TantivyDocument::new();
    doc.add_text(fields.key, schema::key(&document.publisher, &document.slug));
    doc.add_bytes(fields.publisher, &document.publisher);
    doc.add_text(fields.slug, &document.slug);
    doc.add_text(fields.reference, &document.reference);
    doc.add_i64(fields.updated, document.updated);
    if let Some(expires) = document.expires {
        doc.add_i64(fields.expires, expires);
    }
    doc.add_u64(fields.adopters, document.adopters_confirmed);
    doc.add_bool(fields.evaluated, document.is_evaluated);
    doc.add_bool(fields.was_in_use, document.has_unconfirmed_use);
    let labels = analysis::words(&document.labels, Language::German);
    doc.add_text(fields.labels, stems(&labels));
    for name in names::document_terms(document) {
        doc.add_text(fields.name, name);
    }
    let Family {
        anchors,
        part_of,
        report_on,
    } = &document.family;
    for (field, values) in [
        (fields.anchor, anchors),
        (fields.part_of, part_of),
        (fields.report_on, report_on),
    ] {
        values.iter().for_each(|value| doc.add_u64(field, *value));
    }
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
    for text in &document.texts {
        add_passages(&mut doc, text, fields);
    }
    add_words(&mut doc, &document.texts, fields);
    doc
}

fn facets(document: &Document) -> BTreeSet<String> {
    let custom = document
        .facets
        .iter()
        .filter(|(name, _)| name.as_str() != KIND && !name.contains(FACET_SEPARATOR));
    let mut facets: BTreeSet<String> = custom
        .flat_map(|(name, values)| values.iter().map(move |value| schema::facet(name, value)))
        .collect();
    facets.insert(schema::facet(KIND, &document.kind));
    facets.retain(|facet| facet.len() <= FACET_VALUE_BYTES_MAX);
    facets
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

/// Indexes the texts. All texts analyzed as the same language share one field value per class, so
/// the field length covers them all.
fn add_words(doc: &mut TantivyDocument, texts: &[LocalText], fields: &Fields) {
    for language in [Language::German, Language::English] {
        let mut vocabulary: BTreeMap<String, ClassMask> = BTreeMap::new();
        let in_language: Vec<&LocalText> = texts
            .iter()
            .filter(|text| Language::from_tag(&text.lang) == language)
            .collect();
        for (index, class) in fields.classes.iter().enumerate() {
            let words: Vec<Word> = in_language
                .iter()
                .flat_map(|text| analysis::words(class_text(text, index), language))
                .collect();
            if !words.is_empty() {
                doc.add_text(class.field(language), stems(&words));
            }
            for word in words {
                vocabulary
                    .entry(word.surface)
                    .or_default()
                    .merge(ClassMask::from_class(index));
            }
        }
        if !vocabulary.is_empty() {
            let repetitions = |mask: ClassMask| {
                if language == Language::German {
                    mask.to_term_freq()
                } else {
                    1
                }
            };
            let words = vocabulary
                .iter()
                .flat_map(|(word, mask)| std::iter::repeat_n(word.as_str(), repetitions(*mask)));
            doc.add_text(
                fields.vocabulary(language),
                words.collect::<Vec<_>>().join(" "),
            );
        }
    }
}

fn stems(words: &[Word]) -> String {
    words
        .iter()
        .map(|word| word.stem.as_str())
        .collect::<Vec<_>>()
        .join(" ")
}

/// Returns the text for the class at `index` in [`Fields::classes`].
fn class_text(text: &LocalText, index: usize) -> &str {
    match index {
        0 => &text.title,
        1 => &text.other,
        2 => &text.summary,
        _ => &text.description,
    }
}
