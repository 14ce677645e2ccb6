//! Maps `intendedAudience` and `organisation`.

use kreisnetz_entries::vocabulary::publiccode;

use super::super::draft::Draft;
use super::super::finding::{Level, slug};
use super::super::origin::Context;
use super::super::reader::{Entry, Reader};
use super::{dedup, report_missing};

/// The path segments before the AGS in a DCAT-AP.de location IRI.
const GEOCODING_SEGMENTS: [&str; 2] = [
    "politicalgeocoding/districtkey/",
    "politicalgeocoding/municipalitykey/",
];

/// Whether the organisation named in a `publiccode.yml` file is the publisher.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum OrganisationMatch {
    /// The organisation named in the file is the publisher.
    Match,
    /// The file has no organisation URI, or the publisher's AGS is unknown.
    Unknown,
    /// The organisation is not the publisher.
    Mismatch,
}

/// Imports the `scope` list of a `publiccode.yml` file.
pub(crate) fn scopes(reader: &mut Reader<'_>, draft: &mut Draft, entry: &Entry<'_>) {
    for key in reader.section(entry) {
        match key.name {
            "scope" => {
                for item in reader.items(&key) {
                    let Some(raw) = reader.raw(&item) else {
                        continue;
                    };
                    if let Some(known) = publiccode::scope(raw) {
                        draft.software.scopes.push(known.term.value.to_owned());
                    } else {
                        let value = reader.display(raw);
                        reader.note(&item, slug::SCOPE_UNKNOWN, &[("value", value)]);
                    }
                }
                dedup(&mut draft.software.scopes);
            }
            "countries" | "unsupportedCountries" => {}
            _ => reader.report_unknown(&key, &["scope", "countries", "unsupportedCountries"]),
        }
    }
}

/// Checks whether the file's `organisation.uri` identifies the publisher. Falls back to the legacy
/// key `organizationUri`.
pub(crate) fn organisation(
    reader: &mut Reader<'_>,
    section: Option<&Entry<'_>>,
    legacy: Option<&Entry<'_>>,
    context: &Context,
) -> OrganisationMatch {
    let uri = section.and_then(|section| uri_key(reader, section));
    let stated = uri
        .as_ref()
        .or(legacy)
        .and_then(|entry| reader.raw(entry).map(|raw| (entry, raw)));
    let Some((entry, raw)) = stated else {
        report_missing(
            reader,
            Level::Note,
            "organisation.uri",
            slug::ORGANISATION_SILENT,
        );
        return OrganisationMatch::Unknown;
    };

    let Some(ags) = &context.ags else {
        return OrganisationMatch::Unknown;
    };
    if ags_from_uri(raw).is_some_and(|key| key == *ags) {
        reader.note(entry, slug::ORGANISATION_AGREES, &[]);
        return OrganisationMatch::Match;
    }

    let value = reader.display(raw);
    reader.warn(
        entry,
        slug::ORGANISATION_CONTRADICTS,
        &[("value", value), ("ags", ags.clone())],
    );
    OrganisationMatch::Mismatch
}

/// Checks the keys of the `organisation` section, and returns its `uri`.
fn uri_key<'n>(reader: &mut Reader<'_>, section: &Entry<'n>) -> Option<Entry<'n>> {
    let keys = reader.section(section);
    let uri = keys.iter().find(|key| key.name == "uri");
    if uri.is_none() {
        reader.warn(section, slug::ORGANISATION_URI_MISSING, &[]);
    }
    for key in &keys {
        if !matches!(key.name, "uri" | "name") {
            reader.report_unknown(key, &["uri", "name"]);
        }
    }
    uri.cloned()
}

/// Extracts the AGS from a location IRI or a URN.
fn ags_from_uri(uri: &str) -> Option<&str> {
    let uri = uri.trim().trim_end_matches('/');
    let lower = uri.to_ascii_lowercase();
    let end = GEOCODING_SEGMENTS
        .iter()
        .find_map(|segment| lower.find(segment).map(|at| at + segment.len()));
    let key = match end {
        Some(end) => uri.get(end..)?,
        None if lower.starts_with("urn:") => uri.rsplit(':').next()?,
        None => return None,
    };
    let is_key = matches!(key.len(), 5 | 8) && key.bytes().all(|byte| byte.is_ascii_digit());
    is_key.then_some(key)
}
