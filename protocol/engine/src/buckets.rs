//! Bitset of frontier buckets, used in requests: 32 bytes, one bit per bucket.

use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use crate::limits::BUCKETS;

const BYTES: usize = BUCKETS / 8;

/// A set of buckets of the frontier, stored as a bitmap with the most significant bit first.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(try_from = "ByteBuf", into = "ByteBuf")]
pub struct Buckets([u8; BYTES]);

impl Buckets {
    pub fn count(&self) -> u32 {
        self.0.iter().map(|byte| byte.count_ones()).sum()
    }

    /// Iterates over the buckets in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = u8> + '_ {
        (0..=u8::MAX).filter(|bucket| self.contains(*bucket))
    }

    pub fn contains(&self, bucket: u8) -> bool {
        self.0[usize::from(bucket / 8)] & (0x80 >> (bucket % 8)) != 0
    }
}

impl FromIterator<u8> for Buckets {
    fn from_iter<I: IntoIterator<Item = u8>>(buckets: I) -> Self {
        let mut set = Self::default();
        for bucket in buckets {
            set.0[usize::from(bucket / 8)] |= 0x80 >> (bucket % 8);
        }
        set
    }
}

impl TryFrom<ByteBuf> for Buckets {
    type Error = &'static str;

    fn try_from(bytes: ByteBuf) -> Result<Self, Self::Error> {
        bytes
            .as_slice()
            .try_into()
            .map(Self)
            .map_err(|_| "expected a bucket set of 32 bytes")
    }
}

impl From<Buckets> for ByteBuf {
    fn from(buckets: Buckets) -> Self {
        Self::from(buckets.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn iterates_in_order() {
        let set: Buckets = [255, 0, 9, 9].into_iter().collect();
        assert_eq!(set.iter().collect::<Vec<_>>(), [0, 9, 255]);
        assert_eq!(set.count(), 3);
    }
}
