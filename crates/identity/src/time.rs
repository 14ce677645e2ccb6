//! Unix timestamps for signed data.

use serde::{Deserialize, Serialize};

/// A timestamp in seconds since 1970-01-01T00:00:00Z, without leap seconds.
///
/// Timestamps are never used to order or reject data, so a wrong clock cannot stall the network.
#[derive(
    Clone, Copy, Debug, Default, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(transparent)]
pub struct Timestamp(u64);

impl Timestamp {
    pub const fn from_seconds(seconds: u64) -> Self {
        Self(seconds)
    }

    pub const fn as_seconds(self) -> u64 {
        self.0
    }

    /// Adds `seconds`, saturating on overflow.
    #[must_use]
    pub const fn plus(self, seconds: u64) -> Self {
        Self(self.0.saturating_add(seconds))
    }

    /// Returns the seconds elapsed since `earlier`, saturating at zero.
    pub const fn since(self, earlier: Self) -> u64 {
        self.0.saturating_sub(earlier.0)
    }
}
