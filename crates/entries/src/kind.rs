//! Names and labels of the kinds of entry that this version knows.
//!
//! Entries of unknown kinds can still be found through the fields common to all kinds, but authors
//! cannot write such entries.

use std::fmt;
use std::ops::Deref;
use std::str::FromStr;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::schema;
pub use crate::schema::Kind;
use crate::text::slugify;
use crate::vocabulary::nearest;

#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum KindError {
    /// The kind is unknown to this version.
    #[error("unknown kind")]
    Unknown {
        /// The most similar kind, if any is close.
        nearest: Option<&'static str>,
    },
}

/// The kind that an entry states. It is serialised as its name.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(from = "String", into = "String")]
#[schemars(with = "String", inline)]
pub enum EntryKind {
    Known(Kind),
    /// A kind that a later version has added.
    Unknown(String),
}

impl EntryKind {
    pub const fn known(&self) -> Option<Kind> {
        match self {
            Self::Known(kind) => Some(*kind),
            Self::Unknown(_) => None,
        }
    }

    pub fn schema(&self) -> Option<&'static schema::Schema> {
        self.known().map(schema::of)
    }

    pub fn as_str(&self) -> &str {
        match self {
            Self::Known(kind) => kind.name(),
            Self::Unknown(name) => name,
        }
    }
}

impl From<&str> for EntryKind {
    fn from(name: &str) -> Self {
        name.parse()
            .map_or_else(|_| Self::Unknown(name.to_owned()), Self::Known)
    }
}

impl From<String> for EntryKind {
    fn from(name: String) -> Self {
        name.as_str().into()
    }
}

impl From<EntryKind> for String {
    fn from(kind: EntryKind) -> Self {
        kind.as_str().to_owned()
    }
}

impl Deref for EntryKind {
    type Target = str;

    fn deref(&self) -> &str {
        self.as_str()
    }
}

impl PartialEq<Kind> for EntryKind {
    fn eq(&self, kind: &Kind) -> bool {
        self.known() == Some(*kind)
    }
}

impl Kind {
    /// Returns the identifier used in drafts and encoded entries.
    pub const fn name(self) -> &'static str {
        schema::of(self).name
    }

    /// Returns the display name, in German if `language` is `de` and in English otherwise.
    pub fn label(self, language: &str) -> &'static str {
        schema::of(self).label(language).singular
    }

    /// Parses a kind from its name or its German or English label, ignoring case.
    ///
    /// # Errors
    ///
    /// Returns [`KindError`] with the most similar name or label if nothing matches.
    pub fn by_label(text: &str) -> Result<Self, KindError> {
        let words = |kind: &Self| [kind.name(), kind.label("de"), kind.label("en")];
        let wanted = slugify(text);
        Self::ALL
            .iter()
            .copied()
            .find(|kind| words(kind).iter().any(|word| slugify(word) == wanted))
            .ok_or_else(|| KindError::Unknown {
                nearest: nearest(text, Self::ALL.iter().flat_map(words)),
            })
    }

    /// Returns the slug that every entry of this kind must use, or `None` if a catalog can have
    /// several such entries.
    pub const fn fixed_slug(self) -> Option<&'static str> {
        if schema::of(self).singleton {
            Some(self.name())
        } else {
            None
        }
    }
}

impl FromStr for Kind {
    type Err = KindError;

    fn from_str(text: &str) -> Result<Self, KindError> {
        if let Some(kind) = Self::ALL.iter().find(|kind| kind.name() == text) {
            return Ok(*kind);
        }
        Err(KindError::Unknown {
            nearest: nearest(text, Self::ALL.iter().map(|kind| kind.name())),
        })
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.name())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_kind_names() {
        for kind in Kind::ALL {
            assert_eq!(kind.name().parse(), Ok(*kind));
        }
        assert_eq!(
            "aset".parse::<Kind>(),
            Err(KindError::Unknown {
                nearest: Some("asset")
            })
        );
    }
}
