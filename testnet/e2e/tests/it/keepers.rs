//! Who keeps the files when most nodes are behind firewalls, and what happens when room runs out.

use std::fs;
use std::thread;

use kreisnetz_blobs::read_all;
use kreisnetz_daemon::daemon::Timing;

use crate::charter::start;
use crate::compromised_keys::{publish_asset, wait_version};
use crate::connecting::invitation;
use crate::durability::{fails, is_intact, publish, wait_check, write};
use crate::firewalls::town;
use crate::releases::{GUIDE, recall, share};
use crate::software::{assert_refused, assert_says, download, run};
use crate::town::{CommandOutput, Node, STALL_TIMEOUT, Town, wait_for};

const ASSET: &str = "uelzen/kuubu";
/// More than the least that a set counts against its publisher's quota.
const BYTES: usize = 300_000;

/// Starts all nodes, and waits until each knows that the others keep copies.
fn start_known(nodes: &mut [Node]) {
    start(nodes);
    for node in &*nodes {
        node.publish();
    }
    for node in &*nodes {
        for other in &*nodes {
            let entry = format!("{}/node", other.slug);
            wait_for(&entry, || node.title(&entry).is_some());
        }
    }
}

fn try_download(node: &Node, flags: &[&str]) -> CommandOutput {
    let folder = tempfile::tempdir().unwrap();
    let command = ["download", ASSET, "--to", folder.path().to_str().unwrap()];
    node.run(&[&command, flags].concat())
}

#[test]
fn partner_passes_files_between_counties() {
    let mut town = town(2, &[]);
    // The head that admits the partner may also bring the asset, so the download waits as in production.
    town.nodes[1].timing.spread_time = Timing::DEFAULT.spread_time;
    let mut hub = town.visitor("rechenzentrum");
    let charter = town.nodes[0].home.join("charter.cbor");
    let line = format!(
        "init --partner Rechenzentrum --contact it@rz.example --proxy none --network {} --sheet {} --no-input --json",
        charter.display(),
        hub.sheet()
    );
    let created = hub.run(&line.split(' ').collect::<Vec<_>>()).ok().json();
    let address = format!("/ip4/127.0.0.1/tcp/{}", hub.port);
    hub.listen();
    hub.set("network.external", &address);
    hub.start();
    hub.wait_ready();
    hub.publish();

    let id = created["data"]["publisher"]["id"].as_str().unwrap();
    let peer = created["data"]["peer_id"].as_str().unwrap();
    for node in &mut town.nodes {
        node.set("network.bootstrap", &format!("{address}/p2p/{peer}"));
        node.start();
        node.wait_ready();
        wait_for("the partner", || node.run(&["trust", id]).code == 0);
        node.run(&["vouch", id, "--yes"]).ok();
    }

    publish(&town.nodes[0], "kuubu", 50_000);
    wait_for("the partner's copy", || is_intact(&hub, 50_000));
    wait_version(&town.nodes[1], ASSET, "2.1.0");
    download(&town.nodes[1], ASSET);
}

#[test]
fn publisher_and_downloader_learn_who_has_no_room() {
    // The fourth node has an address too, but never answers.
    let mut town = town(4, &[1, 3]);
    town.nodes[1].set("assets.total", "1MiB");
    town.nodes[2].timing.spread_time = STALL_TIMEOUT;
    start_known(&mut town.nodes[..3]);
    let [publisher, hub, other, _] = &mut town.nodes[..] else {
        unreachable!()
    };
    let refusal = ["no room", "luechow-dannenberg", "raise assets.total"];

    publish(publisher, "kuubu", BYTES);
    wait_check(publisher, "no_keeper");
    assert_says(&publisher.line("status"), &refusal);
    wait_version(other, ASSET, "2.1.0");
    assert_refused(&try_download(other, &[]), &refusal);
    assert_says(&hub.line("status"), &["a quarter of the room"]);

    publisher.stop();
    write(publisher, "zwei", BYTES + 1);
    assert_says(
        &publisher.publish_with(&["--yes", "--timeout=400s"]),
        &refusal,
    );

    hub.stop();
    hub.set("assets.total", "4MiB");
    hub.start();
    publisher.start();
    publisher.wait_ready();
    wait_for("the warning to end", || !fails(publisher, "no_keeper"));
    download(other, ASSET);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn five_hidden_keepers_refill_a_wiped_node() {
    let mut town = town(8, &[7]);
    start_known(&mut town.nodes);
    let sizes = [BYTES, BYTES + 1];
    let copies = |town: &Town, bytes| {
        town.nodes
            .iter()
            .filter(|node| is_intact(node, bytes))
            .count()
    };
    for (node, bytes) in town.nodes.iter().zip(sizes) {
        publish(node, "kuubu", bytes);
        wait_for("the publisher's and six more copies", || {
            copies(&town, bytes) >= 7
        });
    }

    for index in [0, 1, 7] {
        town.nodes[index].stop();
    }
    let reader = town.visitor("reader");
    let hub = &mut town.nodes[7];
    fs::remove_dir_all(hub.home.join("blobs")).unwrap();
    hub.start();
    for bytes in sizes {
        wait_for("the files to come back", || is_intact(hub, bytes));
    }

    reader.run(&["connect", &invitation(hub)]).ok();
    download(&reader, ASSET);
    download(&reader, "luechow-dannenberg/kuubu");
    assert_eq!(sizes.map(|bytes| copies(&town, bytes)), [7, 7]);
}

#[test]
fn publisher_gets_a_quarter_of_the_room() {
    // The only keeper ranks first for every set, which is the most that choosing manifests can achieve.
    let mut town = town(3, &[1]);
    town.nodes[1].set("assets.total", "4MiB");
    start_known(&mut town.nodes);
    let [greedy, hub, modest] = &town.nodes[..] else {
        unreachable!()
    };
    let sizes = BYTES..BYTES + 16;
    for bytes in sizes.clone() {
        write(greedy, &format!("satz-{bytes}"), bytes);
    }
    greedy.publish();
    wait_check(hub, "copies_refused");
    assert_eq!(sizes.filter(|bytes| is_intact(hub, *bytes)).count(), 3);

    publish(modest, "kuubu", 2 * BYTES);
    wait_for("the other county's files", || is_intact(hub, 2 * BYTES));
}

#[test]
fn fix_of_a_large_release_is_kept_on_the_same_day() {
    let mut town = town(2, &[1]);
    town.nodes[1].set("assets.total", "4MiB");
    start_known(&mut town.nodes);
    let [publisher, hub] = &town.nodes[..] else {
        unreachable!()
    };
    let has = |text: &str| {
        let files = fs::read_dir(hub.home.join("blobs/files")).unwrap();
        let mut contents = files.filter_map(|file| fs::read(file.unwrap().path()).ok());
        contents.any(|content| content == text.as_bytes())
    };

    let [bad, fixed] = ["bad", "fix"].map(|word| word.repeat(BYTES));
    share(publisher, &bad, "--version 1.0").ok();
    wait_for("the first release", || has(&bad));
    recall(publisher, "1.0").ok();
    share(publisher, &fixed, "--version 1.1").ok();
    wait_for("the fix", || has(&fixed));
}

#[test]
fn old_release_of_a_hidden_publisher_fails_at_once() {
    let mut town = town(3, &[1]);
    town.nodes[2].timing.spread_time = STALL_TIMEOUT;
    town.nodes[2].set("assets.keep_copies", "false");
    // The keeper learns of the first release only when it is no longer worth keeping.
    start(&mut town.nodes[..1]);
    for version in ["1.0", "2.0", "3.0", "4.0"] {
        share(&town.nodes[0], version, &format!("--version {version}")).ok();
    }
    start(&mut town.nodes[1..]);
    let other = &town.nodes[2];
    wait_version(other, GUIDE, "4.0");

    let line = format!("download {GUIDE}@1.0 --to alt");
    let refused = run(other, town.folder(), &line);
    assert_refused(&refused, &["only uelzen", "download uelzen/leitfaden"]);
    assert!(!other.log().contains("files_awaited"));
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn full_nodes_keep_different_sets() {
    // Each has room for 13 of the 15 sets.
    let mut town = town(8, &[5, 6, 7]);
    for hub in &town.nodes[5..] {
        hub.set("assets.total", "4MiB");
    }
    start_known(&mut town.nodes);
    let (publishers, hubs) = town.nodes.split_at(5);
    let sizes = BYTES..BYTES + 15;
    for (node, bytes) in publishers.iter().cycle().zip(sizes.clone()) {
        write(node, &format!("satz-{bytes}"), bytes);
    }
    for node in publishers {
        node.publish();
    }

    for hub in hubs {
        wait_for("two refusals", || {
            hub.status().to_string().contains("no room for 2 copies")
        });
    }
    for bytes in sizes {
        wait_for("a copy", || hubs.iter().any(|hub| is_intact(hub, bytes)));
        for hub in hubs {
            let is_fetch = |line: &&str| {
                line.contains("files_kept") && line.contains(&format!("satz-{bytes}"))
            };
            assert!(hub.log().lines().filter(is_fetch).count() <= 1);
        }
    }
}

#[test]
fn only_the_first_keeper_warns_of_lacking_room() {
    let mut town = town(3, &[1, 2]);
    for hub in &town.nodes[1..] {
        hub.set("assets.total", "100KiB");
    }
    start_known(&mut town.nodes);
    publish(&town.nodes[0], "kuubu", BYTES);

    let hubs = &town.nodes[1..];
    for hub in hubs {
        wait_check(hub, "copies_full");
    }
    assert_eq!(
        hubs.iter()
            .filter(|hub| fails(hub, "copies_refused"))
            .count(),
        1
    );
}

#[test]
fn only_a_service_offers_to_keep_copies() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    let is_willing = |node: &Node| {
        let shown = node.line("show uelzen/node --json").ok();
        shown.stdout.contains("\"keeps_copies\":true")
    };
    node.publish();
    assert!(!is_willing(node));

    node.start();
    node.wait_ready();
    wait_for("the flag", || is_willing(node));
    node.stop();
    node.publish_service("bus", "Rufbus");
    assert!(is_willing(node));
}

/// Returns a publisher that needs five minutes to send [`ASSET`], and a node that knows the entry.
fn slow_publisher() -> Town {
    let mut town = Town::founded(2);
    town.nodes[0].set("assets.upload_rate", "64KiB");
    town.nodes[1].set("assets.total", "100KiB");
    start(&mut town.nodes);
    publish(&town.nodes[0], "kuubu", 20_000_000);
    wait_version(&town.nodes[1], ASSET, "2.1.0");
    town
}

#[test]
fn slow_upload_holds_up_no_other_publisher() {
    // It takes longer than a minute, but less than a turn.
    const SLOW_BYTES: usize = 6_000_000;
    let mut town = town(3, &[2]);
    town.nodes[0].set("assets.upload_rate", "64KiB");
    start_known(&mut town.nodes);
    let [slow, other, hub] = &town.nodes[..] else {
        unreachable!()
    };

    publish(slow, "kuubu", SLOW_BYTES);
    wait_for("the upload to begin", || {
        !read_all(&hub.home.join("blobs")).unwrap().is_empty()
    });
    publish(other, "kuubu", 50_000);
    wait_for("the small file", || is_intact(hub, 50_000));
    assert!(!is_intact(hub, SLOW_BYTES));
}

#[test]
fn lower_total_drops_copies_until_they_fit() {
    let mut town = town(2, &[1]);
    start_known(&mut town.nodes);
    let sizes = [BYTES, BYTES + 1];
    for (slug, bytes) in ["kuubu", "zwei"].into_iter().zip(sizes) {
        publish(&town.nodes[0], slug, bytes);
        wait_for("the copy", || is_intact(&town.nodes[1], bytes));
    }

    let hub = &mut town.nodes[1];
    hub.stop();
    hub.set("assets.total", "400KiB");
    hub.start();
    wait_check(hub, "copies_refused");
    let kept = sizes.into_iter().filter(|bytes| is_intact(hub, *bytes));
    assert_eq!(kept.count(), 1);
}

#[test]
fn download_ends_when_its_release_is_withdrawn() {
    let town = slow_publisher();
    let node = &town.nodes[1];
    thread::scope(|scope| {
        let downloading = scope.spawn(|| try_download(node, &[]));
        wait_for("the download to begin", || {
            !read_all(&node.home.join("blobs")).unwrap().is_empty()
        });
        publish_asset(&town.nodes[0], "kuubu", "3.0.0");
        town.nodes[0].withdraw("kuubu@2.1.0", "mistake");
        assert_refused(
            &downloading.join().unwrap(),
            &["changed or withdrawn during the download"],
        );
    });
}

#[test]
fn download_outlasts_a_new_release() {
    let mut town = Town::founded(2);
    town.nodes[0].set("assets.upload_rate", "64KiB");
    town.nodes[1].set("assets.keep_copies", "false");
    start(&mut town.nodes);
    let [publisher, node] = &town.nodes[..] else {
        unreachable!()
    };
    publish(publisher, "kuubu", 2 * BYTES);
    wait_version(node, ASSET, "2.1.0");

    thread::scope(|scope| {
        let downloading = scope.spawn(|| try_download(node, &["--json"]));
        wait_for("the download to begin", || {
            !read_all(&node.home.join("blobs")).unwrap().is_empty()
        });
        publish_asset(publisher, "kuubu", "3.0.0");
        let saved = downloading.join().unwrap().ok().json();
        assert_eq!(saved["data"]["version"], "2.1.0");
    });
}

#[test]
fn timeout_ends_a_running_download() {
    let town = slow_publisher();
    try_download(&town.nodes[1], &["--timeout=5s", "--json"]).fails(32, "timeout");
}

#[test]
fn withdrawal_between_fetching_and_saving_is_no_damage() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    publish_asset(node, "kuubu", "1.0.0");
    let fetched = try_download(node, &["--json"]).ok().json();
    publish_asset(node, "kuubu", "2.0.0");

    let manifest = fetched["data"]["manifest"].as_str().unwrap();
    let url = format!("http://node/v1/entries/{ASSET}/manifest?manifest={manifest}");
    let curl = format!("curl -s --noproxy '*' --unix-socket run/control.sock '{url}'");
    let answer = crate::software::sh(&node.home, &curl);
    assert!(answer.contains("data.txt"), "{answer}");

    node.withdraw("kuubu@1.0.0", "mistake");
    let answer = crate::software::sh(&node.home, &curl);
    assert!(
        answer.contains("error-expectation_failed-download"),
        "{answer}"
    );
}

#[test]
fn publish_says_that_the_files_have_no_copy_yet() {
    let mut town = town(2, &[1]);
    town.nodes[1].set("assets.keep_copies", "false");
    start_known(&mut town.nodes);
    for version in ["2.0", "1.1"] {
        let published = share(&town.nodes[0], version, &format!("--version {version}"));
        assert_says(&published, &["! The files of leitfaden have no copy yet"]);
    }
}
