//! The libp2p layer: transports, connection limits, gossip and streams.
//!
//! Other crates use only libp2p's keys, ids and addresses. The logic lives in I/O-free state machines
//! ([`reputation`], [`anchors`], `accept_rate`, the dial rules) that take the time as an argument and
//! are called by thin behaviours. Replication is implemented in `protocol/engine`; this crate only moves,
//! counts and limits bytes.
//!
//! Deliberately absent: Noise, a DHT, mDNS, UPnP, port mapping, relays, an AutoNAT server, and
//! `libp2p-stream` (see [`streams`]).

mod accept_rate;
pub mod addresses;
mod agent;
pub mod anchors;
pub mod behaviour;
pub mod client;
pub mod clock;
mod close_timeout;
mod coalescing;
pub mod compressors;
mod connection_limits;
pub mod dial_failure;
mod dial_filter;
pub mod dial_rules;
pub mod dialler;
pub mod driver;
pub mod eviction;
pub mod exchange;
pub mod frames;
pub mod gossip;
pub mod handle;
mod happy_eyeballs;
pub mod https;
pub mod invitation;
mod ip_block;
pub mod limits;
pub mod listening;
pub mod memory;
mod metered_gossip;
mod muxer;
mod pings;
pub mod probe;
pub mod proxy;
pub mod reputation;
mod slots;
mod socket;
mod staggered_dial;
pub mod storing;
pub mod streams;
pub mod swarm;
mod tls;
pub mod traffic;
pub mod translate;
mod transport;

#[cfg(test)]
mod test_peers;
#[cfg(test)]
mod tests;
