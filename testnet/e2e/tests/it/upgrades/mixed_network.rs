//! An earlier build of the program in one network with this one.

use crate::charter::data;
use crate::compromised_keys::{publish_asset, wait_version};
use crate::erasure::wait_error;
use crate::nginx;
use crate::proxy::put_behind_proxy;
use crate::recall::warnings::is_warned;
use crate::releases::{GUIDE, RECALLED_FILES, recall, recall_all, share, shown};
use crate::software::{
    FIRST_RELEASE, REF, assert_refused, assert_says, checkout, differences, download, run, sh,
};
use crate::town::{Node, PROGRAM, Town, free_port, wait_for};

#[test]
#[ignore = "`.ci/long upgrade` builds the earlier program and runs this"]
fn network_is_upgraded_node_by_node() {
    let earlier = std::env::var_os("TEST_EARLIER_PROGRAM").expect("the earlier program's path");
    let mut town = Town::unfounded(3);
    for node in &mut town.nodes {
        node.program = earlier.clone().into();
        node.uses_processes = true;
    }
    town.found(|_, node| format!("/ip4/127.0.0.1/tcp/{}", node.port));
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);

    let mut published = exchange(&town, 0);
    for index in 0..town.nodes.len() {
        let node = &mut town.nodes[index];
        assert_eq!(node.stop(), 0);
        node.program = PROGRAM.into();
        // Before the start, no peer can have made up for a loss.
        for reference in &published {
            assert!(node.title(reference).is_some(), "{reference} is lost");
        }

        node.start();
        node.wait_ready();
        published.extend(exchange(&town, index + 1));
    }

    for node in &town.nodes {
        assert_eq!(node.status()["keys"]["foreign_heads"]["count"], 0);
    }
}

#[test]
#[ignore = "`.ci/long upgrade` builds the earlier program and runs this"]
fn earlier_node_passes_on_software_documents_and_services() {
    let earlier = std::env::var_os("TEST_EARLIER_PROGRAM").expect("the earlier program's path");
    let mut town = Town::unfounded(3);
    town.nodes[1].program = earlier.into();
    town.nodes[1].uses_processes = true;
    town.found(|_, node| format!("/ip4/127.0.0.1/tcp/{}", node.port));
    let source = checkout(&town);
    let [publisher, relay, adopter] = &mut town.nodes[..] else {
        unreachable!()
    };
    publisher.start();
    relay.start();
    publisher.wait_ready();
    for tag in ["v1.0.0", "v1.1.0"] {
        sh(&source, &format!("git checkout -q {tag}"));
        run(publisher, &source, FIRST_RELEASE).ok();
    }
    run(
        publisher,
        &source,
        "publish README.md --title Satzung --version 1 --licence none --yes",
    )
    .ok();
    let service = concat!(env!("CARGO_MANIFEST_DIR"), "/../../config/service.toml");
    publisher.run(&["publish", service, "--yes"]).ok();
    relay.wait_title("uelzen/service", "Raumbuchung für Vereine");
    relay.line("adopt uelzen/satzung --yes").ok();
    relay.run(&["adopt", REF, "--yes"]).ok();
    publisher.stop();

    adopter.start();
    wait_version(adopter, REF, "1.1.0");
    assert_eq!(differences(&source, download(adopter, REF).path()), "");
    assert!(
        adopter
            .line("show uelzen/satzung --json")
            .stdout
            .contains("\"words\"")
    );
    assert_eq!(
        sh(download(adopter, "uelzen/satzung").path(), "cat README.md"),
        sh(&source, "cat README.md")
    );
    let service = adopter.line("show uelzen/service");
    assert_says(&service, &["über mindestens zwei Jahre", "2,400"]);
}

#[test]
#[ignore = "`.ci/long upgrade` builds the earlier program and runs this"]
fn recalls_work_across_an_upgrade() {
    let earlier = std::env::var_os("TEST_EARLIER_PROGRAM").expect("the earlier program's path");
    let mut town = Town::unfounded(2);
    for node in &mut town.nodes {
        node.program = earlier.clone().into();
        node.uses_processes = true;
    }
    town.found(|_, node| format!("/ip4/127.0.0.1/tcp/{}", node.port));
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    let [maker, adopter] = &mut town.nodes[..] else {
        unreachable!()
    };
    share(maker, "alt", "--version 1.0").ok();
    recall(maker, "1.0").ok();
    let signed = shown(maker)["digest"].take();

    maker.stop();
    maker.program = PROGRAM.into();
    maker.start();
    maker.wait_ready();
    share(maker, "alt", "").ok();
    assert_eq!(shown(maker)["digest"], signed);
    assert_refused(&share(maker, "neu", ""), &["with other files"]);
    assert_refused(&share(maker, "alt", "--version 1.1"), RECALLED_FILES);

    share(maker, "neu", "--version 1.1").ok();
    share(maker, "neu", "--version 1.2").ok();
    wait_version(adopter, GUIDE, "1.2");
    adopter.run(&["adopt", GUIDE, "--yes"]).ok();
    let is_warned = || adopter.failing_checks().contains(&"recalled".to_owned());
    assert!(!is_warned());

    // The same files are one release, whose version was corrected.
    recall(maker, "1.2").ok();
    wait_for("the warning", is_warned);

    recall_all(maker).ok();
    assert_refused(&share(maker, "alt", "--version 1.3"), RECALLED_FILES);
    share(maker, "berichtigt", "--version 1.2.1").ok();
    wait_version(adopter, GUIDE, "1.2.1");
    adopter.run(&["adopt", GUIDE, "--update", "--yes"]).ok();
    adopter.run(&["resolve", GUIDE, "--gone", "--yes"]).ok();
    assert!(!is_warned());

    // The adopter is upgraded while it has an open warning.
    recall(maker, "1.2.1").ok();
    wait_for("the next warning", is_warned);
    adopter.stop();
    adopter.program = PROGRAM.into();
    assert!(adopter.failing_checks().contains(&"recalled".to_owned()));
    maker
        .run(&["recall", GUIDE, "--all-clear", "Fehlalarm", "--yes"])
        .ok();
    adopter.start();
    adopter.wait_ready();
    wait_for("the all-clear", || shown(adopter)["recalled"] == false);
    assert_eq!(
        shown(adopter)["unresolved"][0]["unresolved"]["releases"][0]["version"],
        "1.2.1"
    );
    let adoptions = adopter.data("adoptions");
    assert_eq!(adoptions["items"][0]["version"], "1.2.1");
}

#[test]
#[ignore = "`.ci/long upgrade` builds the earlier program and runs this"]
fn earlier_program_does_not_call_a_new_backup_damaged() {
    let earlier = std::env::var_os("TEST_EARLIER_PROGRAM").expect("the earlier program's path");
    let mut town = Town::started(2);
    exchange(&town, 0);
    let node = &mut town.nodes[0];
    let backup = data(node, "backup create .");
    let file = node.home.with_file_name(backup["file"].as_str().unwrap());
    node.stop();

    node.program = earlier.into();
    node.uses_processes = true;
    let verified = node.run(&["backup", "verify", file.to_str().unwrap()]);
    if !verified.stderr.contains("written by another version") {
        verified.ok();
    }
}

#[test]
#[ignore = "`.ci/long upgrade` builds the earlier program and runs this"]
fn versions_work_together_over_tcp() {
    let mut town = town_with_earlier_program(0);
    town.nodes.iter_mut().for_each(Node::start);
    release_recall_and_erase(&town, "tcp");
}

#[test]
#[ignore = "`.ci/long upgrade` builds the earlier program and runs this"]
fn versions_work_together_through_nginx() {
    for earlier in [0, 1] {
        let mut town = town_with_earlier_program(earlier);
        let (front, https) = (free_port(), free_port());
        let _nginx = nginx::start_for_nodes(town.folder(), front, https);
        let (_proxy, authority) = put_behind_proxy(&town, front, https);
        town.nodes[0].spawn();
        town.nodes[0].wait_responsive();
        town.nodes[1].spawn_with(&[("SSL_CERT_FILE", authority.to_str().unwrap())]);
        release_recall_and_erase(&town, "https");
    }
}

/// Founds two counties, of which the one at `index` has the earlier program.
fn town_with_earlier_program(index: usize) -> Town {
    let earlier = std::env::var_os("TEST_EARLIER_PROGRAM").expect("the earlier program's path");
    let mut town = Town::unfounded(2);
    town.nodes[index].program = earlier.into();
    town.nodes[index].uses_processes = true;
    town.found(|_, node| format!("/ip4/127.0.0.1/tcp/{}", node.port));
    town
}

/// Each of two counties publishes a release, recalls it and erases it, and the other follows.
fn release_recall_and_erase(town: &Town, transport: &str) {
    town.nodes.iter().for_each(Node::wait_ready);
    let [first, second] = &town.nodes[..] else {
        unreachable!()
    };
    second.wait_peers(1);
    assert_eq!(second.data("peers")["items"][0]["transport"], transport);

    for (maker, user) in [(first, second), (second, first)] {
        let guide = format!("{}/leitfaden", maker.slug);
        // Several slices, which no node has yet.
        let text: String = (0..100_000)
            .map(|line| format!("{guide} {line}\n"))
            .collect();
        share(maker, &text, "--version 1.0").ok();
        wait_version(user, &guide, "1.0");
        let saved = download(user, &guide);
        assert!(std::fs::read_to_string(saved.path().join("leitfaden.txt")).unwrap() == text);

        assert!(!is_warned(user));
        let release = format!("{guide}@1.0");
        maker
            .run(&["recall", &release, "--reason", "Fehlerhaft", "--yes"])
            .ok();
        wait_for("the warning", || is_warned(user));

        maker.withdraw("leitfaden", "personal-data");
        wait_error(user, &guide, "withdrawn");
    }
}

/// Lets each county publish an asset, which the others adopt with its file. Returns the assets.
fn exchange(town: &Town, round: usize) -> Vec<String> {
    let slug = format!("runde-{round}");
    let mut published = Vec::new();
    for (index, publisher) in town.nodes.iter().enumerate() {
        // The version is also the file's text, so no node has that file yet.
        let version = format!("1.{round}.{index}");
        let reference = format!("{}/{slug}", publisher.slug);
        publish_asset(publisher, &slug, &version);

        for adopter in town.nodes.iter().filter(|node| node.slug != publisher.slug) {
            wait_version(adopter, &reference, &version);
            adopter.run(&["adopt", &reference, "--yes"]).ok();
        }
        published.push(reference);
    }
    published
}
