//! A node's frontier (version vector): its newest head of each publisher, and digests over them.

use std::fmt;

use kreisnetz_identity::{Digest, PublisherId, Verified};
use serde::{Deserialize, Serialize};

use crate::{Head, Rank, Ranked, merkle_root};

/// One publisher's position in a frontier, encoded as CBOR `[publisher, epoch, seq, head digest,
/// []]`. The final array contains the id of the publisher's [`Conflict`](crate::Conflict), if any.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(from = "Row", into = "Row")]
pub struct FrontierItem {
    pub publisher: PublisherId,
    pub rank: Rank,
    /// Id of the publisher's conflict, if any. Always `None` when computing a head's `seen_root`.
    pub conflict: Option<Digest>,
}

impl FrontierItem {
    /// Returns the item of a head, without a conflict.
    #[must_use]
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
            Vec::from_iter(item.conflict),
        )
    }
}

/// A 16-byte digest of a frontier. Nodes compare fingerprints to check whether they have the same
/// heads.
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

/// Returns the SHA-256 of the encoded items, truncated to 16 bytes. The items must be sorted by
/// publisher and include the node's own.
#[must_use]
pub fn fingerprint<'a>(items: impl IntoIterator<Item = &'a FrontierItem>) -> Fingerprint {
    let mut bytes = Vec::new();
    for item in items {
        bytes.extend_from_slice(&kreisnetz_canonical::encode(item));
    }
    truncated_hash(&bytes)
}

/// Combines the ordered fingerprints of a frontier's parts with SHA-256, truncated to 16 bytes.
/// After a change, only the affected part needs rehashing.
#[must_use]
pub fn combine_fingerprints(parts: &[Fingerprint]) -> Fingerprint {
    truncated_hash(&parts.iter().map(|part| part.0).collect::<Vec<_>>().concat())
}

fn truncated_hash(bytes: &[u8]) -> Fingerprint {
    let mut first = [0; 16];
    first.copy_from_slice(&Digest::of(bytes).as_bytes()[..16]);
    Fingerprint(first)
}

/// Computes a head's `seen_root`: the Merkle root over the items of all other publishers, sorted by
/// publisher.
#[must_use]
pub fn seen_root<'a>(items: impl IntoIterator<Item = &'a FrontierItem>) -> Digest {
    merkle_root(items.into_iter().map(kreisnetz_canonical::encode))
}
