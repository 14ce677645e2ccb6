//! Drafting requests, adoptions and assets.

use std::fs;

use crate::assets::write_asset;
use crate::browsing::on_terminal;
use crate::town::{CommandOutput, Town, wait_for, wrap_command};

/// Runs a command in the town's folder, with `sed` as the editor.
fn edit(town: &Town, words: &[&str], script: &str) -> CommandOutput {
    let mut command = town.nodes[0].command(words);
    command
        .arg("--yes")
        .env("VISUAL", format!("sed -i -e '{script}'"))
        .current_dir(town.folder());
    command.output().unwrap().into()
}

/// Runs `new` on a terminal, in the town's folder. Returns the words that it shows.
fn new_in(editor: &str, town: &Town, arguments: &str) -> String {
    let folder = town.folder().display();
    let line = format!("cd {folder}; PAGER= VISUAL='{editor}' kreisnetz new {arguments} --yes");
    let shown = on_terminal(&town.nodes[0], &line);
    shown.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn useless_editor_gets_a_fitting_hint() {
    let town = Town::founded(1);
    let missing = new_in("no-such-editor", &town, "request");
    assert!(
        missing.contains("EDITOR=") && !missing.contains(".toml"),
        "{missing}"
    );

    let hasty = new_in("true", &town, "request");
    assert!(hasty.contains("--wait"), "{hasty}");
    let unchanged = edit(&town, &["edit", "county"], "").ok();
    assert!(unchanged.stderr.contains("--wait"), "{unchanged:?}");
}

#[test]
fn new_starts_no_editor_without_a_terminal() {
    let town = Town::founded(1);
    let refused = edit(&town, &["new", "request"], "w opened");
    assert!(refused.stderr.contains("needs a terminal"), "{refused:?}");
    assert!(refused.stderr.contains("for a question"), "{refused:?}");
    let offer = edit(&town, &["new", "offer"], "w opened");
    assert!(!offer.stderr.contains("for a question"), "{offer:?}");
    let ask = ["new", "request", "--title=Drohnen", "--task=ehrenamt"];
    edit(&town, &ask, "w opened").ok();
    assert!(!town.folder().join("opened").exists());
}

#[test]
fn kept_text_makes_one_entry() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let shown = new_in(
        "sed -i s/Bienen/Drohnen/",
        &town,
        "request --title Bienen --dry-run",
    );
    let kept = shown.split(' ').rfind(|word| word.ends_with(".toml"));
    let kept = town.folder().join(kept.unwrap());

    let publish = |flag| node.run(&["publish", kept.to_str().unwrap(), flag]);
    publish("--dry-run").ok();
    publish("--yes").ok();
    assert_ne!(publish("--yes").code, 0);
    assert_eq!(node.search("Drohnen").len(), 1);
}

#[test]
fn editor_keeps_a_refused_text() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    new_in("sed -i s/Bienen/Drohnen/", &town, "Frage --title Bienen");
    let question = node.search("Drohnen").remove(0);
    let refused = edit(
        &town,
        &["edit", question.trim_start_matches("uelzen/")],
        "s/^title = .*/titel = \"Wer fliegt?\"/",
    );
    let kept = refused
        .stderr
        .split_whitespace()
        .rfind(|word| word.ends_with(".toml"))
        .unwrap();
    let kept = town.folder().join(kept);
    fs::write(
        &kept,
        fs::read_to_string(&kept).unwrap().replace("titel", "title"),
    )
    .unwrap();
    node.run(&["publish", kept.to_str().unwrap(), "--yes"]).ok();
    assert_eq!(
        (refused.code, node.title(&question).unwrap().as_str()),
        (7, "Wer fliegt?")
    );
}

#[test]
fn old_file_does_not_revert_a_newer_change() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.publish_service("bus", "Rufbus");
    edit(
        &town,
        &["edit", "bus"],
        "s/^title = .*/title = \"Dorfbus\"/",
    )
    .ok();
    let refused = node.publish_with(&["--yes"]);
    assert!(
        refused.code == 7 && refused.stderr.contains("Dorfbus"),
        "{refused:?}"
    );
    let text = node.text_of("bus");
    let copy = town.folder().join("bus.toml");
    fs::write(&copy, &text).unwrap();
    node.write_draft("bus", &text.replace("Dorfbus", "Kleinbus"));
    node.publish();
    assert_eq!(
        node.run(&["publish", copy.to_str().unwrap(), "--yes"]).code,
        7
    );
}

#[test]
fn reading_commands_wait_for_a_publication() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    node.uses_processes = true;
    node.publish_service("bus", "Rufbus");
    std::thread::scope(|scope| {
        let writer = scope.spawn(|| {
            (0..3).for_each(|number| drop(node.publish_service("bus", &format!("Rufbus {number}"))))
        });
        while !writer.is_finished() {
            node.line("search Rufbus").ok();
            node.line("show bus").ok();
        }
    });
}

#[test]
fn failed_search_suggests_a_working_command() {
    let town = Town::started(2);
    let uelzen = &town.nodes[0];
    for (language, query) in [
        ("de", "Hundesteuer"),
        ("en", "-Zwölfender \"$(exit)\" it's"),
        ("de", "QX"),
    ] {
        let searched = uelzen
            .run(&["search", "--lang", language, "--", query])
            .ok();
        assert_eq!(searched.stdout, "");
        let command = searched.stderr.lines().last().unwrap();
        let (_, advice) = command.split_once("kreisnetz ").unwrap();
        let script = format!("\"$@\" {advice}");
        let mut pasted = wrap_command(
            &["sh", "-c", &script, "sh"],
            &uelzen.command(&["--lang", language]),
        );
        let made = CommandOutput::from(pasted.output().unwrap()).ok();
        uelzen.write_draft("frage", &made.stdout);
        uelzen.publish();
    }
    town.nodes[1].wait_title("uelzen/frage", "QX");
}

#[test]
fn drafted_adoption_names_no_version() {
    let town = Town::started(2);
    let (uelzen, neighbour) = (&town.nodes[0], &town.nodes[1]);
    write_asset(uelzen, 4, 100);
    uelzen.publish();
    wait_for("the entry", || {
        neighbour.line("show uelzen/kuubu").code == 0
    });
    let draft = r#"kind = "Nutzung"
summary = "Wir setzen eine ältere Version von kuubu ein."
about = "uelzen/kuubu@0.9.1"
stage = "Interesse"
since = "01.03.2024"
"#;
    neighbour.write_draft("nutzung", draft);
    let refused = neighbour.publish_draft("nutzung", &["--yes"]);
    crate::software::assert_refused(&refused, &["leave the version out"]);

    neighbour.write_draft("nutzung", &draft.replace("@0.9.1", ""));
    neighbour.publish_draft("nutzung", &["--yes"]).ok();
    neighbour.line("adopt uelzen/kuubu@2.1.0 --yes").ok();
    let adoptions = neighbour.data("adoptions");
    assert_eq!(adoptions["items"][0]["version"], "2.1.0");
    assert!(!neighbour.text_of("nutzung").contains("2.1.0"));
}

#[test]
fn warns_about_files_not_listed_in_the_draft() {
    let town = Town::started(2);
    let uelzen = &town.nodes[0];
    write_asset(uelzen, 4, 100);
    let folder = uelzen.home.join("drafts/kuubu");
    fs::create_dir(folder.join("leer")).unwrap();
    for name in ["Anleitung.pdf", "Vertrag.pdf", ".DS_Store"] {
        fs::write(folder.join(name), "x").unwrap();
    }
    let warning = uelzen.publish()["data"]["problems"].to_string();
    assert!(
        warning.contains("Anleitung.pdf, Vertrag.pdf") && !warning.contains("DS_Store"),
        "{warning}"
    );
}

#[test]
fn files_are_relative_to_the_draft() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    write_asset(uelzen, 4, 100);
    for name in ["kuubu", "kuubu.toml"] {
        let from = uelzen.home.join("drafts").join(name);
        fs::rename(from, town.folder().join(name)).unwrap();
    }
    let check = |path| {
        let mut command = uelzen.command(&["publish", path, "--dry-run"]);
        CommandOutput::from(command.current_dir(town.folder()).output().unwrap())
    };
    check("./kuubu.toml").ok();
    check("kuubu.toml").ok();
    fs::rename(
        town.folder().join("kuubu"),
        uelzen.home.join("drafts/kuubu"),
    )
    .unwrap();
    assert_eq!(check("./kuubu.toml").code, 7);
}

#[test]
fn previews_show_the_contact_from_the_profile() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let shows_contact = |words: &[&str]| {
        let preview = node.run(&[words, &["--dry-run"]].concat()).ok();
        preview.stdout.contains("digital@uelzen.example")
    };
    node.publish();
    let draft = crate::town::service("Räume");
    node.write_draft("raeume", &draft);
    assert!(shows_contact(&["publish", &node.drafts()]));
    node.publish_mirror("nextcloud", "Nextcloud");
    assert!(shows_contact(&["adopt", "nextcloud"]));
    let contact = r#"contact = { role = "Stabsstelle", email = "info@uelzen.example" }"#;
    node.write_draft("raeume", &(draft + contact));
    assert!(!shows_contact(&["publish", &node.drafts()]));
}

#[test]
fn asking_takes_two_fields_and_answering_one() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let ask = ["new", "Frage", "--title", "Drohnen", "--task", "ehrenamt"];
    edit(&town, &ask, "").ok();
    let question = node.search("Drohnen").remove(0);
    let answer = format!("--answer {question}");
    assert!(new_in("true", &town, &answer).contains("declined"));
    let editor = r#"sed -i "s/^description = .*/description = \"Wir fliegen selbst.\"/""#;
    new_in(editor, &town, &answer);
    let shown = node.run(&["show", &question]).ok().stdout;
    assert!(shown.contains("Wir fliegen selbst."), "{shown}");
}
