//! A point-in-time view of the index.

use std::collections::HashMap;
use std::sync::Arc;

use tantivy::collector::DocSetCollector;
use tantivy::query::TermQuery;
use tantivy::schema::IndexRecordOption;
use tantivy::{SegmentReader, TantivyDocument, Term};

use crate::DocumentId;
use crate::schema::{Fields, column};

/// The index as of one commit. Documents are numbered consecutively across all segments.
pub(crate) struct Snapshot {
    pub(crate) searcher: tantivy::Searcher,
    pub(crate) fields: Arc<Fields>,
}

impl Snapshot {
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

    /// Converts values that are indexed by document number to a map by id.
    pub(crate) fn by_id<T: Copy>(
        &self,
        values: &[Option<T>],
    ) -> tantivy::Result<HashMap<DocumentId, T>> {
        let mut by_id = HashMap::with_capacity(values.iter().flatten().count());
        for (first, segment) in self.segments() {
            let ids = segment.fast_fields().u64(column::ID)?;
            for (document, value) in (0..segment.max_doc()).zip(&values[first..]) {
                if let Some(value) = value
                    && let Some(id) = ids.first(document)
                {
                    by_id.insert(DocumentId(id), *value);
                }
            }
        }
        Ok(by_id)
    }

    /// Returns the stored fields of a document, unless it has been removed.
    pub(crate) fn stored(&self, id: DocumentId) -> tantivy::Result<Option<TantivyDocument>> {
        let query = TermQuery::new(self.fields.id_term(id), IndexRecordOption::Basic);
        let found = self.searcher.search(&query, &DocSetCollector)?;
        let address = found.into_iter().next();
        address.map(|at| self.searcher.doc(at)).transpose()
    }
}
