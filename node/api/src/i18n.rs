//! English and German localisation.
//!
//! The Fluent messages under `locales/` are embedded in the binary. Control characters are stripped
//! from arguments. JSON, slugs, log lines and configuration keys are never translated; messages
//! inside JSON documents use the English locale.

mod args;
mod bundles;
mod date;
mod files;
mod number;
#[cfg(test)]
mod tests;

pub use crate::args;
pub use args::{Args, Value};
pub use date::{ago, day, instant, utc_day};
#[doc(hidden)]
pub use files::FILES;
pub use number::{decimal, decimal_from_str, integer, size, with_fraction};

use std::str::FromStr;

use thiserror::Error;

#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub enum Language {
    #[default]
    English,
    /// German, addressing the reader with *Sie*.
    German,
}

/// Error returned for a language tag other than `de` or `en`.
#[derive(Clone, Copy, Debug, Eq, Error, PartialEq)]
#[error("the languages are de and en")]
pub struct UnknownLanguage;

impl Language {
    pub const ALL: [Self; 2] = [Self::English, Self::German];

    /// Returns the RFC 5646 tag: `en` or `de`.
    pub const fn tag(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::German => "de",
        }
    }

    /// Parses a POSIX locale name such as `de_DE.UTF-8`. Returns `None` for unsupported languages.
    pub fn from_locale(name: &str) -> Option<Self> {
        let language = name.split(['_', '.', '@', '-']).next().unwrap_or_default();
        match language {
            "C" | "POSIX" => Some(Self::English),
            _ => language.to_ascii_lowercase().parse().ok(),
        }
    }

    /// Formats the message `key`, falling back to the key itself.
    ///
    /// # Panics
    ///
    /// In a debug build, if an argument is missing.
    pub fn text(self, key: &str, args: &Args) -> String {
        self.try_text(key, args).unwrap_or_else(|| key.to_owned())
    }

    /// Formats the message `key`. Returns `None` if there is no such message.
    ///
    /// # Panics
    ///
    /// In a debug build, if an argument is missing. A release build shows its name instead.
    pub fn try_text(self, key: &str, args: &Args) -> Option<String> {
        let formatted = bundles::format(self, key, args)?;
        debug_assert!(
            formatted.complete,
            "{key} lacks an argument: {}",
            formatted.text
        );
        Some(formatted.text)
    }

    /// Formats the message `key` if it exists and `args` has all its arguments.
    ///
    /// This is only for variants that are chosen by the arguments at hand.
    pub(crate) fn text_if_complete(self, key: &str, args: &Args) -> Option<String> {
        bundles::format(self, key, args)
            .filter(|formatted| formatted.complete)
            .map(|formatted| formatted.text)
    }

    /// Formats a message that has no arguments.
    pub fn say(self, key: &str) -> String {
        self.text(key, &Args::default())
    }
}

impl FromStr for Language {
    type Err = UnknownLanguage;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text {
            "en" => Ok(Self::English),
            "de" => Ok(Self::German),
            _ => Err(UnknownLanguage),
        }
    }
}
