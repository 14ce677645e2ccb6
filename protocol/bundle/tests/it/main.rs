//! Integration tests.
#![allow(clippy::unwrap_used, clippy::expect_used)]

mod damage;
mod fixtures;
mod round_trip;
