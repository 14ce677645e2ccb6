//! The publiccode.yml keys, their types, and the versions in which they are available, required or
//! deprecated.
//!
//! See [`super::standard`] for sources. The standard defines only one country section, for Italy.

use super::categories::SOFTWARE_TYPES;
use super::{formats, standard};

/// A key of the standard. Versions are given by their minor number, so 5 means 0.5. By default, a
/// nested key is available whenever its parent is.
#[derive(Clone, Copy, Debug)]
pub(super) struct Key {
    pub(super) name: &'static str,
    pub(super) form: Form,
    /// Version that introduced the key.
    pub(super) since: u32,
    /// Last version that requires the key if its parent is present.
    demanded_until: Option<u32>,
    /// Version that deprecated the key.
    outdated_since: Option<u32>,
}

/// Expected structure of a value.
#[derive(Clone, Copy, Debug)]
pub(super) enum Form {
    One(Text),
    List(Text),
    /// A scalar or a list of scalars.
    OneOrList(Text),
    Table(&'static [Key]),
    /// A list of tables.
    Tables(&'static [Key]),
    /// A map from language tags to tables.
    Languages(&'static [Key]),
}

/// Expected format of a scalar.
#[derive(Clone, Copy, Debug)]
pub(super) enum Text {
    Any,
    /// `true` or `false`.
    Truth,
    Date,
    /// A repository URL.
    Repository,
    /// An HTTP(S) URL.
    Web,
    /// A file reference with one of these extensions, or any extension if the list is empty.
    File(&'static [&'static str]),
    MediaType,
    Email,
    /// Any string that YAML does not parse as a number.
    Phone,
    /// A URI.
    Identifier,
    /// A URI or a predefined alias.
    Standard,
    Language,
    Country,
    Category,
    Scope,
    Licence,
    OneOf(&'static [&'static str]),
}

use Form::{Languages, List, One, OneOrList, Table, Tables};

impl Key {
    /// Whether the key is required in version `minor`.
    pub(super) fn is_demanded(&self, minor: u32) -> bool {
        self.demanded_until.is_some_and(|last| minor <= last)
    }

    /// If the key is deprecated in version `minor`, returns the version that deprecated it.
    pub(super) fn outdated(&self, minor: u32) -> Option<u32> {
        self.outdated_since.filter(|since| minor >= *since)
    }

    const fn demanded(self) -> Self {
        self.demanded_until(*standard::VERSIONS.end())
    }

    const fn demanded_until(self, last: u32) -> Self {
        Self {
            demanded_until: Some(last),
            ..self
        }
    }

    const fn since(self, since: u32) -> Self {
        Self { since, ..self }
    }

    const fn outdated_since(self, since: u32) -> Self {
        Self {
            outdated_since: Some(since),
            ..self
        }
    }
}

const fn key(name: &'static str, form: Form) -> Key {
    Key {
        name,
        form,
        since: *standard::VERSIONS.start(),
        demanded_until: None,
        outdated_since: None,
    }
}

/// Top-level keys.
pub(super) const TOP: &[Key] = &[
    key("publiccodeYmlVersion", One(Text::Any)).demanded(),
    key("name", One(Text::Any)).demanded(),
    key("applicationSuite", One(Text::Any)),
    key("url", One(Text::Repository)).demanded(),
    key("landingURL", One(Text::Web)),
    key("isBasedOn", OneOrList(Text::Repository)),
    key("softwareVersion", One(Text::Any)),
    key("releaseDate", One(Text::Date)).demanded_until(3),
    key("logo", One(Text::File(formats::LOGO))),
    key("monochromeLogo", One(Text::File(formats::LOGO))).outdated_since(3),
    key("inputTypes", List(Text::MediaType)).outdated_since(3),
    key("outputTypes", List(Text::MediaType)).outdated_since(3),
    key("platforms", List(Text::Any)).demanded(),
    key("categories", List(Text::Category)).demanded_until(4),
    key("usedBy", List(Text::Any)),
    key("fundedBy", Tables(FUNDER)).since(5),
    key("roadmap", One(Text::Web)),
    key(
        "developmentStatus",
        One(Text::OneOf(&[
            "concept",
            "development",
            "beta",
            "stable",
            "obsolete",
        ])),
    )
    .demanded(),
    key("softwareType", One(Text::OneOf(SOFTWARE_TYPES))).demanded(),
    key("intendedAudience", Table(AUDIENCE)),
    key("description", Languages(DESCRIPTION)).demanded(),
    key("legal", Table(LEGAL)).demanded(),
    key("maintenance", Table(MAINTENANCE)).demanded(),
    key("localisation", Table(LOCALISATION)).demanded(),
    key("dependsOn", Table(DEPENDENCIES)),
    key("organisation", Table(ORGANISATION)).since(5),
    key("supports", Tables(SUPPORTED)).since(7),
    key("it", Table(ITALY)).outdated_since(standard::CAPITALS),
    key("IT", Table(ITALY))
        .since(standard::CAPITALS)
        .outdated_since(7),
];

const AUDIENCE: &[Key] = &[
    key("scope", List(Text::Scope)),
    key("countries", List(Text::Country)),
    key("unsupportedCountries", List(Text::Country)),
];

/// `longDescription` and `features` are also required, but only in one language.
const DESCRIPTION: &[Key] = &[
    key("localisedName", One(Text::Any)),
    key("genericName", One(Text::Any))
        .demanded_until(2)
        .outdated_since(3),
    key("shortDescription", One(Text::Any)).demanded(),
    key("longDescription", One(Text::Any)),
    key("documentation", One(Text::Web)),
    key("apiDocumentation", One(Text::Web)),
    key("features", List(Text::Any)),
    key("screenshots", List(Text::File(formats::SCREENSHOT))),
    key("videos", List(Text::Web)),
    key("awards", List(Text::Any)),
];

const LEGAL: &[Key] = &[
    key("license", One(Text::Licence)).demanded(),
    key("mainCopyrightOwner", One(Text::Any)),
    key("repoOwner", One(Text::Any)).outdated_since(5),
    key("authorsFile", One(Text::File(&[]))).outdated_since(4),
];

const MAINTENANCE: &[Key] = &[
    key(
        "type",
        One(Text::OneOf(&["internal", "contract", "community", "none"])),
    )
    .demanded(),
    key("contractors", Tables(CONTRACTOR)),
    key("contacts", Tables(CONTACT)),
];

const CONTRACTOR: &[Key] = &[
    key("name", One(Text::Any)).demanded(),
    key("until", One(Text::Date)).demanded(),
    key("email", One(Text::Email)),
    key("website", One(Text::Web)),
];

const CONTACT: &[Key] = &[
    key("name", One(Text::Any)).demanded(),
    key("email", One(Text::Email)),
    key("phone", One(Text::Phone)),
    key("affiliation", One(Text::Any)),
];

const LOCALISATION: &[Key] = &[
    key("localisationReady", One(Text::Truth)).demanded(),
    key("availableLanguages", List(Text::Language)).demanded(),
];

const DEPENDENCIES: &[Key] = &[
    key("open", Tables(DEPENDENCY)),
    key("proprietary", Tables(DEPENDENCY)),
    key("hardware", Tables(DEPENDENCY)),
];

const DEPENDENCY: &[Key] = &[
    key("name", One(Text::Any)).demanded(),
    key("version", One(Text::Any)),
    key("versionMin", One(Text::Any)),
    key("versionMax", One(Text::Any)),
    key("optional", One(Text::Truth)),
];

const ORGANISATION: &[Key] = &[
    key("uri", One(Text::Identifier)).demanded(),
    key("name", One(Text::Any)),
];
const FUNDER: &[Key] = &[
    key("name", One(Text::Any)).demanded(),
    key("uri", One(Text::Identifier)),
];
const SUPPORTED: &[Key] = &[key("id", One(Text::Standard)).demanded()];

const ITALY: &[Key] = &[
    // Optional, as in the reference parser (italia/publiccode-parser-go).
    key("countryExtensionVersion", One(Text::OneOf(&["0.2", "1.0"]))),
    key("conforme", Table(ITALIAN_RULES)).outdated_since(5),
    key("piattaforme", Table(ITALIAN_PLATFORMS)),
    key(
        "riuso",
        Table(&[key("codiceIPA", One(Text::Any)).outdated_since(5)]),
    ),
];

const ITALIAN_RULES: &[Key] = &[
    key("lineeGuidaDesign", One(Text::Truth)),
    key("modelloInteroperabilita", One(Text::Truth)),
    key("misureMinimeSicurezza", One(Text::Truth)),
    key("gdpr", One(Text::Truth)),
];

const ITALIAN_PLATFORMS: &[Key] = &[
    key("spid", One(Text::Truth)),
    key("cie", One(Text::Truth)),
    key("anpr", One(Text::Truth)),
    key("pagopa", One(Text::Truth)),
    key("io", One(Text::Truth)).since(3),
];
