//! Maps the keys that identify the software: `name`, `url` and `isBasedOn`.

use std::collections::BTreeSet;

use super::super::draft::Draft;
use super::super::finding::{Level, slug};
use super::super::language::Language;
use super::super::origin::Origin;
use super::super::reader::{Entry, LengthLimits, Reader};
use super::super::web;
use super::report_missing;

pub(crate) const TITLE: LengthLimits = LengthLimits { min: 1, max: 100 };
const BASED_ON_MAX: usize = 4;

/// Whether the software is an original, a fork or a variant.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Lineage {
    /// The file has no `url`, or the repository it came from is unknown.
    Unknown,
    /// The file came from the repository given in its `url` key.
    Original,
    /// The file came from a fork of the repository given in its `url` key.
    Fork,
    /// The software is based on other software (`isBasedOn`).
    Variant,
}

/// Imports `name` as the draft's German title, and returns it.
pub(crate) fn name(
    reader: &mut Reader<'_>,
    draft: &mut Draft,
    entry: Option<&Entry<'_>>,
) -> Option<String> {
    let name = entry.and_then(|entry| reader.line(entry, TITLE));
    match &name {
        Some(name) => {
            draft.title.insert(Language::GERMAN, name.clone());
        }
        None => report_missing(reader, Level::Warning, "name", slug::NAME_MISSING),
    }
    name
}

/// Imports `url` and `isBasedOn`. Returns whether the software is an original, a fork or a variant.
pub(crate) fn read_urls(
    reader: &mut Reader<'_>,
    draft: &mut Draft,
    url: Option<&Entry<'_>>,
    based_on: Option<&Entry<'_>>,
    origin: &Origin,
) -> Lineage {
    if url.is_none() {
        report_missing(reader, Level::Warning, "url", slug::URL_MISSING);
    }
    draft.repository = url.and_then(|entry| reader.url(entry));
    if let Some(entry) = based_on {
        read_based_on(reader, draft, entry);
    }

    let lineage = classify(draft, origin);
    match (lineage, url, based_on) {
        (Lineage::Fork, Some(entry), _) => {
            let declared = draft.repository.clone().unwrap_or_default();
            let source = origin.repository().unwrap_or_default();
            let args = [
                ("url", reader.display(&declared)),
                ("place", reader.display(source)),
            ];
            reader.note(entry, slug::FORK, &args);
        }
        (Lineage::Variant, _, Some(entry)) => reader.note(
            entry,
            slug::VARIANT,
            &[("count", draft.software.based_on.len().to_string())],
        ),
        _ => {}
    }
    lineage
}

fn classify(draft: &Draft, origin: &Origin) -> Lineage {
    if !draft.software.based_on.is_empty() {
        return Lineage::Variant;
    }
    match (&draft.repository, origin.repository()) {
        (Some(declared), Some(source)) if web::same_location(declared, source) => Lineage::Original,
        (Some(_), Some(_)) => Lineage::Fork,
        _ => Lineage::Unknown,
    }
}

/// Imports `isBasedOn`, which may be a string, a list or `false`.
fn read_based_on(reader: &mut Reader<'_>, draft: &mut Draft, entry: &Entry<'_>) {
    if entry
        .node
        .text()
        .is_some_and(|text| text.trim().eq_ignore_ascii_case("false"))
    {
        reader.note(entry, slug::EMPTY_VALUE, &[]);
        return;
    }

    let mut known: BTreeSet<String> = draft
        .repository
        .iter()
        .map(|own| web::normalise_url(own))
        .collect();
    for item in reader.one_or_more(entry) {
        if let Some(url) = reader.url(&item)
            && known.insert(web::normalise_url(&url))
        {
            draft.software.based_on.push(url);
        }
    }
    reader.limit(entry, &mut draft.software.based_on, BASED_ON_MAX);
}
