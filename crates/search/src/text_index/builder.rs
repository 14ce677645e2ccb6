//! Analyzes texts on tantivy's indexing thread, and inverts them when the segment is flushed.

use std::any::Any;
use std::io;

use tantivy::fieldnorm::FieldNormReader;
use tantivy::indexer::DocIdMapping;
use tantivy::schema::Schema;
use tantivy::schema::document::ErasedDocument;
use tantivy::{DocId, PluginWriter, Segment, TantivyError};

use super::file::FileWriter;
use super::{StemCount, TextField};
use crate::analysis::Language;
use crate::analysis::cache::{WordCache, WordId, WordList};
use crate::document::LocalText;
use crate::queue::{QueuedDocument, Texts};
use crate::schema::{CLASSES, ClassMask};

/// Buffers the words of one segment.
pub(super) struct Builder {
    german: LanguageBuffer,
    english: LanguageBuffer,
    /// The words that occur in labels. This field uses the same word IDs as `german`.
    labels: FieldBuffer,
}

impl Default for Builder {
    fn default() -> Self {
        Self {
            german: LanguageBuffer::new(Language::German),
            english: LanguageBuffer::new(Language::English),
            labels: FieldBuffer::default(),
        }
    }
}

impl PluginWriter for Builder {
    fn add_document(
        &mut self,
        _: DocId,
        document: &dyn ErasedDocument,
        _: &Schema,
    ) -> tantivy::Result<()> {
        let document: &QueuedDocument = (document.as_any().downcast_ref())
            .ok_or_else(|| TantivyError::InternalError("unexpected document type".to_owned()))?;
        let Texts { texts, labels } = document.texts();
        self.german.add_document(texts);
        self.english.add_document(texts);
        (self.labels).add_document([labels.as_str()], &mut self.german.cache);
        Ok(())
    }

    fn serialize(
        self: Box<Self>,
        segment: &Segment,
        _: Option<&DocIdMapping>,
    ) -> tantivy::Result<()> {
        let mut file = FileWriter::create(segment)?;
        self.german.write(Some(&self.labels), &mut file)?;
        self.english.write(None, &mut file)?;
        Ok(file.finish()?)
    }

    fn mem_usage(&self) -> usize {
        self.german.bytes() + self.english.bytes() + self.labels.bytes()
    }

    fn as_any(&self) -> &dyn Any {
        self
    }

    fn as_any_mut(&mut self) -> &mut dyn Any {
        self
    }
}

/// The words of all texts in one language.
struct LanguageBuffer {
    language: Language,
    cache: WordCache,
    classes: [FieldBuffer; CLASSES],
}

impl LanguageBuffer {
    fn new(language: Language) -> Self {
        Self {
            language,
            cache: WordCache::new(language),
            classes: Default::default(),
        }
    }

    fn add_document(&mut self, texts: &[LocalText]) {
        for (class, buffer) in self.classes.iter_mut().enumerate() {
            let texts = (texts.iter())
                .filter(|text| Language::from_tag(&text.lang) == self.language)
                .map(|text| class_text(text, class));
            buffer.add_document(texts, &mut self.cache);
        }
    }

    fn bytes(&self) -> usize {
        self.cache.bytes() + self.classes.iter().map(FieldBuffer::bytes).sum::<usize>()
    }

    /// Writes the fields to `file`, ordered by [`TextField::prefix`].
    fn write(self, labels: Option<&FieldBuffer>, file: &mut FileWriter) -> io::Result<()> {
        let words = self.cache.into_words();
        let stems = SortedTerms::new(&words, WordList::stem);
        for (class, buffer) in self.classes.iter().enumerate() {
            buffer.write_stems(TextField::Stems(self.language, class), &stems, file)?;
        }
        if let Some(labels) = labels {
            labels.write_stems(TextField::Labels, &stems, file)?;
        }
        let surfaces = SortedTerms::new(&words, WordList::surface);
        let field = TextField::Vocabulary(self.language);
        write_vocabulary(field, &self.classes, &surfaces, file)
    }
}

/// Returns the title, other text, summary or description, selected by its `index` in
/// [`crate::schema::Fields::classes`].
fn class_text(text: &LocalText, index: usize) -> &str {
    match index {
        0 => &text.title,
        1 => &text.other,
        2 => &text.summary,
        _ => &text.description,
    }
}

/// The words of one field, for all documents.
#[derive(Default)]
struct FieldBuffer {
    words: Vec<WordId>,
    /// For each document, the offset in `words` at which it ends.
    ends: Vec<usize>,
}

impl FieldBuffer {
    fn add_document<'a>(
        &mut self,
        texts: impl IntoIterator<Item = &'a str>,
        cache: &mut WordCache,
    ) {
        for text in texts {
            cache.analyze(text, &mut self.words);
        }
        self.ends.push(self.words.len());
    }

    fn bytes(&self) -> usize {
        size_of_val(&*self.words) + size_of_val(&*self.ends)
    }

    fn documents(&self) -> impl Iterator<Item = DocId> + Clone {
        0..self.ends.len() as DocId
    }

    fn words_of(&self, document: DocId) -> &[WordId] {
        let (earlier, rest) = self.ends.split_at(document as usize);
        &self.words[earlier.last().copied().unwrap_or(0)..rest[0]]
    }

    fn write_stems(
        &self,
        field: TextField,
        stems: &SortedTerms<'_>,
        file: &mut FileWriter,
    ) -> io::Result<()> {
        let fieldnorm_ids: Vec<u8> = (self.documents())
            .map(|document| FieldNormReader::fieldnorm_to_id(self.words_of(document).len() as u32))
            .collect();
        let occurrences = self.documents().flat_map(|document| {
            let words = self.words_of(document).iter();
            words.map(move |word| (*word, document))
        });
        stems.group(occurrences, |stem, documents| {
            let postings = documents.chunk_by(|a, b| a == b).map(|repeats| {
                let count = StemCount {
                    term_freq: repeats.len() as u32,
                    fieldnorm_id: fieldnorm_ids[repeats[0] as usize],
                };
                (repeats[0], count.encode())
            });
            file.add_term(&field.key(stem), postings)
        })
    }
}

fn write_vocabulary(
    field: TextField,
    classes: &[FieldBuffer; CLASSES],
    surfaces: &SortedTerms<'_>,
    file: &mut FileWriter,
) -> io::Result<()> {
    // Each value has the document ID in its high bits and a class mask in its low bits.
    let occurrences = classes[0].documents().flat_map(|document| {
        classes.iter().enumerate().flat_map(move |(class, buffer)| {
            let value = document << CLASSES | ClassMask::from_class(class).to_bits();
            let words = buffer.words_of(document).iter();
            words.map(move |word| (*word, value))
        })
    });
    surfaces.group(occurrences, |surface, values| {
        let documents = values.chunk_by(|a, b| a >> CLASSES == b >> CLASSES);
        let postings = documents.map(|values| {
            let merged = values.iter().fold(0, |merged, value| merged | value);
            (merged >> CLASSES, ClassMask::from_bits(merged).to_bits())
        });
        file.add_term(&field.key(surface), postings)
    })
}

/// The distinct stems or surface forms of a word list, in ascending order.
struct SortedTerms<'a> {
    terms: Vec<&'a str>,
    /// Maps a word ID to the index of its term in `terms`.
    indices: Vec<u32>,
}

impl<'a> SortedTerms<'a> {
    fn new(words: &'a WordList, term_of: fn(&WordList, WordId) -> &str) -> Self {
        let mut sorted: Vec<_> = words.ids().map(|id| (term_of(words, id), id)).collect();
        sorted.sort_unstable_by_key(|(term, _)| *term);
        let (mut terms, mut indices) = (Vec::new(), vec![0; sorted.len()]);
        for (term, id) in sorted {
            if terms.last() != Some(&term) {
                terms.push(term);
            }
            indices[id.index()] = terms.len() as u32 - 1;
        }
        Self { terms, indices }
    }

    /// Groups values by the term that their word maps to, and calls `visit` once per group. Uses a
    /// stable counting sort.
    fn group(
        &self,
        occurrences: impl Iterator<Item = (WordId, u32)> + Clone,
        mut visit: impl FnMut(&str, &[u32]) -> io::Result<()>,
    ) -> io::Result<()> {
        let index = |word: WordId| self.indices[word.index()] as usize;
        let mut cursors = vec![0_u32; self.terms.len()];
        (occurrences.clone()).for_each(|(word, _)| cursors[index(word)] += 1);
        let mut total = 0;
        for cursor in &mut cursors {
            total += std::mem::replace(cursor, total);
        }
        let mut values = vec![0; total as usize];
        occurrences.for_each(|(word, value)| {
            let cursor = &mut cursors[index(word)];
            values[*cursor as usize] = value;
            *cursor += 1;
        });
        let mut start = 0;
        for (term, end) in self.terms.iter().zip(cursors) {
            if start < end && !term.is_empty() {
                visit(term, &values[start as usize..end as usize])?;
            }
            start = end;
        }
        Ok(())
    }
}
