//! The stored catalog state against which an update was verified.

use kreisnetz_catalog::{Leaf, LeafTree};
use kreisnetz_identity::Digest;

/// Identifies the stored version of a catalog that an update was verified against. Obtain it from
/// the [`StoredCatalog`] that was used for the verification.
///
/// If that version is still the current one, the store writes only the changes that the update
/// lists. Otherwise the store has to compare the two catalogs in full, which is slower.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Base(State);

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum State {
    Unknown,
    Empty,
    Head(Digest),
}

impl Base {
    /// A base for callers that do not know the version. It makes the store compare the catalogs in
    /// full.
    pub const UNKNOWN: Self = Self(State::Unknown);
    /// The base of an update for a publisher that had no stored catalog.
    pub(crate) const EMPTY: Self = Self(State::Empty);

    /// Creates the base that identifies the catalog version with the given encoded `head`.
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
