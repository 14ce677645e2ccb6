//! The stored catalog state against which an update was verified.

use kreisnetz_catalog::{Leaf, LeafTree};
use kreisnetz_identity::Digest;

/// Identifies the stored head that an update was verified against. If that version is
/// still current, the store can apply the update without comparing the two catalogs in full.
///
/// Obtain a `Base` from [`StoredCatalog`].
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Base(State);

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum State {
    Unknown,
    Empty,
    Head(Digest),
}

impl Base {
    /// Used when the stored head is not known. The store then compares the update with
    /// the whole stored catalog.
    pub const UNKNOWN: Self = Self(State::Unknown);
    /// No catalog of the publisher was stored when the update was verified.
    pub(crate) const EMPTY: Self = Self(State::Empty);

    /// Creates a `Base` for the head that is encoded as `head`.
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

    pub const fn base(&self) -> Base {
        self.base
    }

    /// Returns the leaves, sorted by slug. Empty if no catalog is stored.
    pub fn leaves(&self) -> &[Leaf] {
        self.tree.leaves()
    }

    /// Returns the leaves along with any cached hashes.
    pub const fn tree(&self) -> &LeafTree {
        &self.tree
    }
}
