//! Standalone bundle verification, without a node, home or clock.

use std::io::Read;

use kreisnetz_catalog::{
    Head, HeadError, HeadVerifyError, LeafTree, VerifiedUpdate, parse_head, verify_head,
};
use kreisnetz_identity::{Digest, Identity, IdentityError, NetworkId, PublisherId, Verified};

use crate::{
    Body, CatalogHeader, Integrity, OpenError, Part, ReadError, Reader, Refusal, RefusedCatalog,
};

/// Namespace for operations on entire bundles.
pub enum Bundle {}

/// Result of verifying a bundle.
#[derive(Clone, Debug)]
pub struct BundleReport {
    pub network: NetworkId,
    /// Valid catalogs, sorted by publisher.
    pub catalogs: Vec<CatalogReport>,
    pub refused: Vec<RefusedCatalog>,
    pub integrity: Integrity,
    /// Bytes read.
    pub bytes: u64,
    /// SHA-256 of the bytes read. Matches `sha256sum` for an intact bundle.
    pub sha256: Digest,
}

/// A verified catalog.
#[derive(Clone, Debug)]
pub struct CatalogReport {
    pub identity: Identity,
    pub head: Verified<Head>,
    /// Number of entries in the catalog, excluding withdrawn and blocked ones.
    pub entries: u64,
}

/// Error that prevents verifying a bundle.
#[derive(Debug, thiserror::Error)]
pub enum VerifyError {
    #[error(transparent)]
    Open(#[from] OpenError),
    /// The bundle belongs to a different network than expected.
    #[error("the bundle belongs to network {found}")]
    WrongNetwork { found: NetworkId },
    #[error(transparent)]
    Read(#[from] ReadError),
}

/// Error extracting one catalog from a bundle.
#[derive(Debug, thiserror::Error)]
pub enum FindError {
    /// The catalog is present but invalid.
    #[error(transparent)]
    Refused(#[from] Refusal),
    /// The catalog was not found, but may have been in a damaged part of the bundle.
    #[error("the bundle is truncated or altered")]
    Damaged,
    #[error(transparent)]
    Read(#[from] ReadError),
}

impl BundleReport {
    /// Whether the bundle is intact and all of its catalogs are valid.
    pub fn is_valid(&self) -> bool {
        self.integrity == Integrity::Intact && self.refused.is_empty()
    }

    /// Returns the total number of entries in the valid catalogs, excluding withdrawn entries.
    pub fn entries(&self) -> u64 {
        self.catalogs.iter().map(|catalog| catalog.entries).sum()
    }
}

impl Bundle {
    /// Verifies the signatures and contents of every catalog in a bundle.
    ///
    /// Does not check membership, freshness or why entries were omitted.
    ///
    /// # Errors
    ///
    /// Fails if the bundle cannot be read or does not match `expected_network`.
    pub fn verify(
        source: impl Read,
        expected_network: Option<NetworkId>,
    ) -> Result<BundleReport, VerifyError> {
        Self::verify_with_progress(source, expected_network, |_| {})
    }

    /// Like [`verify`](Self::verify), but reports the number of checked catalogs to `progress`.
    ///
    /// # Errors
    ///
    /// Fails if the bundle cannot be read or does not match `expected_network`.
    pub fn verify_with_progress(
        source: impl Read,
        expected_network: Option<NetworkId>,
        mut progress: impl FnMut(usize),
    ) -> Result<BundleReport, VerifyError> {
        let mut reader = Reader::open(source)?;
        let network = reader.network();
        if expected_network.is_some_and(|known| known != network) {
            return Err(VerifyError::WrongNetwork { found: network });
        }

        let mut catalogs = Vec::new();
        let mut refused = Vec::new();
        let integrity = loop {
            match reader.next_part()? {
                Part::Catalog(header) => match reader.verify_catalog(&header)? {
                    Ok((identity, update)) => catalogs.push(CatalogReport {
                        identity,
                        head: update.head().clone(),
                        entries: update.entries().len() as u64,
                    }),
                    Err(refusal) => refused.push(RefusedCatalog {
                        publisher: Some(header.publisher),
                        refusal,
                    }),
                },
                Part::Refused(catalog) => refused.push(catalog),
                Part::End(integrity) => break integrity,
            }
            progress(catalogs.len() + refused.len());
        };

        Ok(BundleReport {
            network,
            catalogs,
            refused,
            integrity,
            bytes: reader.bytes(),
            sha256: reader.sha256(),
        })
    }
}

impl<R: Read> Reader<R> {
    /// Finds and verifies the catalog of `publisher`. Returns `None` if the bundle does not contain
    /// it.
    ///
    /// # Errors
    ///
    /// Fails if the catalog is invalid, or the bundle is damaged or unreadable.
    pub fn find(
        &mut self,
        publisher: &PublisherId,
    ) -> Result<Option<(Identity, VerifiedUpdate)>, FindError> {
        loop {
            match self.next_part()? {
                Part::Catalog(header) if header.publisher == *publisher => {
                    return Ok(Some(self.verify_catalog(&header)??));
                }
                Part::Refused(refused) if refused.publisher == Some(*publisher) => {
                    return Err(refused.refusal.into());
                }
                Part::Catalog(_) | Part::Refused(_) => {}
                Part::End(Integrity::Intact) => return Ok(None),
                Part::End(Integrity::Truncated | Integrity::Altered) => {
                    return Err(FindError::Damaged);
                }
            }
        }
    }

    /// Reads and verifies the catalog whose `header` was the last part.
    ///
    /// # Errors
    ///
    /// Fails if the bundle is unreadable. An invalid catalog gives the inner error.
    pub fn verify_catalog(
        &mut self,
        header: &CatalogHeader,
    ) -> Result<Result<(Identity, VerifiedUpdate), Refusal>, ReadError> {
        let (identity, head) = match header.verify(self.network()) {
            Ok(verified) => verified,
            Err(refusal) => return Ok(Err(refusal)),
        };

        Ok(match self.read_body(head)? {
            Body::Complete(delta) => {
                let absent = delta.absent_slugs();
                match delta.verify_excluding(&LeafTree::default(), &absent, |_| None) {
                    Ok(update) => Ok((identity, update)),
                    Err(error) => Err(error.into()),
                }
            }
            Body::Refused(refusal) => Err(refusal),
        })
    }
}

impl CatalogHeader {
    /// Verifies the publisher's inception and the signature on the catalog.
    ///
    /// # Errors
    ///
    /// Fails if either is invalid or belongs to another network.
    pub fn verify(&self, network: NetworkId) -> Result<(Identity, Verified<Head>), Refusal> {
        let identity = Identity::verify(&self.inception, network).map_err(|error| match error {
            IdentityError::UnknownVersion(_) => Refusal::UnknownVersion,
            IdentityError::WrongNetwork => Refusal::WrongNetwork,
            IdentityError::Cose(_) | IdentityError::InvalidField(_) | IdentityError::Signatures => {
                Refusal::InvalidIdentity
            }
        })?;
        let head = parse_head(&self.head).map_err(|error| match error {
            HeadError::UnknownVersion(_) => Refusal::UnknownVersion,
            HeadError::Cose(_) | HeadError::InvalidField(_) => Refusal::Malformed,
        })?;
        let head = verify_head(head, &identity).map_err(|error| match error {
            HeadVerifyError::WrongNetwork => Refusal::WrongNetwork,
            HeadVerifyError::Delegation(_) | HeadVerifyError::Signature => {
                Refusal::InvalidSignature
            }
        })?;
        Ok((identity, head))
    }
}
