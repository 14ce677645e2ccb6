//! The running kreisnetz node, and everything that works on a node's home folder while the node is
//! stopped.
//!
//! A county runs one node. It exchanges signed catalogs with the nodes of other counties, verifies
//! and stores them, and answers questions about them. The command line (`crates/cli`) is a separate
//! crate that talks to the node through the control API; nothing here depends on it.
//!
//! Where to begin:
//!
//! - [`daemon`] starts and stops the parts of the running node and shows how they are connected.
//! - [`storage`] is the only place that writes the store. One thread owns it.
//! - [`derived`] and [`index`] follow what is stored: adoptions, vouches and judgements in memory,
//!   and the search index.
//! - [`query`] answers questions, from a running node or from the store of a stopped one. [`http`]
//!   serves the answers.
//! - [`authoring`] turns drafts, adoptions and vouches into signed entries of the county's own
//!   catalog.
//! - [`home`] and [`config`] know the files of a home and its settings. [`init`], [`recover`],
//!   [`backup`] and [`migrate`] work on a home without a running node, [`doctor`] also without a
//!   home. [`sheet`] writes and parses recovery sheets, and [`charter`] signs with them.
//!
//! The verified data types and the protocol live in their own crates below this one:
//! `kreisnetz-identity`, `kreisnetz-catalog`, `kreisnetz-entries`, `kreisnetz-store`,
//! `kreisnetz-protocol` and `kreisnetz-net`. Requests, answers, errors and all sentences for people
//! come from `kreisnetz-api`.

// Tests read what they have written.
#![cfg_attr(test, allow(clippy::disallowed_methods))]

mod assets;
pub mod authoring;
pub mod backup;
pub mod bundle;
pub mod charter;
pub mod config;
pub mod daemon;
pub mod derived;
pub mod doctor;
pub mod home;
pub mod http;
pub mod index;
pub mod init;
pub mod migrate;
pub mod network;
pub mod query;
pub mod recover;
pub mod service;
pub mod sheet;
pub mod storage;
pub mod system;

pub use kreisnetz_net::https::download;
