//! Per-peer state of a download.

use std::collections::BTreeMap;

use kreisnetz_catalog::groups::Groups;

use super::Have;
use crate::limits::{TRANSFER_FAILURES_MAX, TRANSFER_RATE_MIN, TRANSFER_RATE_MS};

/// The state of a peer that serves files in a download.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum HolderState {
    /// The peer has not yet said which files it has.
    AwaitingHave,
    /// The peer can take requests for file data.
    Ready,
    /// Backing off until the given time.
    BackingOff { until: u64 },
    /// Excluded from this download.
    Dropped,
}

/// A request for file data that has not been fully answered yet.
#[derive(Clone, Debug)]
pub(super) struct PendingRequest {
    pub(super) file: usize,
    pub(super) groups: Groups,
    pub(super) since: u64,
}

#[derive(Clone, Debug)]
pub(super) struct Holder {
    pub(super) state: HolderState,
    pub(super) have: Have,
    pub(super) pending: BTreeMap<TransferId, PendingRequest>,
    /// Time at which the peer last made progress.
    pub(super) last_progress: u64,
    /// Number of failures since the peer last delivered data.
    pub(super) failures: u32,
    /// Start time and byte count of the current transfer rate measurement.
    measured: (u64, u64),
}

impl Holder {
    pub(super) fn new(now: u64) -> Self {
        Self {
            state: HolderState::AwaitingHave,
            have: Have::default(),
            pending: BTreeMap::new(),
            last_progress: now,
            failures: 0,
            measured: (now, 0),
        }
    }

    pub(super) fn add_request(&mut self, now: u64, id: TransferId, pending: PendingRequest) {
        if self.pending.is_empty() {
            self.last_progress = now;
            self.measured = (now, 0);
        }
        self.pending.insert(id, pending);
    }

    pub(super) fn record_progress(&mut self, now: u64, bytes: u64) {
        self.last_progress = now;
        self.failures = 0;
        self.measured.1 += bytes;
    }

    /// Whether the peer's transfer rate is below the minimum.
    pub(super) fn is_too_slow(&mut self, now: u64) -> bool {
        if self.pending.is_empty() || now < self.measured.0 + TRANSFER_RATE_MS {
            return false;
        }
        let enough = TRANSFER_RATE_MIN * TRANSFER_RATE_MS / 1_000;
        std::mem::replace(&mut self.measured, (now, 0)).1 < enough
    }

    /// Records a failure and backs off until `until`. After too many consecutive failures, the peer
    /// is dropped.
    pub(super) fn failed(&mut self, until: u64) {
        self.failures += 1;
        self.state = if self.failures >= TRANSFER_FAILURES_MAX {
            HolderState::Dropped
        } else {
            HolderState::BackingOff { until }
        };
    }

    /// Returns the number of 16 KiB groups that have been requested from the peer but not received.
    pub(super) fn pending_groups(&self) -> u64 {
        self.pending
            .values()
            .map(|pending| pending.groups.count())
            .sum()
    }

    /// Returns the start time of the oldest outstanding request.
    pub(super) fn oldest(&self) -> Option<u64> {
        self.pending.values().map(|pending| pending.since).min()
    }
}

/// Identifies a request for file data within one download. Never sent on the wire.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct TransferId(pub(super) u64);
