//! A stream that keeps its turn until the peer has let go of it.
//!
//! A peer serves only two streams for files. If the next transfer opened one as soon as ours is dropped, the
//! peer would still count ours, and answer that it is busy.

use std::ops::{Deref, DerefMut};
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use futures::{AsyncReadExt, AsyncWriteExt};
use kreisnetz_net::streams::SyncStream;
use tokio::runtime::Handle;
use tokio::time::timeout;

use super::lanes::Turn;

/// On a slow link, the peer's end of the stream arrives long after it has let go.
const CLOSING_MAX: Duration = Duration::from_secs(1);

/// Reads and writes like the stream inside.
pub(super) type LeasedStream = Pin<Lease>;

pub(super) struct Lease {
    stream: Option<SyncStream>,
    turn: Arc<Turn>,
}

pub(super) fn lease(stream: SyncStream, turn: Arc<Turn>) -> LeasedStream {
    let stream = Some(stream);
    Pin::new(Lease { stream, turn })
}

impl Deref for Lease {
    type Target = SyncStream;

    fn deref(&self) -> &SyncStream {
        self.stream.as_ref().expect("only `drop` takes the stream")
    }
}

impl DerefMut for Lease {
    fn deref_mut(&mut self) -> &mut SyncStream {
        self.stream.as_mut().expect("only `drop` takes the stream")
    }
}

impl Drop for Lease {
    fn drop(&mut self) {
        let (Some(mut stream), Ok(runtime)) = (self.stream.take(), Handle::try_current()) else {
            return;
        };
        let turn = Arc::clone(&self.turn);
        runtime.spawn(async move {
            let closing = async move {
                stream.close().await?;
                // Until the peer closes or resets its end, it may answer our next stream with BUSY.
                // A response that nobody waits for any more ends the wait early. We send no reset
                // then, because yamux resets only a stream that is dropped without being closed.
                stream.read(&mut [0]).await
            };
            let _ = timeout(CLOSING_MAX, closing).await;
            drop(turn);
        });
    }
}
