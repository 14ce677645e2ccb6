//! Reasons for refusing one catalog of a bundle.

use kreisnetz_catalog::CatalogError;
use kreisnetz_identity::PublisherId;

/// Reason for refusing a catalog. Other catalogs in the bundle are unaffected.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum Refusal {
    /// The catalog's records are malformed or out of order.
    #[error("the catalog is malformed")]
    Malformed,
    /// The catalog uses a newer format version than this program supports.
    #[error("the catalog needs a newer kreisnetz")]
    UnknownVersion,
    /// The catalog belongs to a different network than the bundle.
    #[error("the catalog belongs to another network")]
    WrongNetwork,
    /// The publisher is not a member of the network. Only imports check this.
    #[error("the publisher is not a member")]
    NotAdmitted,
    /// The publisher's inception is invalid.
    #[error("the identity is invalid")]
    InvalidIdentity,
    /// The catalog's signature is invalid or was made with an unauthorised key.
    #[error("the publisher did not sign the head")]
    InvalidSignature,
    /// The contents of the catalog differ from what the publisher signed.
    #[error(transparent)]
    Catalog(#[from] CatalogError),
    /// The catalog is incomplete.
    #[error("the catalog is truncated")]
    Truncated,
}

#[derive(Clone, Debug, Eq, PartialEq)]
pub struct RefusedCatalog {
    /// The publisher that the catalog claims to be from, if known. The claim is not verified.
    pub publisher: Option<PublisherId>,
    pub refusal: Refusal,
}

/// Every code that [`Refusal::code`] returns.
pub const REFUSAL_CODES: &[&str] = &[
    "encoding_invalid",
    "unknown_version",
    "network_mismatch",
    "not_admitted",
    "bad_identity",
    "signature_invalid",
    "hash_mismatch",
    "cut_off",
];

impl Refusal {
    /// Returns the stable code that the API reports.
    pub const fn code(&self) -> &'static str {
        match self {
            Self::Malformed => "encoding_invalid",
            Self::UnknownVersion => "unknown_version",
            Self::WrongNetwork => "network_mismatch",
            Self::NotAdmitted => "not_admitted",
            Self::InvalidIdentity => "bad_identity",
            Self::InvalidSignature => "signature_invalid",
            Self::Catalog(_) => "hash_mismatch",
            Self::Truncated => "cut_off",
        }
    }
}
