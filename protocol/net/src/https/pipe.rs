//! A byte stream between two tasks that holds memory only while it holds data.
//!
//! tokio's `duplex` keeps its buffer for good, which adds up on a node with hundreds of sessions.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use futures::TryStreamExt;
use futures::channel::mpsc;
use futures::stream::IntoAsyncRead;
use tokio::io::AsyncWrite;
use tokio_util::compat::{Compat, FuturesAsyncReadCompatExt};

use super::PIPE_BYTES;

/// Maximum number of writes that wait for the reader.
const CHUNKS_MAX: usize = 4;
const CHUNK_BYTES_MAX: usize = PIPE_BYTES / CHUNKS_MAX;

type Chunk = io::Result<Vec<u8>>;

/// Reaches the end of the stream once the writer is shut down or dropped.
pub(super) type PipeReader = Compat<IntoAsyncRead<mpsc::Receiver<Chunk>>>;

/// Fails with `BrokenPipe` once the reader is dropped.
#[derive(Debug)]
pub(super) struct PipeWriter(mpsc::Sender<Chunk>);

/// Creates a pipe that queues four writes, of up to [`PIPE_BYTES`] together. The reader holds one more.
pub(super) fn pipe() -> (PipeWriter, PipeReader) {
    // The channel adds one place for its sender.
    let (sender, receiver) = mpsc::channel(CHUNKS_MAX - 1);
    (PipeWriter(sender), receiver.into_async_read().compat())
}

impl AsyncWrite for PipeWriter {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let broken = |_| io::Error::from(io::ErrorKind::BrokenPipe);
        ready!(self.0.poll_ready(context)).map_err(broken)?;

        let chunk = &bytes[..bytes.len().min(CHUNK_BYTES_MAX)];
        self.0.start_send(Ok(chunk.to_vec())).map_err(broken)?;
        Poll::Ready(Ok(chunk.len()))
    }

    fn poll_flush(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.0.close_channel();
        Poll::Ready(Ok(()))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use futures::FutureExt;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    use super::*;

    #[tokio::test]
    async fn full_pipe_blocks_the_writer_and_loses_nothing() {
        let (mut writer, mut reader) = pipe();
        let bytes: Vec<u8> = (0..=250).cycle().take(2 * PIPE_BYTES).collect();
        assert!(writer.write_all(&bytes).now_or_never().is_none());
        writer.shutdown().await.unwrap();

        let mut read = Vec::new();
        reader.read_to_end(&mut read).await.unwrap();
        assert_eq!(read, bytes[..PIPE_BYTES]);
    }

    #[tokio::test]
    async fn blocked_writer_fails_when_the_reader_is_dropped() {
        let (mut writer, reader) = pipe();
        let bytes = vec![0; 2 * PIPE_BYTES];
        let (written, ()) = tokio::join!(writer.write_all(&bytes), async { drop(reader) });
        assert_eq!(written.unwrap_err().kind(), io::ErrorKind::BrokenPipe);
    }
}
