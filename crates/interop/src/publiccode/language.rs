//! Maps the languages of entries to the language tags of publiccode.yml.

use std::collections::BTreeMap;

use kreisnetz_entries::language::MIRRORED_LANGUAGES;

/// Language codes, in the order used in drafts.
const CODES: &[&str] = &[
    "de",
    "en",
    "de-simple",
    "da",
    "dsb",
    "frr",
    "hsb",
    "nds",
    "cs",
    "fr",
    "nl",
    "pl",
];

/// A language supported in entries.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) struct Language(usize);

/// A text in several languages.
pub(crate) type Translations = BTreeMap<Language, String>;

/// Result of parsing a language tag.
#[derive(Debug, Eq, PartialEq)]
pub(crate) enum Tag {
    /// A supported language. The flag is `false` if only the primary subtag matched, as with
    /// `de-CH`.
    Known(Language, bool),
    /// A well-formed tag for an unsupported language.
    Unsupported,
    Invalid,
}

impl Language {
    pub(crate) const GERMAN: Self = Self(0);

    pub(crate) fn code(self) -> &'static str {
        CODES
            .get(self.0)
            .unwrap_or_else(|| &MIRRORED_LANGUAGES[self.0 - CODES.len()])
    }

    /// Parses `tag` as one of the extra languages allowed in mirrored entries.
    pub(crate) fn mirrored(tag: &str) -> Option<Self> {
        let primary = tag.trim().split(['-', '_']).next()?;
        let index = MIRRORED_LANGUAGES
            .iter()
            .position(|code| code.eq_ignore_ascii_case(primary))?;
        Some(Self(CODES.len() + index))
    }
}

/// Parses a BCP 47 tag leniently and drops its region.
pub(crate) fn parse_tag(text: &str) -> Tag {
    let text = text.trim().to_lowercase().replace('_', "-");
    if let Some(known) = lookup(&text) {
        return Tag::Known(known, true);
    }

    let primary = text.split('-').next().unwrap_or_default();
    let well_formed = text.split('-').all(|part| {
        (1..=8).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphanumeric())
    });
    let has_primary =
        (2..=3).contains(&primary.len()) && primary.bytes().all(|byte| byte.is_ascii_lowercase());
    if !well_formed || !has_primary {
        return Tag::Invalid;
    }

    match lookup(primary) {
        Some(known) => Tag::Known(known, false),
        None => Tag::Unsupported,
    }
}

fn lookup(code: &str) -> Option<Language> {
    CODES.iter().position(|known| *known == code).map(Language)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn regional_tag_maps_to_its_base_language() {
        assert_eq!(parse_tag("de"), Tag::Known(Language::GERMAN, true));
        for text in ["de-CH", "de_AT", "DE-ch"] {
            assert_eq!(
                parse_tag(text),
                Tag::Known(Language::GERMAN, false),
                "{text}"
            );
        }
        assert!(
            matches!(parse_tag("de-simple"), Tag::Known(language, true) if language.code() == "de-simple")
        );
    }

    #[test]
    fn distinguishes_unsupported_from_invalid_tags() {
        assert_eq!(parse_tag("it"), Tag::Unsupported);
        assert_eq!(parse_tag("sv-SE"), Tag::Unsupported);
        for text in ["", "deutsch", "d", "de-", "en fr"] {
            assert_eq!(parse_tag(text), Tag::Invalid, "{text}");
        }
    }
}
