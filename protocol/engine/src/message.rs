//! Wire messages of the sync protocol: requests and response frames.
//!
//! Each message is a deterministic CBOR array `[type, body]`. The transport adds a length prefix to
//! each frame. Unknown types and extra array elements are not an offence.
//!
//! To add a message, add a row to [`Request`] and one to [`Response`], serve the request in
//! `engine/serving.rs`, and describe it under "Messages" in docs/protocol.md.
//!
//! A macro declares the messages instead of serde, because each has its own limits, and an unknown
//! type must be told apart from a malformed body.

mod codec;

use std::io::Write;

use flate2::write::DeflateEncoder;
use flate2::{Compression, Decompress, FlushDecompress, Status};
use kreisnetz_catalog::{
    CONFLICT_BYTES_MAX, Fingerprint, FrontierItem, HEAD_BYTES_MAX, Leaf, Rank,
};
use kreisnetz_entries::Slug;
use kreisnetz_identity::cose::STATEMENT_BYTES_MAX;
use kreisnetz_identity::{Digest, NetworkId, PublisherId, Timestamp};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

pub use self::codec::MessageError;
use self::codec::{Field, Plain, fields, malformed, messages, require};
pub(crate) use self::codec::{body, peek};
use crate::buckets::Buckets;
use crate::limits::{
    BATCH_CATALOGS_MAX, BUCKETS, CHANGE_BYTES_MAX, CHARTER_DIGESTS_MAX, CHARTERS_PER_FRAME,
    DIAL_BACK_ADDRESSES_MAX, ENTRIES_PER_REQUEST, FRAME_BYTES_MAX, FRONTIER_ITEMS_PER_FRAME,
    GOSSIP_MESSAGE_BYTES_MAX, GOSSIP_RECEIVED_BYTES_MAX, LEAVES_PER_FRAME, REQUEST_BYTES_MAX,
};
use crate::session::RateClass;
use crate::small_delta::SmallDelta;

/// Which peers may make a request. All other peers get [`Response::Absent`].
#[derive(Clone, Copy, Debug)]
pub(crate) enum Access {
    /// Any peer.
    Anyone,
    NodesOf(PublisherId),
}

messages! {
    /// A sync protocol request.
    #[derive(Clone, Debug, Eq, PartialEq)]
    pub enum Request, bytes <= REQUEST_BYTES_MAX, policy: (RateClass, Access) {
        /// A greeting, which summarises the sender's state. The peer responds with its own.
        0 => Hello(hello: Hello),
            policy = (RateClass::Hello, Access::Anyone);
        /// Requests the peer's whole frontier.
        1 => Frontier,
            policy = (RateClass::Frontier, Access::Anyone);
        /// Requests the changes to a catalog since a given head.
        2 => Delta {
            publisher: PublisherId,
            /// The head that the requester has, or `None` to request the full catalog.
            since: Option<Rank>,
        },
            policy = (RateClass::Delta, Access::Anyone);
        /// Requests a publisher's inception.
        3 => Identity { publisher: PublisherId },
            policy = (RateClass::Identity, Access::Anyone);
        /// Requests single entries of the stored catalogs.
        5 => Entries(wanted: Vec<(PublisherId, Slug)>),
            if (1..=ENTRIES_PER_REQUEST).contains(&wanted.len()),
            policy = (RateClass::Delta, Access::Anyone);
        /// Requests the hash of each bucket of the peer's frontier.
        9 => Fingerprints,
            policy = (RateClass::Frontier, Access::Anyone);
        /// Requests the given buckets of the peer's frontier.
        10 => Lists(buckets: Buckets),
            policy = (RateClass::Frontier, Access::Anyone);
        /// Tells the receiver that its catalog has forked and that the sender has the other branch.
        /// `head` is the signed head of that branch. The response is `Busy` until it is merged.
        11 => Offer(head: Vec<u8>), if head.len() <= HEAD_BYTES_MAX,
            policy = (RateClass::Inquiry, Access::Anyone);
        /// Requests the proof that a publisher has signed two conflicting heads.
        12 => Conflict { publisher: PublisherId },
            policy = (RateClass::Inquiry, Access::Anyone);
        /// Requests the peer's wall-clock time.
        14 => Clock,
            policy = (RateClass::Inquiry, Access::Anyone);
        /// Requests a catalog that lost a fork.
        ///
        /// Only the catalog's publisher may request it, because it can contain withdrawn entries.
        15 => Loser {
            publisher: PublisherId,
            /// Digest of the signed head of the requested version.
            head: Digest,
        },
            policy = (RateClass::Inquiry, Access::NodesOf(*publisher));
        /// Asks the peer to dial us back to test our reachability.
        16 => DialBack,
            policy = (RateClass::Inquiry, Access::Anyone);
        /// Requests deltas for several catalogs.
        17 => Batch(wanted: Vec<(PublisherId, Option<Rank>)>),
            if (1..=BATCH_CATALOGS_MAX).contains(&wanted.len()),
            policy = (RateClass::Delta, Access::Anyone);
        /// Requests the charter versions whose digests are not in `known`. An empty list requests
        /// all versions.
        20 => Charter(known: Vec<Digest>), if known.len() <= CHARTER_DIGESTS_MAX,
            policy = (RateClass::Frontier, Access::Anyone);
        /// Submits the inception of a publisher that wants to become a member.
        21 => Introduce(inception: Vec<u8>), if inception.len() <= HEAD_BYTES_MAX,
            policy = (RateClass::Inquiry, Access::Anyone);
    }
}

messages! {
    /// One frame of a response.
    #[derive(Clone, Debug, PartialEq)]
    pub enum Response, bytes <= FRAME_BYTES_MAX {
        /// Response to `Hello`.
        0 => Hello(hello: Hello), bytes <= REQUEST_BYTES_MAX;
        /// A part of the peer's frontier. The items are sorted by publisher across all parts.
        1 => Frontier(items: Vec<FrontierItem>), if items.len() <= FRONTIER_ITEMS_PER_FRAME;
        /// The first frame of a delta.
        2 => Head {
            /// The signed head.
            head: Vec<u8>,
            /// Sequence number that the delta starts from, or 0 for a full catalog.
            since: u64,
        };
        /// A publisher's signed inception.
        3 => Inception(inception: Vec<u8>), if inception.len() <= STATEMENT_BYTES_MAX;
        /// A chunk of a delta's leaves, sorted by slug across all chunks.
        4 => Leaves(leaves: Vec<Leaf>), if leaves.len() <= LEAVES_PER_FRAME;
        /// A chunk of a delta's encoded entries, or the response to a request for single ones.
        5 => Entries(entries: Vec<Vec<u8>>);
        /// The responder does not have the requested data, or has nothing newer.
        6 => Absent, bytes <= REQUEST_BYTES_MAX;
        /// Retry after this many milliseconds.
        7 => Busy(millis: u64), bytes <= REQUEST_BYTES_MAX;
        /// Marks the end of a response. Without it, the response was truncated.
        8 => End, bytes <= REQUEST_BYTES_MAX;
        /// The hashes of all 256 buckets of the peer's frontier.
        9 => Fingerprints(fingerprints: Vec<Fingerprint>), if fingerprints.len() == BUCKETS;
        /// The encoded proof that a publisher has signed two conflicting heads.
        12 => Conflict(conflict: Vec<u8>), if conflict.len() <= CONFLICT_BYTES_MAX;
        /// The responder's wall-clock time.
        14 => Clock(time: Timestamp), bytes <= REQUEST_BYTES_MAX;
        /// The outcome of dialling each of the requester's addresses.
        16 => DialBack(results: Vec<DialBackResult>), if results.len() <= DIAL_BACK_ADDRESSES_MAX;
        /// The response to a batch request, with one part per publisher in request order. May be
        /// truncated.
        17 => Batch(parts: Vec<BatchPart>), if parts.len() <= BATCH_CATALOGS_MAX;
        /// Signed versions of the charter.
        20 => Charters(versions: Vec<Vec<u8>>), if versions.len() <= CHARTERS_PER_FRAME;
        /// Another frame, [compressed](crate::compression).
        22 => Deflated(deflated: Vec<u8>);
    }
}

impl Plain for BatchPart {}
impl Plain for Buckets {}
impl Plain for DialBackResult {}
impl Plain for Hello {}
impl Plain for Slug {}

impl Response {
    /// Whether a frame has a type that this version does not know. Readers skip such frames.
    pub fn is_unknown(frame: &[u8]) -> bool {
        peek(frame, FRAME_BYTES_MAX).is_ok_and(|code| !Self::TYPES.contains(&code))
    }
}

/// A greeting, which summarises the sender's state. Encoded as `[network prefix,
/// frontier fingerprint, count, charter]`.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(from = "HelloRow", into = "HelloRow")]
pub struct Hello {
    /// First eight bytes of the network ID.
    pub network: [u8; 8],
    /// Hash of the sender's frontier, which includes the sender's own catalog.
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
    pub fn network_prefix(network: &NetworkId) -> [u8; 8] {
        let mut prefix = [0; 8];
        prefix.copy_from_slice(&network.as_bytes()[..8]);
        prefix
    }
}

/// The part of a batch response that concerns one publisher. Encoded as `[[inception], [delta]]`.
///
/// If the inception or the delta is left out, it must be requested separately.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(from = "PartRow", into = "PartRow")]
pub struct BatchPart {
    /// The publisher's inception, if the requester needs it.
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
    /// A signed head with the latest changes, compressed with DEFLATE (RFC 1951).
    Change(SmallDelta),
}

impl<'a> Announcement<'a> {
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Head(head) => head.to_vec(),
            Self::Change(change) => {
                kreisnetz_cbor::encode(&(CHANGE, ByteBuf::from(deflate(change))))
            }
        }
    }

    /// Whether a gossip message contains only a signed head, judging by its first byte.
    pub fn is_head(bytes: &[u8]) -> bool {
        bytes
            .first()
            .is_none_or(|first| first >> 5 != MAJOR_TYPE_ARRAY)
    }

    /// Decodes a gossip message.
    ///
    /// A message that carries a change is limited to [`GOSSIP_MESSAGE_BYTES_MAX`] bytes, and to
    /// [`CHANGE_BYTES_MAX`] bytes after decompression.
    pub fn decode(bytes: &'a [u8]) -> Result<Self, MessageError> {
        if Self::is_head(bytes) {
            return Ok(Self::Head(bytes));
        }
        match peek(bytes, GOSSIP_RECEIVED_BYTES_MAX)? {
            // Later versions may gossip larger changes. We get those through reconciliation.
            CHANGE if bytes.len() <= GOSSIP_MESSAGE_BYTES_MAX => {
                inflate(&body::<ByteBuf>(bytes, GOSSIP_MESSAGE_BYTES_MAX)?).map(Self::Change)
            }
            unknown => Err(MessageError::UnknownType(unknown)),
        }
    }
}

fn deflate(change: &SmallDelta) -> Vec<u8> {
    let plain = kreisnetz_cbor::encode(change);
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
    let mut decoder = Decompress::new(false);
    let mut plain = Vec::with_capacity(CHANGE_BYTES_MAX);
    match decoder.decompress_vec(bytes, &mut plain, FlushDecompress::Finish) {
        Ok(Status::StreamEnd) if decoder.total_in() == bytes.len() as u64 => {
            kreisnetz_cbor::decode_extensible(&plain, CHANGE_BYTES_MAX).map_err(malformed)
        }
        _ => Err(MessageError::Malformed(format!(
            "expected one DEFLATE stream of up to {CHANGE_BYTES_MAX} bytes"
        ))),
    }
}

/// The outcome of dialling one of the requester's addresses to test its reachability.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(from = "(String, String)", into = "(String, String)")]
pub struct DialBackResult {
    /// The address, exactly as the requester has published it.
    pub address: String,
    /// The reason of a failure, such as `refused` or `no_node:403`. Empty on success.
    pub failure: String,
}

impl From<(String, String)> for DialBackResult {
    fn from((address, failure): (String, String)) -> Self {
        Self { address, failure }
    }
}

impl From<DialBackResult> for (String, String) {
    fn from(DialBackResult { address, failure }: DialBackResult) -> Self {
        (address, failure)
    }
}

/// The CBOR major type of an array (RFC 8949 §3.1).
const MAJOR_TYPE_ARRAY: u8 = 4;

/// Message type of [`Announcement::Change`].
const CHANGE: u64 = 19;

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
    fn hello_request_and_response_fit_in_100_bytes() {
        let request = Request::Hello(hello()).encode().len() + 4;
        let response = Response::Hello(hello()).encode().len() + 4;
        assert!(request + response <= 100, "{request} + {response}");
    }

    #[test]
    fn requests_survive_round_trip() {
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
            Request::Entries(vec![
                (publisher, "x".repeat(64).parse().unwrap());
                ENTRIES_PER_REQUEST
            ]),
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
            Request::Clock,
            Request::DialBack,
            Request::Introduce(vec![3; HEAD_BYTES_MAX]),
            Request::Charter(vec![Digest::of(b""); CHARTER_DIGESTS_MAX]),
        ];
        for request in requests {
            assert_eq!(Request::decode(&request.encode()).unwrap(), request);
        }
    }

    #[test]
    fn responses_survive_round_trip() {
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
            Response::Clock(Timestamp::from_seconds(1_795_000_000)),
            Response::DialBack(vec![DialBackResult {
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
    fn distinguishes_unknown_messages_from_malformed_ones() {
        assert_eq!(
            Request::decode(&kreisnetz_cbor::encode(&(99, [0; 0]))),
            Err(MessageError::UnknownType(99))
        );
        assert!(matches!(
            Request::decode(&[0xff]),
            Err(MessageError::Malformed(_))
        ));
    }

    #[test]
    fn ignores_extra_elements() {
        let publisher = PublisherId::from_bytes([7; 32]);
        let rank = (1, 2, Digest::of(b""));
        let longer_rank = (rank.0, rank.1, rank.2, "new");
        let delta = (2, (publisher, longer_rank, "new"), "new");
        let since = Some(rank.into());
        assert_eq!(
            Request::decode(&kreisnetz_cbor::encode(&delta)),
            Ok(Request::Delta { publisher, since })
        );
        let end = kreisnetz_cbor::encode(&(8, ["new"], "new"));
        assert_eq!(Response::decode(&end), Ok(Response::End));
        assert!(!Response::is_unknown(&end));
        assert!(Response::is_unknown(&kreisnetz_cbor::encode(&(99, "new"))));
    }

    proptest! {
        #[test]
        fn decoding_arbitrary_bytes_does_not_panic(bytes in proptest::collection::vec(any::<u8>(), 0..300)) {
            if let Ok(request) = Request::decode(&bytes) {
                prop_assert_eq!(Request::decode(&request.encode()), Ok(request));
            }
            if let Ok(response) = Response::decode(&bytes) {
                prop_assert_eq!(Response::decode(&response.encode()), Ok(response));
            }
        }
    }
}
