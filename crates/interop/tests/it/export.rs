//! Tests that exported files have the required keys and round-trip through import.

use std::collections::BTreeSet;

use jiff::civil::{Date, date};
use kreisnetz_entries::Slug;
use kreisnetz_entries::draft::{Context as Drafting, Draft, RefError};
use kreisnetz_entries::entry::{Entry, EntryRef, Writer};
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::path::SafePath;
use kreisnetz_entries::reference::Reference;
use kreisnetz_identity::{Ags, Class, Digest, PublisherId};
use kreisnetz_interop::publiccode::export::{ExportContext, ExportError, export};
use kreisnetz_interop::publiccode::{Context, Origin, import};

struct Uelzen(BTreeSet<Ags>);

impl Drafting for Uelzen {
    fn author(&self) -> Writer {
        Writer::new(id(), Class::County, "03360".parse().ok())
    }

    fn today(&self) -> Date {
        date(2026, 11, 23)
    }

    fn previous(&self, _: &Slug) -> Option<Entry> {
        None
    }

    fn resolve_ref(&self, _: &Reference, _: &[&str]) -> Result<EntryRef, RefError> {
        Err(RefError::NotFound)
    }

    fn files(&self, _: &Slug, path: &SafePath) -> Vec<ManifestFile> {
        vec![ManifestFile::new(path.clone(), 1000, [7; 32], [8; 32])]
    }

    fn predecessors(&self) -> &BTreeSet<Ags> {
        &self.0
    }
}

fn id() -> PublisherId {
    PublisherId::from(Digest::of(b"uelzen"))
}

fn entry(toml: &str) -> Entry {
    let draft = Draft::parse("drafts/kuubu.toml", toml)
        .and_then(|draft| draft.resolve(&Uelzen(BTreeSet::new())));
    draft
        .unwrap_or_else(|problems| panic!("{problems:#?}"))
        .entry()
        .clone()
}

/// The keys that version 0.5 of the standard requires, with their indentation.
const REQUIRED_KEYS: [&str; 14] = [
    "publiccodeYmlVersion:",
    "name:",
    "url:",
    "platforms:",
    "developmentStatus:",
    "softwareType:",
    "    shortDescription:",
    "    longDescription:",
    "    features:",
    "  license:",
    "maintenance:",
    "  type:",
    "  localisationReady:",
    "  availableLanguages:",
];

const LONG: &str = "KUUBU zeigt freie Räume und Plätze im Landkreis auf einer Karte und lässt sie buchen: Arbeitsplätze, Säle, Grillplätze und \
Werkstätten, von Gemeinden, Vereinen und Betrieben eingestellt, mit Zeiten, Preisen und Ausstattung, barrierefrei beschrieben.";

fn kuubu(more: &str) -> String {
    format!(
        r#"kind = "asset"
title = {{ de = "KUUBU", en = "KUUBU room finder" }}
summary = {{ de = "Räume und Plätze finden und buchen: \"frei\" heißt frei.", en = "Find and book rooms and places in the county." }}
description = {{ de = "{LONG}", en = "{LONG}" }}
tasks = ["vhs", "wirtschaftsfoerderung"]
links = [
    {{ rel = "homepage", url = "https://kuubu.example/" }},
    {{ rel = "documentation", url = "https://kuubu.example/doku" }},
]
contact = {{ role = "Stabsstelle: Digitalisierung", email = "digital@uelzen.example" }}
state = "operation"
type = "software"
licence = "EUPL-1.2"
copyright = "Landkreis Uelzen"
version = "2.10"
released = 2026-05-04
privacy = "none"
maintenance = {{ type = "internal" }}
repository = "https://code.example/uelzen/kuubu"
features = [{{ de = "Karte", en = "Map" }}, {{ de = "Buchung: ja", en = "Booking: yes" }}]
{more}
[software]
platforms = ["web"]
type = "standalone/web"
categories = ["geographic-information-systems"]
languages = ["de", "en"]
localisation_ready = true
depends_on = ["PostgreSQL 14"]
"#
    )
}

fn export_context(used_by: &[String]) -> ExportContext<'_> {
    ExportContext {
        id: id(),
        ags: "03360".parse().ok(),
        name: "Landkreis Uelzen",
        contact: None,
        used_by,
    }
}

/// Exports an entry and asserts that the result has the keys that the standard requires.
#[track_caller]
fn export_checked(toml: &str, export_context: &ExportContext<'_>) -> String {
    let text = export(&entry(toml), export_context).unwrap();
    for key in REQUIRED_KEYS {
        assert!(
            text.lines().any(|line| line.starts_with(key)),
            "{key}\n{text}"
        );
    }
    text
}

proptest::proptest! {
    #![proptest_config(proptest::test_runner::Config::with_cases(32))]

    #[test]
    fn description_survives_export_and_import(
        lines in proptest::collection::vec("(- |15\\. |  |# |> )?[a-zü*_#:'&|>-]{1,9}( [a-z0-9*_#:]{0,4}[a-z]){1,30}\n?", 1..6),
    ) {
        let text = format!("{LONG}\n{}", lines.join("\n").trim_end());
        let draft = kuubu("").replacen(&format!("\"{LONG}\""), &format!("{text:?}"), 1);
        let imported = read(&export_checked(&draft, &export_context(&[])));
        proptest::prop_assert_eq!(imported["description"]["de"].as_str(), Some(text.as_str()));
    }
}

fn read(text: &str) -> toml::Table {
    let context = Context {
        ags: Some("03360".to_owned()),
        ..Context::default()
    };
    toml::from_str(
        &import(text.as_bytes(), &Origin::new("publiccode.yml"), &context)
            .unwrap()
            .draft,
    )
    .unwrap()
}

#[test]
fn exported_file_survives_round_trip() {
    let users = vec!["Landkreis Lüchow-Dannenberg".to_owned(), "no".to_owned()];
    let text = export_checked(&kuubu(""), &export_context(&users));
    assert!(
        text.contains("http://dcat-ap.de/def/politicalGeocoding/districtKey/03360"),
        "{text}"
    );
    assert!(text.contains("Lüchow-Dannenberg"), "{text}");
    let read = read(&text);
    let mut original: toml::Table = toml::from_str(&kuubu("")).unwrap();
    // Dependencies are not exported, because entries do not record which are open source.
    original["software"]
        .as_table_mut()
        .unwrap()
        .remove("depends_on");
    // The scopes are derived from the topics.
    original["software"].as_table_mut().unwrap().insert(
        "scopes".to_owned(),
        vec!["education", "finance-and-economic-development"].into(),
    );
    for key in [
        "title",
        "summary",
        "description",
        "topics",
        "state",
        "type",
        "licence",
        "copyright",
        "version",
        "released",
        "repository",
        "features",
        "software",
        "maintenance",
    ] {
        assert_eq!(read.get(key), original.get(key), "{key}\n{text}");
    }
    assert_eq!(read["links"].as_array().unwrap().len(), 2, "{read:?}");
}

#[test]
fn strings_that_look_like_numbers_stay_strings() {
    // Numeric-looking versions, a user called "no", colons and quotes must all round-trip
    // unchanged.
    let telephone = r#"email = "digital@uelzen.example", phone = "+495818200""#;
    let numbers = kuubu("")
        .replace("2.10", "1e3")
        .replace(r#"email = "digital@uelzen.example""#, telephone);
    let text = export_checked(
        &numbers,
        &export_context(&["no".to_owned(), "12:30".to_owned()]),
    );
    let imported = import(
        text.as_bytes(),
        &Origin::new("publiccode.yml"),
        &Context::default(),
    )
    .unwrap();
    assert!(
        imported.draft.contains("version = \"1e3\""),
        "{text}\n{}",
        imported.draft
    );
    assert!(imported.draft.contains("Buchung: ja"), "{text}");
}

#[test]
fn export_fails_if_required_fields_are_missing() {
    let without = |line: &str| {
        kuubu("")
            .lines()
            .filter(|other| !other.starts_with(line))
            .collect::<Vec<_>>()
            .join("\n")
    };
    let with_files = without("repository") + "\n";
    let with_files = with_files.replace(
        "[software]",
        "files = [{ path = \"kuubu.zip\", role = \"main\" }]\n[software]",
    );
    assert_eq!(
        export(&entry(&with_files), &export_context(&[])).unwrap_err(),
        ExportError::NoRepository
    );
    assert_eq!(
        export(&entry(&without("contact")), &export_context(&[])).unwrap_err(),
        ExportError::NoContact
    );
    let contract = kuubu("").replace("type = \"internal\"", "type = \"contract\"");
    assert_eq!(
        export(&entry(&contract), &export_context(&[])).unwrap_err(),
        ExportError::NoContractor
    );
    let named = kuubu("")
        .replace(
            "type = \"internal\"",
            "type = \"contract\", by = \"Softwarehaus Heide GmbH\"",
        )
        .replace("licence =", "maintained_until = 2027-12-31\nlicence =");
    assert!(export_checked(&named, &export_context(&[])).contains("Softwarehaus Heide GmbH"));

    let invalid_language = kuubu("").replace(
        r#"languages = ["de", "en"]"#,
        r#"languages = ["Deutsch und Englisch"]"#,
    );
    assert_eq!(
        export(&entry(&invalid_language), &export_context(&[])).unwrap_err(),
        ExportError::NoLanguage
    );
    for (line, error) in [
        ("description", ExportError::NoDescription),
        ("licence", ExportError::Missing("licence")),
        ("maintenance", ExportError::Missing("maintenance")),
        ("platforms", ExportError::Missing("software.platforms")),
    ] {
        let exported = export(&entry(&without(line)), &export_context(&[]));
        assert_eq!(exported, Err(error));
    }
}

#[test]
fn empty_feature_list_survives_round_trip() {
    let without: String = kuubu("")
        .lines()
        .filter(|line| !line.starts_with("features"))
        .map(|line| format!("{line}\n"))
        .collect();
    let text = export_checked(&without, &export_context(&[]));
    assert_eq!(
        read(&text).get("features"),
        None,
        "import must drop the filler feature\n{text}"
    );
}

#[test]
fn omits_unknown_categories_and_languages() {
    let free = kuubu("")
        .replace(
            r#"["geographic-information-systems"]"#,
            r#"["Geographic-Information-Systems", "Raumbuchung"]"#,
        )
        .replace(
            r#"languages = ["de", "en"]"#,
            r#"languages = ["de", "xx", "Leichte Sprache"]"#,
        );
    let read = read(&export_checked(&free, &export_context(&[])));
    assert_eq!(
        read["software"]["categories"].to_string(),
        r#"["geographic-information-systems"]"#
    );
    assert_eq!(read["software"]["languages"].to_string(), r#"["de"]"#);
}

#[test]
fn omits_unsupported_image_formats() {
    let images = ["logo.webp", "logo.svg", "menu.gif", "menu.png"];
    let file = |path: &&str| {
        format!(
            "{{ path = \"{path}\", role = \"{}\" }}",
            if path.starts_with("logo") {
                "logo"
            } else {
                "screenshot"
            }
        )
    };
    let files: Vec<String> = images.iter().map(file).collect();
    let text = export_checked(
        &kuubu(&format!("files = [{}]", files.join(", "))),
        &export_context(&[]),
    );
    assert_eq!(
        images.map(|image| text.contains(image)),
        [false, true, false, true],
        "{text}"
    );
}
