//! Puts the facts of answers in words, the same for a terminal, a web page and a paper.
//!
//! All functions return plain text without control characters. It contains what others wrote, so it
//! must still be escaped for HTML.

pub mod adopters;
pub mod comparison;
pub mod costs;
pub mod difference;
pub mod entry;
mod fact;
pub mod fields;
pub mod findings;
pub mod heads;
pub mod labels;
pub mod notices;
mod praise;
pub mod related;
pub mod text;

pub use fact::Fact;
pub use praise::praise;
