//! Integration tests.
#![allow(clippy::unwrap_used)]

mod checksums;
mod export;
mod hostile;
mod limits;
mod links;
mod list;
mod retention;
mod store;
mod support;
mod update;
