//! The storage thread: it alone writes the store, and it owns the signing key.
//!
//! To store or sign something, send a command through a [`StorageHandle`]. To read, take a
//! [`StoreView`] and read on any other thread. The search index has its own thread and follows
//! behind. The storage knows nothing about peers; it gets verified data without its sender.
//!
//! [`open()`] opens everything, `state` holds what the thread owns, and `actor` is its loop.

mod actor;
mod admission;
mod batch;
mod charter;
mod command;
mod erasure;
mod forks;
mod handle;
mod import;
mod open;
mod open_files;
mod pinned_entries;
mod publish;
mod state;
#[cfg(test)]
mod tests;
pub(crate) mod throttle;
mod verify;
mod view;
mod witnesses;

pub(crate) use admission::membership_of;
pub use command::{Import, Imported};
pub(crate) use handle::Writes;
pub use handle::{COMMANDS_MAX, StorageHandle, StorageStopped};
pub use open::open;
#[cfg(test)]
pub(crate) use open::open_lagging;
pub use open_files::OpenFiles;
pub(crate) use pinned_entries::versions_named;
pub use publish::{PublishOrder, Signed};
pub use state::Storage;
pub use view::StoreView;
pub use witnesses::WitnessTaken;
pub(crate) use witnesses::keep_witness;
