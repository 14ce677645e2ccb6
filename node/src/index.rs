//! The search index. It follows the store on a thread of its own.
//!
//! The storage thread tells the `backlog` what has changed, the `indexer` thread updates the
//! index, and queries read it through an [`IndexView`]. The index can be deleted at any time; it is
//! then rebuilt from the store.

pub(crate) mod backlog;
mod document;
pub(crate) mod folder;
pub(crate) mod indexer;
pub(crate) mod indexing;
mod view;

pub(crate) use document::last_day;
pub use document::{MIN_ADOPTERS_MAX, hidden};
pub(crate) use indexing::{SYNONYMS, index_in_memory, synonyms};
pub use view::{IndexState, IndexView};
