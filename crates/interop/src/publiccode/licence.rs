//! Normalizes free-form licence names to SPDX expressions.

use kreisnetz_entries::schema::licence;

/// Result of parsing a licence.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) enum Licence {
    /// A valid SPDX expression, with its case normalized.
    Spdx(String),
    /// An expression with a deprecated identifier such as `AGPL-3.0`.
    Deprecated(String),
    /// The SPDX expression for an informal but unambiguous licence name.
    Alias(String),
    /// The most likely SPDX expression for an ambiguous licence name. The user must confirm it.
    Guessed(String),
    /// A custom licence (`LicenseRef-…`), whose text must be supplied as a file.
    Custom(String),
    /// Unrecognized input, such as `other`.
    Unknown,
}

/// Unambiguous licence names, lowercased and without punctuation.
const ALIASES: &[(&str, &str)] = &[
    ("apache 2", "Apache-2.0"),
    ("apache 2 0", "Apache-2.0"),
    ("apache license 2 0", "Apache-2.0"),
    ("apache license version 2 0", "Apache-2.0"),
    ("apache software license 2 0", "Apache-2.0"),
    ("bsd 3 clause license", "BSD-3-Clause"),
    ("cc0", "CC0-1.0"),
    ("cc by 4 0", "CC-BY-4.0"),
    ("eupl 1 1", "EUPL-1.1"),
    ("eupl 1 2", "EUPL-1.2"),
    ("eupl v1 2", "EUPL-1.2"),
    ("european union public licence 1 2", "EUPL-1.2"),
    ("european union public license 1 2", "EUPL-1.2"),
    ("mit license", "MIT"),
    ("mit licence", "MIT"),
    ("mozilla public license 2 0", "MPL-2.0"),
    ("the mit license", "MIT"),
];

/// Ambiguous licence names and their most likely meaning.
const GUESSES: &[(&str, &str)] = &[
    ("agpl", "AGPL-3.0-or-later"),
    ("agplv3", "AGPL-3.0-only"),
    ("agpl v3", "AGPL-3.0-only"),
    ("apache", "Apache-2.0"),
    ("apache license", "Apache-2.0"),
    ("bsd", "BSD-3-Clause"),
    ("eupl", "EUPL-1.2"),
    ("european union public licence", "EUPL-1.2"),
    ("gnu agpl v3", "AGPL-3.0-only"),
    ("gnu gpl v3", "GPL-3.0-only"),
    ("gpl", "GPL-3.0-or-later"),
    ("gplv2", "GPL-2.0-only"),
    ("gplv3", "GPL-3.0-only"),
    ("gpl v2", "GPL-2.0-only"),
    ("gpl v3", "GPL-3.0-only"),
    ("lgpl", "LGPL-3.0-or-later"),
    ("lgplv3", "LGPL-3.0-only"),
    ("mpl", "MPL-2.0"),
];

/// Parses a case-insensitive SPDX expression, falling back to known licence names.
pub(crate) fn parse(text: &str) -> Licence {
    let text = text.trim();
    let lookup = |list: &[(&str, &'static str)]| {
        let normalised = normalise_name(text);
        list.iter()
            .find(|(spelling, _)| *spelling == normalised)
            .map(|(_, licence)| (*licence).to_owned())
    };
    expression(text)
        .or_else(|| lookup(ALIASES).map(Licence::Alias))
        .or_else(|| lookup(GUESSES).map(Licence::Guessed))
        .unwrap_or(Licence::Unknown)
}

fn expression(text: &str) -> Option<Licence> {
    let canonical = licence::canonical(text).ok()?;
    if canonical == licence::PROPRIETARY {
        return Some(if licence::has_custom_licence(text) {
            Licence::Spdx(canonical)
        } else {
            Licence::Alias(canonical)
        });
    }

    Some(if licence::has_custom_licence(&canonical) {
        Licence::Custom(canonical)
    } else if spdx::Expression::parse(&canonical).is_ok() {
        Licence::Spdx(canonical)
    } else {
        Licence::Deprecated(canonical)
    })
}

fn normalise_name(text: &str) -> String {
    let lower = text.to_lowercase();
    lower
        .split(|character: char| !character.is_alphanumeric())
        .filter(|part| !part.is_empty())
        .collect::<Vec<_>>()
        .join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn spdx(text: &str) -> Licence {
        Licence::Spdx(text.to_owned())
    }

    #[test]
    fn parsing_ignores_case() {
        assert_eq!(parse("mit"), spdx("MIT"));
        assert_eq!(parse(" eupl-1.2 "), spdx("EUPL-1.2"));
        assert_eq!(parse("agpl-3.0-OR-later"), spdx("AGPL-3.0-or-later"));
        assert_eq!(
            parse("(mit or apache-2.0) and cc-by-4.0"),
            spdx("(MIT OR Apache-2.0) AND CC-BY-4.0")
        );
        assert_eq!(
            parse("gpl-2.0-only with classpath-exception-2.0"),
            spdx("GPL-2.0-only WITH Classpath-exception-2.0")
        );
    }

    #[test]
    fn resolves_aliases() {
        assert_eq!(
            parse("Apache License, Version 2.0"),
            Licence::Alias("Apache-2.0".to_owned())
        );
        assert_eq!(parse("MIT License"), Licence::Alias("MIT".to_owned()));
    }

    #[test]
    fn flags_ambiguous_licence_names() {
        assert_eq!(parse("EUPL"), Licence::Guessed("EUPL-1.2".to_owned()));
        assert_eq!(parse("GPLv3"), Licence::Guessed("GPL-3.0-only".to_owned()));
        assert_eq!(
            parse("agpl-3.0"),
            Licence::Deprecated("AGPL-3.0".to_owned())
        );
        assert_eq!(
            parse("gpl-2.0+"),
            Licence::Deprecated("GPL-2.0+".to_owned())
        );
    }

    #[test]
    fn parses_custom_and_unknown_licences() {
        assert_eq!(
            parse("LicenseRef-Kreis"),
            Licence::Custom("LicenseRef-Kreis".to_owned())
        );
        for text in ["", "other", "MIT OR", "(((", &"MIT OR ".repeat(100)] {
            assert_eq!(parse(text), Licence::Unknown, "{text}");
        }
    }

    #[test]
    fn aliases_map_to_valid_spdx() {
        for (_, licence) in ALIASES.iter().chain(GUESSES) {
            assert!(spdx::Expression::parse(licence).is_ok(), "{licence}");
        }
    }
}
