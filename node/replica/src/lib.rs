//! The local replica of all catalogs.
//!
//! [`storage`] runs the only thread that writes to the store. [`derived`] keeps adoptions, vouches
//! and membership in memory, and [`index`] maintains the search index. Both can be rebuilt from the
//! store. All other code reads from a [`Snapshot`].

// Tests may read back the files they wrote.
#![cfg_attr(test, allow(clippy::disallowed_methods))]

pub mod address_book;
pub mod bundle;
pub mod derived;
pub mod files;
pub mod index;
pub mod network_view;
mod revision;
mod snapshot;
pub mod storage;

pub use revision::load_revision;
pub use snapshot::{
    EntryState, KnownReleases, LiveEntry, Obstacle, ResolveError, Resolved, Scope, Snapshot,
    Solution, SolutionId, Solutions, Use, naming_failure, offer_change,
};
