//! The publiccode.yml keys, their types, and the versions in which they are available, required or
//! deprecated.
//!
//! See [`super::standard`] for sources. The standard defines only one country section, for Italy.

use super::categories::SOFTWARE_TYPES;
use super::{formats, standard};

/// A key that the publiccode.yml standard defines.
///
/// Versions are minor numbers, so 5 means 0.5.
#[derive(Clone, Copy, Debug)]
pub(super) struct Key {
    pub(super) name: &'static str,
    pub(super) shape: Shape,
    /// Version that introduced the key.
    pub(super) since: u32,
    /// The last version in which the key is required.
    required_until: Option<u32>,
    /// Version that deprecated the key.
    deprecated_since: Option<u32>,
}

/// Expected structure of a value.
#[derive(Clone, Copy, Debug)]
pub(super) enum Shape {
    One(ScalarFormat),
    List(ScalarFormat),
    /// A scalar or a list of scalars.
    OneOrList(ScalarFormat),
    Table(&'static [Key]),
    /// A list of tables.
    Tables(&'static [Key]),
    /// A map from language tags to tables.
    Languages(&'static [Key]),
}

/// Expected format of a scalar.
#[derive(Clone, Copy, Debug)]
pub(super) enum ScalarFormat {
    Any,
    /// `true` or `false`.
    Bool,
    Date,
    /// A repository URL.
    Repository,
    /// An HTTP(S) URL.
    HttpUrl,
    /// A file reference with one of these extensions, or any extension if the list is empty.
    File(&'static [&'static str]),
    MediaType,
    Email,
    /// A phone number. Any string is valid, but it must be quoted if YAML would parse it as a
    /// number.
    Phone,
    /// A URI.
    Uri,
    /// The id of a supported standard, given as a URI or as a predefined alias.
    Standard,
    Language,
    Country,
    Category,
    Scope,
    Licence,
    OneOf(&'static [&'static str]),
}

use Shape::{Languages, List, One, OneOrList, Table, Tables};

impl Key {
    /// Whether the key is required in version `minor`.
    pub(super) fn is_required(&self, minor: u32) -> bool {
        self.required_until.is_some_and(|last| minor <= last)
    }

    /// Returns the minor version in which the key was deprecated, or `None` if it is not deprecated
    /// as of `minor`.
    pub(super) fn deprecated_in(&self, minor: u32) -> Option<u32> {
        self.deprecated_since.filter(|since| minor >= *since)
    }

    const fn required(self) -> Self {
        self.required_until(*standard::VERSIONS.end())
    }

    const fn required_until(self, last: u32) -> Self {
        Self {
            required_until: Some(last),
            ..self
        }
    }

    const fn since(self, since: u32) -> Self {
        Self { since, ..self }
    }

    const fn deprecated_since(self, since: u32) -> Self {
        Self {
            deprecated_since: Some(since),
            ..self
        }
    }
}

const fn key(name: &'static str, shape: Shape) -> Key {
    Key {
        name,
        shape,
        since: *standard::VERSIONS.start(),
        required_until: None,
        deprecated_since: None,
    }
}

/// Top-level keys.
pub(super) const TOP_LEVEL: &[Key] = &[
    key("publiccodeYmlVersion", One(ScalarFormat::Any)).required(),
    key("name", One(ScalarFormat::Any)).required(),
    key("applicationSuite", One(ScalarFormat::Any)),
    key("url", One(ScalarFormat::Repository)).required(),
    key("landingURL", One(ScalarFormat::HttpUrl)),
    key("isBasedOn", OneOrList(ScalarFormat::Repository)),
    key("softwareVersion", One(ScalarFormat::Any)),
    key("releaseDate", One(ScalarFormat::Date)).required_until(3),
    key("logo", One(ScalarFormat::File(formats::LOGO_EXTENSIONS))),
    key(
        "monochromeLogo",
        One(ScalarFormat::File(formats::LOGO_EXTENSIONS)),
    )
    .deprecated_since(3),
    key("inputTypes", List(ScalarFormat::MediaType)).deprecated_since(3),
    key("outputTypes", List(ScalarFormat::MediaType)).deprecated_since(3),
    key("platforms", List(ScalarFormat::Any)).required(),
    key("categories", List(ScalarFormat::Category)).required_until(4),
    key("usedBy", List(ScalarFormat::Any)),
    key("fundedBy", Tables(FUNDER)).since(5),
    key("roadmap", One(ScalarFormat::HttpUrl)),
    key(
        "developmentStatus",
        One(ScalarFormat::OneOf(&[
            "concept",
            "development",
            "beta",
            "stable",
            "obsolete",
        ])),
    )
    .required(),
    key("softwareType", One(ScalarFormat::OneOf(SOFTWARE_TYPES))).required(),
    key("intendedAudience", Table(AUDIENCE)),
    key("description", Languages(DESCRIPTION)).required(),
    key("legal", Table(LEGAL)).required(),
    key("maintenance", Table(MAINTENANCE)).required(),
    key("localisation", Table(LOCALISATION)).required(),
    key("dependsOn", Table(DEPENDENCIES)),
    key("organisation", Table(ORGANISATION)).since(5),
    key("supports", Tables(SUPPORTED)).since(7),
    key("it", Table(ITALY)).deprecated_since(standard::UPPERCASE_COUNTRIES),
    key("IT", Table(ITALY))
        .since(standard::UPPERCASE_COUNTRIES)
        .deprecated_since(7),
];

const AUDIENCE: &[Key] = &[
    key("scope", List(ScalarFormat::Scope)),
    key("countries", List(ScalarFormat::Country)),
    key("unsupportedCountries", List(ScalarFormat::Country)),
];

/// The keys allowed in each language's `description` section.
///
/// `longDescription` and `features` are not marked as required, because only one language needs
/// them.
const DESCRIPTION: &[Key] = &[
    key("localisedName", One(ScalarFormat::Any)),
    key("genericName", One(ScalarFormat::Any))
        .required_until(2)
        .deprecated_since(3),
    key("shortDescription", One(ScalarFormat::Any)).required(),
    key("longDescription", One(ScalarFormat::Any)),
    key("documentation", One(ScalarFormat::HttpUrl)),
    key("apiDocumentation", One(ScalarFormat::HttpUrl)),
    key("features", List(ScalarFormat::Any)),
    key(
        "screenshots",
        List(ScalarFormat::File(formats::SCREENSHOT_EXTENSIONS)),
    ),
    key("videos", List(ScalarFormat::HttpUrl)),
    key("awards", List(ScalarFormat::Any)),
];

const LEGAL: &[Key] = &[
    key("license", One(ScalarFormat::Licence)).required(),
    key("mainCopyrightOwner", One(ScalarFormat::Any)),
    key("repoOwner", One(ScalarFormat::Any)).deprecated_since(5),
    key("authorsFile", One(ScalarFormat::File(&[]))).deprecated_since(4),
];

const MAINTENANCE: &[Key] = &[
    key(
        "type",
        One(ScalarFormat::OneOf(&[
            "internal",
            "contract",
            "community",
            "none",
        ])),
    )
    .required(),
    key("contractors", Tables(CONTRACTOR)),
    key("contacts", Tables(CONTACT)),
];

const CONTRACTOR: &[Key] = &[
    key("name", One(ScalarFormat::Any)).required(),
    key("until", One(ScalarFormat::Date)).required(),
    key("email", One(ScalarFormat::Email)),
    key("website", One(ScalarFormat::HttpUrl)),
];

const CONTACT: &[Key] = &[
    key("name", One(ScalarFormat::Any)).required(),
    key("email", One(ScalarFormat::Email)),
    key("phone", One(ScalarFormat::Phone)),
    key("affiliation", One(ScalarFormat::Any)),
];

const LOCALISATION: &[Key] = &[
    key("localisationReady", One(ScalarFormat::Bool)).required(),
    key("availableLanguages", List(ScalarFormat::Language)).required(),
];

const DEPENDENCIES: &[Key] = &[
    key("open", Tables(DEPENDENCY)),
    key("proprietary", Tables(DEPENDENCY)),
    key("hardware", Tables(DEPENDENCY)),
];

const DEPENDENCY: &[Key] = &[
    key("name", One(ScalarFormat::Any)).required(),
    key("version", One(ScalarFormat::Any)),
    key("versionMin", One(ScalarFormat::Any)),
    key("versionMax", One(ScalarFormat::Any)),
    key("optional", One(ScalarFormat::Bool)),
];

const ORGANISATION: &[Key] = &[
    key("uri", One(ScalarFormat::Uri)).required(),
    key("name", One(ScalarFormat::Any)),
];
const FUNDER: &[Key] = &[
    key("name", One(ScalarFormat::Any)).required(),
    key("uri", One(ScalarFormat::Uri)),
];
const SUPPORTED: &[Key] = &[key("id", One(ScalarFormat::Standard)).required()];

const ITALY: &[Key] = &[
    // Optional, as in the reference parser (italia/publiccode-parser-go).
    key(
        "countryExtensionVersion",
        One(ScalarFormat::OneOf(&["0.2", "1.0"])),
    ),
    key("conforme", Table(ITALIAN_RULES)).deprecated_since(5),
    key("piattaforme", Table(ITALIAN_PLATFORMS)),
    key(
        "riuso",
        Table(&[key("codiceIPA", One(ScalarFormat::Any)).deprecated_since(5)]),
    ),
];

const ITALIAN_RULES: &[Key] = &[
    key("lineeGuidaDesign", One(ScalarFormat::Bool)),
    key("modelloInteroperabilita", One(ScalarFormat::Bool)),
    key("misureMinimeSicurezza", One(ScalarFormat::Bool)),
    key("gdpr", One(ScalarFormat::Bool)),
];

const ITALIAN_PLATFORMS: &[Key] = &[
    key("spid", One(ScalarFormat::Bool)),
    key("cie", One(ScalarFormat::Bool)),
    key("anpr", One(ScalarFormat::Bool)),
    key("pagopa", One(ScalarFormat::Bool)),
    key("io", One(ScalarFormat::Bool)).since(3),
];
