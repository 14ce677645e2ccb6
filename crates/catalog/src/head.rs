//! The signed head of a catalog, and the order of heads. One signature covers all entries.

use kreisnetz_identity::{
    Delegation, DelegationError, Digest, Identity, NetworkId, PublisherId, Signed, Signer,
    Timestamp, Verified, cose,
};
use serde::{Deserialize, Serialize};

/// Maximum size of a signed head. With one root key it has about 700 bytes; the rest is for later
/// versions, such as three post-quantum signatures.
pub const HEAD_BYTES_MAX: usize = 16 * 1024;
const VERSION: u64 = 1;

/// Payload of a head: the state of a catalog, and the heads of others that its publisher had seen.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Head {
    v: u64,
    /// Number of this head. It starts at 1 in each epoch.
    pub seq: u64,
    /// Digest of the previous head; `None` exactly if `seq` is 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub prev: Option<Digest>,
    /// Merkle root over the leaves.
    pub root: Digest,
    /// Sum of the lengths of the live entries.
    pub bytes: u64,
    /// Number of leaves, including tombstones.
    pub count: u64,
    /// Epoch of the delegation.
    pub epoch: u64,
    /// Time of signing, by the signer's clock. Used for display only, and may have any value.
    pub issued: Timestamp,
    /// The network that the publisher belongs to.
    pub network: NetworkId,
    /// The owner of the catalog.
    pub publisher: PublisherId,
    /// Merkle root over the frontier of all other publishers at the time of signing.
    pub seen_root: Digest,
    /// The delegation to the key that signs this head. Because it is embedded, the inception is
    /// enough to verify any head.
    pub delegation: Signed<Delegation>,
    /// Tombstones up to this `rev` are purged, unless they are permanent.
    pub purge_floor: u64,
}

impl cose::Payload for Head {
    const DOMAIN: &'static str = "kreisnetz/head/1";
    const BYTES_MAX: usize = HEAD_BYTES_MAX;
}

/// Epoch and number of a head. After a fork, two heads can have the same position.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize)]
pub struct Position {
    /// Epoch of the delegation; compared first.
    pub epoch: u64,
    /// Number of the head within its epoch.
    pub seq: u64,
}

/// The total order of a publisher's heads; CBOR `[epoch, seq, digest]`.
///
/// Of all validly signed heads whose catalogs verify, the one with the highest rank is the catalog.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Hash, PartialEq, Serialize)]
#[serde(from = "(u64, u64, Digest)", into = "(u64, u64, Digest)")]
pub struct Rank {
    /// Epoch of the delegation.
    pub epoch: u64,
    /// Number of the head within its epoch.
    pub seq: u64,
    /// Digest of the signed head.
    pub digest: Digest,
}

impl Ord for Rank {
    /// The ordering rule.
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
    /// Returns epoch and number.
    #[must_use]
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

/// A signed head, verified or not.
pub trait Ranked {
    /// Returns the head's rank.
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

/// Error parsing a head.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum HeadError {
    /// Not a `COSE_Sign1` with a head as its payload.
    #[error(transparent)]
    Cose(#[from] cose::CoseError),
    /// A later version of the format, which is not the sender's fault.
    #[error("a head with {0}, which needs a newer kreisnetz")]
    UnknownVersion(#[from] cose::Unsupported),
    /// The named field is invalid.
    #[error("the field `{0}` is outside its bounds")]
    Bounds(&'static str),
}

/// Error verifying a well-formed head.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum HeadRefused {
    /// The head names another network than its publisher's inception.
    #[error("the head belongs to another network than its publisher")]
    Network,
    /// The publisher's root keys did not sign the delegation.
    #[error(transparent)]
    Delegation(#[from] DelegationError),
    /// The delegated key did not sign the head.
    #[error("the signature of the head is not valid")]
    Signature,
}

impl Head {
    /// Returns the unsigned head of an empty catalog, as the first of the signer's epoch.
    ///
    /// [`Revision::sign`](crate::Revision::sign) is the usual way to a head.
    #[must_use]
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
            seen_root: empty,
            delegation: signer.delegation().clone(),
            purge_floor: 0,
        }
    }

    /// Returns epoch and number.
    #[must_use]
    pub const fn position(&self) -> Position {
        Position {
            epoch: self.epoch,
            seq: self.seq,
        }
    }

    /// Whether the head names this delegation. Payloads are compared, because a thief of the signing
    /// key can replace its signature on the delegation with another valid one.
    #[must_use]
    pub fn is_under(&self, delegation: &Signed<Delegation>) -> bool {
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
            Some((field, _)) => Err(HeadError::Bounds(field)),
            None => Ok(()),
        }
    }
}

/// Parses a head and checks its version and bounds, but no signature.
///
/// # Errors
///
/// [`HeadError`].
pub fn parse_head(bytes: &[u8]) -> Result<Signed<Head>, HeadError> {
    cose::check_supported::<Head>(bytes, VERSION)?;
    let head = cose::parse_sign1::<Head>(bytes).map_err(|error| {
        unsupported_delegation(bytes).map_or(HeadError::Cose(error), HeadError::UnknownVersion)
    })?;
    head.claims().check()?;
    cose::check_version(head.claims().delegation.bytes(), VERSION)?;
    Ok(head)
}

fn unsupported_delegation(head: &[u8]) -> Option<cose::Unsupported> {
    #[derive(Deserialize)]
    struct Embedded {
        delegation: serde_bytes::ByteBuf,
    }
    let payload = cose::sign1_payload(head, HEAD_BYTES_MAX).ok()?;
    let Embedded { delegation } =
        kreisnetz_canonical::decode_extensible(&payload, HEAD_BYTES_MAX).ok()?;
    cose::check_supported::<Delegation>(&delegation, VERSION).err()
}

/// Verifies that the publisher's root keys signed the delegation, and that the delegated key signed
/// the head. Whether a higher head exists is a separate question.
///
/// # Errors
///
/// [`HeadRefused`].
pub fn verify_head(head: Signed<Head>, identity: &Identity) -> Result<Verified<Head>, HeadRefused> {
    let claims = head.claims();
    if claims.network != identity.network() {
        return Err(HeadRefused::Network);
    }
    claims.delegation.check(identity)?;
    let signer = claims.delegation.claims().signer;
    head.verify(&signer).map_err(|_| HeadRefused::Signature)
}
