//! No earlier release takes the offer unless somebody has seen that it will.

use super::*;

fn offered(node: &Node) -> Option<String> {
    let shown = shown(node);
    let mut releases = shown["releases"].as_array().unwrap().iter();
    let offer = releases.find(|release| release["state"] == "offered")?;
    Some(offer["version"].as_str().unwrap().to_owned())
}

fn maker_of(versions: &[&str]) -> Town {
    let town = Town::started(1);
    for version in versions {
        release(&town.nodes[0], version).ok();
    }
    town
}

#[test]
fn erasing_the_latest_release_sets_the_others_aside() {
    let town = maker_of(&["0.9", "1.0", "1.1"]);
    let maker = &town.nodes[0];
    let erased = data(maker, "withdraw leitfaden@1.1 --reason personal-data");
    assert!(erased["offers"][0]["after"].is_null(), "{erased}");
    assert_eq!(offered(maker), None);
    assert_ne!(run_line(maker, "download uelzen/leitfaden").code, 0);

    for version in ["2.0-alpha.1", "0.9.1"] {
        release(maker, version).ok();
        assert_eq!(offered(maker), None, "{version}");
    }
    release(maker, "1.2").ok();
    assert_eq!(offered(maker).as_deref(), Some("1.2"));
}

#[test]
fn lower_pre_release_does_not_take_the_offer_from_others() {
    let town = maker_of(&["1.0-beta", "1.1-beta"]);
    let maker = &town.nodes[0];
    maker.withdraw("leitfaden@1.1-beta", "legal");
    release(maker, "0.1-alpha").ok();
    assert_eq!(offered(maker), None);
}

#[test]
fn other_withdrawals_leave_the_offer_alone_or_go_back() {
    let town = maker_of(&["0.9", "1.0", "1.1"]);
    let maker = &town.nodes[0];
    maker.withdraw("leitfaden@0.9", "personal-data");
    assert_eq!(offered(maker).as_deref(), Some("1.1"));
    maker.withdraw("leitfaden@1.1", "mistake");
    assert_eq!(offered(maker).as_deref(), Some("1.0"));
}

#[test]
fn recovery_from_an_older_backup_offers_nothing_either() {
    let mut town = Town::started(2);
    release(&town.nodes[0], "1.0").ok();
    let backup = back_up(&town.nodes[0]);
    release(&town.nodes[0], "1.1").ok();
    town.nodes[0].withdraw("leitfaden@1.1", "personal-data");
    settle(&town);

    restore(&mut town.nodes[0], &backup);
    recover_from_theft(&mut town, &[]);
    assert_eq!(offered(&town.nodes[1]), None);
}

#[test]
fn trustees_see_what_a_block_puts_on_offer() {
    let town = maker_of(&["1.0", "1.1"]);
    let trustee = &town.nodes[0];
    let sentence = "version 1.0 of uelzen/leitfaden is on offer instead of version 1.1";
    let proposal = "charter propose -o next.cbor --block uelzen/leitfaden@1.1";
    assert_says(&run_line(trustee, proposal).ok(), &[sentence]);
    let signing = format!("charter sign next.cbor --sheet {}", trustee.sheet());
    assert_says(&run_line(trustee, &signing).ok(), &[sentence]);
}
