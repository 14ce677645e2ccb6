//! One signed version of the charter.

use std::collections::BTreeSet;
use std::ops::Deref;
use std::sync::Arc;

use kreisnetz_cbor::decode_extensible;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::Slug;
use kreisnetz_identity::cose::{self, CoseError, Payload as _, Unsupported};
use kreisnetz_identity::{
    CheckDigits, Digest, Identity, IdentityError, NetworkId, PublicKey, PublisherId, SecretKey,
    check_digits,
};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use super::terms::{ADDRESSES_MAX, TRUSTEES_MAX, Terms, Trustee};

/// Maximum size of a signed charter version. A version of this size fits in one network frame.
pub const CHARTER_BYTES_MAX: usize = 240 * 1024;
/// Maximum size of a charter version without its signatures. The limit leaves room for all
/// signatures.
const UNSIGNED_BYTES_MAX: usize = 160 * 1024;
const NAME_BYTES_MAX: usize = 100;
const ADDRESS_BYTES_MAX: usize = 512;
const VERSION: u64 = 1;

/// Error creating or parsing a charter.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum CharterError {
    /// The input is not a valid COSE encoding of a charter.
    #[error("not a charter: {0}")]
    Cose(#[from] CoseError),
    /// The charter format is too new for this software. The sender is not at fault.
    #[error("charter format {0} needs a newer kreisnetz")]
    UnknownVersion(u64),
    #[error("invalid charter field `{0}`")]
    InvalidField(&'static str),
    /// The inception of a trustee is invalid.
    #[error("a trustee's identity is invalid: {0}")]
    Trustee(#[from] IdentityError),
    /// The version or the chain exceeds its size limit.
    #[error("the charter is too large")]
    TooLarge,
    /// No signing key was given, or a key does not belong to a trustee.
    #[error("the keys do not belong to an eligible trustee")]
    NotATrustee,
}

impl CharterError {
    /// Whether parsing failed because the data uses a newer format than this software supports.
    pub const fn needs_newer_version(&self) -> bool {
        matches!(
            self,
            Self::UnknownVersion(_) | Self::Trustee(IdentityError::UnknownVersion(_))
        )
    }
}

#[derive(Deserialize, Serialize)]
struct Payload {
    v: u64,
    name: String,
    number: u64,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    blocked: Vec<PublisherId>,
    network: NetworkId,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    trustees: Vec<TrusteeField>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    predecessor: Option<Digest>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    blocked_entries: Vec<EntryField>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    further_members: Vec<PublisherId>,
}

#[derive(Deserialize, Serialize)]
struct TrusteeField {
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    addresses: Vec<String>,
    inception: ByteBuf,
}

#[derive(Deserialize, Serialize)]
struct EntryField {
    slug: Slug,
    publisher: PublisherId,
}

impl cose::Payload for Payload {
    const DOMAIN: &'static str = "kreisnetz/charter/1";
    const BYTES_MAX: usize = CHARTER_BYTES_MAX;
}

impl Payload {
    fn check(&self) -> Result<(), CharterError> {
        let name = (1..=NAME_BYTES_MAX).contains(&self.name.len())
            && !self.name.contains(char::is_control);
        let number = self.number > 0 && (self.number == 1) == self.predecessor.is_none();
        let addresses = self.trustees.iter().all(|TrusteeField { addresses, .. }| {
            addresses.len() <= ADDRESSES_MAX
                && addresses
                    .iter()
                    .all(|address| address.len() <= ADDRESS_BYTES_MAX)
        });

        let rules = [
            ("name", name),
            ("number", number),
            ("trustees", self.trustees.len() <= TRUSTEES_MAX),
            ("addresses", addresses),
        ];
        match rules.iter().find(|(_, is_valid)| !is_valid) {
            Some((field, _)) => Err(CharterError::InvalidField(field)),
            None => Ok(()),
        }
    }
}

/// One version of the charter, with its signatures. Cheap to clone.
///
/// Use [`Self::is_approved_by`] to verify the signatures.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Charter(Arc<Parsed>);

#[derive(Debug, Eq, PartialEq)]
struct Parsed {
    bytes: Vec<u8>,
    digest: Digest,
    network: NetworkId,
    number: u64,
    predecessor: Option<Digest>,
    terms: Terms,
}

impl Deref for Charter {
    type Target = Terms;

    fn deref(&self) -> &Terms {
        &self.0.terms
    }
}

impl Charter {
    /// Creates an unsigned version that follows `predecessor`.
    pub(super) fn new(
        network: NetworkId,
        predecessor: Option<&Self>,
        mut terms: Terms,
    ) -> Result<Self, CharterError> {
        let number = predecessor
            .map_or(0, Self::number)
            .checked_add(1)
            .ok_or(CharterError::InvalidField("number"))?;

        terms.trustees.sort_by_key(Trustee::publisher);
        let trustees = terms
            .trustees
            .into_iter()
            .map(|trustee| TrusteeField {
                inception: ByteBuf::from(trustee.identity.bytes()),
                addresses: trustee.addresses,
            })
            .collect();
        let blocked_entries = terms
            .blocked_entries
            .into_iter()
            .map(|EntryKey { publisher, slug }| EntryField { slug, publisher })
            .collect();
        let payload = Payload {
            v: VERSION,
            name: terms.name,
            number,
            blocked: terms.blocked.into_iter().collect(),
            network,
            trustees,
            predecessor: predecessor.map(Self::digest),
            blocked_entries,
            further_members: terms.further_members.into_iter().collect(),
        };

        let bytes = cose::sign(&payload, &[]);
        if bytes.len() > UNSIGNED_BYTES_MAX {
            return Err(CharterError::TooLarge);
        }
        Self::parse(&bytes)
    }

    /// Parses a charter version and verifies the inceptions of its trustees. Unknown fields
    /// are ignored.
    ///
    /// # Errors
    ///
    /// Fails if the version is malformed, exceeds a limit or uses a newer format.
    pub fn parse(bytes: &[u8]) -> Result<Self, CharterError> {
        // Signatures with unknown algorithms are skipped, so only an unknown format version is an
        // error here.
        if let Err(Unsupported::Version(v)) = cose::check_version(bytes, VERSION, CHARTER_BYTES_MAX)
        {
            return Err(CharterError::UnknownVersion(v));
        }

        let signed = cose::sign_payload(bytes, CHARTER_BYTES_MAX)?;
        let payload: Payload =
            decode_extensible(&signed, CHARTER_BYTES_MAX).map_err(CoseError::Payload)?;
        if payload.v != VERSION {
            return Err(CharterError::UnknownVersion(payload.v));
        }
        payload.check()?;

        let mut trustees = Vec::new();
        for field in payload.trustees {
            trustees.push(Trustee {
                identity: Arc::new(Identity::verify(&field.inception, payload.network)?),
                addresses: field.addresses,
            });
        }
        if !trustees.is_sorted_by(|a, b| a.publisher() < b.publisher()) {
            return Err(CharterError::InvalidField("trustees"));
        }

        Ok(Self(Arc::new(Parsed {
            bytes: bytes.to_vec(),
            digest: Digest::of(&signed),
            network: payload.network,
            number: payload.number,
            predecessor: payload.predecessor,
            terms: Terms {
                name: payload.name,
                trustees,
                further_members: payload.further_members.into_iter().collect(),
                blocked: payload.blocked.into_iter().collect(),
                blocked_entries: payload
                    .blocked_entries
                    .into_iter()
                    .map(|entry| EntryKey::new(entry.publisher, entry.slug))
                    .collect(),
            },
        })))
    }

    /// Returns the version and its signatures, encoded as a `COSE_Sign` structure.
    pub fn bytes(&self) -> &[u8] {
        &self.0.bytes
    }

    /// Returns the digest that identifies this version. It does not cover the signatures.
    pub fn digest(&self) -> Digest {
        self.0.digest
    }

    /// Returns the charter's check digits, a short fingerprint for manual comparison.
    pub fn check_digits(&self) -> CheckDigits {
        check_digits(self.0.digest.as_bytes())
    }

    pub fn network(&self) -> NetworkId {
        self.0.network
    }

    /// Returns the version number, starting at 1.
    pub fn number(&self) -> u64 {
        self.0.number
    }

    /// Returns the digest of the version that this one replaces. The first has none.
    pub fn predecessor(&self) -> Option<Digest> {
        self.0.predecessor
    }

    /// Returns the terms, also available through `Deref`.
    pub fn terms(&self) -> &Terms {
        &self.0.terms
    }

    /// Returns the trustees of `predecessor` that have signed this version. A trustee counts only
    /// if enough of its root keys have signed.
    pub fn signers(&self, predecessor: &Self) -> Vec<PublisherId> {
        let valid = cose::valid_signers(self.bytes(), Payload::DOMAIN, &predecessor.root_keys());
        let has_signed = |trustee: &&Trustee| {
            let keys = trustee.identity.root_keys().iter();
            keys.filter(|key| valid.contains(key)).count() >= trustee.identity.threshold()
        };
        predecessor
            .trustees
            .iter()
            .filter(has_signed)
            .map(Trustee::publisher)
            .collect()
    }

    /// Whether this version follows `predecessor` and is signed by a majority of the predecessor's
    /// trustees.
    pub fn is_approved_by(&self, predecessor: &Self) -> bool {
        self.predecessor() == Some(predecessor.digest())
            && self.network() == predecessor.network()
            && self.number() - 1 == predecessor.number()
            && self.signers(predecessor).len() >= predecessor.majority()
    }

    pub(super) fn majority(&self) -> usize {
        self.trustees.len() / 2 + 1
    }

    pub(super) fn root_keys(&self) -> BTreeSet<PublicKey> {
        self.trustees
            .iter()
            .flat_map(|trustee| trustee.identity.root_keys().iter().copied())
            .collect()
    }

    pub(super) fn signed_with(&self, keys: &[&SecretKey]) -> Result<Self, CharterError> {
        Self::parse(&cose::cosign(self.bytes(), Payload::DOMAIN, keys)?)
    }
}
