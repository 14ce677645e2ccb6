//! Timestamp and date types for JSON documents.

use std::borrow::Cow;
use std::fmt;
use std::str::FromStr;

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use thiserror::Error;

/// Error for a malformed RFC 3339 time, or for a time outside the years 1 to 9999.
#[derive(Clone, Copy, Debug, Eq, Error, PartialEq)]
#[error("expected an RFC 3339 time, such as 2026-11-23T13:05:11Z")]
pub struct InvalidTime;

/// A timestamp with second precision, formatted as `2026-11-23T13:05:11Z` (RFC 3339, UTC).
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Moment(Timestamp);

impl Moment {
    /// Converts from Unix seconds.
    ///
    /// # Errors
    ///
    /// Returns [`InvalidTime`] for times after the year 9999.
    pub fn from_unix(seconds: u64) -> Result<Self, InvalidTime> {
        let seconds = i64::try_from(seconds).map_err(|_| InvalidTime)?;
        Timestamp::from_second(seconds)
            .map(Self)
            .map_err(|_| InvalidTime)
    }

    /// Returns the current time, truncated to seconds.
    pub fn now() -> Self {
        Self::from_timestamp(Timestamp::now())
    }

    /// Converts from a `Timestamp`, truncating to seconds.
    pub fn from_timestamp(timestamp: Timestamp) -> Self {
        Self(Timestamp::from_second(timestamp.as_second()).unwrap_or(timestamp))
    }

    /// Returns Unix seconds.
    pub fn unix(self) -> i64 {
        self.0.as_second()
    }

    /// Returns the day in UTC.
    pub fn day(self) -> Day {
        Day(self.0.to_zoned_datetime(TimeZone::UTC).date())
    }

    pub const fn timestamp(self) -> Timestamp {
        self.0
    }
}

impl FromStr for Moment {
    type Err = InvalidTime;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let timestamp: Timestamp = text.parse().map_err(|_| InvalidTime)?;
        Ok(Self::from_timestamp(timestamp))
    }
}

impl fmt::Display for Moment {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

/// A calendar date, formatted as `2026-11-23`.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Day(Date);

impl Day {
    pub const fn date(self) -> Date {
        self.0
    }
}

impl From<Date> for Day {
    fn from(date: Date) -> Self {
        Self(date)
    }
}

impl FromStr for Day {
    type Err = InvalidTime;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.parse().map(Self).map_err(|_| InvalidTime)
    }
}

impl fmt::Display for Day {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

macro_rules! impl_string_serde {
    ($type:ident, $format:literal) => {
        impl JsonSchema for $type {
            fn inline_schema() -> bool {
                true
            }

            fn schema_name() -> Cow<'static, str> {
                stringify!($type).into()
            }

            fn json_schema(_: &mut SchemaGenerator) -> Schema {
                json_schema!({ "type": "string", "format": $format })
            }
        }

        impl Serialize for $type {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(self)
            }
        }

        impl<'de> Deserialize<'de> for $type {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                String::deserialize(deserializer)?
                    .parse()
                    .map_err(de::Error::custom)
            }
        }
    };
}
impl_string_serde!(Moment, "date-time");
impl_string_serde!(Day, "date");

/// Converts a timestamp to the API type, saturating at its maximum.
pub fn moment_of(moment: kreisnetz_identity::Timestamp) -> Moment {
    Moment::from_unix(moment.as_seconds())
        .unwrap_or_else(|_| Moment::from_timestamp(Timestamp::MAX))
}

/// Returns the start of `day` in UTC, or the Unix epoch for earlier dates.
pub fn midnight(day: Date) -> Moment {
    let seconds = day
        .to_zoned_datetime(TimeZone::UTC)
        .ok()
        .and_then(|day| u64::try_from(day.timestamp().as_second()).ok());
    moment_of(kreisnetz_identity::Timestamp::from_seconds(
        seconds.unwrap_or_default(),
    ))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn serialises_timestamp_as_utc_in_whole_seconds() {
        let moment: Moment = "2026-11-23T14:05:11.75+01:00".parse().unwrap();
        assert_eq!(
            serde_json::to_string(&moment).unwrap(),
            "\"2026-11-23T13:05:11Z\""
        );
        assert_eq!(moment.unix(), 1_795_439_111);
        assert_eq!(Moment::from_unix(1_795_439_111), Ok(moment));
        assert_eq!(Moment::from_unix(u64::MAX), Err(InvalidTime));
    }

    #[test]
    fn rejects_invalid_date() {
        assert_eq!(
            "2026-11-23".parse::<Day>().unwrap().to_string(),
            "2026-11-23"
        );
        assert_eq!("2021-31-01".parse::<Day>(), Err(InvalidTime));
    }
}
