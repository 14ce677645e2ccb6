//! The stored catalog state against which an update was verified.

use kreisnetz_catalog::{Leaf, LeafTree};
use kreisnetz_identity::Digest;

/// Identifies the stored version of a catalog that an update was verified against. Take it from the
/// [`StoredCatalog`] that was used for the verification.
///
/// If this version is still current, the store writes only the update's list of changes. Otherwise
/// it falls back to a slower, full comparison.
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
