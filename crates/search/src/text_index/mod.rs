//! The inverted index of the texts, stored as one extra file in each tantivy segment.
//!
//! Tantivy's own indexer does a hash lookup and appends to a linked list for every token of every
//! field. That is dominated by CPU cache misses. Here a word is looked up once, and all posting
//! lists are built by a counting sort when the segment is flushed.
//!
//! Tantivy still commits, checksums and deletes the file, and decides when to merge.

mod builder;
mod file;

use tantivy::termdict::TermMerger;
use tantivy::{
    DocId, PluginMergeContext, PluginWriter, PluginWriterContext, SegmentPlugin, SegmentReader,
};

pub(crate) use file::TextIndex;

use crate::analysis::Language;
use crate::schema::CLASSES;
use builder::Builder;
use file::{EXTENSION, FileWriter};

/// A field of the text index. Each posting has a `u32` value, whose meaning depends on the field.
#[derive(Clone, Copy, Debug)]
pub(crate) enum TextField {
    /// Word stems from one class of text, such as titles. The `usize` is the index of the class.
    /// Each posting stores an encoded [`StemCount`].
    Stems(Language, usize),
    /// Stems of the document's labels. Labels are kept out of `Vocabulary`, so that a search for
    /// *Wald* does not match everything published by the county of Waldeck.
    Labels,
    /// Normalized, unstemmed words, used to find compounds and spelling corrections. The posting
    /// value is a [`ClassMask`](crate::schema::ClassMask).
    Vocabulary(Language),
}

impl TextField {
    /// Returns the first byte of the field's keys in the term dictionary.
    fn prefix(self) -> u8 {
        let (language, offset) = match self {
            Self::Stems(language, class) => (language, class),
            Self::Labels => (Language::German, CLASSES),
            Self::Vocabulary(language) => (language, CLASSES + 1),
        };
        (language as usize * (CLASSES + 2) + offset) as u8
    }

    fn key(self, term: &str) -> Vec<u8> {
        [&[self.prefix()], term.as_bytes()].concat()
    }
}

/// The statistics that BM25 needs to score a stem in one document.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StemCount {
    /// Number of occurrences of the stem in the field. At least 1.
    pub(crate) term_freq: u32,
    /// Number of words in the field, in tantivy's one-byte encoding.
    pub(crate) fieldnorm_id: u8,
}

impl StemCount {
    fn encode(self) -> u32 {
        (self.term_freq - 1) << u8::BITS | u32::from(self.fieldnorm_id)
    }

    pub(crate) fn decode(value: u32) -> Self {
        Self {
            term_freq: (value >> u8::BITS) + 1,
            fieldnorm_id: value as u8,
        }
    }
}

/// Writes and merges the text index files for tantivy.
pub(crate) struct TextPlugin;

impl SegmentPlugin for TextPlugin {
    fn extensions(&self) -> &[&str] {
        &[EXTENSION]
    }

    fn create_writer(&self, _: &PluginWriterContext) -> tantivy::Result<Box<dyn PluginWriter>> {
        Ok(Box::new(Builder::default()))
    }

    /// Merges segments, dropping deleted documents and any terms that occur only in them.
    fn merge(&self, context: PluginMergeContext) -> tantivy::Result<()> {
        let sources = context.readers.iter().map(TextIndex::open);
        let sources = sources.collect::<tantivy::Result<Vec<_>>>()?;
        let new_ids = merged_ids(context.readers);
        let streams = sources.iter().map(|source| source.dictionary.stream());
        let mut terms = TermMerger::new(streams.collect::<Result<_, _>>()?);
        let mut file = FileWriter::create(context.target_segment)?;
        while terms.advance() {
            let postings =
                (terms.current_segment_ords_and_term_infos()).flat_map(|(source, info)| {
                    let new_ids = &new_ids[source];
                    (sources[source].postings_at(&info))
                        .filter_map(|(document, value)| Some((new_ids[document as usize]?, value)))
                });
            file.add_term(terms.key(), postings)?;
        }
        Ok(file.finish()?)
    }
}

/// Maps each segment's document IDs to those in the merged segment, or to `None` if deleted.
///
/// Tantivy concatenates the live documents, because the index has no sort field.
fn merged_ids(segments: &[SegmentReader]) -> Vec<Vec<Option<DocId>>> {
    let mut new_ids = 0..;
    let mut map = |segment: &SegmentReader| {
        (0..segment.max_doc())
            .map(|document| (!segment.is_deleted(document)).then(|| new_ids.next())?)
            .collect()
    };
    segments.iter().map(&mut map).collect()
}
