//! The kreisnetz daemon, and the offline operations on a node's home folder.
//!
//! Each county runs one node. It exchanges signed catalogs with other counties' nodes, verifies and
//! stores them, and serves queries. The command line (`crates/cli`) is a separate crate that uses
//! the control API; this crate does not depend on it.
//!
//! [`daemon`] starts, connects and stops the parts of the running node, and is the best place to
//! start reading. [`storage`] runs the only thread that writes to the store. [`derived`] keeps
//! adoptions, vouches and judgements in memory, and [`index`] maintains the search index.
//!
//! [`query`] evaluates queries against a running node or the store of a stopped one, and [`http`]
//! serves the results. [`authoring`] turns drafts, adoptions and vouches into signed entries in the
//! county's own catalog.
//!
//! [`home`] and [`config`] manage the home folder and its settings. [`init`], [`recover`],
//! [`backup`] and [`migrate`] work on a home without a running node; [`doctor`] does not even need
//! a home. [`sheet`] writes and parses recovery sheets, and [`charter`] signs with them.
//!
//! The verified data types and the protocol are in lower-level crates: `kreisnetz-identity`,
//! `kreisnetz-catalog`, `kreisnetz-entries`, `kreisnetz-store`, `kreisnetz-protocol` and
//! `kreisnetz-net`. Requests, responses, errors and all user-facing text are in `kreisnetz-api`.

// Tests may read back the files they wrote.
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
