//! Parses SPDX licence expressions (SPDX specification 3.0, annex "SPDX licence expressions").

use spdx::{Expression, ParseMode, identifiers};

use crate::text::slugify;

/// Maximum length of an expression in bytes.
pub const LICENCE_BYTES_MAX: usize = 300;

/// The licence value for commercial products. It is not an SPDX id.
pub const PROPRIETARY: &str = "proprietary";
/// Accepted synonyms of [`PROPRIETARY`].
const PROPRIETARY_NAMES: [&str; 4] = [PROPRIETARY, "proprietaer", "commercial", "kommerziell"];

/// The value for a statute or another official work, which has no copyright (§ 5 UrhG).
pub const OFFICIAL_WORK: &str = "LicenseRef-amtliches-Werk";
/// Accepted synonyms of [`OFFICIAL_WORK`], as slugs. They may go on with the paragraph.
const OFFICIAL_WORK_NAMES: [&str; 2] = ["amtliches-werk", "official-work"];

/// A coarse licence category, used as a search facet.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Family {
    /// Free, with no conditions on derived works.
    Permissive,
    /// Free, and derived works must remain free.
    Copyleft,
    /// No rights reserved.
    PublicDomain,
    /// A free licence for data and text.
    OpenData,
    /// Any other licence.
    NotOpen,
}

impl Family {
    /// Returns the identifier used in filters and JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Permissive => "permissive",
            Self::Copyleft => "copyleft",
            Self::PublicDomain => "public-domain",
            Self::OpenData => "open-data",
            Self::NotOpen => "not-open",
        }
    }
}

/// Error parsing an SPDX expression.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
#[error("invalid SPDX licence expression")]
pub struct LicenceError {
    /// The most similar licence id, if any is close.
    pub nearest: Option<&'static str>,
}

/// Settings for parsing SPDX expressions. Deprecated licence ids are accepted.
const MODE: ParseMode = ParseMode {
    allow_deprecated: true,
    allow_postfix_plus_on_gpl: true,
    ..ParseMode::STRICT
};

/// Returns the canonical spelling of an SPDX expression.
pub fn canonical(text: &str) -> Result<String, LicenceError> {
    let error = || LicenceError {
        nearest: nearest(text),
    };
    if text.is_empty() || text.len() > LICENCE_BYTES_MAX {
        return Err(error());
    }
    let slug = slugify(text);
    let name = slug.strip_prefix("licenseref-").unwrap_or(&slug);
    if PROPRIETARY_NAMES.contains(&name) {
        return Ok(PROPRIETARY.to_owned());
    }
    if OFFICIAL_WORK_NAMES.contains(&name.trim_end_matches("-5-urhg")) {
        return Ok(OFFICIAL_WORK.to_owned());
    }

    let spaced = text.replace('(', " ( ").replace(')', " ) ");
    let words: Vec<String> = spaced.split_whitespace().map(canonical_word).collect();
    let joined = words.join(" ").replace("( ", "(").replace(" )", ")");
    if Expression::parse_mode(&joined, MODE).is_ok() {
        return Ok(joined);
    }

    // Official names differ from their ids only in punctuation: `dl-de/by-2-0`, `CC BY 4.0`.
    let mut names = identifiers::LICENSES.iter().map(|licence| licence.name);
    let found = names.find(|name| !text.contains('+') && slugify(name) == slug);
    found.map(str::to_owned).ok_or_else(error)
}

/// Whether two expressions have a licence in common. The text of the GPL does not show whether later
/// versions are allowed, so that is ignored.
pub fn overlaps(one: &str, other: &str) -> bool {
    fn licences(expression: &str) -> impl Iterator<Item = &str> {
        let words = expression.split([' ', '(', ')']);
        let ids = words.filter(|word| !["", "AND", "OR", "WITH"].contains(word));
        ids.map(|id| {
            id.trim_end_matches("-only")
                .trim_end_matches("-or-later")
                .trim_end_matches('+')
        })
    }
    licences(one).any(|id| licences(other).any(|other| other == id))
}

fn canonical_word(word: &str) -> String {
    let same = |name: &&str| name.eq_ignore_ascii_case(word);
    let operators = ["AND", "OR", "WITH"].into_iter();
    let licences = identifiers::LICENSES.iter().map(|licence| licence.name);
    let exceptions = identifiers::EXCEPTIONS
        .iter()
        .map(|exception| exception.name);
    if let Some(name) = operators.chain(licences).chain(exceptions).find(same) {
        return name.to_owned();
    }
    match word.strip_suffix('+') {
        Some(stem) if !stem.is_empty() => {
            format!("{}+", canonical_word(stem.trim_end_matches('+')))
        }
        _ => word.to_owned(),
    }
}

/// Returns a licence id to suggest for `text`.
fn nearest(text: &str) -> Option<&'static str> {
    let wanted = text.trim().to_ascii_lowercase();
    let names = || {
        identifiers::LICENSES
            .iter()
            .filter(|licence| licence.flags & spdx::flags::IS_DEPRECATED == 0)
            .map(|licence| licence.name)
    };
    let has_prefix = |name: &&str| {
        wanted.len() > 2 && name.to_ascii_lowercase().starts_with(&format!("{wanted}-"))
    };
    names()
        .filter(has_prefix)
        .max()
        .or_else(|| crate::vocabulary::nearest(&wanted, names()))
}

/// Whether `expression` names terms that only its author can state.
pub fn has_custom_licence(expression: &str) -> bool {
    let mut ids = expression.split([' ', '(', ')']);
    ids.any(|id| id.contains("LicenseRef-") && id != OFFICIAL_WORK)
}

/// Returns the licence family of an SPDX expression.
///
/// `AND` yields the stricter family, and `OR` the more permissive one. An invalid expression yields
/// [`Family::NotOpen`].
pub fn family(expression: &str) -> Family {
    let Ok(expression) = Expression::parse_mode(expression, MODE) else {
        return Family::NotOpen;
    };
    let mut families: Vec<Family> = expression
        .requirements()
        .map(|part| family_of(&part.req))
        .collect();
    families.sort_by_key(|family| strictness(*family));
    let open = |limit: u8| expression.evaluate(|req| strictness(family_of(req)) <= limit);
    families
        .into_iter()
        .find(|family| open(strictness(*family)))
        .unwrap_or(Family::NotOpen)
}

/// Whether this version of the program knows every licence in `expression`.
pub fn is_known(expression: &str) -> bool {
    expression == PROPRIETARY || Expression::parse_mode(expression, MODE).is_ok()
}

const fn strictness(family: Family) -> u8 {
    match family {
        Family::PublicDomain => 0,
        Family::Permissive => 1,
        Family::OpenData => 2,
        Family::Copyleft => 3,
        Family::NotOpen => 4,
    }
}

fn family_of(req: &spdx::LicenseReq) -> Family {
    let Some(id) = req.license.id() else {
        let is_official = req.license.to_string() == OFFICIAL_WORK;
        return if is_official {
            Family::PublicDomain
        } else {
            Family::NotOpen
        };
    };
    let open_data = [
        "CC-BY-4.0",
        "CC-BY-3.0",
        "CC-BY-SA-4.0",
        "DL-DE-BY-2.0",
        "ODbL-1.0",
        "ODC-By-1.0",
    ];
    match id.name {
        "CC0-1.0" | "Unlicense" | "DL-DE-ZERO-2.0" | "PDDL-1.0" | "0BSD" => Family::PublicDomain,
        name if open_data.contains(&name) => Family::OpenData,
        // SPDX counts the non-commercial share-alike licences as copyleft, but they are not free.
        name if name.contains("-NC-") => Family::NotOpen,
        _ if id.is_copyleft() || id.name.starts_with("EUPL-") => Family::Copyleft,
        _ if id.is_osi_approved() || id.is_fsf_free_libre() => Family::Permissive,
        _ => Family::NotOpen,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn canonicalises_case_and_spacing() {
        for (input, canonical_form) in [
            ("eupl-1.2", "EUPL-1.2"),
            ("mit or  apache-2.0", "MIT OR Apache-2.0"),
            ("(MIT AND(gpl-3.0-only))", "(MIT AND (GPL-3.0-only))"),
            (
                "GPL-2.0-or-later with classpath-exception-2.0",
                "GPL-2.0-or-later WITH Classpath-exception-2.0",
            ),
            ("LicenseRef-Kreis", "LicenseRef-Kreis"),
            ("Proprietär", "proprietary"),
            ("LicenseRef-proprietaer", "proprietary"),
            ("amtliches Werk (§ 5 UrhG)", OFFICIAL_WORK),
            ("official work", OFFICIAL_WORK),
            ("dl-de-by-2.0", "DL-DE-BY-2.0"),
        ] {
            assert_eq!(canonical(input).as_deref(), Ok(canonical_form));
            assert_eq!(
                canonical(canonical_form).as_deref(),
                Ok(canonical_form),
                "canonicalisation is idempotent"
            );
        }
    }

    #[test]
    fn suggests_nearest_licence() {
        assert_eq!(
            canonical("EUPL"),
            Err(LicenceError {
                nearest: Some("EUPL-1.2")
            })
        );
        assert_eq!(
            canonical("Apahce-2.0"),
            Err(LicenceError {
                nearest: Some("Apache-2.0")
            })
        );
        assert!(
            canonical("").is_err()
                && canonical("MIT OR").is_err()
                && canonical(&"MIT OR ".repeat(60)).is_err()
        );
    }

    #[test]
    fn classifies_licences_by_family() {
        for (expression, expected) in [
            ("MIT", Family::Permissive),
            ("EUPL-1.2", Family::Copyleft),
            ("AGPL-3.0-only", Family::Copyleft),
            ("CC0-1.0", Family::PublicDomain),
            ("CC-BY-4.0", Family::OpenData),
            ("MIT OR GPL-3.0-only", Family::Permissive),
            ("MIT AND GPL-3.0-only", Family::Copyleft),
            ("LicenseRef-Kreis", Family::NotOpen),
            (OFFICIAL_WORK, Family::PublicDomain),
            ("CC-BY-NC-4.0", Family::NotOpen),
            ("CC-BY-NC-SA-4.0", Family::NotOpen),
            ("CC-BY-ND-4.0", Family::NotOpen),
            ("EPL-2.0", Family::Copyleft),
            ("RPL-1.5", Family::Copyleft),
            ("D-FSL-1.0", Family::Copyleft),
            ("CC-BY-3.0-DE", Family::OpenData),
            ("CC-BY-SA-3.0-DE", Family::OpenData),
            ("CC-PDM-1.0", Family::PublicDomain),
        ] {
            assert_eq!(family(expression), expected, "{expression}");
        }
    }

    #[test]
    fn accepts_official_spellings() {
        assert_eq!(canonical("dl-de/by-2-0").as_deref(), Ok("DL-DE-BY-2.0"));
        assert_eq!(canonical("CC BY-SA 4.0").as_deref(), Ok("CC-BY-SA-4.0"));
    }
}
