//! Regression tests from everyday use by county staff.

use std::fs;
use std::os::unix::process::CommandExt;

use serde_json::Value;

use crate::assets::write_asset;
use crate::prerequisites::require_root;
use crate::town::{CommandOutput, NOBODY, Town, wait_for};

#[test]
fn stopped_node_explains_what_is_missing() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];

    std::fs::create_dir_all(uelzen.home.join("run")).unwrap();
    std::fs::write(uelzen.home.join("run/service"), "").unwrap();
    let quiet = uelzen.line("status --quiet");
    assert!(
        quiet.stdout.contains("is not running") && !quiet.stdout.contains("Catalog"),
        "--quiet prints only problems: {quiet:?}"
    );
    uelzen
        .line("show coesfeld/kuubu --json")
        .fails(4, "not_found");
    let unknown = uelzen.line("show coesfeld/kuubu");
    assert!(
        unknown.stderr.contains("no catalog of coesfeld here yet"),
        "{unknown:?}"
    );
}

#[test]
fn dash_as_output_file_writes_to_stdout() {
    let town = Town::started(2);
    write_asset(&town.nodes[0], 5, 300_000);
    town.nodes[0].publish();
    let reader = &town.nodes[1];
    wait_for("the entry", || {
        reader.line("show uelzen/kuubu --json").code == 0
    });
    let folder = tempfile::tempdir().unwrap();
    let file = "daten/teile/003.bin";
    let shown = reader
        .command(&["show", "uelzen/kuubu", "--file", file, "-o", "-"])
        .current_dir(folder.path())
        .output()
        .unwrap();
    assert_eq!(
        shown.stdout,
        fs::read(town.nodes[0].home.join("drafts/kuubu").join(file)).unwrap()
    );
    for words in [
        ["charter", "show", "-o", "-", "--json"].as_slice(),
        &["export", "bundle", "-", "--json"],
    ] {
        let refused: CommandOutput = reader
            .command(words)
            .current_dir(folder.path())
            .output()
            .unwrap()
            .into();
        refused.fails(2, "usage");
    }
    assert!(!folder.path().join("-").exists());
}

#[test]
fn county_list_can_be_overridden() {
    let mut town = Town::founded(1);
    // A process reads the list only once.
    town.nodes[0].uses_processes = true;
    let uelzen = &town.nodes[0];
    let list = include_str!("../../../../crates/entries/data/counties.csv");
    let file = uelzen.home.join("counties.csv");
    let version = || uelzen.line("version --json");
    fs::write(&file, list).unwrap();
    assert!(
        version().fails(13, "config_invalid")["error"]["message"]
            .as_str()
            .unwrap()
            .contains("first line")
    );
    fs::write(
        &file,
        format!(
            "# 2026-07-01\n{}",
            list.replace("03354,Lüchow-Dannenberg", "03354,Wendland")
        ),
    )
    .unwrap();
    assert_eq!(version().ok().json()["data"]["counties"], "2026-07-01");
    let found = uelzen.line("show wendland/ --json");
    assert_eq!(
        found.fails(4, "not_found")["error"]["args"]["county"],
        Value::from("wendland")
    );
    let text = uelzen.line("show wendland/");
    assert!(
        text.stderr.contains("no catalog of wendland here yet"),
        "{text:?}"
    );
}

#[test]
#[ignore = "needs root"]
fn system_settings_require_root() {
    require_root();
    let uelzen = &Town::unfounded(1).nodes[0];
    let mut command = uelzen.command(&["config", "set", "--system", "ui.lang", "de"]);
    let refused: CommandOutput = command
        .env("KREISNETZ_HOME", "/nonexistent")
        .uid(NOBODY)
        .gid(NOBODY)
        .output()
        .unwrap()
        .into();
    assert_eq!(refused.code, 14, "{refused:?}");
    assert!(
        refused
            .stderr
            .contains("sudo kreisnetz --home /nonexistent config set --system"),
        "{refused:?}"
    );
}
