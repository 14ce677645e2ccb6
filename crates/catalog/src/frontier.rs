//! The frontier of a node: the newest head that it holds of every publisher, and the Merkle root
//! over them.

use std::fmt;

use kreisnetz_identity::{Digest, PublisherId, Verified};
use serde::{Deserialize, Serialize};

use crate::{Head, Rank, Ranked, merkle_root};

/// CBOR `[publisher, epoch, seq, digest of the head, []]`. The last list contains the id of the
/// publisher's [`Conflict`](crate::Conflict), if one is kept.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(from = "Row", into = "Row")]
pub struct FrontierItem {
    /// The publisher of the head.
    pub publisher: PublisherId,
    /// Epoch, number and digest of the head.
    pub rank: Rank,
    /// Always `None` under a `seen_root`.
    pub conflict: Option<Digest>,
}

impl FrontierItem {
    /// Returns the item of a head, without a conflict.
    #[must_use]
    pub fn of(head: &Verified<Head>) -> Self {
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

/// Sixteen bytes by which two nodes see that they hold the same heads.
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
            .map_err(|_| "a fingerprint has 16 bytes")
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

/// Returns the fingerprint of items sorted by publisher, one's own too: SHA-256 over their
/// encodings, cut to 16 bytes.
#[must_use]
pub fn fingerprint<'a>(items: impl IntoIterator<Item = &'a FrontierItem>) -> Fingerprint {
    let mut bytes = Vec::new();
    for item in items {
        bytes.extend_from_slice(&kreisnetz_canonical::encode(item));
    }
    cut(&bytes)
}

/// Returns the fingerprint of a whole frontier from those of its parts, in their order: SHA-256
/// over them, cut to 16 bytes. A change costs the part that it lies in, not all publishers.
#[must_use]
pub fn fingerprint_of(parts: &[Fingerprint]) -> Fingerprint {
    cut(&parts.iter().map(|part| part.0).collect::<Vec<_>>().concat())
}

fn cut(bytes: &[u8]) -> Fingerprint {
    let mut first = [0; 16];
    first.copy_from_slice(&Digest::of(bytes).as_bytes()[..16]);
    Fingerprint(first)
}

/// Returns the Merkle root over the items of all others, sorted by publisher, which a head states
/// as `seen_root`.
#[must_use]
pub fn seen_root<'a>(items: impl IntoIterator<Item = &'a FrontierItem>) -> Digest {
    merkle_root(items.into_iter().map(kreisnetz_canonical::encode))
}
