//! Wire messages of the sync protocol: requests and response frames.
//!
//! Each message is a deterministic CBOR array `[type, body]`. The transport adds a length prefix to
//! each frame. Unknown types and extra array elements are not an offence.

use std::io::Write;

use flate2::write::DeflateEncoder;
use flate2::{Compression, Decompress, FlushDecompress, Status};
use kreisnetz_catalog::{
    CONFLICT_BYTES_MAX, Fingerprint, FrontierItem, HEAD_BYTES_MAX, Leaf, Rank,
};
use kreisnetz_identity::cose::STATEMENT_BYTES_MAX;
use kreisnetz_identity::{Digest, NetworkId, PublisherId, Timestamp};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use crate::buckets::Buckets;
use crate::limits::{
    BATCH_CATALOGS_MAX, BUCKETS, CHANGE_BYTES_MAX, CHARTER_DIGESTS_MAX, CHARTERS_PER_FRAME,
    DIALLED_BACK_MAX, FRAME_BYTES_MAX, FRONTIER_ITEMS_PER_FRAME, GOSSIP_MESSAGE_BYTES_MAX,
    GOSSIP_RECEIVED_BYTES_MAX, LEAVES_PER_FRAME, REQUEST_BYTES_MAX, WITNESS_BYTES_MAX,
};
use crate::small_delta::SmallDelta;

/// Identifies a request within one engine. Never sent on the wire.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct RequestId(pub(crate) u64);

/// The greeting, encoded as `[network prefix, frontier fingerprint, count, charter]`.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(from = "HelloRow", into = "HelloRow")]
pub struct Hello {
    /// First eight bytes of the network ID.
    pub network: [u8; 8],
    /// Fingerprint of the sender's frontier, including its own head.
    pub fingerprint: Fingerprint,
    /// Number of publishers in the sender's frontier.
    pub count: u64,
    /// First eight bytes of the current charter's digest, big-endian. Clients may omit it.
    pub charter: Option<u64>,
}

#[derive(Deserialize, Serialize)]
struct HelloRow(
    u64,
    Fingerprint,
    u64,
    #[serde(default, skip_serializing_if = "Option::is_none")] Option<u64>,
);

impl From<HelloRow> for Hello {
    fn from(HelloRow(network, fingerprint, count, charter): HelloRow) -> Self {
        Self {
            network: network.to_be_bytes(),
            fingerprint,
            count,
            charter,
        }
    }
}

impl From<Hello> for HelloRow {
    fn from(hello: Hello) -> Self {
        Self(
            u64::from_be_bytes(hello.network),
            hello.fingerprint,
            hello.count,
            hello.charter,
        )
    }
}

impl Hello {
    /// Returns the first eight bytes of a network ID.
    #[must_use]
    pub fn network_prefix(network: &NetworkId) -> [u8; 8] {
        let mut prefix = [0; 8];
        prefix.copy_from_slice(&network.as_bytes()[..8]);
        prefix
    }
}

/// A sync protocol request.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Request {
    /// Starts a reconciliation. The peer responds with a `Hello`, followed by its frontier or
    /// bucket fingerprints if the frontiers differ.
    Hello(Hello),
    /// Requests the full frontier.
    Frontier,
    /// Requests the fingerprint of each frontier bucket.
    Fingerprints,
    /// Requests the frontier items in the given buckets.
    Lists(Buckets),
    /// Requests the changes to a catalog since a given head.
    Delta {
        publisher: PublisherId,
        /// The requester's current head, or `None` for the full catalog.
        since: Option<Rank>,
    },
    /// Requests deltas for 1 to [`BATCH_CATALOGS_MAX`] catalogs.
    Batch(Vec<(PublisherId, Option<Rank>)>),
    /// Requests a publisher's inception.
    Identity { publisher: PublisherId },
    /// Requests the conflict recorded for a publisher.
    Conflict { publisher: PublisherId },
    /// Notifies a publisher's node that the sender has one of its losing catalogs. Carries the
    /// signed head of that catalog.
    Offer(Vec<u8>),
    /// Requests an offered losing catalog. Served only to the publisher's nodes.
    Loser {
        publisher: PublisherId,
        /// Digest of the losing head.
        head: Digest,
    },
    /// Requests one of the responder's own heads that witnesses this publisher's head, with the
    /// proof path.
    Witness { publisher: PublisherId },
    /// Requests the peer's wall-clock time.
    Clock,
    /// Asks the peer to dial the addresses in the requester's node entry.
    DialBack,
    /// Requests the charter versions that follow those with the given digests.
    Charter(Vec<Digest>),
}

/// One frame of a response.
#[derive(Clone, Debug, PartialEq)]
pub enum Response {
    /// Response to `Hello`.
    Hello(Hello),
    /// A chunk of the frontier. Items are sorted by publisher across all chunks.
    Frontier(Vec<FrontierItem>),
    /// The first frame of a delta.
    Head {
        /// The signed head.
        head: Vec<u8>,
        /// Base `seq` of the delta: only leaves with a higher `rev` follow. 0 for a full catalog.
        since: u64,
    },
    /// The complete response to a batch. Contains one part per publisher, in request order, and may
    /// be truncated.
    Batch(Vec<BatchPart>),
    /// A chunk of a delta's leaves, sorted by slug across all chunks.
    Leaves(Vec<Leaf>),
    /// A chunk of a delta's encoded entries.
    Entries(Vec<Vec<u8>>),
    /// A signed inception.
    Inception(Vec<u8>),
    /// The fingerprints of all 256 frontier buckets.
    Fingerprints(Vec<Fingerprint>),
    /// An encoded conflict.
    Conflict(Vec<u8>),
    /// Signed versions of the charter.
    Charters(Vec<Vec<u8>>),
    /// An encoded witness.
    Witness(Vec<u8>),
    /// The responder's wall-clock time.
    Clock(Timestamp),
    /// The dial-back result for each address.
    DialledBack(Vec<DialledBack>),
    /// The responder does not have the requested data, or has nothing newer.
    Absent,
    /// Retry after this many milliseconds.
    Busy(u64),
    /// Marks the end of a response. Without it, the response was truncated.
    End,
}

/// One publisher's part of a batch response, encoded as `[[inception], [delta]]`. Omitted items
/// must be requested separately.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(from = "PartRow", into = "PartRow")]
pub struct BatchPart {
    /// The signed inception, if the request specified no head.
    pub inception: Option<Vec<u8>>,
    /// The delta, if it is small enough.
    pub delta: Option<SmallDelta>,
}

type PartRow = (Vec<ByteBuf>, Vec<SmallDelta>);

impl From<PartRow> for BatchPart {
    fn from((inceptions, deltas): PartRow) -> Self {
        Self {
            inception: inceptions.into_iter().next().map(ByteBuf::into_vec),
            delta: deltas.into_iter().next(),
        }
    }
}

impl From<BatchPart> for PartRow {
    fn from(part: BatchPart) -> Self {
        (
            part.inception.into_iter().map(ByteBuf::from).collect(),
            part.delta.into_iter().collect(),
        )
    }
}

/// A gossip message.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Announcement<'a> {
    /// A signed head, not yet parsed.
    Head(&'a [u8]),
    /// A head with the changes since its predecessor. Compressed with DEFLATE (RFC 1951), because
    /// gossip delivers it more than once.
    Change(SmallDelta),
}

impl<'a> Announcement<'a> {
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Head(head) => head.to_vec(),
            Self::Change(change) => {
                kreisnetz_canonical::encode(&(kind::CHANGE, ByteBuf::from(deflate(change))))
            }
        }
    }

    /// Whether a message is a bare head, judging by its first byte only.
    #[must_use]
    pub fn is_head(bytes: &[u8]) -> bool {
        bytes
            .first()
            .is_none_or(|first| first >> 5 != MAJOR_TYPE_ARRAY)
    }

    /// Decodes a gossip message. A change is limited to [`GOSSIP_MESSAGE_BYTES_MAX`] bytes
    /// compressed and [`CHANGE_BYTES_MAX`] decompressed.
    ///
    /// # Errors
    ///
    /// Returns [`MessageError`] if the message is malformed or of an unknown type.
    pub fn decode(bytes: &'a [u8]) -> Result<Self, MessageError> {
        if Self::is_head(bytes) {
            return Ok(Self::Head(bytes));
        }
        match peek(bytes, GOSSIP_RECEIVED_BYTES_MAX)? {
            // Later versions may gossip larger changes. We get those through reconciliation.
            kind::CHANGE if bytes.len() <= GOSSIP_MESSAGE_BYTES_MAX => {
                inflate(&body::<ByteBuf>(bytes, GOSSIP_MESSAGE_BYTES_MAX)?).map(Self::Change)
            }
            unknown => Err(MessageError::UnknownType(unknown)),
        }
    }
}

fn deflate(change: &SmallDelta) -> Vec<u8> {
    let plain = kreisnetz_canonical::encode(change);
    let entry_bytes: usize = change.entries().map(<[u8]>::len).sum();
    let (hashes, text) = plain.split_at(plain.len() - entry_bytes);
    let compress = || {
        let mut encoder = DeflateEncoder::new(Vec::new(), Compression::default());
        encoder.write_all(hashes)?;
        // Text compresses better in a separate block.
        encoder.flush()?;
        encoder.write_all(text)?;
        encoder.finish()
    };
    compress().expect("writing to memory does not fail")
}

fn inflate(bytes: &[u8]) -> Result<SmallDelta, MessageError> {
    let (mut decoder, mut plain) = (Decompress::new(false), Vec::with_capacity(CHANGE_BYTES_MAX));
    match decoder.decompress_vec(bytes, &mut plain, FlushDecompress::Finish) {
        Ok(Status::StreamEnd) if decoder.total_in() == bytes.len() as u64 => {
            kreisnetz_canonical::decode_extensible(&plain, CHANGE_BYTES_MAX).map_err(malformed)
        }
        _ => Err(MessageError::Malformed(format!(
            "a change is one DEFLATE stream of at most {CHANGE_BYTES_MAX} bytes"
        ))),
    }
}

/// Dial-back result for one address.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(from = "(String, String)", into = "(String, String)")]
pub struct DialledBack {
    /// The address as listed in the node's entry.
    pub address: String,
    /// One-word failure reason, or empty on success.
    pub failure: String,
}

impl From<(String, String)> for DialledBack {
    fn from((address, failure): (String, String)) -> Self {
        Self { address, failure }
    }
}

impl From<DialledBack> for (String, String) {
    fn from(DialledBack { address, failure }: DialledBack) -> Self {
        (address, failure)
    }
}

/// Error decoding a message.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum MessageError {
    /// The message type is unknown to this version. Not an offence.
    #[error("a message of type {0}, which needs a newer kreisnetz")]
    UnknownType(u64),
    /// The message is not valid deterministic CBOR for its type, or exceeds a limit.
    #[error("malformed: {0}")]
    Malformed(String),
}

/// RFC 8949 §3.1.
const MAJOR_TYPE_ARRAY: u8 = 4;

mod kind {
    pub(super) const HELLO: u64 = 0;
    pub(super) const FRONTIER: u64 = 1;
    pub(super) const DELTA: u64 = 2;
    pub(super) const IDENTITY: u64 = 3;
    pub(super) const LEAVES: u64 = 4;
    pub(super) const ENTRIES: u64 = 5;
    pub(super) const ABSENT: u64 = 6;
    pub(super) const BUSY: u64 = 7;
    pub(super) const END: u64 = 8;
    pub(super) const FINGERPRINTS: u64 = 9;
    pub(super) const LISTS: u64 = 10;
    pub(super) const OFFER: u64 = 11;
    pub(super) const CONFLICT: u64 = 12;
    pub(super) const WITNESS: u64 = 13;
    pub(super) const CLOCK: u64 = 14;
    pub(super) const LOSER: u64 = 15;
    pub(super) const DIAL_BACK: u64 = 16;
    pub(super) const BATCH: u64 = 17;
    pub(super) const CHANGE: u64 = 19;
    pub(super) const CHARTER: u64 = 20;
}

impl Request {
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Hello(hello) => kreisnetz_canonical::encode(&(kind::HELLO, hello)),
            Self::Frontier => kreisnetz_canonical::encode(&(kind::FRONTIER, NOTHING)),
            Self::Delta { publisher, since } => {
                kreisnetz_canonical::encode(&(kind::DELTA, (publisher, OptionalRank::from(*since))))
            }
            Self::Batch(wanted) => {
                let rows: Vec<_> = wanted
                    .iter()
                    .map(|(publisher, since)| (publisher, OptionalRank::from(*since)))
                    .collect();
                kreisnetz_canonical::encode(&(kind::BATCH, rows))
            }
            Self::Identity { publisher } => {
                kreisnetz_canonical::encode(&(kind::IDENTITY, publisher))
            }
            Self::Fingerprints => kreisnetz_canonical::encode(&(kind::FINGERPRINTS, NOTHING)),
            Self::Lists(buckets) => kreisnetz_canonical::encode(&(kind::LISTS, buckets)),
            Self::Offer(head) => encode_bytes(kind::OFFER, head),
            Self::Conflict { publisher } => {
                kreisnetz_canonical::encode(&(kind::CONFLICT, publisher))
            }
            Self::Loser { publisher, head } => {
                kreisnetz_canonical::encode(&(kind::LOSER, (publisher, head)))
            }
            Self::Witness { publisher } => kreisnetz_canonical::encode(&(kind::WITNESS, publisher)),
            Self::Clock => kreisnetz_canonical::encode(&(kind::CLOCK, NOTHING)),
            Self::Charter(held) => kreisnetz_canonical::encode(&(kind::CHARTER, held)),
            Self::DialBack => kreisnetz_canonical::encode(&(kind::DIAL_BACK, NOTHING)),
        }
    }

    /// Decodes a request of up to [`REQUEST_BYTES_MAX`] bytes.
    ///
    /// # Errors
    ///
    /// Returns [`MessageError`] if the request is malformed or of an unknown type.
    pub fn decode(bytes: &[u8]) -> Result<Self, MessageError> {
        match peek(bytes, REQUEST_BYTES_MAX)? {
            kind::HELLO => body(bytes, REQUEST_BYTES_MAX).map(Self::Hello),
            kind::FRONTIER => body::<[u64; 0]>(bytes, REQUEST_BYTES_MAX).map(|_| Self::Frontier),
            kind::DELTA => {
                let (publisher, since): (PublisherId, OptionalRank) =
                    body(bytes, REQUEST_BYTES_MAX)?;
                Ok(Self::Delta {
                    publisher,
                    since: since.into(),
                })
            }
            kind::BATCH => {
                let rows: Vec<(PublisherId, OptionalRank)> = list(bytes, BATCH_CATALOGS_MAX)?;
                if rows.is_empty() {
                    return Err(MessageError::Malformed("an empty batch".into()));
                }
                let wanted = rows
                    .into_iter()
                    .map(|(publisher, since)| (publisher, since.into()));
                Ok(Self::Batch(wanted.collect()))
            }
            kind::IDENTITY => {
                body(bytes, REQUEST_BYTES_MAX).map(|publisher| Self::Identity { publisher })
            }
            kind::FINGERPRINTS => {
                body::<[u64; 0]>(bytes, REQUEST_BYTES_MAX).map(|_| Self::Fingerprints)
            }
            kind::CHARTER => list(bytes, CHARTER_DIGESTS_MAX).map(Self::Charter),
            kind::LISTS => body(bytes, REQUEST_BYTES_MAX).map(Self::Lists),
            kind::OFFER => decode_bytes(bytes, HEAD_BYTES_MAX).map(Self::Offer),
            kind::CONFLICT => {
                body(bytes, REQUEST_BYTES_MAX).map(|publisher| Self::Conflict { publisher })
            }
            kind::LOSER => body(bytes, REQUEST_BYTES_MAX)
                .map(|(publisher, head)| Self::Loser { publisher, head }),
            kind::WITNESS => {
                body(bytes, REQUEST_BYTES_MAX).map(|publisher| Self::Witness { publisher })
            }
            kind::CLOCK => body::<[u64; 0]>(bytes, REQUEST_BYTES_MAX).map(|_| Self::Clock),
            kind::DIAL_BACK => body::<[u64; 0]>(bytes, REQUEST_BYTES_MAX).map(|_| Self::DialBack),
            unknown => Err(MessageError::UnknownType(unknown)),
        }
    }
}

/// CBOR `[]` or `[epoch, seq, digest]`.
#[derive(Deserialize, Serialize)]
#[serde(untagged, try_from = "RankRow")]
enum OptionalRank {
    None([u64; 0]),
    Some(Rank),
}

#[derive(Deserialize)]
struct RankRow(
    #[serde(default)] Option<u64>,
    #[serde(default)] Option<u64>,
    #[serde(default)] Option<Digest>,
);

impl TryFrom<RankRow> for OptionalRank {
    type Error = &'static str;

    fn try_from(row: RankRow) -> Result<Self, Self::Error> {
        match row {
            RankRow(None, ..) => Ok(Self::None([])),
            RankRow(Some(epoch), Some(seq), Some(digest)) => {
                Ok(Self::Some(Rank { epoch, seq, digest }))
            }
            _ => Err("an incomplete rank"),
        }
    }
}

impl From<Option<Rank>> for OptionalRank {
    fn from(rank: Option<Rank>) -> Self {
        rank.map_or(Self::None([]), Self::Some)
    }
}

impl From<OptionalRank> for Option<Rank> {
    fn from(rank: OptionalRank) -> Self {
        match rank {
            OptionalRank::None(_) => None,
            OptionalRank::Some(rank) => Some(rank),
        }
    }
}

const NOTHING: [u64; 0] = [];

impl Response {
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Hello(hello) => kreisnetz_canonical::encode(&(kind::HELLO, hello)),
            Self::Frontier(items) => kreisnetz_canonical::encode(&(kind::FRONTIER, items)),
            Self::Head { head, since } => {
                kreisnetz_canonical::encode(&(kind::DELTA, (serde_bytes::Bytes::new(head), since)))
            }
            Self::Batch(parts) => kreisnetz_canonical::encode(&(kind::BATCH, parts)),
            Self::Leaves(leaves) => kreisnetz_canonical::encode(&(kind::LEAVES, leaves)),
            Self::Entries(entries) => {
                kreisnetz_canonical::encode(&(kind::ENTRIES, byte_strings(entries)))
            }
            Self::Charters(versions) => {
                kreisnetz_canonical::encode(&(kind::CHARTER, byte_strings(versions)))
            }
            Self::Inception(inception) => encode_bytes(kind::IDENTITY, inception),
            Self::Fingerprints(fingerprints) => {
                kreisnetz_canonical::encode(&(kind::FINGERPRINTS, fingerprints))
            }
            Self::Conflict(conflict) => encode_bytes(kind::CONFLICT, conflict),
            Self::Witness(witness) => encode_bytes(kind::WITNESS, witness),
            Self::Clock(shows) => kreisnetz_canonical::encode(&(kind::CLOCK, shows.as_seconds())),
            Self::DialledBack(places) => kreisnetz_canonical::encode(&(kind::DIAL_BACK, places)),
            Self::Absent => kreisnetz_canonical::encode(&(kind::ABSENT, NOTHING)),
            Self::Busy(millis) => kreisnetz_canonical::encode(&(kind::BUSY, millis)),
            Self::End => kreisnetz_canonical::encode(&(kind::END, NOTHING)),
        }
    }

    /// Whether a frame has a type that this version does not know. Readers skip such frames.
    #[must_use]
    pub fn is_unknown(frame: &[u8]) -> bool {
        // Decoding the type alone avoids reading a large frame twice.
        peek(frame, FRAME_BYTES_MAX).is_ok_and(|kind| {
            let bare = kreisnetz_canonical::encode(&[kind]);
            matches!(Self::decode(&bare), Err(MessageError::UnknownType(_)))
        })
    }

    /// Decodes a frame of up to [`FRAME_BYTES_MAX`] bytes.
    ///
    /// # Errors
    ///
    /// Returns [`MessageError`] if the frame is malformed or of an unknown type.
    pub fn decode(bytes: &[u8]) -> Result<Self, MessageError> {
        match peek(bytes, FRAME_BYTES_MAX)? {
            kind::HELLO => body(bytes, REQUEST_BYTES_MAX).map(Self::Hello),
            kind::FRONTIER => list(bytes, FRONTIER_ITEMS_PER_FRAME).map(Self::Frontier),
            kind::DELTA => {
                let (head, since): (ByteBuf, u64) = body(bytes, FRAME_BYTES_MAX)?;
                Ok(Self::Head {
                    head: head.into_vec(),
                    since,
                })
            }
            kind::BATCH => list(bytes, BATCH_CATALOGS_MAX).map(Self::Batch),
            kind::CHARTER => {
                list(bytes, CHARTERS_PER_FRAME).map(|versions| Self::Charters(vectors(versions)))
            }
            kind::LEAVES => list(bytes, LEAVES_PER_FRAME).map(Self::Leaves),
            kind::ENTRIES => {
                list(bytes, FRAME_BYTES_MAX).map(|entries| Self::Entries(vectors(entries)))
            }
            kind::IDENTITY => decode_bytes(bytes, STATEMENT_BYTES_MAX).map(Self::Inception),
            kind::FINGERPRINTS => match list(bytes, BUCKETS)? {
                fingerprints if fingerprints.len() == BUCKETS => {
                    Ok(Self::Fingerprints(fingerprints))
                }
                _ => Err(MessageError::Malformed(format!(
                    "there are {BUCKETS} buckets"
                ))),
            },
            kind::CONFLICT => decode_bytes(bytes, CONFLICT_BYTES_MAX).map(Self::Conflict),
            kind::WITNESS => decode_bytes(bytes, WITNESS_BYTES_MAX).map(Self::Witness),
            kind::CLOCK => body(bytes, REQUEST_BYTES_MAX)
                .map(|seconds| Self::Clock(Timestamp::from_seconds(seconds))),
            kind::DIAL_BACK => list(bytes, DIALLED_BACK_MAX).map(Self::DialledBack),
            kind::ABSENT => body::<[u64; 0]>(bytes, REQUEST_BYTES_MAX).map(|_| Self::Absent),
            kind::BUSY => body(bytes, REQUEST_BYTES_MAX).map(Self::Busy),
            kind::END => body::<[u64; 0]>(bytes, REQUEST_BYTES_MAX).map(|_| Self::End),
            unknown => Err(MessageError::UnknownType(unknown)),
        }
    }
}

fn byte_strings(items: &[Vec<u8>]) -> Vec<&serde_bytes::Bytes> {
    items
        .iter()
        .map(|item| serde_bytes::Bytes::new(item))
        .collect()
}

fn vectors(items: Vec<ByteBuf>) -> Vec<Vec<u8>> {
    items.into_iter().map(ByteBuf::into_vec).collect()
}

/// Returns the type of a message without reading its body.
pub(crate) fn peek(bytes: &[u8], limit: usize) -> Result<u64, MessageError> {
    kreisnetz_canonical::leading_number(bytes)
        .filter(|_| bytes.len() <= limit)
        .ok_or_else(|| MessageError::Malformed(format!("not a message of at most {limit} bytes")))
}

pub(crate) fn body<T: DeserializeOwned>(bytes: &[u8], limit: usize) -> Result<T, MessageError> {
    let (_, body): (u64, T) =
        kreisnetz_canonical::decode_extensible(bytes, limit).map_err(malformed)?;
    Ok(body)
}

fn list<T: DeserializeOwned>(bytes: &[u8], most: usize) -> Result<Vec<T>, MessageError> {
    let items: Vec<T> = body(bytes, FRAME_BYTES_MAX)?;
    if items.len() <= most {
        Ok(items)
    } else {
        Err(MessageError::Malformed(format!(
            "more than {most} items in a frame"
        )))
    }
}

fn encode_bytes(kind: u64, body: &[u8]) -> Vec<u8> {
    kreisnetz_canonical::encode(&(kind, serde_bytes::Bytes::new(body)))
}

/// Decodes a message whose body is a byte string of at most `limit` bytes.
fn decode_bytes(bytes: &[u8], limit: usize) -> Result<Vec<u8>, MessageError> {
    match body::<ByteBuf>(bytes, FRAME_BYTES_MAX)? {
        body if body.len() <= limit => Ok(body.into_vec()),
        _ => Err(MessageError::Malformed(format!("more than {limit} bytes"))),
    }
}

fn malformed(error: kreisnetz_canonical::DecodeError) -> MessageError {
    MessageError::Malformed(error.to_string())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn hello() -> Hello {
        let fingerprint = kreisnetz_catalog::fingerprint(&[]);
        Hello {
            network: [0xff; 8],
            fingerprint,
            count: 400,
            charter: Some(u64::MAX),
        }
    }

    #[test]
    fn two_greetings_with_their_lengths_stay_under_a_hundred_bytes() {
        let request = Request::Hello(hello()).encode().len() + 4;
        let answer = Response::Hello(hello()).encode().len() + 4;
        assert!(request + answer <= 100, "{request} + {answer}");
    }

    #[test]
    fn requests_round_trip() {
        let publisher = PublisherId::from_bytes([7; 32]);
        let since = Some(Rank::from((u64::MAX, u64::MAX, Digest::of(b""))));
        let requests = [
            Request::Hello(hello()),
            Request::Frontier,
            Request::Delta { publisher, since },
            Request::Delta {
                publisher,
                since: None,
            },
            Request::Identity { publisher },
            Request::Fingerprints,
            Request::Batch(vec![(publisher, None)]),
            Request::Batch(vec![(publisher, since); BATCH_CATALOGS_MAX]),
            Request::Lists([0, 9, 255].into_iter().collect()),
            Request::Offer(vec![3; HEAD_BYTES_MAX]),
            Request::Conflict { publisher },
            Request::Loser {
                publisher,
                head: Digest::of(b""),
            },
            Request::Witness { publisher },
            Request::Clock,
            Request::DialBack,
            Request::Charter(vec![Digest::of(b""); CHARTER_DIGESTS_MAX]),
        ];
        for request in requests {
            assert_eq!(Request::decode(&request.encode()).unwrap(), request);
        }
    }

    #[test]
    fn responses_round_trip() {
        let leaf = Leaf::live("kuubu".parse().unwrap(), "asset".into(), 3, b"entry");
        let frames = [
            Response::Hello(hello()),
            Response::Frontier(Vec::new()),
            Response::Head {
                head: vec![1; 415],
                since: 0,
            },
            Response::Leaves(vec![leaf]),
            Response::Entries(vec![vec![1; 1200], vec![]]),
            Response::Inception(vec![2; STATEMENT_BYTES_MAX]),
            Response::Fingerprints(vec![kreisnetz_catalog::fingerprint(&[]); BUCKETS]),
            Response::Conflict(vec![4; CONFLICT_BYTES_MAX]),
            Response::Witness(vec![5; 4096]),
            Response::Clock(Timestamp::from_seconds(1_795_000_000)),
            Response::DialledBack(vec![DialledBack {
                address: "/ip4/84.10.0.1/tcp/4480".into(),
                failure: "refused".into(),
            }]),
            Response::Charters(vec![vec![6; 900]]),
            Response::Absent,
            Response::Busy(1500),
            Response::End,
        ];
        for frame in frames {
            assert_eq!(Response::decode(&frame.encode()).unwrap(), frame);
        }
    }

    #[test]
    fn rejects_frames_outside_limits() {
        let frames = [
            Response::Fingerprints(vec![kreisnetz_catalog::fingerprint(&[]); BUCKETS - 1]),
            Response::Inception(vec![2; STATEMENT_BYTES_MAX + 1]),
            Response::Conflict(vec![4; CONFLICT_BYTES_MAX + 1]),
            Response::Witness(vec![5; WITNESS_BYTES_MAX + 1]),
        ];
        for frame in frames {
            assert!(
                matches!(
                    Response::decode(&frame.encode()),
                    Err(MessageError::Malformed(_))
                ),
                "{frame:?}"
            );
        }
    }

    #[test]
    fn distinguishes_unknown_from_malformed() {
        assert_eq!(
            Request::decode(&kreisnetz_canonical::encode(&(99, NOTHING))),
            Err(MessageError::UnknownType(99))
        );
        assert!(matches!(
            Request::decode(&[0xff]),
            Err(MessageError::Malformed(_))
        ));
    }

    #[test]
    fn ignores_extra_elements() {
        let (publisher, rank) = (PublisherId::from_bytes([7; 32]), (1, 2, Digest::of(b"")));
        let longer_rank = (rank.0, rank.1, rank.2, "new");
        let delta = (kind::DELTA, (publisher, longer_rank, "new"), "new");
        let since = Some(rank.into());
        assert_eq!(
            Request::decode(&kreisnetz_canonical::encode(&delta)),
            Ok(Request::Delta { publisher, since })
        );
        let end = kreisnetz_canonical::encode(&(kind::END, ["new"], "new"));
        assert_eq!(Response::decode(&end), Ok(Response::End));
        assert!(!Response::is_unknown(&end));
        assert!(Response::is_unknown(&kreisnetz_canonical::encode(&(
            99, "new"
        ))));
    }

    proptest! {
        #[test]
        fn decodes_arbitrary_bytes(bytes in proptest::collection::vec(any::<u8>(), 0..300)) {
            if let Ok(request) = Request::decode(&bytes) {
                prop_assert_eq!(Request::decode(&request.encode()), Ok(request));
            }
            if let Ok(response) = Response::decode(&bytes) {
                prop_assert_eq!(Response::decode(&response.encode()), Ok(response));
            }
        }
    }
}
