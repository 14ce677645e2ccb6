//! Integration tests.
#![allow(clippy::unwrap_used)]

mod checksums;
mod export;
mod hostile;
mod limits;
mod links;
mod retention;
mod scan;
mod store;
mod support;
mod update;
