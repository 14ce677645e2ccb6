//! Shared fixtures for the fuzz targets: a small network of counties that sign valid inputs, and a
//! node that processes those inputs.
//!
//! The `seeds` binary writes the initial corpus for each target. See CONTRIBUTING.md for how to run
//! a target.

mod author;
mod county;
mod node;

pub use author::Author;
pub use county::founder;
pub use node::Node;
