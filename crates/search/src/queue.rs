//! Backpressure for the indexing thread. Tantivy queues up to 10,000 documents, which would take
//! more memory than the index buffer.

use std::sync::Arc;
use std::thread::sleep;
use std::time::{Duration, Instant};

use tantivy::{Document, TantivyDocument};

use crate::document::LocalText;

/// Maximum number of queued documents.
const QUEUED_MAX: usize = 1_024;
const POLL_INTERVAL: Duration = Duration::from_millis(5);
/// Maximum time to wait for space in the queue. Without a limit, a failed indexing thread would
/// block the writer forever.
const WAIT_MAX: Duration = Duration::from_secs(2);

/// Counts the documents that tantivy has not yet processed.
#[derive(Debug, Default)]
pub(crate) struct Queue(Arc<()>);

impl Queue {
    /// Blocks while the queue is full.
    pub(crate) fn admit(&self, document: TantivyDocument, texts: Texts) -> QueuedDocument {
        let start = Instant::now();
        while Arc::strong_count(&self.0) > QUEUED_MAX && start.elapsed() < WAIT_MAX {
            sleep(POLL_INTERVAL);
        }
        QueuedDocument {
            document,
            texts,
            _slot: Arc::clone(&self.0),
        }
    }
}

/// The searchable texts of a document. The indexing thread analyzes them.
#[derive(Debug)]
pub(crate) struct Texts {
    pub(crate) texts: Vec<LocalText>,
    pub(crate) labels: String,
}

/// A document that occupies a slot in the [`Queue`] until it is dropped.
#[derive(Debug)]
pub(crate) struct QueuedDocument {
    document: TantivyDocument,
    pub(crate) texts: Texts,
    _slot: Arc<()>,
}

impl Document for QueuedDocument {
    type Value<'a> = <TantivyDocument as Document>::Value<'a>;
    type FieldsValuesIter<'a> = <TantivyDocument as Document>::FieldsValuesIter<'a>;

    fn iter_fields_and_values(&self) -> Self::FieldsValuesIter<'_> {
        self.document.iter_fields_and_values()
    }
}
