//! `charter take` lifts no block and ends no membership on `--yes` alone.

use super::{assert_refused, data, run_line, sign, wait_members};
use crate::bad_days::{amend, id};
use crate::town::{Town, wait_for};

/// Adds a county for which the first one vouches.
fn admit(town: &mut Town, ags: &str, slug: &'static str) {
    town.join(ags, slug);
    let vouch = format!("vouch {}", id(town.nodes.last().unwrap()));
    wait_for("the vouch", || run_line(&town.nodes[0], &vouch).code == 0);
    wait_members(&town.nodes[..1], town.nodes.len() as u64);
}

#[test]
fn file_from_before_a_block_is_refused() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    node.publish_service("bus", "Rufbus");
    data(node, "charter propose --name Heidenetz -o liste.cbor");
    sign(node, "liste.cbor");
    amend(node, "--block uelzen/bus");

    assert_refused(node, "charter take liste.cbor", "charter propose");
    assert_eq!(data(node, "charter")["blocked_entries"][0]["slug"], "bus");
}

#[test]
fn member_that_would_drop_out_must_be_named() {
    let mut town = Town::started(1);
    admit(&mut town, "03351", "celle");
    admit(&mut town, "03353", "harburg");
    let node = &town.nodes[0];
    // With three trustees, the founder's vouch alone admits nobody.
    let propose = "charter propose --trustee celle --trustee harburg -o drei.cbor";
    data(node, propose);
    sign(node, "drei.cbor");
    admit(&mut town, "03151", "gifhorn");

    let node = &town.nodes[0];
    assert_refused(node, "charter take drei.cbor", "--drop gifhorn");
    assert_refused(node, "charter take drei.cbor --drop celle", "gifhorn");
    data(node, "charter take drei.cbor --drop gifhorn");
}

#[test]
fn proposal_says_that_a_dropped_member_stays_by_its_vouches() {
    let mut town = Town::started(1);
    admit(&mut town, "03351", "celle");
    let propose = "charter propose --drop celle -o neu.cbor";
    assert_refused(&town.nodes[0], propose, "celle stays a member");

    let proposed = run_line(&town.nodes[0], &format!("{propose} --name Heide")).ok();
    assert!(
        proposed.stderr.contains("celle stays a member"),
        "{proposed:?}"
    );
}

#[test]
fn stopped_node_learns_of_a_block_before_it_takes_a_file() {
    let mut town = Town::started(1);
    admit(&mut town, "03351", "celle");
    town.nodes[0].publish_service("bus", "Rufbus");
    town.nodes[1].stop();
    data(
        &town.nodes[0],
        "charter propose --name Heidenetz -o liste.cbor",
    );
    sign(&town.nodes[0], "liste.cbor");
    amend(&town.nodes[0], "--block uelzen/bus");

    assert_refused(&town.nodes[1], "charter take liste.cbor", "charter propose");
}
