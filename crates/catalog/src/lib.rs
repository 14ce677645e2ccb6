//! Signed catalogs, and the rule that decides whose catalogs count.
//!
//! A catalog is a set of [`Leaf`]s, one for each entry, sorted by slug. Their Merkle root is part
//! of a signed [`Head`]. A node receives another's catalog as a [`Delta`] on top of what it holds;
//! [`Delta::verify`] is the only way to a [`VerifiedUpdate`], which the store accepts. Proofs for
//! people who hold no catalog are in `proof.rs`. Which publishers are members is computed by
//! [`admission::Register`], from the starting points of the [`Charter`].
//!
//! The crate is pure: it has no disk, no network and no clock. It depends on `kreisnetz-canonical`,
//! `kreisnetz-identity` and `kreisnetz-entries`.
//!
//! Begin with `head.rs`, whose [`Rank`] decides which head is the catalog, and `delta.rs`; for the
//! repair after a fork, with `merge.rs`; for membership, with `admission.rs`.

mod absence_proof;
pub mod admission;
pub mod charter;
mod conflict;
mod delta;
mod frontier;
pub mod groups;
mod head;
mod inclusion;
mod leaf;
mod leaf_tree;
mod merge;
mod merkle;
mod proof;
mod revision;
mod stewards;
mod witness;

pub use absence_proof::Neighbours;
pub use admission::{Admission, Membership};
pub use charter::{
    Approval, CHAIN_BYTES_MAX, CHARTER_BYTES_MAX, Chain, Charter, CharterError, Terms, Trustee,
};
pub use conflict::{CONFLICT_BYTES_MAX, Conflict, ConflictError};
pub use delta::{BadCatalog, Delta, Since, VerifiedUpdate};
pub use frontier::{Fingerprint, FrontierItem, fingerprint, fingerprint_of, seen_root};
pub use head::{
    HEAD_BYTES_MAX, Head, HeadError, HeadRefused, Position, Rank, Ranked, parse_head, verify_head,
};
pub use inclusion::InclusionPath;
pub use leaf::{BLOCKED_REASON, Content, LEAF_BYTES_MAX, Leaf};
pub use leaf_tree::LeafTree;
pub use merge::{Merge, is_fork};
pub use merkle::merkle_root;
pub use proof::{
    Evidence, PROOF_BYTES_MAX, PROOF_WITNESSES_MAX, Proof, ProofError, ProofReport, ProvenClaim,
    ProvenPublisher, ProvenWitness,
};
pub use revision::{Change, Revision, RevisionError};
pub use stewards::{Candidate, SHORTLIST, STEWARD_WEIGHT_MAX, STEWARDS, shortlist, stewards};
pub use witness::{BadWitness, Sight, VerifiedWitness, WITNESS_BYTES_MAX, Witness};

/// Live entries of one catalog at most.
pub const ENTRIES_MAX: usize = 10_000;
/// Bytes of all entries of one catalog at most: a thousand of the longest, or ten thousand as long
/// as most are.
pub const CATALOG_BYTES_MAX: u64 = 32 * 1024 * 1024;
/// Leaves of one catalog at most, tombstones too.
pub const LEAVES_MAX: usize = 20_000;
/// Seconds for which a withdrawn entry leaves a tombstone, unless that is
/// [permanent](Leaf::is_permanent): 180 days.
pub const TOMBSTONE_SECONDS: u64 = 180 * 24 * 60 * 60;
