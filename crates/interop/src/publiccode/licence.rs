//! Normalizes free-form licence names to SPDX expressions.

use kreisnetz_entries::schema::licence;

/// Result of parsing a licence.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) enum Licence {
    /// An expression in canonical case.
    Spdx(String),
    /// An expression with a deprecated identifier such as `AGPL-3.0`, which is ambiguous about
    /// later versions.
    Deprecated(String),
    /// An unambiguous alternative name.
    Alias(String),
    /// A best guess for an ambiguous name. Needs confirmation.
    Confirm(String),
    /// A custom licence (`LicenseRef-…`), whose text must be supplied as a file.
    Own(String),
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
const LIKELY: &[(&str, &str)] = &[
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
pub(crate) fn read(text: &str) -> Licence {
    let text = text.trim();
    let named = |list: &[(&str, &'static str)]| {
        let plain = plain(text);
        list.iter()
            .find(|(spelling, _)| *spelling == plain)
            .map(|(_, licence)| (*licence).to_owned())
    };
    expression(text)
        .or_else(|| named(ALIASES).map(Licence::Alias))
        .or_else(|| named(LIKELY).map(Licence::Confirm))
        .unwrap_or(Licence::Unknown)
}

fn expression(text: &str) -> Option<Licence> {
    let canonical = licence::canonical(text).ok()?;
    Some(if licence::has_own_licence(&canonical) {
        Licence::Own(canonical)
    } else if spdx::Expression::parse(&canonical).is_ok() {
        Licence::Spdx(canonical)
    } else {
        Licence::Deprecated(canonical)
    })
}

fn plain(text: &str) -> String {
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
        assert_eq!(read("mit"), spdx("MIT"));
        assert_eq!(read(" eupl-1.2 "), spdx("EUPL-1.2"));
        assert_eq!(read("agpl-3.0-OR-later"), spdx("AGPL-3.0-or-later"));
        assert_eq!(
            read("(mit or apache-2.0) and cc-by-4.0"),
            spdx("(MIT OR Apache-2.0) AND CC-BY-4.0")
        );
        assert_eq!(
            read("gpl-2.0-only with classpath-exception-2.0"),
            spdx("GPL-2.0-only WITH Classpath-exception-2.0")
        );
    }

    #[test]
    fn resolves_aliases() {
        assert_eq!(
            read("Apache License, Version 2.0"),
            Licence::Alias("Apache-2.0".to_owned())
        );
        assert_eq!(read("MIT License"), Licence::Alias("MIT".to_owned()));
    }

    #[test]
    fn ambiguous_versions_need_confirmation() {
        assert_eq!(read("EUPL"), Licence::Confirm("EUPL-1.2".to_owned()));
        assert_eq!(read("GPLv3"), Licence::Confirm("GPL-3.0-only".to_owned()));
        assert_eq!(read("agpl-3.0"), Licence::Deprecated("AGPL-3.0".to_owned()));
        assert_eq!(read("gpl-2.0+"), Licence::Deprecated("GPL-2.0+".to_owned()));
    }

    #[test]
    fn keeps_custom_and_rejects_unknown_licences() {
        assert_eq!(
            read("LicenseRef-Kreis"),
            Licence::Own("LicenseRef-Kreis".to_owned())
        );
        for text in [
            "",
            "other",
            "proprietary",
            "MIT OR",
            "(((",
            &"MIT OR ".repeat(100),
        ] {
            assert_eq!(read(text), Licence::Unknown, "{text}");
        }
    }

    #[test]
    fn aliases_map_to_valid_spdx() {
        for (_, licence) in ALIASES.iter().chain(LIKELY) {
            assert!(spdx::Expression::parse(licence).is_ok(), "{licence}");
        }
    }
}
