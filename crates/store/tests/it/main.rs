//! Integration tests for the store, including crashes, full disks and corruption.

#![allow(clippy::unwrap_used)]

mod crash;
mod damage;
mod disk;
mod erasure;
mod files;
mod fixtures;
mod forks;
mod full_disk;
mod order;
mod pins;
mod publishing;
mod store;
