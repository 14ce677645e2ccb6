//! Sharing a document with one command, for the first and the second time.

mod content;

use std::fs;
use std::io::Write;
use std::path::Path;

use serde_json::{Value, json};

use crate::software::{assert_refused, assert_says};
use crate::town::{Node, Town};

/// Accepts four suggestions, chooses the first licence, gives no date, and signs.
const ACCEPT: &str = "\n\n\n\n1\n\ny\n";

fn write(town: &Town, name: &str, content: impl AsRef<[u8]>) -> String {
    let path = town.folder().join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, content).unwrap();
    path.display().to_string()
}

fn show(node: &Node, slug: &str) -> Value {
    node.data(&format!("show {slug}"))
}

fn file_names(shown: &Value) -> Vec<&str> {
    let files = shown["body"]["files"].as_array().unwrap().iter();
    files.map(|file| file["path"].as_str().unwrap()).collect()
}

/// Downloads an entry, and returns one of its files.
fn content(node: &Node, reference: &str, path: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let target = folder.path().join("files");
    node.run(&["download", reference, "--to", target.to_str().unwrap()])
        .ok();
    fs::read_to_string(target.join(path)).unwrap()
}

fn own_assets(node: &Node) -> usize {
    let entries = node.status()["catalog"]["entries"].as_u64().unwrap();
    // The profile is no asset.
    usize::try_from(entries).unwrap() - 1
}

#[test]
fn suggestions_follow_the_file_name() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let path = write(&town, "mustervertrag_Rufbus.md", "Erste Fassung");

    let asked = node.converse(&["publish", &path], ACCEPT).ok().stderr;
    for text in [
        "[Mustervertrag Rufbus]",
        "1  model contract",
        "1  On-demand",
    ] {
        assert!(asked.contains(text), "{text}: {asked}");
    }

    let shown = show(node, "mustervertrag-rufbus");
    assert_eq!(shown["body"]["type"], "contract");
    assert_eq!(shown["tasks"], json!(["rufbus"]));
    assert_eq!(shown["licence"], "CC-BY-4.0");
}

#[test]
fn script_signs_no_guessed_task() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let path = write(&town, "rufbus.md", "Text");
    node.run(&["publish", &path, "--licence", "none", "--yes"])
        .ok();
    assert_eq!(show(node, "rufbus")["tasks"], json!(["sonstiges"]));
}

#[test]
fn answers_are_numbers_or_words() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let path = write(&town, "scan.md", "Text");

    let answers = "Unser Plan\n\n99\n2\nQuxolibrax\nEhrenamt\n1\n4\n\ny\n";
    let asked = node.converse(&["publish", &path], answers).ok().stderr;
    assert!(asked.contains("no task fits"), "{asked}");

    let shown = show(node, "unser-plan");
    assert_eq!(shown["body"]["type"], "strategy");
    assert_eq!(shown["tasks"], json!(["ehrenamt"]));
    assert_eq!(shown["licence"], Value::Null);
}

#[test]
fn second_version_replaces_the_first_and_keeps_the_answers() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let path = write(&town, "konzept.md", "Erste Fassung");
    let answers = "Rufbus im Kreis\n\n2\n\n3\n\ny\n";
    node.converse(&["publish", &path], answers).ok();

    let unchanged = node.run(&["publish", &path, "--yes", "--json"]).ok().json();
    assert_eq!(unchanged["data"]["changes"], json!([]));

    let path = write(&town, "neu/konzept.md", "Zweite Fassung");
    let asked = node.converse(&["publish", &path], "\n\ny\n").ok().stderr;
    assert!(asked.contains("1  yes, it replaces"), "{asked}");
    assert!(asked.contains("files have changed"), "{asked}");
    let reference = "uelzen/rufbus-im-kreis";
    assert_eq!(content(node, reference, "konzept.md"), "Zweite Fassung");
    assert_eq!(show(node, reference)["licence"], "CC0-1.0");

    let path = write(&town, "konzept-2027.md", "Dritte Fassung");
    node.run(&["publish", &path, "--title", "Rufbus im Kreis", "--yes"])
        .ok();
    assert_eq!(file_names(&show(node, reference)), ["konzept-2027.md"]);
    assert_eq!(own_assets(node), 1);
}

#[test]
fn file_of_the_same_name_can_be_another_entry() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let first = write(&town, "rufbus/konzept.md", "Rufbus");
    let second = write(&town, "pflege/konzept.md", "Pflege");
    node.converse(&["publish", &first], ACCEPT).ok();
    node.converse(&["publish", &second], "2\nPflege\n\n\n\n1\n\ny\n")
        .ok();

    assert_eq!(content(node, "uelzen/konzept", "konzept.md"), "Rufbus");
    assert_eq!(content(node, "uelzen/pflege", "konzept.md"), "Pflege");
}

#[test]
fn home_flag_is_not_inserted_into_a_title() {
    const TITLE: &str = "Kurs: kreisnetz publish lernen";
    let town = Town::started(1);
    let node = &town.nodes[0];
    let home = node.home.to_str().unwrap();
    let path = write(&town, "kurs.md", "Text");
    let run = |words: &[&str]| node.run(&[&["--home", home], words].concat()).ok().stdout;
    let publish = |flag| run(&["publish", &path, "--title", TITLE, "--licence=none", flag]);

    let preview = publish("--dry-run");
    assert!(preview.contains(TITLE), "{preview}");

    let done = publish("--yes");
    let undo = format!("kreisnetz --home {home} undo");
    assert!(done.contains(&undo), "{done}");

    let shown = run(&["show", "uelzen/kurs-kreisnetz-publish-lernen"]);
    assert!(shown.contains(TITLE), "{shown}");
}

#[test]
fn titles_with_one_slug_are_two_entries() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let path = write(&town, "leitfaden.md", "Text");
    for title in ["C++ Leitfaden", "C# Leitfaden"] {
        node.run(&[
            "publish",
            &path,
            "--title",
            title,
            "--licence",
            "none",
            "--yes",
        ])
        .ok();
    }
    assert_eq!(own_assets(node), 2);
}

#[test]
fn folder_is_one_entry_that_follows_its_files() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let removed = write(&town, "schulung/alt.md", "alt");
    write(&town, "schulung/teil 1/folien.md", "Folien");
    write(&town, "schulung/.versteckt", "geheim");
    let folder = Path::new(&removed).parent().unwrap().to_str().unwrap();

    node.converse(&["publish", folder], ACCEPT).ok();
    assert_eq!(show(node, "schulung")["files"]["count"], 2);

    fs::remove_file(&removed).unwrap();
    node.run(&["publish", folder, "--yes"]).ok();
    assert_eq!(show(node, "schulung")["files"]["count"], 1);
}

#[test]
fn spreadsheet_stops_under_any_name_and_type() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let disguised = write(
        &town,
        "liste.docx",
        include_bytes!("../cases/hidden-sheet.xlsx"),
    );
    write(&town, "mappe/konzept.md", "Text");
    write(&town, "mappe/anlagen/preise.csv", "Name;Preis");
    let folder = town.folder().join("mappe").display().to_string();

    for (path, named) in [
        (disguised, "liste.docx"),
        (folder, "mappe/anlagen/preise.csv"),
    ] {
        let arguments = [
            "publish",
            &path,
            "--licence",
            "none",
            "--type",
            "dataset",
            "--yes",
        ];
        assert_refused(
            &node.run(&arguments),
            &[&format!("--allow spreadsheet:{named}")],
        );
    }
}

#[test]
fn workbook_behind_a_chart_is_pointed_out() {
    let town = Town::started(1);
    let mut slides = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
    for name in ["ppt/presentation.xml", "ppt/embeddings/Mappe1.xlsx"] {
        let options = zip::write::SimpleFileOptions::default();
        slides.start_file(name, options).unwrap();
        slides.write_all(b"<a/>").unwrap();
    }
    let path = write(&town, "folien.pptx", slides.finish().unwrap().into_inner());

    let arguments = ["publish", &path, "--licence", "none", "--dry-run"];
    let preview = town.nodes[0].run(&arguments).ok().stdout;
    assert!(preview.contains("Excel workbook"), "{preview}");
}

#[test]
fn no_licence_is_granted_without_asking() {
    let town = Town::started(1);
    let path = write(&town, "konzept.md", "Text");
    let refused = town.nodes[0].run(&["publish", &path, "--yes"]);
    assert!(
        refused.code != 0 && refused.stderr.contains("--licence"),
        "{refused:?}"
    );
}

#[test]
fn replacement_names_its_entry_and_can_be_undone() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let publish = |name, text| {
        node.run(&[
            "publish",
            &write(&town, name, text),
            "--title=Satzung",
            "--licence=none",
            "-y",
        ])
        .ok()
    };
    publish("hunde/satzung.txt", "Hunde");
    assert_says(
        &publish("abfall/satzung.txt", "Abfall"),
        &[
            "replaces what you have published as Satzung (uelzen/satzung)",
            "kreisnetz undo",
        ],
    );
    node.line("undo --yes").ok();
    assert_eq!(content(node, "uelzen/satzung", "satzung.txt"), "Hunde");
}

#[test]
fn heading_is_offered_but_selects_no_entry() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let first = write(&town, "anlage.md", "# Hundesteuer\n\nText");
    node.converse(&["publish", &first], ACCEPT).ok();
    assert_eq!(show(node, "uelzen/hundesteuer")["summary"], Value::Null);

    let second = write(&town, "entwurf.md", "# Hundesteuer\n\nNeu");
    node.run(&["publish", &second, "--licence=none", "-y"]).ok();
    assert_eq!(node.title("uelzen/entwurf").unwrap(), "Entwurf");
    assert_eq!(own_assets(node), 2);
}

#[test]
fn correction_asks_again_about_one_file() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let first = write(&town, "rufbus.md", "Erster Text");
    let second = write(&town, "lotse.md", "Zweiter Text");

    let answers = [
        "\n\n\n\n1\n\n",
        "Ltose\nHilft.\n\n\n2\n31.01.2020\n",
        "c\n2\nLotse\n\n\n\n\n\n",
        "y\n",
    ];
    let talk = node.converse(&["publish", &first, &second], &answers.concat());
    assert_says(&talk.ok(), &["2 new entries", "--replace"]);

    let corrected = show(node, "uelzen/lotse");
    assert_eq!(corrected["summary"], "Hilft.");
    assert_eq!(corrected["licence"], "CC-BY-SA-4.0");
    assert_eq!(corrected["body"]["released"], "2020-01-31");
    assert_eq!(content(node, "uelzen/lotse", "lotse.md"), "Zweiter Text");
    assert_eq!(content(node, "uelzen/rufbus", "rufbus.md"), "Erster Text");
    assert_eq!(own_assets(node), 2);
}

#[test]
fn statute_is_an_official_work_and_free() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let path = write(&town, "Hundesteuersatzung.md", "Text");
    node.converse(&["publish", &path], &ACCEPT.replace('1', "5"))
        .ok();

    let reference = "uelzen/hundesteuersatzung";
    let stored = show(node, reference)["licence"].take();
    assert_eq!(stored, "LicenseRef-amtliches-Werk");
    let shown = node.converse(&["show", reference], "").ok();
    assert_says(&shown, &["official work (§ 5 UrhG)"]);
    let open = node.line("list --licence public-domain").ok();
    assert!(open.stdout.starts_with(reference), "{open:?}");
}

#[test]
fn text_suggests_no_task() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let path = write(&town, "folien.txt", "Auch der Klimaschutz kommt vor.");
    node.converse(&["publish", &path], ACCEPT).ok();
    assert_eq!(show(node, "uelzen/folien")["tasks"], json!(["sonstiges"]));
}

fn publish_all(town: &Town, names: &[String]) -> String {
    let paths: Vec<String> = names
        .iter()
        .map(|name| write(town, name, "Der Kreistag beschließt."))
        .collect();
    let mut arguments = vec!["publish", "--licence=CC0-1.0", "-y"];
    arguments.extend(paths.iter().map(String::as_str));
    town.nodes[0].run(&arguments).ok().stdout
}

#[test]
fn unfit_names_stop_nothing() {
    let town = Town::started(1);
    let long = "a".repeat(100);
    let names = [
        format!("{long}1.txt"),
        format!("{long}2.txt"),
        "___.txt".to_owned(),
    ];
    for _ in 0..2 {
        publish_all(&town, &names);
        assert_eq!(own_assets(&town.nodes[0]), 3);
    }
}

#[test]
fn many_documents_get_each_remark_once() {
    let names: Vec<String> = (0..30)
        .map(|number| format!("anlage{number}.txt"))
        .collect();
    let town = Town::started(1);
    let output = publish_all(&town, &names);
    for phrase in ["becomes searchable", "CC0-1.0"] {
        assert_eq!(output.matches(phrase).count(), 1, "{output}");
    }
    assert!(output.lines().count() < 130, "{output}");

    let output = publish_all(&town, &["nord.pdf".to_owned(), "ost.pdf".to_owned()]);
    assert_eq!(output.matches("rectangle").count(), 1, "{output}");
}

#[test]
fn own_files_may_use_the_reserve_of_the_disk() {
    let town = Town::founded(1);
    town.nodes[0].set("assets.free_min", "1000TiB");
    publish_all(&town, &["konzept.txt".to_owned()]);
}
