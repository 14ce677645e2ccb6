//! Version names of assets.

use std::str::FromStr;

/// Maximum length of a version in characters.
pub const VERSION_CHARS_MAX: usize = 40;

/// A version name matching `^[^\s@#/]{1,40}$`.
#[derive(Clone, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Version(String);

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("version must have 1 to {VERSION_CHARS_MAX} characters, without spaces, @, # or /")]
pub struct VersionError;

impl Version {
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl FromStr for Version {
    type Err = VersionError;

    fn from_str(text: &str) -> Result<Self, VersionError> {
        let is_allowed = |c: char| {
            !c.is_whitespace() && !matches!(c, '@' | '#' | '/') && !crate::text::is_forbidden(c)
        };
        let ok =
            (1..=VERSION_CHARS_MAX).contains(&text.chars().count()) && text.chars().all(is_allowed);
        if ok {
            Ok(Self(text.to_owned()))
        } else {
            Err(VersionError)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn validates_version_characters_and_length() {
        for text in ["2.1.0", "v1-beta+3", "Stand:2026", &"1".repeat(40)] {
            assert!(text.parse::<Version>().is_ok(), "{text}");
        }
        for text in ["", "1 2", "1@2", "1#2", "1/2", "1\u{202e}", &"1".repeat(41)] {
            assert!(text.parse::<Version>().is_err(), "{text}");
        }
    }
}
