//! The charter of a network: a chain of signed versions, like TUF's root metadata
//! (docs/protocol.md, "The charter").
//!
//! A [`Charter`] is one version. Its [`Terms`] list the trustees, the starting points of
//! membership, and blocked publishers and entries. A [`Chain`] stores the current version with its
//! ancestors, and decides which new versions to accept.
//!
//! Two charters are never merged. The result would inherit the blocks of whoever signed the other
//! one, and members would lapse under the new trustees.

mod chain;
mod terms;
mod version;

pub use chain::{Approval, CHAIN_BYTES_MAX, Chain};
pub use terms::{ADDRESSES_MAX, TESTNET_NAME, TRUSTEES_MAX, Terms, Trustee};
pub use version::{CHARTER_BYTES_MAX, Charter, CharterError};
