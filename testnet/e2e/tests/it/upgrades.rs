//! This version reads what every release has written, and shares a network with the one before it.
//!
//! If a test here fails, a format has changed without a migration. Never write the files of a
//! published release again; CONTRIBUTING.md says what to do instead.

mod fixtures;
mod mixed_network;

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::path::PathBuf;

use self::fixtures::{
    ADOPTED, COUNTY_LIST_DATE, ENTRIES, Fixture, HIDDEN, IGNORED, OWN_ASSET, RECALLED, REMOVED,
    SAVED, SYNONYM, UNREACHABLE_RELAY, USE,
};
use crate::charter::data;
use crate::proposals::{approve_guide, assert_proposals_stay_closed};
use crate::recall::warnings::messages;
use crate::releases::{RECALLED_ELSEWHERE, recall, share, shown};
use crate::software::{self, assert_refused, assert_says, sh};
use crate::town::{Node, Town, wait_for};

#[test]
fn home_of_another_format_is_refused_and_left_unchanged() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    node.publish_service("bus", "Rufbus");
    let folder = town.folder().to_str().unwrap();
    let backup = data(node, &format!("backup create {folder}"));
    let backup = backup["file"].as_str().unwrap();
    fs::remove_file(kreisnetz_home::Home::new(&node.home).format_marker()).unwrap();

    let checksums = "find . -type f -exec sha256sum {} + | sort";
    sh(&node.home, &format!("{checksums} >{folder}/before"));
    for command in [
        &["status"][..],
        &["withdraw", "bus", "--reason", "mistake", "--yes"],
        &["config", "set", "backup.keep", "3"],
        &["backup", "restore", backup, "--files-only"],
    ] {
        node.run(&[command, &["--json"]].concat())
            .fails(41, "store_incompatible");
    }
    sh(&node.home, &format!("{checksums} | cmp {folder}/before"));

    node.line("version").ok();
    node.run(&["backup", "restore", backup, "--replace", "--yes"])
        .ok();
    assert_eq!(node.title("uelzen/bus").as_deref(), Some("Rufbus"));
}

#[test]
fn stopped_home_of_each_release_is_read() {
    for fixture in Fixture::all() {
        let node = fixture.home();
        assert_has_entries(&node);
        assert!(node.failing_checks().contains(&"foreign_head".to_owned()));
        node.run(&["backup", "create", &fixture.path("")]).ok();
    }
}

#[test]
fn home_of_each_release_runs_with_its_keys_and_memory() {
    for fixture in Fixture::all() {
        let mut node = fixture.home();
        // The second start meets what a migration has left.
        node.start();
        node.wait_ready();
        node.stop();
        // The state of the mail is read only while mail is on.
        node.set("mail.relay", UNREACHABLE_RELAY);
        node.start();
        node.wait_ready();

        assert_has_entries(&node);
        node.wait_hits("Leitstelle", &["uelzen/rufbus"]);
        assert!(node.failing_checks().contains(&"foreign_head".to_owned()));
        assert_eq!(messages(&node, "recall")[0]["read"], true);
        assert_eq!(data(&node, &format!("trust {IGNORED}"))["ignored"], true);
        let undo = node.line("undo --dry-run --json").ok();
        assert!(undo.stdout.contains(USE), "{undo:?}");

        // Its publisher has since replaced this version, so only the pin keeps it.
        assert_eq!(download(&node, &format!("{ADOPTED}@1.0.0")), "1.0.0");
        assert_keeps_own_work(&node);
        assert!(!node.log().contains("mail_lost"), "{}", node.log());
    }
}

#[test]
fn software_documents_and_services_of_each_release_stay_whole() {
    for fixture in Fixture::all() {
        let mut node = fixture.home();
        node.start();
        node.wait_ready();

        let saved = software::download(&node, software::REF);
        sh(saved.path(), "test -x install.sh; test -L LIESMICH.md");
        let shown = node.run(&["show", software::REF, "--json"]).ok();
        assert_says(&shown, &["Erste Fassung.", "Unsicher"]);

        node.wait_hits("Schöpfwerk", &["uelzen/regeln"]);
        let joinable = node.line("list all --where availability=joinable").ok();
        assert_says(&joinable, &["uelzen/raeume"]);
    }
}

#[test]
fn warnings_and_proposals_of_each_release_keep_their_state() {
    for fixture in Fixture::all() {
        let mut home = fixture.home();
        home.start();
        home.wait_ready();
        assert_eq!(warned_versions(&home), ["5.0.0"]);
        assert_eq!(home.status()["proposals"], 1);
        assert_proposals_stay_closed(&home);
        home.stop();

        let restored = fixture.restored();
        assert_eq!(warned_versions(&restored), ["5.0.0"]);
        assert_eq!(restored.status()["proposals"], 1);
        assert_proposals_stay_closed(&restored);
    }
}

#[test]
fn ids_of_each_release_still_identify_recalled_files() {
    for fixture in Fixture::all() {
        let mut node = fixture.home();
        node.start();
        node.wait_ready();

        // These recalls take their IDs from the catalog. That of 1.0 is in the fixture.
        recall(&node, "1.1").ok();
        recall(&node, "1.2").ok();
        // Without the asset, only the recalls can identify the files.
        node.withdraw("leitfaden", "mistake");
        for text in ["1.0", "1.1", "1.2"] {
            assert_refused(&share(&node, text, "--version 2.0"), RECALLED_ELSEWHERE);
        }
        share(&node, "2.0", "--version 2.0").ok();
    }
}

#[test]
fn alarm_of_each_release_still_reverts_a_theft() {
    for fixture in Fixture::all() {
        let node = fixture.home();
        assert!(node.title("uelzen/beute").is_some());

        fixture.recover(&node, &["--stolen", "--put-back=false", "--offline"]);
        assert_eq!(node.title("uelzen/beute"), None);
        assert_has_entries(&node);
    }
}

#[test]
fn backup_of_each_release_is_restored() {
    for fixture in Fixture::all() {
        let node = fixture.restored();
        assert_has_entries(&node);
        assert_keeps_own_work(&node);
    }
}

#[test]
fn partner_of_each_release_is_read_and_recovers_with_two_sheets() {
    for fixture in Fixture::all() {
        let partner = fixture.home().publisher("rechenzentrum");
        assert_eq!(partner["publisher"]["admission"], "admitted");

        let [first, third] = ["partner-1.txt", "partner-3.txt"].map(|name| fixture.path(name));
        let line = format!("recover --offline --sheet {first} --sheet {third}");
        data(&fixture.node("partner-home"), &line);
    }
}

#[test]
fn bundle_of_each_release_is_read() {
    for fixture in Fixture::all() {
        let reader = fixture.node("reader");
        reader
            .run(&["connect", &fixture.path("catalogs.bundle")])
            .ok();
        assert_has_entries(&reader);
    }
}

#[test]
fn reader_and_invitation_of_each_release_are_read() {
    for fixture in Fixture::all() {
        assert_has_entries(&fixture.node("reader-home"));

        // Nobody listens at the invitation's address.
        let invitation = fs::read_to_string(fixture.path("invitation.txt")).unwrap();
        let connected = fixture.node("new").run(&["connect", &invitation, "--json"]);
        assert_eq!(connected.json()["error"]["slug"], "timeout");
    }
}

#[test]
fn history_of_each_release_is_read() {
    for fixture in Fixture::all() {
        let node = fixture.home();
        assert_eq!(crate::charter::version(&node), 2);
        assert!(node.publisher("uelzen")["conflict"]["seq"].is_u64());
        let recovered = node.publisher("luechow-dannenberg");
        assert!(recovered["heads"][0]["epoch"].as_u64() > Some(1));
        assert_says(&node.line("show luechow-dannenberg"), &["! left "]);
        assert_says(&node.line("show uelzen/wappen --json"), &["logo.png"]);

        // 0.9 is withdrawn, and the recall of 1.1 has an all-clear.
        let releases = shown(&node)["releases"].take();
        let states: Vec<_> = releases
            .as_array()
            .unwrap()
            .iter()
            .map(|release| [&release["version"], &release["state"]])
            .collect();
        assert_eq!(
            states,
            [["1.2", "offered"], ["1.1", "earlier"], ["1.0", "recalled"]]
        );
    }
}

#[test]
fn site_of_each_release_is_read_and_replaced() {
    for fixture in Fixture::all() {
        let site = fixture.path("site");
        let reader = fixture.node("reader");
        reader.run(&["connect", &serve(site.clone().into())]).ok();
        assert_has_entries(&reader);

        let mut node = fixture.home();
        node.start();
        node.wait_ready();
        let page = PathBuf::from(&site).join("entries/uelzen/hospitation/index.html");
        assert!(page.exists());
        node.withdraw("hospitation", "personal-data");
        wait_for("the warning", || {
            node.failing_checks().contains(&"site_outdated".to_owned())
        });
        node.run(&["export", "site", &site]).ok();
        assert!(!page.exists());
        // From 0.15.0 on, the record names the folder in which the site was first written.
        for folder in recorded_sites(&node)
            .iter()
            .filter(|folder| **folder != site)
        {
            node.run(&["export", "site", folder, "--forget"]).ok();
        }
        assert!(!node.failing_checks().contains(&"site_outdated".to_owned()));
    }
}

#[test]
fn settings_of_each_release_are_accepted() {
    for fixture in Fixture::all() {
        let node = fixture.node("configured");
        fs::create_dir(&node.home).unwrap();
        fs::copy(fixture.path("settings.toml"), node.home.join("config.toml")).unwrap();
        node.line("config check").ok();

        fs::copy(fixture.path("counties.csv"), node.home.join("counties.csv")).unwrap();
        assert_eq!(data(&node, "version")["counties"], COUNTY_LIST_DATE);
    }
}

#[test]
fn saved_folders_of_each_release_stay_recorded() {
    let mut versions = Vec::new();
    for fixture in Fixture::all() {
        let listed = fixture.home().line("update --json").json();
        let items = listed["data"]["items"].as_array().unwrap().iter();
        let folders = items.filter(|item| item["ref"] == SAVED && item["folder"].is_string());
        versions.extend(folders.map(|item| item["version"].clone()));
    }
    assert!(!versions.is_empty() && versions.iter().all(|version| version == "2.0.0"));
}

fn recorded_sites(node: &Node) -> Vec<String> {
    let records = kreisnetz_home::site_records::list(&kreisnetz_home::Home::new(&node.home));
    let texts = records.unwrap().into_iter().flat_map(fs::read_to_string);
    texts
        .filter_map(|text| kreisnetz_home::site_records::folder_in(text.lines().next()?))
        .collect()
}

fn assert_has_entries(node: &Node) {
    for (reference, title) in ENTRIES {
        assert_eq!(node.title(reference).as_deref(), Some(title), "{reference}");
    }
    for (reference, slug) in REMOVED {
        let shown = node.run(&["show", reference, "--json"]).json();
        assert_eq!(shown["error"]["slug"], slug, "{reference}");
    }
}

/// Returns the versions of [`RECALLED`] that have an open warning.
fn warned_versions(node: &Node) -> Vec<String> {
    let shown = data(node, &format!("show {RECALLED}"));
    let releases = shown["unresolved"][0]["unresolved"]["releases"]
        .as_array()
        .unwrap();
    releases
        .iter()
        .map(|release| release["version"].as_str().unwrap().to_owned())
        .collect()
}

/// Checks what both a home and its backup hold, and that the running node can sign.
fn assert_keeps_own_work(node: &Node) {
    assert_eq!(download(node, OWN_ASSET), "3.0.0");
    node.run(&["show", HIDDEN, "--json"]).fails(21, "blocked");
    wait_for("the synonym", || {
        node.search(SYNONYM).contains(&"uelzen/rufbus".to_owned())
    });

    let uses = node.line("adoptions --json").ok().json();
    let uses = uses["data"]["items"].as_array().unwrap();
    assert!(
        uses.iter().any(|item| item["version"] == "1.0.0"),
        "{uses:?}"
    );

    assert!(uses.iter().any(|item| item["title"] == "Deichbuch"));

    node.run(&["adopt", USE, "--stage", "ended", "--yes"]).ok();
    node.withdraw(USE, "mistake");
    node.line("undo --yes").ok();
    assert!(node.text_of(USE).contains("ended"));

    let log = || fs::read_to_string(node.home.join("proposals/log.jsonl")).unwrap_or_default();
    let earlier_log = log();
    approve_guide(node);
    assert!(log().starts_with(&earlier_log));
    assert_eq!(node.title("uelzen/termine").as_deref(), Some("Termine"));
}

/// Returns the text of an asset's one file.
fn download(node: &Node, reference: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    node.run(&[
        "download",
        reference,
        "--to",
        folder.path().to_str().unwrap(),
        "--yes",
    ])
    .ok();
    fs::read_to_string(folder.path().join("data.txt")).unwrap()
}

/// Serves the files in `folder` until the tests end, and returns its URL.
fn serve(folder: PathBuf) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}/", listener.local_addr().unwrap());
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let lines = BufReader::new(&stream).lines().map(Result::unwrap);
            let head: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
            let path = head[0].split(' ').nth(1).unwrap();
            let (status, body) = match fs::read(folder.join(&path[1..])) {
                Ok(body) => ("200 OK", body),
                Err(_) => ("404 Not Found", Vec::new()),
            };

            let length = body.len();
            write!(
                stream,
                "HTTP/1.1 {status}\r\nContent-Length: {length}\r\nConnection: close\r\n\r\n"
            )
            .unwrap();
            stream.write_all(&body).unwrap();
        }
    });
    url
}
