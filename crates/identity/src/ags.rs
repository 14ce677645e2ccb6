//! The AGS (Amtlicher Gemeindeschlüssel), the official code of a German county.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

/// An AGS (Amtlicher Gemeindeschlüssel).
///
/// A county's code has five digits, such as `03360`. Only the syntax is validated.
#[derive(Clone, Copy, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Ags {
    digits: [u8; 5],
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum AgsError {
    #[error("an AGS must have five digits")]
    Length,
    #[error("an AGS must contain only digits")]
    NotADigit,
    /// The first two digits are not the code of a federal state.
    #[error("an AGS must start with a Land code from 01 to 16")]
    Land,
}

impl Ags {
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.digits).unwrap_or_default()
    }

    /// Returns the two-digit code of the federal state.
    pub fn land(&self) -> &str {
        &self.as_str()[..2]
    }
}

impl FromStr for Ags {
    type Err = AgsError;

    fn from_str(text: &str) -> Result<Self, AgsError> {
        let digits: [u8; 5] = text.as_bytes().try_into().map_err(|_| AgsError::Length)?;
        if !digits.iter().all(u8::is_ascii_digit) {
            return Err(AgsError::NotADigit);
        }
        if !(b"01".as_slice()..=b"16".as_slice()).contains(&&digits[..2]) {
            return Err(AgsError::Land);
        }
        Ok(Self { digits })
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
    fn parses_county() {
        let uelzen: Ags = "03360".parse().unwrap();
        assert_eq!((uelzen.land(), uelzen.as_str()), ("03", "03360"));
    }

    #[test]
    fn rejects_invalid_codes() {
        assert_eq!("0336".parse::<Ags>(), Err(AgsError::Length));
        assert_eq!("0336x".parse::<Ags>(), Err(AgsError::NotADigit));
        assert_eq!("17000".parse::<Ags>(), Err(AgsError::Land));
        assert_eq!("00123".parse::<Ags>(), Err(AgsError::Land));
    }
}
