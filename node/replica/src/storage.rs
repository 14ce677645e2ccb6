//! The storage thread, which is the only writer of the store and owns the signing key.
//!
//! Writes and signing requests go through a [`StorageHandle`]. Reads use a [`StoreView`] on any
//! other thread. The search index is updated asynchronously by its own thread. Storage is unaware
//! of peers: it receives verified data without its sender.
//!
//! [`open()`] opens the storage, `state` defines the thread's state, and `actor` is its main loop.

mod actor;
mod admission;
mod batch;
mod charter;
mod command;
mod erasure;
mod erasure_state;
mod forks;
mod handle;
mod import;
mod local_releases;
mod open;
mod open_files;
mod pinned_entries;
mod publish;
mod state;
#[cfg(test)]
mod tests;
pub mod throttle;
mod verify;
mod view;

pub use handle::{StorageHandle, StorageStopped, WriteGroup};
pub use import::{ImportOutcome, ImportPart};
pub use open::{open, open_with_lag};
pub use open_files::OpenFiles;
pub use pinned_entries::pinned_versions;
pub use publish::{PublishCommand, PublishedHead};
pub use state::Storage;
pub use view::StoreView;
