//! Maps the `maintenance` section, omitting personal data.

use super::super::draft::Maintenance;
use super::super::finding::slug;
use super::super::persons;
use super::super::reader::{Entry, LengthLimits, Reader};
use super::{release, report_substitution};

const ORGANISATION: LengthLimits = LengthLimits::max(100);
const KEYS: &[&str] = &["type", "contractors", "contacts"];
const CONTRACTOR_KEYS: &[&str] = &["name", "email", "website", "until"];

#[derive(Default)]
struct Contract {
    /// The end date, in ISO 8601 format.
    until: Option<String>,
    /// The contractor's organisation.
    by: Option<String>,
}

/// Reads the `maintenance` section. Returns `None` if the section has no `type`.
pub(crate) fn read(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Option<Maintenance> {
    let mut kind = None;
    let mut contracts = Vec::new();
    for key in reader.section(entry) {
        match key.name {
            "type" => kind = maintenance_type(reader, &key),
            "contacts" => contacts(reader, &key),
            "contractors" => {
                let items = reader.items(&key);
                contracts = items.iter().map(|item| contractor(reader, item)).collect();
            }
            _ => reader.report_unknown(&key, KEYS),
        }
    }

    let kind = kind?;
    if kind != "contract" {
        return Some(Maintenance {
            kind,
            until: None,
            by: None,
        });
    }

    if contracts.is_empty() {
        reader.warn(entry, slug::CONTRACTORS_MISSING, &[]);
    }

    // Keep the contract that ends last, since users rely on that one.
    let Contract { until, by } = contracts
        .into_iter()
        .max_by(|a, b| a.until.cmp(&b.until))
        .unwrap_or_default();
    Some(Maintenance { kind, until, by })
}

fn maintenance_type(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Option<&'static str> {
    let raw = reader.raw(entry)?;
    let kind = match raw.to_lowercase().as_str() {
        "internal" => "internal",
        "contract" => "contract",
        "community" => "community",
        "none" => "none",
        "commercial" => {
            report_substitution(reader, entry, slug::MAINTENANCE_RENAMED, raw, "contract");
            "contract"
        }
        _ => {
            report_substitution(reader, entry, slug::MAINTENANCE_UNKNOWN, raw, "none");
            "none"
        }
    };
    Some(kind)
}

fn contacts(reader: &mut Reader<'_>, entry: &Entry<'_>) {
    let count = reader.items(entry).len();
    if count > 0 {
        reader.note(
            entry,
            slug::CONTACTS_DROPPED,
            &[("count", count.to_string())],
        );
    }
}

fn contractor(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Contract {
    let mut until = None;
    let mut by = None;
    let mut has_until = false;
    for key in reader.section(entry) {
        match key.name {
            "name" => by = organisation(reader, &key),
            "until" => {
                has_until = true;
                until = release::date(reader, &key);
            }
            "email" | "website" => {}
            _ => reader.report_unknown(&key, CONTRACTOR_KEYS),
        }
    }

    if !has_until {
        reader.warn(entry, slug::CONTRACTOR_UNTIL_MISSING, &[]);
    }
    Contract { until, by }
}

fn organisation(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Option<String> {
    let raw = reader.raw(entry)?;
    let name = persons::strip_persons(raw);
    if name.as_deref() != Some(raw) {
        reader.warn(entry, slug::CONTRACTOR_UNCLEAR, &[]);
    }
    reader.line_from(entry, &name?, ORGANISATION)
}
