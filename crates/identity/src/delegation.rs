//! Delegations, by which the root keys authorise a signing key for one epoch.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use serde_bytes::ByteBuf;

use crate::cose::{self, CoseError};
use crate::{Identity, PublicKey, PublisherId, SecretKey, Signed, Timestamp};

/// Maximum size of a signed delegation. A typical one takes about 330 bytes.
pub const DELEGATION_BYTES_MAX: usize = 12 * 1024;
/// Generation number of a publisher's first signing key.
pub const FIRST_EPOCH: u64 = 1;
const VERSION: u64 = 1;

/// A certificate in which a publisher's root keys authorise a signing key.
///
/// It is a `COSE_Sign` (RFC 9052 §4.1), signed by that key and by exactly [`Identity::threshold`]
/// root keys.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Delegation {
    v: u64,
    /// Generation number of the signing key, at least 1. The highest generation wins.
    pub epoch: u64,
    /// The signing key. Must not be a root key.
    pub signer: PublicKey,
    pub publisher: PublisherId,
}

impl cose::Payload for Delegation {
    const DOMAIN: &'static str = "kreisnetz/delegation/1";
    const BYTES_MAX: usize = DELEGATION_BYTES_MAX;
}

/// Error creating or verifying a delegation.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum DelegationError {
    /// Not a `COSE_Sign` with a delegation as its payload.
    #[error(transparent)]
    Cose(#[from] CoseError),
    /// The format version is unknown, or the epoch is 0.
    #[error("the version or the epoch of the delegation is invalid")]
    InvalidField,
    /// The delegation belongs to a different publisher.
    #[error("the delegation belongs to another publisher")]
    WrongPublisher,
    /// A signature is invalid, missing or superfluous.
    #[error("the delegation is not signed by the root keys and the signing key")]
    Signatures,
    /// The delegation is for a different signing key.
    #[error("the delegation is for a different signing key")]
    WrongKey,
}

impl Signed<Delegation> {
    /// Parses a signed delegation without checking its signatures.
    pub fn parse(bytes: &[u8]) -> Result<Self, DelegationError> {
        let signed = cose::parse_sign::<Delegation>(bytes)?;
        if signed.claims().v == VERSION && signed.claims().epoch >= FIRST_EPOCH {
            Ok(signed)
        } else {
            Err(DelegationError::InvalidField)
        }
    }

    /// Verifies the signatures against the publisher's root keys.
    pub fn check(&self, identity: &Identity) -> Result<(), DelegationError> {
        let Delegation {
            signer, publisher, ..
        } = self.claims();
        if *publisher != identity.publisher() {
            return Err(DelegationError::WrongPublisher);
        }
        let is_root = |key: &PublicKey| identity.root_keys().contains(key);
        cose::verify_sign(self, |keys| {
            keys.len() == identity.threshold() + 1
                && keys.contains(signer)
                && keys.iter().all(|key| is_root(key) != (key == signer))
        })
        .map_err(|_| DelegationError::Signatures)
    }
}

/// Serializes the delegation as a byte string, for embedding in a head.
impl Serialize for Signed<Delegation> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(self.bytes())
    }
}

impl<'de> Deserialize<'de> for Signed<Delegation> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::parse(&ByteBuf::deserialize(deserializer)?).map_err(de::Error::custom)
    }
}

/// Returns the epoch for a new signing key: the Unix time, but at least `highest_known + 1`.
///
/// Using the time lets a machine supersede older keys without knowing their epochs.
pub fn next_epoch(now: Timestamp, highest_known: Option<u64>) -> u64 {
    let highest = highest_known.unwrap_or(FIRST_EPOCH);
    now.as_seconds().max(highest.saturating_add(1))
}

/// A catalog signing key with the delegation that authorises it.
#[derive(Debug)]
pub struct Signer {
    identity: Arc<Identity>,
    delegation: Signed<Delegation>,
    key: SecretKey,
}

impl Signer {
    /// Uses `root_keys` to authorise `key` as the publisher's signing key.
    ///
    /// # Errors
    ///
    /// Returns [`DelegationError::Signatures`] if too few of the keys are root keys of the
    /// identity, and [`DelegationError::InvalidField`] if `epoch` is 0.
    pub fn delegate(
        identity: Arc<Identity>,
        root_keys: &[&SecretKey],
        key: SecretKey,
        epoch: u64,
    ) -> Result<Self, DelegationError> {
        let delegation = Delegation {
            v: VERSION,
            epoch,
            signer: key.public(),
            publisher: identity.publisher(),
        };

        let given: BTreeMap<PublicKey, &SecretKey> =
            root_keys.iter().map(|key| (key.public(), *key)).collect();
        let keys: Vec<&SecretKey> = identity
            .root_keys()
            .iter()
            .filter_map(|root| given.get(root).copied())
            .take(identity.threshold())
            .chain([&key])
            .collect();

        let bytes = cose::sign(&delegation, &keys);
        Self::new(identity, &bytes, key)
    }

    /// Verifies a signed delegation and pairs it with its key.
    ///
    /// # Errors
    ///
    /// Fails if the delegation is invalid, or is for another publisher or key.
    pub fn new(
        identity: Arc<Identity>,
        delegation: &[u8],
        key: SecretKey,
    ) -> Result<Self, DelegationError> {
        let delegation = Signed::parse(delegation)?;
        delegation.check(&identity)?;
        if delegation.claims().signer != key.public() {
            return Err(DelegationError::WrongKey);
        }
        Ok(Self {
            identity,
            delegation,
            key,
        })
    }

    /// Returns the identity that the key signs for.
    pub const fn identity(&self) -> &Arc<Identity> {
        &self.identity
    }

    /// Returns the publisher that the key signs for.
    pub const fn publisher(&self) -> PublisherId {
        self.delegation.claims().publisher
    }

    /// Returns the generation number of the signing key.
    pub const fn epoch(&self) -> u64 {
        self.delegation.claims().epoch
    }

    pub const fn delegation(&self) -> &Signed<Delegation> {
        &self.delegation
    }

    pub const fn key(&self) -> &SecretKey {
        &self.key
    }
}
