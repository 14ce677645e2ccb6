//! User-written references of the form `[county/]slug[@version or @ID]`.
//!
//! A [`Reference`] is only parsed text. Resolving it to an [`EntryRef`](crate::entry::EntryRef)
//! requires access to the catalogs.

use std::fmt;
use std::ops::Deref;
use std::str::FromStr;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::Slug;
use crate::entry::Version;

/// Maximum length of the publisher name in characters. Official county names have up to 40.
pub const PUBLISHER_CHARS_MAX: usize = 100;

/// The name that stands for the local publisher.
pub const OWN_NAME: &str = "self";

/// An unresolved reference to an entry.
#[derive(Clone, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Reference {
    publisher: Option<String>,
    slug: Slug,
    pin: Option<Pin>,
}

/// The name by which a node shows an entry, `county/slug`.
#[derive(
    Clone, Debug, Deserialize, Eq, Hash, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(try_from = "String", into = "String")]
#[schemars(with = "String", inline)]
pub struct EntryName {
    text: String,
    slug: Slug,
}

impl EntryName {
    pub fn new(publisher: &str, slug: &Slug) -> Self {
        Self {
            text: format!("{publisher}/{slug}"),
            slug: slug.clone(),
        }
    }

    pub fn publisher(&self) -> &str {
        &self.text[..self.text.len() - self.slug.as_str().len() - 1]
    }

    pub const fn slug(&self) -> &Slug {
        &self.slug
    }

    pub fn as_str(&self) -> &str {
        &self.text
    }
}

impl FromStr for EntryName {
    type Err = ReferenceError;

    fn from_str(text: &str) -> Result<Self, ReferenceError> {
        match text.parse()? {
            Reference { pin: Some(_), .. } => Err(ReferenceError::Pin),
            Reference {
                publisher: None, ..
            } => Err(ReferenceError::Publisher),
            Reference {
                publisher: Some(publisher),
                slug,
                ..
            } => Ok(Self::new(&publisher, &slug)),
        }
    }
}

impl TryFrom<String> for EntryName {
    type Error = ReferenceError;

    fn try_from(text: String) -> Result<Self, ReferenceError> {
        text.parse()
    }
}

impl From<EntryName> for String {
    fn from(name: EntryName) -> Self {
        name.text
    }
}

impl Deref for EntryName {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

impl AsRef<str> for EntryName {
    fn as_ref(&self) -> &str {
        &self.text
    }
}

impl PartialEq<&str> for EntryName {
    fn eq(&self, other: &&str) -> bool {
        self.text == *other
    }
}

impl fmt::Display for EntryName {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.text.fmt(formatter)
    }
}

/// The parts of a text that is meant as a reference. They may be invalid.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Parts<'a> {
    /// Everything before the version.
    pub name: &'a str,
    pub publisher: Option<&'a str>,
    pub slug: &'a str,
    pub version: Option<&'a str>,
}

impl<'a> Parts<'a> {
    /// Returns the publisher if the text is `NAME/`.
    pub fn only_publisher(self) -> Option<&'a str> {
        let has_more = !self.slug.is_empty() || self.version.is_some();
        self.publisher
            .filter(|name| !has_more && !name.contains('/'))
    }
}

/// The version or the ID of a release, after the `@` in a reference.
#[derive(Clone, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Pin(Version);

impl Pin {
    pub fn version(&self) -> &str {
        self.0.as_str()
    }
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum ReferenceError {
    /// The text before `/` is empty, too long or contains forbidden characters.
    #[error("invalid publisher before `/`")]
    Publisher,
    #[error("slug must be 1 to 64 characters: a-z, 0-9 and single inner hyphens")]
    Slug,
    /// The text after `@` is neither a version nor an ID.
    #[error("invalid version after `@`")]
    Pin,
}

impl Reference {
    /// Creates a reference without a version. A `publisher` of `None` means the local catalog.
    pub const fn new(publisher: Option<String>, slug: Slug) -> Self {
        Self {
            publisher,
            slug,
            pin: None,
        }
    }

    /// Splits `text` without checking its parts.
    pub fn split(text: &str) -> Parts<'_> {
        let (name, version) = match text.split_once('@') {
            Some((name, version)) => (name, Some(version)),
            None => (text, None),
        };
        let (publisher, slug) = match name.rsplit_once('/') {
            Some((publisher, slug)) => (Some(publisher), slug),
            None => (None, name),
        };
        Parts {
            name,
            publisher,
            slug,
            version,
        }
    }

    /// Parses `county/slug`. Returns `None` for any other text, such as the name of a publisher.
    pub fn qualified(text: &str) -> Option<Self> {
        Self::qualified_or_pinned(text).filter(|reference| reference.pin.is_none())
    }

    /// Like [`Self::qualified`], but also accepts `@VERSION` or `@ID`.
    pub fn qualified_or_pinned(text: &str) -> Option<Self> {
        let reference = text.parse().ok();
        reference.filter(|reference: &Self| reference.publisher.is_some())
    }

    /// Returns the publisher as the user typed it, or `None` for the local catalog.
    pub fn publisher(&self) -> Option<&str> {
        self.publisher.as_deref()
    }

    pub const fn slug(&self) -> &Slug {
        &self.slug
    }

    /// Returns the version or the ID that follows the `@`, if any.
    pub const fn pin(&self) -> Option<&Pin> {
        self.pin.as_ref()
    }
}

/// Extracts `county/slug` from the URL of an entry's web page, files or API resource.
pub fn from_page_url(url: &str) -> Option<String> {
    let path = url.split(['?', '#']).next()?.trim_end_matches('/');
    let segments: Vec<&str> = path.split('/').collect();
    (0..segments.len()).find_map(|start| match &segments[start..] {
        ["entries", county, slug]
        | [
            "entries",
            county,
            slug,
            "adopters" | "manifest" | "files.zip",
        ]
        | ["entries", county, slug, "files" | "read", ..] => {
            let slug = slug.strip_suffix(".json").unwrap_or(slug);
            Some(format!("{county}/{slug}"))
        }
        _ => None,
    })
}

impl FromStr for Reference {
    type Err = ReferenceError;

    fn from_str(text: &str) -> Result<Self, ReferenceError> {
        let from_url = from_page_url(text);
        let text = from_url.as_deref().unwrap_or(text);
        let Parts {
            publisher,
            slug,
            version,
            ..
        } = Self::split(text);

        if publisher.is_some_and(|publisher| !is_publisher(publisher)) {
            return Err(ReferenceError::Publisher);
        }
        let slug = slug.parse().map_err(|_| ReferenceError::Slug)?;
        let pin = version
            .map(|pin| pin.parse().map(Pin))
            .transpose()
            .map_err(|_| ReferenceError::Pin)?;

        Ok(Self {
            publisher: publisher.map(str::to_owned),
            slug,
            pin,
        })
    }
}

fn is_publisher(text: &str) -> bool {
    let clean =
        text.trim() == text && !text.contains('/') && !text.chars().any(crate::text::is_forbidden);
    clean && (1..=PUBLISHER_CHARS_MAX).contains(&text.chars().count())
}

impl fmt::Display for Reference {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(publisher) = &self.publisher {
            write!(formatter, "{publisher}/")?;
        }
        write!(formatter, "{}", self.slug)?;
        if let Some(pin) = &self.pin {
            write!(formatter, "@{}", pin.version())?;
        }
        Ok(())
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn parses_page_url() {
        let url = "https://kreis.example/katalog/entries/uelzen/kuubu?lang=de#kosten";
        assert_eq!(url.parse::<Reference>(), "uelzen/kuubu".parse());
    }

    #[test]
    fn reference_survives_parsing_and_formatting() {
        for text in [
            "kuubu",
            "uelzen/kuubu",
            "03360/kuubu",
            "Uelzen/kuubu@2.1.0",
            "kuubu@17",
        ] {
            assert_eq!(text.parse::<Reference>().unwrap().to_string(), text);
        }
        let reference: Reference = "uelzen/kuubu@2.1.0".parse().unwrap();
        assert_eq!(reference.publisher(), Some("uelzen"));
        assert_eq!(reference.pin().unwrap().version(), "2.1.0");
    }

    #[test]
    fn rejects_malformed_references() {
        use ReferenceError as E;
        for (text, error) in [
            ("", E::Slug),
            ("/kuubu", E::Publisher),
            ("a/b/c", E::Publisher),
            ("uelzen/", E::Slug),
            ("Kuubu", E::Slug),
            ("kuubu@", E::Pin),
            ("kuubu@a b", E::Pin),
            ("kuubu@1@2", E::Pin),
            ("kuubu#a", E::Slug),
        ] {
            assert_eq!(text.parse::<Reference>(), Err(error), "{text:?}");
        }
    }
}
