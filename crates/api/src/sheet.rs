//! Lists and comparisons as tables.
//!
//! A [`Sheet`] is for people: it is in their language, and its cells have types. The functions named
//! `csv` in the modules below are for programs, and use the names and values of JSON.

pub mod adopters;
pub mod adoptions;
pub mod comparison;
mod csv;
pub mod hits;
mod table;

pub use table::{Cell, Sheet};
