use std::fs;

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::i18n::Language;

use super::reader::PROBLEMS_MAX;
use super::yaml::BYTES_MAX;
use super::*;

const COMPLETE: &str = include_str!("complete.yml");

fn try_read(yaml: impl AsRef<[u8]>) -> Result<Publiccode, Failure> {
    Publiccode::read("publiccode.yml", yaml.as_ref(), Path::new("/nonexistent"))
}

fn read(yaml: &str) -> Publiccode {
    try_read(yaml).unwrap()
}

/// Returns the line, key and slug of each problem.
fn problems(read: &Publiccode) -> Vec<String> {
    let mut lines = Vec::new();
    for problem in &read.problems {
        assert_ne!(
            Language::German.say(&problem.message),
            Language::English.say(&problem.message),
            "is translated"
        );
        let key = problem.key.as_ref().unwrap();
        lines.push(format!("{} {key} {}", problem.line.unwrap(), problem.slug));
    }
    lines
}

#[test]
fn reads_a_complete_file() {
    let expected = r#"
        kind = "asset"
        type = "software"
        title.de = "Digitale Deichschau"
        summary = { de = "Erfasst Schäden an Deichen.", en = "Records damage to dykes." }
        description.de = "Mit Foto und Standort.\n\nAuch ohne Netz."
        features = [{ de = "Karte" }]
        keywords = ["Küstenschutz", "Schadensmelder"]
        repository = "https://git.example/uelzen/deichschau.git"
        version = "1.10"
        released = "2025-03-01"
        state = "operation"
        licence = "EUPL-1.2"
        maintenance = { type = "contract", by = "Marsch GmbH" }
        maintained_until = "2030-12-31"
        links = [
            { rel = "homepage", url = "https://deich.example/" },
            { rel = "roadmap", url = "https://deich.example/plan" },
            { rel = "documentation", url = "https://deich.example/hilfe" },
            { rel = "api", url = "https://deich.example/api" },
            { rel = "video", url = "https://deich.example/film" },
        ]
        requirements.de = "PHP ≥ 8.10, Redis (optional), Kamera"
    "#;
    let read = read(COMPLETE);
    assert_eq!(read.problems, []);
    assert_eq!(read.fields, expected.parse().unwrap());
    assert_eq!(read.fields, read.draft().text.parse().unwrap());
    assert_eq!(read.draft().slug.as_deref(), Some("deichschau"));
}

#[test]
fn reads_the_file_of_this_project() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let bytes = include_bytes!("../../../../publiccode.yml");
    let read = Publiccode::read("publiccode.yml", bytes, &root).unwrap();
    assert_eq!(read.problems, []);
    assert_eq!(read.draft().slug.as_deref(), Some("kreisnetz"));
    assert_eq!(read.fields["licence"].as_str(), Some("EUPL-1.2"));
    assert_eq!(read.fields["files"].as_array().unwrap().len(), 2);
}

#[test]
fn numbers_stay_as_written() {
    for version in ["1.10", "2.0", "007", "0x10", "123e456", "12"] {
        for yaml in [
            format!("softwareVersion: {version}"),
            format!("\u{feff}name: Räume\r\nsoftwareVersion: {version} # neu\r\n"),
            format!("latest: &latest {version}\nsoftwareVersion: *latest"),
        ] {
            assert_eq!(read(&yaml).fields["version"], version.into(), "{yaml}");
        }
    }
}

#[test]
fn prefers_plain_german_to_a_regional_one() {
    let read = read("description: {de-CH: {shortDescription: Velo}, de: {shortDescription: Rad}}");
    assert_eq!(read.fields["summary"]["de"], "Rad".into());
}

#[test]
fn names_and_skips_an_unreadable_value() {
    for (line, expected) in [
        (
            "softwareVersion: [1, 2]",
            "softwareVersion publiccode_value",
        ),
        (
            "softwareVersion: {{ tag }}",
            "softwareVersion publiccode_value",
        ),
        ("legal: MIT", "legal publiccode_value"),
        (
            "developmentStatus: soon",
            "developmentStatus publiccode_value",
        ),
        (
            "dependsOn: {open: [{version: 1}]}",
            "dependsOn.open publiccode_value",
        ),
        ("releaseDate: gestern", "releaseDate bad_date"),
        ("legal: {license: siehe Vertrag}", "legal.license bad_spdx"),
        ("roadmap: PLAN.md", "roadmap bad_url"),
        ("url: https://erika:geheim@git.example/a", "url bad_url"),
        (
            "description: {it: {shortDescription: Argini}}",
            "description publiccode_language",
        ),
        (
            "description: {de: {longDescription: <script>}}",
            "description.de.longDescription text_html",
        ),
    ] {
        let found = read(&format!("name: Deichschau\n{line}\napplicationSuite: web"));
        assert_eq!(problems(&found)[0], format!("2 {expected}"));
        assert_eq!(
            found.fields,
            read("name: Deichschau\napplicationSuite: web").fields
        );
        assert!(!format!("{found:?}").contains("geheim"));
    }
}

#[test]
fn names_and_skips_a_repeated_key() {
    let found = read("name: Erster\nname: Zweiter\nlegal:\n  license: MIT\n  license: EUPL-1.2");
    let first = read("name: Erster\nlegal: {license: MIT}");
    assert_eq!(found.fields, first.fields);
    assert_eq!(
        problems(&found),
        [
            "2 name publiccode_repeated",
            "5 license publiccode_repeated"
        ]
    );
}

#[test]
fn names_a_repeated_key_with_an_empty_value() {
    for empty in ["", "~", "''"] {
        let found = read(&format!(
            "name: Erster\nname: {empty}\napplicationSuite: web"
        ));
        assert_eq!(problems(&found), ["2 name publiccode_repeated"], "{empty}");
    }
}

#[test]
fn ignores_empty_values() {
    let found = read("name: Erster\nurl: ''\nlegal:\napplicationSuite: [~]");
    assert_eq!(found.fields, read("name: Erster").fields);
    assert_eq!(found.problems, []);
}

#[test]
fn shortens_lists_but_never_a_title() {
    let name = "x".repeat(101);
    let read = read(&format!(
        "name: {name}\napplicationSuite: [a, b, c, d, e, f, g, h, i, j, k, l, m]"
    ));
    assert_eq!(
        problems(&read),
        [
            "1 name text_too_long",
            "1 name field_left_out",
            "2 applicationSuite publiccode_surplus"
        ]
    );
    assert!(!read.fields.contains_key("title"));
    assert_eq!(read.fields["keywords"].as_array().unwrap().len(), 12);
}

#[test]
fn names_an_unreadable_file() {
    for (bytes, reason) in [
        (&b"name: a\n url: b"[..], "line 2"),
        (b"", "not a publiccode.yml"),
        (b"- name", "not a publiccode.yml"),
        (b"name: \xfc", "UTF-8"),
    ] {
        let message = Language::English.say(try_read(bytes).unwrap_err().message());
        assert!(
            message.starts_with("publiccode.yml") && message.contains(reason),
            "{message}"
        );
    }
}

#[test]
fn limits_size_depth_and_aliases() {
    let large = format!("name: a\n#{}", "x".repeat(BYTES_MAX));
    assert_eq!(try_read(large).unwrap_err().code(), ErrorCode::TooLarge);

    let nested = |depth| format!("a: {}{}", "[".repeat(depth), "]".repeat(depth));
    let repeated = |value: &str, count| format!("a: &a {value}\nb: [{}]", "*a, ".repeat(count));
    let long_text = "x".repeat(20_000);
    let long_list = format!("[{}]", "x, ".repeat(1000));
    for (within, beyond) in [
        (nested(15), nested(16)),
        (repeated("x", 50), repeated("x", 101)),
        (repeated(&long_text, 2), repeated(&long_text, 10)),
        (repeated(&long_list, 2), repeated(&long_list, 10)),
        ("a: &a [b]".into(), "a: &a [*a]".into()),
    ] {
        read(&within);
        assert_eq!(
            try_read(beyond).unwrap_err().code(),
            ErrorCode::ImportInvalid
        );
    }
}

#[test]
fn empty_section_does_not_hide_a_regional_one() {
    for empty in ["{}", ""] {
        let read = read(&format!(
            "description:\n  de: {empty}\n  de-DE: {{shortDescription: Erfasst Schäden.}}"
        ));
        assert_eq!(
            read.fields["summary"]["de"].as_str(),
            Some("Erfasst Schäden.")
        );
    }
}

#[test]
fn limits_the_number_of_problems() {
    let read = read(&format!(
        "applicationSuite: [{}]",
        "{}, ".repeat(2 * PROBLEMS_MAX)
    ));
    assert_eq!(read.problems.len(), PROBLEMS_MAX);
}

#[test]
fn imports_no_contacts() {
    let read = read("maintenance: {contacts: [{name: Okka Muster, email: muster@kreis.example}]}");
    assert!(!format!("{read:?}").contains("uster"), "{read:?}");
    assert_eq!(
        problems(&read),
        ["1 maintenance.contacts publiccode_contacts"]
    );
}

#[test]
fn notices_contacts_of_any_kind() {
    for yaml in [
        "maintenance: {contacts: [{name: Erika Muster}]}",
        "maintenance: {contacts: [{name: Team Digitales}]}",
        "maintenance: {contractors: [{email: info@marsch.example}]}",
        "# erika.muster@kreis.example\nbroken: [",
    ] {
        assert!(has_contacts(yaml.as_bytes()), "{yaml}");
    }
    assert!(!has_contacts(b"maintenance: {contacts: []}"));
    assert!(!has_contacts(COMPLETE.as_bytes()));
}

#[test]
fn takes_only_visible_pictures_from_the_folder() {
    let outside = tempfile::tempdir().unwrap();
    let folder = outside.path().join("checkout");
    fs::create_dir(&folder).unwrap();
    for name in ["logo.png", ".hidden.png", "../outside.png"] {
        fs::write(folder.join(name), include_bytes!("../tests/cases/gps.png")).unwrap();
    }
    fs::write(folder.join("secret.png"), "password").unwrap();
    std::os::unix::fs::symlink("../outside.png", folder.join("link.png")).unwrap();

    let yaml = "logo: ./logo.png\ndescription: {de: {screenshots: [logo.png, .hidden.png, \
        ../outside.png, secret.png, link.png, missing.png, 'https://deich.example/a.png']}}";
    let read = Publiccode::read("publiccode.yml", yaml.as_bytes(), &folder).unwrap();
    let logo = toml! { path = "logo.png" role = "logo" };
    assert_eq!(read.fields["files"], vec![logo].into());
    assert_eq!(
        problems(&read),
        ["2 description.de.screenshots publiccode_picture"; 6]
    );
}
