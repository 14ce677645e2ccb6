//! Read access to the index.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use tantivy::schema::Value;
use tantivy::{IndexReader, ReloadPolicy};

use crate::limits::STORE_CACHE_BLOCKS;
use crate::query::{Query, SearchError, SearchResults, Snippet};
use crate::schema::{Fields, column};
use crate::scoring::Corpus;
use crate::snapshot::Snapshot;
use crate::synonyms::Synonyms;
use crate::{DocumentId, document_filter, matching, snippet};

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
        Ok(Self {
            reader,
            fields,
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
        Ok(self.reader.reload()?)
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
        let snapshot = self.snapshot();
        let admitted = document_filter::admitted(&snapshot, query)?;
        let corpus = Corpus::new(&snapshot, &admitted);
        matching::search(&query.text, &corpus, &self.synonyms)
    }

    /// Returns an excerpt of a document that shows the words of `results`. It is empty if the
    /// document has no text or is not in the index.
    ///
    /// `lang` is the preferred language. The fallbacks are German, then the entry's first language.
    pub fn snippet(
        &self,
        id: DocumentId,
        results: &SearchResults,
        lang: Option<&str>,
    ) -> Result<Snippet, SearchError> {
        let Some(stored) = self.snapshot().stored(id)? else {
            return Ok(Snippet::default());
        };
        let passages: Vec<_> = stored
            .get_all(self.fields.passage)
            .filter_map(|value| value.as_str())
            .collect();
        Ok(snippet::build(&passages, &results.terms, lang))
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

    fn snapshot(&self) -> Snapshot {
        Snapshot {
            searcher: self.reader.searcher(),
            fields: Arc::clone(&self.fields),
        }
    }
}
