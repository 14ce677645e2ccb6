//! The requests of one holder's turn, which are sent ahead so that the link stays busy.

use std::collections::VecDeque;
use std::ops::Range;
use std::time::Duration;

use futures::{AsyncRead, AsyncWrite};
use kreisnetz_blobs::Blob;
use kreisnetz_entries::manifest::GROUP_BYTES;
use kreisnetz_identity::Digest;
use tokio::time::Instant;

use super::lanes::Urgency;
use super::session::{self, FileStream, PeerError};

/// Number of groups in one request: 256 KiB, which take 32 seconds at the minimum rate.
pub(super) const REQUEST_GROUPS: u64 = 16;
const REQUEST_BYTES: u64 = REQUEST_GROUPS * GROUP_BYTES;
/// The most that is requested ahead, so that the holder does not wait for a round trip.
const IN_FLIGHT_BYTES: u64 = 4 << 20;
const IN_FLIGHT_REQUESTS: usize = 256;
/// What is requested ahead on the slowest link.
const IN_FLIGHT_BYTES_MIN: u64 = 2 * GROUP_BYTES;
/// How long the responses that are requested ahead may keep the link busy.
pub(super) const LEAD: Duration = Duration::from_secs(1);
/// After this time a transfer with a short turn requests nothing more, and gives up its stream.
const SHORT_TURN: Duration = Duration::from_secs(3);

/// Consecutive groups of one file.
#[derive(Clone, Debug)]
pub(super) struct Piece {
    /// The file's place in its download.
    pub(super) index: usize,
    pub(super) blob: Blob,
    pub(super) groups: Range<u64>,
}

impl Piece {
    pub(super) fn bytes(&self) -> u64 {
        self.blob.offset(self.groups.end) - self.blob.offset(self.groups.start)
    }
}

pub(super) enum Response {
    /// The bytes of a piece, which are not verified yet.
    Slice(Piece, Vec<u8>),
    Absent,
}

/// How a turn requests its pieces.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pace {
    pub(super) groups_max: u64,
    pub(super) urgency: Urgency,
    pub(super) lead: Duration,
    pub(super) idle_timeout: Duration,
}

pub(super) struct Pipeline {
    set: Digest,
    /// The gaps that have not been requested.
    queued: VecDeque<Piece>,
    /// The requests that were sent. The responses arrive in the same order.
    in_flight: VecDeque<Piece>,
    in_flight_bytes: u64,
    pace: Pace,
    started: Instant,
    answered_bytes: u64,
}

impl Pipeline {
    pub(super) fn new(set: Digest, gaps: VecDeque<Piece>, pace: Pace) -> Self {
        Self {
            set,
            queued: gaps,
            in_flight: VecDeque::new(),
            in_flight_bytes: 0,
            pace,
            started: Instant::now(),
            answered_bytes: 0,
        }
    }

    /// Whether every gap has been requested or skipped.
    pub(super) fn is_exhausted(&self) -> bool {
        self.queued.is_empty()
    }

    /// Sends further requests, and reads the next response. Returns `None` if none is awaited.
    pub(super) async fn next(
        &mut self,
        stream: &mut FileStream<impl AsyncRead + AsyncWrite + Unpin>,
    ) -> Result<Option<Response>, PeerError> {
        self.fill(stream).await?;
        let Some(piece) = self.in_flight.pop_front() else {
            return Ok(None);
        };
        self.in_flight_bytes -= piece.bytes();
        self.answered_bytes += piece.bytes();

        let idle_timeout = self.pace.idle_timeout;
        let slice = session::read_slice(stream, &piece.blob, &piece.groups, idle_timeout).await?;
        let Some(slice) = slice else {
            // Another holder must fill this gap first.
            let rest = self
                .queued
                .partition_point(|next| next.index == piece.index);
            self.queued.drain(..rest);
            return Ok(Some(Response::Absent));
        };
        Ok(Some(Response::Slice(piece, slice)))
    }

    /// Returns the number of bytes that may be unanswered.
    ///
    /// Whatever the holder has sent lies in front of the next download on the same connection. So only as
    /// much is requested ahead as arrives within [`LEAD`].
    fn window(&self) -> u64 {
        let Pace { urgency, lead, .. } = self.pace;
        let elapsed = self.started.elapsed();
        let least = match urgency {
            Urgency::User if elapsed < lead => REQUEST_BYTES,
            _ => IN_FLIGHT_BYTES_MIN,
        };
        let arriving =
            self.answered_bytes * lead.as_millis() as u64 / (elapsed.as_millis() as u64 + 1);
        // The first response may come from a buffer, so the window grows step by step.
        let earned = arriving.min(2 * self.answered_bytes);
        IN_FLIGHT_BYTES.min(least + earned)
    }

    /// Sends queued requests until the [window](Self::window) is full.
    async fn fill(
        &mut self,
        stream: &mut FileStream<impl AsyncWrite + Unpin>,
    ) -> Result<(), PeerError> {
        if stream.has_short_turn() && self.started.elapsed() >= SHORT_TURN {
            return Ok(());
        }
        let window = self.window();
        // With two requests in a small window, the link is busy while the next one is on its way.
        let groups_max = if window < REQUEST_BYTES {
            self.pace.groups_max.min(window / 2 / GROUP_BYTES)
        } else {
            self.pace.groups_max
        };
        while self.in_flight_bytes < window
            && self.in_flight.len() < IN_FLIGHT_REQUESTS
            && let Some(mut piece) = self.queued.pop_front()
        {
            let end = piece.groups.start + groups_max;
            if end < piece.groups.end {
                let groups = end..piece.groups.end;
                self.queued.push_front(Piece { groups, ..piece });
                piece.groups.end = end;
            }
            session::request_slice(stream, self.set, &piece.blob, &piece.groups).await?;
            self.in_flight_bytes += piece.bytes();
            self.in_flight.push_back(piece);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn download_asks_ahead_for_what_arrives_in_a_second() {
        let window = |answered_bytes| {
            let pace = Pace {
                groups_max: REQUEST_GROUPS,
                urgency: Urgency::User,
                lead: LEAD,
                idle_timeout: Duration::ZERO,
            };
            let mut pipeline = Pipeline::new(Digest::of(b"set"), VecDeque::new(), pace);
            pipeline.started -= Duration::from_secs(100);
            pipeline.answered_bytes = answered_bytes;
            pipeline.window()
        };
        // 50 kB/s and 50 MB/s.
        assert!((50_000..100_000).contains(&window(5_000_000)));
        assert_eq!(window(5_000_000_000), IN_FLIGHT_BYTES);
    }
}
