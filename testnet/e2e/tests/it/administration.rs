//! What the commands tell an administrator who is alone, mistypes, waits or restores.

use std::fs;
use std::io::{BufRead, BufReader};
use std::process::Stdio;

use crate::bad_days::amend;
use crate::charter::{assert_refused, data, run_line};
use crate::compromised_keys::publish_asset;
use crate::connecting::invitation;
use crate::erasure::wait_error;
use crate::retention::has_file;
use crate::town::{Node, Town, service, wait_for};

fn fails_check(node: &Node, id: &str) -> bool {
    node.failing_checks().iter().any(|failing| failing == id)
}

/// Creates a backup, and returns the command line that restores it.
fn back_up(node: &Node) -> String {
    let file = data(node, "backup create .")["file"].take();
    format!("backup restore --replace {}", file.as_str().unwrap())
}

#[test]
fn init_explains_wrong_answers_until_one_is_right() {
    let town = Town::unfounded(0);
    let stade = town.visitor("stade");
    let answers = "x\ny\nz\nLandkreis Sade\nStade\n\
        it@lüneburg.de\nit@xn--lneburg-n2a.de\n\n\n\n";
    let words = ["init", "--found", "--dry-run", "--sheet", &stade.sheet()];
    let asked = stade.converse(&words, answers).ok().stderr;
    assert!(asked.contains("stade"), "{asked}");
    assert!(asked.contains("it@xn--lneburg-n2a.de"), "{asked}");
}

#[test]
fn second_init_says_that_it_kept_the_keys() {
    let town = Town::unfounded(0);
    let stade = town.visitor("stade");
    let words = [
        "init",
        "--found",
        "--county",
        "stade",
        "--contact",
        "it@stade.example",
        "--sheet",
        &stade.sheet(),
        "--yes",
    ];
    for is_repeated in [false, true] {
        let said = stade.run(&words).ok().stdout;
        assert_eq!(said.contains("Keys kept"), is_repeated, "{said}");
    }
}

#[test]
fn lone_founder_passes_the_doctor() {
    let town = Town::founded(1);
    town.nodes[0].line("doctor").ok();
}

#[test]
fn lone_founder_can_leave() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    uelzen.publish_service("bus", "Rufbus");

    let left = run_line(uelzen, &format!("leave --sheet {}", uelzen.sheet())).ok();
    assert!(left.stderr.contains("no other member"), "{left:?}");
    assert!(!uelzen.home.join("keys/signing.key").exists());
}

#[test]
fn recover_gives_a_trustee_a_complete_command() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    uelzen.publish_service("bus", "Rufbus");

    let recovered = uelzen.recover(&["--put-back=false"]).ok().json();
    let warnings = recovered["warnings"].as_array().unwrap();
    let mut messages = warnings.iter().filter_map(|one| one["message"].as_str());
    let (_, flags) = messages
        .find_map(|message| message.split_once("charter propose "))
        .unwrap();
    let proposed = run_line(uelzen, &format!("charter propose {flags}")).ok();
    let peer = recovered["data"]["peer_id"].as_str().unwrap();
    assert!(proposed.stdout.contains(peer), "{proposed:?}");
}

#[test]
fn recover_names_the_backup_of_a_lone_county() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    uelzen.publish_service("bus", "Rufbus");
    let folder = town.folder().display();
    run_line(uelzen, &format!("config set backup.dir {folder}")).ok();
    let file = data(uelzen, "backup create")["file"].take();
    fs::remove_file(uelzen.home.join("store.redb")).unwrap();

    let recover = format!("recover --sheet {}", uelzen.sheet());
    let restore = format!("backup restore --replace {}", file.as_str().unwrap());
    assert_refused(uelzen, &recover, &restore);
    fs::remove_file(uelzen.home.join("charter.cbor")).unwrap();
    assert_refused(uelzen, "recover", &restore);

    run_line(uelzen, &restore).ok();
    run_line(uelzen, &format!("{recover} --offline")).ok();
    assert_eq!(uelzen.title("uelzen/bus").unwrap(), "Rufbus");
}

#[test]
fn recover_asks_about_theft_only_below_changes() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    uelzen.publish_service("bus", "Rufbus");
    let restore = back_up(uelzen);
    uelzen.recover(&["--put-back=false"]).ok();
    run_line(uelzen, "export bundle -o same.bundle").ok();
    uelzen.publish_service("lotse", "Lotse");
    run_line(uelzen, "export bundle -o changed.bundle").ok();
    run_line(uelzen, &restore).ok();

    let questions = |bundle: &str| {
        let from = format!("--from={}", town.folder().join(bundle).display());
        let words = ["recover", "--dry-run", "--sheet", &uelzen.sheet(), &from];
        uelzen.converse(&words, "n\n").ok().stderr
    };
    assert!(!questions("same.bundle").contains("stolen"));
    let asked = questions("changed.bundle");
    let (shown, _) = asked.split_once("stolen").unwrap();
    assert!(shown.contains("lotse"), "{asked}");
}

#[test]
fn restored_files_of_an_erased_entry_are_deleted() {
    let mut town = Town::founded(1);
    let uelzen = &mut town.nodes[0];
    publish_asset(uelzen, "kuubu", "1.0.0");
    let restore = back_up(uelzen);
    uelzen.withdraw("kuubu", "personal-data");
    run_line(uelzen, "export bundle -o all.bundle").ok();
    run_line(uelzen, &restore).ok();
    assert!(has_file(uelzen, "1.0.0"));

    let recover = format!(
        "recover --from all.bundle --stolen=false --sheet {}",
        uelzen.sheet()
    );
    run_line(uelzen, &recover).ok();
    uelzen.start();
    wait_for("the deletion", || !has_file(uelzen, "1.0.0"));
}

#[test]
fn resolving_deletes_the_blocked_version() {
    let town = Town::started(1);
    let uelzen = &town.nodes[0];
    publish_asset(uelzen, "kuubu", "1.0.0");
    let mut celle = town.visitor("celle");
    celle.run(&["connect", &invitation(uelzen)]).ok();
    let init = format!(
        "init --county celle --contact it@celle.example --sheet {}",
        celle.sheet()
    );
    run_line(&celle, &init).ok();
    celle.listen();
    celle.start();
    celle.wait_peers(1);
    run_line(&celle, "adopt uelzen/kuubu").ok();
    publish_asset(uelzen, "kuubu", "2.0.0");

    amend(uelzen, "--block uelzen/kuubu");
    wait_error(&celle, "uelzen/kuubu", "blocked");
    wait_for("the warning", || fails_check(&celle, "files_to_delete"));
    // The publisher hides its files, and serves them again, in a task of its own.
    let serves_files = || {
        let kept = kreisnetz_blobs::read_all(&uelzen.home.join("blobs")).unwrap();
        kept.values().any(|kept| !kept.retention.is_erased)
    };
    wait_for("the hiding of the files", || !serves_files());
    amend(uelzen, "--unblock uelzen/kuubu");
    wait_for("the entry", || celle.title("uelzen/kuubu").is_some());
    wait_for("the return of the files", serves_files);

    let resolve = "resolve uelzen/kuubu@1.0.0 --gone";
    assert!(celle.status().to_string().contains(resolve));
    run_line(&celle, "download uelzen/kuubu").ok();
    run_line(&celle, resolve).ok();
    wait_for("the end of the warning", || {
        !fails_check(&celle, "files_to_delete")
    });
}

#[test]
fn refused_value_is_not_blamed_on_the_file() {
    let town = Town::founded(1);
    let set = run_line(&town.nodes[0], "config set web.enabled ja");
    assert!(set.stderr.contains("nothing was written"), "{set:?}");
    assert!(!set.stderr.contains("config.toml"), "{set:?}");
}

#[test]
fn missing_backup_folder_is_reported() {
    let town = Town::founded(1);
    let set = run_line(&town.nodes[0], "config set backup.dir missing").ok();
    assert!(set.stderr.contains("Backups fail"), "{set:?}");
}

#[test]
fn unpublishable_address_is_reported() {
    let mut town = Town::founded(1);
    let report = town.folder().join("report.txt");
    let uelzen = &mut town.nodes[0];
    let set = run_line(uelzen, "config set network.external nas.intern:4480").ok();
    assert!(set.stderr.contains("will not be published"), "{set:?}");

    uelzen.start();
    uelzen.wait_ready();
    assert!(fails_check(uelzen, "address_stale"));
    run_line(uelzen, "doctor --report report.txt");
    let report = fs::read_to_string(report).unwrap();
    assert!(!report.contains("nas.intern"), "{report}");
}

#[test]
fn guest_does_not_hide_that_no_member_is_connected() {
    let mut town = Town::founded(2);
    let mut guest = town.visitor("guest");
    let [uelzen, member] = &mut town.nodes[..] else {
        unreachable!()
    };
    uelzen.start();
    let port = crate::portals::restart_with_web(uelzen);
    uelzen.publish();
    guest.run(&["connect", &invitation(uelzen)]).ok();
    guest.listen();
    guest.start();
    uelzen.wait_peers(1);

    let is_cut_off = || {
        uelzen
            .line("status")
            .stdout
            .contains("no other member is connected")
    };
    assert!(is_cut_off());
    let (_, _, page) = crate::portals::get(port, "/status?lang=en", &[]);
    assert!(!page.contains("Connection to another node"), "{page}");
    assert!(page.contains("</b> no other member is connected"), "{page}");
    member.start();
    wait_for("the member", || !is_cut_off());
}

#[test]
fn publish_says_that_it_waits() {
    let town = Town::started(1);
    let uelzen = &town.nodes[0];
    uelzen.write_draft("bus", &service("Rufbus"));
    assert_says(
        uelzen,
        &["publish", &uelzen.draft("bus"), "--yes", "--wait=1"],
        "passing on",
    );
}

/// Runs a command for a screen reader until it prints `text`.
fn assert_says(node: &Node, words: &[&str], text: &str) {
    let mut command = node.command(words);
    command.env("ACCESSIBLE", "1").stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    let mut lines = BufReader::new(child.stderr.take().unwrap()).lines();
    let has_said = lines.any(|line| line.unwrap().contains(text));
    child.kill().unwrap();
    child.wait().unwrap();
    assert!(has_said);
}

#[test]
fn recover_counts_the_starter_content() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    uelzen.publish_service("bus", "Rufbus");
    run_line(uelzen, "publish --starter").ok();

    let recover = format!("recover --dry-run --sheet {}", uelzen.sheet());
    let preview = run_line(uelzen, &recover).ok().stdout;
    assert!(
        preview.contains("Rufbus") && preview.lines().count() < 24,
        "{preview}"
    );
}

#[test]
fn proposal_takes_the_addresses_that_a_trustee_has_published() {
    let town = Town::unfounded(0);
    let mut stade = town.visitor("stade");
    let init = "init --found --county stade --contact it@stade.example --sheet";
    run_line(&stade, &format!("{init} {}", stade.sheet())).ok();
    stade.listen();
    run_line(
        &stade,
        &format!("config set network.external 127.0.0.1:{}", stade.port),
    )
    .ok();
    stade.start();
    stade.wait_ready();
    wait_for("the published address", || {
        let shown = run_line(&stade, "show stade/node --json");
        shown.stdout.contains(&format!("/tcp/{}", stade.port))
    });

    let proposed = run_line(&stade, "charter propose --name Nord -o next.cbor").ok();
    assert!(
        proposed.stdout.contains(&stade.port.to_string()),
        "{proposed:?}"
    );
}

#[test]
fn exit_code_outlives_the_reader_of_the_output() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    std::fs::remove_file(node.home.join("keys/signing.key")).unwrap();
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);

    let unread = node.command(&["status"]).stdout(writer).output().unwrap();
    let usual = node.line("status").code;
    assert_ne!(usual, 0);
    assert_eq!(unread.status.code(), Some(usual));
}
