//! Exports an asset as publiccode.yml version 0.5, with all required keys.
//!
//! The output round-trips through [`import`](super::import()). Fields without an equivalent in the
//! standard are omitted. So are dependencies, because entries do not record which ones are open
//! source.
//!
//! This module is not used while an imported file [still matches](super::still_says()) its entry.
//! In that case the original file is exported.

use std::collections::BTreeMap;

use kreisnetz_entries::entry::{Contact, Entry, Link};
use kreisnetz_identity::{Ags, PublisherId};
use serde::Serialize;

use super::{categories, formats};

/// Version of the standard used for exports.
const VERSION: &str = "0.5";
/// Maximum length of the `usedBy` list.
const USED_BY_MAX: usize = 100;

/// Export data that is not part of the entry: its publisher, users and contractor.
#[derive(Clone, Copy, Debug)]
pub struct Around<'a> {
    pub id: PublisherId,
    /// `None` for partners.
    pub ags: Option<Ags>,
    /// The publisher's name.
    pub name: &'a str,
    /// Fallback contact for entries without their own.
    pub contact: Option<Contact<'a>>,
    /// Names of the organisations that confirmed using the software.
    pub used_by: &'a [String],
    /// Name of the maintenance contractor, if the asset references it as another entry.
    pub contractor: Option<&'a str>,
}

/// Error exporting an entry as publiccode.yml.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum NoPubliccode {
    /// The entry is not a software asset.
    #[error("only software has a publiccode.yml")]
    NoSoftware,
    /// The entry is a mirror. An export would wrongly name its publisher as the author.
    #[error("it is mirrored; the maker's file lies in its repository")]
    Mirrored,
    /// The entry has no repository, which the standard requires.
    #[error("it names no repository")]
    NoRepository,
    /// Contract maintenance lacks the contractor or the end date.
    #[error("its maintenance by contract names no organisation, or no end")]
    NoContractor,
    /// No contact is available.
    #[error("no office is named that answers")]
    NoContact,
    /// None of the listed languages is a valid language tag.
    #[error("its languages are no language tags")]
    NoLanguage,
}

/// Serializes an entry as publiccode.yml.
///
/// # Errors
///
/// Returns [`NoPubliccode`] if the entry is a mirror, is not software, or lacks a value for a
/// required key.
pub fn export(entry: &Entry, around: &Around<'_>) -> Result<String, NoPubliccode> {
    if entry.mirror().is_some() {
        return Err(NoPubliccode::Mirrored);
    }
    let file = file(entry, around)?;
    // Not expected to fail, since all fields are representable in YAML.
    serde_saphyr::to_string(&file).map_err(|_| NoPubliccode::NoSoftware)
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

/// A maintenance contact. The standard expects a person, but we export an office.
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

fn file<'a>(entry: &'a Entry, around: &Around<'a>) -> Result<File<'a>, NoPubliccode> {
    let asset = entry.asset().ok_or(NoPubliccode::NoSoftware)?;
    let software = asset.software().ok_or(NoPubliccode::NoSoftware)?;
    let (_, name) = entry
        .title()
        .and_then(|title| title.best("de"))
        .ok_or(NoPubliccode::NoSoftware)?;
    let link = |rel: &str| {
        entry
            .links()
            .find(|link| link.rel() == Some(rel))
            .and_then(|link| link.url())
    };
    let languages: Vec<&str> = software
        .texts("languages")
        .filter(|language| formats::is_language(language))
        .collect();
    if languages.is_empty() {
        return Err(NoPubliccode::NoLanguage);
    }
    let scope: Vec<&'static str> = entry.topics().filter_map(categories::scope).collect();
    Ok(File {
        publiccode_yml_version: VERSION,
        name,
        url: asset.repository().ok_or(NoPubliccode::NoRepository)?,
        landing_url: link("homepage"),
        is_based_on: asset.based_on_urls(),
        software_version: asset.version(),
        release_date: asset.released().map(|day| day.to_string()),
        logo: files_of(entry, "logo", formats::LOGO).next(),
        platforms: software.texts("platforms").collect(),
        categories: software
            .texts("categories")
            .filter_map(categories::category)
            .collect(),
        organisation: Organisation {
            uri: organisation(around),
            name: around.name,
        },
        used_by: around
            .used_by
            .iter()
            .map(String::as_str)
            .take(USED_BY_MAX)
            .collect(),
        roadmap: link("roadmap"),
        development_status: status(entry.state()),
        software_type: software.text("type").ok_or(NoPubliccode::NoSoftware)?,
        intended_audience: (!scope.is_empty()).then_some(Audience { scope }),
        description: descriptions(entry, name),
        legal: Legal {
            license: asset.licence().unwrap_or_default(),
            main_copyright_owner: asset.copyright(),
        },
        maintenance: maintenance(entry, around)?,
        localisation: Localisation {
            localisation_ready: software
                .get("localisation_ready")
                .and_then(|ready| ready.as_bool())
                .unwrap_or_default(),
            available_languages: languages,
        },
    })
}

/// Returns the organisation URI: the DCAT-AP.de geocoding IRI, or a kreisnetz URN for partners.
fn organisation(around: &Around<'_>) -> String {
    match around.ags {
        Some(ags) => crate::dcat::names::place(ags),
        None => format!("urn:x-kreisnetz:{}", around.id),
    }
}

fn status(state: Option<&str>) -> &'static str {
    match state {
        Some("idea") => "concept",
        Some("piloted") => "beta",
        Some("operation") => "stable",
        Some("discontinued") => "obsolete",
        _ => "development",
    }
}

/// Returns the paths of files with the given role and one of the given extensions.
fn files_of<'a>(
    entry: &'a Entry,
    role: &'static str,
    endings: &'static [&'static str],
) -> impl Iterator<Item = &'a str> {
    let files = entry.asset().into_iter().flat_map(|asset| asset.files());
    files
        .filter(move |file| file.role() == Some(role))
        .filter_map(|file| file.path())
        .filter(|path| formats::ends_in(path, endings))
}

/// Returns a section for each language that has both a summary and a description. The standard does
/// not allow partial sections.
fn descriptions<'a>(entry: &'a Entry, name: &'a str) -> BTreeMap<&'a str, Description<'a>> {
    let (summary, description) = (entry.summary(), entry.description());
    let links = |rel: &'static str| {
        entry
            .links()
            .filter(move |link| link.rel() == Some(rel))
            .filter_map(|link: Link<'a>| link.url())
    };
    let described = |language: &'a str, short: &'a str, long: &'a str| {
        let features = entry
            .asset()
            .map(|asset| asset.features())
            .unwrap_or_default();
        let features: Vec<&str> = features
            .iter()
            .filter_map(|feature| feature.best(language).map(|(_, text)| text))
            .collect();
        let text = Description {
            localised_name: entry
                .title()
                .and_then(|title| title.get(language))
                .unwrap_or(name),
            short_description: short,
            long_description: long,
            documentation: links("documentation").next(),
            api_documentation: links("api").next(),
            // The standard requires at least one feature, so fall back to the summary. The importer
            // recognizes this filler and drops it.
            features: if features.is_empty() {
                vec![short]
            } else {
                features
            },
            screenshots: files_of(entry, "screenshot", formats::SCREENSHOT).collect(),
            videos: links("video").collect(),
        };
        (language, text)
    };
    let languages = description.into_iter().flat_map(|texts| texts.iter());
    languages
        .filter_map(|(language, long)| Some(described(language, summary?.get(language)?, long)))
        .collect()
}

fn maintenance<'a>(entry: &'a Entry, around: &Around<'a>) -> Result<Maintenance<'a>, NoPubliccode> {
    let asset = entry.asset().ok_or(NoPubliccode::NoSoftware)?;
    let (form, until) = asset.maintenance().ok_or(NoPubliccode::NoSoftware)?;
    let office = || {
        let contact = entry
            .contact()
            .or(around.contact)
            .ok_or(NoPubliccode::NoContact)?;
        let (_, name) = contact
            .role()
            .and_then(|role| role.best("de"))
            .ok_or(NoPubliccode::NoContact)?;
        Ok(Office {
            name,
            email: contact.email(),
            phone: contact.phone(),
        })
    };
    Ok(match form {
        "contract" => {
            let (Some(name), Some(until)) = (asset.maintainer_name().or(around.contractor), until)
            else {
                return Err(NoPubliccode::NoContractor);
            };
            Maintenance {
                form,
                contractors: vec![Contractor {
                    name,
                    until: until.to_string(),
                }],
                contacts: Vec::new(),
            }
        }
        "internal" | "community" => Maintenance {
            form,
            contractors: Vec::new(),
            contacts: vec![office()?],
        },
        _ => Maintenance {
            form,
            contractors: Vec::new(),
            contacts: Vec::new(),
        },
    })
}
