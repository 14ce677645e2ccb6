//! Serializes triples as they are added, skipping duplicates.

use std::collections::HashSet;
use std::io;

use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::language::LangMap;
use kreisnetz_identity::Digest;
use oxrdf::{Literal, NamedNode, Triple};

use super::names::{dct, rdf, skos, xsd};
use super::write::Writer;
use super::{ExportError, Format};

pub(super) struct Graph {
    /// The writer, or its first error. Triples added after an error are dropped.
    writer: io::Result<Writer>,
    /// Digests of the triples written so far.
    seen: HashSet<Digest>,
}

impl Graph {
    /// Creates a graph whose serialization may have up to `limit` bytes.
    pub(super) fn new(format: Format, limit: usize) -> Self {
        Self {
            writer: Writer::new(format, limit),
            seen: HashSet::new(),
        }
    }

    pub(super) fn finish(self) -> Result<Vec<u8>, ExportError> {
        let written = self.writer.and_then(Writer::finish);
        written.map_err(|error| match error.kind() {
            io::ErrorKind::FileTooLarge => ExportError::TooLarge,
            _ => ExportError::Serialize(error),
        })
    }

    /// Adds an `rdf:type` triple.
    pub(super) fn add_type(&mut self, subject: &str, class: &str) {
        self.link(subject, rdf::TYPE, class);
    }

    /// Adds a SKOS concept and its label. SHACL validation requires every referenced concept to be
    /// declared in the same graph.
    pub(super) fn concept(&mut self, iri: &str, label: &str, language: &str) {
        self.add_type(iri, skos::CONCEPT);
        self.lang_text(iri, skos::PREF_LABEL, label, language);
    }

    /// Adds a triple whose object is an IRI. Invalid IRIs are skipped, because entries allow some
    /// URLs that RFC 3987 forbids.
    pub(super) fn link(&mut self, subject: &str, predicate: &str, object: &str) {
        if let Ok(object) = NamedNode::new(object) {
            self.add(subject, predicate, object.into());
        }
    }

    /// Adds a literal without a language tag.
    pub(super) fn text(&mut self, subject: &str, predicate: &str, text: &str) {
        self.add(subject, predicate, Literal::new_simple_literal(text).into());
    }

    /// Adds a language-tagged literal.
    pub(super) fn lang_text(&mut self, subject: &str, predicate: &str, text: &str, language: &str) {
        if let Ok(literal) = Literal::new_language_tagged_literal(text, language) {
            self.add(subject, predicate, literal.into());
        }
    }

    /// Adds the entry's title, with a suffix if the entry is recalled.
    pub(super) fn title(&mut self, subject: &str, entry: &Entry, is_recalled: bool) {
        let Some(title) = entry.title() else {
            return;
        };
        for (language, text) in title.iter() {
            let mark = match (is_recalled, language) {
                (false, _) => "",
                (true, "de") => " (zurückgerufen)",
                (true, _) => " (recalled)",
            };
            self.lang_text(subject, dct::TITLE, &format!("{text}{mark}"), language);
        }
    }

    /// Adds one literal per language.
    pub(super) fn lang_map(&mut self, subject: &str, predicate: &str, text: LangMap<'_>) {
        for (language, translation) in text.iter() {
            self.lang_text(subject, predicate, translation, language);
        }
    }

    /// Adds a literal with an XML Schema datatype.
    pub(super) fn typed(&mut self, subject: &str, predicate: &str, value: &str, datatype: &str) {
        if let Ok(datatype) = NamedNode::new(datatype) {
            self.add(
                subject,
                predicate,
                Literal::new_typed_literal(value, datatype).into(),
            );
        }
    }

    /// Adds an `xsd:date` literal.
    pub(super) fn date(&mut self, subject: &str, predicate: &str, date: Option<jiff::civil::Date>) {
        if let Some(date) = date {
            self.typed(subject, predicate, &date.to_string(), xsd::DATE);
        }
    }

    fn add(&mut self, subject: &str, predicate: &str, object: oxrdf::Term) {
        let Ok(writer) = &mut self.writer else {
            return;
        };
        let (Ok(subject), Ok(predicate)) = (NamedNode::new(subject), NamedNode::new(predicate))
        else {
            return;
        };

        let triple = Triple::new(subject, predicate, object);
        let digest = Digest::of(triple.to_string().as_bytes());
        if self.seen.insert(digest)
            && let Err(error) = writer.write(triple.as_ref())
        {
            self.writer = Err(error);
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn output_is_limited() {
        for format in Format::ALL {
            let write = |limit, titles: &[&str]| {
                let mut graph = Graph::new(format, limit);
                for title in titles {
                    graph.text("urn:x:entry", dct::TITLE, title);
                }
                graph.finish()
            };
            let one = write(usize::MAX, &["a"]).unwrap();
            assert_eq!(write(one.len(), &["a", "a"]).unwrap(), one);
            for limit in [0, one.len()] {
                let result = write(limit, &["a", "b"]);
                assert!(matches!(result, Err(ExportError::TooLarge)), "{format:?}");
            }
        }
    }
}
