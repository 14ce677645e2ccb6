//! An empty crate that depends on the program's third-party libraries.
//!
//! Cargo chooses the features of a library by the packages that a command selects. So
//! `cargo test -p NAME` would build many libraries again, with fewer features than the workspace
//! has. Each package therefore has this one as a development dependency. It has no code, and
//! `.ci/features` checks that the list is sufficient.
