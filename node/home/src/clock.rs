//! The system clock, with overrides for tests.

mod comparison;

pub use comparison::ClockComparison;
pub use comparison::EARLIEST_PLAUSIBLE;

use std::collections::BTreeMap;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Span, SpanRelativeTo};
use kreisnetz_identity::Timestamp;

/// Environment variable that overrides the clock. Only read in builds with debug assertions.
pub const NOW_VARIABLE: &str = "KREISNETZ_TEST_NOW";

/// Error parsing an override of the clock. Holds the rejected text.
#[derive(Debug, thiserror::Error)]
#[error("{0} is neither a time nor an offset")]
pub struct InvalidClock(pub String);

/// A source of wall-clock time.
#[derive(Clone, Copy, Debug)]
pub enum Clock {
    System,
    /// A clock frozen at the given time.
    Fixed(Timestamp),
    /// The system clock plus an offset, which lets tests skip ahead by months.
    Shifted(SignedDuration),
}

impl Clock {
    /// Returns the system clock, unless `KREISNETZ_TEST_NOW` sets a fixed time (RFC 3339) or an
    /// offset (`+180d`, `-3h`).
    ///
    /// # Errors
    ///
    /// Fails if the variable is malformed.
    pub fn from_variables(variables: &BTreeMap<String, String>) -> Result<Self, InvalidClock> {
        if !cfg!(debug_assertions) {
            return Ok(Self::System);
        }
        match variables.get(NOW_VARIABLE) {
            None => Ok(Self::System),
            Some(text) if text.starts_with(['+', '-']) => Self::shifted(text),
            Some(text) => Self::fixed(text),
        }
    }

    /// Returns the system clock shifted by a span such as `+180d` or `-3h`.
    ///
    /// # Errors
    ///
    /// Fails if `text` is not such a span.
    pub fn shifted(text: &str) -> Result<Self, InvalidClock> {
        let span = text
            .parse::<Span>()
            .ok()
            .and_then(|span| span.to_duration(SpanRelativeTo::days_are_24_hours()).ok());
        span.map(Self::Shifted)
            .ok_or_else(|| InvalidClock(text.to_owned()))
    }

    /// Returns a clock frozen at an RFC 3339 timestamp.
    ///
    /// # Errors
    ///
    /// Fails if `text` is malformed or before 1970.
    pub fn fixed(text: &str) -> Result<Self, InvalidClock> {
        let seconds = text
            .parse::<jiff::Timestamp>()
            .ok()
            .and_then(|moment| u64::try_from(moment.as_second()).ok());
        seconds
            .map(|seconds| Self::Fixed(Timestamp::from_seconds(seconds)))
            .ok_or_else(|| InvalidClock(text.to_owned()))
    }

    /// Returns the current time in whole seconds.
    pub fn now(self) -> Timestamp {
        Timestamp::from_seconds(self.since_epoch().as_secs())
    }

    /// Returns the current Unix time in milliseconds.
    pub fn unix_ms(self) -> u64 {
        u64::try_from(self.since_epoch().as_millis()).unwrap_or(u64::MAX)
    }

    fn since_epoch(self) -> Duration {
        let system = || {
            SystemTime::now()
                .duration_since(UNIX_EPOCH)
                .unwrap_or_default()
        };
        match self {
            Self::System => system(),
            Self::Fixed(moment) => Duration::from_secs(moment.as_seconds()),
            Self::Shifted(offset) if offset.is_negative() => {
                system().saturating_sub(offset.unsigned_abs())
            }
            Self::Shifted(offset) => system().saturating_add(offset.unsigned_abs()),
        }
    }

    /// Returns the current date in UTC.
    pub fn today(self) -> Date {
        day_of(self.now())
    }
}

/// Converts a timestamp, saturating at the last representable time.
fn instant_of(moment: Timestamp) -> jiff::Timestamp {
    let seconds = i64::try_from(moment.as_seconds()).unwrap_or(i64::MAX);
    jiff::Timestamp::from_second(seconds).unwrap_or(jiff::Timestamp::MAX)
}

/// Returns the UTC date of a timestamp, saturating at the last representable date.
pub fn day_of(moment: Timestamp) -> Date {
    instant_of(moment).to_zoned_datetime(TimeZone::UTC).date()
}

/// Formats a timestamp in the local time zone, such as `2026-11-23 13:05`.
pub fn local_time(moment: Timestamp) -> String {
    instant_of(moment)
        .to_zoned_datetime(TimeZone::system())
        .strftime("%Y-%m-%d %H:%M")
        .to_string()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn frozen_clock_returns_fixed_time() {
        let clock = Clock::fixed("2026-11-23T23:30:00+01:00").unwrap();
        assert_eq!(clock.today(), jiff::civil::date(2026, 11, 23));
        assert_eq!(clock.now(), clock.now());
        assert!(Clock::fixed("tomorrow").is_err());
    }

    #[test]
    fn shifted_clock_applies_offset() {
        let days = 180 * 24 * 60 * 60 * 1_000;
        let before = Clock::System.unix_ms();
        let ahead = Clock::shifted("+180d").unwrap().unix_ms();
        let after = Clock::System.unix_ms();
        assert!(
            (before + days..=after + days).contains(&ahead),
            "{before} {ahead} {after}"
        );
        assert!(Clock::shifted("-180d").unwrap().unix_ms() <= Clock::System.unix_ms() - days);
        assert!(Clock::shifted("a while").is_err());
    }

    #[test]
    fn date_saturates_in_the_far_future() {
        assert_eq!(day_of(Timestamp::from_seconds(u64::MAX)).year(), 9999);
    }
}
