//! What a restore keeps, what it asks about, and what a backup does at its limits.

use std::fs;
use std::path::Path;

use crate::charter::{assert_refused, data, run_line, start};
use crate::compromised_keys::{publish_asset, wait_version};
use crate::recall::warnings::{is_warned, settle};
use crate::releases::{back_up, restore};
use crate::town::{Town, wait_for};

/// Recovers the restored second county, lets the first recall 2.0, and waits for the warning.
fn assert_recall_arrives(town: &mut Town) {
    town.nodes[1].recover(&["--stolen=false"]).ok();
    start(&mut town.nodes[1..]);
    wait_version(&town.nodes[1], "uelzen/kuubu", "2.0");
    assert!(!is_warned(&town.nodes[1]));
    data(&town.nodes[0], "recall kuubu@2.0 --reason Unsicher");
    wait_for("the warning", || is_warned(&town.nodes[1]));
}

fn publish(town: &Town, version: &str) {
    publish_asset(&town.nodes[0], "kuubu", version);
    wait_version(&town.nodes[1], "uelzen/kuubu", version);
}

#[test]
fn download_after_the_backup_stays_recorded() {
    let mut town = Town::started(2);
    town.nodes[1].publish_service("bus", "Rufbus");
    let backup = back_up(&town.nodes[1]);
    publish(&town, "2.0");
    data(&town.nodes[1], "download uelzen/kuubu --to neu");

    town.nodes[1].stop();
    data(
        &town.nodes[1],
        &format!("backup restore --replace {backup}"),
    );
    assert_recall_arrives(&mut town);
}

#[test]
fn adopter_may_have_updated_since_its_backup() {
    let mut town = Town::started(2);
    publish(&town, "1.0");
    data(&town.nodes[1], "adopt uelzen/kuubu --stage operation");
    let backup = back_up(&town.nodes[1]);
    publish(&town, "2.0");
    data(&town.nodes[1], "adopt uelzen/kuubu --update");
    settle(&town);

    restore(&mut town.nodes[1], &backup);
    assert_recall_arrives(&mut town);
}

#[test]
fn script_must_accept_unsigned_rights_and_blocks() {
    let policy = format!("block = [\"{}\"]", "ab".repeat(32));
    for (file, text) in [
        ("config.toml", "[web]\napprovers = [\"*\"]"),
        ("config.toml", "web = { editors = \"dieb\" }"),
        ("policy.toml", &policy),
    ] {
        let town = Town::founded(1);
        let node = &town.nodes[0];
        node.publish_service("bus", "Rufbus");
        fs::write(node.home.join(file), text).unwrap();
        let restore = format!("backup restore {}", back_up(node));

        let new = town.visitor("neu");
        assert_refused(&new, &restore, "--accept-settings");
        assert!(!new.home.join("store.redb").exists());
        run_line(&new, &format!("{restore} --accept-settings")).ok();
    }
}

#[test]
fn backup_in_the_home_stays_where_the_command_names_it() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    node.publish_service("bus", "Rufbus");
    node.set("backup.dir", "sicherungen");
    let created = data(node, "backup create");
    let file = created["file"].as_str().unwrap();

    data(node, &format!("backup restore --replace {file}"));
    assert!(Path::new(file).exists());
}

#[test]
fn leftover_of_a_killed_backup_is_removed() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    node.publish_service("bus", "Rufbus");
    let [ours, other] = ["uelzen", "celle"].map(|county| {
        let name = format!("kreisnetz-{county}-20260101T000000Z.tar.unfinished");
        town.folder().join(name)
    });
    for leftover in [&ours, &other] {
        fs::write(leftover, "halb").unwrap();
    }

    data(node, "backup create .");
    assert!(!ours.exists() && other.exists());
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn backup_of_too_many_files_leaves_out_older_releases_first() {
    const FILES: usize = 9_990;
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let folder = town.folder().join("programm");
    fs::create_dir(&folder).unwrap();
    // Ten programs fit, but not the first release of the first one as well.
    for (number, program) in [0, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9].into_iter().enumerate() {
        for file in 0..FILES {
            fs::write(
                folder.join(format!("{file}.py")),
                format!("{number} {file}"),
            )
            .unwrap();
        }
        let flags = format!("--title P{program} --summary Text --licence MIT --version {number}");
        run_line(node, &format!("publish programm {flags}")).ok();
    }

    let created = run_line(node, "backup create . --json");
    assert_eq!(created.code, 3, "{created:?}");
    let contents = created.json()["data"]["contents"].take();
    assert_eq!(contents["left_out"].as_array().unwrap().len(), 1);
    assert!(contents["left_out"][0].as_str().unwrap().starts_with("p0@"));
    let older = contents["left_out"][0].as_str().unwrap();
    data(node, &format!("download {older} --to alt"));
    assert_eq!(fs::read(town.folder().join("alt/1.py")).unwrap(), b"0 1");
    assert_eq!(contents["lacking_files"].as_array().unwrap().len(), 0);
}

#[test]
fn blocks_from_after_the_backup_stay() {
    let mut town = Town::started(2);
    town.nodes[0].publish_service("bus", "Rufbus");
    town.nodes[1].publish_service("kita", "Kita");
    let kita = format!("{}/kita", town.nodes[1].slug);
    town.nodes[0].wait_title(&kita, "Kita");
    let backup = back_up(&town.nodes[0]);
    let node = &mut town.nodes[0];
    data(node, &format!("trust {kita} --block"));
    data(node, "charter propose --block uelzen/bus -o neu.cbor");
    for trustee in &town.nodes {
        crate::charter::sign(trustee, "neu.cbor");
    }
    let node = &mut town.nodes[0];
    data(node, "charter take neu.cbor");

    node.stop();
    data(node, &format!("backup restore --replace {backup}"));
    assert!(
        fs::read_to_string(node.home.join("policy.toml"))
            .unwrap()
            .contains("/kita")
    );
    assert_eq!(data(node, "charter")["blocked_entries"][0]["slug"], "bus");
}

#[test]
fn exported_site_stays_recorded() {
    let mut town = Town::started(2);
    town.nodes[1].publish_service("kita", "Kita");
    town.nodes[0].wait_title("luechow-dannenberg/kita", "Kita");
    town.nodes[1].stop();
    let site = town.folder().join("www");
    let node = &mut town.nodes[0];
    node.publish_service("bus", "Erika Erfunden");
    crate::site::export(node, &site);
    node.withdraw("bus", "personal-data");
    let backup = back_up(node);

    node.stop();
    data(node, &format!("backup restore --replace {backup}"));
    node.recover(&["--offline"]).ok();
    let status = run_line(node, "status").stdout;
    assert!(status.contains("site_outdated"), "{status}");
    assert!(
        status.contains("/bus") && !status.contains("/kita"),
        "{status}"
    );
}

#[test]
fn restored_node_accuses_no_entry_of_a_member_that_it_has_vouched_for() {
    let mut town = Town::unfounded(0);
    crate::bad_days::found(&mut town, &["uelzen", "celle"]);
    town.nodes[1].publish_service("kita", "Kita");
    town.nodes[0].wait_title("celle/kita", "Kita");
    town.nodes[1].stop();
    let site = town.folder().join("www");
    let node = &mut town.nodes[0];
    crate::site::export(node, &site);
    let backup = back_up(node);

    node.stop();
    data(node, &format!("backup restore --replace {backup}"));
    assert!(!node.failing_checks().contains(&"site_outdated".to_owned()));
}
