//! Read access to the index.

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, PoisonError, RwLock};

use tantivy::schema::{IndexRecordOption, Value};
use tantivy::{
    DocAddress, DocId, DocSet, IndexReader, ReloadPolicy, SegmentReader, TERMINATED,
    TantivyDocument, Term,
};

use crate::DocumentId;
use crate::document::PublisherKey;
use crate::limits::{FILTER_VALUES_MAX, OFFSET_MAX, STORE_CACHE_BLOCKS};
use crate::query::{Query, SearchError, SearchResults};
use crate::schema::{Fields, column};
use crate::search;
use crate::snapshot::Snapshot;
use crate::synonyms::Synonyms;

/// The documents in an index.
#[derive(Debug, Default)]
pub struct Contents {
    /// The [fingerprint](crate::Document::fingerprint) of each searchable document.
    pub fingerprints: HashMap<DocumentId, u64>,
    /// The documents whose words are in the files, including removed ones that have not been purged.
    pub on_disk: HashSet<DocumentId>,
    /// Whether the files hold a removed document, or an earlier version of one.
    pub has_removed: bool,
}

/// A handle for searching the last commit. Clones are cheap and share state.
///
/// Searches block the calling thread, typically for milliseconds.
#[derive(Clone)]
pub struct Searcher {
    reader: IndexReader,
    fields: Arc<Fields>,
    current: Arc<RwLock<Arc<Snapshot>>>,
    synonyms: Arc<Synonyms>,
}

impl std::fmt::Debug for Searcher {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("Searcher").finish_non_exhaustive()
    }
}

impl Searcher {
    pub(crate) fn open(index: &tantivy::Index, fields: Arc<Fields>) -> tantivy::Result<Self> {
        let builder = index.reader_builder().reload_policy(ReloadPolicy::Manual);
        let reader: IndexReader = builder
            .doc_store_cache_num_blocks(STORE_CACHE_BLOCKS)
            .try_into()?;
        let snapshot = Snapshot::new(reader.searcher(), Arc::clone(&fields));
        Ok(Self {
            reader,
            fields,
            current: Arc::new(RwLock::new(Arc::new(snapshot))),
            synonyms: Arc::new(Synonyms::built_in()),
        })
    }

    /// Replaces the synonym list, which defaults to the built-in one.
    pub fn with_synonyms(self, synonyms: Synonyms) -> Self {
        Self {
            synonyms: Arc::new(synonyms),
            ..self
        }
    }

    /// Switches to the latest commit. A writer in the same process does this automatically.
    ///
    /// # Errors
    ///
    /// Returns [`SearchError::Unreadable`] on failure, and keeps the previous snapshot.
    pub fn reload(&self) -> Result<(), SearchError> {
        self.reader.reload()?;
        let mut current = self.current.write().unwrap_or_else(PoisonError::into_inner);
        *current = Arc::new(Snapshot::new(
            self.reader.searcher(),
            Arc::clone(&self.fields),
        ));
        Ok(())
    }

    /// Returns the number of documents, including those of non-admitted publishers.
    pub fn num_documents(&self) -> u64 {
        self.snapshot().searcher.num_docs()
    }

    /// Executes a query.
    ///
    /// # Errors
    ///
    /// See [`SearchError`]. All variants except `Unreadable` indicate an invalid query.
    pub fn search(&self, query: &Query) -> Result<SearchResults, SearchError> {
        validate_query(query)?;
        search::execute(&self.snapshot(), &self.synonyms, query)
    }

    /// Returns the publisher and slug of up to `limit` entries that have `link`, in any order.
    ///
    /// `is_admitted` filters by publisher.
    pub fn linked(
        &self,
        link: &str,
        limit: usize,
        mut is_admitted: impl FnMut(&PublisherKey) -> bool,
    ) -> Result<Vec<(PublisherKey, String)>, SearchError> {
        let snapshot = self.snapshot();
        let term = Term::from_field_text(self.fields.link, link);

        let mut found = Vec::new();
        for (number, segment) in (0..).zip(snapshot.searcher.segment_readers()) {
            let Some(postings) = segment
                .inverted_index(self.fields.link)?
                .read_postings(&term, IndexRecordOption::Basic)?
            else {
                continue;
            };
            let Some(publishers) = segment.fast_fields().bytes(column::PUBLISHER)? else {
                continue;
            };

            let mut key = Vec::new();
            for document in live_documents(segment, postings) {
                if found.len() == limit {
                    break;
                }
                let Some(ordinal) = publishers.ords().first(document) else {
                    continue;
                };

                publishers.ord_to_bytes(ordinal, &mut key)?;
                if let Ok(publisher) = PublisherKey::try_from(key.as_slice())
                    && is_admitted(&publisher)
                {
                    let slug = stored_slug(&snapshot, DocAddress::new(number, document))?;
                    found.push((publisher, slug));
                }
            }
        }
        Ok(found)
    }

    /// Lists the documents of the last commit, so that the caller can find what is out of date.
    pub fn contents(&self) -> Result<Contents, SearchError> {
        let mut contents = Contents::default();
        for segment in self.snapshot().searcher.segment_readers() {
            contents.has_removed |= segment.has_deletes();
            let ids = segment.fast_fields().u64(column::ID)?;
            let fingerprints = segment.fast_fields().u64(column::FINGERPRINT)?;
            for document in 0..segment.max_doc() {
                let id = DocumentId(ids.first(document).unwrap_or_default());
                contents.on_disk.insert(id);
                if !segment.is_deleted(document) {
                    contents
                        .fingerprints
                        .insert(id, fingerprints.first(document).unwrap_or_default());
                }
            }
        }
        Ok(contents)
    }

    fn snapshot(&self) -> Arc<Snapshot> {
        self.current
            .read()
            .unwrap_or_else(PoisonError::into_inner)
            .clone()
    }
}

/// Iterates over the documents in `postings` that are not deleted.
fn live_documents(
    segment: &SegmentReader,
    mut postings: impl DocSet,
) -> impl Iterator<Item = DocId> {
    let documents = std::iter::from_fn(move || {
        let document = postings.doc();
        if document == TERMINATED {
            return None;
        }
        postings.advance();
        Some(document)
    });
    documents.filter(move |document| !segment.is_deleted(*document))
}

fn stored_slug(snapshot: &Snapshot, address: DocAddress) -> tantivy::Result<String> {
    let stored: TantivyDocument = snapshot.searcher.doc(address)?;
    let slug = stored
        .get_first(snapshot.fields.slug)
        .and_then(|value| value.as_str());
    Ok(slug.unwrap_or_default().to_owned())
}

fn validate_query(query: &Query) -> Result<(), SearchError> {
    let values = query.filters.values().map(Vec::len).sum();
    if values > FILTER_VALUES_MAX {
        return Err(SearchError::TooManyFilters { values });
    }
    if query.offset > OFFSET_MAX {
        return Err(SearchError::OffsetTooLarge {
            offset: query.offset,
        });
    }
    Ok(())
}
