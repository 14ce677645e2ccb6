//! Converts a `Document` to a tantivy document.

use std::collections::BTreeSet;

use tantivy::TantivyDocument;

use crate::analysis::Language;
use crate::analysis::cache::{WordCache, WordId};
use crate::document::{Document, Family, LocalText};
use crate::glossary;
use crate::limits::{FACET_VALUE_BYTES_MAX, SNIPPET_SOURCE_BYTES_MAX};
use crate::names;
use crate::schema::{self, ClassMask, FACET_SEPARATOR, Fields};

/// Name of the facet that every document has.
const KIND: &str = "kind";

/// Analysis results that are reused across documents.
#[derive(Debug)]
pub(crate) struct WordCaches {
    german: WordCache,
    english: WordCache,
}

impl Default for WordCaches {
    fn default() -> Self {
        Self {
            german: WordCache::new(Language::German),
            english: WordCache::new(Language::English),
        }
    }
}

pub(crate) fn to_tantivy(
    document: &Document,
    fields: &Fields,
    caches: &mut WordCaches,
) -> TantivyDocument {
    let mut doc = TantivyDocument::with_capacity(4096);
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
    doc.add_bool(fields.author_counted, document.is_author_counted);
    doc.add_bool(fields.was_in_use, document.has_unconfirmed_use);
    let mut labels = Vec::new();
    caches.german.analyze(&document.labels, &mut labels);
    doc.add_text(fields.labels, stems(&labels, &caches.german));
    for name in names::document_terms(document) {
        doc.add_u64(fields.name, name);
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
    add_words(
        &mut doc,
        &glossary::with_german(&document.texts),
        fields,
        caches,
    );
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

/// Analyzes `texts` and adds their words to `doc`.
fn add_words(
    doc: &mut TantivyDocument,
    texts: &[LocalText],
    fields: &Fields,
    caches: &mut WordCaches,
) {
    for (language, cache) in [
        (Language::German, &mut caches.german),
        (Language::English, &mut caches.english),
    ] {
        let (mut words, mut occurrences) = (Vec::new(), Vec::new());
        for (index, class) in fields.classes.iter().enumerate() {
            for text in texts {
                if Language::from_tag(&text.lang) == language {
                    cache.analyze(class_text(text, index), &mut words);
                }
            }
            if !words.is_empty() {
                doc.add_text(class.field(language), stems(&words, cache));
            }
            occurrences.extend(words.drain(..).map(|id| (id, ClassMask::from_class(index))));
        }
        if !occurrences.is_empty() {
            let vocabulary = vocabulary(&mut occurrences, language, cache);
            doc.add_text(fields.vocabulary(language), vocabulary);
        }
        cache.trim();
    }
}

/// Builds a document's vocabulary field. A German word's repeat count encodes its `ClassMask`.
fn vocabulary(
    occurrences: &mut [(WordId, ClassMask)],
    language: Language,
    cache: &WordCache,
) -> String {
    occurrences.sort_unstable_by_key(|(id, _)| *id);
    let mut text = String::with_capacity(occurrences.len() * 16);
    for word in occurrences.chunk_by(|one, other| one.0 == other.0) {
        let mut mask = ClassMask::default();
        word.iter().for_each(|(_, class)| mask.merge(*class));
        let repetitions = match language {
            Language::German => mask.to_term_freq(),
            Language::English => 1,
        };
        for _ in 0..repetitions {
            text.extend([cache.surface(word[0].0), " "]);
        }
    }
    text
}

fn stems(words: &[WordId], cache: &WordCache) -> String {
    let mut text = String::with_capacity(words.len() * 10);
    text.extend(words.iter().flat_map(|id| [cache.stem(*id), " "]));
    text
}

/// Returns the title, keywords, summary or description, selected by `index`.
fn class_text(text: &LocalText, index: usize) -> &str {
    match index {
        0 => &text.title,
        1 => &text.other,
        2 => &text.summary,
        _ => &text.description,
    }
}
