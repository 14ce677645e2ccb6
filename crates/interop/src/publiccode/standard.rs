//! Limits and closed lists of values in each version of publiccode.yml. The keys are in
//! [`super::keys`].
//!
//! Sources: the changelog of the standard (`CHANGELOG.rst`, 0.2 to 0.7) and its documents
//! `schema.core.rst`, `country.rst`, `categories-list.rst`, `scope-list.rst` and
//! `aliases-list.rst`. A version is named by its minor number: 5 is 0.5.

/// Known minor versions of the standard (0.2 to 0.7).
pub(super) const VERSIONS: std::ops::RangeInclusive<u32> = 2..=7;
/// First version based on YAML 1.2, where `yes` is a string rather than a boolean.
pub(super) const YAML_1_2: u32 = 3;
/// First version with uppercase country codes, as in ISO 3166-1.
pub(super) const UPPERCASE_COUNTRIES: u32 = 5;
/// First version that allows `contractors` only if the maintenance type is `contract`.
pub(super) const CONTRACTORS_REQUIRE_CONTRACT: u32 = 5;

/// Maximum length of `shortDescription`, in grapheme clusters.
pub(super) const SHORT_MAX: usize = 150;
/// Maximum length of `longDescription`, in grapheme clusters.
pub(super) const LONG_MAX: usize = 10_000;
/// Maximum length of `genericName`, in grapheme clusters.
pub(super) const GENERIC_MAX: usize = 35;

/// Minimum length of `longDescription`, in grapheme clusters.
pub(super) fn long_min(minor: u32) -> usize {
    if minor == 2 { 500 } else { 150 }
}

/// Returns the maximum length of a `features` item in grapheme clusters. Returns `None` for
/// publiccode.yml 0.3 and later, which have no limit.
pub(super) fn feature_max(minor: u32) -> Option<usize> {
    (minor == 2).then_some(100)
}

/// Software categories added after version 0.2, each with the minor version that added it.
const LATER_CATEGORIES: &[(&str, u32)] = &[
    ("educational-content", 3),
    ("whistleblowing", 3),
    ("design", 4),
    ("design-system", 4),
    ("integrated-library-system", 4),
    ("regulations-and-directives", 4),
    ("other", 5),
];

/// Returns the version of the publiccode.yml standard that introduced `category`, which must be a
/// known category.
pub(super) fn category_since(category: &str) -> u32 {
    LATER_CATEGORIES
        .iter()
        .find(|(later, _)| *later == category)
        .map_or(*VERSIONS.start(), |(_, since)| *since)
}

/// Values of `intendedAudience/scope`.
pub(super) const SCOPES: &[&str] = &[
    "agriculture",
    "culture",
    "defence",
    "education",
    "emergency-services",
    "employment",
    "energy",
    "environment",
    "finance-and-economic-development",
    "foreign-affairs",
    "government",
    "healthcare",
    "infrastructures",
    "justice",
    "local-authorities",
    "manufacturing",
    "research",
    "science-and-technology",
    "security",
    "society",
    "sport",
    "tourism",
    "transportation",
    "welfare",
];

/// The aliases allowed in the `supports` key of a publiccode.yml, each with the URL that it stands
/// for.
pub(super) const ALIASES: &[(&str, &str)] = &[
    ("gdpr", "https://eur-lex.europa.eu/eli/reg/2016/679/oj"),
    ("eidas", "https://eur-lex.europa.eu/eli/reg/2014/910/oj"),
    ("nis2", "https://eur-lex.europa.eu/eli/dir/2022/2555/oj"),
    ("cra", "https://eur-lex.europa.eu/eli/reg/2024/2847/oj"),
    ("spid", "https://www.spid.gov.it/"),
    ("cie", "https://www.cartaidentita.interno.gov.it/"),
    ("anpr", "https://www.anpr.interno.it/"),
    ("pagopa", "https://www.pagopa.gov.it/"),
    ("io", "https://io.italia.it/"),
];

/// The officially assigned ISO 3166-1 alpha-2 country codes.
const COUNTRIES: &str = "\
    AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR BS BT BV BW BY BZ CA CC CD CF CG CH CI CK \
    CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ EC EE EG EH ER ES ET FI FJ FK FM FO FR GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS \
    GT GU GW GY HK HM HN HR HT HU ID IE IL IM IN IO IQ IR IS IT JE JM JO JP KE KG KH KI KM KN KP KR KW KY KZ LA LB LC LI LK LR LS LT LU LV \
    LY MA MC MD ME MF MG MH MK ML MM MN MO MP MQ MR MS MT MU MV MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM \
    PN PR PS PT PW PY QA RE RO RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV SX SY SZ TC TD TF TG TH TJ TK TL TM TN TO TR \
    TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS YE YT ZA ZM ZW";

/// Whether `code` is an uppercase ISO 3166-1 alpha-2 code.
pub(super) fn is_country(code: &str) -> bool {
    COUNTRIES.split(' ').any(|country| country == code)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn there_are_249_countries() {
        assert_eq!(
            COUNTRIES.split(' ').filter(|code| code.len() == 2).count(),
            249
        );
        assert!(is_country("DE") && !is_country("de") && !is_country("UK") && !is_country("E D"));
    }

    #[test]
    fn recognises_categories_from_newer_spec_versions() {
        for (category, _) in LATER_CATEGORIES {
            assert!(
                super::super::categories::category(category).is_some(),
                "{category}"
            );
        }
    }
}
