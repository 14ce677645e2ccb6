//! The network that a node belongs to: the local policy on its members, and where their nodes are
//! reached.
//!
//! The connections themselves are in the crate `kreisnetz-net`.

pub(crate) mod address_book;
pub mod policy;
