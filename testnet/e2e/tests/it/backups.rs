//! Backing up a running node, and restoring its home after disk loss.

mod restoring;

use std::fs;

use serde_json::Value;

use crate::addresses::{known_at, move_to_another_port};
use crate::assets::write_asset;
use crate::town::{Node, Town, service, wait_for};

fn publish(node: &Node, slug: &str, title: &str) -> u64 {
    node.write_draft(slug, &service(title));
    node.publish()["data"]["seq_after"].as_u64().unwrap()
}

/// Returns the test asset's total size and the number of bytes stored on `node`.
fn file_bytes(node: &Node) -> (u64, u64) {
    let shown = node.line("show uelzen/kuubu --json");
    let files = if shown.code == 0 {
        shown.json()["data"]["files"].clone()
    } else {
        Value::Null
    };
    (
        files["bytes"].as_u64().unwrap_or_default(),
        files["held_bytes"].as_u64().unwrap_or_default(),
    )
}

pub(crate) fn has_all_files(node: &Node) -> bool {
    let (bytes, file_bytes) = file_bytes(node);
    bytes > 0 && file_bytes >= bytes
}

pub(crate) fn seq_at(node: &Node, county: &str) -> Option<u64> {
    let shown = node.run(&["show", "--versions", &format!("{county}/"), "--json"]);
    (shown.code == 0)
        .then(|| shown.json()["data"]["heads"][0]["seq"].as_u64())
        .flatten()
}

#[test]
fn restores_lost_data_from_backup_and_peers() {
    let mut town = Town::started(2);
    write_asset(&town.nodes[0], 4, 200_000);
    publish(&town.nodes[0], "landraeume", "LandRäume");
    wait_for("the files at the others", || {
        town.nodes[1..].iter().all(has_all_files)
    });
    fs::write(
        town.nodes[0].home.join("synonyms.txt"),
        "Rufbus, Mitfahrbus",
    )
    .unwrap();
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().to_str().unwrap();
    let created = town.nodes[0]
        .run(&["backup", "create", dir, "--json"])
        .ok()
        .json();
    let file = created["data"]["file"].as_str().unwrap().to_owned();
    assert_eq!(
        (
            &created["data"]["contents"]["seq"],
            &created["data"]["contents"]["records"]
        ),
        (&1.into(), &5.into()),
        "{created}"
    );
    let listed = town.nodes[0]
        .run(&["backup", "list", dir, "--json"])
        .ok()
        .json();
    assert_eq!(listed["data"]["items"][0]["file"], *file);
    // The backup is readable with standard tools.
    let out = tempfile::tempdir().unwrap();
    let run = |program: &str, arguments: &[&str]| {
        let ran = std::process::Command::new(program)
            .args(arguments)
            .current_dir(out.path())
            .output()
            .unwrap();
        assert!(
            ran.status.success(),
            "{program}: {}",
            String::from_utf8_lossy(&ran.stderr)
        );
    };
    run("tar", &["-xf", &file]);
    run("sha256sum", &["--strict", "--quiet", "-c", "SHA256SUMS"]);
    assert!(
        out.path().join("synonyms.txt").exists(),
        "local synonyms must be backed up"
    );
    assert!(!out.path().join("keys").exists());

    // This entry is missing from the backup, so it will only survive on the peers.
    let newest = publish(&town.nodes[0], "mitfahren", "Mitfahren");
    wait_for("the newest head at the others", || {
        town.nodes[1..]
            .iter()
            .all(|node| seq_at(node, "uelzen") == Some(newest))
    });
    town.nodes[0].stop();
    let node = &mut town.nodes[0];
    node.run(&["backup", "restore", &file, "--json"])
        .fails(5, "already_initialised");
    fs::remove_dir_all(&node.home).unwrap();
    node.run(&["backup", "restore", &file, "--yes"]).ok();
    let preview = node
        .recover(&["--from", &file, "--stolen=false", "--dry-run"])
        .ok()
        .json();
    assert_eq!(preview["data"]["source"], "network");
    let preview = node
        .recover(&["--stolen", "--from", &file, "--revert=*", "--dry-run"])
        .ok()
        .json();
    assert_eq!(
        preview["data"]["ignored"][0]["slug"], "mitfahren",
        "{preview}"
    );
    let recovered = node.recover(&["--stolen", "--from", &file, "--keep", "mitfahren"]);
    let recovered = recovered.ok().json();

    assert!(node.title("uelzen/mitfahren").is_some(), "{recovered}");

    // The neighbour must learn the new peer id and port without a manual `publish`.
    let address = move_to_another_port(node);
    node.start();
    node.wait_ready();
    wait_for("its own files", || has_all_files(node));
    let (uelzen, neighbour) = (&town.nodes[0], &town.nodes[1]);
    let peer_id = recovered["data"]["peer_id"].as_str().unwrap();
    wait_for("its new id and address at the neighbour", || {
        known_at(neighbour)
            .is_some_and(|known| known.peer_id == peer_id && known.addresses == [address.clone()])
    });
    let after = uelzen.publish_service("danach", "Danach");
    assert_eq!(
        after["changes"].as_array().unwrap().len(),
        1,
        "restored drafts must not revert newer entries: {after}"
    );
    wait_for("the new epoch at the neighbour", || {
        neighbour.title("uelzen/danach").is_some()
    });
}

#[test]
fn backup_alone_restores_the_files() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let folder = town.folder().to_str().unwrap();
    crate::assets::write_asset(node, 4, 100);
    node.publish();
    let created = node
        .run(&["backup", "create", folder, "--json"])
        .ok()
        .json();
    let file = created["data"]["file"].as_str().unwrap();
    fs::remove_dir_all(&node.home).unwrap();
    node.recover(&["--from", file, "--offline"]).ok();
    let saved = town.folder().join("saved");
    node.run(&["download", "uelzen/kuubu", "--to", saved.to_str().unwrap()])
        .ok();
    assert_eq!(fs::read(saved.join("daten/eins.txt")).unwrap(), b"1");
}

#[test]
fn rejects_corrupt_backup() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let folder = tempfile::tempdir().unwrap();
    node.run(&[
        "backup",
        "create",
        folder.path().to_str().unwrap(),
        "--json",
    ])
    .fails(4, "not_found");
    publish(node, "landraeume", "LandRäume");
    let created = node
        .run(&[
            "backup",
            "create",
            folder.path().to_str().unwrap(),
            "--json",
        ])
        .ok()
        .json();
    let archive = fs::read(created["data"]["file"].as_str().unwrap()).unwrap();
    let bad = folder.path().join("bad.tar");
    let empty = town.visitor("empty");
    let refused = |bytes: &[u8], code: i32, slug: &str| {
        fs::write(&bad, bytes).unwrap();
        node.run(&["backup", "verify", bad.to_str().unwrap(), "--json"])
            .fails(code, slug);
        let restore = ["backup", "restore", bad.to_str().unwrap(), "--json"];
        empty.run(&restore).fails(code, slug);
        assert!(!empty.home.join("store.redb").exists());
    };
    refused(&archive[..archive.len() / 2], 20, "hash_mismatch");
    let said = node.run(&["backup", "verify", bad.to_str().unwrap(), "--lang", "de"]);
    assert!(said.stderr.contains("beschädigt"), "{}", said.stderr);
    let mut altered = archive.clone();
    let offset = archive
        .windows(5)
        .position(|window| window == b"LandR")
        .unwrap();
    altered[offset] ^= 1;
    fs::write(&bad, &altered).unwrap();
    assert_ne!(
        node.run(&["backup", "verify", bad.to_str().unwrap(), "--json"])
            .code,
        0
    );
    refused(b"kein Archiv", 7, "import_invalid");

    let mut outdated = archive.clone();
    let schema = b"backup-file/";
    let offset = archive
        .windows(schema.len())
        .position(|window| window == schema)
        .unwrap();
    outdated[offset + schema.len()] = b'2';
    refused(&outdated, 7, "import_invalid");
    let said = node.run(&["backup", "verify", bad.to_str().unwrap()]);
    assert!(said.stderr.contains("another version"), "{said:?}");
}

#[test]
fn restoring_moves_existing_data_aside() {
    let mut town = Town::started(1);
    let node = &mut town.nodes[0];
    publish(node, "landraeume", "LandRäume");
    let folder = node.home.join("sicherungen");
    fs::create_dir(&folder).unwrap();
    node.line("backup create --json").fails(2, "missing_input");
    for (key, value) in [("backup.dir", "sicherungen"), ("backup.keep", "2")] {
        node.set(key, value);
    }
    let foreign = folder.join("kreisnetz-uelzen-land-20200101T000000Z.tar");
    fs::write(&foreign, "eines anderen Kreises").unwrap();
    let mut created = Vec::new();
    for offset in ["-2s", "-1s", "+0s"] {
        // Backup file names have a resolution of one second.
        let data = node
            .run_with(
                &["backup", "create", "--json"],
                &[("KREISNETZ_TEST_NOW", offset)],
            )
            .ok()
            .json()["data"]
            .clone();
        created.push((
            data["file"].as_str().unwrap().to_owned(),
            data["removed"].clone(),
        ));
    }
    assert_eq!(
        created[2].1,
        serde_json::json!([created[0].0]),
        "the oldest backup is removed"
    );
    assert!(foreign.exists() && !std::path::Path::new(&created[0].0).exists());

    let file = node.home.parent().unwrap().join("sicherung.tar");
    fs::copy(&created[2].0, &file).unwrap();
    let restore = [
        "backup",
        "restore",
        file.to_str().unwrap(),
        "--replace",
        "--yes",
        "--json",
    ];
    node.run(&restore).fails(5, "home_in_use");
    assert_eq!(node.stop(), 0);
    let status = node.line("status --json").json()["data"]["backup"].clone();
    assert!(
        status["age_s"].as_u64().is_some_and(|age| age < 3_600) && status["last_at"].is_string(),
        "{status}"
    );
    let key = fs::read(node.home.join("keys/signing.key")).unwrap();
    let data = node.run(&restore).ok().json()["data"].clone();
    let aside = std::path::PathBuf::from(data["replaced"].as_str().unwrap());
    assert_eq!(
        fs::read(aside.join("keys/signing.key")).unwrap(),
        key,
        "nothing is lost"
    );
    assert!(aside.join("sicherungen").exists());
    let keyless = node.line("run");
    assert!(
        keyless.code == 24 && keyless.stderr.contains("recover"),
        "{keyless:?}"
    );

    // Leftovers of an interrupted restore are also moved aside, including unrelated files.
    fs::write(node.home.join("notiz.txt"), "unsere").unwrap();
    node.run(&["backup", "restore", file.to_str().unwrap(), "--json"])
        .fails(5, "already_initialised");
    let again = node.run(&restore).ok().json()["data"]["replaced"]
        .as_str()
        .unwrap()
        .to_owned();
    assert_eq!(
        fs::read_to_string(std::path::Path::new(&again).join("notiz.txt")).unwrap(),
        "unsere"
    );
}

#[test]
fn error_for_damaged_store_suggests_restoring() {
    let mut town = Town::started(1);
    let folder = town.folder().to_str().unwrap().to_owned();
    let node = &mut town.nodes[0];
    publish(node, "landraeume", "LandRäume");
    let created = node
        .run(&["backup", "create", &folder, "--json"])
        .ok()
        .json();
    assert_eq!(node.stop(), 0);
    let store = node.home.join("store.redb");
    let intact = fs::read(&store).unwrap();
    let mut overwritten = intact.clone();
    overwritten[4096..].fill(7);
    for damaged in [&[7; 9000], &intact[..intact.len() / 2], &overwritten] {
        for command in ["run", "status", "inbox", "doctor"] {
            fs::write(&store, damaged).unwrap();
            let ran = node.run(&[command]);
            assert!(
                ran.stderr.contains("backup restore --replace"),
                "{command}: {ran:?}"
            );
        }
    }
    let file = created["data"]["file"].as_str().unwrap();
    // An interrupted `init` must not affect the restored home.
    let journal = kreisnetz_home::Home::new(&node.home).init_journal();
    fs::write(&journal, "").unwrap();
    node.run(&["backup", "restore", "--replace", file, "--yes"])
        .ok();
    assert!(!journal.exists());
    node.line("show uelzen/landraeume").ok();
}
