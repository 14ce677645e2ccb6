//! Lists and comparisons as tables.
//!
//! A [`Sheet`] is localised and has typed cells, and [`xlsx`] encodes it. The `csv` functions in
//! the submodules produce machine-readable output with the same names and values as JSON.

pub mod adopters;
pub mod adoptions;
pub mod comparison;
mod csv;
pub mod hits;
mod table;
mod xlsx;

pub use table::{Cell, Sheet};
pub use xlsx::xlsx;
