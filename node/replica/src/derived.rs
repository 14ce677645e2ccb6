//! In-memory state computed from the stored catalogs.
//!
//! [`Derived`] is an immutable snapshot that the storage thread replaces after every change. It is
//! rebuilt from the store at startup with the help of a disposable file of rows.
//! [`MembershipView`] determines which publishers are members.
//!
//! Each valid entry yields a [`Row`]. The [`ReadModel`] lists the rows by what they are about, and
//! [`Solutions`](crate::Solutions) shows them to one reader as [`Solution`](crate::Solution)s.

mod admission;
mod adoptions;
pub(crate) mod cache;
mod entry_map;
pub mod erasure;
mod folders;
mod known_publisher;
pub mod last_contact;
mod local_releases;
mod membership;
mod naming;
mod postdated;
pub(crate) mod read_model;
mod recall_index;
mod received;
mod resolver;
mod row;
mod silence;
mod state;
mod successor_chain;
#[cfg(test)]
mod tests;
pub mod update;
pub mod visits;
mod vouches;

pub use adoptions::{Adoption, Amounts};
pub use known_publisher::KnownPublisher;
pub(crate) use local_releases::Sighting;
pub use local_releases::{Folder, LocalRelease, LocalReleases, Objection, OpenWarning};
pub use membership::{MembershipView, NOBODY};
pub use naming::NamingError;
pub(crate) use postdated::Postdated;
pub use read_model::{ReadModel, rows_touched};
pub use recall_index::{Recall, Recalls};
pub use received::{ArrivalTimes, RECEIVED_MAX};
pub(crate) use row::languages;
pub use row::{Key, Licence, ListedRelease, Mirrored, Row};
pub use silence::Silence;
pub use state::{Derived, in_use};
pub use successor_chain::successor_chain;
pub use update::{derive, derive_cached};
pub use vouches::Vouches;
