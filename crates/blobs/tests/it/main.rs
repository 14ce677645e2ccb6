//! Integration tests.
#![allow(clippy::unwrap_used)]

mod checksums;
mod export;
mod hostile;
mod keeping;
mod limits;
mod links;
mod scan;
mod store;
mod support;
