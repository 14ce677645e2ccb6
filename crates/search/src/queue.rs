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
    /// Reserves a queue slot for a document. Blocks for up to `WAIT_MAX` if the queue is full.
    pub(crate) fn admit(&self, document: TantivyDocument, texts: Texts) -> QueuedDocument {
        let start = Instant::now();
        while Arc::strong_count(&self.0) > QUEUED_MAX && start.elapsed() < WAIT_MAX {
            sleep(POLL_INTERVAL);
        }
        QueuedDocument(Box::new(Contents {
            document,
            texts,
            _slot: Arc::clone(&self.0),
        }))
    }
}

/// The searchable texts of a document. The indexing thread analyzes them.
#[derive(Debug)]
pub(crate) struct Texts {
    pub(crate) texts: Vec<LocalText>,
    pub(crate) labels: String,
}

/// A document that occupies a slot in the [`Queue`] until it is dropped.
///
/// It is boxed because tantivy's channel preallocates space for 40,000 values of this type.
#[derive(Debug)]
pub(crate) struct QueuedDocument(Box<Contents>);

#[derive(Debug)]
struct Contents {
    document: TantivyDocument,
    texts: Texts,
    _slot: Arc<()>,
}

impl QueuedDocument {
    pub(crate) fn texts(&self) -> &Texts {
        &self.0.texts
    }
}

impl Document for QueuedDocument {
    type Value<'a> = <TantivyDocument as Document>::Value<'a>;
    type FieldsValuesIter<'a> = <TantivyDocument as Document>::FieldsValuesIter<'a>;

    fn iter_fields_and_values(&self) -> Self::FieldsValuesIter<'_> {
        self.0.document.iter_fields_and_values()
    }
}
