//! A node's frontier: its newest head of each publisher, and digests over them.

use std::fmt;

use kreisnetz_identity::{Digest, PublisherId, Verified};
use serde::{Deserialize, Serialize};

use crate::{Head, Rank, Ranked};

/// One item of a frontier: a publisher and its newest known head.
///
/// Encoded as CBOR `[publisher, epoch, seq, head digest, [conflict id]]`. The last array may be
/// empty.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(from = "Row", into = "Row")]
pub struct FrontierItem {
    pub publisher: PublisherId,
    pub rank: Rank,
    /// Id of the publisher's [`Conflict`](crate::Conflict), if any.
    pub conflict: Option<Digest>,
}

impl FrontierItem {
    pub fn from_head(head: &Verified<Head>) -> Self {
        Self {
            publisher: head.publisher,
            rank: head.rank(),
            conflict: None,
        }
    }
}

type Row = (PublisherId, u64, u64, Digest, Vec<Digest>);

impl From<Row> for FrontierItem {
    fn from((publisher, epoch, seq, digest, conflict): Row) -> Self {
        Self {
            publisher,
            rank: Rank { epoch, seq, digest },
            conflict: conflict.first().copied(),
        }
    }
}

impl From<FrontierItem> for Row {
    fn from(item: FrontierItem) -> Self {
        let Rank { epoch, seq, digest } = item.rank;
        (
            item.publisher,
            epoch,
            seq,
            digest,
            item.conflict.into_iter().collect(),
        )
    }
}

/// A 16-byte hash of a frontier. Nodes with equal fingerprints have the same catalogs.
#[derive(Clone, Copy, Deserialize, Eq, PartialEq, Serialize)]
#[serde(try_from = "serde_bytes::ByteBuf", into = "serde_bytes::ByteBuf")]
pub struct Fingerprint([u8; 16]);

impl TryFrom<serde_bytes::ByteBuf> for Fingerprint {
    type Error = &'static str;

    fn try_from(bytes: serde_bytes::ByteBuf) -> Result<Self, Self::Error> {
        bytes
            .as_slice()
            .try_into()
            .map(Self)
            .map_err(|_| "fingerprint must be 16 bytes")
    }
}

impl From<Fingerprint> for serde_bytes::ByteBuf {
    fn from(fingerprint: Fingerprint) -> Self {
        Self::from(fingerprint.0)
    }
}

impl fmt::Debug for Fingerprint {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            formatter,
            "Fingerprint({:032x})",
            u128::from_be_bytes(self.0)
        )
    }
}

/// Returns the fingerprint (truncated SHA-256) of a frontier.
///
/// `items` must be sorted by publisher and must include the item for the node's own catalog.
pub fn fingerprint<'a>(items: impl IntoIterator<Item = &'a FrontierItem>) -> Fingerprint {
    let mut bytes = Vec::new();
    for item in items {
        bytes.extend_from_slice(&kreisnetz_cbor::encode(item));
    }
    truncated_hash(&bytes)
}

/// Hashes a list of fingerprints into one, using SHA-256 truncated to 16 bytes.
pub fn combine_fingerprints(parts: &[Fingerprint]) -> Fingerprint {
    truncated_hash(&parts.iter().map(|part| part.0).collect::<Vec<_>>().concat())
}

fn truncated_hash(bytes: &[u8]) -> Fingerprint {
    let mut first = [0; 16];
    first.copy_from_slice(&Digest::of(bytes).as_bytes()[..16]);
    Fingerprint(first)
}
