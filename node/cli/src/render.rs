//! Layout code shared by the commands, for terminals, pipes and screen readers.
//!
//! Rendering does no I/O. Untrusted text is sanitised by [`kreisnetz_api::terminal`] first.

pub(crate) mod entry_row;
pub(crate) mod layout;
pub(crate) mod markdown;
pub(crate) mod members;
pub mod page;
pub(crate) mod preview;
pub(crate) mod problem;
pub mod screen;
pub(crate) mod table;
