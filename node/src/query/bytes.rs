//! Returns signed and hashed bytes unchanged, so that others can verify them.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::Leaf;
use kreisnetz_identity::Digest;

use super::QueryView;
use crate::home::store::read_failure;

/// The kinds of signed bytes of a publisher.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum SignedBytes {
    /// The newest head, as signed.
    Head,
    /// CBOR array of the leaves, as hashed.
    Leaves,
    /// The inception, as signed.
    Inception,
    /// CBOR array of two heads with one number.
    Conflict,
}

impl QueryView {
    /// Returns signed or hashed bytes of a publisher, named as people name it.
    ///
    /// # Errors
    ///
    /// `not_found` for a publisher that is unknown or has no such bytes, `ambiguous`, `not_admitted`,
    /// `store_damaged`.
    pub fn signed_bytes(&self, county: &str, which: SignedBytes) -> Result<Vec<u8>, Failure> {
        match which {
            SignedBytes::Head => self.head_bytes(county),
            SignedBytes::Leaves => self.leaves_cbor(county),
            SignedBytes::Inception => Ok(self.publisher(county)?.identity.bytes().to_vec()),
            SignedBytes::Conflict => self.conflict_bytes(county),
        }
    }

    /// Returns the newest head of a publisher, as signed.
    ///
    /// # Errors
    ///
    /// As [`Self::signed_bytes`].
    pub fn head_bytes(&self, county: &str) -> Result<Vec<u8>, Failure> {
        let known = self.publisher(county)?;
        let head = known
            .head
            .as_ref()
            .ok_or_else(|| Failure::new(ErrorCode::NotFound).with("county", known.slug()))?;
        Ok(head.bytes().to_vec())
    }

    /// Returns the CBOR array of a publisher's leaves, sorted by slug, each as the root commits to
    /// it.
    ///
    /// # Errors
    ///
    /// As [`Self::signed_bytes`].
    pub fn leaves_cbor(&self, county: &str) -> Result<Vec<u8>, Failure> {
        let id = self.publisher(county)?.identity.publisher();
        let leaves: Vec<Leaf> = self
            .reader
            .held(&id)
            .map_err(read_failure)?
            .leaves()
            .to_vec();
        Ok(kreisnetz_canonical::encode(&leaves))
    }

    fn conflict_bytes(&self, county: &str) -> Result<Vec<u8>, Failure> {
        let conflict = self.publisher(county)?.conflict.as_ref();
        Ok(conflict.ok_or(Failure::new(ErrorCode::NotFound))?.encode())
    }

    /// Returns the bytes of an entry as they were hashed.
    ///
    /// # Errors
    ///
    /// `not_found`, `store_damaged`.
    pub fn entry_bytes(&self, digest: &Digest) -> Result<Vec<u8>, Failure> {
        let bytes = self.reader.entry(digest).map_err(read_failure)?;
        bytes.ok_or_else(|| Failure::new(ErrorCode::NotFound).with("ref", digest))
    }
}
