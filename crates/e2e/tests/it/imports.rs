//! Real publiccode.yml files are imported as drafts, completed, published and found on another
//! node.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::prerequisites::publiccode_files;
use crate::town::{Node, Town, wait_for};

/// Fills in the fields that are missing from an imported draft.
fn complete_draft(node: &Node, draft: &Path) {
    let text = fs::read_to_string(draft).unwrap();
    let mut table: toml_edit::DocumentMut = text.parse().unwrap();
    let file = draft.to_str().unwrap();
    for _ in 0..6 {
        let checked = node.run(&["publish", file, "--dry-run", "--json"]);
        if checked.code == 0 {
            return;
        }
        let document = checked.json();
        let problems = document["error"]["problems"]
            .as_array()
            .cloned()
            .unwrap_or_default();
        let errors: Vec<&Value> = problems
            .iter()
            .filter(|problem| problem["level"] == "error")
            .collect();
        for problem in &errors {
            fill_field(&mut table, problem["key"].as_str().unwrap_or_default());
        }
        fs::write(draft, table.to_string()).unwrap();
    }
    panic!(
        "{file} stays invalid: {:?}",
        node.run(&["publish", file, "--dry-run"])
    );
}

fn fill_field(table: &mut toml_edit::DocumentMut, key: &str) {
    use toml_edit::{Array, InlineTable, value};
    let long = "Diese Beschreibung hat der Kreis ergänzt, weil die Datei keine deutsche hat. Sie sagt in eigenen Worten, was die Software tut, für wen sie gedacht ist und was ein Kreis mitbringen muss.";
    let top = key.split(['.', '[', ' ']).next().unwrap_or(key);
    let language_map = |table: &mut toml_edit::DocumentMut, text: &str| {
        let mut map = InlineTable::new();
        if let Some(old) = table
            .get(top)
            .and_then(|item| item.as_inline_table().cloned())
        {
            map = old;
        }
        map.insert("de", text.into());
        table[top] = value(map);
    };

    match top {
        "title" => language_map(table, "Fachverfahren"),
        "summary" => language_map(table, "Software, die ein Kreis nachnutzen kann."),
        "description" => language_map(table, long),
        "features" => {
            for feature in table[top].as_array_mut().unwrap().iter_mut() {
                let words = feature.as_inline_table_mut().unwrap();
                let text = words.iter().next().unwrap().1.clone();
                words.get_or_insert("de", text);
            }
        }
        "topics" => table["topics"] = value(Array::from_iter(["administration"])),
        "privacy" => table["privacy"] = value("unknown"),
        "operating_models" => table["operating_models"] = value(Array::from_iter(["self-hosted"])),
        "licence" => table["licence"] = value("EUPL-1.2"),
        "state" => table["state"] = value("development"),
        "version" => table["version"] = value("1.0"),
        "maintenance" => {
            let mut maintenance = table
                .get(top)
                .and_then(|item| item.as_inline_table().cloned())
                .unwrap_or_default();
            maintenance.get_or_insert("type", "none");
            if maintenance["type"].as_str() == Some("contract") {
                maintenance.insert(
                    "until",
                    "2027-12-31".parse::<toml_edit::Datetime>().unwrap().into(),
                );
            }
            table[top] = value(maintenance);
        }
        "software" => {
            let mut software = table
                .get("software")
                .and_then(|item| item.as_inline_table().cloned())
                .unwrap_or_default();
            for (name, default) in [("platforms", "web"), ("languages", "de")] {
                if software
                    .get(name)
                    .is_none_or(|item| item.as_array().is_none_or(Array::is_empty))
                {
                    software.insert(name, Array::from_iter([default]).into());
                }
            }
            software.get_or_insert("type", "standalone/web");
            software.get_or_insert("localisation_ready", false);
            table["software"] = value(software);
        }
        other => {
            table.remove(other);
        }
    }
}

#[test]
#[ignore = "needs test data"]
fn imports_real_publiccode_files() {
    let folder = publiccode_files();
    let town = Town::started(2);
    for node in &town.nodes {
        node.wait_peers(1);
    }
    let [uelzen, luechow] = &town.nodes[..] else {
        unreachable!()
    };
    let mut files: Vec<PathBuf> = fs::read_dir(&folder)
        .unwrap()
        .map(|file| file.unwrap().path())
        .filter(|path| path.extension().is_some_and(|end| end == "yml"))
        .collect();
    files.sort();
    assert_eq!(files.len(), 29);
    let mut drafts = Vec::new();
    let mut refused = Vec::new();
    for file in &files {
        let ran = uelzen.run(&["new", file.to_str().unwrap(), "--json"]);
        match ran.code {
            0 | 3 => {
                let answer = ran.json();
                let slug = answer["data"]["slug"]
                    .as_str()
                    .unwrap_or_else(|| panic!("{answer}"))
                    .to_owned();
                uelzen.write_draft(&slug, answer["data"]["text"].as_str().unwrap());
                // Two files describe the same software.
                drafts.retain(|draft| *draft != slug);
                drafts.push(slug);
            }
            7 => {
                let document = ran.fails(7, "import_invalid");
                assert!(
                    document.to_string().contains("line"),
                    "line and column: {document}"
                );
                refused.push(file.file_name().unwrap().to_owned());
            }
            _ => panic!("{}: {ran:?}", file.display()),
        }
    }
    assert_eq!((drafts.len(), refused.len()), (26, 2), "{refused:?}");
    for slug in &drafts {
        complete_draft(
            uelzen,
            &uelzen.home.join("drafts").join(format!("{slug}.toml")),
        );
    }
    let published = uelzen.publish_with(&["--yes", "--no-input", "--json"]);
    assert!(matches!(published.code, 0 | 3), "{published:?}");
    for slug in &drafts {
        let reference = format!("uelzen/{slug}");
        wait_for(&reference, || {
            luechow.run(&["show", &reference, "--json"]).code == 0
        });
        let shown = luechow.run(&["show", &reference, "--json"]).ok().json();
        let title = shown["data"]["title"].as_str().unwrap().to_owned();
        // The search index may lag behind `show`.
        wait_for(&title, || {
            let found = luechow
                .run(&["search", &title, "--limit", "50", "--json"])
                .ok()
                .json();
            found["data"]["items"]
                .as_array()
                .unwrap()
                .iter()
                .any(|item| item["ref"] == reference.as_str())
        });
        assert!(
            !shown["data"]["body"].to_string().contains('@'),
            "personal email address leaked: {shown}"
        );
    }
}

const KUUBU: &str = "publiccodeYmlVersion: '0.4'
name: KUUBU
url: https://git.example/uelzen/kuubu.git
softwareVersion: '2.4'
platforms: [web]
developmentStatus: stable
softwareType: standalone/web
intendedAudience: {scope: [tourism]}
description:
  de:
    shortDescription: Räume und Plätze finden und buchen.
    longDescription: KUUBU zeigt freie Räume und Plätze im Landkreis auf einer Karte und lässt sie buchen, von Arbeitsplätzen über Säle bis zu Grillplätzen, mit Zeiten und Preisen.
    features: [Karte]
legal: {license: EUPL-1.2}
maintenance: {type: internal, contacts: [{name: Stabsstelle Digitalisierung, email: digital@uelzen.example}]}
localisation: {localisationReady: true, availableLanguages: [de]}
";

#[test]
fn imported_software_can_be_exported() {
    let mut town = Town::started(1);
    let uelzen = &town.nodes[0];
    let file = town.folder().join("publiccode.yml");
    fs::write(&file, KUUBU).unwrap();
    uelzen
        .run(&["publish", file.to_str().unwrap(), "--yes"])
        .ok();
    let export = ["export", "publiccode", "uelzen/kuubu"];
    let exported = uelzen.run(&export).ok().stdout;
    assert!(
        exported.contains("publiccodeYmlVersion: \"0.5\"")
            && exported.contains("softwareVersion: \"2.4\""),
        "{exported}"
    );
    let by_socket = crate::interop::curl(uelzen, "/v1/entries/uelzen/kuubu/publiccode");
    assert_eq!(by_socket, exported.as_bytes());

    assert_eq!(town.nodes[0].stop(), 0);
    let stopped = town.nodes[0].run(&export).ok().stdout;
    assert_eq!(stopped, exported, "export works while the node is stopped");
}
