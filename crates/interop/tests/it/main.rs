//! Integration tests for publiccode.yml, using synthetic files and, if available, real ones.
#![allow(clippy::unwrap_used)]

mod defects;
mod export;
mod hostile;
mod publisher;
mod real_files;
