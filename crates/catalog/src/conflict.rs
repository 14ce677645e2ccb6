//! Conflicts: two heads of one publisher with the same epoch and sequence number.
//!
//! The cause may be a restored snapshot, a cloned machine or a stolen key. A conflict does not
//! affect the catalog and is kept only for display.
//!
//! Conflicts are not gossiped, because a thief can sign any number of them. They spread when
//! neighbours compare their state.

use std::cmp::Reverse;

use kreisnetz_identity::cose::{self, STATEMENT_BYTES_MAX};
use kreisnetz_identity::{Digest, Identity, PublisherId, Verified};
use serde_bytes::{ByteBuf, Bytes};

use crate::{HEAD_BYTES_MAX, Head, HeadError, HeadVerifyError, Position, parse_head, verify_head};

/// Maximum size of an encoded conflict, in any format version.
pub const CONFLICT_BYTES_MAX: usize = 2 * STATEMENT_BYTES_MAX + 1024;

/// Proof that a publisher has signed two different catalogs under the same version number.
///
/// Encoded as CBOR `[head, head]`, sorted by digest.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Conflict {
    heads: [Verified<Head>; 2],
}

#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum ConflictError {
    /// The input is not a sorted pair of conflicting heads.
    #[error("not a pair of conflicting heads")]
    Malformed,
    #[error(transparent)]
    Head(#[from] HeadError),
    /// One of the heads does not have a valid signature of the publisher.
    #[error(transparent)]
    Refused(#[from] HeadVerifyError),
}

impl Conflict {
    /// Returns the conflict between two heads, if there is one.
    pub fn between(a: &Verified<Head>, b: &Verified<Head>) -> Option<Self> {
        // Bytes are compared, because the heads may differ in unknown fields only.
        let payload = |head: &Verified<Head>| cose::sign1_payload(head.bytes(), HEAD_BYTES_MAX);
        let conflicts = a.publisher == b.publisher
            && a.position() == b.position()
            && a.digest() != b.digest()
            && payload(a) != payload(b);
        if !conflicts {
            return None;
        }

        let mut heads = [a.clone(), b.clone()];
        heads.sort_by_key(Verified::digest);
        Some(Self { heads })
    }

    /// Verifies an encoded conflict against the publisher's identity.
    ///
    /// # Errors
    ///
    /// Fails if a head is invalid or the heads do not conflict.
    pub fn verify(bytes: &[u8], identity: &Identity) -> Result<Self, ConflictError> {
        let (first, second): (ByteBuf, ByteBuf) =
            kreisnetz_cbor::decode_extensible(bytes, CONFLICT_BYTES_MAX)
                .map_err(|_| ConflictError::Malformed)?;
        let first = verify_head(parse_head(&first)?, identity)?;
        let second = verify_head(parse_head(&second)?, identity)?;
        if first.digest() >= second.digest() {
            return Err(ConflictError::Malformed);
        }
        Self::between(&first, &second).ok_or(ConflictError::Malformed)
    }

    /// Whether this conflict replaces `other`. The later conflict wins, and the lower id breaks
    /// ties.
    pub fn supersedes(&self, other: &Self) -> bool {
        (self.position(), Reverse(self.id())) > (other.position(), Reverse(other.id()))
    }

    pub fn encode(&self) -> Vec<u8> {
        let [a, b] = &self.heads;
        kreisnetz_cbor::encode(&(Bytes::new(a.bytes()), Bytes::new(b.bytes())))
    }

    pub fn id(&self) -> Digest {
        Digest::of(&self.encode())
    }

    /// Returns the publisher of both heads.
    pub fn publisher(&self) -> PublisherId {
        self.heads[0].publisher
    }

    /// Returns the epoch and sequence number that both heads share.
    pub fn position(&self) -> Position {
        self.heads[0].position()
    }

    /// Returns the losing head, then the winning one.
    pub const fn heads(&self) -> &[Verified<Head>; 2] {
        &self.heads
    }
}
