//! Who keeps the files of which releases, and who serves them.

use kreisnetz_blobs::{Purpose, read_all};

use super::{GUIDE, back_up, recall, release, restore, saved_text};
use crate::charter::{data, run_line, start};
use crate::compromised_keys::{publish_asset, wait_version};
use crate::durability::fails;
use crate::retention::has_file;
use crate::town::{Node, Town, wait_for};

const VERSIONS: [&str; 5] = ["1.0", "2.0", "3.0", "4.0", "5.0"];
const LAST_FINE: [&str; 3] = ["2.0", "3.0", "5.0"];

/// Publishes all [`VERSIONS`], and recalls 4.0.
fn release_all(maker: &Node) {
    for version in VERSIONS {
        release(maker, version).ok();
    }
    recall(maker, "4.0").ok();
}

fn stored_versions(node: &Node) -> Vec<&'static str> {
    let versions = VERSIONS.into_iter();
    versions.filter(|version| has_file(node, version)).collect()
}

#[test]
fn keeper_supplies_the_last_three_fine_releases() {
    let mut town = Town::founded(3);
    town.nodes[2].set("assets.keep_copies", "false");
    start(&mut town.nodes[..1]);
    release_all(&town.nodes[0]);
    start(&mut town.nodes[1..]);
    let [maker, keeper, user] = &mut town.nodes[..] else {
        unreachable!()
    };
    keeper.publish_service("bus", "Rufbus");
    user.wait_title("luechow-dannenberg/bus", "Rufbus");
    wait_version(user, GUIDE, "5.0");
    wait_for("three copies", || {
        keeper.log().matches("files_kept").count() >= 3
    });
    assert_eq!(stored_versions(maker), VERSIONS);
    maker.stop();

    for version in LAST_FINE {
        assert_eq!(saved_text(user, &format!("{GUIDE}@{version}")), version);
    }
    assert_eq!(stored_versions(keeper), LAST_FINE);
}

#[test]
fn backup_has_the_last_three_fine_releases() {
    let mut town = Town::started(1);
    let maker = &mut town.nodes[0];
    release_all(maker);
    let backup = back_up(maker);
    restore(maker, &backup);
    maker.recover(&["--offline"]).ok();
    maker.start();
    maker.wait_ready();

    assert_eq!(stored_versions(maker), LAST_FINE);
    for version in LAST_FINE {
        assert_eq!(saved_text(maker, &format!("{GUIDE}@{version}")), version);
    }

    // It is no fault that the others are missing, even if a recall puts one among the last three.
    recall(maker, "5.0").ok();
    maker.run(&["backup", "verify", &back_up(maker)]).ok();
    for check in ["files_damaged", "no_copy"] {
        assert!(!fails(maker, check), "{check}");
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn adopter_that_is_no_keeper_serves_only_the_offer() {
    let mut town = Town::founded(4);
    for node in &town.nodes {
        node.set("assets.keep_copies", "false");
    }
    start(&mut town.nodes);
    let [maker, adopter, early, late] = &mut town.nodes[..] else {
        unreachable!()
    };
    release(maker, "1.0").ok();
    wait_version(adopter, GUIDE, "1.0");
    data(adopter, "adopt uelzen/leitfaden");
    for node in [&*early, late] {
        wait_version(node, GUIDE, "1.0");
        wait_for("the adoption", || {
            super::shown(node)["adopters_list"][0].is_object()
        });
    }
    wait_adopted_sets(adopter, 1);
    maker.stop();
    assert_eq!(saved_text(early, GUIDE), "1.0");
    early.stop();

    maker.start();
    maker.wait_ready();
    release(maker, "2.0").ok();
    wait_version(late, GUIDE, "2.0");
    // Once the adopter has dealt with a later asset, it has dealt with the new release too.
    publish_asset(maker, "kuubu", "1.0");
    wait_version(adopter, "uelzen/kuubu", "1.0");
    data(adopter, "adopt uelzen/kuubu");
    wait_adopted_sets(adopter, 2);
    maker.stop();

    run_line(late, "download uelzen/leitfaden@1.0 --json").fails(30, "no_holder");
    assert_eq!(saved_text(adopter, "uelzen/leitfaden@1.0"), "1.0");
}

/// Waits until the node has decided to keep `count` adopted sets, and thus whom to serve them.
fn wait_adopted_sets(node: &Node, count: usize) {
    wait_for("the adopted files", || {
        let kept = read_all(&node.home.join("blobs")).unwrap().into_values();
        let adopted = kept.filter(|kept| kept.retention.purpose == Purpose::Adopted);
        adopted.count() == count
    });
}
