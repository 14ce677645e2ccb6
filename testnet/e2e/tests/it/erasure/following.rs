//! An erasure follows the files: to later releases, to other entries and to the pictures.

use std::fs;

use super::traces::find_on_disk;
use crate::charter::run_line;
use crate::pictures::LOGO;
use crate::proposals::{enable_editors_and_approvers, erase_in_form};
use crate::software::{assert_says, run};
use crate::town::{CommandOutput, Node, Town, wait_for};

const NOTE: (&str, &str) = ("krankmeldung.txt", "Quirlbeck ist krank");
const ERASE: &str = "withdraw plan@2 --reason personal-data";

/// Publishes a release of the guide `slug`, with a main file of its own and the `attachments`.
pub(crate) fn publish(node: &Node, slug: &str, version: u8, attachments: &[(&str, &str)]) {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("text.txt"), format!("{slug} {version}")).unwrap();
    let mut files = r#"{ path = "text.txt", role = "main" }"#.to_owned();
    for (name, text) in attachments {
        let (role, bytes) = match *name {
            "logo.png" => ("logo", [LOGO, text.as_bytes()].concat()),
            _ => ("documentation", text.as_bytes().to_vec()),
        };
        fs::write(folder.path().join(name), bytes).unwrap();
        files += &format!(r#", {{ path = "{name}", role = "{role}" }}"#);
    }
    let draft = format!(
        "kind = 'asset'\ntype = 'guide'\ntitle = 'Der {slug}'\nsummary = 'Regeln für die Akten'\n\
         tasks = ['ehrenamt']\nlicence = 'CC0-1.0'\nversion = '{version}'\nfiles = [{files}]\n"
    );
    fs::write(folder.path().join(format!("{slug}.toml")), draft).unwrap();
    run(node, folder.path(), &format!("publish {slug}.toml --yes")).ok();
}

/// Version 2 adds the note, 3 inherits it and adds a form, and 4 has only that form.
fn publish_four_versions(node: &Node) {
    let form = ("antrag.txt", "Antrag");
    publish(node, "plan", 1, &[]);
    publish(node, "plan", 2, &[NOTE]);
    publish(node, "plan", 3, &[NOTE, form]);
    publish(node, "plan", 4, &[form]);
}

/// Returns the listed versions of our entry `plan`, the oldest first.
fn listed(node: &Node) -> Vec<String> {
    let shown = node.data("show uelzen/plan");
    let releases = shown["releases"].as_array().unwrap().iter().rev();
    releases
        .filter_map(|release| Some(release["version"].as_str()?.to_owned()))
        .collect()
}

#[test]
fn script_erases_what_it_names_and_gets_the_command_for_the_rest() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    publish_four_versions(node);
    publish(node, "akte", 1, &[("kopie.txt", NOTE.1)]);
    publish(node, "liste", 1, &[]);

    let erased = run_line(node, ERASE);
    assert_eq!(erased.code, 3, "{erased:?}");
    assert_eq!(listed(node), ["1", "3", "4"]);
    let rest = "withdraw akte plan@3 --reason personal-data";
    assert_says(&erased, &[rest, "krankmeldung.txt", "kopie.txt"]);

    run_line(node, rest);
    assert_eq!(listed(node), ["1", "4"]);
    assert_eq!(node.title("uelzen/akte"), None);
    assert!(node.title("uelzen/liste").is_some());
}

#[test]
fn terminal_asks_about_the_copies_without_a_default() {
    for (answer, left) in [("y", &["1", "4"][..]), ("n", &["1", "3", "4"])] {
        let town = Town::started(1);
        let node = &town.nodes[0];
        publish_four_versions(node);
        let words: Vec<_> = ERASE.split(' ').collect();

        assert_ne!(node.converse(&words, "\n\n").code, 0);
        assert_eq!(listed(node).len(), 4);

        let asked = node.converse(&words, &format!("{answer}\ny\n")).ok();
        assert_says(&asked, &["version 3 of plan", "krankmeldung.txt"]);
        assert_eq!(listed(node), left);
    }
}

#[test]
fn form_asks_about_the_copies_and_the_pictures() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    enable_editors_and_approvers(node);
    node.start();
    node.wait_ready();
    publish_four_versions(node);
    publish(node, "plan", 5, &[("logo.png", "")]);
    let shown = node.data("show uelzen/plan@2");
    let id = shown["pinned"].as_str().unwrap();

    let asked = erase_in_form(node, "plan", id, &[]).unwrap_err();
    for part in ["krankmeldung.txt", "name=\"copies\"", "name=\"pictures\""] {
        assert!(asked.contains(part), "{part}: {asked}");
    }
    assert_eq!(listed(node).len(), 5);

    erase_in_form(
        node,
        "plan",
        id,
        &[("copies", "true"), ("pictures", "false")],
    )
    .unwrap();
    assert_eq!(listed(node), ["1", "4", "5"]);
}

#[test]
fn release_that_was_withdrawn_first_is_followed_too() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    publish_four_versions(node);
    let shown = node.data("show uelzen/plan@2");
    let name = format!("plan@{}", shown["pinned"].as_str().unwrap());
    node.withdraw(&name, "mistake");

    let erased = run_line(node, &format!("withdraw {name} --reason legal"));
    assert_eq!(erased.code, 3, "{erased:?}");
    let copies = |output: &CommandOutput| output.stderr.matches(" of plan is public").count();
    assert_says(&erased, &["version 3 of plan is public", "withdraw plan@"]);
    assert_eq!(copies(&erased), 1, "{erased:?}");
}

#[test]
fn plain_withdrawals_hide_no_copy() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    publish_four_versions(node);
    publish(node, "akte", 1, &[("kopie.txt", NOTE.1)]);
    node.withdraw("akte", "mistake");
    let erased = run_line(node, "withdraw akte --reason legal");
    assert_says(&erased, &["withdraw plan@2 plan@3 --reason legal"]);

    let shown = node.data("show uelzen/plan@2");
    let name = format!("plan@{}", shown["pinned"].as_str().unwrap());
    node.withdraw("plan@3", "mistake");
    let erased = run_line(node, &format!("withdraw {name} --reason legal"));
    assert_eq!(erased.code, 3, "{erased:?}");
    assert_says(&erased, &["had the same files"]);
}

#[test]
fn programs_that_only_share_a_library_are_no_copies() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    for (title, code) in [("Karte", "1"), ("Atlas", "1"), ("Lotse", "2")] {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("bibliothek.js"), "0").unwrap();
        fs::write(folder.path().join("main.js"), code).unwrap();
        let flags = "--type software --summary Programm --licence MIT --version 1 --yes";
        run(
            node,
            folder.path(),
            &format!("publish . --title {title} {flags}"),
        )
        .ok();
    }

    let erased = run_line(node, "withdraw karte --reason legal");
    assert_eq!(erased.code, 3, "{erased:?}");
    assert_says(&erased, &["withdraw atlas --reason legal"]);
}

#[test]
fn pictures_are_removed_on_request_and_leave_the_disk() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let logo = ("logo.png", "Quirlbeck");
    publish(node, "plan", 1, &[]);
    publish(node, "plan", 2, &[logo]);

    let erased = run_line(node, ERASE);
    assert_eq!(erased.code, 3, "{erased:?}");
    let rest = "withdraw --pictures plan --reason personal-data";
    assert_says(&erased, &[rest]);

    crate::site::export(node, &town.folder().join("www"));
    run_line(node, rest).ok();
    assert!(node.failing_checks().contains(&"site_outdated".to_owned()));
    assert_eq!(listed(node), ["1"]);
    wait_for("the erasure", || find_on_disk(node, logo.1).is_empty());
    assert_ne!(run_line(node, "undo").code, 0);
}

#[test]
fn site_with_a_release_that_outlived_its_asset_is_outdated_once_that_is_erased_too() {
    let mut town = Town::started(1);
    publish(&town.nodes[0], "plan", 1, &[]);
    town.nodes[0].stop();
    let clone = town.clone_node(0);
    let [bundle, site] = ["klon.bundle", "www"].map(|name| town.folder().join(name));
    let node = &town.nodes[0];
    let erase = || node.line("withdraw plan --reason personal-data --yes").ok();
    erase();
    publish(&clone, "plan", 2, &[]);
    let bundle = bundle.display();
    clone.line(&format!("export bundle -o {bundle}")).ok();
    node.line(&format!("import {bundle} --yes"));
    node.line("acknowledge --yes").ok();

    let is_outdated = || node.failing_checks().contains(&"site_outdated".to_owned());
    crate::site::export(node, &site);
    assert!(!is_outdated());
    erase();
    assert!(is_outdated());
    crate::site::export(node, &site);
    assert!(!is_outdated());
}
