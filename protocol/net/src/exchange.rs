//! Tasks for the requesting and responding ends of a stream.
//!
//! Each task owns its stream and has a deadline for every step. All report to the driver over one
//! bounded channel, which applies backpressure to fast peers.

use std::time::Duration;

use kreisnetz_protocol::limits::{FRAME_BYTES_MAX, IDLE_MS_MAX, REQUEST_BYTES_MAX, REQUEST_MS_MAX};
use kreisnetz_protocol::{Failure, Offence, RequestId, Response};
use libp2p::PeerId;
use tokio::sync::mpsc;
use tokio::time::Instant;

use super::compressors::{Encoded, Encoder};
use super::frames::{self, FrameError};
use super::streams::{Duplex, SyncStream};
use super::translate;

/// Capacity of the channel to the driver. Each item can contain a 256 KiB frame.
pub const TASK_EVENTS_MAX: usize = 16;

/// Timeout for receiving a request.
const REQUEST_WITHIN: Duration = Duration::from_secs(10);

/// A message from a stream task to the driver.
#[derive(Debug)]
pub enum TaskEvent {
    /// A response frame arrived.
    Received { request: RequestId, frame: Vec<u8> },
    /// The stream ended or failed, so no more frames will arrive.
    Failed {
        request: RequestId,
        failure: Failure,
    },
    /// A peer sent a request.
    Requested {
        peer: PeerId,
        request: Vec<u8>,
        stream: SyncStream,
    },
    /// A peer misbehaved.
    Offended { peer: PeerId, offence: Offence },
    /// A peer's request could not be read.
    InvalidRequest { peer: PeerId, error: FrameError },
}

/// Sends a request and forwards each response frame to `events`.
///
/// The end of the stream is always reported as a failure, even if it is clean, because only the
/// replication engine can tell whether the response was complete.
pub async fn send_request(
    mut stream: impl Duplex,
    request: RequestId,
    bytes: Vec<u8>,
    events: mpsc::Sender<TaskEvent>,
) {
    let failure = match exchange(&mut stream, request, &bytes, &events).await {
        Ok(()) => Failure::Broken,
        Err(error) => translate::failure(&error),
    };
    let _ = events.send(TaskEvent::Failed { request, failure }).await;
}

async fn exchange(
    stream: &mut impl Duplex,
    request: RequestId,
    bytes: &[u8],
    events: &mpsc::Sender<TaskEvent>,
) -> Result<(), FrameError> {
    let deadline = Instant::now() + Duration::from_millis(REQUEST_MS_MAX);
    frames::write(stream, bytes, REQUEST_BYTES_MAX, idle(deadline)).await?;
    frames::finish(stream, idle(deadline)).await?;

    while let Some(frame) = frames::read(stream, FRAME_BYTES_MAX, idle(deadline)).await? {
        let received = TaskEvent::Received { request, frame };
        if events.send(received).await.is_err() {
            break;
        }
    }
    Ok(())
}

/// Sends a request and returns the first response frame.
///
/// # Errors
///
/// See [`FrameError`]. Returns [`FrameError::Truncated`] if the response is empty.
pub async fn request_once(mut stream: impl Duplex, bytes: &[u8]) -> Result<Vec<u8>, FrameError> {
    let deadline = idle(Instant::now() + REQUEST_WITHIN);
    frames::write(&mut stream, bytes, REQUEST_BYTES_MAX, deadline).await?;
    frames::finish(&mut stream, deadline).await?;
    let frame = frames::read(&mut stream, FRAME_BYTES_MAX, deadline).await?;
    frame.ok_or(FrameError::Truncated)
}

/// Reads a peer's request and hands it to the driver with its stream.
pub async fn read_request(mut stream: SyncStream, peer: PeerId, events: mpsc::Sender<TaskEvent>) {
    let deadline = Instant::now() + REQUEST_WITHIN;
    let event = match frames::read(&mut stream, REQUEST_BYTES_MAX, deadline).await {
        // Wait for the peer to close its side. Otherwise the peer could fill the receive window
        // with bytes that we never read.
        Ok(Some(request)) => match frames::finished(&mut stream, deadline).await {
            Ok(()) => TaskEvent::Requested {
                peer,
                request,
                stream,
            },
            Err(error) => TaskEvent::InvalidRequest { peer, error },
        },
        Ok(None) => return,
        Err(error) => TaskEvent::InvalidRequest { peer, error },
    };
    let _ = events.send(event).await;
}

/// Sends a complete response.
///
/// # Errors
///
/// See [`FrameError`]. Errors can be ignored, since the peer will retry.
pub async fn respond(mut sink: FrameSink, response: Vec<Vec<u8>>) -> Result<(), FrameError> {
    for frame in response {
        sink.send(frame).await?;
    }
    sink.finish().await
}

/// Writes the frames of a response, with backpressure from the peer.
pub struct FrameSink {
    stream: Box<dyn Duplex>,
    /// Present if the peer has asked for compression.
    encoder: Option<Encoder>,
    deadline: Instant,
}

impl std::fmt::Debug for FrameSink {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("FrameSink")
    }
}

impl FrameSink {
    /// Wraps a stream for sending a response. The timeout is 15 s per frame and 120 s in total.
    pub fn new(stream: impl Duplex + 'static, encoder: Option<Encoder>) -> Self {
        Self {
            stream: Box::new(stream),
            encoder,
            deadline: Instant::now() + Duration::from_millis(REQUEST_MS_MAX),
        }
    }

    /// Sends one frame.
    ///
    /// # Errors
    ///
    /// See [`FrameError`]. The sink is unusable after an error.
    pub async fn send(&mut self, mut frame: Vec<u8>) -> Result<(), FrameError> {
        if let Some(encoder) = &mut self.encoder {
            frame = match encoder.encode(frame).await? {
                Encoded::Raw(frame) => frame,
                Encoded::Deflated(deflated) => Response::Deflated(deflated).encode(),
            };
        }
        tracing::trace!(bytes = frame.len(), "sending a frame");
        frames::write(
            &mut self.stream,
            &frame,
            FRAME_BYTES_MAX,
            idle(self.deadline),
        )
        .await
    }

    /// Ends the response and checks that the peer sent no trailing data.
    pub async fn finish(mut self) -> Result<(), FrameError> {
        frames::finish(&mut self.stream, idle(self.deadline)).await?;
        frames::finished(&mut self.stream, idle(self.deadline)).await
    }
}

fn idle(deadline: Instant) -> Instant {
    deadline.min(Instant::now() + Duration::from_millis(IDLE_MS_MAX))
}
