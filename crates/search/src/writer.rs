//! Adds and removes documents, and commits the changes.

use std::sync::Arc;

use tantivy::directory::error::LockError;
use tantivy::index::{SegmentId, SegmentMeta};
use tantivy::indexer::IndexWriterOptions;
use tantivy::query::AllQuery;
use tantivy::{IndexWriter, TantivyDocument, TantivyError, Term};

use crate::document::{Document, PublisherKey};
use crate::entry;
use crate::limits::WRITER_BYTES;
use crate::schema::{self, Fields, INDEX_VERSION};
use crate::searcher::Searcher;

/// Ends the payload of a commit while a purge is due.
const PURGE_MARK: &str = " purge";
/// Failed merges after which a purge gives up.
const PURGE_FAILURES_MAX: u32 = 16;

/// Why something could not be written; the index on disk is still that of the last commit.
#[derive(Debug, thiserror::Error)]
pub enum WriteError {
    /// Another writer has the directory.
    #[error("another writer has this index open")]
    Locked,
    /// The disk or the library refused.
    #[error("the index cannot be written: {0}")]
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

/// Changes the index; belongs to one thread.
///
/// One indexing thread and one merging thread of tantivy's stand behind it. What was not committed
/// is gone when it is dropped.
pub struct Writer {
    inner: IndexWriter<TantivyDocument>,
    fields: Fields,
    searcher: Searcher,
    /// Stored with each commit, so that a restart does not forget it.
    needs_purge: bool,
}

impl std::fmt::Debug for Writer {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("Writer").finish_non_exhaustive()
    }
}

impl Writer {
    pub(crate) fn open(index: &tantivy::Index, searcher: Searcher) -> Result<Self, WriteError> {
        let inner = index.writer_with_options(options())?;
        // A process that was killed within a commit leaves files whose names the next commit would
        // choose again, and find taken.
        inner.garbage_collect_files().wait()?;
        let payload = index.load_metas()?.payload;
        Ok(Self {
            needs_purge: payload.is_some_and(|payload| payload.ends_with(PURGE_MARK)),
            inner,
            fields: schema::schema().1,
            searcher,
        })
    }

    /// Puts a document into the index in place of the one with its publisher and slug; visible
    /// after [`Writer::commit`].
    ///
    /// # Errors
    ///
    /// [`WriteError::Failed`] when the indexing thread has stopped; open the index anew.
    pub fn replace(&mut self, document: &Document) -> Result<(), WriteError> {
        self.remove(&document.publisher, &document.slug);
        self.inner
            .add_document(entry::stored(document, &self.fields))?;
        Ok(())
    }

    /// Takes one entry out of the index; an unknown one is no error.
    pub fn remove(&mut self, publisher: &PublisherKey, slug: &str) {
        self.inner
            .delete_term(self.fields.key_term(publisher, slug));
    }

    /// Takes all entries of a publisher out of the index.
    pub fn remove_publisher(&mut self, publisher: &PublisherKey) {
        self.inner
            .delete_term(Term::from_field_bytes(self.fields.publisher, publisher));
    }

    /// Removes every document, and requests a purge if there was any.
    ///
    /// # Errors
    ///
    /// [`WriteError::Failed`].
    pub fn remove_all(&mut self) -> Result<(), WriteError> {
        self.needs_purge |= self.searcher.documents() > 0;
        self.inner.delete_query(Box::new(AllQuery))?;
        Ok(())
    }

    /// Makes all changes durable and visible at once, with a number that says how far the index
    /// follows the store.
    ///
    /// Costs some milliseconds for syncing, whatever the number of changes: commit in batches.
    ///
    /// # Errors
    ///
    /// [`WriteError::Failed`]; the last commit stays as it was.
    pub fn commit(&mut self, watermark: u64) -> Result<(), WriteError> {
        let mut prepared = self.inner.prepare_commit()?;
        let mark = if self.needs_purge { PURGE_MARK } else { "" };
        prepared.set_payload(&(payload(watermark) + mark));
        prepared.commit()?;
        self.searcher
            .reload()
            .map_err(|error| WriteError::Failed(error.to_string()))
    }

    /// Records with the next commit that a removed document must also leave the disk.
    pub fn request_purge(&mut self) {
        self.needs_purge = true;
    }

    /// Whether a purge was requested and has not happened yet.
    pub fn needs_purge(&self) -> bool {
        self.needs_purge
    }

    /// Commits, and rewrites the segments that have removed documents: until then their words and
    /// passages stay in the files. Blocks, for about as long as copying these segments takes.
    ///
    /// # Errors
    ///
    /// [`WriteError::Failed`]; a requested purge is still due afterwards.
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
        self.needs_purge = false;
        self.commit(watermark)
    }

    fn segment_with_deletes(&self) -> tantivy::Result<Option<SegmentId>> {
        let segments = self.inner.index().searchable_segment_metas()?;
        let found = segments.iter().find(|segment| segment.has_deletes());
        Ok(found.map(SegmentMeta::id))
    }

    /// Waits until merging of segments has ended and closes the writer; for measurements and
    /// orderly ends.
    ///
    /// # Errors
    ///
    /// [`WriteError::Failed`] if a merge failed; nothing is lost by that.
    pub fn finish(self) -> Result<(), WriteError> {
        self.inner.wait_merging_threads()?;
        self.searcher
            .reload()
            .map_err(|error| WriteError::Failed(error.to_string()))
    }
}

/// Few threads and little memory: hundreds of nodes may share a machine.
pub(crate) fn options() -> IndexWriterOptions {
    IndexWriterOptions::builder()
        .num_worker_threads(1)
        .memory_budget_per_thread(WRITER_BYTES)
        .num_merge_threads(1)
        .build()
}

const _: fn() = || {
    fn is_send<T: Send>() {}
    fn is_shared<T: Clone + Send + Sync>() {}
    is_send::<Writer>();
    is_shared::<Searcher>();
    is_shared::<Arc<Fields>>();
};

/// Begins the text that a commit carries; the version and the watermark follow.
pub(crate) const MARK: &str = "kreisnetz-search";

/// Returns what a commit carries: who wrote it, in which version, and how far it got.
pub(crate) fn payload(watermark: u64) -> String {
    format!("{MARK} {INDEX_VERSION} {watermark}")
}
