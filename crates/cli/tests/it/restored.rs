//! An older copy of a home, out of a backup or an image of the machine: it never contradicts what
//! the county said since.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Instant;

use crate::town::{Node, Town, copy, draw, service, wait_for};

/// How many images are restored: `TEST_RESTORES=50 cargo test -p kreisnetz --test it restored` is
/// the long form.
const RESTORES: usize = 4;
/// Images that are kept to restore from.
const IMAGES: usize = 4;

/// Copies a home as an image of the machine does, guard included.
fn image(node: &Node, name: &str) -> PathBuf {
    let image = node.home.with_extension(name);
    copy(&node.home, &image);
    image
}

/// Puts an image of a machine back, and boots it.
fn restore(node: &Node, image: &Path) {
    restore_folder(node, image);
    node.boot();
}

/// Puts an older data folder back on a machine that runs on.
fn restore_folder(node: &Node, image: &Path) {
    std::fs::remove_dir_all(&node.home).unwrap();
    copy(image, &node.home);
}

pub(crate) fn publish(node: &Node, name: &str) -> (u64, u64) {
    node.draft(name, &service(&format!("Dienst {name}")));
    let answer = node.publish();
    (
        answer["data"]["epoch"].as_u64().unwrap(),
        answer["data"]["seq_after"].as_u64().unwrap(),
    )
}

pub(crate) fn contradictions(node: &Node) -> usize {
    let known = node
        .run(&["publisher", "show", "uelzen", "--json"])
        .ok()
        .json();
    known["data"]["equivocations"].as_array().unwrap().len()
}

/// Returns the health checks of a weight that fail.
pub(crate) fn failing(node: &Node, level: &str) -> Vec<String> {
    let status = node.run(&["status", "--json"]).json();
    let checks = status["data"]["checks"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|check| check["level"] == level);
    checks
        .map(|check| check["id"].as_str().unwrap().to_owned())
        .collect()
}

pub(crate) fn holds(node: &Node, name: &str) -> bool {
    node.run(&["show", &format!("uelzen/{name}"), "--json"])
        .code
        == 0
}

#[test]
fn an_old_image_of_a_home_takes_its_later_heads_from_peers_and_goes_on_after_them() {
    let mut town = Town::of(3);
    assert_eq!(publish(&town.nodes[0], "erster"), (1, 1));
    town.nodes[0].stop();
    let image = image(&town.nodes[0], "image");
    town.nodes[0].start();
    town.nodes[0].wait_ready();
    assert_eq!(publish(&town.nodes[0], "zweiter"), (1, 2));
    assert_eq!(publish(&town.nodes[0], "dritter"), (1, 3));
    for other in &town.nodes[1..] {
        wait_for("all of it at the others", || holds(other, "dritter"));
    }
    town.nodes[0].kill();
    restore(&town.nodes[0], &image);
    assert!(!holds(&town.nodes[0], "dritter"), "the image is older");

    town.nodes[0].start();
    town.nodes[0].wait_ready();
    wait_for("the later catalog to be back", || {
        holds(&town.nodes[0], "dritter")
    });
    assert_eq!(
        publish(&town.nodes[0], "vierter"),
        (1, 4),
        "no number was used twice"
    );
    for other in &town.nodes {
        for name in ["erster", "zweiter", "dritter", "vierter"] {
            wait_for(&format!("{name} at {}", other.slug), || holds(other, name));
        }
        assert_eq!(contradictions(other), 0);
    }
}

#[test]
fn an_old_image_that_reaches_nobody_signs_nothing() {
    let mut town = Town::of(2);
    publish(&town.nodes[0], "erster");
    town.nodes[0].stop();
    let image = image(&town.nodes[0], "image");
    town.nodes[0].start();
    town.nodes[0].wait_ready();
    publish(&town.nodes[0], "zweiter");
    town.nodes[0].stop();
    town.nodes[1].stop();
    restore(&town.nodes[0], &image);
    town.nodes[0].start();
    town.nodes[0].wait_ready();
    let status = town.nodes[0].run(&["status", "--json"]).json();
    assert_eq!(status["data"]["catalog"]["own_head"], "asking", "{status}");
    town.nodes[0].draft("dritter", &service("Dienst dritter"));
    town.nodes[0]
        .run(&["publish", "--yes", "--no-input", "--json"])
        .fails(23, "own_head_unconfirmed");
    assert!(holds(&town.nodes[0], "erster"), "reading goes on");

    // Only root keys lead past that: in a new epoch no number can come twice, whatever the other
    // life signed.
    town.nodes[0].stop();
    let sticks = town.nodes[0].home.join("root");
    town.nodes[0]
        .run(&[
            "key",
            "delegate",
            "--new-epoch",
            "--yes",
            "--no-input",
            "--root-dir",
            sticks.to_str().unwrap(),
        ])
        .ok();
    town.nodes[0].start();
    town.nodes[0].wait_ready();
    assert_eq!(publish(&town.nodes[0], "vierter").0, 2);
    town.nodes[1].start();
    town.nodes[1].wait_ready();
    wait_for("the head of the new epoch", || held(&town.nodes[1]).0 == 2);
    assert_eq!(contradictions(&town.nodes[1]), 0);
}

fn own_head(node: &Node) -> serde_json::Value {
    node.run(&["status", "--json"]).json()["data"]["catalog"]["own_head"].clone()
}

/// Five counties that hold each other's first catalogs; only Uelzen and one neighbour stay up.
fn uelzen_with_one_neighbour() -> Town {
    let mut town = Town::of(5);
    for node in &town.nodes {
        node.publish();
    }
    for other in &town.nodes[1..] {
        wait_for("all catalogs at Uelzen", || {
            town.nodes[0]
                .run(&["show", &format!("{}/node", other.slug), "--json"])
                .code
                == 0
        });
        wait_for("Uelzen's catalog", || held(other) == (1, 1));
    }
    for node in &mut town.nodes[2..] {
        node.stop();
    }
    town
}

#[test]
fn after_a_plain_restart_one_neighbour_is_enough_to_publish() {
    let mut town = uelzen_with_one_neighbour();
    let uelzen = &mut town.nodes[0];
    for round in 2..5 {
        uelzen.stop();
        uelzen.draft("raeume", &service(&format!("Räume, Fassung {round}")));
        let began = Instant::now();
        uelzen.start();
        uelzen.wait_answers();
        assert_eq!(uelzen.publish()["data"]["seq_after"], round);
        println!(
            "published {:.1} s after the start",
            began.elapsed().as_secs_f32()
        );
    }
    // The machine is booted: today's number of counties has to answer, and one of them is not
    // there.
    uelzen.stop();
    uelzen.boot();
    uelzen.start();
    uelzen.wait_answers();
    uelzen.draft("raeume", &service("Räume"));
    let refused = uelzen
        .run(&["publish", "--yes", "--no-input", "--json"])
        .fails(23, "own_head_unconfirmed");
    let context = &refused["error"]["context"];
    assert_eq!(
        (&context["answered"], &context["needed"]),
        (&"1".into(), &"3".into()),
        "{refused}"
    );
    town.nodes[2].start();
    town.nodes[3].start();
    wait_for("three counties to answer", || {
        own_head(&town.nodes[0]) == "confirmed"
    });
    town.nodes[0].publish();
}

#[test]
fn a_data_folder_that_alone_was_set_back_is_not_believed_by_one_neighbour_nor_by_a_person() {
    let mut town = uelzen_with_one_neighbour();
    let uelzen = &mut town.nodes[0];
    uelzen.stop();
    let image = image(uelzen, "image");
    uelzen.start();
    uelzen.wait_answers();
    publish(uelzen, "zweiter");
    wait_for("the second head at the neighbour", || {
        held(&town.nodes[1]) == (1, 2)
    });
    for node in &mut town.nodes[..2] {
        node.stop();
    }
    restore_folder(&town.nodes[0], &image);
    let uelzen = &mut town.nodes[0];
    uelzen.start();
    uelzen.wait_answers();
    let stated = uelzen
        .run(&[
            "publish",
            "--last-head",
            "1",
            "--yes",
            "--no-input",
            "--json",
        ])
        .fails(23, "own_head_unconfirmed");
    assert_eq!(stated["error"]["context"]["newer"], "2", "{stated}");
    town.nodes[1].start();
    wait_for("the second head to be back", || {
        held(&town.nodes[0]) == (1, 2)
    });
}

#[test]
fn a_county_that_reaches_nobody_publishes_after_a_person_has_stated_which_head_is_the_last() {
    let mut town = Town::of(2);
    publish(&town.nodes[0], "erster");
    wait_for("the first head", || held(&town.nodes[1]) == (1, 1));
    for node in &mut town.nodes {
        node.stop();
    }
    town.nodes[0].start();
    town.nodes[0].wait_answers();
    let uelzen = &town.nodes[0];
    uelzen.draft("zweiter", &service("Dienst zweiter"));
    let refused = uelzen
        .run(&["publish", "--yes", "--no-input", "--json"])
        .fails(23, "own_head_unconfirmed");
    assert_eq!(
        (
            &refused["error"]["context"]["waits"],
            &refused["error"]["context"]["last"]
        ),
        (&"nobody".into(), &"1".into()),
        "{refused}"
    );
    uelzen
        .run(&[
            "publish",
            "--last-head",
            "7",
            "--yes",
            "--no-input",
            "--json",
        ])
        .fails(5, "expectation_failed");
    uelzen
        .run(&["publish", "--last-head", "1", "--no-input", "--json"])
        .fails(2, "missing_input");
    let published = uelzen
        .run(&[
            "publish",
            "--last-head",
            "1",
            "--yes",
            "--no-input",
            "--json",
        ])
        .ok()
        .json();
    assert_eq!(published["data"]["seq_after"], 2);
    town.nodes[1].start();
    wait_for("the second head at the neighbour", || {
        held(&town.nodes[1]) == (1, 2)
    });
    assert_eq!(contradictions(&town.nodes[1]), 0);
}

#[test]
fn images_of_any_age_restored_again_and_again_never_sign_a_number_twice() {
    let restores = std::env::var("TEST_RESTORES")
        .ok()
        .and_then(|count| count.parse().ok())
        .unwrap_or(RESTORES);
    let mut state = 0x9e37_79b9_7f4a_7c15;
    let mut town = Town::of(3);
    let mut images: Vec<PathBuf> = Vec::new();
    let mut signed: BTreeSet<(u64, u64)> = BTreeSet::new();
    let mut refused = 0;
    for round in 0..restores {
        for number in 0..=draw(&mut state, 2) {
            let place = publish(&town.nodes[0], &format!("dienst-{round}-{number}"));
            assert!(
                signed.insert(place),
                "round {round}: {place:?} was signed twice"
            );
        }
        let newest = *signed.last().unwrap();
        for other in &town.nodes[1..] {
            wait_for(&format!("{newest:?} at {}", other.slug), || {
                held(other) == newest
            });
        }
        town.nodes[0].kill();
        let place = if images.len() < IMAGES {
            images.len()
        } else {
            draw(&mut state, IMAGES)
        };
        let kept = town.nodes[0].home.with_extension(format!("image-{place}"));
        let _ = std::fs::remove_dir_all(&kept);
        copy(&town.nodes[0].home, &kept);
        if images.len() <= place {
            images.push(kept);
        }
        restore(&town.nodes[0], &images[draw(&mut state, images.len())]);
        // A node takes ten heads of a county from gossip at once and then one a minute; this county
        // publishes more than any would, and a start begins the count anew.
        if round % 4 == 1 {
            for other in &mut town.nodes[1..] {
                other.stop();
                other.start();
            }
        }
        // Now and then only one of the two others is up: then it must wait for both, and sign
        // nothing meanwhile.
        let partly = round % 8 == 3;
        if partly {
            town.nodes[2].stop();
        }
        town.nodes[0].start();
        town.nodes[0].wait_ready();
        if partly {
            town.nodes[0].draft("zu-frueh", &service("Dienst zu früh"));
            town.nodes[0]
                .run(&["publish", "zu-frueh", "--yes", "--no-input", "--json"])
                .fails(23, "own_head_unconfirmed");
            std::fs::remove_file(town.nodes[0].home.join("drafts/zu-frueh.toml")).unwrap();
            refused += 1;
            town.nodes[2].start();
            town.nodes[2].wait_ready();
        }
        wait_for("the own head to be confirmed", || {
            town.nodes[0].run(&["status", "--json"]).json()["data"]["catalog"]["own_head"]
                == "confirmed"
        });
        assert_eq!(
            held(&town.nodes[0]),
            newest,
            "round {round}: it went on from the newest"
        );
    }
    println!(
        "{restores} restores, {} heads, {refused} times refused to sign",
        signed.len()
    );
    for node in &town.nodes {
        assert_eq!(contradictions(node), 0, "at {}", node.slug);
    }
}

/// The newest head that a node holds of Uelzen: epoch and number.
fn held(node: &Node) -> (u64, u64) {
    let known = node.run(&["publisher", "show", "uelzen", "--json"]).json();
    let head = &known["data"]["heads"][0];
    (
        head["epoch"].as_u64().unwrap_or(0),
        head["seq"].as_u64().unwrap_or(0),
    )
}

#[test]
fn an_image_from_before_a_renewal_learns_of_the_new_key_and_signs_nothing_with_the_old_one() {
    let mut town = Town::of(3);
    publish(&town.nodes[0], "erster");
    town.nodes[0].stop();
    let image = image(&town.nodes[0], "image");
    let sticks = town.nodes[0].home.with_extension("sticks");
    copy(&town.nodes[0].home.join("root"), &sticks);
    let renew = [
        "key",
        "delegate",
        "--yes",
        "--no-input",
        "--root-dir",
        sticks.to_str().unwrap(),
    ];
    town.nodes[0].run(&renew).ok();
    town.nodes[0].start();
    town.nodes[0].wait_ready();
    assert_eq!(publish(&town.nodes[0], "zweiter"), (1, 2));
    for other in &town.nodes[1..] {
        wait_for("the head of the new key", || holds(other, "zweiter"));
    }
    town.nodes[0].stop();
    restore(&town.nodes[0], &image);
    town.nodes[0].start();
    town.nodes[0].wait_ready();
    wait_for("the later catalog to be back", || {
        holds(&town.nodes[0], "zweiter")
    });
    town.nodes[0].draft("dritter", &service("Dienst dritter"));
    town.nodes[0]
        .run(&["publish", "--yes", "--no-input", "--json"])
        .fails(24, "key_missing");
    assert_eq!(failing(&town.nodes[0], "error"), ["key_other"]);

    // Another delegation, after the one that came from the network.
    town.nodes[0].stop();
    town.nodes[0].run(&renew).ok();
    town.nodes[0].start();
    town.nodes[0].wait_ready();
    assert_eq!(publish(&town.nodes[0], "vierter"), (1, 3));
    for other in &town.nodes[1..] {
        wait_for("the head of the newest key", || holds(other, "vierter"));
        assert_eq!(contradictions(other), 0);
    }
}

#[test]
fn a_process_that_was_suspended_while_a_copy_of_it_published_goes_on_after_the_copy() {
    let town = Town::of(3);
    publish(&town.nodes[0], "erster");
    let (suspended, began) = (town.nodes[0].id(), Instant::now());
    town.nodes[0].signal("-STOP");
    let mut copy = town.clone_of(0);
    copy.start();
    copy.wait_ready();
    assert_eq!(publish(&copy, "zweiter"), (1, 2));
    for other in &town.nodes[1..] {
        wait_for("the head of the copy", || holds(other, "zweiter"));
    }
    copy.kill();
    // Neither clock tells of it: both went on.
    println!("suspended for {:.1} s", began.elapsed().as_secs_f32());
    town.nodes[0].signal("-CONT");
    assert_eq!(publish(&town.nodes[0], "dritter"), (1, 3));
    assert!(holds(&town.nodes[0], "zweiter") && town.nodes[0].id() == suspended);
    for other in &town.nodes[1..] {
        wait_for("the head after it", || holds(other, "dritter"));
        assert_eq!(contradictions(other), 0);
    }
}

#[test]
fn what_would_be_gone_with_the_process_is_not_signed_and_the_status_says_why() {
    let town = Town::of(2);
    publish(&town.nodes[0], "erster");
    std::fs::remove_file(town.nodes[0].home.join("store.redb")).unwrap();
    std::fs::remove_file(town.nodes[0].home.join("keys/transport.key")).unwrap();
    town.nodes[0].draft("zweiter", &service("Dienst zweiter"));
    town.nodes[0]
        .run(&["publish", "--yes", "--no-input", "--json"])
        .fails(41, "store_damaged");
    assert_eq!(failing(&town.nodes[0], "error"), ["files_lost"]);
}

#[test]
fn a_wrong_statement_is_found_out_as_soon_as_another_county_is_reached_and_a_new_epoch_is_heard_of_at_once()
 {
    let mut town = Town::of(2);
    publish(&town.nodes[0], "erster");
    town.nodes[0].stop();
    let image = image(&town.nodes[0], "image");
    town.nodes[0].start();
    town.nodes[0].wait_answers();
    publish(&town.nodes[0], "zweiter");
    publish(&town.nodes[0], "dritter");
    wait_for("the third head at the neighbour", || {
        held(&town.nodes[1]) == (1, 3)
    });
    for node in &mut town.nodes {
        node.stop();
    }
    restore(&town.nodes[0], &image);
    town.nodes[0].start();
    town.nodes[0].wait_answers();
    town.nodes[0].draft("anderer", &service("Dienst anderer"));
    town.nodes[0]
        .run(&[
            "publish",
            "--last-head",
            "1",
            "--yes",
            "--no-input",
            "--json",
        ])
        .ok();

    town.nodes[1].start();
    wait_for("the contradiction to be told", || {
        failing(&town.nodes[0], "error").contains(&"own_head_conflict".to_owned())
    });
    wait_for("it to be known at the neighbour", || {
        contradictions(&town.nodes[1]) == 1
    });

    town.nodes[0].stop();
    let root = town.nodes[0].home.join("root/root");
    town.nodes[0]
        .run(&[
            "key",
            "delegate",
            "--new-epoch",
            "--root-dir",
            root.to_str().unwrap(),
            "--yes",
            "--json",
        ])
        .ok();
    town.nodes[0].start();
    wait_for("a head of the new epoch, without a publication", || {
        held(&town.nodes[1]).0 == 2
    });
    assert!(holds(&town.nodes[1], "anderer"));
}

#[test]
fn a_draft_that_is_changed_after_an_older_home_was_put_back_undoes_nothing_that_was_published_meanwhile()
 {
    let mut town = Town::of(2);
    let title = |node: &Node| {
        node.run(&["show", "uelzen/raeume", "--json"]).ok().json()["data"]["title"].clone()
    };
    publish(&town.nodes[0], "raeume");
    town.nodes[0].stop();
    let image = image(&town.nodes[0], "image");
    town.nodes[0].start();
    town.nodes[0].wait_answers();
    town.nodes[0].draft("raeume", &service("Neuer Titel"));
    town.nodes[0].publish();
    wait_for("the second head at the neighbour", || {
        held(&town.nodes[1]) == (1, 2)
    });
    town.nodes[0].stop();
    restore(&town.nodes[0], &image);
    town.nodes[0].start();
    wait_for("the second head to be back", || {
        held(&town.nodes[0]) == (1, 2) && own_head(&town.nodes[0]) == "confirmed"
    });

    let uelzen = &town.nodes[0];
    uelzen.draft("raeume", &service("Alter Titel mit einer Änderung"));
    let refused = uelzen.publish();
    assert_eq!(
        refused["data"]["problems"][0]["slug"], "draft_behind",
        "{refused}"
    );
    assert_eq!(title(uelzen), "Neuer Titel");
    uelzen
        .run(&["publish", "raeume", "--yes", "--no-input", "--json"])
        .ok();
    assert_eq!(
        title(uelzen),
        "Alter Titel mit einer Änderung",
        "whoever names it means it"
    );
}
