//! The system clock, with overrides for tests.

mod comparison;

pub use comparison::ClockComparison;
pub use comparison::EARLIEST_PLAUSIBLE;

use std::collections::BTreeMap;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Span, SpanRelativeTo};
use kreisnetz_api::Moment;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_identity::Timestamp;

/// Environment variable that overrides the clock. Only read in builds with debug assertions.
const NOW_VARIABLE: &str = "KREISNETZ_TEST_NOW";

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
    /// `config_invalid` if the variable is malformed.
    pub fn from_variables(variables: &BTreeMap<String, String>) -> Result<Self, Failure> {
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
    /// `config_invalid` if `text` is not such a span.
    pub fn shifted(text: &str) -> Result<Self, Failure> {
        let span = text
            .parse::<Span>()
            .ok()
            .and_then(|span| span.to_duration(SpanRelativeTo::days_are_24_hours()).ok());
        span.map(Self::Shifted)
            .ok_or_else(|| invalid_override(text))
    }

    /// Returns a clock frozen at an RFC 3339 timestamp.
    ///
    /// # Errors
    ///
    /// `config_invalid` if `text` is malformed or before 1970.
    pub fn fixed(text: &str) -> Result<Self, Failure> {
        let seconds = text
            .parse::<Moment>()
            .ok()
            .and_then(|moment| u64::try_from(moment.unix()).ok());
        seconds
            .map(|seconds| Self::Fixed(Timestamp::from_seconds(seconds)))
            .ok_or_else(|| invalid_override(text))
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

fn invalid_override(text: &str) -> Failure {
    Failure::new(ErrorCode::ConfigInvalid)
        .detail("value")
        .with("key", NOW_VARIABLE)
        .with("value", text)
}

/// Returns the UTC date of a timestamp, saturating at the last representable date.
pub fn day_of(moment: Timestamp) -> Date {
    moment_of(moment).timestamp().to_zoned(TimeZone::UTC).date()
}

/// Converts a timestamp to the API type, saturating at its maximum.
pub fn moment_of(moment: Timestamp) -> Moment {
    Moment::from_unix(moment.as_seconds())
        .unwrap_or_else(|_| Moment::from_timestamp(jiff::Timestamp::MAX))
}

/// Formats a timestamp in the local time zone, such as `2026-11-23 13:05`.
pub fn local_time(moment: Timestamp) -> String {
    moment_of(moment)
        .timestamp()
        .to_zoned(TimeZone::system())
        .strftime("%Y-%m-%d %H:%M")
        .to_string()
}

/// Returns the start of `day` in UTC, or the Unix epoch for earlier dates.
pub fn midnight(day: Date) -> Moment {
    let seconds = day
        .to_zoned(TimeZone::UTC)
        .ok()
        .and_then(|day| u64::try_from(day.timestamp().as_second()).ok());
    moment_of(Timestamp::from_seconds(seconds.unwrap_or_default()))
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
        assert_eq!(
            Clock::fixed("tomorrow").unwrap_err().code(),
            ErrorCode::ConfigInvalid
        );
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
        assert_eq!(
            Clock::shifted("a while").unwrap_err().code(),
            ErrorCode::ConfigInvalid
        );
    }

    #[test]
    fn date_saturates_in_the_far_future() {
        assert_eq!(day_of(Timestamp::from_seconds(u64::MAX)).year(), 9999);
    }
}
