//! Maps the version of the standard, and the version, date and state of the software.

use kreisnetz_entries::entry::Version;
use kreisnetz_entries::{scalar, text};

use super::super::finding::{Level, slug};
use super::super::reader::{Entry, Reader};
use super::{report_missing, report_substitution};

/// Known minor versions (`0.x`) of the standard.
const MINORS: [u32; 7] = [0, 2, 3, 4, 5, 6, 7];
const NEWEST_MINOR: u32 = MINORS[MINORS.len() - 1];
const NEWEST: &str = "0.7";

/// Checks `publiccodeYmlVersion`, which may be a string, an integer or a float.
pub(crate) fn check_standard_version(reader: &mut Reader<'_>, entry: Option<&Entry<'_>>) {
    let Some(entry) = entry else {
        return report_missing(
            reader,
            Level::Warning,
            "publiccodeYmlVersion",
            slug::VERSION_MISSING,
        );
    };
    let Some(raw) = reader.raw(entry) else { return };

    match major_and_minor(raw) {
        Some((0, minor)) if MINORS.contains(&minor) => {}
        Some(version) if version > (0, NEWEST_MINOR) => {
            let value = reader.display(raw);
            reader.warn(
                entry,
                slug::VERSION_NEWER,
                &[("value", value), ("known", NEWEST.to_owned())],
            );
        }
        _ => reader.warn_value(entry, slug::VERSION_UNKNOWN, raw),
    }
}

/// Parses a version such as `v0.2.1`. A missing minor version is 0.
fn major_and_minor(version: &str) -> Option<(u32, u32)> {
    let mut numbers = version.trim_start_matches(['v', 'V']).split('.');
    let major = numbers.next()?.parse().ok()?;
    let minor = numbers.next().unwrap_or("0").parse().ok()?;
    Some((major, minor))
}

/// Reads the software version as an opaque string, so `1.10` differs from `1.1`.
pub(crate) fn version(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Option<String> {
    let raw = reader.raw(entry)?;
    let version = text::normalise(raw);
    if version.parse::<Version>().is_err() {
        reader.warn_value(entry, slug::RELEASE_INVALID, raw);
        return None;
    }
    Some(version)
}

/// Reads an ISO 8601 date, dropping any time component. Other formats are rejected.
pub(crate) fn date(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Option<String> {
    let raw = reader.raw(entry)?;
    let (day, rest) = raw.split_at_checked(10).unwrap_or((raw, ""));
    if scalar::date(day).is_some() && (rest.is_empty() || rest.starts_with(['T', 't', ' '])) {
        return Some(day.to_owned());
    }
    reader.warn_value(entry, slug::DATE_INVALID, raw);
    None
}

/// Maps `developmentStatus` to an asset state.
pub(crate) fn state(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Option<&'static str> {
    let raw = reader.raw(entry)?;
    let state = match raw.to_lowercase().as_str() {
        "concept" | "development" | "beta" => "planned",
        "stable" => "operation",
        "obsolete" => "discontinued",
        _ => {
            report_substitution(reader, entry, slug::STATE_UNKNOWN, raw, "development");
            "planned"
        }
    };
    Some(state)
}
