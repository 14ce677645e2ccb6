//! The database of a node: signed catalogs and identities in redb, and the signer guard.
//!
//! There is one [`Store`], which writes, and any number of [`Reader`]s. Only verified data can be
//! written: [`Store::put`] takes a [`VerifiedUpdate`](kreisnetz_catalog::VerifiedUpdate) and
//! [`Store::put_events`] an [`IdentityLog`](kreisnetz_identity::IdentityLog). Readers check again
//! what they read. The [`Guard`] has a file of its own and ensures that no number of a head is
//! signed twice; [`publish()`] uses both in the right order.
//!
//! The crate blocks, and has no runtime, clock or randomness of its own. It depends on
//! `kreisnetz-catalog` and the crates below it, and knows no messages of the protocol.
//!
//! Begin with `tables.rs` for what is stored, then `store.rs` and `reader.rs`.
//!
//! ```
//! use kreisnetz_identity::NetworkId;
//! use kreisnetz_store::{Incarnation, Store};
//!
//! let home = tempfile::tempdir()?;
//! let path = home.path().join("store.redb");
//! let network = NetworkId::derive("example", &[1; 16]);
//! let store = Store::create(&path, network, Incarnation::from_bytes([7; 16]))?;
//! assert_eq!(store.reader().publishers()?, []);
//! drop(store);
//! assert_eq!(Store::open(&path)?.reader().network(), network);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod apply;
mod base;
mod changes;
mod contradiction;
mod database;
mod difference;
mod entries;
mod equivocations;
mod events;
mod fault;
mod group;
mod guard;
mod holds;
mod identities;
mod incarnation;
mod kept;
mod layout;
mod leaf_cache;
mod migrations;
mod open;
mod own_frontiers;
mod publish;
mod reader;
mod record;
mod rows;
mod serving;
mod store;
mod tables;
mod witnesses;

pub use apply::{Applied, Refusal};
pub use base::{Base, HeldCatalog};
pub use changes::{CHANGES_MAX, Changed, Changes};
pub use equivocations::{
    EQUIVOCATIONS_COUNTED_MAX, EQUIVOCATIONS_MAX, Incidents, Kept, PutEquivocationError,
};
pub use fault::{ReadError, StorageFault};
pub use group::Group;
pub use guard::{Boot, BootRecord, Guard, GuardError, GuardState, Next, Reservation, SignedHead};
pub use incarnation::Incarnation;
pub use kept::KEPT_MAX;
pub use layout::{OwnEvents, layout_of};
pub use open::OpenError;
pub use publish::{Publication, PublishError, Published, publish};
pub use reader::{Figures, Reader};
pub use serving::Serving;
pub use store::{PutError, Store};
pub use tables::{FORMAT, HISTORY_HEADS_MAX, OWN_FRONTIERS_MAX, WITNESSES_MAX};
pub use witnesses::WitnessKept;
