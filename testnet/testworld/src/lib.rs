//! A small network in one node's store, for the tests of the crates that use a store.
//!
//! Start with [`world::World`], or with [`home::test_home`] for a newly initialised home. All
//! functions panic on invalid input. This is not part of `kreisnetz-testkit`, because the tests of
//! the lowest crates would then wait for the queries to compile.

#![allow(clippy::unwrap_used)]

pub mod codes;
pub mod demo;
pub mod entries;
pub mod home;
pub mod phrases;
pub mod scenarios;
pub mod status;
pub mod verbatim;
pub mod world;
