//! The search index, kept in sync with the store by a dedicated thread.
//!
//! The storage thread counts changes in the `backlog`, the `indexer` thread runs the `updater`, and
//! queries read the result through an [`IndexView`]. The index can be deleted at any time and is
//! then rebuilt from the store.

pub(crate) mod backlog;
mod document;
pub mod folder;
pub(crate) mod indexer;
pub(crate) mod updater;
mod view;

pub use document::file_content;
pub use updater::{
    IndexProgress, SYNONYMS_FILE, index_in_memory, index_on_disk, load_synonyms, watermark,
};
pub use view::{IndexState, IndexView};
