//! Virtual time, in microseconds since the start of the run, and per-node clock skew.

use jiff::ToSpan as _;
use jiff::civil::Date;
use kreisnetz_identity::Timestamp;
use kreisnetz_protocol::Moment;

/// Microseconds of virtual time.
pub(crate) type Micros = u64;

pub(crate) const MILLISECOND: Micros = 1_000;
pub(crate) const SECOND: Micros = 1_000_000;
pub(crate) const HOUR: Micros = 3_600 * SECOND;
pub(crate) const DAY: Micros = 24 * HOUR;

/// Wall-clock time at the start of every run.
pub(crate) const START: Timestamp = Timestamp::from_seconds(1_795_000_000);

/// Returns the time as seen by a node whose wall clock is off by `skew_seconds`.
pub(crate) fn moment(now: Micros, skew_seconds: i64) -> Moment {
    let right = START.plus(now / SECOND).as_seconds();
    Moment {
        millis: now / MILLISECOND,
        wall: Timestamp::from_seconds(right.saturating_add_signed(skew_seconds)),
    }
}

/// Returns the UTC date at the simulated time `now`, ignoring clock skew.
pub(crate) fn day(now: Micros) -> Date {
    let days = START.plus(now / SECOND).as_seconds() / 86_400;
    Date::constant(1970, 1, 1).saturating_add(i64::try_from(days).unwrap_or(i64::MAX).days())
}

/// Formats a time as minutes, seconds and milliseconds, e.g. `2:05.250`.
pub(crate) fn shown(at: Micros) -> String {
    let minutes = at / (60 * SECOND);
    let rest = at % (60 * SECOND);
    format!(
        "{minutes}:{:02}.{:03}",
        rest / SECOND,
        rest % SECOND / MILLISECOND
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn skew_affects_only_wall_clock() {
        let (right, late) = (moment(90 * SECOND, 0), moment(90 * SECOND, -3_600));
        assert_eq!(right.millis, late.millis);
        assert_eq!(right.wall.since(late.wall), 3_600);
    }

    #[test]
    fn day_changes_at_midnight() {
        let midnight = (86_400 - START.as_seconds() % 86_400) * SECOND;
        assert_eq!(
            [day(0), day(midnight - 1), day(midnight)].map(|day| day.to_string()),
            ["2026-11-18", "2026-11-18", "2026-11-19"]
        );
    }

    #[test]
    fn times_are_shown_in_minutes() {
        assert_eq!(shown(125 * SECOND + 250 * MILLISECOND), "2:05.250");
    }
}
