//! Reasons for refusing one catalog of a bundle.

use kreisnetz_catalog::CatalogError;
use kreisnetz_identity::PublisherId;

/// Reason for refusing a catalog. Other catalogs in the bundle are unaffected.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum Refusal {
    /// The records or the head are malformed or out of order.
    #[error("the catalog is malformed")]
    Malformed,
    /// The inception or the head has a later version.
    #[error("the catalog needs a newer kreisnetz")]
    UnknownVersion,
    /// The inception or the head belongs to a different network than the bundle.
    #[error("the catalog belongs to another network")]
    WrongNetwork,
    /// The publisher is not a member. Only an importing node checks this.
    #[error("the publisher is not a member")]
    NotAdmitted,
    /// The inception does not verify.
    #[error("the identity is invalid")]
    InvalidIdentity,
    /// The publisher did not sign the head or its delegation.
    #[error("the publisher did not sign the head")]
    InvalidSignature,
    /// The leaves and entries do not match the head.
    #[error(transparent)]
    Catalog(#[from] CatalogError),
    /// The catalog is incomplete.
    #[error("the catalog is truncated")]
    Truncated,
}

/// A refused catalog.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct RefusedCatalog {
    /// The claimed publisher, if it can be read.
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
    #[must_use]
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
