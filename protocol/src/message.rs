//! Messages of the sync protocol: requests, and the frames of their answers.
//!
//! Every message is deterministic CBOR, an array `[type, body]`. The owner of the stream adds the
//! length of each frame. An unknown type is nobody's fault; a known one must match exactly.

use std::io::Write;

use flate2::write::DeflateEncoder;
use flate2::{Compression, Decompress, FlushDecompress, Status};
use kreisnetz_catalog::{
    EQUIVOCATION_BYTES_MAX, Fingerprint, FrontierItem, HEAD_BYTES_MAX, Leaf, Position,
};
use kreisnetz_identity::{NetworkId, PublisherId, Signature, Timestamp};
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use crate::buckets::Buckets;
use crate::limits::{
    BATCH_CATALOGS_MAX, BUCKETS, CHANGE_BYTES_MAX, DIALLED_BACK_MAX, EVENTS_PER_FRAME,
    FRAME_BYTES_MAX, FRONTIER_ITEMS_PER_FRAME, GOSSIP_MESSAGE_BYTES_MAX, HEADS_PER_FRAME,
    LEAVES_PER_FRAME, PROOFS_PER_PUBLISHER, REQUEST_BYTES_MAX, WITNESS_BYTES_MAX,
};
use crate::small_delta::SmallDelta;

/// Names a request within one engine; never sent.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct RequestId(pub(crate) u64);

/// The greeting: `[first 8 bytes of the network, features, frontier fingerprint, count, run]`.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(from = "HelloRow", into = "HelloRow")]
pub struct Hello {
    /// First eight bytes of the network's id.
    pub network: [u8; 8],
    /// [`HEARD_TWICE`], `UNCERTAIN` and [`SMALL_DELTAS`]; unknown bits are ignored.
    pub features: u64,
    /// What the sender's frontier comes to, its own head included.
    pub fingerprint: Fingerprint,
    /// Number of publishers in it.
    pub count: u64,
    /// Eight random bytes of this start, sent by nodes that sign; zero by others.
    pub run: u64,
}

/// Bit of the features in a greeting: whoever is greeted was heard under another `run` too, within
/// the last ten minutes. It asks for patience until [`Request::Processes`] proves it.
pub const HEARD_TWICE: u64 = 1;
/// Bit of the features in a greeting: the sender may be an older copy of itself: it has just
/// started, or does not know yet whether it holds the newest head of its own.
pub(crate) const UNCERTAIN: u64 = 2;

/// Bit of the features in a greeting: the sender understands [`Announcement::Change`] and
/// [`Request::Batch`]. Older nodes count both as offences. Bit 4 stood for uncompressed changes.
pub const SMALL_DELTAS: u64 = 8;

type HelloRow = (u64, u64, Fingerprint, u64, u64);

impl From<HelloRow> for Hello {
    fn from((network, features, fingerprint, count, run): HelloRow) -> Self {
        Self {
            network: network.to_be_bytes(),
            features,
            fingerprint,
            count,
            run,
        }
    }
}

impl From<Hello> for HelloRow {
    fn from(hello: Hello) -> Self {
        (
            u64::from_be_bytes(hello.network),
            hello.features,
            hello.fingerprint,
            hello.count,
            hello.run,
        )
    }
}

impl Hello {
    /// Returns the first eight bytes of a network's id.
    #[must_use]
    pub fn network_prefix(network: &NetworkId) -> [u8; 8] {
        let mut prefix = [0; 8];
        prefix.copy_from_slice(&network.as_bytes()[..8]);
        prefix
    }
}

/// What one node asks another.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Request {
    /// Do we hold the same heads? Answered by a `Hello`, and where they differ by the answerer's
    /// frontier or its fingerprints.
    Hello(Hello),
    /// Which heads do you hold?
    Frontier,
    /// What do the buckets of your frontier come to?
    Fingerprints,
    /// Which heads do you hold in these buckets?
    Lists(Buckets),
    /// What changed in this catalog since a head that I hold?
    Delta {
        /// The publisher of the catalog.
        publisher: PublisherId,
        /// The head held; none asks for the whole catalog.
        since: Option<Position>,
    },
    /// What changed in these catalogs since the heads that I hold? From 1 to [`BATCH_CATALOGS_MAX`].
    Batch(Vec<(PublisherId, Option<Position>)>),
    /// The identity log of this publisher.
    Identity {
        /// The publisher whose log is requested.
        publisher: PublisherId,
    },
    /// The heads of this publisher that you keep, from this place on.
    Heads {
        /// The publisher of the heads.
        publisher: PublisherId,
        /// The first place that is asked for.
        from: Position,
    },
    /// The proofs that this publisher contradicted itself.
    Proofs {
        /// The publisher that contradicted itself.
        publisher: PublisherId,
    },
    /// A head of your own that had seen a head of this publisher, with the path that shows it.
    Witness {
        /// Whose head is to be witnessed.
        publisher: PublisherId,
    },
    /// Two processes were heard under the key of your node. The one of them that is asked answers
    /// that it was told of the other; anybody else that nothing is held.
    Processes {
        /// By the `run` of their greetings.
        runs: [u64; 2],
        /// What the first one of them states, where it has been asked.
        signature: Option<Signature>,
    },
    /// What does your wall clock show?
    Clock,
    /// Do you reach me at the addresses that my entry names?
    DialBack,
}

/// One frame of an answer.
#[derive(Clone, Debug, PartialEq)]
pub enum Response {
    /// Answer to `Hello`.
    Hello(Hello),
    /// Part of the frontier, sorted by publisher over all parts.
    Frontier(Vec<FrontierItem>),
    /// Begins a delta: the head as signed, and the `seq` that the leaves count from, 0 for a whole
    /// list.
    Head {
        /// The signed head.
        head: Vec<u8>,
        /// Leaves with a higher `rev` follow; 0 where all do.
        since: u64,
    },
    /// The whole answer to a batch: a part for each of its first publishers, in their order.
    Batch(Vec<BatchPart>),
    /// Leaves of a delta, sorted by slug over all parts.
    Leaves(Vec<Leaf>),
    /// Bytes of entries of a delta.
    Entries(Vec<Vec<u8>>),
    /// Signed events of an identity log, in order over all parts.
    Events(Vec<Vec<u8>>),
    /// The fingerprint of each bucket of the frontier, 256 of them.
    Fingerprints(Vec<Fingerprint>),
    /// Heads of one publisher as signed, the oldest first.
    Heads(Vec<Vec<u8>>),
    /// Proofs of contradiction.
    Proofs(Vec<Vec<u8>>),
    /// One witness.
    Witness(Vec<u8>),
    /// The answerer is this process, and was told of the other one.
    Process {
        /// The answerer, by the `run` of its greetings.
        run: u64,
        /// By the key of its transport, over both numbers.
        signature: Signature,
    },
    /// What the answerer's wall clock shows.
    Clock(Timestamp),
    /// Where the answerer reached the one that asked, and where not.
    DialledBack(Vec<DialledBack>),
    /// What was asked for is not held here, or nothing newer.
    Absent,
    /// Ask again after so many milliseconds.
    Busy(u64),
    /// The answer is complete; without it an answer was cut off.
    End,
}

/// One publisher's part of the answer to a batch: CBOR `[[event, …], [delta]]`. What is left out has
/// to be asked for on its own.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(from = "PartRow", into = "PartRow")]
pub struct BatchPart {
    /// The identity log, if the request named no head and the log is short.
    pub events: Vec<Vec<u8>>,
    /// What changed, if that is little.
    pub delta: Option<SmallDelta>,
}

type PartRow = (Vec<ByteBuf>, Vec<SmallDelta>);

impl From<PartRow> for BatchPart {
    // A part with two deltas would be encoded differently, so the decoder refuses it.
    fn from((events, mut deltas): PartRow) -> Self {
        Self {
            events: vectors(events),
            delta: deltas.pop(),
        }
    }
}

impl From<BatchPart> for PartRow {
    fn from(part: BatchPart) -> Self {
        (
            part.events.into_iter().map(ByteBuf::from).collect(),
            part.delta.into_iter().collect(),
        )
    }
}

/// A message on [`Topic::Heads`].
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Announcement<'a> {
    /// A head as it was signed; not parsed yet.
    Head(&'a [u8]),
    /// A head with what it changed since the one before. It travels compressed (RFC 1951), because
    /// gossip delivers it more than once.
    Change(SmallDelta),
}

impl<'a> Announcement<'a> {
    /// Returns the bytes of the message.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Head(head) => head.to_vec(),
            Self::Change(change) => {
                kreisnetz_canonical::encode(&(kind::CHANGE, ByteBuf::from(deflate(change))))
            }
        }
    }

    /// Says whether a message claims to be a bare head, without reading the rest of it.
    #[must_use]
    pub fn is_head(bytes: &[u8]) -> bool {
        bytes.first() != Some(&ARRAY_OF_TWO)
    }

    /// Reads a message of at most [`GOSSIP_MESSAGE_BYTES_MAX`] bytes, which inflates to at most
    /// [`CHANGE_BYTES_MAX`].
    ///
    /// # Errors
    ///
    /// [`MessageError`].
    pub fn decode(bytes: &'a [u8]) -> Result<Self, MessageError> {
        if Self::is_head(bytes) {
            return Ok(Self::Head(bytes));
        }
        match peek(bytes, GOSSIP_MESSAGE_BYTES_MAX)? {
            kind::CHANGE => {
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
        // Text gets shorter codes in a block of its own.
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
            kreisnetz_canonical::decode(&plain, CHANGE_BYTES_MAX).map_err(malformed)
        }
        _ => Err(MessageError::Malformed(format!(
            "a change is one DEFLATE stream of at most {CHANGE_BYTES_MAX} bytes"
        ))),
    }
}

/// An address at which a node was dialled back.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(from = "(String, String)", into = "(String, String)")]
pub struct DialledBack {
    /// The address, as the node's entry names it.
    pub address: String,
    /// Why the node was not reached there, in a word; empty where it was.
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

/// Why bytes are no message.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum MessageError {
    /// A type that this version does not know: nobody's fault.
    #[error("a message of type {0}, which needs a newer kreisnetz")]
    UnknownType(u64),
    /// Not deterministic CBOR of the type, or beyond a limit.
    #[error("malformed: {0}")]
    Malformed(String),
}

/// The first byte of `[type, body]` (RFC 8949 §3.1).
const ARRAY_OF_TWO: u8 = 0x82;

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
    pub(super) const HEADS: u64 = 11;
    pub(super) const PROOFS: u64 = 12;
    pub(super) const WITNESS: u64 = 13;
    pub(super) const CLOCK: u64 = 14;
    pub(super) const PROCESSES: u64 = 15;
    pub(super) const DIAL_BACK: u64 = 16;
    pub(super) const BATCH: u64 = 17;
    pub(super) const CHANGE: u64 = 19;
}

impl Request {
    /// Returns the bytes of the request.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Hello(hello) => kreisnetz_canonical::encode(&(kind::HELLO, hello)),
            Self::Frontier => kreisnetz_canonical::encode(&(kind::FRONTIER, NOTHING)),
            Self::Delta { publisher, since } => {
                kreisnetz_canonical::encode(&(kind::DELTA, (publisher, numbers(*since))))
            }
            Self::Batch(wanted) => {
                let rows: Vec<_> = wanted
                    .iter()
                    .map(|(publisher, since)| (publisher, numbers(*since)))
                    .collect();
                kreisnetz_canonical::encode(&(kind::BATCH, rows))
            }
            Self::Identity { publisher } => {
                kreisnetz_canonical::encode(&(kind::IDENTITY, publisher))
            }
            Self::Fingerprints => kreisnetz_canonical::encode(&(kind::FINGERPRINTS, NOTHING)),
            Self::Lists(buckets) => kreisnetz_canonical::encode(&(kind::LISTS, buckets)),
            Self::Heads { publisher, from } => {
                kreisnetz_canonical::encode(&(kind::HEADS, (publisher, from.epoch, from.seq)))
            }
            Self::Proofs { publisher } => kreisnetz_canonical::encode(&(kind::PROOFS, publisher)),
            Self::Witness { publisher } => kreisnetz_canonical::encode(&(kind::WITNESS, publisher)),
            Self::Processes { runs, signature } => kreisnetz_canonical::encode(&(
                kind::PROCESSES,
                (runs, signature_bytes(signature.as_ref())),
            )),
            Self::Clock => kreisnetz_canonical::encode(&(kind::CLOCK, NOTHING)),
            Self::DialBack => kreisnetz_canonical::encode(&(kind::DIAL_BACK, NOTHING)),
        }
    }

    /// Reads a request of at most [`REQUEST_BYTES_MAX`] bytes.
    ///
    /// # Errors
    ///
    /// [`MessageError`].
    pub fn decode(bytes: &[u8]) -> Result<Self, MessageError> {
        match peek(bytes, REQUEST_BYTES_MAX)? {
            kind::HELLO => body(bytes, REQUEST_BYTES_MAX).map(Self::Hello),
            kind::FRONTIER => body::<[u64; 0]>(bytes, REQUEST_BYTES_MAX).map(|_| Self::Frontier),
            kind::DELTA => {
                let (publisher, since): (PublisherId, Vec<u64>) = body(bytes, REQUEST_BYTES_MAX)?;
                Ok(Self::Delta {
                    publisher,
                    since: position(&since)?,
                })
            }
            kind::BATCH => {
                let rows: Vec<(PublisherId, Vec<u64>)> = list(bytes, BATCH_CATALOGS_MAX)?;
                if rows.is_empty() {
                    return Err(MessageError::Malformed("an empty batch".into()));
                }
                let wanted = rows
                    .iter()
                    .map(|(publisher, since)| Ok((*publisher, position(since)?)));
                wanted.collect::<Result<_, _>>().map(Self::Batch)
            }
            kind::IDENTITY => {
                body(bytes, REQUEST_BYTES_MAX).map(|publisher| Self::Identity { publisher })
            }
            kind::FINGERPRINTS => {
                body::<[u64; 0]>(bytes, REQUEST_BYTES_MAX).map(|_| Self::Fingerprints)
            }
            kind::LISTS => body(bytes, REQUEST_BYTES_MAX).map(Self::Lists),
            kind::HEADS => {
                let (publisher, epoch, seq) = body(bytes, REQUEST_BYTES_MAX)?;
                Ok(Self::Heads {
                    publisher,
                    from: Position { epoch, seq },
                })
            }
            kind::PROOFS => {
                body(bytes, REQUEST_BYTES_MAX).map(|publisher| Self::Proofs { publisher })
            }
            kind::WITNESS => {
                body(bytes, REQUEST_BYTES_MAX).map(|publisher| Self::Witness { publisher })
            }
            kind::CLOCK => body::<[u64; 0]>(bytes, REQUEST_BYTES_MAX).map(|_| Self::Clock),
            kind::DIAL_BACK => body::<[u64; 0]>(bytes, REQUEST_BYTES_MAX).map(|_| Self::DialBack),
            kind::PROCESSES => {
                signed(bytes).map(|(runs, signature)| Self::Processes { runs, signature })
            }
            unknown => Err(MessageError::UnknownType(unknown)),
        }
    }
}

fn numbers(position: Option<Position>) -> Vec<u64> {
    position.map_or_else(Vec::new, |position| vec![position.epoch, position.seq])
}

fn position(numbers: &[u64]) -> Result<Option<Position>, MessageError> {
    match *numbers {
        [] => Ok(None),
        [epoch, seq] => Ok(Some(Position { epoch, seq })),
        _ => Err(MessageError::Malformed(
            "a place has an epoch and a number".into(),
        )),
    }
}

const NOTHING: [u64; 0] = [];

impl Response {
    /// Returns the bytes of the frame.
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
            Self::Events(events) => {
                kreisnetz_canonical::encode(&(kind::IDENTITY, byte_strings(events)))
            }
            Self::Fingerprints(fingerprints) => {
                kreisnetz_canonical::encode(&(kind::FINGERPRINTS, fingerprints))
            }
            Self::Heads(heads) => kreisnetz_canonical::encode(&(kind::HEADS, byte_strings(heads))),
            Self::Proofs(proofs) => {
                kreisnetz_canonical::encode(&(kind::PROOFS, byte_strings(proofs)))
            }
            Self::Witness(witness) => {
                kreisnetz_canonical::encode(&(kind::WITNESS, serde_bytes::Bytes::new(witness)))
            }
            Self::Process { run, signature } => kreisnetz_canonical::encode(&(
                kind::PROCESSES,
                (run, signature_bytes(Some(signature))),
            )),
            Self::Clock(shows) => kreisnetz_canonical::encode(&(kind::CLOCK, shows.as_seconds())),
            Self::DialledBack(places) => kreisnetz_canonical::encode(&(kind::DIAL_BACK, places)),
            Self::Absent => kreisnetz_canonical::encode(&(kind::ABSENT, NOTHING)),
            Self::Busy(millis) => kreisnetz_canonical::encode(&(kind::BUSY, millis)),
            Self::End => kreisnetz_canonical::encode(&(kind::END, NOTHING)),
        }
    }

    /// Reads a frame of at most [`FRAME_BYTES_MAX`] bytes.
    ///
    /// # Errors
    ///
    /// [`MessageError`].
    pub fn decode(bytes: &[u8]) -> Result<Self, MessageError> {
        let kind = match *bytes {
            // Peeking would read a large frame once more; `body` checks its form anyway.
            [ARRAY_OF_TWO, kind, ..] if u64::from(kind) <= kind::ENTRIES => u64::from(kind),
            _ => peek(bytes, FRAME_BYTES_MAX)?,
        };
        match kind {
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
            kind::LEAVES => list(bytes, LEAVES_PER_FRAME).map(Self::Leaves),
            kind::ENTRIES => {
                list(bytes, FRAME_BYTES_MAX).map(|entries| Self::Entries(vectors(entries)))
            }
            kind::IDENTITY => {
                list(bytes, EVENTS_PER_FRAME).map(|events| Self::Events(vectors(events)))
            }
            kind::FINGERPRINTS => match list(bytes, BUCKETS)? {
                fingerprints if fingerprints.len() == BUCKETS => {
                    Ok(Self::Fingerprints(fingerprints))
                }
                _ => Err(MessageError::Malformed(format!(
                    "there are {BUCKETS} buckets"
                ))),
            },
            kind::HEADS => pieces(bytes, HEADS_PER_FRAME, HEAD_BYTES_MAX).map(Self::Heads),
            kind::PROOFS => {
                pieces(bytes, PROOFS_PER_PUBLISHER, EQUIVOCATION_BYTES_MAX).map(Self::Proofs)
            }
            kind::WITNESS => body::<ByteBuf>(bytes, WITNESS_BYTES_MAX + 8)
                .map(|witness| Self::Witness(witness.into_vec())),
            kind::CLOCK => body(bytes, REQUEST_BYTES_MAX)
                .map(|seconds| Self::Clock(Timestamp::from_seconds(seconds))),
            kind::DIAL_BACK => list(bytes, DIALLED_BACK_MAX).map(Self::DialledBack),
            kind::PROCESSES => match signed(bytes)? {
                (run, Some(signature)) => Ok(Self::Process { run, signature }),
                (_, None) => Err(MessageError::Malformed(
                    "a process signs what it states".into(),
                )),
            },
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

pub(crate) fn peek(bytes: &[u8], limit: usize) -> Result<u64, MessageError> {
    let (kind, _): (u64, IgnoredAny) =
        kreisnetz_canonical::peek(bytes, limit).map_err(malformed)?;
    Ok(kind)
}

pub(crate) fn body<T: Serialize + DeserializeOwned>(
    bytes: &[u8],
    limit: usize,
) -> Result<T, MessageError> {
    let (_, body): (u64, T) = kreisnetz_canonical::decode(bytes, limit).map_err(malformed)?;
    Ok(body)
}

fn list<T: Serialize + DeserializeOwned>(
    bytes: &[u8],
    most: usize,
) -> Result<Vec<T>, MessageError> {
    let items: Vec<T> = body(bytes, FRAME_BYTES_MAX)?;
    if items.len() <= most {
        Ok(items)
    } else {
        Err(MessageError::Malformed(format!(
            "more than {most} items in a frame"
        )))
    }
}

/// Reads byte strings of which each has a limit of its own.
fn pieces(bytes: &[u8], most: usize, longest: usize) -> Result<Vec<Vec<u8>>, MessageError> {
    let pieces = vectors(list(bytes, most)?);
    let fit = pieces.iter().all(|piece| piece.len() <= longest);
    if fit {
        Ok(pieces)
    } else {
        Err(MessageError::Malformed(format!(
            "a part of more than {longest} bytes"
        )))
    }
}

fn signature_bytes(signature: Option<&Signature>) -> &serde_bytes::Bytes {
    serde_bytes::Bytes::new(signature.map_or(&[], |signature| &signature.as_bytes()[..]))
}

/// Reads something and the signature under it; no bytes are none.
fn signed<T: Serialize + DeserializeOwned>(
    bytes: &[u8],
) -> Result<(T, Option<Signature>), MessageError> {
    let (stated, signature): (T, ByteBuf) = body(bytes, REQUEST_BYTES_MAX)?;
    match signature[..].try_into() {
        Ok(signature) => Ok((stated, Some(Signature::from_bytes(signature)))),
        Err(_) if signature.is_empty() => Ok((stated, None)),
        Err(_) => Err(MessageError::Malformed("a signature has 64 bytes".into())),
    }
}

fn malformed(error: kreisnetz_canonical::DecodeError) -> MessageError {
    MessageError::Malformed(error.to_string())
}

/// What gossip is about.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Topic {
    /// Heads, one [`Announcement`] a message.
    Heads,
    /// Proofs of contradictions, one a message.
    Proofs,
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
            features: 0,
            fingerprint,
            count: 400,
            run: u64::MAX,
        }
    }

    #[test]
    fn two_greetings_with_their_lengths_stay_under_a_hundred_bytes() {
        let request = Request::Hello(hello()).encode().len() + 4;
        let answer = Response::Hello(hello()).encode().len() + 4;
        assert!(request + answer <= 100, "{request} + {answer}");
    }

    #[test]
    fn every_request_reads_back() {
        let publisher = PublisherId::from_bytes([7; 32]);
        let since = Some(Position {
            epoch: 1,
            seq: u64::MAX,
        });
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
            Request::Heads {
                publisher,
                from: Position { epoch: 2, seq: 9 },
            },
            Request::Proofs { publisher },
            Request::Witness { publisher },
            Request::Processes {
                runs: [7, 0],
                signature: None,
            },
            Request::Processes {
                runs: [u64::MAX, 1],
                signature: Some(Signature::from_bytes([6; 64])),
            },
            Request::Clock,
            Request::DialBack,
        ];
        for request in requests {
            assert_eq!(Request::decode(&request.encode()).unwrap(), request);
        }
    }

    #[test]
    fn every_frame_reads_back() {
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
            Response::Events(vec![vec![2; 600]]),
            Response::Fingerprints(vec![kreisnetz_catalog::fingerprint(&[]); BUCKETS]),
            Response::Heads(vec![vec![3; 415]; 64]),
            Response::Proofs(vec![vec![4; 836]]),
            Response::Witness(vec![5; 4096]),
            Response::Process {
                run: 9,
                signature: Signature::from_bytes([6; 64]),
            },
            Response::Clock(Timestamp::from_seconds(1_795_000_000)),
            Response::DialledBack(vec![DialledBack {
                address: "/ip4/84.10.0.1/tcp/4480".into(),
                failure: "refused".into(),
            }]),
            Response::Absent,
            Response::Busy(1500),
            Response::End,
        ];
        for frame in frames {
            assert_eq!(Response::decode(&frame.encode()).unwrap(), frame);
        }
    }

    #[test]
    fn parts_beyond_their_number_or_length_are_refused() {
        let frames = [
            Response::Fingerprints(vec![kreisnetz_catalog::fingerprint(&[]); BUCKETS - 1]),
            Response::Heads(vec![vec![3; 415]; 65]),
            Response::Heads(vec![vec![3; 513]]),
            Response::Proofs(vec![vec![4; 9]; 5]),
            Response::Witness(vec![5; 4200]),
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
    fn a_type_of_a_later_version_is_told_from_nonsense() {
        assert_eq!(
            Request::decode(&kreisnetz_canonical::encode(&(99, NOTHING))),
            Err(MessageError::UnknownType(99))
        );
        assert!(matches!(
            Request::decode(&[0xff]),
            Err(MessageError::Malformed(_))
        ));
    }

    proptest! {
        #[test]
        fn any_bytes_end_in_a_message_or_an_error(bytes in proptest::collection::vec(any::<u8>(), 0..300)) {
            if let Ok(request) = Request::decode(&bytes) {
                prop_assert_eq!(request.encode(), bytes.clone());
            }
            if let Ok(response) = Response::decode(&bytes) {
                prop_assert_eq!(response.encode(), bytes);
            }
        }
    }
}
