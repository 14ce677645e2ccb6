//! The AGS (Amtlicher Gemeindeschlüssel), the official code of German counties and municipalities.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

/// An AGS (Amtlicher Gemeindeschlüssel).
///
/// A county's code has five digits, such as `03360`, and a municipality's has eight. Only the
/// syntax is validated.
#[derive(Clone, Copy, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Ags {
    digits: [u8; 8],
    length: usize,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum AgsError {
    /// The length is neither five nor eight.
    #[error("an AGS must have five digits (county) or eight (municipality)")]
    Length,
    #[error("an AGS must contain only digits")]
    NotADigit,
    /// The first two digits are not the code of a federal state.
    #[error("an AGS must start with a Land code from 01 to 16")]
    Land,
}

impl Ags {
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.digits[..self.length]).unwrap_or_default()
    }

    /// Returns the two-digit code of the federal state.
    pub fn land(&self) -> &str {
        &self.as_str()[..2]
    }

    /// Returns the five-digit county prefix.
    pub fn county(&self) -> Self {
        let mut digits = [0; 8];
        digits[..5].copy_from_slice(&self.digits[..5]);
        Self { digits, length: 5 }
    }

    /// Whether this is an eight-digit AGS.
    pub const fn is_municipality(&self) -> bool {
        self.length == 8
    }
}

impl FromStr for Ags {
    type Err = AgsError;

    fn from_str(text: &str) -> Result<Self, AgsError> {
        let bytes = text.as_bytes();
        if bytes.len() != 5 && bytes.len() != 8 {
            return Err(AgsError::Length);
        }
        if !bytes.iter().all(u8::is_ascii_digit) {
            return Err(AgsError::NotADigit);
        }
        if !(b"01".as_slice()..=b"16".as_slice()).contains(&&bytes[..2]) {
            return Err(AgsError::Land);
        }
        let mut digits = [0; 8];
        digits[..bytes.len()].copy_from_slice(bytes);
        Ok(Self {
            digits,
            length: bytes.len(),
        })
    }
}

impl fmt::Display for Ags {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.as_str())
    }
}

impl fmt::Debug for Ags {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "Ags({self})")
    }
}

impl Serialize for Ags {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl<'de> Deserialize<'de> for Ags {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?
            .parse()
            .map_err(de::Error::custom)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn parses_municipality() {
        let town: Ags = "03360025".parse().unwrap();
        assert_eq!(
            (town.land(), town.county().as_str(), town.is_municipality()),
            ("03", "03360", true)
        );
    }

    #[test]
    fn rejects_invalid_codes() {
        assert_eq!("0336".parse::<Ags>(), Err(AgsError::Length));
        assert_eq!("0336x".parse::<Ags>(), Err(AgsError::NotADigit));
        assert_eq!("17000".parse::<Ags>(), Err(AgsError::Land));
        assert_eq!("00123".parse::<Ags>(), Err(AgsError::Land));
    }
}
