//! Witnesses: signed evidence that one county has seen another publisher's head.
//!
//! Each head's `seen_root` is the Merkle root of its publisher's frontier. A frontier item with its
//! inclusion path therefore proves that the publisher had seen a particular head. It does not imply
//! endorsement or reveal when that head was first seen.

use kreisnetz_identity::{Digest, Identity, PublisherId, Signed, Timestamp, Verified};
use serde_bytes::{ByteBuf, Bytes};

use crate::{
    FrontierItem, Head, HeadError, HeadVerifyError, InclusionPath, parse_head, seen_root,
    verify_head,
};

/// Maximum size of a witness in bytes. With 16,384 publishers, a witness takes about 1.3 KiB.
pub const WITNESS_BYTES_MAX: usize = crate::HEAD_BYTES_MAX + 2 * 1024;

/// Unverified evidence that a county has seen another publisher's catalog head.
///
/// Encoded as CBOR `[head, item, index, size, [hashes]]`.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Witness {
    head: Signed<Head>,
    item: FrontierItem,
    path: InclusionPath,
}

/// Verified evidence that a county has seen another publisher's head.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct VerifiedWitness {
    head: Verified<Head>,
    item: FrontierItem,
    path: InclusionPath,
}

/// Error parsing or verifying a witness.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum WitnessError {
    /// The witness is malformed or too large.
    #[error("malformed witness")]
    Malformed,
    /// The signed head of the witnessing county is malformed.
    #[error(transparent)]
    Head(#[from] HeadError),
    /// The head of the witnessing county was not signed by the given identity.
    #[error(transparent)]
    Refused(#[from] HeadVerifyError),
    /// A publisher is acting as the witness of its own catalog head.
    #[error("a county cannot witness its own head")]
    SelfWitness,
    /// The Merkle path does not prove that the witnessing county has seen the head.
    #[error("the item is not included in the head's frontier")]
    Path,
}

/// The result of comparing a witnessed head with a given head.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum HeadRelation {
    /// The witness has seen the given head.
    Same,
    /// The witness has seen a later head that is signed with the same key.
    Later,
    /// The witness has seen a different head with the same version number.
    Contradicts,
}

type Row = (ByteBuf, FrontierItem, u64, u64, Vec<Digest>);

impl Witness {
    /// Parses a witness without verifying it.
    ///
    /// # Errors
    ///
    /// [`WitnessError::Malformed`], [`WitnessError::Head`] or [`WitnessError::SelfWitness`].
    pub fn parse(bytes: &[u8]) -> Result<Self, WitnessError> {
        let (head, item, index, size, hashes): Row =
            kreisnetz_canonical::decode_extensible(bytes, WITNESS_BYTES_MAX)
                .map_err(|_| WitnessError::Malformed)?;
        let head = parse_head(&head)?;
        if head.claims().publisher == item.publisher {
            return Err(WitnessError::SelfWitness);
        }
        Ok(Self {
            head,
            item,
            path: InclusionPath::new(index, size, hashes),
        })
    }

    /// Parses a witness statement and verifies it against its author's identity.
    ///
    /// # Errors
    ///
    /// Fails if the statement is malformed, is about its own author, or has an invalid signature or
    /// path.
    pub fn verify(bytes: &[u8], identity: &Identity) -> Result<VerifiedWitness, WitnessError> {
        Self::parse(bytes)?.verify_with(identity)
    }

    /// Returns the publisher that claims to have signed this statement.
    #[must_use]
    pub const fn author(&self) -> PublisherId {
        self.head.claims().publisher
    }

    /// Returns the catalog version that the witness has seen.
    #[must_use]
    pub const fn item(&self) -> &FrontierItem {
        &self.item
    }

    /// Returns the epoch of the witness's signing key. The value has not been verified.
    #[must_use]
    pub const fn epoch(&self) -> u64 {
        self.head.claims().epoch
    }

    /// Returns the claimed signing time.
    #[must_use]
    pub const fn issued(&self) -> Timestamp {
        self.head.claims().issued
    }

    fn verify_with(self, identity: &Identity) -> Result<VerifiedWitness, WitnessError> {
        let head = verify_head(self.head, identity)?;
        if !self
            .path
            .proves(&head.seen_root, &kreisnetz_canonical::encode(&self.item))
        {
            return Err(WitnessError::Path);
        }
        Ok(VerifiedWitness {
            head,
            item: self.item,
            path: self.path,
        })
    }
}

impl VerifiedWitness {
    /// Builds evidence that the signer of `head` has seen the catalog of `subject`.
    ///
    /// `frontier` must be sorted by publisher. Returns `None` if it does not match `head` or does
    /// not contain `subject`.
    #[must_use]
    pub fn from_frontier(
        head: Verified<Head>,
        frontier: &[FrontierItem],
        subject: &PublisherId,
    ) -> Option<Self> {
        if seen_root(frontier) != head.seen_root {
            return None;
        }
        let index = frontier
            .binary_search_by(|item| item.publisher.cmp(subject))
            .ok()?;
        let encoded: Vec<Vec<u8>> = frontier.iter().map(kreisnetz_canonical::encode).collect();
        Some(Self {
            head,
            item: frontier[index],
            path: InclusionPath::for_leaf(&encoded, index)?,
        })
    }

    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let Self { head, item, path } = self;
        kreisnetz_canonical::encode(&(
            Bytes::new(head.bytes()),
            item,
            path.index(),
            path.size(),
            path.hashes(),
        ))
    }

    #[must_use]
    pub fn author(&self) -> PublisherId {
        self.head.publisher
    }

    /// Returns the time at which the witness signed.
    #[must_use]
    pub fn issued(&self) -> Timestamp {
        self.head.issued
    }

    /// Returns the catalog version that the witness has seen.
    #[must_use]
    pub const fn item(&self) -> &FrontierItem {
        &self.item
    }

    /// Returns the signed head of the witnessing county.
    #[must_use]
    pub const fn head(&self) -> &Verified<Head> {
        &self.head
    }

    /// Compares `head` with the head that the witness has seen.
    ///
    /// Returns `None` if the witness saw an earlier head, or one from another publisher or epoch. A
    /// later epoch does not confirm `head`, because it may be a recovery from key theft.
    #[must_use]
    pub fn relation_to(&self, head: &Verified<Head>) -> Option<HeadRelation> {
        let (item, position) = (&self.item, head.position());
        if item.publisher != head.publisher || item.rank.epoch != position.epoch {
            return None;
        }
        match item.rank.seq.cmp(&position.seq) {
            std::cmp::Ordering::Less => None,
            std::cmp::Ordering::Greater => Some(HeadRelation::Later),
            std::cmp::Ordering::Equal if item.rank.digest == head.digest() => {
                Some(HeadRelation::Same)
            }
            std::cmp::Ordering::Equal => Some(HeadRelation::Contradicts),
        }
    }
}
