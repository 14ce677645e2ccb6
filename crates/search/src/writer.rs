//! Adds and removes documents, and commits the changes.

use std::collections::HashSet;
use std::hash::BuildHasher;
use std::sync::Arc;
use std::thread::sleep;
use std::time::{Duration, Instant};

use tantivy::directory::error::LockError;
use tantivy::index::{SegmentId, SegmentMeta};
use tantivy::indexer::IndexWriterOptions;
use tantivy::query::AllQuery;
use tantivy::{IndexWriter, TantivyError, Term};

use crate::document::{Document, PublisherKey};
use crate::limits::WRITER_BUFFER_BYTES;
use crate::queue::{Queue, QueuedDocument, Texts};
use crate::schema::{self, Fields, INDEX_VERSION};
use crate::searcher::Searcher;
use crate::{entry, glossary};

/// Suffix of the commit payload while a purge is pending.
const PURGE_MARKER: &str = " purge";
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
    inner: IndexWriter<QueuedDocument>,
    queue: Queue,
    /// Hashes of the keys added since the last commit.
    added: HashSet<u64>,
    fields: Fields,
    searcher: Searcher,
    /// Whether removed documents have yet to be erased from disk. Persisted with each commit.
    needs_purge: bool,
}

impl std::fmt::Debug for Writer {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("Writer").finish_non_exhaustive()
    }
}

impl Writer {
    pub(crate) fn open(
        index: &tantivy::Index,
        searcher: Searcher,
        threads: usize,
    ) -> Result<Self, WriteError> {
        let deadline = Instant::now() + LOCK_TIMEOUT;
        let inner = loop {
            match index
                .writer_with_options(options(threads))
                .map_err(WriteError::from)
            {
                Err(WriteError::Locked) if Instant::now() < deadline => sleep(LOCK_POLL_INTERVAL),
                opened => break opened?,
            }
        };
        // Remove the files that an interrupted commit left behind. Their names would collide with
        // the files of the next commit.
        inner.garbage_collect_files().wait()?;
        // `replace` needs the last commit, which another writer may have made.
        (searcher.reload()).map_err(|error| WriteError::Failed(error.to_string()))?;
        let payload = index.load_metas()?.payload;
        Ok(Self {
            needs_purge: payload.is_some_and(|payload| payload.ends_with(PURGE_MARKER)),
            inner,
            queue: Queue::default(),
            added: HashSet::new(),
            fields: schema::schema().1,
            searcher,
        })
    }

    /// Adds a document, replacing any with the same publisher and slug. Takes effect at
    /// [`Writer::commit`].
    ///
    /// # Errors
    ///
    /// Returns [`WriteError::Failed`] if the indexing thread has stopped. The index must then be
    /// reopened.
    pub fn replace(&mut self, document: &Document) -> Result<(), WriteError> {
        // A pending deletion takes about a kilobyte, so avoid it for new entries.
        let key = self.fields.key_term(&document.publisher, &document.slug);
        if !self.added.insert(self.added.hasher().hash_one(&key)) || self.searcher.may_contain(&key)
        {
            self.inner.delete_term(key);
        }
        let texts = Texts {
            texts: glossary::with_german(&document.texts).into_owned(),
            labels: document.labels.clone(),
        };
        let document = entry::to_tantivy(document, &self.fields);
        self.inner.add_document(self.queue.admit(document, texts))?;
        Ok(())
    }

    /// Removes an entry, if present.
    pub fn remove(&mut self, publisher: &PublisherKey, slug: &str) {
        self.inner
            .delete_term(self.fields.key_term(publisher, slug));
    }

    pub fn remove_publisher(&mut self, publisher: &PublisherKey) {
        self.inner
            .delete_term(Term::from_field_bytes(self.fields.publisher, publisher));
    }

    /// Removes every document. Unless the index was already empty, it is flagged so that the
    /// deleted data is later purged from disk.
    pub fn remove_all(&mut self) -> Result<(), WriteError> {
        self.needs_purge |= self.searcher.num_documents() > 0;
        self.inner.delete_query(Box::new(AllQuery))?;
        Ok(())
    }

    /// Atomically persists all changes and makes them visible. `watermark` records how much of the
    /// store has been indexed.
    ///
    /// Syncing takes a few milliseconds regardless of the number of changes, so commit in batches.
    ///
    /// # Errors
    ///
    /// Returns [`WriteError::Failed`] on failure. The previous commit remains intact.
    pub fn commit(&mut self, watermark: u64) -> Result<(), WriteError> {
        let mut prepared = self.inner.prepare_commit()?;
        let mark = if self.needs_purge { PURGE_MARKER } else { "" };
        prepared.set_payload(&(payload(watermark) + mark));
        prepared.commit()?;
        self.searcher
            .reload()
            .map_err(|error| WriteError::Failed(error.to_string()))?;
        self.added = HashSet::new();
        Ok(())
    }

    /// Requests that removed documents be erased from disk. The next commit persists the request.
    pub fn request_purge(&mut self) {
        self.needs_purge = true;
    }

    /// Whether a purge was requested and has not happened yet.
    pub fn needs_purge(&self) -> bool {
        self.needs_purge
    }

    /// Commits, then erases the removed documents from disk. Blocks while segments are rewritten.
    ///
    /// # Errors
    ///
    /// Returns [`WriteError::Failed`] on failure. A requested purge then remains pending.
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

    /// Waits for background merges and closes the writer. Used for benchmarks and graceful
    /// shutdown.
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

pub(crate) fn options(threads: usize) -> IndexWriterOptions {
    IndexWriterOptions::builder()
        .num_worker_threads(threads)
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
