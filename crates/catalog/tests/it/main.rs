//! Integration tests for signing and verifying catalogs.
#![allow(clippy::unwrap_used)]

mod admission;
mod charter;
mod conflict;
mod heads;
mod later_versions;
mod merge;
mod signed;
mod support;
