//! Localised text for responses, shared by the terminal, web pages and mail.
//!
//! All functions return plain text without control characters. The text may include untrusted
//! content, so it must still be escaped for HTML.

pub mod adopters;
pub mod charter;
pub mod comparison;
pub mod costs;
pub mod difference;
pub mod entry;
mod fact;
pub mod fields;
pub mod file_changes;
pub mod findings;
pub mod heads;
pub mod labels;
pub mod notices;
pub mod plan;
pub mod recalls;
pub mod related;
pub mod solution;
pub mod sourcing;
pub mod task;
pub mod text;
mod value;
pub mod view;

pub use fact::Fact;
