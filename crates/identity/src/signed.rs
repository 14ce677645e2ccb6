//! Signed documents: [`Signed`] before the signature was checked, [`Verified`] afterwards.

use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

use crate::Digest;

/// A well-formed document whose signature has not been verified.
///
/// The original bytes are kept for storing and relaying. The document is never re-encoded.
#[derive(Clone, Eq, PartialEq)]
pub struct Signed<T> {
    bytes: Arc<[u8]>,
    claims: T,
}

impl<T> Signed<T> {
    pub(crate) fn new(bytes: &[u8], claims: T) -> Self {
        Self {
            bytes: bytes.into(),
            claims,
        }
    }

    /// Returns the unverified payload. Use it only for routing and early rejection.
    pub const fn claims(&self) -> &T {
        &self.claims
    }

    /// Returns the original bytes.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// Returns the digest of the bytes, which is the document's id.
    pub fn digest(&self) -> Digest {
        Digest::of(&self.bytes)
    }

    /// Marks the document as [`Verified`]. The caller must have checked the signature.
    pub(crate) fn assume_verified(self) -> Verified<T> {
        let digest = self.digest();
        Verified {
            signed: self,
            digest,
        }
    }
}

impl<T: fmt::Debug> fmt::Debug for Signed<T> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_tuple("Signed").field(&self.claims).finish()
    }
}

/// A document whose signature has been verified.
#[derive(Clone, Eq, PartialEq)]
pub struct Verified<T> {
    signed: Signed<T>,
    digest: Digest,
}

impl<T> Verified<T> {
    /// Returns the original signed bytes.
    pub fn bytes(&self) -> &[u8] {
        self.signed.bytes()
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }
}

impl<T> Deref for Verified<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.signed.claims
    }
}

impl<T: fmt::Debug> fmt::Debug for Verified<T> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_tuple("Verified")
            .field(&self.signed.claims)
            .finish()
    }
}
