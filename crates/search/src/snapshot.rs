//! A point-in-time view of the index, with lazily built caches.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use tantivy::index::SegmentId;
use tantivy::schema::IndexRecordOption;
use tantivy::{DocAddress, DocSet, SegmentReader, TERMINATED, TantivyDocument, Term};

use crate::analysis::ending_filter::EndingFilter;
use crate::analysis::{Language, words};
use crate::columns::{self, Row, Table};
use crate::compound_cache::CompoundCache;
use crate::facets::FacetTable;
use crate::families::{self, Member};
use crate::schema::{CLASSES, Fields};
use crate::segment_words::SegmentWords;
use crate::text_index::{TextField, TextIndex};

/// Cache of the words in each index segment. Segments are immutable, so each is read only once.
pub(crate) type WordsBySegment = BTreeMap<SegmentId, Arc<SegmentWords>>;

/// A shared list of groups of documents.
pub(crate) type Groups<T> = Arc<Vec<Vec<T>>>;

/// The index as of one commit. Documents are numbered consecutively across all segments.
pub(crate) struct Snapshot {
    pub(crate) searcher: tantivy::Searcher,
    pub(crate) fields: Arc<Fields>,
    /// The text index of each segment.
    pub(crate) texts: Vec<TextIndex>,
    words: OnceLock<WordsBySegment>,
    /// Quickly rules out unknown words by their ending. Covers all indexed words and the built-in
    /// compound parts.
    endings: OnceLock<EndingFilter>,
    previous_words: WordsBySegment,
    members: OnceLock<Vec<Member>>,
    /// Cache for the `solutions` method. Each pair is a recent argument and its result.
    solutions: Mutex<Vec<(Groups<u64>, Groups<usize>)>>,
    facet_table: OnceLock<FacetTable>,
    table: OnceLock<Table>,
    pub(crate) compound_cache: Mutex<CompoundCache>,
}

impl Snapshot {
    /// Creates a snapshot, reusing the vocabularies already loaded by `previous`.
    pub(crate) fn new(
        searcher: tantivy::Searcher,
        fields: Arc<Fields>,
        previous: Option<&Self>,
    ) -> tantivy::Result<Self> {
        let mut previous_words = previous.map(Self::loaded_words).unwrap_or_default();
        previous_words.retain(|id, _| {
            searcher
                .segment_readers()
                .iter()
                .any(|it| it.segment_id() == *id)
        });
        let texts = searcher.segment_readers().iter().map(TextIndex::open);
        Ok(Self {
            texts: texts.collect::<tantivy::Result<_>>()?,
            searcher,
            fields,
            words: OnceLock::new(),
            endings: OnceLock::new(),
            members: OnceLock::new(),
            solutions: Mutex::default(),
            facet_table: OnceLock::new(),
            table: OnceLock::new(),
            previous_words,
            compound_cache: Mutex::default(),
        })
    }

    /// Returns the vocabulary of each segment, loading it on first use.
    pub(crate) fn words(&self) -> tantivy::Result<&WordsBySegment> {
        if let Some(words) = self.words.get() {
            return Ok(words);
        }
        let mut words = WordsBySegment::new();
        for (segment, texts) in self.searcher.segment_readers().iter().zip(&self.texts) {
            let id = segment.segment_id();
            let read = match self.previous_words.get(&id) {
                Some(known) => known.clone(),
                None => Arc::new(SegmentWords::read(segment, texts)?),
            };
            words.insert(id, read);
        }
        Ok(self.words.get_or_init(|| words))
    }

    pub(crate) fn endings(&self) -> tantivy::Result<&EndingFilter> {
        let words = self.words()?;
        let all = || {
            words
                .values()
                .fold(words::part_endings().clone(), |all, words| {
                    all.union(&words.endings)
                })
        };
        Ok(self.endings.get_or_init(all))
    }

    /// Returns whether `term` occurs in any document that has not been deleted.
    pub(crate) fn is_alive(&self, term: &Term) -> tantivy::Result<bool> {
        for segment in self.searcher.segment_readers() {
            if has_live_document(segment, term)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Counts the live documents that contain `word`. May stop counting at `limit`.
    pub(crate) fn doc_freq(
        &self,
        field: TextField,
        word: &str,
        limit: usize,
    ) -> tantivy::Result<u64> {
        let mut count = 0;
        for (segment, texts) in self.searcher.segment_readers().iter().zip(&self.texts) {
            let postings = texts.postings(field, word)?;
            count += if segment.has_deletes() {
                let live = postings.filter(|(document, _)| !segment.is_deleted(*document));
                live.take(limit).count()
            } else {
                postings.doc_freq as usize
            };
            if count >= limit {
                break;
            }
        }
        Ok(count as u64)
    }

    /// Returns a stem's highest document frequency in any text field. This keeps a common word from
    /// scoring high in a field where it happens to be rare.
    pub(crate) fn frequency(&self, language: Language, stem: &str) -> tantivy::Result<u64> {
        (0..CLASSES).try_fold(0, |max: u64, class| {
            Ok(max.max(self.doc_freq(TextField::Stems(language, class), stem, usize::MAX)?))
        })
    }

    /// Returns the number of documents, deleted ones included.
    pub(crate) fn len(&self) -> usize {
        self.segments()
            .map(|(_, segment)| segment.max_doc() as usize)
            .sum()
    }

    /// Returns the segments, each paired with its first document number.
    pub(crate) fn segments(&self) -> impl Iterator<Item = (usize, &SegmentReader)> {
        self.searcher
            .segment_readers()
            .iter()
            .scan(0, |next, segment| {
                let first = *next;
                *next += segment.max_doc() as usize;
                Some((first, segment))
            })
    }

    /// Calls `visit` for each document that contains `term`, including deleted ones.
    pub(crate) fn for_each_with(
        &self,
        term: &Term,
        mut visit: impl FnMut(usize),
    ) -> tantivy::Result<()> {
        self.segments().try_for_each(|(first, segment)| {
            let index = segment.inverted_index(term.field())?;
            if let Some(mut block) = index.read_block_postings(term, IndexRecordOption::Basic)? {
                while !block.docs().is_empty() {
                    (block.docs().iter()).for_each(|document| visit(first + *document as usize));
                    block.advance();
                }
            }
            Ok(())
        })
    }

    /// Calls `visit` with the document number and value of each posting of `word`. Includes deleted
    /// documents.
    pub(crate) fn for_each_posting(
        &self,
        field: TextField,
        word: &str,
        mut visit: impl FnMut(usize, u32),
    ) -> tantivy::Result<()> {
        for ((first, _), texts) in self.segments().zip(&self.texts) {
            for (document, value) in texts.postings(field, word)? {
                visit(first + document as usize, value);
            }
        }
        Ok(())
    }

    pub(crate) fn stored(&self, document: usize) -> tantivy::Result<TantivyDocument> {
        let starts = (0..).zip(self.segments().map(|(first, _)| first));
        let (segment, first) = starts
            .take_while(|(_, first)| *first <= document)
            .last()
            .unwrap_or_default();
        self.searcher
            .doc(DocAddress::new(segment, (document - first) as u32))
    }

    pub(crate) fn members(&self) -> tantivy::Result<&[Member]> {
        cached(&self.members, || {
            families::members(self.segments().collect::<Vec<_>>().as_slice())
        })
        .map(Vec::as_slice)
    }

    /// Replaces the anchors (see [`crate::Family`]) in `groups` with document numbers.
    ///
    /// The last two results are cached, because the staff pages and the public page use different
    /// groups.
    pub(crate) fn solutions(&self, groups: &Groups<u64>) -> tantivy::Result<Groups<usize>> {
        if groups.is_empty() {
            return Ok(Arc::default());
        }
        let mut cache = self
            .solutions
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        if let Some((_, known)) = cache.iter().find(|(key, _)| Arc::ptr_eq(key, groups)) {
            return Ok(Arc::clone(known));
        }
        let segments: Vec<_> = self.segments().collect();
        let documents = Arc::new(families::solutions(&segments, groups)?);
        cache.truncate(1);
        cache.insert(0, (Arc::clone(groups), Arc::clone(&documents)));
        Ok(documents)
    }

    pub(crate) fn facet_table(&self) -> tantivy::Result<&FacetTable> {
        cached(&self.facet_table, || {
            FacetTable::read(self.searcher.segment_readers())
        })
    }

    pub(crate) fn rows(&self) -> tantivy::Result<&[Row]> {
        Ok(&self.table()?.rows)
    }

    pub(crate) fn table(&self) -> tantivy::Result<&Table> {
        cached(&self.table, || {
            columns::read(self.searcher.segment_readers())
        })
    }

    fn loaded_words(&self) -> WordsBySegment {
        self.words.get().unwrap_or(&self.previous_words).clone()
    }
}

fn cached<T>(cell: &OnceLock<T>, read: impl FnOnce() -> tantivy::Result<T>) -> tantivy::Result<&T> {
    match cell.get() {
        Some(value) => Ok(value),
        None => read().map(|value| cell.get_or_init(|| value)),
    }
}

fn has_live_document(segment: &SegmentReader, term: &Term) -> tantivy::Result<bool> {
    let index = segment.inverted_index(term.field())?;
    let Some(mut postings) = index.read_postings(term, IndexRecordOption::Basic)? else {
        return Ok(false);
    };
    while postings.doc() != TERMINATED && segment.is_deleted(postings.doc()) {
        postings.advance();
    }
    Ok(postings.doc() != TERMINATED)
}
