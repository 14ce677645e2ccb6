//! Lists and comparisons as tables.
//!
//! A [`Sheet`] is localised and has typed cells, and [`xlsx`] encodes it.

pub mod adopters;
pub mod adoptions;
pub mod comparison;
pub mod hits;
pub mod inventory;
mod table;
mod xlsx;

pub use table::{Cell, Sheet};
pub use xlsx::xlsx;
