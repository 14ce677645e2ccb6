//! SHA-256 digests.

use std::cmp::Ordering;

use sha2::{Digest as _, Sha256};

use crate::bytes::byte_newtype;

/// A SHA-256 digest (FIPS 180-4), used as a content identifier.
#[derive(Clone, Copy, Default, Eq, Hash, PartialEq)]
pub struct Digest([u8; 32]);

/// Compares two hashes bytewise, faster than `memcmp`.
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
    pub fn of(bytes: &[u8]) -> Self {
        Self(Sha256::digest(bytes).into())
    }

    pub fn of_parts(parts: &[&[u8]]) -> Self {
        let mut hasher = Sha256::new();
        for part in parts {
            hasher.update(part);
        }
        Self(hasher.finalize().into())
    }
}
