//! What the commands tell an administrator who is alone, mistypes, waits or restores.

use std::fs;

use crate::charter::{assert_refused, data, run_line};
use crate::town::{Node, Town};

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
        it@lüneburg.de\nit@xn--lneburg-n2a.de\n\n\n";
    let words = ["init", "--found", "--dry-run", "--sheet", &stade.sheet()];
    let asked = stade.converse(&words, answers).ok().stderr;
    assert!(asked.contains("stade"), "{asked}");
    assert!(asked.contains("it@xn--lneburg-n2a.de"), "{asked}");
}

#[test]
fn lone_founder_passes_the_doctor() {
    let town = Town::founded(1);
    town.nodes[0].run(&["doctor"]).ok();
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
    run_line(uelzen, &recover).ok();
    assert_eq!(uelzen.title("uelzen/bus").unwrap(), "Rufbus");
}

#[test]
fn recover_asks_about_theft_only_below_changes() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    uelzen.publish_service("bus", "Rufbus");
    let restore = back_up(uelzen);
    uelzen.recover(&[]).ok();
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
