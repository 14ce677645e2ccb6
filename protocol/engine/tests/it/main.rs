//! Integration tests of the engine from one node's perspective. Full networks are tested by the
//! simulator in `testnet/sim`.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::print_stdout)]

mod behaviour;
mod boundary;
mod charter;
mod clocks;
mod compression;
mod delivery;
mod documentation;
mod forks;
mod later_versions;
mod membership;
mod recovery;
mod slow_sources;
mod small_deltas;
mod syncing;
mod tuf_attacks;
mod window;
