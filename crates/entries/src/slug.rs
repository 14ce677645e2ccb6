//! Slugs: the names of entries within their catalog.

use std::collections::BTreeSet;
use std::fmt;
use std::ops::RangeInclusive;
use std::str::FromStr;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, de};

use crate::release_id::ReleaseId;

/// Maximum length of a slug in characters.
const SLUG_LENGTH_MAX: usize = 64;
/// Stands between the slug of an asset and the ID of a release.
const RELEASE_SEPARATOR: &str = "--";

/// The name of an entry within its catalog, such as `digital-strategy`.
///
/// A slug has 1 to 64 characters: lowercase letters, digits and single inner hyphens. That of a
/// release is `ASSET--ID`, and so has up to 82.
#[derive(Clone, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Slug(Arc<str>);

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum SlugError {
    /// Empty, or longer than 64 characters.
    #[error("slug must have 1 to {SLUG_LENGTH_MAX} characters")]
    Length,
    /// The text contains an invalid character or a misplaced hyphen.
    #[error("slug may only contain a-z, 0-9 and single inner hyphens")]
    Character,
}

impl Slug {
    /// Derives a slug from `name`, truncated to the maximum length. Returns `None` if `name` has no
    /// Latin letter or digit.
    pub fn from_name(name: &str) -> Option<Self> {
        let mut slug = crate::text::slugify(name);
        slug.truncate(SLUG_LENGTH_MAX);
        slug.trim_end_matches('-').parse().ok()
    }

    /// Returns the slug of this asset's release `id`.
    pub fn of_release(&self, id: ReleaseId) -> Self {
        Self(format!("{}{RELEASE_SEPARATOR}{id}", self.asset()).into())
    }

    /// Returns the ID, if this is the slug of a release.
    pub fn release_id(&self) -> Option<ReleaseId> {
        self.0.split_once(RELEASE_SEPARATOR)?.1.parse().ok()
    }

    /// Returns the asset that a release belongs to. Any other slug is returned as it is.
    pub fn asset(&self) -> Self {
        match self.0.split_once(RELEASE_SEPARATOR) {
            Some((asset, _)) => Self(asset.into()),
            None => self.clone(),
        }
    }

    /// Returns the range in which the slugs of this asset's releases sort. It contains no others.
    pub fn releases(&self) -> RangeInclusive<Self> {
        self.of_release(ReleaseId::MIN)..=self.of_release(ReleaseId::MAX)
    }

    /// Whether `slugs` contains this one, or the asset that it belongs to.
    pub fn is_covered_by(&self, slugs: &BTreeSet<Self>) -> bool {
        !slugs.is_empty() && (slugs.contains(self) || slugs.contains(&self.asset()))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl FromStr for Slug {
    type Err = SlugError;

    fn from_str(text: &str) -> Result<Self, SlugError> {
        let name = match text.split_once(RELEASE_SEPARATOR) {
            Some((asset, id)) if id.parse::<ReleaseId>().is_ok() => asset,
            _ => text,
        };
        if name.is_empty() || name.len() > SLUG_LENGTH_MAX {
            return Err(SlugError::Length);
        }
        let part_is_word = |part: &str| {
            !part.is_empty()
                && part
                    .bytes()
                    .all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
        };
        if name.split('-').all(part_is_word) {
            Ok(Self(text.into()))
        } else {
            Err(SlugError::Character)
        }
    }
}

impl fmt::Display for Slug {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

impl Serialize for Slug {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for Slug {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?
            .parse()
            .map_err(de::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slug_from_long_name_is_truncated_cleanly() {
        let slug = |name: &str| Slug::from_name(name).map(|slug| slug.to_string());
        assert_eq!(slug("aitema|Rats RIS").as_deref(), Some("aitema-rats-ris"));
        assert_eq!(
            slug(&format!("{} bc", "a".repeat(63))),
            Some("a".repeat(63))
        );
        assert_eq!(slug("…"), None);
    }

    #[test]
    fn validates_syntax() {
        for good in ["a", "nachnutzung-kuubu", "vouch-03354", &"a".repeat(64)] {
            assert!(good.parse::<Slug>().is_ok(), "{good}");
        }
        for bad in [
            "",
            "-a",
            "a-",
            "a--b",
            "A",
            "ä",
            "a b",
            "a/b",
            &"a".repeat(65),
        ] {
            assert!(bad.parse::<Slug>().is_err(), "{bad}");
        }
    }
}
