//! Reads a `publiccode.yml` into the fields of an asset.
//!
//! A value that an entry cannot have is named and skipped. Keys for which an entry has no field are
//! ignored. Contacts are never imported, and no URL is fetched.

mod folder;
mod reader;
#[cfg(test)]
mod tests;
mod yaml;

use std::path::Path;

use file_format::FileFormat;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{DraftText, Problem};
use kreisnetz_blobs::open_beneath;
use kreisnetz_entries::contact::find_emails;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::AssetType;
use kreisnetz_entries::{Slug, lenient};
use toml::{Table, toml};

use self::folder::{Folder, FormatOf};
use self::reader::Reader;
use self::yaml::{Document, Node};

/// The keys whose values are copied as they are, and the fields that take them.
const COPIED: &[(&str, &str)] = &[
    ("name", "title.de"),
    ("applicationSuite", "keywords"),
    ("url", "repository"),
    ("softwareVersion", "version"),
    ("releaseDate", "released"),
    ("legal.license", "licence"),
    ("maintenance.type", "maintenance.type"),
];

/// The languages in which the program shows entries.
const LANGUAGES: [&str; 2] = ["de", "en"];
/// Maximum length of a language tag (RFC 5646, section 4.4.1).
const TAG_BYTES_MAX: usize = 35;

/// What a `publiccode.yml` states.
#[derive(Debug)]
pub struct Publiccode {
    /// The fields of a draft. Each text is a table by language, and may lack German.
    pub fields: Table,
    /// What was skipped or shortened, in the order of the file.
    pub problems: Vec<Problem>,
    /// Its `name`. A `localisedName` takes its place in the title.
    pub(crate) name: Option<String>,
    /// The fields that lack a value because it was refused.
    pub(crate) left_out: Vec<String>,
    file: String,
}

impl Publiccode {
    /// Reads the `bytes` of `file`, whose pictures are in `folder`.
    ///
    /// # Errors
    ///
    /// `too_large`, or `import_invalid` if the file is not a YAML mapping within the limits.
    pub fn read(file: &str, bytes: &[u8], folder: &Path) -> Result<Self, Failure> {
        Self::read_with(file, bytes, &|path| {
            let picture = open_beneath(folder, path).ok()?;
            FileFormat::from_reader(picture).ok()
        })
    }

    /// Like [`Self::read`], for pictures that need not be on disk.
    pub(crate) fn read_with(
        file: &str,
        bytes: &[u8],
        format_of: FormatOf<'_>,
    ) -> Result<Self, Failure> {
        let document = Document::parse(file, bytes)?;
        let root = document.root();
        let mut reader = Reader::new(file);
        reader.put(&root, "kind", Kind::Asset.name().into());
        reader.put(&root, "type", AssetType::Software.value().into());

        for (path, field) in COPIED {
            reader.copy(&root, path, field);
        }
        let name = reader
            .fields
            .get("title")
            .and_then(|title| title.get("de")?.as_str());
        let name = name.map(str::to_owned);
        let repository = root
            .get("url")
            .and_then(|url| url.text())
            .unwrap_or_default();
        let folder = Folder {
            repository,
            format_of,
        };

        reader.fill("links", |reader| {
            links(reader, &root, "landingURL", "homepage");
            links(reader, &root, "roadmap", "roadmap");
        });
        pictures(&mut reader, &root, "logo", "logo", &folder);
        descriptions(&mut reader, &root, &folder);
        reader.fill("state", |reader| state(reader, &root));
        maintainers(&mut reader, &root);
        reader.fill("requirements", |reader| requirements(reader, &root));
        for repeated in document.repeated() {
            reader.warn(&repeated, msg!("problem-publiccode_repeated"));
        }

        reader
            .problems
            .sort_by_key(|problem| (problem.line, problem.column));
        Ok(Self {
            fields: reader.fields,
            problems: reader.problems,
            left_out: reader.left_out,
            name,
            file: file.to_owned(),
        })
    }

    /// Returns a draft that changes only what the file states.
    pub fn draft(&self) -> DraftText {
        // Without table headers, a line that the author appends is a field of the entry itself.
        let lines = self
            .fields
            .iter()
            .map(|(key, value)| format!("{key} = {value}\n"));
        DraftText {
            path: self.file.clone(),
            slug: self
                .name
                .as_deref()
                .and_then(Slug::from_name)
                .map(|slug| slug.to_string()),
            text: lines.collect(),
            is_partial: true,
            is_generated: true,
            ..DraftText::default()
        }
    }
}

/// Whether a `publiccode.yml` lists contacts, or has an email address anywhere, even in a comment.
pub fn has_contacts(bytes: &[u8]) -> bool {
    if !find_emails(&String::from_utf8_lossy(bytes)).is_empty() {
        return true;
    }
    let Ok(document) = Document::parse("", bytes) else {
        return false;
    };
    let maintenance = document.root().get("maintenance");
    let contacts = maintenance.and_then(|section| section.get("contacts"));
    contacts.is_some_and(|contacts| !contacts.items().is_empty())
}

/// Whether the field `key` keeps its `published` value, whatever a `publiccode.yml` states.
///
/// The file only prefills the requirements, because authors add what a list of dependencies cannot
/// express, such as the staff that is needed.
pub(crate) fn keeps_published(published: &Table, key: &str) -> bool {
    key == "requirements" && published.contains_key(key)
}

fn descriptions<'a>(reader: &mut Reader<'a>, root: &Node<'a>, folder: &Folder<'_>) {
    let Some(all) = root.get("description") else {
        return;
    };
    let sections: Vec<_> = LANGUAGES
        .into_iter()
        .filter_map(|language| Some((language, translation(&all, language)?)))
        .collect();
    if sections.is_empty() {
        reader.warn(&all, msg!("problem-publiccode_language"));
    }

    for (language, section) in &sections {
        reader.copy(section, "localisedName", &format!("title.{language}"));
        reader.copy(section, "shortDescription", &format!("summary.{language}"));
        reader.copy(
            section,
            "longDescription",
            &format!("description.{language}"),
        );
        reader.copy(section, "genericName", "keywords");
        links(reader, section, "documentation", "documentation");
        links(reader, section, "apiDocumentation", "api");
        links(reader, section, "videos", "video");
        pictures(reader, section, "screenshots", "screenshot", folder);
    }

    // Nothing says which feature translates which, so only one language is read.
    if let Some((language, section)) = sections.first() {
        for item in reader.items(section, "features") {
            if let Some(text) = reader.value(&item, "features") {
                let mut feature = Table::new();
                feature.insert((*language).into(), text);
                reader.put(&item, "features", feature.into());
            }
        }
    }
}

/// Returns the section for `language`, or else the first for one of its regions, such as `de-DE`.
fn translation<'a>(sections: &Node<'a>, language: &str) -> Option<Node<'a>> {
    let is_regional = |tag: &&str| {
        let primary = tag.split(['-', '_']).next().unwrap_or_default();
        primary.eq_ignore_ascii_case(language) && tag.len() <= TAG_BYTES_MAX
    };
    let tags = sections.keys()?.filter(is_regional);
    let regional = tags.filter_map(|tag| sections.get(tag));
    sections
        .get(language)
        .into_iter()
        .chain(regional)
        .find(|section| section.keys().is_none_or(|mut keys| keys.next().is_some()))
}

fn links<'a>(reader: &mut Reader<'a>, section: &Node<'a>, key: &str, rel: &str) {
    for item in reader.items(section, key) {
        if let Some(url) = reader.value(&item, "links.url") {
            reader.put(&item, "links", toml! { rel = rel url = url }.into());
        }
    }
}

fn pictures<'a>(
    reader: &mut Reader<'a>,
    section: &Node<'a>,
    key: &str,
    role: &str,
    folder: &Folder<'_>,
) {
    for item in reader.items(section, key) {
        let Some(path) = item.text().and_then(|text| folder.picture(text)) else {
            reader.warn(&item, msg!("problem-publiccode_picture"));
            continue;
        };

        // An entry lists a file once, even if it is both the logo and a screenshot.
        let path = path.as_str();
        let files = reader
            .fields
            .get("files")
            .and_then(|files| files.as_array());
        let is_listed = files
            .into_iter()
            .flatten()
            .any(|file| file["path"].as_str() == Some(path));
        if !is_listed {
            reader.put(&item, "files", toml! { path = path role = role }.into());
        }
    }
}

fn state<'a>(reader: &mut Reader<'a>, root: &Node<'a>) {
    let Some(status) = root.get("developmentStatus") else {
        return;
    };
    let state = match status.text().map(str::to_lowercase).as_deref() {
        Some("concept" | "development" | "beta") => "planned",
        Some("stable") => "operation",
        Some("obsolete") => "discontinued",
        _ => return reader.skip(&status),
    };
    reader.put(&status, "state", state.into());
}

fn maintainers<'a>(reader: &mut Reader<'a>, root: &Node<'a>) {
    if let Some(contact) = reader.items(root, "maintenance.contacts").first() {
        reader.note(contact, msg!("problem-publiccode_contacts"));
    }

    let kind = reader
        .fields
        .get("maintenance")
        .and_then(|table| table.get("type")?.as_str());
    if kind != Some("contract") {
        return;
    }
    // Users rely on the contract that ends last.
    let contractors = reader.items(root, "maintenance.contractors");
    let last = contractors
        .iter()
        .max_by_key(|contractor| contractor.get("until")?.text());
    if let Some(contractor) = last {
        reader.copy(contractor, "until", "maintained_until");
        reader.copy(contractor, "name", "maintenance.by");
    }
}

fn requirements<'a>(reader: &mut Reader<'a>, root: &Node<'a>) {
    let Some(section) = root.get("dependsOn") else {
        return;
    };
    let mut dependencies = Vec::new();
    for key in ["open", "proprietary", "hardware"] {
        for item in reader.items(&section, key) {
            match dependency(&item) {
                Some(text) => dependencies.push(text),
                None => reader.skip(&item),
            }
        }
    }

    // The names have no language, and a county's text must exist in German.
    if let Some(text) = reader.convert(&section, &dependencies.join(", "), "requirements.de") {
        reader.put(&section, "requirements.de", text);
    }
}

/// Returns a text such as `PostgreSQL 14` or `PHP ≥ 8.1`.
fn dependency(item: &Node<'_>) -> Option<String> {
    let part = |key| item.get(key)?.text();
    let mut text = item.text().or_else(|| part("name"))?.to_owned();
    for (key, sign) in [("version", ""), ("versionMin", "≥ "), ("versionMax", "≤ ")] {
        if let Some(version) = part(key) {
            text = format!("{text} {sign}{version}");
        }
    }
    if part("optional").and_then(lenient::boolean) == Some(true) {
        text += " (optional)";
    }
    Some(text)
}
