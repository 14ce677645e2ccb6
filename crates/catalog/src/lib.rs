//! Signed catalogs and network membership.
//!
//! A catalog is a set of [`Leaf`]s, one per entry, sorted by slug. A signed [`Head`] contains their
//! Merkle root. A node receives updates as a [`Delta`] against its stored copy. [`Delta::verify`]
//! turns that into a [`VerifiedUpdate`], the only form that the store accepts.
//! [`admission::Register`] computes the members from the starting points in the [`Charter`].
//!
//! The crate does no I/O and reads no clock. It depends on `kreisnetz-cbor`,
//! `kreisnetz-identity` and `kreisnetz-entries`.
//!
//! Start with `head.rs`, where [`Rank`] decides which head wins, and `delta.rs`. See `merge.rs` for
//! fork repair and `admission.rs` for membership.

pub mod admission;
pub mod charter;
mod conflict;
mod delta;
mod frontier;
mod head;
mod keepers;
mod leaf;
mod leaf_tree;
mod limits;
mod merge;
mod merkle;
mod revision;

pub use admission::{Admission, Membership};
pub use charter::{
    Approval, CHAIN_BYTES_MAX, CHARTER_BYTES_MAX, Chain, Charter, CharterError, Terms, Trustee,
};
pub use conflict::{CONFLICT_BYTES_MAX, Conflict, ConflictError};
pub use delta::{CatalogError, Delta, Since, VerifiedUpdate};
pub use frontier::{Fingerprint, FrontierItem, combine_fingerprints, fingerprint};
pub use head::{
    HEAD_BYTES_MAX, Head, HeadError, HeadVerifyError, Position, Rank, Ranked, parse_head,
    verify_head,
};
pub use keepers::{Keeper, keepers};
pub use leaf::{BLOCKED_REASON, Content, LEAF_BYTES_MAX, Leaf, is_erasure};
pub use leaf_tree::LeafTree;
pub use limits::CatalogLimits;
pub use merge::{Merge, is_fork};
pub use merkle::merkle_root;
pub use revision::{Change, Revision, RevisionError};

/// Maximum number of live entries in a catalog.
pub const ENTRIES_MAX: usize = 5_000;
/// Maximum total size of the entries in a catalog.
pub const CATALOG_BYTES_MAX: u64 = 8 << 20;
/// Maximum number of leaves in a catalog.
pub const LEAVES_MAX: usize = CatalogLimits::MAX.leaves();
/// Time without a new signature after which a publisher counts as inactive (30 days).
pub const SILENT_AFTER_SECONDS: u64 = 30 * 24 * 60 * 60;
/// Lifetime of a tombstone that is not an [erasure](Leaf::is_erased): 180 days.
pub const TOMBSTONE_SECONDS: u64 = 180 * 24 * 60 * 60;
