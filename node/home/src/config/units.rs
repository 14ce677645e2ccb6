//! Durations and sizes. The unit is mandatory, since a bare number is ambiguous.

use std::str::FromStr;
use std::time::Duration;

use bytesize::ByteSize;
use jiff::SpanRelativeTo;
use kreisnetz_entries::lenient;
use serde::{Deserialize, Deserializer, de};
use thiserror::Error;

/// The text is not a number with a known unit.
#[derive(Clone, Copy, Debug, Eq, Error, PartialEq)]
#[error("expected a number with a unit")]
pub struct UnitError;

/// A duration in jiff's friendly format, such as `30s`, `5min` or `7d`. A day has 24 hours.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub struct Span(Duration);

/// A size in bytes, such as `64MiB` or `2GB`.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Size(u64);

/// A limit in bytes per second, such as `2MiB`, or `none`.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Rate(Option<Size>);

impl Span {
    pub const fn duration(self) -> Duration {
        self.0
    }

    /// Rounds up to whole seconds.
    #[must_use]
    pub fn rounded_up(self) -> Self {
        let carry = u64::from(self.0.subsec_nanos() > 0);
        Self(Duration::from_secs(self.0.as_secs().saturating_add(carry)))
    }
}

impl Size {
    pub const fn bytes(self) -> u64 {
        self.0
    }
}

impl Rate {
    /// Returns the limit in bytes per second, or `None` if unlimited.
    pub fn bytes(self) -> Option<u64> {
        self.0.map(Size::bytes)
    }
}

impl FromStr for Span {
    type Err = UnitError;

    fn from_str(text: &str) -> Result<Self, UnitError> {
        text.parse::<jiff::Span>()
            .and_then(|span| span.to_duration(SpanRelativeTo::days_are_24_hours()))
            .and_then(Duration::try_from)
            .map(Self)
            .map_err(|_| UnitError)
    }
}

impl FromStr for Size {
    type Err = UnitError;

    fn from_str(text: &str) -> Result<Self, UnitError> {
        // `bytesize` accepts bare numbers, reads `Mb` as megabytes, and saturates on overflow.
        match without_grouping(text).parse() {
            Ok(ByteSize(bytes)) if text.ends_with('B') && bytes < u64::MAX => Ok(Self(bytes)),
            _ => Err(UnitError),
        }
    }
}

/// Writes `2.000 MiB` as `2000MiB`. Here, as in amounts, a point before three digits groups them.
fn without_grouping(text: &str) -> String {
    let number = text.trim_end_matches(char::is_alphabetic);
    match lenient::integer(number) {
        Some(count) if !number.contains(',') => format!("{count}{}", &text[number.len()..]),
        _ => text.to_owned(),
    }
}

impl FromStr for Rate {
    type Err = UnitError;

    fn from_str(text: &str) -> Result<Self, UnitError> {
        if text == "none" {
            return Ok(Self(None));
        }
        Ok(Self(Some(text.parse()?)))
    }
}

macro_rules! deserialize_from_str {
    ($($type:ident)+) => {$(
        impl<'de> Deserialize<'de> for $type {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                String::deserialize(deserializer)?.parse().map_err(de::Error::custom)
            }
        }
    )+};
}
deserialize_from_str!(Size Rate);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_durations() {
        for (text, millis) in [
            ("0s", 0),
            ("250ms", 250),
            ("5m", 300_000),
            ("5 min", 300_000),
            ("1h 30min", 5_400_000),
            ("3650d", 3650 * 86_400_000),
        ] {
            assert_eq!(text.parse(), Ok(Span(Duration::from_millis(millis))));
        }
        for text in ["30", "s", "5 mn", "-1s", "1y", "", "18446744073709551615d"] {
            assert_eq!(text.parse::<Span>(), Err(UnitError), "{text}");
        }
    }

    #[test]
    fn parses_sizes() {
        for (text, bytes) in [
            ("0B", 0),
            ("2 GiB", 2 << 30),
            ("2GB", 2_000_000_000),
            ("2.000 MiB", 2000 << 20),
            ("1.5GiB", 3 << 29),
            ("0.125GiB", 1 << 27),
        ] {
            assert_eq!(text.parse(), Ok(Size(bytes)));
        }
        for text in ["2", "2G", "2Mb", "-1B", "GiB", "", "99999999999TiB"] {
            assert_eq!(text.parse::<Size>(), Err(UnitError), "{text}");
        }
        assert_eq!("none".parse(), Ok(Rate(None)));
    }
}
