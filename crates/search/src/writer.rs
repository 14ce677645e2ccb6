//! Adds and removes documents, and commits the changes.

use std::sync::Arc;
use std::thread::sleep;
use std::time::{Duration, Instant};

use tantivy::directory::error::LockError;
use tantivy::index::{SegmentId, SegmentMeta};
use tantivy::indexer::{IndexWriterOptions, LogMergePolicy};
use tantivy::query::TermSetQuery;
use tantivy::{IndexWriter, TantivyError};

use crate::DocumentId;
use crate::document::Document;
use crate::entry;
use crate::limits::{MERGE_SEGMENTS_MIN, WRITER_BUFFER_BYTES, WRITER_THREADS};
use crate::schema::{self, Fields, INDEX_VERSION};
use crate::searcher::Searcher;
use crate::tokenizer::{self, Caches};

/// Number of failed merges after which a purge is aborted.
const PURGE_FAILURES_MAX: u32 = 16;
/// How long to wait for the directory lock. tantivy releases it by closing the file, so it outlives
/// its writer if another thread is just starting a program (see flock(2)).
const LOCK_TIMEOUT: Duration = Duration::from_secs(2);
const LOCK_POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Error writing to the index. The last commit remains intact on disk.
#[derive(Debug, thiserror::Error)]
pub enum WriteError {
    /// Another writer holds the directory lock.
    #[error("index is locked by another writer")]
    Locked,
    /// An I/O or tantivy error.
    #[error("failed to write the index: {0}")]
    Failed(String),
}

impl From<TantivyError> for WriteError {
    fn from(error: TantivyError) -> Self {
        match error {
            TantivyError::LockFailure(LockError::LockBusy, _) => Self::Locked,
            other => Self::Failed(other.to_string()),
        }
    }
}

/// Exclusive write access to the index.
///
/// Uncommitted changes are discarded on drop.
pub struct Writer {
    inner: IndexWriter,
    fields: Fields,
    searcher: Searcher,
    _caches: Arc<Caches>,
}

impl std::fmt::Debug for Writer {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("Writer").finish_non_exhaustive()
    }
}

impl Writer {
    pub(crate) fn open(index: &tantivy::Index, searcher: Searcher) -> Result<Self, WriteError> {
        let deadline = Instant::now() + LOCK_TIMEOUT;
        let inner = loop {
            match index
                .writer_with_options(options())
                .map_err(WriteError::from)
            {
                Err(WriteError::Locked) if Instant::now() < deadline => sleep(LOCK_POLL_INTERVAL),
                opened => break opened?,
            }
        };
        let mut merge_policy = LogMergePolicy::default();
        merge_policy.set_min_num_segments(MERGE_SEGMENTS_MIN);
        inner.set_merge_policy(Box::new(merge_policy));

        // Remove the files that an interrupted commit left behind. Their names would collide with
        // the files of the next commit.
        inner.garbage_collect_files().wait()?;
        Ok(Self {
            inner,
            fields: schema::schema().1,
            searcher,
            _caches: tokenizer::register(index.tokenizers()),
        })
    }

    /// Adds a document. An earlier one with its id must be removed first.
    ///
    /// Documents queue up in memory, so commit after a few megabytes of text.
    pub fn add(&mut self, document: &Document) -> Result<(), WriteError> {
        self.inner
            .add_document(entry::to_tantivy(document, &self.fields))?;
        Ok(())
    }

    /// Removes the documents with these ids that were added before.
    pub fn remove(&mut self, ids: impl IntoIterator<Item = DocumentId>) -> Result<(), WriteError> {
        let terms = ids.into_iter().map(|id| self.fields.id_term(id));
        self.inner
            .delete_query(Box::new(TermSetQuery::new(terms)))?;
        Ok(())
    }

    /// Atomically persists all changes and makes them visible. `watermark` is the caller's name for
    /// the state that has been indexed.
    ///
    /// Syncing takes a few milliseconds regardless of the number of changes, so commit in batches.
    ///
    /// # Errors
    ///
    /// Returns [`WriteError::Failed`] on failure. The previous commit remains intact.
    pub fn commit(&mut self, watermark: u64) -> Result<(), WriteError> {
        let mut prepared = self.inner.prepare_commit()?;
        prepared.set_payload(&payload(watermark));
        prepared.commit()?;
        self.searcher
            .reload()
            .map_err(|error| WriteError::Failed(error.to_string()))
    }

    /// Commits, then erases the removed documents from disk. Blocks while segments are rewritten.
    ///
    /// # Errors
    ///
    /// Returns [`WriteError::Failed`] on failure.
    pub fn purge(&mut self, watermark: u64) -> Result<(), WriteError> {
        self.commit(watermark)?;
        let mut failures = 0;
        while let Some(segment) = self.segment_with_deletes()? {
            // Fails if a background merge has replaced the segment meanwhile.
            if let Err(error) = self.inner.merge(&[segment]).wait() {
                failures += 1;
                if failures == PURGE_FAILURES_MAX {
                    return Err(error.into());
                }
            }
        }
        self.inner.garbage_collect_files().wait()?;

        self.commit(watermark)
    }

    fn segment_with_deletes(&self) -> tantivy::Result<Option<SegmentId>> {
        let segments = self.inner.index().searchable_segment_metas()?;
        let found = segments.iter().find(|segment| segment.has_deletes());
        Ok(found.map(SegmentMeta::id))
    }

    /// Waits for background merges and closes the writer.
    ///
    /// # Errors
    ///
    /// Returns [`WriteError::Failed`] if a merge failed. This causes no data loss.
    pub fn finish(self) -> Result<(), WriteError> {
        self.inner.wait_merging_threads()?;
        self.searcher
            .reload()
            .map_err(|error| WriteError::Failed(error.to_string()))
    }
}

pub(crate) fn options() -> IndexWriterOptions {
    IndexWriterOptions::builder()
        .num_worker_threads(WRITER_THREADS)
        .memory_budget_per_thread(WRITER_BUFFER_BYTES)
        .num_merge_threads(1)
        .build()
}

const _: fn() = || {
    fn assert_send<T: Send>() {}
    fn assert_shareable<T: Clone + Send + Sync>() {}
    assert_send::<Writer>();
    assert_shareable::<Searcher>();
    assert_shareable::<Arc<Fields>>();
};

/// Marker at the start of the payload that is stored with each index commit.
pub(crate) const PAYLOAD_MARKER: &str = "kreisnetz-search";

/// Returns the metadata string that is stored with each index commit.
pub(crate) fn payload(watermark: u64) -> String {
    format!("{PAYLOAD_MARKER} {INDEX_VERSION} {watermark}")
}
