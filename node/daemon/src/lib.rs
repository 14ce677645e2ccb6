//! The kreisnetz daemon.
//!
//! Each county runs one node. It exchanges signed catalogs with other counties' nodes, verifies and
//! stores them, and serves queries. The command line uses its control API.
//!
//! [`daemon`] starts, connects and stops the parts of the running node, and is the best place to
//! start reading. `service` handles requests. [`http`] serves the control API, the pages and the
//! metrics, `mail` sends mail, and [`doctor`] tests connectivity.

// Tests may read back the files they wrote.
#![cfg_attr(test, allow(clippy::disallowed_methods))]

pub mod daemon;
pub mod doctor;
pub mod http;
mod log;
mod mail;
mod network_memory;
mod service;
mod supervisor;

pub use kreisnetz_net::https::download;
