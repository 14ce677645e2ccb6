//! Streams bytes between an async task and a blocking thread, since a bundle may not fit in memory.
//!
//! The blocking side uses `Read` or `Write`, and times out if the async side stalls.

use std::io::{self, Read, Write};
use std::time::Duration;

use bytes::{Buf, Bytes};
use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use tokio::runtime::Handle;
use tokio::sync::mpsc;
use tokio::time::timeout;

/// A chunk of bytes, or the error that ended the stream.
pub type Chunk = Result<Bytes, Failure>;

/// Buffer size at which the writer sends a chunk.
const CHUNK_BYTES: usize = 64 * 1024;
/// Channel capacity. A full channel applies backpressure to the sender.
const CHUNKS_MAX: usize = 8;
/// Idle timeout for sending or receiving a chunk.
const IDLE_TIMEOUT: Duration = Duration::from_secs(120);

pub fn channel() -> (mpsc::Sender<Chunk>, mpsc::Receiver<Chunk>) {
    mpsc::channel(CHUNKS_MAX)
}

/// Blocking reader over a channel of chunks.
#[derive(Debug)]
pub struct ChunkReader {
    chunks: mpsc::Receiver<Chunk>,
    current: Bytes,
    runtime: Handle,
}

/// Blocking writer over a channel of chunks.
#[derive(Debug)]
pub struct ChunkWriter {
    chunks: mpsc::Sender<Chunk>,
    buffer: Vec<u8>,
    runtime: Handle,
}

impl ChunkReader {
    /// Creates a reader. Call this inside the runtime, then use the reader on a blocking thread.
    pub fn new(chunks: mpsc::Receiver<Chunk>) -> Self {
        Self {
            chunks,
            current: Bytes::new(),
            runtime: Handle::current(),
        }
    }
}

impl Read for ChunkReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.current.is_empty() {
            match self
                .runtime
                .block_on(timeout(IDLE_TIMEOUT, self.chunks.recv()))
            {
                Ok(Some(Ok(chunk))) => self.current = chunk,
                Ok(Some(Err(failure))) => return Err(io::Error::other(failure)),
                Ok(None) => return Ok(0),
                Err(_) => return Err(io::Error::other(timed_out())),
            }
        }
        let length = buffer.len().min(self.current.len());
        self.current.copy_to_slice(&mut buffer[..length]);
        Ok(length)
    }
}

impl ChunkWriter {
    /// Creates a writer. Call this inside the runtime, then use the writer on a blocking thread.
    pub fn new(chunks: mpsc::Sender<Chunk>) -> Self {
        Self {
            chunks,
            buffer: Vec::with_capacity(CHUNK_BYTES),
            runtime: Handle::current(),
        }
    }

    /// Ends the stream with an error. Does nothing if the receiver is gone.
    pub fn fail(self, failure: Failure) {
        let _ = self
            .runtime
            .block_on(timeout(IDLE_TIMEOUT, self.chunks.send(Err(failure))));
    }
}

impl Write for ChunkWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.buffer.extend_from_slice(bytes);
        if self.buffer.len() >= CHUNK_BYTES {
            self.flush()?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        if self.buffer.is_empty() {
            return Ok(());
        }
        let chunk = Bytes::from(std::mem::replace(
            &mut self.buffer,
            Vec::with_capacity(CHUNK_BYTES),
        ));
        match self
            .runtime
            .block_on(timeout(IDLE_TIMEOUT, self.chunks.send(Ok(chunk))))
        {
            Ok(Ok(())) => Ok(()),
            Ok(Err(_)) => Err(io::ErrorKind::BrokenPipe.into()),
            Err(_) => Err(io::Error::other(timed_out())),
        }
    }
}

fn timed_out() -> Failure {
    failure!("error-timeout-seconds", seconds = %IDLE_TIMEOUT.as_secs()).with_cause(
        Cause::NoResponse {
            seconds: IDLE_TIMEOUT.as_secs(),
        },
    )
}

/// Converts an I/O error to a `Failure`, unwrapping it if it already contains one.
pub fn into_failure(error: io::Error, context: &str) -> Failure {
    match error.downcast::<Failure>() {
        Ok(failure) => failure,
        Err(error) if error.kind() == io::ErrorKind::StorageFull => ErrorCode::DiskFull.into(),
        Err(error) => Failure::internal(format!("{context}: {error}")),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_home::blocking::spawn_blocking;

    use super::*;

    #[tokio::test]
    async fn data_written_before_an_error_is_still_readable() {
        let (sender, chunks) = channel();
        let (mut writer, mut reader) = (ChunkWriter::new(sender), ChunkReader::new(chunks));
        let writing = spawn_blocking(move || {
            let written: Vec<u8> = (0..1_000_000_u32).map(|number| number as u8).collect();
            writer.write_all(&written).unwrap();
            writer.flush().unwrap();
            writer.fail(ErrorCode::StoreDamaged.into());
            written
        });
        let reading = spawn_blocking(move || {
            let mut bytes = Vec::new();
            let error = reader.read_to_end(&mut bytes).unwrap_err();
            (bytes, into_failure(error, "reading"))
        });
        let (read, failure) = reading.await.unwrap();
        assert_eq!(
            (read, failure.code()),
            (writing.await.unwrap(), ErrorCode::StoreDamaged)
        );
    }

    #[tokio::test]
    async fn writing_fails_after_the_receiver_is_dropped() {
        let (sender, chunks) = channel();
        drop(chunks);
        let mut writer = ChunkWriter::new(sender);
        let written = spawn_blocking(move || writer.write_all(&vec![0; 2 * CHUNK_BYTES]))
            .await
            .unwrap();
        assert_eq!(written.unwrap_err().kind(), io::ErrorKind::BrokenPipe);
    }
}
