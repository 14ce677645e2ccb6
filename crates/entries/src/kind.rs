//! Names and labels of the kinds of entry that this version knows.
//!
//! Entries of unknown kinds can still be found through the fields common to all kinds, but authors
//! cannot write such entries.

use std::fmt;
use std::str::FromStr;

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
