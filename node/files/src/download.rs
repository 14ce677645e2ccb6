//! Streams the missing parts of files from one holder at a time.
//!
//! Only the gaps are requested, so the next holder continues where the previous one stopped.

use std::collections::VecDeque;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use futures::{AsyncRead, AsyncWrite};
use kreisnetz_api::FetchProgress;
use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::{Blob, BlobStore, Gaps, WriteError};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::Digest;
use kreisnetz_replica::files::room_failure;
use kreisnetz_replica::files::write_failure;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::Instant;

use super::lanes::Urgency;
use super::session::{self, FileStream, PeerError};

/// Number of groups in one request: 256 KiB, which take 32 seconds at the minimum rate.
const REQUEST_GROUPS: u64 = 16;
/// Most groups that are requested ahead, so that the holder does not wait for a round trip:
/// 4 MiB of a large file, or 256 small files.
const IN_FLIGHT_GROUPS: u64 = 256;
/// How long the responses that are requested ahead may keep the link busy.
const LEAD: Duration = Duration::from_secs(1);
/// After this time the next holder gets its turn, so that one cannot keep a download slow.
pub(super) const TURN_MAX: Duration = Duration::from_secs(60);
/// After this time a background copy requests nothing more, and gives up its stream to the next one.
const BACKGROUND_TURN: Duration = Duration::from_secs(3);
/// Number of groups that are requested ahead on the slowest link.
const IN_FLIGHT_GROUPS_MIN: u64 = 2;
/// Received data is synced to disk after this many bytes, or after [`SYNC_FILES`] files.
const SYNC_BYTES: u64 = 64 * 1024 * 1024;
const SYNC_FILES: usize = 1_024;

/// A file that is not complete.
#[derive(Clone, Debug)]
pub(super) struct Missing {
    pub(super) blob: Blob,
    pub(super) gaps: Gaps,
}

impl Missing {
    pub(super) fn bytes(&self) -> u64 {
        self.gaps.bytes(&self.blob)
    }
}

/// Why a holder's turn has ended without an error.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum TurnEnd {
    Over,
    /// A background copy has more to ask of this holder, once the others have had the stream.
    GivesWay,
}

/// The requests of one holder's turn, each as the index of a file and a range of its groups.
struct Pipeline {
    /// The gaps that have not been requested.
    queued: VecDeque<(usize, Range<u64>)>,
    /// The requests that were sent. The responses arrive in the same order.
    in_flight: VecDeque<(usize, Range<u64>)>,
    groups_max: u64,
    urgency: Urgency,
    lead: Duration,
    started: Instant,
    answered_groups: u64,
}

impl Pipeline {
    fn new(files: &[Missing], groups_max: u64, urgency: Urgency, lead: Duration) -> Self {
        let mut queued = VecDeque::new();
        for (index, file) in files.iter().enumerate() {
            queued.extend(file.gaps.ranges().iter().map(|gap| (index, gap.clone())));
        }
        Self {
            queued,
            in_flight: VecDeque::new(),
            groups_max,
            urgency,
            lead,
            started: Instant::now(),
            answered_groups: 0,
        }
    }

    /// Returns the number of groups that may be unanswered.
    ///
    /// Whatever the holder has sent lies in front of the next download on the same connection. So only as
    /// much is requested ahead as arrives within [`LEAD`].
    fn window(&self) -> u64 {
        let elapsed = self.started.elapsed();
        let least = match self.urgency {
            Urgency::Background if elapsed >= BACKGROUND_TURN => return 0,
            Urgency::User if elapsed < self.lead => REQUEST_GROUPS,
            _ => IN_FLIGHT_GROUPS_MIN,
        };
        let arriving =
            self.answered_groups * self.lead.as_millis() as u64 / (elapsed.as_millis() as u64 + 1);
        // The first response may come from a buffer, so the window at most doubles with each round.
        let earned = arriving.min(2 * self.answered_groups);
        IN_FLIGHT_GROUPS.min(least + earned)
    }

    /// Sends queued requests until the [window](Self::window) is full.
    async fn fill(
        &mut self,
        stream: &mut FileStream<impl AsyncWrite + Unpin>,
        set: Digest,
        files: &[Missing],
    ) -> Result<(), PeerError> {
        let window = self.window();
        // With two requests in a small window, the link is busy while the next one is on its way.
        let groups_max = if window < REQUEST_GROUPS {
            self.groups_max.min(window / 2)
        } else {
            self.groups_max
        };
        while self.groups_in_flight() < window
            && let Some((index, gap)) = self.queued.pop_front()
        {
            let groups = gap.start..gap.end.min(gap.start + groups_max);
            if groups.end < gap.end {
                self.queued.push_front((index, groups.end..gap.end));
            }
            session::request_slice(stream, set, &files[index].blob, &groups).await?;
            self.in_flight.push_back((index, groups));
        }
        Ok(())
    }

    /// Returns the request whose response comes next.
    fn next_response(&mut self) -> Option<(usize, Range<u64>)> {
        let (index, groups) = self.in_flight.pop_front()?;
        self.answered_groups += groups.end - groups.start;
        Some((index, groups))
    }

    fn groups_in_flight(&self) -> u64 {
        self.in_flight
            .iter()
            .map(|(_, groups)| groups.end - groups.start)
            .sum()
    }

    /// Drops the queued requests for the file at `index`, which is the one being received.
    fn skip_file(&mut self, index: usize) {
        let count = self.queued.partition_point(|(next, _)| *next == index);
        self.queued.drain(..count);
    }
}

pub(super) struct Download<'a> {
    store: Arc<BlobStore>,
    set: Digest,
    files: Vec<Missing>,
    /// Counts only bytes that are verified and written.
    progress: &'a watch::Sender<FetchProgress>,
    unsynced_files: Vec<Blob>,
    /// Those of `unsynced_files` that have arrived in full.
    received_files: Vec<Blob>,
    unsynced_bytes: u64,
    /// At most one sync, which runs while more data arrives.
    syncing: JoinSet<Result<(), WriteError>>,
    /// Whether the last round yielded nothing. Groups are then requested one by one, because each
    /// holder may lack a different one.
    pub(super) is_stalled: bool,
    idle_timeout: Duration,
    lead: Duration,
    urgency: Urgency,
}

impl<'a> Download<'a> {
    pub(super) fn new(
        store: Arc<BlobStore>,
        set: Digest,
        files: Vec<Missing>,
        progress: &'a watch::Sender<FetchProgress>,
        urgency: Urgency,
    ) -> Self {
        Self {
            store,
            set,
            files,
            progress,
            unsynced_files: Vec::new(),
            received_files: Vec::new(),
            unsynced_bytes: 0,
            syncing: JoinSet::new(),
            is_stalled: false,
            idle_timeout: session::IDLE_TIMEOUT,
            lead: LEAD,
            urgency,
        }
    }

    pub(super) fn missing_bytes(&self) -> u64 {
        self.files.iter().map(Missing::bytes).sum()
    }

    /// Gives one holder its turn, and stores what it sends. The inner error is the holder's; the
    /// outer one is local, such as a full disk.
    pub(super) async fn receive_from(
        &mut self,
        stream: &mut FileStream<impl AsyncRead + AsyncWrite + Unpin>,
    ) -> Result<Result<TurnEnd, PeerError>, Failure> {
        let groups_max = if self.is_stalled { 1 } else { REQUEST_GROUPS };
        let mut pipeline = Pipeline::new(&self.files, groups_max, self.urgency, self.lead);
        let missing = self.missing_bytes();
        let started = Instant::now();
        let mut last_progress = Instant::now();
        while started.elapsed() < TURN_MAX && last_progress.elapsed() < session::IDLE_TIMEOUT {
            if let Err(error) = pipeline.fill(stream, self.set, &self.files).await {
                return Ok(Err(error));
            }
            let Some((index, groups)) = pipeline.next_response() else {
                if !pipeline.queued.is_empty() && self.missing_bytes() < missing {
                    return Ok(Ok(TurnEnd::GivesWay));
                }
                break;
            };

            let blob = self.files[index].blob;
            match session::read_slice(stream, &blob, &groups, self.idle_timeout).await {
                Ok(Some(slice)) => {
                    let is_valid = self.store_slice(index, groups, slice).await?;
                    if !is_valid {
                        return Ok(Err(PeerError::Corrupt));
                    }
                    last_progress = Instant::now();
                }
                // Another holder must fill this gap first.
                Ok(None) => pipeline.skip_file(index),
                Err(error) => return Ok(Err(error)),
            }
        }
        Ok(Ok(TurnEnd::Over))
    }

    /// Verifies and writes the next groups of a file. Returns whether they are valid.
    async fn store_slice(
        &mut self,
        index: usize,
        groups: Range<u64>,
        slice: Vec<u8>,
    ) -> Result<bool, Failure> {
        let store = Arc::clone(&self.store);
        let blob = self.files[index].blob;
        let received = groups.clone();
        let bytes = blob.offset(groups.end) - blob.offset(groups.start);
        let set = self.set;
        let written = spawn_blocking(move || {
            let is_valid = store.receive(&set, &blob, &groups, &slice);
            is_valid.map_err(|error| room_failure(&error))
        });
        if !written.await.map_err(Failure::internal)?? {
            return Ok(false);
        }

        self.files[index].gaps.fill(&received);
        if self.files[index].gaps.is_empty() {
            self.received_files.push(blob);
        }
        self.progress.send_modify(|progress| progress.done += bytes);

        self.unsynced_bytes += bytes;
        if self.unsynced_files.last() != Some(&blob) {
            self.unsynced_files.push(blob);
        }
        if self.unsynced_bytes >= SYNC_BYTES || self.unsynced_files.len() >= SYNC_FILES {
            self.start_sync().await?;
        }
        Ok(true)
    }

    /// Syncs what has arrived, and marks the fully received files as complete.
    pub(super) async fn finish(&mut self) -> Result<(), Failure> {
        self.start_sync().await?;
        self.wait_synced().await
    }

    async fn start_sync(&mut self) -> Result<(), Failure> {
        self.wait_synced().await?;

        let store = Arc::clone(&self.store);
        let files = std::mem::take(&mut self.unsynced_files);
        self.unsynced_bytes = 0;
        let set = self.set;
        let received = std::mem::take(&mut self.received_files);

        if !files.is_empty() {
            self.syncing.spawn_blocking(move || {
                store
                    .hold(&set, &received)
                    .and_then(|()| store.finish(&files))
            });
        }
        Ok(())
    }

    async fn wait_synced(&mut self) -> Result<(), Failure> {
        if let Some(synced) = self.syncing.join_next().await {
            let synced = synced.map_err(Failure::internal)?;
            synced.map_err(|error| write_failure(&error))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;
    use std::io;
    use std::pin::Pin;
    use std::task::{Context, Poll};

    use kreisnetz_blobs::Limits;
    use kreisnetz_net::frames::LENGTH_BYTES;
    use kreisnetz_protocol::compression::Dictionary;
    use kreisnetz_protocol::{TransferRequest, TransferResponse};
    use tempfile::TempDir;

    use super::*;

    const REQUEST_BYTES: u64 = 256 * 1024;

    #[test]
    fn download_asks_ahead_for_what_arrives_in_a_second() {
        let window = |answered_groups| {
            let mut pipeline = Pipeline::new(&[], REQUEST_GROUPS, Urgency::User, LEAD);
            pipeline.started -= Duration::from_secs(100);
            pipeline.answered_groups = answered_groups;
            pipeline.window()
        };
        // 50 kB/s and 50 MB/s.
        assert!((3..=5).contains(&window(300)));
        assert_eq!(window(300_000), IN_FLIGHT_GROUPS);
    }

    /// The stream to a holder that answers each request at once, or never if `answer` returns
    /// `None`. `answer` gets the number of the request and the correct slice.
    struct Holder<'a, F> {
        store: &'a BlobStore,
        answer: F,
        requests: usize,
        written: Vec<u8>,
        unread: VecDeque<u8>,
    }

    type Answer = Option<(TransferResponse, Vec<u8>)>;

    fn follows(slice: Vec<u8>) -> Answer {
        Some((TransferResponse::Follows(slice.len() as u64), slice))
    }

    fn deflated(dictionary: &mut Dictionary, slice: &[u8]) -> Answer {
        let body = dictionary.deflate(slice).unwrap();
        Some((TransferResponse::Deflated(body.len() as u64), body))
    }

    fn absent() -> Answer {
        Some((TransferResponse::Absent, Vec::new()))
    }

    impl<F: Fn(usize, Vec<u8>) -> Answer + Unpin> AsyncWrite for Holder<'_, F> {
        fn poll_write(
            mut self: Pin<&mut Self>,
            _: &mut Context<'_>,
            bytes: &[u8],
        ) -> Poll<io::Result<usize>> {
            self.written.extend(bytes);
            Poll::Ready(Ok(bytes.len()))
        }

        fn poll_flush(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
            let frame = std::mem::take(&mut self.written);
            let request = TransferRequest::decode(&frame[LENGTH_BYTES..]).unwrap();
            let TransferRequest::Groups {
                root, size, groups, ..
            } = request
            else {
                panic!("{request:?}");
            };
            let slice = self.store.slice(&Blob::new(root, size), &groups).unwrap();
            if let Some((header, body)) = (self.answer)(self.requests, slice) {
                let header = header.encode();
                let length = u32::try_from(header.len()).unwrap().to_be_bytes();
                self.unread.extend([&length[..], &header, &body].concat());
            }
            self.requests += 1;
            Poll::Ready(Ok(()))
        }

        fn poll_close(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
            Poll::Ready(Ok(()))
        }
    }

    impl<F: Unpin> AsyncRead for Holder<'_, F> {
        fn poll_read(
            mut self: Pin<&mut Self>,
            _: &mut Context<'_>,
            buffer: &mut [u8],
        ) -> Poll<io::Result<usize>> {
            if self.unread.is_empty() {
                return Poll::Pending;
            }
            Poll::Ready(io::Read::read(&mut self.unread, buffer))
        }
    }

    fn store() -> (TempDir, Arc<BlobStore>) {
        let folder = tempfile::tempdir().unwrap();
        let store = BlobStore::open(folder.path(), Limits::default()).unwrap();
        (folder, Arc::new(store))
    }

    /// Downloads a file of 21 requests and a file of one, first from a holder that answers with
    /// `answer` and then from an honest one. Returns the result of the first turn, and the progress
    /// after it.
    async fn download(
        answer: impl Fn(usize, Vec<u8>) -> Answer + Unpin,
    ) -> (Result<(), PeerError>, u64) {
        let (_source, source) = store();
        let (_target, target) = store();
        let contents = [20 * REQUEST_BYTES + 1, 100].map(|size| {
            (0..size)
                .map(|index| (index % 251) as u8)
                .collect::<Vec<_>>()
        });
        let blobs = contents.each_ref().map(|content| {
            let blob = Blob::new(*blake3::hash(content).as_bytes(), content.len() as u64);
            source.import(&blob, &content[..]).unwrap();
            blob
        });
        source.finish(&blobs).unwrap();
        let progress = watch::Sender::default();
        let files = blobs
            .map(|blob| Missing {
                blob,
                gaps: Gaps::all(&blob),
            })
            .to_vec();
        let mut download = Download::new(
            Arc::clone(&target),
            Digest::of(b"set"),
            files,
            &progress,
            Urgency::User,
        );
        // The holders below answer at once or never.
        download.idle_timeout = Duration::from_millis(10);
        download.lead = Duration::from_secs(3_600);
        let total = download.missing_bytes();

        let result = download.receive_from(&mut holder(&source, answer)).await;
        let done = progress.borrow().done;
        assert_eq!(done + download.missing_bytes(), total);

        let mut honest = holder(&source, |_, slice| follows(slice));
        assert_eq!(
            download.receive_from(&mut honest).await.unwrap(),
            Ok(TurnEnd::Over)
        );
        download.finish().await.unwrap();
        assert_eq!(progress.borrow().done, total, "nothing is fetched twice");
        assert!(blobs.iter().all(|blob| target.is_complete(blob)));
        (result.unwrap().map(drop), done)
    }

    fn holder<F: Fn(usize, Vec<u8>) -> Answer>(
        store: &BlobStore,
        answer: F,
    ) -> FileStream<Holder<'_, F>> {
        let holder = Holder {
            store,
            answer,
            requests: 0,
            written: Vec::new(),
            unread: VecDeque::new(),
        };
        FileStream::new(holder, libp2p::PeerId::random())
    }

    #[tokio::test]
    async fn resumes_after_a_holder_lies() {
        let flipped = download(|number, mut slice| {
            if number == 2 {
                slice[100_000] ^= 1;
            }
            follows(slice)
        });
        assert_eq!(flipped.await, (Err(PeerError::Corrupt), 2 * REQUEST_BYTES));
        let too_short = download(|_, slice| follows(slice[1..].to_vec()));
        assert_eq!(too_short.await, (Err(PeerError::Corrupt), 0));
    }

    #[tokio::test]
    async fn compressed_and_raw_responses_may_alternate() {
        let dictionary = RefCell::new(Dictionary::default());
        let mixed = download(|number, slice| match number % 2 {
            0 => follows(slice),
            _ => deflated(&mut dictionary.borrow_mut(), &slice),
        });
        assert_eq!(mixed.await, (Ok(()), 20 * REQUEST_BYTES + 101));
    }

    #[tokio::test]
    async fn size_is_limited_before_and_after_inflating() {
        let before = download(|_, slice| {
            let header = TransferResponse::Deflated(slice.len() as u64 + 1);
            Some((header, Vec::new()))
        });
        assert_eq!(before.await, (Err(PeerError::Corrupt), 0));
        let after = download(|_, slice| deflated(&mut Dictionary::default(), &slice.repeat(2)));
        assert_eq!(after.await, (Err(PeerError::Corrupt), 0));
    }

    #[tokio::test]
    async fn resumes_after_a_holder_stalls() {
        let between_responses =
            download(|number, slice| if number < 3 { follows(slice) } else { None });
        let inside_a_response = download(|number, slice| {
            let header = TransferResponse::Follows(slice.len() as u64);
            (number == 0).then(|| (header, slice[..50_000].to_vec()))
        });
        assert_eq!(
            tokio::join!(between_responses, inside_a_response),
            (
                (Err(PeerError::Stalled), 3 * REQUEST_BYTES),
                (Err(PeerError::Stalled), 0)
            )
        );
    }

    #[tokio::test]
    async fn lacking_files_is_no_offence_and_no_progress() {
        assert_eq!(download(|_, _| absent()).await, (Ok(()), 0));
        // The holder completes the first file after our second request, and has the other.
        let late = download(|number, slice| match number {
            1 => absent(),
            _ => follows(slice),
        });
        // One request was answered before it, and two were in flight behind it.
        assert_eq!(late.await, (Ok(()), 3 * REQUEST_BYTES + 100));
    }

    #[tokio::test]
    async fn being_busy_is_no_offence() {
        let (result, done) = download(|_, _| Some((TransferResponse::Busy, Vec::new()))).await;
        assert_eq!((result.unwrap_err().offence(), done), (None, 0));
    }
}
