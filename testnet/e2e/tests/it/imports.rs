//! A `publiccode.yml` becomes an entry.

use std::fs;

use crate::town::Town;

const COMPLETE: &str = include_str!("../../../../node/authoring/src/publiccode/complete.yml");

#[test]
fn publiccode_is_published_without_its_bad_value() {
    let town = Town::started(2);
    let uelzen = &town.nodes[0];
    let file = town.folder().join("publiccode.yml");
    fs::write(&file, COMPLETE.replace("stable", "bald")).unwrap();
    let file = file.to_str().unwrap();

    let drafted = uelzen.run(&["new", file]).ok();
    assert!(drafted.stdout.contains("version = \"1.10\""), "{drafted:?}");
    assert!(drafted.stderr.contains("developmentStatus"), "{drafted:?}");

    let published = uelzen.run(&["publish", file, "--yes"]).ok();
    assert!(
        published.stdout.contains("developmentStatus"),
        "{published:?}"
    );
    town.nodes[1].wait_hits("Schadensmelder", &["uelzen/deichschau"]);
}

#[test]
fn second_import_keeps_the_authors_requirements() {
    let town = Town::started(1);
    let uelzen = &town.nodes[0];
    let file = town.folder().join("publiccode.yml");
    fs::write(&file, COMPLETE).unwrap();
    let import = ["publish", file.to_str().unwrap(), "--yes"];
    uelzen.run(&import).ok();

    let edited = uelzen
        .text_of("deichschau")
        .replace("Kamera", "Gummistiefel");
    uelzen.write_draft("deichschau", &edited);
    uelzen.publish();
    fs::write(&file, COMPLETE.replace("1.10", "1.11")).unwrap();
    uelzen.run(&import).ok();

    let text = uelzen.text_of("deichschau");
    assert!(
        text.contains("1.11") && text.contains("Gummistiefel"),
        "{text}"
    );
}

#[test]
fn folder_is_published_despite_unfit_values_in_its_publiccode() {
    let town = Town::founded(1);
    let folder = town.folder().join("deichschau");
    fs::create_dir(&folder).unwrap();
    let path = folder.to_str().unwrap();

    for (yaml, problem) in [
        ("releaseDate: gestern", "bad_date"),
        (
            "maintenance: {contacts: [{name: Erika Muster}]}",
            "files_contacts",
        ),
    ] {
        fs::write(folder.join("publiccode.yml"), yaml).unwrap();
        let words = [
            "publish",
            path,
            "--title",
            "Deichschau",
            "--task",
            "rufbus",
            "--summary",
            "Deichschau",
            "--licence",
            "MIT",
            "--yes",
            "--json",
        ];
        let published = town.nodes[0].run(&words).ok();
        assert!(published.stdout.contains(problem), "{published:?}");
    }
}

#[test]
fn missing_licence_is_reported_with_the_repeated_key_that_hides_it() {
    let town = Town::founded(1);
    let folder = town.folder().join("deichschau");
    fs::create_dir(&folder).unwrap();
    let yaml = "legal: {repoOwner: Landkreis Uelzen}\nlegal: {license: MIT}";
    fs::write(folder.join("publiccode.yml"), yaml).unwrap();

    let refused = town.nodes[0].run(&["publish", folder.to_str().unwrap(), "--yes", "--json"]);
    for problem in ["licence_unstated", "publiccode_repeated"] {
        assert!(refused.stdout.contains(problem), "{refused:?}");
    }
}
