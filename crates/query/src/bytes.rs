//! Serves signed and hashed data verbatim, for independent verification.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::Leaf;
use kreisnetz_identity::Digest;

use super::QueryView;
use kreisnetz_home::store::read_failure;

/// Selects which of a publisher's signed data to return.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum SignedBytes {
    /// The latest signed head.
    Head,
    /// CBOR array of the leaves, exactly as hashed.
    Leaves,
    /// The signed inception.
    Inception,
    /// CBOR array of two conflicting heads with the same sequence number.
    Conflict,
}

impl QueryView {
    /// Returns the raw signed or hashed data of the publisher named `county`.
    ///
    /// # Errors
    ///
    /// `not_found` if the publisher is unknown or has no such data, `ambiguous`, `not_admitted`,
    /// `store_damaged`.
    pub fn signed_bytes(&self, county: &str, which: SignedBytes) -> Result<Vec<u8>, Failure> {
        match which {
            SignedBytes::Head => self.head_bytes(county),
            SignedBytes::Leaves => self.leaves_cbor(county),
            SignedBytes::Inception => Ok(self.publisher(county)?.identity.bytes().to_vec()),
            SignedBytes::Conflict => self.conflict_bytes(county),
        }
    }

    /// Returns a publisher's latest signed head.
    ///
    /// # Errors
    ///
    /// See [`Self::signed_bytes`].
    pub fn head_bytes(&self, county: &str) -> Result<Vec<u8>, Failure> {
        let known = self.publisher(county)?;
        let head = known
            .head
            .as_ref()
            .ok_or_else(|| Failure::new(ErrorCode::NotFound).with("county", known.slug()))?;
        Ok(head.bytes().to_vec())
    }

    /// Returns a publisher's leaves as a CBOR array sorted by slug, encoded as in the Merkle tree.
    ///
    /// # Errors
    ///
    /// See [`Self::signed_bytes`].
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

    /// Returns the raw bytes of the entry with this digest.
    ///
    /// # Errors
    ///
    /// `not_found`, `store_damaged`.
    pub fn entry_bytes(&self, digest: &Digest) -> Result<Vec<u8>, Failure> {
        let bytes = self.reader.entry(digest).map_err(read_failure)?;
        bytes.ok_or_else(|| Failure::new(ErrorCode::NotFound).with("ref", digest))
    }
}
