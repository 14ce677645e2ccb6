//! Measures elapsed time, process CPU time and loopback traffic over part of a run.

use std::time::{Duration, Instant};

use anyhow::Context;
use rustix::time::{ClockId, clock_gettime};
use serde::Serialize;

/// Path of the kernel's traffic counters for each interface.
const COUNTERS: &str = "/proc/self/net/dev";

/// A snapshot of all counters.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Mark {
    at: Instant,
    cpu: Duration,
    wire: Wire,
}

/// Loopback traffic as counted by the kernel, including IP, UDP and TCP headers.
///
/// Loopback does not split large packets, so the header overhead is lower than on a real network.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub(crate) struct Wire {
    pub(crate) bytes: u64,
    pub(crate) packets: u64,
}

/// The time, CPU time and traffic used between two snapshots.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Cost {
    pub(crate) time: Duration,
    pub(crate) cpu: Duration,
    pub(crate) wire: Wire,
}

impl Mark {
    pub(crate) fn now() -> anyhow::Result<Self> {
        Ok(Self {
            at: Instant::now(),
            cpu: cpu(),
            wire: wire()?,
        })
    }

    pub(crate) fn elapsed(&self) -> Duration {
        self.at.elapsed()
    }

    pub(crate) fn cost(&self) -> anyhow::Result<Cost> {
        self.cost_at(Instant::now())
    }

    /// Returns the resources used since this snapshot. Elapsed time is measured up to `end`, CPU
    /// time and traffic up to now.
    pub(crate) fn cost_at(&self, end: Instant) -> anyhow::Result<Cost> {
        let now = Self::now()?;
        let wire = Wire {
            bytes: now.wire.bytes - self.wire.bytes,
            packets: now.wire.packets - self.wire.packets,
        };
        Ok(Cost {
            time: end - self.at,
            cpu: now.cpu - self.cpu,
            wire,
        })
    }
}

/// Returns the CPU time of all threads of this process.
pub(crate) fn cpu() -> Duration {
    let time = clock_gettime(ClockId::ProcessCPUTime);
    Duration::new(
        u64::try_from(time.tv_sec).unwrap_or_default(),
        u32::try_from(time.tv_nsec).unwrap_or_default(),
    )
}

fn wire() -> anyhow::Result<Wire> {
    let text = std::fs::read_to_string(COUNTERS).context("the counters of the loopback")?;
    parse(&text).context("no loopback among the network interfaces")
}

/// Parses the traffic counters of the loopback interface.
fn parse(text: &str) -> Option<Wire> {
    let line = text
        .lines()
        .find_map(|line| line.trim_start().strip_prefix("lo:"))?;
    let mut fields = line.split_ascii_whitespace().map(str::parse);
    Some(Wire {
        bytes: fields.next()?.ok()?,
        packets: fields.next()?.ok()?,
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn parses_loopback_counters() {
        let text = "Inter-| Receive\n face |bytes packets\n  eth0: 9 9 0\n    lo: 1234 5 0 0 0 0 0 0 1234 5 0\n";
        let wire = parse(text).unwrap();
        assert_eq!((wire.bytes, wire.packets), (1234, 5));
    }
}
