//! What the commands tell an administrator who is alone, mistypes, waits or restores.

use std::fs;

use crate::charter::run_line;
use crate::town::{Node, Town};

fn fails_check(node: &Node, id: &str) -> bool {
    node.failing_checks().iter().any(|failing| failing == id)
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
