//! The stored catalog state against which an update was verified.

use kreisnetz_catalog::{Leaf, LeafTree};
use kreisnetz_identity::Digest;

/// Identifies a stored version of a publisher's catalog by its head.
///
/// If the store is still at this version, it uses the update's list of changes. Otherwise it
/// compares the catalogs in full, which is slower but gives the same result. The base must come
/// from the [`StoredCatalog`] whose leaves were used to verify the update.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Base(State);

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum State {
    Unknown,
    Empty,
    Head(Digest),
}

impl Base {
    /// An unknown base, which forces a full comparison.
    pub const UNKNOWN: Self = Self(State::Unknown);
    /// No catalog was stored.
    pub(crate) const EMPTY: Self = Self(State::Empty);

    /// Creates a base from the encoded head.
    pub(crate) fn from_head(head: &[u8]) -> Self {
        Self(State::Head(Digest::of(head)))
    }
}

/// The leaves of a stored catalog, together with its version.
#[derive(Clone, Debug)]
pub struct StoredCatalog {
    base: Base,
    tree: LeafTree,
}

impl StoredCatalog {
    pub(crate) const fn new(base: Base, tree: LeafTree) -> Self {
        Self { base, tree }
    }

    #[must_use]
    pub const fn base(&self) -> Base {
        self.base
    }

    /// Returns the leaves, sorted by slug. Empty if no catalog is stored.
    #[must_use]
    pub fn leaves(&self) -> &[Leaf] {
        self.tree.leaves()
    }

    /// Returns the leaves along with any cached hashes.
    #[must_use]
    pub const fn tree(&self) -> &LeafTree {
        &self.tree
    }
}
