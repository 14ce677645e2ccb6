//! English and German localisation.
//!
//! Code describes what it has to say as a [`Message`], which it builds with [`msg!`] or gets from
//! an enum that derives [`Label`]. Whoever knows the reader renders it, with [`Language::say`].
//! The texts are the Fluent files under `locales/`. Slugs, log lines and the keys of settings are
//! never translated.

mod bundles;
mod command;
mod date;
mod family;
mod files;
mod message;
mod number;
mod render;
#[cfg(test)]
mod tests;

/// Gives each variant of an enum a message without arguments.
///
/// Each `method = "pattern"` defines a method. In the pattern, `{}` stands for the variant's name
/// in snake case.
///
/// ```
/// # use kreisnetz_api::i18n::{Label, Language};
/// #[derive(Label)]
/// #[label(word = "mark-{}")]
/// enum Mark { Error, Warning, Note }
///
/// assert_eq!(Language::English.say(Mark::Note.word()), "note");
/// ```
///
/// A variant without a message does not compile, and neither does a message without a variant:
///
/// ```compile_fail
/// # use kreisnetz_api::i18n::Label;
/// #[derive(Label)]
/// #[label(word = "mark-{}")]
/// enum Mark { Error, Warning, Note, Praise }
/// ```
///
/// ```compile_fail
/// # use kreisnetz_api::i18n::Label;
/// #[derive(Label)]
/// #[label(word = "mark-{}")]
/// enum Mark { Error, Warning }
/// ```
pub use kreisnetz_macros::Label;
/// Builds a [`Message`] from a key and its arguments.
///
/// `name = value` borrows any [`Argument`]. As in `tracing`, `name = %value` uses the value's
/// `Display`, and `name` and `%name` are short for a variable of the same name.
///
/// ```
/// # use kreisnetz_api::i18n::{Language, msg};
/// let message = msg!("ago-days", count = 3_u64);
/// assert_eq!(Language::German.say(message), "vor 3 Tagen");
/// ```
///
/// An unknown key, a missing argument and a surplus argument do not compile:
///
/// ```compile_fail
/// # use kreisnetz_api::i18n::msg;
/// let message = msg!("ago-dais", count = 3_u64);
/// ```
///
/// ```compile_fail
/// # use kreisnetz_api::i18n::msg;
/// let message = msg!("ago-days");
/// ```
///
/// ```compile_fail
/// # use kreisnetz_api::i18n::msg;
/// let message = msg!("ago-days", count = 3_u64, hours = 2_u64);
/// ```
pub use kreisnetz_macros::msg;

pub use command::{Installation, SuggestedCommand, shell_quote, with_plain_spaces};
pub use date::{ago, day, instant, utc_day};
pub use family::Family;
#[doc(hidden)]
pub use files::FILES;
pub use message::{Argument, Message, Value};
pub use number::{decimal, decimal_from_str, integer, size, with_fraction};

use std::str::FromStr;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use thiserror::Error;

#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[schemars(inline)]
pub enum Language {
    #[default]
    #[serde(rename = "en")]
    English,
    #[serde(rename = "de")]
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
