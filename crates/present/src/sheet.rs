//! Lists and comparisons as tables.
//!
//! A [`Sheet`] is localised and has typed cells. The `csv` functions in the submodules produce
//! machine-readable output with the same names and values as JSON.

pub mod adopters;
pub mod adoptions;
pub mod comparison;
mod csv;
pub mod hits;
mod table;

pub use table::{Cell, Sheet};
