//! The durations that tests shorten.
//!
//! A node cannot run in virtual time: libp2p takes its timers from `futures-timer`, and the storage
//! and index threads wait on the system clock. tokio's paused clock would jump to the next timeout
//! whenever the node waits for one of them.

use std::time::Duration;

/// The pauses and timeouts of a node's tasks that a test would otherwise wait for.
#[derive(Clone, Copy, Debug)]
pub struct Timing {
    /// Interval for checking the listen addresses, the disk, and whether data is due for deletion.
    pub poll_interval: Duration,
    /// Delay between a change and the recomputation of membership, and between two checks for
    /// erasures.
    pub debounce: Duration,
    /// How long membership must be stable before the catalogs of former members are deleted. This
    /// gives late vouches time to restore a membership. Starts once the node has synced with a peer.
    pub settle_time: Duration,
    /// Minimum time between two rewrites of the store file. Any member can cause one by an erasure.
    pub rewrite_pause: Duration,
    /// Least average pause between two rounds of housekeeping.
    pub round_pause: Duration,
    /// Delay before the stored files are first checked, to let the node connect and catch up.
    pub scrub_delay: Duration,
    /// How long a node must be without peers before it asks them whether its catalog has forked.
    pub isolation_delay: Duration,
    /// A fetch fails if its rounds over all holders yield no verified byte for this long, and no
    /// holder is still receiving the files.
    pub fetch_timeout: Duration,
    /// How long after a publication its files may need to reach a keeper. Until then, a command
    /// waits for files that nobody offers.
    pub spread_time: Duration,
    /// Timeout for dialling a holder and opening a stream.
    pub dial_timeout: Duration,
    /// Interval for testing this node's addresses, while nothing shows that they work.
    pub reach_interval: Duration,
}

impl Timing {
    pub const DEFAULT: Self = Self {
        poll_interval: Duration::from_secs(5),
        debounce: Duration::from_secs(1),
        settle_time: Duration::from_secs(20),
        rewrite_pause: Duration::from_hours(6),
        round_pause: Duration::from_secs(3),
        scrub_delay: Duration::from_secs(15),
        isolation_delay: Duration::from_secs(30),
        fetch_timeout: Duration::from_secs(20),
        spread_time: Duration::from_mins(3),
        dial_timeout: Duration::from_secs(8),
        reach_interval: Duration::from_mins(2),
    };
}
