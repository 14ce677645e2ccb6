//! Proof files: one catalog entry with everything needed to verify it offline.
//!
//! A proof shows whether the catalog of a signed head contains a slug. It also shows which other
//! counties have seen that head.
//!
//! A proof has three limitations. A newer head may exist. The signing key may have been replaced or
//! stolen. The publisher may not be the county that it claims to be. Users rule out the last case
//! by comparing check digits.

mod file;
mod report;

use kreisnetz_entries::Slug;
use kreisnetz_identity::{Identity, IdentityError, NetworkId, Verified};

use crate::{Head, HeadError, HeadVerifyError, Leaf, VerifiedWitness, WitnessError, parse_head};
use file::ProofFile;
pub use report::{ProofReport, ProvenClaim, ProvenPublisher, ProvenWitness};

/// Maximum size of a proof file.
pub const PROOF_BYTES_MAX: usize = 3 * 1024 * 1024;
/// Maximum number of witnesses in a proof.
pub const PROOF_WITNESSES_MAX: usize = 64;

/// Input for building a proof.
#[derive(Clone, Debug)]
pub struct ProofInput<'a> {
    pub head: &'a Verified<Head>,
    /// The publisher's identity.
    pub identity: &'a Identity,
    /// All Merkle leaves of the catalog, sorted by slug.
    pub leaves: &'a [Leaf],
    /// The slug whose presence or absence is to be proven.
    pub slug: &'a Slug,
    /// The encoded entry, or `None` if it is withdrawn or absent.
    pub entry: Option<&'a [u8]>,
    /// Witness statements from other counties about the catalog, each paired with its signer's
    /// identity. Statements about an earlier or unrelated catalog version are ignored.
    pub witnesses: Vec<(VerifiedWitness, Identity)>,
}

/// An encoded proof file.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Proof {
    bytes: Vec<u8>,
}

/// Error building or verifying a proof.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum ProofError {
    /// The proof exceeds the size or witness limit.
    #[error("proof exceeds {PROOF_BYTES_MAX} bytes or {PROOF_WITNESSES_MAX} witnesses")]
    TooLarge,
    /// The file is malformed.
    #[error("not a proof file: {0}")]
    Malformed(String),
    /// The proof uses a format version that this software does not support.
    #[error("proof version {0} needs a newer kreisnetz")]
    UnknownVersion(u64),
    /// The proof belongs to a different network than expected.
    #[error("the proof belongs to another network")]
    WrongNetwork,
    /// The publisher's identity document is invalid.
    #[error("invalid publisher identity: {0}")]
    Identity(IdentityError),
    /// The head is malformed.
    #[error("invalid head: {0}")]
    Head(#[from] HeadError),
    /// The head is not signed by the publisher's key.
    #[error("invalid head: {0}")]
    Refused(#[from] HeadVerifyError),
    /// The Merkle leaf is malformed or has the wrong slug.
    #[error("the leaf does not match the slug")]
    Leaf,
    /// The inclusion path does not match the head's root.
    #[error("the leaf is not included in the head's catalog")]
    Path,
    /// The entry does not match its leaf.
    #[error("the entry does not match its signed leaf")]
    Entry,
    /// The neighbouring leaves do not prove that the slug is absent.
    #[error("the neighbouring leaves do not prove the slug's absence")]
    Neighbours,
    /// A witness (evidence that another county has seen the catalog) is invalid.
    #[error("invalid witness {index}: {error}")]
    Witness {
        /// One-based index of the witness.
        index: usize,
        error: WitnessError,
    },
    /// The identity document of a witnessing county is invalid.
    #[error("invalid identity of witness {index}: {error}")]
    WitnessIdentity {
        /// One-based index of the witness.
        index: usize,
        error: IdentityError,
    },
    /// The witness at this one-based index is irrelevant or out of order.
    #[error("witness {0} is unrelated to this head or out of order")]
    UnexpectedWitness(usize),
}

impl Proof {
    /// Builds a proof file.
    ///
    /// If there are too many witnesses, those that contradict the catalog take priority, followed
    /// by the oldest.
    ///
    /// # Errors
    ///
    /// [`ProofError::Entry`] or [`ProofError::Neighbours`] if the input is inconsistent.
    pub fn build(input: ProofInput<'_>) -> Result<Self, ProofError> {
        let bytes = ProofFile::build(input)?.encode();
        Ok(Self { bytes })
    }

    #[must_use]
    pub fn into_bytes(self) -> Vec<u8> {
        self.bytes
    }

    /// Verifies a proof file and reports what it proves.
    ///
    /// Evidence of a conflicting catalog version is not an error. It appears in the report.
    ///
    /// # Errors
    ///
    /// Fails if any part of the proof is invalid.
    pub fn verify(bytes: &[u8], network: Option<NetworkId>) -> Result<ProofReport, ProofError> {
        let file = ProofFile::parse(bytes)?;
        let claimed = parse_head(&file.head)?;
        let network = network.unwrap_or(claimed.claims().network);
        if claimed.claims().network != network {
            return Err(ProofError::WrongNetwork);
        }
        let identity = Identity::verify(&file.inception, network).map_err(ProofError::Identity)?;
        report::check(&file, claimed, &identity)
    }
}
