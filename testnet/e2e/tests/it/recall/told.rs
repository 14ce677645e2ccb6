//! A county learns if a recall would not reach anybody, or cannot have reached its node.

use super::warnings::settle;
use crate::charter::{data, run_line, start};
use crate::releases::{recall, release};
use crate::software::assert_says;
use crate::town::{Node, Town};

fn lacks_mail(node: &Node) -> bool {
    node.failing_checks().contains(&"no_mail".to_owned())
}

#[test]
fn status_warns_until_the_relay_is_decided() {
    let mut town = Town::founded(2);
    for node in &town.nodes {
        node.set("mail.relay", "");
    }
    start(&mut town.nodes);
    release(&town.nodes[0], "1.0").ok();
    settle(&town);
    let [maker, user] = &mut town.nodes[..] else {
        panic!("two nodes")
    };
    data(maker, "download uelzen/leitfaden --to eigen");
    assert!(!lacks_mail(maker) && !lacks_mail(user));

    for line in [
        "download uelzen/leitfaden --to alt",
        "adopt uelzen/leitfaden --to neu",
        "adopt uelzen/leitfaden --no-files",
    ] {
        let output = run_line(user, line).ok();
        assert_eq!(output.stderr.matches("mail.relay").count(), 1, "{output:?}");
    }
    assert!(lacks_mail(user));

    user.set("mail.relay", "none");
    user.stop();
    user.start();
    user.wait_ready();
    assert!(!lacks_mail(user));
    assert!(!user.failing_checks().contains(&"mail".to_owned()));
}

#[test]
fn init_asks_for_the_relay() {
    let town = Town::unfounded(0);
    let node = town.visitor("uelzen");
    let words = ["init", "--found", "--yes", "--sheet", &node.sheet()];
    let answers = "Uelzen\ndigital@kreis.example\n\n\nohne Port\nmail.kreis.example:587\n";
    node.converse(&words, answers).ok();
    let relay = node.line("config get mail.relay").ok();
    assert_says(&relay, &["mail.kreis.example:587"]);
}

#[test]
fn node_without_contact_gives_no_tick() {
    let mut town = Town::started(2);
    release(&town.nodes[0], "1.0").ok();
    settle(&town);
    data(&town.nodes[1], "download uelzen/leitfaden --to alt");
    town.nodes[1].stop();
    recall(&town.nodes[0], "1.0").ok();
    town.nodes[0].stop();

    // A short outage changes nothing.
    start(&mut town.nodes[1..]);
    let saved = data(&town.nodes[1], "download uelzen/leitfaden --to kurz");
    assert_eq!(saved["out_of_touch"], false);

    town.nodes[1].stop();
    town.advance_days(2);
    start(&mut town.nodes[1..]);
    for command in ["download", "adopt"] {
        let line = format!("{command} uelzen/leitfaden --to {command}");
        let output = run_line(&town.nodes[1], &line);
        assert_eq!(output.code, 3, "{output:?}");
        assert!(!output.stdout.contains('✓'), "{output:?}");
        assert!(town.folder().join(command).join("leitfaden.txt").exists());

        let output = run_line(&town.nodes[1], &format!("{line}-2 --json"));
        assert_eq!(output.code, 3, "{output:?}");
        assert_eq!(output.json()["data"]["out_of_touch"], true);
    }
    let line = "adopt uelzen/leitfaden --stage operation --no-files";
    assert_eq!(run_line(&town.nodes[1], line).code, 3);
}

#[test]
fn sync_names_the_catalog_that_a_member_withholds() {
    let mut town = Town::started(2);
    release(&town.nodes[1], "1.0").ok();
    settle(&town);
    let laptop = town.visitor("laptop");
    let invitation = crate::connecting::invitation(&town.nodes[0]);
    laptop.run(&["connect", &invitation]).ok();
    data(&laptop, "download luechow-dannenberg/leitfaden --to kopie");

    town.nodes[1].stop();
    laptop.line("sync").ok();
    data(&town.nodes[0], "trust luechow-dannenberg --block");
    let synced = laptop.line("sync");
    assert_eq!(synced.code, 3, "{synced:?}");
    assert_says(&synced, &["luechow-dannenberg"]);
}
