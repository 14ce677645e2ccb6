//! Counters for payload bytes, pulls, rejections and bans. Informational only.
//!
//! Excludes packet headers, encryption overhead, keep-alives, identify and gossip control messages.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Traffic counters, shared between clones.
#[derive(Clone, Debug, Default)]
pub struct Traffic(Arc<Counters>);

#[derive(Debug, Default)]
struct Counters {
    asked: AtomicU64,
    stream_in: AtomicU64,
    stream_out: AtomicU64,
    gossip_in: AtomicU64,
    gossip_out: AtomicU64,
    pulls: AtomicU64,
    rejections: AtomicU64,
    bans: AtomicU64,
}

/// Traffic since start-up.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct TrafficStats {
    /// Number of requests sent to peers.
    pub asked: u64,
    /// Bytes received on streams, including length prefixes.
    pub stream_in: u64,
    /// Bytes sent on streams.
    pub stream_out: u64,
    /// Bytes of gossip messages received, excluding duplicates.
    pub gossip_in: u64,
    /// Bytes of gossip messages published, counting each message once.
    pub gossip_out: u64,
    /// Number of catalogs that were stored.
    pub pulls: u64,
    /// Number of offences, other than timeouts.
    pub rejections: u64,
    pub bans: u64,
}

impl Traffic {
    pub(super) fn asked(&self) {
        self.0.asked.fetch_add(1, Ordering::Relaxed);
    }

    pub(super) fn stream_in(&self, bytes: usize) {
        self.0.stream_in.fetch_add(bytes as u64, Ordering::Relaxed);
    }

    pub(super) fn stream_out(&self, bytes: usize) {
        self.0.stream_out.fetch_add(bytes as u64, Ordering::Relaxed);
    }

    pub(super) fn gossip_in(&self, bytes: usize) {
        self.0.gossip_in.fetch_add(bytes as u64, Ordering::Relaxed);
    }

    pub(super) fn gossip_out(&self, bytes: usize) {
        self.0.gossip_out.fetch_add(bytes as u64, Ordering::Relaxed);
    }

    pub(super) fn pulled(&self) {
        self.0.pulls.fetch_add(1, Ordering::Relaxed);
    }

    pub(super) fn rejected(&self) {
        self.0.rejections.fetch_add(1, Ordering::Relaxed);
    }

    pub(super) fn banned(&self) {
        self.0.bans.fetch_add(1, Ordering::Relaxed);
    }

    /// Returns a snapshot of the counters.
    pub fn figures(&self) -> TrafficStats {
        let of = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
        TrafficStats {
            asked: of(&self.0.asked),
            stream_in: of(&self.0.stream_in),
            stream_out: of(&self.0.stream_out),
            gossip_in: of(&self.0.gossip_in),
            gossip_out: of(&self.0.gossip_out),
            pulls: of(&self.0.pulls),
            rejections: of(&self.0.rejections),
            bans: of(&self.0.bans),
        }
    }
}
