//! The charter of a network: a chain of signed versions, like the root file of TUF
//! (docs/protocol.md, "The charter").
//!
//! A [`Charter`] is one version. Its [`Terms`] name the trustees, the starting points of membership
//! and what is blocked. A [`Chain`] holds the version in force with its ancestors, and decides which
//! further versions to take.

mod chain;
mod terms;
mod version;

pub use chain::{Approval, CHAIN_BYTES_MAX, Chain};
pub use terms::{ADDRESSES_MAX, TRUSTEES_MAX, Terms, Trustee};
pub use version::{CHARTER_BYTES_MAX, Charter, CharterError};
