//! SHA-256 digests.

use std::cmp::Ordering;

use sha2::{Digest as _, Sha256};

use crate::bytes::byte_newtype;

/// SHA-256 (FIPS 180-4) of some bytes; the id of whatever has these bytes.
#[derive(Clone, Copy, Default, Eq, Hash, PartialEq)]
pub struct Digest([u8; 32]);

/// Orders hashes bytewise. The first eight bytes nearly always decide, which spares the maps that
/// have hashes as keys a call of `memcmp` for each comparison.
#[inline]
pub(crate) fn compare(left: &[u8; 32], right: &[u8; 32]) -> Ordering {
    let first = |bytes: &[u8; 32]| bytes.first_chunk().copied().map(u64::from_be_bytes);
    first(left).cmp(&first(right)).then_with(|| left.cmp(right))
}

impl Ord for Digest {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        compare(&self.0, &other.0)
    }
}

impl PartialOrd for Digest {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

byte_newtype!(Digest, 32);

impl Digest {
    /// Returns the digest of the bytes.
    #[must_use]
    pub fn of(bytes: &[u8]) -> Self {
        Self(Sha256::digest(bytes).into())
    }

    /// Returns the digest of the parts, one after the other.
    #[must_use]
    pub fn of_parts(parts: &[&[u8]]) -> Self {
        let mut hasher = Sha256::new();
        for part in parts {
            hasher.update(part);
        }
        Self(hasher.finalize().into())
    }
}
