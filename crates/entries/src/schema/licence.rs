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

/// The licences whose texts we know to ask for nothing.
const UNCONDITIONAL: &str =
    "0BSD CC-PDDC CC-PDM-1.0 CC0-1.0 DL-DE-ZERO-2.0 MIT-0 PDDL-1.0 Unlicense";
/// The licences that ask for little more than to keep their notice.
const WITH_NOTICE: &str = "Apache-2.0 BSD-2-Clause BSD-3-Clause BSL-1.0 ISC MIT PostgreSQL Zlib";
/// How the ids of licences begin that ask to name the source.
const WITH_ATTRIBUTION: &str = "CC-BY- DL-DE-BY- ODC-By-";
/// The same for those under which changes have to be passed on. The list of the `spdx` crate has gaps.
const SHARE_ALIKE: &str = "\
    APSL- CAL- CC-BY-SA- CDDL- CECILL-1 CECILL-2 CECILL-C CERN-OHL-S CERN-OHL-W CPAL- CPL- D-FSL- EPL- EUPL- \
    GFDL- IPL- LiLiQ-R MPL- MS-RL NPL- NPOSL- ODbL- OFL- OSL- QPL- RPL- RPSL- SPL- Sleepycat";

/// What a licence asks of those who use or change a work, from least to most.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Terms {
    Nothing,
    /// To keep the notice of the licence.
    Notice,
    Attribution,
    /// To pass changes on under the same licence.
    ShareAlike,
    /// The licence is free, but on none of our lists.
    Unknown,
    NotOpen,
}

/// A coarse licence category, used as a search facet.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Family {
    /// Free, and not known to bind derived works.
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
    let strictness = |req: &spdx::LicenseReq| strictness(family_of(req));
    mildest(expression, strictness, family_of).unwrap_or(Family::NotOpen)
}

/// Returns the least that the users of a work under `expression` have to do.
pub fn terms(expression: &str) -> Terms {
    mildest(expression, terms_of, terms_of).unwrap_or(Terms::NotOpen)
}

/// Returns the `value` of the licence with the lowest `rank` that is enough to satisfy `expression`.
fn mildest<R: Ord, T>(
    expression: &str,
    rank: impl Fn(&spdx::LicenseReq) -> R,
    value: impl Fn(&spdx::LicenseReq) -> T,
) -> Option<T> {
    let expression = Expression::parse_mode(expression, MODE).ok()?;
    let licences = expression.requirements().map(|part| &part.req);
    let enough = licences.filter(|limit| expression.evaluate(|req| rank(req) <= rank(limit)));
    enough.min_by_key(|req| rank(req)).map(value)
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
    let name = req.license.id().map_or("", |id| id.name);
    let is_for_data = ["CC-BY-", "DL-DE-", "ODbL-", "ODC-"]
        .iter()
        .any(|start| name.starts_with(start));
    match terms_of(req) {
        Terms::NotOpen => Family::NotOpen,
        Terms::Nothing => Family::PublicDomain,
        _ if is_for_data => Family::OpenData,
        Terms::ShareAlike => Family::Copyleft,
        Terms::Notice | Terms::Attribution | Terms::Unknown => Family::Permissive,
    }
}

fn terms_of(req: &spdx::LicenseReq) -> Terms {
    let Some(id) = req.license.id() else {
        let is_official = req.license.to_string() == OFFICIAL_WORK;
        return if is_official {
            Terms::Nothing
        } else {
            Terms::NotOpen
        };
    };
    let begins = |starts: &str| starts.split(' ').any(|start| id.name.starts_with(start));
    let is_one_of = |names: &str| names.split(' ').any(|name| id.name == name);
    // SPDX counts the non-commercial share-alike licences as copyleft, but they are not free.
    if id.name.contains("-NC-") || id.name.contains("-ND-") {
        Terms::NotOpen
    } else if is_one_of(UNCONDITIONAL) {
        Terms::Nothing
    } else if is_one_of(WITH_NOTICE) {
        Terms::Notice
    } else if id.is_copyleft() || begins(SHARE_ALIKE) {
        Terms::ShareAlike
    } else if begins(WITH_ATTRIBUTION) {
        Terms::Attribution
    } else if id.is_osi_approved() || id.is_fsf_free_libre() {
        Terms::Unknown
    } else {
        Terms::NotOpen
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
    fn claims_only_terms_that_are_known() {
        for (expression, expected) in [
            ("CC-BY-SA-4.0", Terms::ShareAlike),
            ("ODbL-1.0 OR MIT", Terms::Notice),
            ("CC0-1.0 AND CC-BY-3.0-DE", Terms::Attribution),
            ("Artistic-2.0", Terms::Unknown),
        ] {
            assert_eq!(terms(expression), expected, "{expression}");
        }
    }

    #[test]
    fn accepts_official_spellings() {
        assert_eq!(canonical("dl-de/by-2-0").as_deref(), Ok("DL-DE-BY-2.0"));
        assert_eq!(canonical("CC BY-SA 4.0").as_deref(), Ok("CC-BY-SA-4.0"));
    }
}
