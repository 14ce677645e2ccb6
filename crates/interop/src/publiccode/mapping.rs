//! Maps publiccode.yml keys to draft fields.

pub(crate) mod audience;
pub(crate) mod description;
pub(crate) mod files;
pub(crate) mod identity;
pub(crate) mod legal;
pub(crate) mod links;
pub(crate) mod maintenance;
pub(crate) mod release;
pub(crate) mod software;
pub(crate) mod standards;
pub(crate) mod usage;

use self::audience::OrganisationMatch;
use self::identity::Lineage;
use super::document::Node;
use super::draft::Draft;
use super::error::Mark;
use super::finding::{Level, slug};
use super::origin::{Context, Origin};
use super::reader::{Entry, LengthLimits, Reader};

const KEYWORDS_MAX: usize = 12;
const KEYWORD: LengthLimits = LengthLimits::max(40);

/// Top-level keys of the standard, excluding country sections.
const KEYS: &[&str] = &[
    "publiccodeYmlVersion",
    "name",
    "applicationSuite",
    "url",
    "landingURL",
    "isBasedOn",
    "softwareVersion",
    "releaseDate",
    "logo",
    "monochromeLogo",
    "inputTypes",
    "outputTypes",
    "platforms",
    "categories",
    "usedBy",
    "fundedBy",
    "roadmap",
    "developmentStatus",
    "softwareType",
    "intendedAudience",
    "description",
    "legal",
    "maintenance",
    "localisation",
    "dependsOn",
    "organisation",
    "organizationUri",
    "supports",
];

/// The result of converting a publiccode.yml into a draft.
#[derive(Debug)]
pub(crate) struct Mapped {
    pub(crate) draft: Draft,
    pub(crate) name: Option<String>,
    pub(crate) used_by: Vec<String>,
    pub(crate) organisation: OrganisationMatch,
    pub(crate) lineage: Lineage,
}

/// Converts all keys of a publiccode.yml into a draft.
pub(crate) fn map(
    reader: &mut Reader<'_>,
    root: &Node,
    origin: &Origin,
    context: &Context,
) -> Mapped {
    let root_entry = Entry {
        path: String::new(),
        name: "",
        key_at: Mark::START,
        node: root,
    };
    let mut draft = Draft::default();
    let mut used_by = Vec::new();

    let entries = reader.section(&root_entry);
    let find = |name: &str| entries.iter().find(|entry| entry.name == name);
    release::check_standard_version(reader, find("publiccodeYmlVersion"));
    let name = identity::name(reader, &mut draft, find("name"));
    let lineage = identity::read_urls(reader, &mut draft, find("url"), find("isBasedOn"), origin);
    let organisation = audience::organisation(
        reader,
        find("organisation"),
        find("organizationUri"),
        context,
    );

    for entry in &entries {
        match entry.name {
            "publiccodeYmlVersion"
            | "name"
            | "url"
            | "isBasedOn"
            | "organisation"
            | "organizationUri" => {}
            "applicationSuite" => add_keyword(reader, &mut draft, entry),
            "landingURL" => links::link(reader, &mut draft, entry, "homepage"),
            "roadmap" => links::link(reader, &mut draft, entry, "roadmap"),
            "softwareVersion" => draft.version = release::version(reader, entry),
            "releaseDate" => draft.released = release::date(reader, entry),
            "developmentStatus" => draft.state = release::state(reader, entry),
            "logo" => files::file(reader, &mut draft, entry, "logo", origin),
            "platforms" => software::platforms(reader, &mut draft.software, entry),
            "categories" => software::categories(reader, &mut draft, entry),
            "softwareType" => draft.software.kind = software::software_type(reader, entry),
            "localisation" => software::localisation(reader, &mut draft.software, entry),
            "dependsOn" => software::depends_on(reader, &mut draft.software, entry),
            "intendedAudience" => audience::scopes(reader, &mut draft, entry),
            "description" => description::read(reader, &mut draft, entry, origin),
            "legal" => legal::read(reader, &mut draft, entry),
            "maintenance" => draft.maintenance = maintenance::read(reader, entry),
            "usedBy" => used_by = usage::used_by(reader, entry),
            "fundedBy" => usage::funded_by(reader, entry),
            "supports" => standards::supports(reader, &mut draft, entry),
            "monochromeLogo" | "inputTypes" | "outputTypes" => reader.report_unmapped(entry),
            other if is_country(other) => reader.report_unmapped(entry),
            _ => reader.report_unknown(entry, KEYS),
        }
    }

    links::finish(reader, &mut draft, &root_entry);
    finish_keywords(reader, &mut draft, &root_entry);

    Mapped {
        draft,
        name,
        used_by,
        organisation,
        lineage,
    }
}

pub(crate) fn add_keyword(reader: &mut Reader<'_>, draft: &mut Draft, entry: &Entry<'_>) {
    if let Some(word) = reader.line(entry, KEYWORD) {
        draft.keywords.push(word);
    }
}

fn finish_keywords(reader: &mut Reader<'_>, draft: &mut Draft, root_entry: &Entry<'_>) {
    dedup(&mut draft.keywords);
    draft
        .keywords
        .retain(|word| !draft.title.values().any(|title| title == word));
    let entry = Entry {
        path: "keywords".to_owned(),
        ..root_entry.clone()
    };
    reader.limit(&entry, &mut draft.keywords, KEYWORDS_MAX);
}

/// Removes case-insensitive duplicates, keeping the first occurrence.
pub(crate) fn dedup(list: &mut Vec<String>) {
    let mut seen = std::collections::BTreeSet::new();
    list.retain(|text| seen.insert(text.to_lowercase()));
}

/// Reports a missing key, positioned at the start of the file.
pub(crate) fn report_missing(reader: &mut Reader<'_>, level: Level, key: &str, slug: &'static str) {
    reader.findings.push(Mark::START, level, key, slug, &[]);
}

fn is_country(name: &str) -> bool {
    name.len() == 2 && name.bytes().all(|byte| byte.is_ascii_alphabetic())
}

/// Reports that `value` was replaced with `used`.
pub(crate) fn report_substitution(
    reader: &mut Reader<'_>,
    entry: &Entry<'_>,
    finding: &'static str,
    value: &str,
    used: &str,
) {
    let value = reader.display(value);
    let level = if finding == slug::LICENCE_ALIAS {
        Level::Note
    } else {
        Level::Warning
    };
    reader.findings.push(
        entry.node.at,
        level,
        &entry.path,
        finding,
        &[("value", value), ("used", used.to_owned())],
    );
}
