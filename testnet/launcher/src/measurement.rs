//! Measurements with pass/fail criteria.

use std::fmt;
use std::time::Duration;

/// Limit for the requests that an idle node sends through its proxy, on all connections together.
pub(crate) const IDLE_REQUESTS_PER_MINUTE_MAX: u64 = 60;

/// A measured value and its limit.
#[derive(Clone, Debug)]
pub struct Measurement {
    label: &'static str,
    outcome: Outcome,
}

#[derive(Clone, Copy, Debug)]
enum Outcome {
    /// Usage and limit, in MiB.
    Memory(u64, u64),
    /// Duration and limit. `None` means that the operation never completed.
    Time(Option<Duration>, Duration),
    /// Successes and attempts. All attempts must succeed.
    Succeeded(usize, usize),
    /// A count and the limit that it must not exceed.
    AtMost(u64, u64),
    /// Number of actions that the attacker performed. Zero fails the check, because it means that
    /// no attack took place.
    NonZero(u64),
}

impl Measurement {
    /// Creates a measurement of memory or disk usage. The usage is given in KiB, but `limit` is in
    /// MiB.
    pub const fn memory(label: &'static str, kibibytes: u64, limit: u64) -> Self {
        Self {
            label,
            outcome: Outcome::Memory(kibibytes.div_ceil(1024), limit),
        }
    }

    /// A duration with a limit. `None` means that the operation never completed.
    pub const fn time(label: &'static str, elapsed: Option<Duration>, limit: Duration) -> Self {
        Self {
            label,
            outcome: Outcome::Time(elapsed, limit),
        }
    }

    /// Records that `count` of `total` attempts succeeded. The measurement passes only if all did.
    pub const fn succeeded(label: &'static str, count: usize, total: usize) -> Self {
        Self {
            label,
            outcome: Outcome::Succeeded(count, total),
        }
    }

    /// A count that must not exceed `limit`.
    pub const fn at_most(label: &'static str, count: u64, limit: u64) -> Self {
        Self {
            label,
            outcome: Outcome::AtMost(count, limit),
        }
    }

    /// A count that must be nonzero.
    pub const fn non_zero(label: &'static str, count: u64) -> Self {
        Self {
            label,
            outcome: Outcome::NonZero(count),
        }
    }

    pub(crate) fn label(&self) -> &'static str {
        self.label
    }

    /// Reduces a duration to whether the operation completed. Other measurements are unchanged.
    pub fn untimed(self) -> Self {
        match self.outcome {
            Outcome::Time(elapsed, _) => Self::succeeded(self.label, elapsed.is_some().into(), 1),
            _ => self,
        }
    }

    pub fn passes(&self) -> bool {
        match self.outcome {
            Outcome::Memory(value, limit) | Outcome::AtMost(value, limit) => value <= limit,
            Outcome::Time(elapsed, limit) => elapsed.is_some_and(|elapsed| elapsed <= limit),
            Outcome::Succeeded(count, total) => count == total,
            Outcome::NonZero(count) => count > 0,
        }
    }
}

impl fmt::Display for Measurement {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:<28} ", self.label)?;
        match self.outcome {
            Outcome::Memory(value, limit) => write!(formatter, "{value} MiB, at most {limit}"),
            Outcome::Time(Some(elapsed), limit) => write!(
                formatter,
                "{:.2} s, at most {}",
                elapsed.as_secs_f64(),
                limit.as_secs()
            ),
            Outcome::Time(None, limit) => {
                write!(formatter, "timed out, at most {} s", limit.as_secs())
            }
            Outcome::Succeeded(count, total) => write!(formatter, "{count} of {total}"),
            Outcome::AtMost(value, limit) => write!(formatter, "{value}, at most {limit}"),
            Outcome::NonZero(count) => write!(formatter, "{count}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn untimed_measurement_still_checks_the_outcome() {
        let second = Duration::from_secs(1);
        let slow = Measurement::time("head", Some(3 * second), second);
        assert!(!slow.passes() && slow.untimed().passes());
        for failed in [
            Measurement::time("head", None, second),
            Measurement::memory("memory", 129 * 1024, 128),
            Measurement::succeeded("newcomers", 19, 20),
            Measurement::non_zero("heads sent", 0),
        ] {
            assert!(!failed.clone().untimed().passes(), "{failed}");
        }
    }
}
