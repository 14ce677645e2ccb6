//! Compares this machine's clock with those of other members' nodes.

use kreisnetz_identity::Timestamp;
use kreisnetz_protocol::ClockDifference;

use super::local_time;

/// Clock skew tolerated without a warning.
const SKEW_TOLERANCE_SECONDS: u64 = 60;

/// The earliest plausible time, which is the start of 2026. This program did not exist before then.
pub const EARLIEST_PLAUSIBLE: Timestamp = Timestamp::from_seconds(1_767_225_600);

/// The local time and the time according to other members' nodes.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct ClockComparison {
    own: Timestamp,
    others: Timestamp,
}

impl ClockComparison {
    /// Creates a comparison between the local time `own` and other members' clocks. `difference` is
    /// how far the local clock is ahead, if known.
    pub fn new(own: Timestamp, difference: Option<ClockDifference>) -> Self {
        let others = match difference {
            Some(ClockDifference { seconds, .. }) if seconds < 0 => {
                own.plus(seconds.unsigned_abs())
            }
            Some(ClockDifference { seconds, .. }) => {
                Timestamp::from_seconds(own.as_seconds().saturating_sub(seconds.unsigned_abs()))
            }
            None => own.max(EARLIEST_PLAUSIBLE),
        };
        Self { own, others }
    }

    /// Returns the current time as reported by other members.
    ///
    /// If it is unknown, returns the local time, but never a date before 2026.
    pub const fn others(self) -> Timestamp {
        self.others
    }

    /// Whether the skew is large enough to warn about.
    pub fn is_skewed(self) -> bool {
        self.skew_seconds() > SKEW_TOLERANCE_SECONDS
    }

    /// Formats our time and the other members' time in the local time zone.
    pub fn local_times(self) -> [String; 2] {
        [self.own, self.others].map(local_time)
    }

    fn skew_seconds(self) -> u64 {
        self.own.as_seconds().abs_diff(self.others.as_seconds())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOON: Timestamp = Timestamp::from_seconds(1_800_000_000);

    fn ahead_by(seconds: i64) -> ClockComparison {
        ClockComparison::new(
            NOON,
            Some(ClockDifference {
                seconds,
                members: 3,
            }),
        )
    }

    #[test]
    fn tolerates_one_minute_of_skew() {
        let is_skewed = [0, 60, 61, -61].map(|seconds| ahead_by(seconds).is_skewed());
        assert_eq!(is_skewed, [false, false, true, true]);
        assert_eq!(ahead_by(-90).others(), NOON.plus(90));
    }

    #[test]
    fn detects_unset_clock_without_peers() {
        assert!(ClockComparison::new(Timestamp::from_seconds(5), None).is_skewed());
        assert!(!ClockComparison::new(NOON, None).is_skewed());
    }
}
