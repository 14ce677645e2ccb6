//! The kinds of entry that a county can publish, and the drafts they are created from.
//!
//! [`schema`] defines each kind as a table of fields, which drives the other modules: [`draft`]
//! validates and encodes user input, [`entry`] parses received bytes by the same rules, and
//! [`template`] generates empty drafts. Permitted values
//! come from [`vocabulary`] and from the official list of counties in [`county`].
//!
//! The crate does no I/O and never reads the clock. Within the workspace, it depends only on
//! `kreisnetz-cbor` and `kreisnetz-identity`.
//!
//! Start with `schema/asset.rs` to see how a kind is defined.

pub mod confusable;
pub mod contact;
pub mod county;
pub mod draft;
pub mod encoding;
pub mod entry;
mod entry_key;
mod entry_ref;
pub mod kind;
pub mod language;
pub mod lenient;
mod local_node;
pub mod manifest;
pub mod markdown;
pub mod naming;
pub mod path;
pub mod product;
pub mod readme;
pub mod reference;
pub mod release;
mod release_id;
pub mod scalar;
pub mod schema;
pub mod similarity;
mod slug;
pub mod task;
pub mod template;
pub mod text;
pub mod tree;
mod version;
pub mod vocabulary;
mod vouch;
mod writer;

pub use entry_key::EntryKey;
pub use local_node::LocalNode;
pub use product::ProductKey;
pub use slug::{Slug, SlugError};
pub use vouch::Vouch;

/// Maximum size of an encoded entry in bytes. Larger content belongs in the files of an asset.
pub const ENTRY_BYTES_MAX: usize = 32 * 1024;
/// Maximum size of the words from an entry's documents.
pub const WORDS_BYTES_MAX: usize = 16_000;
/// Maximum number of pages that an entry can state.
pub const PAGES_MAX: u64 = 100_000;
