//! The kinds of entry that a county can publish, and the drafts from which entries are made.
//!
//! [`schema`] has a table for each kind, and everything else follows it: [`draft`] checks what a
//! person wrote and encodes it, [`entry`] reads received bytes by the same rules, and [`template`]
//! writes an empty draft. Permitted values come from [`vocabulary`] and from the official list of
//! counties in [`county`].
//!
//! The crate is pure: it has no disk, no network and no clock. It depends on `kreisnetz-canonical`
//! and `kreisnetz-identity` only.
//!
//! Begin with `schema/asset.rs` to see how a kind is defined.

pub mod confusable;
pub mod county;
pub mod draft;
pub mod entry;
mod entry_ref;
pub mod kind;
pub mod language;
pub mod lifecycle;
pub mod manifest;
pub mod naming;
pub mod path;
pub mod person;
pub mod reference;
pub mod scalar;
pub mod schema;
pub mod similarity;
mod slug;
pub mod template;
pub mod text;
mod this_node;
pub mod tree;
pub mod typed;
mod version;
pub mod vocabulary;
mod vouch;
mod writer;

pub use slug::{Slug, SlugError};
pub use this_node::ThisNode;
pub use vouch::Vouch;

/// Bytes of one entry at most; anything larger is a file of an asset.
pub const ENTRY_BYTES_MAX: usize = 32 * 1024;
