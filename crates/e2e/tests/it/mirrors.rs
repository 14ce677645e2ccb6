//! Mirroring a directory of publiccode.yml files, between real nodes.

use std::fs;
use std::path::PathBuf;

use serde_json::Value;

use crate::prerequisites::publiccode_files;
use crate::town::{Node, Town, wait_for, wait_until};

const MIRROR: &str = "uelzen/rufbus";

/// Draft of a mirrored piece of software, as written by its original publisher.
const ORIGINAL: &str = r#"
kind = "asset"
title = "Rufbus"
summary = "Fahrten auf Abruf buchen und planen."
description = """
Fahrgäste buchen ihre Fahrt am Telefon oder im Netz, und die Leitstelle legt die Wünsche zu Touren
zusammen. Die Fahrer sehen den nächsten Halt auf einem Tablet im Fahrzeug."""
tasks = ["rufbus"]
type = "software"
state = "planned"
licence = "EUPL-1.2"
repository = "https://code.example/heide/rufbus.git"
privacy = "personal"
maintenance = { type = "internal" }
software = { platforms = ["web"], type = "standalone/web", languages = ["de"], localisation_ready = false }
"#;

/// A folder of files to mirror.
struct Directory(PathBuf);

impl Directory {
    fn with(town: &Town, names: &[&str]) -> Self {
        let directory = Self(town.folder().join("directory"));
        fs::create_dir(&directory.0).unwrap();
        for name in names {
            directory.put(name, "");
        }
        directory
    }

    fn file(&self, name: &str) -> PathBuf {
        self.0.join(format!("{name}.yml"))
    }

    /// Writes a minimal Italian publiccode.yml, followed by the lines in `more`.
    fn put(&self, name: &str, more: &str) {
        let text = format!(
            "name: {name}\nurl: https://code.example/heide/{name}\ndescription:\n  it:\n    shortDescription: Prenotazioni\n{more}\n"
        );
        fs::write(self.file(name), text).unwrap();
    }

    fn report(&self, node: &Node, more: &[&str]) -> String {
        node.run(
            &[
                &["publish", self.0.to_str().unwrap(), "--yes", "--source"],
                more,
            ]
            .concat(),
        )
        .ok()
        .stdout
    }

    fn import(&self, node: &Node) -> Value {
        serde_json::from_str::<Value>(&self.report(node, &["openCode", "--json"])).unwrap()["data"]
            .take()
    }
}

/// Returns the changes to mirrors, and the reasons for the files that were left out.
fn outcomes(report: &Value) -> Vec<String> {
    let changes = report["changes"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|change| change["kind"] == "asset");
    let problems = report["problems"]
        .as_array()
        .unwrap()
        .iter()
        .filter_map(|problem| problem["slug"].as_str());
    let changes = changes.map(|change| {
        format!("{} {}", change["op"], change["ref"])
            .replace('"', "")
            .replace("uelzen/", "")
    });
    changes
        .chain(problems.filter_map(|slug| Some(slug.strip_prefix("mirror_")?.to_owned())))
        .collect()
}

fn wait_assets(node: &Node, count: usize) {
    let total = || {
        node.run(&["search", "--kind", "asset", "--json"])
            .ok()
            .json()["data"]["total"]
            .as_u64()
    };
    wait_until("all mirrored entries", total, |total| {
        *total == Some(count as u64)
    });
}

#[test]
fn mirror_is_marked_and_keeps_its_users() {
    let mut town = Town::started(3);
    let directory = Directory::with(&town, &["Rufbus", "Kitaplatz"]);
    let [uelzen, maker, reader] = &mut town.nodes[..] else {
        panic!("three nodes")
    };
    directory.import(uelzen);
    reader.wait_hits("Rufbus", &[MIRROR]);
    let shown = reader.run(&["show", MIRROR, "--json"]).ok().json();
    assert_eq!(shown["data"]["mirror"]["source"], "openCode");
    assert_eq!(shown["data"]["contact"], Value::Null);
    for (command, mark) in [
        (&["show", MIRROR][..], "unverified. Source: openCode"),
        (&["search", "Rufbus"], "mirrored"),
        (&["search", "Rufbus", "--json"], "openCode"),
        (&["compare", MIRROR, "uelzen/kitaplatz"], "openCode"),
        (
            &["export", "publiccode", MIRROR],
            "code.example/heide/Rufbus",
        ),
    ] {
        let ran = reader.run(command);
        assert!(
            ran.stdout.contains(mark) || ran.stderr.contains(mark),
            "{command:?}: {ran:?}"
        );
    }

    let exported = reader
        .run(&["export", "dcat", "--publisher", "uelzen"])
        .ok();
    assert!(!exported.stdout.contains("Rufbus"), "{exported:?}");

    let accessible = reader.run_with(&["search", "Rufbus"], &[("ACCESSIBLE", "1")]);
    assert!(
        accessible.stdout.contains("copied from openCode"),
        "{accessible:?}"
    );

    let operated = ["--stage", "operation", "--operating-model", "self-hosted"];
    let adopt = ["adopt", MIRROR, "--cost-year", "4800", "--yes"];
    reader.run(&[&adopt[..], &operated].concat()).ok();
    let original = format!("{}/bus", maker.slug);
    maker.write_draft("bus", ORIGINAL);
    maker.publish();
    wait_for("the mirror beside the maker", || {
        reader.search("Rufbus").len() == 2
    });
    let shown = reader.run(&["show", &original, "--json"]).ok().json();
    assert_eq!(shown["data"]["adopters_list"], serde_json::json!([]));
    wait_for("the price", || {
        reader
            .run(&["search", "Rufbus", "--json"])
            .ok()
            .stdout
            .contains("480000")
    });
}

#[test]
fn programs_in_one_repository_are_separate_mirrors() {
    let town = Town::started(1);
    let directory = Directory::with(&town, &["Rufbus"]);
    let text = fs::read_to_string(directory.file("Rufbus")).unwrap();
    let text = text.replace("name: Rufbus", "name: Baumliste");
    fs::write(directory.file("Baumliste"), text).unwrap();
    directory.import(&town.nodes[0]);
    wait_assets(&town.nodes[0], 2);
}

#[test]
fn reimport_follows_the_source() {
    let town = Town::started(2);
    let (uelzen, reader) = (&town.nodes[0], &town.nodes[1]);
    let directory = Directory::with(&town, &["Kitaplatz", "Abfall", "Bauhof"]);
    directory.put(
        "Rufbus",
        "softwareVersion: '1'\ndevelopmentStatus: obsolete",
    );
    directory.import(uelzen);
    wait_assets(reader, 4);

    directory.put("Rufbus", "softwareVersion: '2'\ndevelopmentStatus: stable");
    directory.put("Wahlhelfer", "");
    directory.put("Abfall", "broken: [");
    fs::rename(directory.file("Abfall"), directory.file("moved")).unwrap();

    fs::remove_file(directory.file("Kitaplatz")).unwrap();
    fs::write(
        directory.file("Bauhof"),
        "url: https://code.example/heide/Bauhof",
    )
    .unwrap();
    assert_eq!(
        outcomes(&directory.import(uelzen)),
        [
            "change rufbus",
            "add wahlhelfer",
            "change kitaplatz",
            "incomplete",
            "unreadable"
        ]
    );
    reader.wait_hits("Kitaplatz", &[]);
    assert_eq!(
        reader.run(&["show", MIRROR, "--json"]).json()["data"]["version"],
        "2"
    );

    directory.put("Kitaplatz", "");
    directory.import(uelzen);
    reader.wait_hits("Kitaplatz", &["uelzen/kitaplatz"]);
}

#[test]
fn mirror_does_not_replace_other_entries() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    let directory = Directory::with(&town, &["node", "vouch-03354"]);
    directory.put("Rufbus", "    longDescription: Scrivere a erika.mustermann@kreis.example\nreleaseDate: 2098-01-01\ndevelopmentStatus: soon");
    fs::copy(directory.file("node"), directory.file("same")).unwrap();
    uelzen.write_draft("rufbus", ORIGINAL);
    uelzen.publish();
    assert_eq!(
        outcomes(&directory.import(uelzen)),
        [
            "add eintrag-node",
            "add rufbus-heide",
            "add eintrag-vouch-03354",
            "duplicate"
        ]
    );
    let mirrored = uelzen.text_of("rufbus-heide");
    for absent in ["mustermann", "2098", "state"] {
        assert!(!mirrored.contains(absent), "{mirrored}");
    }
    assert!(!uelzen.text_of("rufbus").contains("openCode"));

    fs::remove_file(directory.file("Rufbus")).unwrap();
    assert!(
        directory
            .report(uelzen, &["Italia"])
            .contains("already mirrored from openCode")
    );
    assert_eq!(uelzen.text_of("rufbus-heide"), mirrored);
}

#[test]
fn unchanged_imports_are_refreshed_every_three_months() {
    let mut town = Town::founded(1);
    let directory = Directory::with(&town, &["Rufbus"]);
    let [first, second, third] = [0, 30, 100].map(|days| {
        town.advance_days(days);
        directory.import(&town.nodes[0]);
        town.nodes[0].text_of("rufbus")
    });
    assert_eq!(first, second);
    assert_ne!(second, third);
}

/// Mirrors an archive with many entries. The environment variable `TEST_MIRRORED` overrides their
/// number.
#[test]
fn large_archive_can_be_mirrored() {
    let count = std::env::var("TEST_MIRRORED").map_or(120, |count| count.parse().unwrap());
    let town = Town::started(2);
    let directory = Directory::with(&town, &[]);
    let long = format!(
        "    longDescription: {}",
        "Gestione delle pratiche. ".repeat(380)
    );
    for number in 0..count {
        directory.put(&format!("Programma{number}"), &long);
    }
    let archive = Directory(town.folder().join("directory.tgz"));
    let mut tar = std::process::Command::new("tar");
    assert!(
        tar.arg("czf")
            .arg(&archive.0)
            .arg("-C")
            .arg(&directory.0)
            .arg(".")
            .status()
            .unwrap()
            .success()
    );
    archive.import(&town.nodes[0]);
    wait_assets(&town.nodes[1], count);
}

#[test]
#[ignore = "needs test data"]
fn real_publiccode_files_can_be_mirrored_unchanged() {
    let folder = publiccode_files();
    let town = Town::started(2);
    let report = Directory(folder).import(&town.nodes[0]);
    assert_eq!(
        outcomes(&report)[26..],
        ["unreadable", "unreadable", "duplicate"]
    );
    wait_assets(&town.nodes[1], 26);
}

#[test]
fn entire_mirror_can_be_withdrawn_with_one_command() {
    let town = Town::started(2);
    let (uelzen, reader) = (&town.nodes[0], &town.nodes[1]);
    let directory = Directory::with(&town, &["Rufbus", "Abfall", "Bauhof"]);
    directory.import(uelzen);
    directory.put("Kitaplatz", "");
    directory.report(uelzen, &["Italia"]);
    uelzen.publish();
    wait_assets(reader, 4);
    let withdraw = |words: &[&str]| {
        uelzen.run(
            &[
                &["withdraw", "--reason", "replaced", "--yes", "--json"],
                words,
            ]
            .concat(),
        )
    };
    withdraw(&["bauhof"]).ok();

    withdraw(&["--source", "opencode"]).ok();
    wait_assets(reader, 1);

    withdraw(&["--source", "opencode"]).fails(4, "not_found");
}

#[test]
fn erased_entry_is_not_imported_again() {
    let town = Town::started(1);
    let uelzen = &town.nodes[0];
    let directory = Directory::with(&town, &["Rufbus", "Bauhof"]);
    directory.import(uelzen);
    uelzen.withdraw("bauhof", "personal-data");
    assert_eq!(outcomes(&directory.import(uelzen)), ["withdrawn"]);
}

#[test]
fn import_does_not_replace_original_with_fork() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    let directory = Directory::with(&town, &["Abfall"]);
    let write = |file, version, year| {
        let text = fs::read_to_string(directory.file("Abfall")).unwrap();
        let text = text.replace("Abfall", "Rufbus");
        let release = format!("softwareVersion: {version}\nreleaseDate: {year}-01-01");
        fs::write(directory.file(file), text + &release).unwrap();
    };
    let is_mirrored = |version| {
        directory.import(uelzen);
        uelzen.text_of("rufbus").contains(version)
    };
    write("2", "original", 2020);
    write("1", "fork", 2024);
    assert_eq!(
        outcomes(&directory.import(uelzen)),
        ["add abfall", "ambiguous", "ambiguous"]
    );

    fs::remove_file(directory.file("1")).unwrap();
    directory.import(uelzen);
    write("1", "fork", 2024);
    write("2", "second", 2021);
    assert!(
        is_mirrored("original"),
        "an ambiguous directory changes nothing"
    );
    write("heide__rufbus", "third", 2022);
    assert!(is_mirrored("third"), "the path names the repository");
}

#[test]
fn software_with_a_short_name_can_be_mirrored() {
    let town = Town::founded(1);
    let report = Directory::with(&town, &["IO", "R"]).import(&town.nodes[0]);
    assert_eq!(outcomes(&report), ["add io", "add r"]);
}
