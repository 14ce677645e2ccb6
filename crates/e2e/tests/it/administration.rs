//! What the commands tell an administrator who is alone, mistypes, waits or restores.

use std::fs;

use crate::charter::run_line;
use crate::town::{Node, Town};

fn fails_check(node: &Node, id: &str) -> bool {
    node.failing_checks().iter().any(|failing| failing == id)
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
