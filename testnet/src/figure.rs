//! Measurements with pass/fail criteria.

use std::fmt;
use std::time::Duration;

/// A measured value and its limit.
#[derive(Clone, Debug)]
pub(crate) struct Figure {
    what: &'static str,
    measured: Measured,
}

#[derive(Clone, Copy, Debug)]
enum Measured {
    /// Usage and limit, in MiB.
    Memory(u64, u64),
    /// Duration and limit. `None` means that the operation never completed.
    Time(Option<Duration>, Duration),
    /// Successes and attempts. All attempts must succeed.
    Succeeded(usize, usize),
    /// Count and limit.
    AtMost(u64, u64),
    /// Count of attacker actions. Must be nonzero to show that the attack took place.
    Done(u64),
}

impl Figure {
    /// A memory or disk usage, measured in KiB, with `limit` in MiB.
    pub(crate) const fn memory(what: &'static str, kibibytes: u64, limit: u64) -> Self {
        Self {
            what,
            measured: Measured::Memory(kibibytes.div_ceil(1024), limit),
        }
    }

    /// A duration with a limit. `None` means that the operation never completed.
    pub(crate) const fn time(what: &'static str, took: Option<Duration>, limit: Duration) -> Self {
        Self {
            what,
            measured: Measured::Time(took, limit),
        }
    }

    /// A success count that must equal `all`.
    pub(crate) const fn succeeded(what: &'static str, count: usize, all: usize) -> Self {
        Self {
            what,
            measured: Measured::Succeeded(count, all),
        }
    }

    /// A count that must not exceed `limit`.
    pub(crate) const fn at_most(what: &'static str, count: u64, limit: u64) -> Self {
        Self {
            what,
            measured: Measured::AtMost(count, limit),
        }
    }

    /// A count that must be nonzero.
    pub(crate) const fn done(what: &'static str, count: u64) -> Self {
        Self {
            what,
            measured: Measured::Done(count),
        }
    }

    /// Returns the label.
    pub(crate) fn what(&self) -> &'static str {
        self.what
    }

    /// Returns whether the measurement passes. Time limits are multiplied by `slack` to allow for a
    /// busy machine.
    pub(crate) fn holds(&self, slack: u32) -> bool {
        match self.measured {
            Measured::Memory(value, limit) | Measured::AtMost(value, limit) => value <= limit,
            Measured::Time(took, limit) => took.is_some_and(|took| took <= limit * slack),
            Measured::Succeeded(count, all) => count == all,
            Measured::Done(count) => count > 0,
        }
    }
}

impl fmt::Display for Figure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:<28} ", self.what)?;
        match self.measured {
            Measured::Memory(value, limit) => write!(formatter, "{value} MiB, at most {limit}"),
            Measured::Time(Some(took), limit) => write!(
                formatter,
                "{:.2} s, at most {}",
                took.as_secs_f64(),
                limit.as_secs()
            ),
            Measured::Time(None, limit) => write!(
                formatter,
                "never while it was waited for, at most {} s",
                limit.as_secs()
            ),
            Measured::Succeeded(count, all) => write!(formatter, "{count} of {all}"),
            Measured::AtMost(value, limit) => write!(formatter, "{value}, at most {limit}"),
            Measured::Done(count) => write!(formatter, "{count}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slack_applies_only_to_times() {
        let second = Duration::from_secs(1);
        assert!(
            Figure::time("head", Some(3 * second), second).holds(4)
                && !Figure::time("head", Some(3 * second), second).holds(1)
        );
        assert!(!Figure::memory("memory", 129 * 1024, 128).holds(100));
        assert!(
            !Figure::time("head", None, second).holds(100),
            "what never happened took longer than any bound"
        );
        assert!(
            !Figure::succeeded("newcomers", 19, 20).holds(100)
                && !Figure::done("heads sent", 0).holds(100)
        );
    }
}
