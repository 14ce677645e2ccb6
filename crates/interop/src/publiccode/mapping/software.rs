//! Maps categories, platforms and other values that describe the software.

use kreisnetz_entries::text;

use super::super::categories;
use super::super::draft::{Draft, Software};
use super::super::finding::{Level, slug};
use super::super::language::{self, Tag};
use super::super::reader::{Entry, LengthLimits, Reader};
use super::{add_keyword, dedup};

const PLATFORM: LengthLimits = LengthLimits::max(40);
const PLATFORMS_MAX: usize = 10;
const CATEGORIES_MAX: usize = 10;
const LANGUAGE: LengthLimits = LengthLimits::max(20);
const LANGUAGES_MAX: usize = 30;
const DEPENDENCY: LengthLimits = LengthLimits::max(60);
const DEPENDENCIES_MAX: usize = 20;

/// Imports the list of platforms. Names that the standard does not define are accepted too.
pub(crate) fn platforms(reader: &mut Reader<'_>, software: &mut Software, entry: &Entry<'_>) {
    let items = reader.one_or_more(entry);
    software.platforms = items
        .iter()
        .filter_map(|item| reader.line(item, PLATFORM))
        .collect();
    dedup(&mut software.platforms);
    reader.limit(entry, &mut software.platforms, PLATFORMS_MAX);
}

/// Imports known categories. Unknown ones become keywords.
pub(crate) fn categories(reader: &mut Reader<'_>, draft: &mut Draft, entry: &Entry<'_>) {
    for item in reader.items(entry) {
        let Some(raw) = reader.raw(&item) else {
            continue;
        };
        if let Some(category) = categories::category(raw) {
            draft.software.categories.push(category.to_owned());
        } else {
            let value = reader.display(raw);
            reader.findings.push(
                item.node.at,
                Level::Note,
                &item.path,
                slug::CATEGORY_TO_KEYWORD,
                &[("value", value)],
            );
            add_keyword(reader, draft, &item);
        }
    }

    dedup(&mut draft.software.categories);
    reader.limit(entry, &mut draft.software.categories, CATEGORIES_MAX);
}

/// Returns the software type, or `None` if it is unknown.
pub(crate) fn software_type(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Option<&'static str> {
    let raw = reader.raw(entry)?;
    let form = categories::software_type(raw);
    if form.is_none() {
        reader.warn_value(entry, slug::SOFTWARE_TYPE_UNKNOWN, raw);
    }
    form
}

/// Imports the `localisation` section, which lists the languages that the software supports.
pub(crate) fn localisation(reader: &mut Reader<'_>, software: &mut Software, entry: &Entry<'_>) {
    for key in reader.section(entry) {
        match key.name {
            "localisationReady" => software.localisation_ready = reader.boolean(&key),
            "availableLanguages" => languages(reader, software, &key),
            _ => reader.report_unknown(&key, &["localisationReady", "availableLanguages"]),
        }
    }
}

fn languages(reader: &mut Reader<'_>, software: &mut Software, entry: &Entry<'_>) {
    for item in reader.items(entry) {
        let Some(language) = reader.line(&item, LANGUAGE) else {
            continue;
        };
        if language::parse_tag(&language) == Tag::Invalid {
            reader.warn_value(&item, slug::LANGUAGE_INVALID, &language);
        } else {
            software.languages.push(language);
        }
    }
    dedup(&mut software.languages);
    reader.limit(entry, &mut software.languages, LANGUAGES_MAX);
}

/// Flattens open, proprietary and hardware dependencies into one list of strings.
pub(crate) fn depends_on(reader: &mut Reader<'_>, software: &mut Software, entry: &Entry<'_>) {
    for kind in reader.section(entry) {
        if !matches!(kind.name, "open" | "proprietary" | "hardware") {
            reader.report_unknown(&kind, &["open", "proprietary", "hardware"]);
            continue;
        }
        for item in reader.items(&kind) {
            let dependency_name = if item.node.pairs().is_empty() {
                reader.line(&item, DEPENDENCY)
            } else {
                dependency(reader, &item)
            };
            software.depends_on.extend(dependency_name);
        }
    }

    dedup(&mut software.depends_on);
    reader.limit(entry, &mut software.depends_on, DEPENDENCIES_MAX);
}

/// The keys of one dependency.
#[derive(Default)]
struct Dependency {
    name: Option<String>,
    exact: Option<String>,
    min: Option<String>,
    max: Option<String>,
}

impl Dependency {
    fn read(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Self {
        let mut found = Self::default();
        for key in reader.section(entry) {
            match key.name {
                "name" => found.name = optional_line(reader, &key),
                "version" => found.exact = optional_line(reader, &key),
                "versionMin" => found.min = optional_line(reader, &key),
                "versionMax" => found.max = optional_line(reader, &key),
                "optional" => {}
                _ => reader.report_unknown(
                    &key,
                    &["name", "version", "versionMin", "versionMax", "optional"],
                ),
            }
        }
        found
    }

    /// Formats the dependency, e.g. `PostgreSQL 14`, `PHP ≥ 7.4` or `MySQL ≥ 1.1 ≤ 1.3`.
    fn into_text(self) -> Option<String> {
        let mut text = self.name?;
        // Skip wildcards and versions that are already part of the name.
        let exact = self
            .exact
            .filter(|version| version != "*" && !text.ends_with(version.as_str()));
        for (operator, version) in [("", exact), (" ≥", self.min), (" ≤", self.max)] {
            if let Some(version) = version {
                text = format!("{text}{operator} {version}");
            }
        }
        Some(text)
    }
}

/// Reads a part of a dependency. A key without text is skipped without a finding.
fn optional_line(reader: &mut Reader<'_>, key: &Entry<'_>) -> Option<String> {
    if key.node.text().is_none_or(|text| text.trim().is_empty()) {
        return None;
    }
    reader.line(key, DEPENDENCY)
}

/// Reads a dependency that is written as a mapping, and shortens it to the limit.
fn dependency(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Option<String> {
    let text = Dependency::read(reader, entry).into_text()?;
    if text::fits(&text, DEPENDENCY.max) {
        return Some(text);
    }

    let length = text::grapheme_count(&text);
    reader.warn(
        entry,
        slug::TEXT_CUT,
        &[
            ("limit", DEPENDENCY.max.to_string()),
            ("length", length.to_string()),
        ],
    );
    Some(text::shorten(&text, DEPENDENCY.max))
}
