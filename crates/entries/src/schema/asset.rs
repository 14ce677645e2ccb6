//! `asset`: software, a document or another resource that other counties can reuse.
//!
//! Only the facts that any clerk knows are required. Without a licence, no rights are granted.

use super::check::Check;
use super::envelope::COSTS_8;
use super::{
    Facet, Field, Issue, Kind, Label, Listing, Path, Presence, Schema, Shape, Targets, licence,
    mirror, slug,
};
use crate::lifecycle;
use crate::manifest::{ASSET_BYTES_MAX, FILES_MAX};
use crate::tree::TreeMap;
use crate::vocabulary::{
    ACCESSIBILITY, ASSET_TYPE, FILE_ROLE, MAINTENANCE, OPERATING_MODEL, PRIVACY, SOFTWARE_TYPE,
};

pub(super) const ASSET: Schema = Schema {
    name: "asset",
    de: Label::new("Lösung", "Lösungen"),
    en: Label::new("asset", "Assets"),
    lifecycle: Some(&lifecycle::ASSET),
    adoptable: true,
    solution: true,
    listing: Listing::Start,
    shown_elsewhere: &["type", "version", "files", "manifest", "same_as", "mirror"],
    facets: &[
        Facet::field("licence", "licence"),
        Facet::field("type", "type"),
        Facet::field("operating_model", "operating_models"),
        Facet::field("privacy", "privacy"),
        Facet::field("standard", "standards"),
        Facet::field("leika", "leika"),
    ],
    overview: &["release_notes", "successor"],
    body: &[
        Field::required(
            "type",
            Shape::Term(&ASSET_TYPE),
            "Art der Lösung",
            "type of asset",
        ),
        Field::optional(
            "licence",
            Shape::Spdx,
            "Lizenz, als SPDX-Ausdruck oder „proprietär“",
            "licence, an SPDX expression or “proprietary”",
        ),
        Field::optional(
            "copyright",
            Shape::Line { max: 150 },
            "Rechteinhaber",
            "copyright",
        ),
        Field::optional("version", Shape::Version, "Version", "version"),
        Field::optional("released", Shape::PastDate, "erschienen am", "released on"),
        Field::optional(
            "release_notes",
            Shape::LangText { min: 1, max: 2000 },
            "Neuerungen, in dieser Version",
            "release notes, for this version",
        ),
        Field::optional(
            "operating_models",
            Shape::list(&Shape::Term(&OPERATING_MODEL), 6),
            "Betriebsmodelle",
            "operating models",
        ),
        Field::optional(
            "privacy",
            Shape::Term(&PRIVACY),
            "Personenbezug",
            "personal data",
        ),
        Field::optional("maintenance", MAINTENANCE_TABLE, "Wartung", "maintenance"),
        Field::optional(
            "software",
            SOFTWARE,
            "Angaben aus publiccode.yml",
            "software details, as in publiccode.yml",
        )
        .with_presence(Presence::only_when("type", &["software"])),
        Field::optional("repository", Shape::Url, "Quelltext", "source code"),
        Field::optional(
            "files",
            Shape::list(&FILE, 64),
            "Dateien unter drafts/<Kurzname>/",
            "files in drafts/<slug>/",
        ),
        Field::optional(
            "manifest",
            MANIFEST,
            "Verzeichnis der Dateien",
            "file manifest",
        )
        .set_on_publish(),
        Field::optional(
            "features",
            Shape::list(&Shape::LangLine { min: 1, max: 100 }, 20),
            "Funktionen",
            "features",
        ),
        Field::optional(
            "requirements",
            Shape::LangText { min: 1, max: 2000 },
            "Voraussetzungen",
            "requirements",
        ),
        Field::optional(
            "standards",
            Shape::list(&Shape::Line { max: 40 }, 20),
            "Standards",
            "standards",
        ),
        Field::optional(
            "leika",
            Shape::list(&Shape::Leika, 20),
            "LeiKa-Schlüssel",
            "LeiKa keys",
        ),
        Field::optional(
            "costs",
            COSTS_8,
            "Kosten der Nachnutzung",
            "cost of adoption",
        ),
        Field::optional(
            "effort_days",
            Shape::Uint { min: 0, max: 5000 },
            "Personentage für die Einführung",
            "person-days for the rollout",
        ),
        Field::optional(
            "accessibility",
            Shape::Term(&ACCESSIBILITY),
            "barrierefrei",
            "accessible",
        ),
        Field::optional(
            "same_as",
            Shape::list(&Shape::RefOrUrl(Targets::Only(&[Kind::Asset])), 16),
            "auch veröffentlicht als",
            "also published as",
        ),
        Field::optional(
            "based_on",
            Shape::list(&Shape::RefOrUrl(Targets::Only(&[Kind::Asset])), 4),
            "beruht auf",
            "based on",
        ),
        Field::optional(
            "successor",
            Shape::Ref(Targets::Only(&[Kind::Asset])),
            "Nachfolger",
            "successor",
        )
        .with_presence(Presence::only_when("state", &["discontinued"])),
        mirror::FIELD,
    ],
    rules,
    change_rules: check_release,
    ..Schema::DEFAULT
};

const MAINTENANCE_TABLE: Shape = Shape::Table(&[
    Field::required(
        "type",
        Shape::Term(&MAINTENANCE),
        "Zuständigkeit",
        "maintainer",
    ),
    Field::optional("until", Shape::Date, "bis", "until")
        .with_presence(Presence::required_when("type", &["contract"])),
    Field::optional("by", Shape::Org, "Einrichtung", "organisation"),
]);

const FILE: Shape = Shape::Table(&[
    Field::required(
        "path",
        Shape::FilePath,
        "Datei oder Ordner",
        "file or folder",
    ),
    Field::required("role", Shape::Term(&FILE_ROLE), "Zweck", "purpose"),
    Field::optional(
        "label",
        Shape::LangLine { min: 1, max: 100 },
        "Beschriftung",
        "label",
    ),
]);

pub(super) const MANIFEST: Shape = Shape::Table(&[
    Field::required("digest", Shape::Digest, "Prüfsumme", "digest"),
    Field::required(
        "bytes",
        Shape::Uint {
            min: 0,
            max: ASSET_BYTES_MAX,
        },
        "Größe aller Dateien",
        "total size",
    ),
    Field::required(
        "files",
        Shape::Uint {
            min: 1,
            max: FILES_MAX as u64,
        },
        "Zahl der Dateien",
        "number of files",
    ),
]);

const SOFTWARE: Shape = Shape::Table(&[
    Field::optional(
        "platforms",
        Shape::list(&Shape::Line { max: 40 }, 10),
        "Plattformen",
        "platforms",
    ),
    Field::optional(
        "type",
        Shape::Term(&SOFTWARE_TYPE),
        "Art der Software",
        "type of software",
    ),
    Field::optional(
        "categories",
        Shape::list(&Shape::Line { max: 60 }, 10),
        "Kategorien",
        "categories",
    ),
    Field::optional(
        "scopes",
        Shape::list(&Shape::Line { max: 40 }, 24),
        "Aufgabenbereiche",
        "sectors",
    ),
    Field::optional(
        "languages",
        Shape::list(&Shape::Line { max: 20 }, 30),
        "Sprachen",
        "languages",
    ),
    Field::optional(
        "localisation_ready",
        Shape::Bool,
        "weitere Sprachen möglich",
        "can be localised",
    ),
    Field::optional(
        "depends_on",
        Shape::list(&Shape::Line { max: 60 }, 20),
        "setzt voraus",
        "depends on",
    ),
]);

/// Warns about a release that reuses the previous version number or release notes.
fn check_release(body: &TreeMap, before: &TreeMap) -> Vec<Issue> {
    let Some((version, previous)) = body.text("version").zip(before.text("version")) else {
        return Vec::new();
    };
    let is_same = |key| (body.get(key).zip(before.get(key))).map(|(now, then)| now == then);
    if version == previous && is_same("manifest") == Some(false) {
        let args = [("actual", version.to_owned())];
        let path = Path::from_key("version");
        vec![Issue::new(path, slug::FILES_SAME_VERSION, args)]
    } else if version != previous && is_same("release_notes") == Some(true) {
        let args = [("before", previous.to_owned())];
        let path = Path::from_key("release_notes");
        vec![Issue::new(path, slug::NOTES_UNCHANGED, args)]
    } else {
        Vec::new()
    }
}

fn rules(check: &mut Check<'_>) {
    let has = |check: &Check<'_>, key: &str| check.body().get(key).is_some();
    let terms = check.body().text("licence").unwrap_or_default();
    if check.root().text("state") == Some("operation")
        && has(check, "licence")
        && !licence::is_proprietary(terms)
        && !has(check, "files")
        && !has(check, "repository")
    {
        check.report_at(Path::from_key("state"), slug::NO_SOURCE, []);
    }
    if has(check, "files") != has(check, "manifest") {
        check.report_at(Path::from_key("files"), slug::MANIFEST_MISMATCH, []);
    }
    let roles: Vec<_> = check
        .body()
        .items("files")
        .iter()
        .filter_map(|file| file.as_map()?.text("role"))
        .collect();
    // Files must come with the terms for using them.
    if licence::has_custom_licence(terms) && !roles.is_empty() && !roles.contains(&"licence") {
        check.report_at(Path::from_key("licence"), slug::NO_LICENCE_FILE, []);
    }
}
