//! Exports an asset as publiccode.yml version 0.5, with all required keys.
//!
//! The output round-trips through [`import`](super::import()). Fields without an equivalent in the
//! standard are omitted. So are dependencies, because entries do not record which ones are open
//! source.

use std::collections::BTreeMap;

use kreisnetz_entries::entry::{Contact, Entry, Link};
use kreisnetz_entries::path::PICTURE_COPIES;
use kreisnetz_entries::schema::licence;
use kreisnetz_entries::tree::TreeMap;
use kreisnetz_entries::vocabulary::publiccode;
use kreisnetz_entries::vocabulary::{AssetType, State};
use kreisnetz_identity::{Ags, PublisherId};
use serde::Serialize;

use super::{categories, formats};

/// Version of the standard used for exports.
const VERSION: &str = "0.5";
/// Maximum length of the `usedBy` list.
const USED_BY_MAX: usize = 100;
/// Minimum length of `longDescription`.
const DESCRIPTION_CHARS_MIN: usize = 150;

/// Additional data needed to export an entry as publiccode.yml.
#[derive(Clone, Copy, Debug)]
pub struct ExportContext<'a> {
    pub id: PublisherId,
    /// AGS, or `None` for a partner organisation.
    pub ags: Option<Ags>,
    pub name: &'a str,
    /// The contact to use if the entry has no contact of its own.
    pub contact: Option<Contact<'a>>,
    /// Names of the organisations that confirmed using the software.
    pub used_by: &'a [String],
}

/// Error exporting an entry as publiccode.yml.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum ExportError {
    /// The entry is not a software asset.
    #[error("only software has a publiccode.yml")]
    NotSoftware,
    /// The entry is a copy from a public directory. An export would wrongly present its publisher
    /// as the software's author.
    #[error("entry is a mirror; the original file is in its repository")]
    Mirrored,
    /// The entry has no repository, which the standard requires.
    #[error("entry has no repository")]
    NoRepository,
    /// The maintenance type is `contract`, but the contractor or the end date is missing.
    #[error("maintenance contract lacks a contractor or an end date")]
    NoContractor,
    #[error("entry has no contact")]
    NoContact,
    /// None of the listed languages is a valid language tag.
    #[error("entry has no valid language tag")]
    NoLanguage,
    /// No language has both a summary and a description of the required length.
    #[error("entry has no description of at least {DESCRIPTION_CHARS_MIN} characters")]
    NoDescription,
    /// The entry lacks this field, which the standard requires.
    #[error("entry has no {0}")]
    Missing(&'static str),
}

/// Serializes an entry as publiccode.yml.
///
/// # Errors
///
/// Returns [`ExportError`] if the entry is a mirror, is not software, or lacks a value for a
/// required key.
pub fn export(entry: &Entry, context: &ExportContext<'_>) -> Result<String, ExportError> {
    if entry.mirror().is_some() {
        return Err(ExportError::Mirrored);
    }
    let file = file(entry, context)?;
    // Not expected to fail, since all fields are representable in YAML.
    serde_saphyr::to_string(&file).map_err(|_| ExportError::NotSoftware)
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct File<'a> {
    publiccode_yml_version: &'static str,
    name: &'a str,
    url: &'a str,
    #[serde(rename = "landingURL", skip_serializing_if = "Option::is_none")]
    landing_url: Option<&'a str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    is_based_on: Vec<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    software_version: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    release_date: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    logo: Option<&'a str>,
    platforms: Vec<&'a str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    categories: Vec<&'a str>,
    organisation: Organisation<'a>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    used_by: Vec<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    roadmap: Option<&'a str>,
    development_status: &'static str,
    software_type: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    intended_audience: Option<Audience>,
    description: BTreeMap<&'a str, Description<'a>>,
    legal: Legal<'a>,
    maintenance: Maintenance<'a>,
    localisation: Localisation<'a>,
}

#[derive(Serialize)]
struct Organisation<'a> {
    uri: String,
    name: &'a str,
}

#[derive(Serialize)]
struct Audience {
    scope: Vec<&'static str>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Description<'a> {
    localised_name: &'a str,
    short_description: &'a str,
    long_description: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    documentation: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    api_documentation: Option<&'a str>,
    features: Vec<&'a str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    screenshots: Vec<&'a str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    videos: Vec<&'a str>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Legal<'a> {
    license: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    main_copyright_owner: Option<&'a str>,
}

#[derive(Serialize)]
struct Maintenance<'a> {
    #[serde(rename = "type")]
    form: &'a str,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    contractors: Vec<Contractor<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    contacts: Vec<Office<'a>>,
}

#[derive(Serialize)]
struct Contractor<'a> {
    name: &'a str,
    until: String,
}

/// An office that serves as the maintenance contact.
#[derive(Serialize)]
struct Office<'a> {
    name: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    email: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    phone: Option<&'a str>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Localisation<'a> {
    localisation_ready: bool,
    available_languages: Vec<&'a str>,
}

fn file<'a>(entry: &'a Entry, context: &ExportContext<'a>) -> Result<File<'a>, ExportError> {
    let asset = entry.asset().ok_or(ExportError::NotSoftware)?;
    if asset.asset_type() != Some(AssetType::Software) {
        return Err(ExportError::NotSoftware);
    }

    let software = asset.software().ok_or(ExportError::Missing("software"))?;
    let (_, name) = entry
        .title()
        .and_then(|title| title.best("de"))
        .ok_or(ExportError::NotSoftware)?;

    let languages: Vec<&str> = software
        .texts("languages")
        .filter(|language| formats::is_language(language))
        .collect();
    if languages.is_empty() {
        return Err(ExportError::NoLanguage);
    }

    let platforms: Vec<&str> = software.texts("platforms").collect();
    if platforms.is_empty() {
        return Err(ExportError::Missing("software.platforms"));
    }

    let description = descriptions(entry, name);
    if description.is_empty() {
        return Err(ExportError::NoDescription);
    }

    let url = asset.repository().ok_or(ExportError::NoRepository)?;
    let software_type = software
        .text("type")
        .ok_or(ExportError::Missing("software.type"))?;
    let stated_licence = asset.licence().ok_or(ExportError::Missing("licence"))?;
    let maintenance = maintenance(entry, context)?;
    let localisation_ready = software
        .get("localisation_ready")
        .and_then(|ready| ready.as_bool())
        .ok_or(ExportError::Missing("software.localisation_ready"))?;

    let categories = software
        .texts("categories")
        .filter_map(categories::category);
    let used_by = context.used_by.iter().take(USED_BY_MAX);
    Ok(File {
        publiccode_yml_version: VERSION,
        name,
        url,
        landing_url: first_link(entry, "homepage"),
        is_based_on: software.texts("based_on").collect(),
        software_version: asset.version(),
        release_date: asset.released().map(|date| date.to_string()),
        logo: files_with_role(entry, "logo", formats::LOGO_EXTENSIONS).next(),
        platforms,
        categories: categories.collect(),
        organisation: Organisation {
            uri: organisation(context),
            name: context.name,
        },
        used_by: used_by.map(String::as_str).collect(),
        roadmap: first_link(entry, "roadmap"),
        development_status: status(entry.state()),
        software_type,
        intended_audience: audience(entry, software),
        description,
        legal: Legal {
            license: licence::to_spdx(stated_licence),
            main_copyright_owner: asset.copyright(),
        },
        maintenance,
        localisation: Localisation {
            localisation_ready,
            available_languages: languages,
        },
    })
}

/// Returns the scopes that the entry states, or else those that follow from its topics.
fn audience(entry: &Entry, software: &TreeMap) -> Option<Audience> {
    let stated = software.texts("scopes").filter_map(publiccode::scope);
    let mut scope: Vec<&'static str> = stated.map(|known| known.term.value).collect();
    if scope.is_empty() {
        scope.extend(entry.topics().filter_map(categories::scope));
    }
    (!scope.is_empty()).then_some(Audience { scope })
}

fn first_link<'a>(entry: &'a Entry, rel: &str) -> Option<&'a str> {
    entry.links().find(|link| link.rel() == Some(rel))?.url()
}

/// Returns the URI that identifies the publisher.
fn organisation(context: &ExportContext<'_>) -> String {
    match context.ags {
        Some(ags) => crate::dcat::names::geocoding(ags),
        None => format!("urn:x-kreisnetz:{}", context.id),
    }
}

const fn status(state: Option<State>) -> &'static str {
    match state {
        Some(State::Operation) => "stable",
        Some(State::Discontinued) => "obsolete",
        _ => "development",
    }
}

fn files_with_role<'a>(
    entry: &'a Entry,
    role: &'static str,
    extensions: &'static [&'static str],
) -> impl Iterator<Item = &'a str> {
    let files = entry.files();
    files
        .filter(move |file| file.role() == Some(role))
        .filter_map(|file| Some(file.path()?.trim_start_matches(PICTURE_COPIES)))
        .filter(|path| formats::has_extension(path, extensions))
}

/// Builds a `description` section for each language that has a summary and a long enough
/// description.
fn descriptions<'a>(entry: &'a Entry, name: &'a str) -> BTreeMap<&'a str, Description<'a>> {
    let mut sections = BTreeMap::new();
    let (Some(summary), Some(description)) = (entry.summary(), entry.description()) else {
        return sections;
    };

    for (language, long) in description.iter() {
        if long.chars().count() >= DESCRIPTION_CHARS_MIN
            && let Some(short) = summary.get(language)
        {
            let section = description_section(entry, name, language, short, long);
            sections.insert(language, section);
        }
    }
    sections
}

fn description_section<'a>(
    entry: &'a Entry,
    name: &'a str,
    language: &'a str,
    short: &'a str,
    long: &'a str,
) -> Description<'a> {
    let links = |rel: &'static str| {
        entry
            .links()
            .filter(move |link| link.rel() == Some(rel))
            .filter_map(|link: Link<'a>| link.url())
    };

    let features = entry
        .asset()
        .map(|asset| asset.features())
        .unwrap_or_default();
    let mut features: Vec<&str> = features
        .iter()
        .filter_map(|feature| feature.best(language).map(|(_, text)| text))
        .collect();
    // The standard requires at least one feature, so fall back to the summary. The importer
    // recognizes this filler and drops it.
    if features.is_empty() {
        features.push(short);
    }

    Description {
        localised_name: entry
            .title()
            .and_then(|title| title.get(language))
            .unwrap_or(name),
        short_description: short,
        long_description: long,
        documentation: links("documentation").next(),
        api_documentation: links("api").next(),
        features,
        screenshots: files_with_role(entry, "screenshot", formats::SCREENSHOT_EXTENSIONS).collect(),
        videos: links("video").collect(),
    }
}

fn maintenance<'a>(
    entry: &'a Entry,
    context: &ExportContext<'a>,
) -> Result<Maintenance<'a>, ExportError> {
    let asset = entry.asset().ok_or(ExportError::NotSoftware)?;
    let form = asset
        .maintenance()
        .ok_or(ExportError::Missing("maintenance"))?;

    let mut contractors = Vec::new();
    let mut contacts = Vec::new();
    match form {
        "contract" => {
            let name = asset.maintainer().ok_or(ExportError::NoContractor)?;
            let until = asset.maintained_until().ok_or(ExportError::NoContractor)?;
            contractors.push(Contractor {
                name,
                until: until.to_string(),
            });
        }
        "internal" | "community" => {
            contacts.push(office(entry, context).ok_or(ExportError::NoContact)?);
        }
        _ => {}
    }

    Ok(Maintenance {
        form,
        contractors,
        contacts,
    })
}

/// Returns the entry's contact, or else the publisher's. It must have a name.
fn office<'a>(entry: &'a Entry, context: &ExportContext<'a>) -> Option<Office<'a>> {
    let contact = entry.contact().or(context.contact)?;
    let (_, name) = contact.role()?.best("de")?;
    Some(Office {
        name,
        email: contact.email(),
        phone: contact.phone(),
    })
}
