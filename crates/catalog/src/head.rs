//! The signed head of a catalog, and the order of heads. One signature covers all entries.

use kreisnetz_identity::{
    Delegation, DelegationError, Digest, Identity, NetworkId, PublisherId, Signed, Signer,
    Timestamp, Verified, cose,
};
use serde::{Deserialize, Serialize};

/// Maximum size of a signed head. A typical head takes about 700 bytes. The rest is
/// reserved for future additions, such as post-quantum signatures.
pub const HEAD_BYTES_MAX: usize = 16 * 1024;
const VERSION: u64 = 2;

/// The summary of a catalog that its publisher signs, including the Merkle root.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Head {
    v: u64,
    /// Sequence number of the head. It restarts at 1 when the signing key changes.
    pub seq: u64,
    /// Digest of the previous head. `None` if and only if `seq` is 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub prev: Option<Digest>,
    /// Merkle root of the catalog.
    pub root: Digest,
    /// Total size of the catalog's entries in bytes, excluding withdrawn entries.
    pub bytes: u64,
    /// Number of leaves, including tombstones.
    pub count: u64,
    /// Generation number of the signing key.
    pub epoch: u64,
    /// Signing time, for display only. Not validated.
    pub issued: Timestamp,
    /// The network that the publisher belongs to.
    pub network: NetworkId,
    /// The owner of the catalog.
    pub publisher: PublisherId,
    /// The certificate that authorises the signing key.
    ///
    /// Embedding it costs about 300 bytes. In return, the inception is enough to verify any head,
    /// and key changes need not arrive in order.
    pub delegation: Signed<Delegation>,
    /// Revision up to which expired tombstones have been removed.
    pub purge_floor: u64,
}

impl cose::Payload for Head {
    const DOMAIN: &'static str = "kreisnetz/head/1";
    const BYTES_MAX: usize = HEAD_BYTES_MAX;
}

/// The version number of a catalog: an epoch and a sequence number. After a fork, two heads can
/// have the same version number.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize)]
pub struct Position {
    /// Generation number of the signing key.
    pub epoch: u64,
    /// Sequence number within the epoch.
    pub seq: u64,
}

/// The sort key of a publisher's heads. A higher rank means a newer head.
///
/// Encoded as CBOR `[epoch, seq, digest]`.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Hash, PartialEq, Serialize)]
#[serde(from = "(u64, u64, Digest)", into = "(u64, u64, Digest)")]
pub struct Rank {
    /// Generation number of the signing key.
    pub epoch: u64,
    /// Sequence number within the epoch.
    pub seq: u64,
    /// Digest of the signed head.
    pub digest: Digest,
}

impl Ord for Rank {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        (self.epoch, self.seq, self.digest).cmp(&(other.epoch, other.seq, other.digest))
    }
}

impl PartialOrd for Rank {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl Rank {
    pub const fn position(self) -> Position {
        Position {
            epoch: self.epoch,
            seq: self.seq,
        }
    }
}

impl From<(u64, u64, Digest)> for Rank {
    fn from((epoch, seq, digest): (u64, u64, Digest)) -> Self {
        Self { epoch, seq, digest }
    }
}

impl From<Rank> for (u64, u64, Digest) {
    fn from(rank: Rank) -> Self {
        (rank.epoch, rank.seq, rank.digest)
    }
}

/// A signed head that has a [`Rank`].
pub trait Ranked {
    fn rank(&self) -> Rank;
}

impl Ranked for Verified<Head> {
    fn rank(&self) -> Rank {
        (self.epoch, self.seq, self.digest()).into()
    }
}

impl Ranked for Signed<Head> {
    fn rank(&self) -> Rank {
        (self.claims().epoch, self.claims().seq, self.digest()).into()
    }
}

#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum HeadError {
    /// The bytes are not a head in a `COSE_Sign1` envelope.
    #[error(transparent)]
    Cose(#[from] cose::CoseError),
    /// The head's format is too new for this software. The sender is not at fault.
    #[error("head with {0} needs a newer kreisnetz")]
    UnknownVersion(#[from] cose::Unsupported),
    #[error("invalid field `{0}`")]
    InvalidField(&'static str),
}

/// Error verifying a well-formed head.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum HeadVerifyError {
    /// The head names a different network than the publisher's inception.
    #[error("the head and its publisher belong to different networks")]
    WrongNetwork,
    /// The signing key is not authorised by the publisher.
    #[error(transparent)]
    Delegation(#[from] DelegationError),
    #[error("invalid head signature")]
    Signature,
}

impl Head {
    /// Returns an unsigned head for an empty catalog, with sequence number 1.
    ///
    /// Most callers should use [`Revision::sign`](crate::Revision::sign) instead.
    pub fn first(signer: &Signer, issued: Timestamp) -> Self {
        let empty = crate::merkle_root(Vec::<Vec<u8>>::new());
        Self {
            v: VERSION,
            seq: 1,
            prev: None,
            root: empty,
            bytes: 0,
            count: 0,
            epoch: signer.epoch(),
            issued,
            network: signer.identity().network(),
            publisher: signer.publisher(),
            delegation: signer.delegation().clone(),
            purge_floor: 0,
        }
    }

    pub const fn position(&self) -> Position {
        Position {
            epoch: self.epoch,
            seq: self.seq,
        }
    }

    /// Whether the head contains `delegation`. Signatures are not compared, because the same
    /// delegation can be validly signed in several ways.
    pub fn has_delegation(&self, delegation: &Signed<Delegation>) -> bool {
        self.delegation.claims() == delegation.claims()
    }

    fn check(&self) -> Result<(), HeadError> {
        let delegation = self.delegation.claims();
        let rules = [
            ("v", self.v == VERSION),
            ("seq", self.seq > 0),
            ("epoch", self.epoch == delegation.epoch),
            ("publisher", self.publisher == delegation.publisher),
            ("prev", self.prev.is_none() == (self.seq == 1)),
            ("count", self.count <= crate::LEAVES_MAX as u64),
            ("bytes", self.bytes <= crate::CATALOG_BYTES_MAX),
            ("purge_floor", self.purge_floor < self.seq),
        ];
        match rules.iter().find(|(_, is_valid)| !is_valid) {
            Some((field, _)) => Err(HeadError::InvalidField(field)),
            None => Ok(()),
        }
    }
}

/// Parses a head without verifying any signatures.
///
/// # Errors
///
/// Fails if the head is malformed, has a field out of bounds or uses a later version.
pub fn parse_head(bytes: &[u8]) -> Result<Signed<Head>, HeadError> {
    cose::check_supported::<Head>(bytes, VERSION)?;
    let head = cose::parse_sign1::<Head>(bytes).map_err(|error| {
        unsupported_delegation(bytes).map_or(HeadError::Cose(error), HeadError::UnknownVersion)
    })?;
    head.claims().check()?;
    cose::check_version(
        head.claims().delegation.bytes(),
        VERSION,
        cose::STATEMENT_BYTES_MAX,
    )?;
    Ok(head)
}

fn unsupported_delegation(head: &[u8]) -> Option<cose::Unsupported> {
    #[derive(Deserialize)]
    struct Embedded {
        delegation: serde_bytes::ByteBuf,
    }
    let payload = cose::sign1_payload(head, HEAD_BYTES_MAX).ok()?;
    let Embedded { delegation } =
        kreisnetz_cbor::decode_extensible(&payload, HEAD_BYTES_MAX).ok()?;
    cose::check_supported::<Delegation>(&delegation, VERSION).err()
}

/// Verifies the signatures of a head against its publisher's identity. Does not check
/// whether a newer head exists.
///
/// # Errors
///
/// Fails if a signature is invalid or the network does not match.
pub fn verify_head(
    head: Signed<Head>,
    identity: &Identity,
) -> Result<Verified<Head>, HeadVerifyError> {
    let claims = head.claims();
    if claims.network != identity.network() {
        return Err(HeadVerifyError::WrongNetwork);
    }

    claims.delegation.check(identity)?;
    let signer = claims.delegation.claims().signer;
    head.verify(&signer).map_err(|_| HeadVerifyError::Signature)
}
