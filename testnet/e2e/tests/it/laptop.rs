//! A county takes part without ever running a node.

use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::{Command, Stdio};

use crate::assets::DRAFT;
use crate::portals::get;
use crate::recipes::Recipe;
use crate::software::{checkout, differences, sh};
use crate::town::{CommandOutput, Node, PROGRAM, Town, wait_for};

const AGS: &str = "03351";
/// A generous timeout. Otherwise a slow peer could make a command fall back to offline mode or give
/// up copying changes to peers.
const PATIENT: &str = "--timeout=400s";

/// Returns a shell command that runs `script` in `folder`, with `kreisnetz` in its `PATH`.
fn shell(script: &str, folder: &Path) -> Command {
    let programs = folder.join("bin");
    if !programs.exists() {
        fs::create_dir(&programs).unwrap();
        symlink(PROGRAM, programs.join("kreisnetz")).unwrap();
    }

    let mut command = Command::new("sh");
    command
        .args(["-ec", script, "publish.sh"])
        .current_dir(folder)
        .env_clear()
        .env("PATH", format!("{}:/usr/bin:/bin", programs.display()))
        .env("KREISNETZ_TESTNET_RESERVE", "off")
        .env("KREISNETZ_NETWORK__PRIVATE_RANGES", "[\"127.0.0.0/8\"]");
    command
}

fn warnings(output: CommandOutput) -> Vec<String> {
    let response = output.ok().json();
    let warnings = response["warnings"].as_array().unwrap().iter();
    warnings
        .map(|warning| warning["slug"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn county_publishes_files_without_a_server() {
    let mut town = Town::founded(2);
    let folder = town.folder().to_owned();
    let source = checkout(&town);
    let [county, third] = &mut town.nodes[..] else {
        unreachable!()
    };
    county.start();
    county.wait_ready();
    county.publish();

    let setup = format!(
        "kreisnetz --home laptop init --county {AGS} --contact digital@celle.example --proxy none \
         --sheet sheet.txt --no-input --json --network charter.cbor >init.json"
    );
    let recipe = Recipe::load("docs/publishing.md", "Publishing from a script")
        .replace("sudo ", "")
        .replace(
            "--wait 1",
            &format!("--wait 1 --allow-secret template.env {PATIENT}"),
        );
    let [release] = recipe.scripts()[..] else {
        panic!("expected one script")
    };
    CommandOutput::from(shell(&setup, &folder).output().unwrap()).ok();
    let laptop = Node::new("celle", folder.join("laptop"));
    laptop.listen();
    let published = laptop.publish_with(&["--yes", "--json"]);
    assert_eq!(warnings(published), ["awaits_admission"]);

    let created = fs::read_to_string(folder.join("init.json")).unwrap();
    let created: serde_json::Value = serde_json::from_str(&created).unwrap();
    let mail = created["data"]["application"]["mail"].as_str().unwrap();
    let (_, request) = mail.split_once("vouch '").unwrap();
    let (request, _) = request.split_once('\'').unwrap();
    county.run(&["vouch", request, "--yes"]).ok();
    // A newcomer needs the vouches of both trustees.
    third.run(&["vouch", request, "--yes"]).ok();
    third.run(&["sync", PATIENT]).ok();
    let synced = laptop.run(&["sync", PATIENT]).ok().stdout;
    assert!(
        synced.contains("1 other node has the catalog: uelzen"),
        "{synced}"
    );

    let status = laptop.line("status").stdout;
    assert!(status.contains("Last sync"), "{status}");
    assert!(status.contains("without a server"), "{status}");
    let (_, counts) = synced.split_once(" catalogs with ").unwrap();
    let (entries, _) = counts.split_once(' ').unwrap();
    assert!(status.contains(&format!("entries: {entries},")), "{status}");

    // A change made offline is kept, and `sync` hands it over with its files.
    fs::create_dir_all(laptop.home.join("drafts/karte/daten")).unwrap();
    fs::write(laptop.home.join("drafts/karte/daten/a.txt"), "Karte").unwrap();
    laptop.write_draft("karte", DRAFT);
    let mut offline = laptop.command(&["publish", &laptop.drafts(), "--yes", "--json", PATIENT]);
    offline.env("KREISNETZ_NETWORK__PRIVATE_RANGES", "[]");
    let published = CommandOutput::from(offline.output().unwrap());
    let notes = &published.stderr;
    assert!(notes.contains("network.private_ranges"), "{notes}");
    assert_eq!(warnings(published), ["not_handed_over"]);
    let synced = laptop.run(&["sync", PATIENT]).ok().stdout;
    assert!(synced.contains("karte are held by: uelzen"), "{synced}");

    // The second run of the recipe needs no licence, because the licence files are unchanged.
    for (tag, licence) in [("v1.0.0", "MIT OR Apache-2.0"), ("v1.1.0", "")] {
        sh(&source, &format!("git checkout -q {tag}"));
        let mut job = shell(release, &source);
        let job = job
            .arg(tag)
            .env("KREISNETZ_HOME", &laptop.home)
            .env("LICENCE", licence);
        let log = CommandOutput::from(job.output().unwrap()).ok().stdout;
        assert!(log.contains("heidehelfer are held by: uelzen"), "{log}");
    }
    let publisher = county.publisher(AGS);
    assert_eq!(publisher.get("conflict"), Some(&serde_json::Value::Null));

    // The third member has never run a node either.
    for (slug, file, content) in [
        ("heidehelfer", ".env.example", "PORT=8080\n"),
        ("karte", "daten/a.txt", "Karte"),
    ] {
        let mut download = third.command(&["get", &format!("{AGS}/{slug}"), "--to", slug, PATIENT]);
        CommandOutput::from(download.current_dir(&folder).output().unwrap()).ok();
        let saved = fs::read_to_string(folder.join(slug).join(file));
        assert_eq!(saved.unwrap(), content);
    }
    assert_eq!(differences(&source, &folder.join("heidehelfer")), "");

    // A service that starts while `web` has the home waits for it.
    let mut web = third.command(&["web"]);
    let mut web = web.stdout(Stdio::piped()).spawn().unwrap();
    let mut url = String::new();
    BufReader::new(web.stdout.take().unwrap())
        .read_line(&mut url)
        .unwrap();
    let port = url.trim().strip_prefix("http://127.0.0.1:").unwrap();
    let status = get(port.trim_end_matches('/').parse().unwrap(), "/", &[]).0;
    third.spawn();
    wait_for("the service to wait", || {
        third.log().contains("waiting_for_command")
    });
    web.kill().unwrap();
    web.wait().unwrap();
    assert_eq!(status, 200);
    third.wait_ready();
}

#[test]
fn second_web_names_the_address_of_the_first() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let mut command = node.command(&["web"]);
    let mut first = crate::town::Running(command.stdout(Stdio::piped()).spawn().unwrap());
    let mut url = String::new();
    BufReader::new(first.stdout.take().unwrap())
        .read_line(&mut url)
        .unwrap();

    assert!(url.starts_with("http://127.0.0.1:"), "{url}");
    assert_eq!(node.data("web")["url"], url.trim());
}
