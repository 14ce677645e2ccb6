//! Integration tests.
#![allow(clippy::unwrap_used, clippy::expect_used)]

mod county;
mod damage;
mod round;
