//! Length-prefixed framing: a big-endian `u32` length, followed by that many bytes.
//!
//! The caller supplies the size limit, which is checked before allocating. The buffer grows with
//! the bytes actually received, not with the declared length.

use std::io;

use futures::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::time::{Instant, timeout_at};

/// Size of the length prefix.
pub const LENGTH_BYTES: usize = 4;

/// Initial size of the read buffer. The buffer doubles each time it fills up, until the frame fits.
const READ_STEP: usize = 16 * 1024;

/// Error reading or writing a frame.
#[derive(Debug, thiserror::Error)]
pub enum FrameError {
    /// The frame exceeds the limit. Its body was not read or written.
    #[error("frame of {bytes} bytes exceeds the limit of {limit}")]
    TooLarge { bytes: usize, limit: usize },
    #[error("the peer timed out")]
    Deadline,
    #[error("the stream ended inside a frame")]
    Truncated,
    /// The peer sent data instead of closing the stream.
    #[error("bytes after the last frame")]
    Trailing,
    #[error("the stream failed: {0}")]
    Io(#[from] io::Error),
}

/// Reads one frame of at most `limit` bytes. Returns `None` if the stream ends at a frame boundary.
///
/// # Errors
///
/// See [`FrameError`]. The stream is unusable after an error.
pub async fn read<S>(
    stream: &mut S,
    limit: usize,
    deadline: Instant,
) -> Result<Option<Vec<u8>>, FrameError>
where
    S: AsyncRead + Unpin,
{
    timeout_at(deadline, read_one(stream, limit))
        .await
        .map_err(|_| FrameError::Deadline)?
}

/// Writes one frame of at most `limit` bytes and flushes it.
///
/// # Errors
///
/// See [`FrameError`]. [`FrameError::TooLarge`] is a caller error and leaves the stream untouched.
pub async fn write<S>(
    stream: &mut S,
    frame: &[u8],
    limit: usize,
    deadline: Instant,
) -> Result<(), FrameError>
where
    S: AsyncWrite + Unpin,
{
    let too_large = || FrameError::TooLarge {
        bytes: frame.len(),
        limit,
    };
    if frame.len() > limit {
        return Err(too_large());
    }
    let length = u32::try_from(frame.len()).map_err(|_| too_large())?;

    let writing = async {
        stream.write_all(&length.to_be_bytes()).await?;
        stream.write_all(frame).await?;
        stream.flush().await
    };
    timeout_at(deadline, writing)
        .await
        .map_err(|_| FrameError::Deadline)?
        .map_err(FrameError::Io)
}

/// Closes our side of a stream after the last frame.
pub async fn finish<S>(stream: &mut S, deadline: Instant) -> Result<(), FrameError>
where
    S: AsyncWrite + Unpin,
{
    timeout_at(deadline, stream.close())
        .await
        .map_err(|_| FrameError::Deadline)?
        .map_err(FrameError::Io)
}

/// Waits for the peer to close its side of a stream.
///
/// # Errors
///
/// [`FrameError::Trailing`] if it sends more data instead.
pub async fn finished<S>(stream: &mut S, deadline: Instant) -> Result<(), FrameError>
where
    S: AsyncRead + Unpin,
{
    let mut byte = [0];
    match timeout_at(deadline, stream.read(&mut byte)).await {
        Err(_) => Err(FrameError::Deadline),
        Ok(Ok(0)) => Ok(()),
        Ok(Ok(_)) => Err(FrameError::Trailing),
        Ok(Err(error)) => Err(FrameError::Io(error)),
    }
}

async fn read_one<S>(stream: &mut S, limit: usize) -> Result<Option<Vec<u8>>, FrameError>
where
    S: AsyncRead + Unpin,
{
    let Some(bytes) = read_length(stream).await? else {
        return Ok(None);
    };
    if bytes > limit {
        return Err(FrameError::TooLarge { bytes, limit });
    }

    let mut frame = Vec::new();
    while frame.len() < bytes {
        let held = frame.len();
        frame.resize(bytes.min(held + held.max(READ_STEP)), 0);
        stream
            .read_exact(&mut frame[held..])
            .await
            .map_err(truncated)?;
    }
    Ok(Some(frame))
}

async fn read_length<S>(stream: &mut S) -> Result<Option<usize>, FrameError>
where
    S: AsyncRead + Unpin,
{
    let mut length = [0; LENGTH_BYTES];
    if stream.read(&mut length[..1]).await? == 0 {
        return Ok(None);
    }
    stream
        .read_exact(&mut length[1..])
        .await
        .map_err(truncated)?;
    let length = u32::from_be_bytes(length);
    Ok(Some(usize::try_from(length).unwrap_or(usize::MAX)))
}

fn truncated(error: io::Error) -> FrameError {
    if error.kind() == io::ErrorKind::UnexpectedEof {
        FrameError::Truncated
    } else {
        FrameError::Io(error)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::pin::Pin;
    use std::task::{Context, Poll};
    use std::time::Duration;

    use futures::AsyncRead;
    use futures::io::Cursor;
    use tokio::time::Instant;

    use super::{FrameError, finished, read, write};

    fn soon() -> Instant {
        Instant::now() + Duration::from_secs(20)
    }

    /// A reader that yields some bytes and then stalls forever.
    struct HalfSent {
        bytes: Vec<u8>,
        largest_read: usize,
    }

    impl AsyncRead for HalfSent {
        fn poll_read(
            mut self: Pin<&mut Self>,
            _: &mut Context<'_>,
            buffer: &mut [u8],
        ) -> Poll<std::io::Result<usize>> {
            assert!(
                buffer.len() <= self.largest_read,
                "memory was allocated before the data arrived"
            );
            let count = buffer.len().min(self.bytes.len());
            if count == 0 {
                return Poll::Pending;
            }
            buffer[..count].copy_from_slice(&self.bytes[..count]);
            self.bytes.drain(..count);
            Poll::Ready(Ok(count))
        }
    }

    #[tokio::test]
    async fn frames_survive_round_trip() {
        let mut wire = Cursor::new(Vec::new());
        let large = vec![7; 50_000];
        write(&mut wire, b"hello", 100, soon()).await.unwrap();
        write(&mut wire, b"", 100, soon()).await.unwrap();
        write(&mut wire, &large, 50_000, soon()).await.unwrap();
        wire.set_position(0);
        assert_eq!(read(&mut wire, 5, soon()).await.unwrap().unwrap(), b"hello");
        assert_eq!(read(&mut wire, 5, soon()).await.unwrap().unwrap(), b"");
        assert_eq!(read(&mut wire, 50_000, soon()).await.unwrap(), Some(large));
        assert!(read(&mut wire, 5, soon()).await.unwrap().is_none());
        finished(&mut wire, soon()).await.unwrap();
    }

    #[tokio::test]
    async fn rejects_oversized_frame_before_allocating() {
        let mut bomb = HalfSent {
            bytes: u32::MAX.to_be_bytes().to_vec(),
            largest_read: 4,
        };
        let error = read(&mut bomb, 512, soon()).await.unwrap_err();
        assert!(
            matches!(error, FrameError::TooLarge { bytes, limit: 512 } if bytes == u32::MAX as usize)
        );
        let mut wire = Cursor::new(Vec::new());
        let error = write(&mut wire, &[0; 6], 5, soon()).await.unwrap_err();
        assert!(matches!(error, FrameError::TooLarge { bytes: 6, limit: 5 }));
        assert!(wire.into_inner().is_empty());
    }

    #[tokio::test]
    async fn partial_frame_times_out_without_large_allocation() {
        let mut bytes = 200_000_u32.to_be_bytes().to_vec();
        bytes.extend([0; 100]);
        let mut silent = HalfSent {
            bytes,
            largest_read: 16 * 1024,
        };
        let deadline = Instant::now() + Duration::from_millis(30);
        let error = read(&mut silent, 256 * 1024, deadline).await.unwrap_err();
        assert!(matches!(error, FrameError::Deadline));
    }

    #[tokio::test]
    async fn detects_truncated_frame() {
        for cut in 1..9 {
            let mut wire = Cursor::new([0, 0, 0, 5, b'h', b'e', b'l', b'l', b'o'][..cut].to_vec());
            let error = read(&mut wire, 5, soon()).await.unwrap_err();
            assert!(matches!(error, FrameError::Truncated), "cut at {cut}");
        }
    }

    #[tokio::test]
    async fn detects_trailing_bytes() {
        let mut wire = Cursor::new(vec![1]);
        let error = finished(&mut wire, soon()).await.unwrap_err();
        assert!(matches!(error, FrameError::Trailing));
    }
}
