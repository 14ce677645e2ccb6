//! A point-in-time view of the index, with lazily built caches.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use tantivy::schema::IndexRecordOption;
use tantivy::{DocAddress, SegmentReader, TantivyDocument, Term};

use crate::columns::{self, Row, Table};
use crate::facets::FacetTable;
use crate::families::{self, Member};
use crate::schema::Fields;

/// A shared list of groups of documents.
pub(crate) type Groups<T> = Arc<Vec<Vec<T>>>;

/// The index as of one commit. Documents are numbered consecutively across all segments.
pub(crate) struct Snapshot {
    pub(crate) searcher: tantivy::Searcher,
    pub(crate) fields: Arc<Fields>,
    members: OnceLock<Vec<Member>>,
    /// Cache for the `solutions` method. Each pair is a recent argument and its result.
    solutions: Mutex<Vec<(Groups<u64>, Groups<usize>)>>,
    facet_table: OnceLock<FacetTable>,
    table: OnceLock<Table>,
}

impl Snapshot {
    pub(crate) fn new(searcher: tantivy::Searcher, fields: Arc<Fields>) -> Self {
        Self {
            searcher,
            fields,
            members: OnceLock::new(),
            solutions: Mutex::default(),
            facet_table: OnceLock::new(),
            table: OnceLock::new(),
        }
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
                    for document in block.docs() {
                        visit(first + *document as usize);
                    }
                    block.advance();
                }
            }
            Ok(())
        })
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
}

fn cached<T>(cell: &OnceLock<T>, read: impl FnOnce() -> tantivy::Result<T>) -> tantivy::Result<&T> {
    match cell.get() {
        Some(value) => Ok(value),
        None => read().map(|value| cell.get_or_init(|| value)),
    }
}
