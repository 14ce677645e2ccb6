//! Hash sets used to quickly reject unknown words.

use std::collections::HashSet;
use std::hash::{BuildHasher, BuildHasherDefault, Hasher, RandomState};
use std::sync::LazyLock;

use super::compound::PREFIX_LETTERS;

/// A set of word hashes. Words are hashed with a random per-process key to prevent crafted
/// collisions.
pub(crate) type WordHashes = HashSet<u64, BuildHasherDefault<IdentityHasher>>;

static KEY: LazyLock<RandomState> = LazyLock::new(RandomState::new);

pub(crate) fn hash(word: &str) -> u64 {
    KEY.hash_one(word)
}

/// Hashes the first `PREFIX_LETTERS` bytes of `text`. Returns `None` if it is shorter.
pub(crate) fn prefix_hash(text: &str) -> Option<u64> {
    text.get(..PREFIX_LETTERS).map(hash)
}

/// Identity hasher for values that are already hashes.
#[derive(Default)]
pub(crate) struct IdentityHasher(u64);

impl Hasher for IdentityHasher {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        bytes
            .iter()
            .for_each(|byte| self.0 = self.0 << 8 | u64::from(*byte));
    }

    fn write_u64(&mut self, hash: u64) {
        self.0 = hash;
    }
}
