//! Catalogs as their publishers sign them and as others verify them.
#![allow(clippy::unwrap_used)]

mod admission;
mod charter;
mod conflict;
mod county;
mod heads;
mod later_versions;
mod merge;
mod proofs;
mod signed;
mod support;
