//! In-memory state computed from the stored catalogs.
//!
//! [`Derived`] is an immutable snapshot that the storage thread replaces after every change. It is
//! rebuilt from the store at startup and never persisted. [`MembershipView`] determines which
//! publishers are members.

mod admission;
mod adoptions;
pub(crate) mod copies;
mod effort;
pub(crate) mod erasure;
pub(crate) mod evidence;
pub(crate) mod follow;
mod judgements;
mod known_publisher;
pub(crate) mod links;
mod membership;
pub(crate) mod mirrors;
mod naming;
mod postdated;
pub(crate) mod recalls;
mod received;
mod repositories;
mod state;
mod succession;
mod suggestions;
mod vouches;

pub use adoptions::{Adoption, AdoptionClass, Ledger, Subject};
pub use effort::Effort;
pub use erasure::is_erasure;
pub(crate) use evidence::evidence;
pub(crate) use follow::derive;
pub use judgements::{Client, Judgement, Judgements};
pub use known_publisher::{KnownPublisher, SILENT_AFTER_SECONDS};
pub use membership::MembershipView;
pub use naming::NamingError;
pub(crate) use postdated::Postdated;
pub use recalls::RECALL;
pub(crate) use recalls::{in_use, recalled};
pub use received::{RECEIVED_MAX, Received};
pub use repositories::Repositories;
pub(crate) use repositories::Repository;
pub use state::Derived;
pub use succession::Succession;
pub(crate) use suggestions::Suggester;
pub use vouches::Vouches;
