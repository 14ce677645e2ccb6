//! The inception: the statement that creates a publisher and fixes its root keys.

use kreisnetz_cbor::decode_extensible;
use serde::de::value::{self, StrDeserializer};
use serde::{Deserialize, Serialize};

use crate::cose::{self, CoseError, Unsupported};
use crate::{Ags, NetworkId, PublicKey, PublisherId, SecretKey, Verified};

/// Maximum size of a signed inception.
pub const INCEPTION_BYTES_MAX: usize = 16 * 1024;
/// Maximum number of root keys per publisher. The limit is low because every head includes
/// their signatures.
pub const ROOT_KEYS_MAX: usize = 5;
const NAME_BYTES_MAX: usize = 200;
const VERSION: u64 = 1;

/// A publisher's type of organisation.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Class {
    /// A rural county or an independent city. It has a five-digit AGS.
    County,
    /// A research institute, association or company. It has no AGS.
    Partner,
}

/// A publisher's inception, which lists its root keys.
///
/// It is a `COSE_Sign` (RFC 9052 §4.1), signed by all root keys.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Inception {
    v: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    ags: Option<Ags>,
    keys: Vec<PublicKey>,
    name: String,
    class: Class,
    network: NetworkId,
    threshold: usize,
}

impl cose::Payload for Inception {
    const DOMAIN: &'static str = "kreisnetz/inception/1";
    const BYTES_MAX: usize = INCEPTION_BYTES_MAX;
}

impl Inception {
    fn check(&self) -> Result<(), IdentityError> {
        let ags = match self.class {
            Class::County => self.ags.is_some(),
            Class::Partner => self.ags.is_none(),
        };
        let name = (1..=NAME_BYTES_MAX).contains(&self.name.len())
            && !self.name.contains(char::is_control);
        let count = self.keys.len();
        let keys = (1..=ROOT_KEYS_MAX).contains(&count) && self.keys.is_sorted_by(|a, b| a < b);
        let threshold = (count / 2 + 1..=count).contains(&self.threshold);

        let rules = [
            ("v", self.v == VERSION),
            ("ags", ags),
            ("name", name),
            ("keys", keys),
            ("threshold", threshold),
        ];
        match rules.iter().find(|(_, is_valid)| !is_valid) {
            Some((field, _)) => Err(IdentityError::InvalidField(field)),
            None => Ok(()),
        }
    }
}

/// Error creating or verifying an [`Identity`].
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum IdentityError {
    /// The input is not a `COSE_Sign` that contains an inception.
    #[error(transparent)]
    Cose(#[from] CoseError),
    /// The document's format is too new for this software.
    #[error("inception with {0} needs a newer kreisnetz")]
    UnknownVersion(#[from] Unsupported),
    #[error("invalid field `{0}`")]
    InvalidField(&'static str),
    /// The identity belongs to a different network.
    #[error("the identity belongs to another network")]
    WrongNetwork,
    /// A signature is invalid, missing or superfluous.
    #[error("the inception is not signed by all of its root keys")]
    Signatures,
}

/// A publisher's verified inception. The document never changes.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Identity(Verified<Inception>);

impl Identity {
    /// Creates a new identity and signs it with `root_keys`. `threshold` is the number of root keys
    /// that will be needed to authorise a signing key.
    ///
    /// # Errors
    ///
    /// Returns [`IdentityError::InvalidField`] if one of these conditions is not met:
    ///
    /// - The AGS (`ags`) fits the class.
    /// - The name has 1 to 200 bytes and no control characters.
    /// - There are 1 to [`ROOT_KEYS_MAX`] distinct keys.
    /// - The threshold is a majority of the keys.
    pub fn create(
        network: NetworkId,
        class: Class,
        ags: Option<Ags>,
        name: &str,
        root_keys: &[&SecretKey],
        threshold: usize,
    ) -> Result<Self, IdentityError> {
        let mut keys: Vec<PublicKey> = root_keys.iter().map(|key| key.public()).collect();
        keys.sort_unstable();
        let inception = Inception {
            v: VERSION,
            ags,
            keys,
            name: name.to_owned(),
            class,
            network,
            threshold,
        };
        inception.check()?;
        Self::verify(&cose::sign(&inception, root_keys), network)
    }

    /// Verifies a signed inception and checks that it belongs to `network`.
    ///
    /// # Errors
    ///
    /// Fails if the document is invalid, has a newer format or belongs to another network.
    pub fn verify(bytes: &[u8], network: NetworkId) -> Result<Self, IdentityError> {
        let identity = Self::verify_in_any_network(bytes)?;
        if identity.network() == network {
            Ok(identity)
        } else {
            Err(IdentityError::WrongNetwork)
        }
    }

    /// Verifies a signed inception without checking which network it belongs to.
    ///
    /// # Errors
    ///
    /// Any [`IdentityError`] except [`IdentityError::WrongNetwork`].
    pub fn verify_in_any_network(bytes: &[u8]) -> Result<Self, IdentityError> {
        #[derive(Deserialize)]
        struct ClassField {
            class: String,
        }

        cose::check_supported::<Inception>(bytes, VERSION)?;
        let payload = cose::sign_payload(bytes, INCEPTION_BYTES_MAX)?;
        if let Ok(ClassField { class }) = decode_extensible(&payload, payload.len())
            && Class::deserialize(StrDeserializer::<value::Error>::new(&class)).is_err()
        {
            return Err(Unsupported::Class.into());
        }

        let signed = cose::parse_sign::<Inception>(bytes)?;
        signed.claims().check()?;
        cose::verify_sign(&signed, |keys| keys == signed.claims().keys)
            .map_err(|_| IdentityError::Signatures)?;
        Ok(Self(signed.assume_verified()))
    }

    /// Returns the signed inception in its encoded form.
    pub fn bytes(&self) -> &[u8] {
        self.0.bytes()
    }

    /// Returns the publisher's id, which is the digest of the signed inception.
    pub fn publisher(&self) -> PublisherId {
        self.0.digest().into()
    }

    /// Returns the network that the publisher belongs to.
    pub fn network(&self) -> NetworkId {
        self.0.network
    }

    /// Returns the class that the publisher claims.
    pub fn class(&self) -> Class {
        self.0.class
    }

    /// Returns the AGS that the publisher claims, or `None` for a partner
    /// organisation.
    pub fn ags(&self) -> Option<Ags> {
        self.0.ags
    }

    /// Returns the name that the publisher claims. This is untrusted text.
    pub fn name(&self) -> &str {
        &self.0.name
    }

    /// Returns the root keys, sorted.
    pub fn root_keys(&self) -> &[PublicKey] {
        &self.0.keys
    }

    /// Returns the number of root keys that are needed to authorise a signing key.
    pub fn threshold(&self) -> usize {
        self.0.threshold
    }
}
