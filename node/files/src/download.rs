//! Streams the missing parts of files from one holder at a time.
//!
//! Only the gaps are requested, so the next holder continues where the previous one stopped.

use std::sync::Arc;
use std::time::Duration;

use futures::{AsyncRead, AsyncWrite};
use kreisnetz_api::FetchProgress;
use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::{Blob, BlobStore, Checksums, Gaps, WriteError};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::Digest;
use kreisnetz_replica::files::room_failure;
use kreisnetz_replica::files::write_failure;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::Instant;

use super::lanes::Urgency;
use super::pipeline::{LEAD, Pace, Piece, Pipeline, REQUEST_GROUPS, Response};
use super::session::{self, FileStream, PeerError};

/// After this time the next holder gets its turn, so that one cannot keep a download slow.
pub(super) const TURN_MAX: Duration = Duration::from_secs(60);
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
    /// The download has more to ask of this holder, once the others have had the stream.
    GivesWay,
}

/// Why a download asks a holder for files.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum Ground {
    /// It has said that it has some.
    Reported,
    /// It has sent the manifest. Its turn ends with the first file that it lacks, since it may have no other.
    Presumed,
}

/// Why a slice was not stored.
enum Unstored {
    Corrupt,
    Local(Failure),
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
    syncing: JoinSet<Result<Checksums, WriteError>>,
    /// The SHA-256 of the synced files, as far as it was computed while they arrived.
    pub(super) checksums: Checksums,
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
            checksums: Checksums::default(),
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
        ground: Ground,
    ) -> Result<Result<TurnEnd, PeerError>, Failure> {
        let mut pipeline = self.pipeline();
        let missing = self.missing_bytes();
        let started = Instant::now();
        let mut last_progress = Instant::now();
        let mut arrived = None;
        loop {
            let is_over =
                started.elapsed() >= TURN_MAX || last_progress.elapsed() >= session::IDLE_TIMEOUT;
            // One slice is written while the next is read. A failure to read must not interrupt the write.
            let storing = async {
                match arrived.take() {
                    Some((piece, slice)) => self.store_slice(piece, slice).await,
                    None => Ok(()),
                }
            };
            let reading = async {
                if is_over {
                    return Ok(Ok(None));
                }
                Ok(pipeline.next(stream).await)
            };
            let response = match tokio::try_join!(storing, reading) {
                Ok(((), response)) => response,
                Err(Unstored::Corrupt) => Err(PeerError::Corrupt),
                Err(Unstored::Local(failure)) => return Err(failure),
            };

            match response {
                Ok(Some(Response::Slice(piece, slice))) => {
                    arrived = Some((piece, slice));
                    last_progress = Instant::now();
                }
                Ok(Some(Response::Absent)) if ground == Ground::Reported => {}
                Ok(None)
                    if !is_over && !pipeline.is_exhausted() && self.missing_bytes() < missing =>
                {
                    return Ok(Ok(TurnEnd::GivesWay));
                }
                Ok(_) => return Ok(Ok(TurnEnd::Over)),
                Err(error) => return Ok(Err(error)),
            }
        }
    }

    /// Returns the requests for all gaps.
    fn pipeline(&self) -> Pipeline {
        let gaps = self.files.iter().enumerate().flat_map(|(index, file)| {
            file.gaps.ranges().iter().map(move |gap| Piece {
                index,
                blob: file.blob,
                groups: gap.clone(),
            })
        });
        let pace = Pace {
            groups_max: if self.is_stalled { 1 } else { REQUEST_GROUPS },
            urgency: self.urgency,
            lead: self.lead,
            idle_timeout: self.idle_timeout,
        };
        Pipeline::new(self.set, gaps.collect(), pace)
    }

    /// Verifies and writes a piece of a file.
    async fn store_slice(&mut self, piece: Piece, slice: Vec<u8>) -> Result<(), Unstored> {
        let store = Arc::clone(&self.store);
        let Piece { index, blob, .. } = piece;
        let groups = piece.groups.clone();
        let bytes = piece.bytes();
        let set = self.set;
        let written = spawn_blocking(move || {
            let is_valid = store.receive(&set, &blob, &groups, &slice);
            is_valid.map_err(|error| room_failure(&error))
        });
        let is_valid = written.await.map_err(Failure::internal).flatten();
        if !is_valid.map_err(Unstored::Local)? {
            return Err(Unstored::Corrupt);
        }

        self.files[index].gaps.fill(&piece.groups);
        if self.files[index].gaps.is_empty() {
            self.received_files.push(blob);
        }
        self.progress.send_modify(|progress| progress.done += bytes);

        self.unsynced_bytes += bytes;
        if self.unsynced_files.last() != Some(&blob) {
            self.unsynced_files.push(blob);
        }
        if self.unsynced_bytes >= SYNC_BYTES || self.unsynced_files.len() >= SYNC_FILES {
            self.start_sync().await.map_err(Unstored::Local)?;
        }
        Ok(())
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
            let checksums = synced.map_err(|error| write_failure(&error))?;
            self.checksums.extend(checksums);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;
    use std::collections::VecDeque;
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
        download_on(Ground::Reported, answer).await
    }

    async fn download_on(
        ground: Ground,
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

        let result = download
            .receive_from(&mut holder(&source, answer), ground)
            .await;
        let done = progress.borrow().done;
        assert_eq!(done + download.missing_bytes(), total);

        let mut honest = holder(&source, |_, slice| follows(slice));
        assert_eq!(
            download
                .receive_from(&mut honest, Ground::Reported)
                .await
                .unwrap(),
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
    async fn sender_of_the_manifest_is_not_asked_for_each_file_that_it_lacks() {
        let first_absent = |number, slice| match number {
            0 => absent(),
            _ => follows(slice),
        };
        assert_eq!(download(first_absent).await, (Ok(()), 100));
        assert_eq!(
            download_on(Ground::Presumed, first_absent).await,
            (Ok(()), 0)
        );
    }

    #[tokio::test]
    async fn being_busy_is_no_offence() {
        let (result, done) = download(|_, _| Some((TransferResponse::Busy, Vec::new()))).await;
        assert_eq!((result.unwrap_err().offence(), done), (None, 0));
    }
}
