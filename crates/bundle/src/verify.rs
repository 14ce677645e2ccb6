//! Verifying a bundle against nothing but itself: no node, no home, no clock.

use std::io::Read;

use kreisnetz_catalog::{
    Head, HeadError, HeadRefused, LeafTree, VerifiedUpdate, parse_head, verify_head,
};
use kreisnetz_identity::{Digest, Identity, IdentityError, NetworkId, PublisherId, Verified};

use crate::{Body, Ending, OpenError, Opening, Part, ReadError, Reader, Refusal, Refused};

/// Bundles as a whole.
pub enum Bundle {}

/// What a bundle proves.
#[derive(Clone, Debug)]
pub struct BundleReport {
    /// The network it is of.
    pub network: NetworkId,
    /// Catalogs that verify, sorted by publisher.
    pub catalogs: Vec<CatalogReport>,
    /// Catalogs that do not.
    pub refused: Vec<Refused>,
    /// How it ends.
    pub ending: Ending,
    /// Bytes read.
    pub bytes: u64,
    /// SHA-256 over them: of a whole bundle what `sha256sum` prints.
    pub sha256: Digest,
}

/// One catalog that verifies: every byte of it is what its publisher signed.
#[derive(Clone, Debug)]
pub struct CatalogReport {
    /// Whose it is.
    pub identity: Identity,
    /// Its head.
    pub head: Verified<Head>,
    /// Live entries whose bytes the bundle contains. It lacks those that its writer had blocked.
    pub entries: u64,
}

/// Why a bundle was not looked at.
#[derive(Debug, thiserror::Error)]
pub enum VerifyError {
    /// It cannot be read.
    #[error(transparent)]
    Open(#[from] OpenError),
    /// It is of another network than the one asked about.
    #[error("the bundle is of the network {found}")]
    OtherNetwork {
        /// Its network.
        found: NetworkId,
    },
    /// The source fails.
    #[error(transparent)]
    Read(#[from] ReadError),
}

/// Error extracting one catalog from a bundle.
#[derive(Debug, thiserror::Error)]
pub enum FindError {
    /// The catalog is there, but does not verify.
    #[error(transparent)]
    Refused(#[from] Refusal),
    /// The bundle is cut off or altered, so the catalog may have been in it.
    #[error("the bundle is cut off or altered")]
    Damaged,
    /// The source failed.
    #[error(transparent)]
    Read(#[from] ReadError),
}

impl BundleReport {
    /// Says whether everything in it verifies and nothing is missing.
    #[must_use]
    pub fn holds(&self) -> bool {
        self.ending == Ending::Whole && self.refused.is_empty()
    }

    /// Returns how many live entries the verified catalogs have.
    #[must_use]
    pub fn entries(&self) -> u64 {
        self.catalogs.iter().map(|catalog| catalog.entries).sum()
    }
}

impl Bundle {
    /// Verifies every catalog; where a network is known, only a bundle of that one is looked at.
    ///
    /// Membership is not checked, nor whether a higher head exists, nor whether the entries whose
    /// bytes are absent are really blocked. An import checks all three.
    ///
    /// # Errors
    ///
    /// [`VerifyError`].
    pub fn verify(
        source: impl Read,
        known_network: Option<NetworkId>,
    ) -> Result<BundleReport, VerifyError> {
        Self::verify_with(source, known_network, |_| {})
    }

    /// Verifies as [`verify`](Self::verify) does, and tells after each catalog how many there were.
    ///
    /// # Errors
    ///
    /// [`VerifyError`].
    pub fn verify_with(
        source: impl Read,
        known_network: Option<NetworkId>,
        mut progress: impl FnMut(usize),
    ) -> Result<BundleReport, VerifyError> {
        let mut reader = Reader::open(source)?;
        let network = reader.network();
        if known_network.is_some_and(|known| known != network) {
            return Err(VerifyError::OtherNetwork { found: network });
        }
        let (mut catalogs, mut refused) = (Vec::new(), Vec::new());
        let ending = loop {
            match reader.next_part()? {
                Part::Catalog(opening) => match reader.verify_catalog(&opening)? {
                    Ok((identity, update)) => catalogs.push(CatalogReport {
                        identity,
                        head: update.head().clone(),
                        entries: update.entries().len() as u64,
                    }),
                    Err(refusal) => refused.push(Refused {
                        publisher: Some(opening.publisher),
                        refusal,
                    }),
                },
                Part::Refused(more) => refused.push(more),
                Part::End(ending) => break ending,
            }
            progress(catalogs.len() + refused.len());
        };
        Ok(BundleReport {
            network,
            catalogs,
            refused,
            ending,
            bytes: reader.bytes(),
            sha256: reader.sha256(),
        })
    }
}

impl<R: Read> Reader<R> {
    /// Skips to the catalog of `publisher` and verifies it. Returns `None` if an intact bundle does
    /// not contain it.
    ///
    /// # Errors
    ///
    /// [`FindError`].
    pub fn find(
        &mut self,
        publisher: &PublisherId,
    ) -> Result<Option<(Identity, VerifiedUpdate)>, FindError> {
        loop {
            match self.next_part()? {
                Part::Catalog(opening) if opening.publisher == *publisher => {
                    return Ok(Some(self.verify_catalog(&opening)??));
                }
                Part::Refused(refused) if refused.publisher == Some(*publisher) => {
                    return Err(refused.refusal.into());
                }
                Part::Catalog(_) | Part::Refused(_) => {}
                Part::End(Ending::Whole) => return Ok(None),
                Part::End(Ending::CutOff | Ending::Altered) => return Err(FindError::Damaged),
            }
        }
    }

    fn verify_catalog(
        &mut self,
        opening: &Opening,
    ) -> Result<Result<(Identity, VerifiedUpdate), Refusal>, ReadError> {
        let (identity, head) = match opening.verify(self.network()) {
            Ok(verified) => verified,
            Err(refusal) => return Ok(Err(refusal)),
        };
        Ok(match self.body(head)? {
            Body::Whole(delta) => {
                let absent = delta.absent();
                match delta.verify_without(&LeafTree::default(), &absent, |_| None) {
                    Ok(update) => Ok((identity, update)),
                    Err(bad) => Err(bad.into()),
                }
            }
            Body::Refused(refusal) => Err(refusal),
        })
    }
}

impl Opening {
    /// Verifies the inception, and that its publisher signed the head.
    ///
    /// # Errors
    ///
    /// [`Refusal`].
    pub fn verify(&self, network: NetworkId) -> Result<(Identity, Verified<Head>), Refusal> {
        let identity = Identity::verify(&self.inception, network).map_err(|error| match error {
            IdentityError::UnknownVersion(_) => Refusal::UnknownVersion,
            IdentityError::Network => Refusal::Network,
            IdentityError::Cose(_) | IdentityError::Bounds(_) | IdentityError::Signatures => {
                Refusal::Identity
            }
        })?;
        let head = parse_head(&self.head).map_err(|error| match error {
            HeadError::UnknownVersion(_) => Refusal::UnknownVersion,
            HeadError::Cose(_) | HeadError::Bounds(_) => Refusal::Form,
        })?;
        let head = verify_head(head, &identity).map_err(|error| match error {
            HeadRefused::Network => Refusal::Network,
            HeadRefused::Delegation(_) | HeadRefused::Signature => Refusal::Signature,
        })?;
        Ok((identity, head))
    }
}
