//! Splits responses into frames. Shared by the node and the simulator.

use kreisnetz_catalog::{Fingerprint, FrontierItem, Leaf, Since};
use kreisnetz_identity::PublisherId;

use crate::limits::{
    ENTRY_BYTES_PER_FRAME, FRAME_BYTES_MAX, FRONTIER_ITEMS_PER_FRAME, LEAVES_PER_FRAME,
};
use crate::{BatchPart, BatchRead, Response, SmallDelta};

/// Constructors for complete in-memory responses.
pub enum ResponseFrames {}

impl ResponseFrames {
    /// Encodes a frontier as response frames.
    pub fn frontier(items: &[FrontierItem]) -> Vec<Vec<u8>> {
        let parts = items
            .chunks(FRONTIER_ITEMS_PER_FRAME)
            .map(|part| Response::Frontier(part.to_vec()).encode());
        parts.chain([Response::End.encode()]).collect()
    }

    /// Encodes a batch response with as many parts as fit in one frame.
    ///
    /// `read` loads a delta. It must return `None` if the delta exceeds
    /// [`BATCH_CATALOG_BYTES_MAX`](crate::limits::BATCH_CATALOG_BYTES_MAX).
    pub fn batch(
        reads: Vec<BatchRead>,
        mut read: impl FnMut(&PublisherId, Since) -> Option<SmallDelta>,
    ) -> Vec<Vec<u8>> {
        // A long list needs one more byte for its length.
        let mut bytes = Response::Batch(Vec::new()).encode().len() + 1;
        let parts = reads.into_iter().map(|reading| BatchPart {
            inception: reading.inception,
            delta: reading
                .since
                .and_then(|since| read(&reading.publisher, since)),
        });
        let fitting = parts.take_while(|part| {
            bytes += kreisnetz_cbor::encode(part).len();
            bytes <= FRAME_BYTES_MAX
        });
        vec![Response::Batch(fitting.collect()).encode()]
    }

    /// Encodes the first frame that `entries` fill, or *absent* if there are none.
    pub fn entries(mut entries: impl Iterator<Item = Vec<u8>>) -> Vec<Vec<u8>> {
        let mut body = DeltaFrames::entries();
        match entries.find_map(|entry| body.push(entry)) {
            Some(full) => vec![full],
            None if body.pending.is_empty() => Self::absent(),
            None => vec![body.flush()],
        }
    }

    /// Encodes a publisher's inception as a response.
    pub fn identity(inception: &[u8]) -> Vec<Vec<u8>> {
        vec![Response::Inception(inception.to_vec()).encode()]
    }

    /// Encodes the bucket hashes of a frontier as response frames.
    pub fn fingerprints(fingerprints: Vec<Fingerprint>) -> Vec<Vec<u8>> {
        vec![
            Response::Fingerprints(fingerprints).encode(),
            Response::End.encode(),
        ]
    }

    pub fn absent() -> Vec<Vec<u8>> {
        vec![Response::Absent.encode()]
    }

    pub fn busy(millis: u64) -> Vec<Vec<u8>> {
        vec![Response::Busy(millis).encode()]
    }
}

/// Streaming encoder for a delta. Buffers only one frame, however large the catalog.
#[derive(Debug)]
pub struct DeltaFrames {
    pending: Vec<Vec<u8>>,
    bytes: usize,
}

impl DeltaFrames {
    /// Returns the first frames of a delta, which carry the signed head and the leaves. `leaves`
    /// must be sorted by slug.
    pub fn opening(head: &[u8], since: Since, leaves: &[Leaf]) -> Vec<Vec<u8>> {
        let since = since.seq();
        let head = Response::Head {
            head: head.to_vec(),
            since,
        }
        .encode();
        let leaves = leaves
            .chunks(LEAVES_PER_FRAME)
            .map(|part| Response::Leaves(part.to_vec()).encode());
        [head].into_iter().chain(leaves).collect()
    }

    pub const fn entries() -> Self {
        Self {
            pending: Vec::new(),
            bytes: 0,
        }
    }

    /// Buffers an encoded entry. Returns a frame once the buffered entries fill one.
    pub fn push(&mut self, entry: Vec<u8>) -> Option<Vec<u8>> {
        self.bytes += entry.len();
        self.pending.push(entry);
        (self.bytes >= ENTRY_BYTES_PER_FRAME).then(|| self.flush())
    }

    /// Returns the remaining frames, including `End`.
    pub fn finish(mut self) -> Vec<Vec<u8>> {
        let mut frames = Vec::new();
        if !self.pending.is_empty() {
            frames.push(self.flush());
        }
        frames.push(Response::End.encode());
        frames
    }

    fn flush(&mut self) -> Vec<u8> {
        self.bytes = 0;
        Response::Entries(std::mem::take(&mut self.pending)).encode()
    }
}
