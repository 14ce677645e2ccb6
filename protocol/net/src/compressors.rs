//! Limits how many responses are compressed at a time, for all peers and both protocols.
//!
//! A compressor is occupied only while it computes, never while a peer reads. If none is free, the
//! body goes raw, so that no peer can make another one wait.

use std::sync::Arc;
use std::{io, mem};

use kreisnetz_protocol::compression::{Dictionary, may_shrink};
use tokio::sync::Semaphore;
use tokio::task::spawn_blocking;

use super::limits::COMPRESSORS_MAX;

/// The compressors of a node.
#[derive(Debug)]
pub(crate) struct Compressors(Arc<Semaphore>);

impl Compressors {
    pub(crate) fn new() -> Self {
        Self(Arc::new(Semaphore::new(COMPRESSORS_MAX)))
    }

    pub(crate) fn encoder(&self) -> Encoder {
        Encoder {
            compressors: Arc::clone(&self.0),
            dictionary: Dictionary::default(),
        }
    }
}

/// A body as it goes on the line.
#[derive(Debug)]
pub enum Encoded {
    Raw(Vec<u8>),
    Deflated(Vec<u8>),
}

/// Encodes the bodies of one stream. They must all be sent, in the same order.
#[derive(Debug)]
pub struct Encoder {
    compressors: Arc<Semaphore>,
    dictionary: Dictionary,
}

impl Encoder {
    /// Compresses `body` on a blocking thread, if it shrinks and a compressor is free.
    ///
    /// # Errors
    ///
    /// If the thread panics, or the runtime shuts down.
    pub async fn encode(&mut self, body: Vec<u8>) -> io::Result<Encoded> {
        if !may_shrink(&body) {
            return Ok(Encoded::Raw(body));
        }
        let Ok(compressor) = Arc::clone(&self.compressors).try_acquire_owned() else {
            return Ok(Encoded::Raw(body));
        };

        let mut dictionary = mem::take(&mut self.dictionary);
        let compressing = spawn_blocking(move || {
            // The thread holds the permit, because it runs on if the stream is dropped.
            let _compressor = compressor;
            let encoded = match dictionary.deflate(&body) {
                Some(deflated) => Encoded::Deflated(deflated),
                None => Encoded::Raw(body),
            };
            (dictionary, encoded)
        });
        let (dictionary, encoded) = compressing.await?;
        self.dictionary = dictionary;
        Ok(encoded)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn compresses(encoder: &mut Encoder) -> bool {
        let encoded = encoder.encode(b"Landkreis Uelzen".repeat(100)).await;
        matches!(encoded.unwrap(), Encoded::Deflated(_))
    }

    #[tokio::test]
    async fn sends_raw_while_all_compressors_are_busy() {
        let compressors = Compressors::new();
        let mut encoder = compressors.encoder();
        let busy = compressors.0.try_acquire_many(COMPRESSORS_MAX as u32);
        assert!(!compresses(&mut encoder).await);
        drop(busy);
        assert!(compresses(&mut encoder).await);
    }

    #[tokio::test]
    async fn open_streams_occupy_no_compressor() {
        let compressors = Compressors::new();
        let mut open = Vec::new();
        for _ in 0..=COMPRESSORS_MAX {
            let mut encoder = compressors.encoder();
            assert!(compresses(&mut encoder).await);
            open.push(encoder);
        }
    }
}
