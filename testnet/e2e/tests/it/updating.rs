//! `update` keeps a saved folder current, and never loses what the county has done to it.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::PathBuf;

use serde_json::{Value, json};

use crate::charter::{data, run_line};
use crate::recall::warnings::{is_warned, settle};
use crate::software::{assert_refused, assert_says, run, sh};
use crate::town::{Node, Town};

/// Returns a town whose second county has adopted 1.0 into the folder `app`.
fn adopted() -> Town {
    let town = Town::started(2);
    sh(town.folder(), "git init -q source");
    release(
        &town,
        "1.0",
        "mkdir lib; echo 'port = 80' > app.ini; echo old > lib/old.php; echo Hallo > README",
    );
    data(
        &town.nodes[1],
        "adopt uelzen/app --stage operation --to app",
    );
    town
}

fn release(town: &Town, version: &str, change: &str) {
    let source = town.folder().join("source");
    let script = format!(
        "{change}; echo {version} > VERSION; git add -A; git commit -qm x; git tag -m 'Neu in {version}' v{version}"
    );
    sh(&source, &script);
    let line = "publish . --title App --summary Programm --licence none --yes";
    run(&town.nodes[0], &source, line).ok();
    settle(town);
}

fn path(node: &Node, name: &str) -> PathBuf {
    node.home.with_file_name(name)
}

fn read(node: &Node, name: &str) -> String {
    fs::read_to_string(path(node, name))
        .unwrap()
        .trim()
        .to_owned()
}

/// Returns the exit code of the list, and the version and the state of each row.
fn listed(node: &Node) -> (i32, Value) {
    let output = run_line(node, "update --json");
    let items = output.json()["data"]["items"].take();
    let rows = items.as_array().unwrap().iter();
    let rows = rows.map(|item| json!([item["version"], item["state"]]));
    (output.code, rows.collect())
}

#[test]
fn folder_follows_the_offer_and_keeps_the_countys_files() {
    let town = adopted();
    let user = &town.nodes[1];
    assert_eq!(listed(user), (0, json!([["1.0", "current"]])));
    assert_eq!(run_line(user, "update -q").ok().stdout, "");
    fs::write(path(user, "app/app.ini"), "port = 8080").unwrap();
    fs::write(path(user, "app/data.db"), "Daten").unwrap();

    release(&town, "1.1", "git rm -q lib/old.php");
    release(&town, "1.2", "mkdir src; echo new > src/new.php");
    assert_eq!(listed(user), (3, json!([["1.0", "outdated"]])));
    let folder = path(user, "app").display().to_string();
    assert_eq!(user.data("inbox")["items"][0]["folders"], json!([folder]));
    assert_says(&run_line(user, "update -q"), &[&folder]);

    let preview = run_line(user, "update app --dry-run").ok();
    assert_says(
        &preview,
        &["Neu in 1.1", "Neu in 1.2", "1 added, 1 changed, 1 removed"],
    );
    assert_eq!(read(user, "app/VERSION"), "1.0");

    let updated = data(user, "update app");
    assert_eq!(updated["earlier"][0]["version"], "1.0");
    let tree = sh(
        &path(user, "app"),
        "find . -mindepth 1 | LC_ALL=C sort | xargs",
    );
    assert_eq!(
        tree.trim(),
        "./README ./VERSION ./app.ini ./data.db ./src ./src/new.php"
    );
    assert_eq!(read(user, "app/app.ini"), "port = 8080");
    assert_eq!(listed(user), (0, json!([["1.2", "current"]])));
    assert_eq!(user.data("adoptions")["items"][0]["version"], "1.2");
}

#[test]
fn hint_for_a_removed_file_offers_no_new_one() {
    let town = adopted();
    let user = &town.nodes[1];
    fs::write(path(user, "app/README"), "Notizen").unwrap();
    release(&town, "1.1", "git rm -q README");

    assert_refused(
        &run_line(user, "update app"),
        &["--keep README", "Otherwise delete it"],
    );
    fs::remove_file(path(user, "app/README")).unwrap();
    run_line(user, "update app").ok();
}

#[test]
fn conflict_changes_nothing_until_the_file_is_kept() {
    let town = adopted();
    let user = &town.nodes[1];
    fs::write(path(user, "app/app.ini"), "port = 8080").unwrap();
    release(&town, "1.1", "echo 'tls = on' >> app.ini");

    assert_refused(
        &run_line(user, "update app"),
        &["+tls = on", "--keep app.ini"],
    );
    assert_eq!(read(user, "app/VERSION"), "1.0");
    assert_refused(&run_line(user, "resolve uelzen/app@1.1 --gone"), &["1.0"]);

    assert_says(
        &run_line(user, "update app --keep app/app.ini").ok(),
        &["app.ini stays"],
    );
    assert_eq!(
        [read(user, "app/VERSION"), read(user, "app/app.ini")],
        ["1.1", "port = 8080"]
    );
}

#[test]
fn link_of_the_county_is_not_followed() {
    let town = adopted();
    let user = &town.nodes[1];
    fs::rename(path(user, "app/lib"), path(user, "elsewhere")).unwrap();
    symlink("../elsewhere", path(user, "app/lib")).unwrap();
    release(&town, "1.1", "echo changed > lib/old.php");

    assert_refused(&run_line(user, "update app"), &["lib/old.php"]);
    data(user, "update app --keep lib");
    assert_eq!(read(user, "elsewhere/old.php"), "old");
}

#[test]
fn declined_offer_counts_again_after_a_recall() {
    let town = adopted();
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    release(&town, "1.1", "true");
    data(user, "update app");
    data(user, "update app --version 1.0");
    assert_eq!(listed(user), (0, json!([["1.0", "declined"]])));
    assert_eq!(data(user, "update app")["updates"], json!([]));

    data(maker, "recall app@1.0 --reason Unsicher");
    settle(&town);
    assert_eq!(listed(user), (3, json!([["1.0", "outdated"]])));
    assert_says(&user.line("show uelzen/app").ok(), &["Update the folder"]);
    data(user, "update app");
    assert_eq!(read(user, "app/VERSION"), "1.1");
    assert!(is_warned(user));
    assert_eq!(listed(user).0, 3);
    assert_refused(&run_line(user, "update app --version 1.0"), &["recalled"]);

    data(user, "resolve uelzen/app --gone");
    assert_eq!(listed(user), (0, json!([["1.1", "current"]])));
}

#[test]
fn lower_offer_is_taken_only_after_a_recall() {
    let town = adopted();
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    release(&town, "1.1", "true");
    data(user, "update app");
    data(maker, "edit app@1.0 --latest");
    settle(&town);
    assert_eq!(data(user, "update app")["updates"], json!([]));

    data(maker, "recall app@1.1 --reason Unsicher");
    settle(&town);
    let folder = path(user, "app").display().to_string();
    assert_says(
        &run_line(user, "resolve uelzen/app --gone --dry-run"),
        &[&folder],
    );
    let asked = user.converse(&["update", &folder], "y\ny\n").ok();
    assert_says(&asked, &["removed it everywhere"]);
    assert_eq!(read(user, "app/VERSION"), "1.0");
    assert!(!is_warned(user));
}

#[test]
fn moved_folder_needs_its_release_named() {
    let town = adopted();
    let user = &town.nodes[1];
    release(&town, "1.1", "true");
    fs::rename(path(user, "app"), path(user, "moved")).unwrap();
    fs::write(path(user, "moved/app.ini"), "port = 8080").unwrap();
    assert_eq!(listed(user), (0, json!([["1.0", "missing"]])));

    assert_refused(&run_line(user, "update moved"), &["--from"]);
    fs::create_dir(path(user, "other")).unwrap();
    fs::write(path(user, "other/README"), "Hallo\n").unwrap();
    let unrelated = run_line(user, "update other --from uelzen/app@1.0");
    assert_refused(&unrelated, &["1 equal, 3 changed"]);
    data(user, "update app --forget");
    assert_says(
        &run_line(user, "update moved --from uelzen/app@1.0").ok(),
        &["app.ini"],
    );
    assert_eq!(listed(user), (0, json!([["1.1", "current"]])));

    data(user, "update moved --forget");
    assert_eq!(
        fs::read_dir(user.home.join("folder-manifests"))
            .unwrap()
            .count(),
        0
    );
}

#[test]
fn folder_is_not_taken_for_another_release() {
    let town = adopted();
    let user = &town.nodes[1];
    release(&town, "1.1", "true");
    release(&town, "1.2", "true");
    data(user, "update app --forget");
    let wrong = run_line(user, "update app --from uelzen/app@1.2");
    assert_refused(&wrong, &["closer to uelzen/app@1.0"]);
    assert_refused(&run_line(user, "update app"), &["--from"]);

    data(user, "update app --from uelzen/app@1.0");
    assert_eq!(read(user, "app/VERSION"), "1.2");
}

#[test]
fn folder_is_not_taken_for_a_release_that_only_adds_or_removes_a_file() {
    let town = adopted();
    let user = &town.nodes[1];
    release(&town, "1.1", "echo neu > extra");
    release(&town, "1.2", "rm extra README");
    fs::write(path(user, "app/VERSION"), "").unwrap();
    data(user, "update app --forget");
    for wrong in ["1.1", "1.2"] {
        let refused = run_line(user, &format!("update app --from uelzen/app@{wrong}"));
        assert_refused(&refused, &["closer to uelzen/app@1.0"]);
    }
}

#[test]
fn edited_file_speaks_for_the_release_that_has_it() {
    let town = adopted();
    let user = &town.nodes[1];
    release(&town, "1.1", "rm README");
    for edited in ["app/VERSION", "app/README"] {
        fs::write(path(user, edited), "geändert").unwrap();
    }
    data(user, "update app --forget");
    let refused = run_line(user, "update app --from uelzen/app@1.1");
    assert_refused(&refused, &["closer to uelzen/app@1.0"]);

    data(
        user,
        "update app --from uelzen/app@1.0 --keep VERSION --keep README",
    );
}

#[test]
fn interrupted_update_is_finished_even_after_its_recall() {
    let town = adopted();
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    release(&town, "1.1", "echo new > A.php; echo new > lib/new.php");
    let manifest = data(user, "download uelzen/app --to fresh")["manifest"].take();
    data(user, "update fresh --forget");
    fs::copy(path(user, "fresh/A.php"), path(user, "app/A.php")).unwrap();
    let begun = json!({
        "folder": path(user, "app"), "event": "begun", "ref": "uelzen/app", "manifest": manifest,
    });
    let socket = user.home.join("run/control.sock").display().to_string();
    let script =
        format!("curl -fsS --unix-socket '{socket}' http://node/v1/folders --json '{begun}'");
    sh(town.folder(), &script);
    assert_eq!(listed(user), (3, json!([["1.0", "interrupted"]])));

    data(maker, "recall app@1.1 --reason Unsicher");
    settle(&town);
    let updates = data(user, "update app --version 1.0")["updates"].take();
    assert_eq!(
        [
            &updates[0]["after"]["version"],
            &updates[1]["after"]["version"]
        ],
        ["1.1", "1.0"]
    );
    assert!(!path(user, "app/A.php").exists());
}

#[test]
fn list_says_that_the_catalogs_are_old() {
    let mut town = adopted();
    for node in &mut town.nodes {
        node.stop();
    }
    let output = run_line(&town.nodes[1], "update -q --timeout 1s");
    assert_eq!(output.code, 3);
    assert_says(&output, &["could not be refreshed"]);
}

#[test]
fn node_that_runs_only_for_the_command_fetches_the_release() {
    let mut town = adopted();
    town.nodes[1].stop();
    town.nodes[1]
        .line("config set assets.keep_copies false")
        .ok();
    let source = town.folder().join("source");
    sh(
        &source,
        "echo 1.1 > VERSION; git commit -qam x; git tag v1.1",
    );
    run(
        &town.nodes[0],
        &source,
        "publish . --title App --licence none --yes",
    )
    .ok();

    data(&town.nodes[1], "update app");
    assert_eq!(read(&town.nodes[1], "app/VERSION"), "1.1");
}

#[test]
fn way_back_needs_no_other_node() {
    let mut town = adopted();
    town.nodes[1].stop();
    town.nodes[1].set("assets.keep_copies", "false");
    town.nodes[1].start();
    release(&town, "1.1", "true");
    data(&town.nodes[1], "update app");
    data(&town.nodes[1], "resolve uelzen/app@1.0 --gone");
    // Another release makes the node decide once more what it keeps.
    release(&town, "1.2", "true");
    crate::town::wait_for("both releases to be kept like adopted ones", || {
        crate::compromised_keys::retained_for(&town.nodes[1], "Adopted").len() == 2
    });
    for node in &mut town.nodes {
        node.stop();
    }

    // By then, what a user has merely requested is gone.
    town.advance_days(40);
    let user = &mut town.nodes[1];
    user.start();
    user.wait_responsive();
    let back = run_line(user, "update app --version 1.0");
    assert_eq!(read(user, "app/VERSION"), "1.0", "{back:?}");
}

#[test]
fn sync_names_the_folder_with_a_recalled_release() {
    let town = adopted();
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    release(&town, "1.1", "true");
    data(maker, "recall app@1.0 --reason Unsicher");
    settle(&town);
    let command = format!("update {}", path(user, "app").display());
    assert_says(&run_line(user, "sync"), &["RECALLED", &command]);

    data(maker, "recall app@1.1 --reason Unsicher");
    settle(&town);
    let affected = format!("Affected: {}", path(user, "app").display());
    assert_says(&run_line(user, "sync"), &[&affected]);
}

#[test]
fn list_refreshes_the_catalogs_from_the_site() {
    let mut town = adopted();
    town.nodes[1].stop();
    let source = town.folder().join("source");
    sh(
        &source,
        "echo 1.1 > VERSION; git commit -qam x; git tag v1.1",
    );
    let line = "publish . --title App --licence none --yes";
    run(&town.nodes[0], &source, line).ok();
    let site = town.folder().join("www");
    crate::site::export(&town.nodes[0], &site);
    town.nodes[0].stop();

    let server = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let user = &town.nodes[1];
    let address = server.local_addr().unwrap();
    user.set("network.site", &format!("http://{address}/"));
    let bundle = fs::read(site.join("catalogs.bin")).unwrap();
    std::thread::spawn(move || {
        use std::io::{Read, Write};
        for mut client in server.incoming().flatten() {
            let head = format!(
                "HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n",
                bundle.len()
            );
            let _ = client.read(&mut [0; 4096]);
            let _ = client.write_all(&[head.as_bytes(), &bundle].concat());
        }
    });

    let output = run_line(user, "update --json --timeout 2s").json();
    assert_eq!(output["data"]["items"][0]["state"], "outdated", "{output}");
    assert!(!output.to_string().contains("could not be refreshed"));
}
