//! The database of a node: identities and signed catalogs in redb.
//!
//! There is one [`Store`], which writes, and any number of [`StoreReader`]s. Only verified data can be
//! written: [`Store::put`] takes a [`VerifiedUpdate`](kreisnetz_catalog::VerifiedUpdate) and
//! [`Store::put_identity`] an [`Identity`](kreisnetz_identity::Identity). Readers verify again what
//! they read. The node's own catalog changes through [`publish()`], [`repair()`] and [`recover`], each
//! in one transaction.
//!
//! The crate blocks, and has no runtime, clock or randomness of its own. It depends on
//! `kreisnetz-catalog` and the crates below it, and knows no messages of the protocol.
//!
//! Begin with `tables.rs` for what is stored, then `store.rs` and `reader.rs`.
//!
//! ```
//! use kreisnetz_identity::NetworkId;
//! use kreisnetz_store::Store;
//!
//! let home = tempfile::tempdir()?;
//! let path = home.path().join("store.redb");
//! let network = NetworkId::derive("example", &[1; 16]);
//! let store = Store::create(&path, network)?;
//! assert_eq!(store.reader().publishers()?, []);
//! drop(store);
//! assert_eq!(Store::open(&path)?.reader().network(), network);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod alarm;
mod apply;
mod base;
mod batch;
mod blocks;
mod conflicts;
mod database;
mod deletion;
mod difference;
mod entries;
mod erasure;
mod error;
mod identities;
mod leaf_cache;
mod losers;
mod open;
mod pins;
mod publish;
mod reader;
mod record;
mod repair;
mod rewrite;
mod rows;
mod stats;
mod store;
mod stream;
mod superseded;
mod tables;

pub use alarm::{ForeignHead, ForeignHeads, first_late_seq};
pub use apply::{ApplyOutcome, Rejection};
pub use base::{Base, StoredCatalog};
pub use batch::WriteBatch;
pub use error::{ReadError, StorageError};
pub use losers::{LOSER_RETENTION_SECONDS, LOSERS_MAX};
pub use open::OpenError;
pub use pins::{PINNED_MAX, PinnedVersion};
pub use publish::{Publication, PublishError, publish, recover};
pub use reader::StoreReader;
pub use repair::{HeadInspection, RepairOutcome, inspect_head, repair};
pub use rewrite::{PendingRewrite, ReplacedFile};
pub use stats::StoreStats;
pub use store::{PutError, Store};
pub use stream::DeltaStream;
pub use tables::{FORMAT, HISTORY_HEADS_MAX};
