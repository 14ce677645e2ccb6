//! The local membership policy and the addresses of members' nodes.
//!
//! Connections are handled by the `kreisnetz-net` crate.

pub(crate) mod address_book;
pub mod policy;
