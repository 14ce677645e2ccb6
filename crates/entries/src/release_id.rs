//! The name that a release gets from its files.

use std::fmt;
use std::str::FromStr;

use kreisnetz_identity::Digest;
use serde::{Deserialize, Serialize};

pub(crate) const ID_DIGITS: usize = 16;

/// The first 16 hex digits of the digest of a release's manifest.
///
/// A publisher can find two manifests with one ID, so saved files are compared by the whole digest.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize)]
pub struct ReleaseId(u64);

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("the ID of a release has {ID_DIGITS} lowercase hex digits")]
pub struct ReleaseIdError;

impl ReleaseId {
    pub(crate) const MIN: Self = Self(0);
    pub(crate) const MAX: Self = Self(u64::MAX);

    pub fn of(manifest: &Digest) -> Self {
        Self(u64::from_be_bytes(std::array::from_fn(|index| {
            manifest.as_bytes()[index]
        })))
    }
}

impl FromStr for ReleaseId {
    type Err = ReleaseIdError;

    fn from_str(text: &str) -> Result<Self, ReleaseIdError> {
        let is_digit = |byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f');
        if text.len() != ID_DIGITS || !text.bytes().all(is_digit) {
            return Err(ReleaseIdError);
        }
        u64::from_str_radix(text, 16)
            .map(Self)
            .map_err(|_| ReleaseIdError)
    }
}

impl fmt::Display for ReleaseId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:016x}", self.0)
    }
}
