//! Entries and files outlive their publisher.

use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::portals::get;
use crate::town::{COUNTIES, CommandOutput, Node, Town, copy_home, free_port, wait_for};

const HEIDEHELFER: &str = "uelzen/heidehelfer";

/// Copies a county's self-contained demo drafts to a node.
fn copy_demo_content(node: &Node, county: &str) {
    let content = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testnet/content");
    fs::create_dir_all(node.drafts()).unwrap();
    for file in fs::read_dir(content.join(county)).unwrap() {
        let path = file.unwrap().path();
        let slug = path.file_stem().unwrap().to_str().unwrap();
        if path.is_dir() {
            copy_home(&path, &node.home.join("drafts").join(slug));
            continue;
        }
        let text = fs::read_to_string(&path).unwrap();
        let is_foreign = |line: &str| {
            let names = |(_, other): &(&str, &str)| line.contains(&format!("\"{other}/"));
            COUNTIES.iter().any(names)
        };
        if slug != "county" && (county == node.slug || !text.lines().any(is_foreign)) {
            node.write_draft(slug, &text);
        }
    }
}

fn adopt(node: &Node, extra: &[&str]) -> CommandOutput {
    let mut arguments = vec!["adopt", HEIDEHELFER, "--yes", "--no-input", "--json"];
    arguments.extend(extra);
    node.run(&arguments)
}

fn wait_held(node: &Node, reference: &str) {
    wait_for(
        &format!("the files of {reference} at {}", node.slug),
        || {
            let shown = node.run(&["show", reference, "--json"]).json();
            let files = &shown["data"]["files"];
            files["bytes"].is_u64() && files["held_bytes"] == files["bytes"]
        },
    );
}

#[track_caller]
fn assert_found_as_silent(node: &Node) {
    wait_for(
        &format!("Heidehelfer as a top hit at {}", node.slug),
        || {
            let found = node.data("search ehrenamt");
            let hits = found["items"].as_array().unwrap();
            let is_silent_entry =
                |hit: &Value| hit["ref"] == HEIDEHELFER && hit["silent_since"].is_string();
            hits.len() > 6 && hits[..3].iter().any(is_silent_entry)
        },
    );
    assert!(
        node.run(&["show", HEIDEHELFER])
            .ok()
            .stdout
            .contains("silent since")
    );
}

#[track_caller]
fn assert_listed_as_silent(port: u16) {
    let (_, _, page) = get(port, "/entries?q=ehrenamt", &["-H", "Accept-Language: de"]);
    let (_, hits) = page.split_once("class=\"list hits\"").unwrap();
    let mut first = hits.split("<li").skip(1).take(3);
    let is_silent_entry =
        |hit: &str| hit.contains("/uelzen/heidehelfer\"") && hit.contains("inaktiv seit");
    assert!(first.any(is_silent_entry), "{hits}");
}

#[test]
#[ignore = "slow: simulates ten years on real nodes"]
fn content_remains_available_after_original_hosts_go_offline() {
    let mut town = Town::founded(4);
    let keeper = 1;
    let survivor = 2;
    let adopter = 3;
    let port = free_port();
    town.nodes[survivor].set("assets.keep_copies", "false");
    town.nodes[survivor].set("web.enabled", "true");
    town.nodes[survivor].set("web.listen", &format!("127.0.0.1:{port}"));
    town.nodes[adopter].set("assets.keep_copies", "false");
    town.nodes[adopter].set("network.inbound", "false");
    copy_demo_content(&town.nodes[0], "uelzen");
    for (_, county) in &COUNTIES[1..] {
        copy_demo_content(&town.nodes[survivor], county);
    }
    town.nodes.iter_mut().for_each(Node::start);
    for node in &town.nodes {
        node.wait_ready();
        node.publish();
    }
    wait_for("the entry at the adopter", || {
        town.nodes[adopter].run(&["show", HEIDEHELFER]).code == 0
    });
    adopt(
        &town.nodes[adopter],
        &["--stage", "operation", "--operating-model", "self-hosted"],
    )
    .ok();
    wait_held(&town.nodes[keeper], HEIDEHELFER);
    town.nodes[survivor].line("sync").ok();
    for node in &mut town.nodes {
        node.stop();
    }

    town.advance_days(2);

    // From here on, the publisher and its keeper are offline. At first, the only copy of the files
    // is on a node behind a firewall. After 400 days, that node goes offline too.
    town.nodes[survivor].set("assets.keep_copies", "true");
    for (days, (ags, slug)) in [30, 368, 3_250].into_iter().zip(&COUNTIES[4..]) {
        town.advance_days(days);
        if days == 3_250 {
            // None of the charter's addresses is reachable any more.
            town.nodes[survivor].port = free_port();
            town.nodes[survivor].listen();
        }
        town.nodes[survivor].start();
        town.nodes[survivor].wait_ready();
        if days == 30 {
            town.nodes[adopter].start();
            wait_held(&town.nodes[survivor], HEIDEHELFER);
            town.nodes[adopter].stop();
        }
        let entry = town.nodes[survivor]
            .line("show coesfeld/node --json")
            .ok()
            .stdout;
        let peer = entry
            .split('"')
            .find(|word| word.starts_with("12D3"))
            .unwrap();
        let at = town.nodes[survivor].port;
        let known = format!("[\"/ip4/127.0.0.1/tcp/{at}/p2p/{peer}\"]");
        town.join_with(ags, slug, |node| {
            node.set("network.bootstrap", &known);
            // As a keeper, the newcomer could fetch the files before `adopt` does.
            node.set("assets.keep_copies", "false");
        });
        let mut newcomer = town.nodes.pop().unwrap();
        wait_for("all catalogs at the new node", || {
            let shown = newcomer.run(&["show", HEIDEHELFER, "--json"]).json();
            let mut users = shown["data"]["adopters_list"]
                .as_array()
                .into_iter()
                .flatten();
            users.any(|user| user["publisher"]["slug"] == COUNTIES[adopter].1)
                && newcomer.search("ehrenamt").len() > 6
        });
        assert_found_as_silent(&newcomer);
        assert_found_as_silent(&town.nodes[survivor]);
        assert_listed_as_silent(port);
        let adopted = adopt(&newcomer, &[]).ok().json()["data"].take();
        assert_eq!(adopted["holders"][0]["slug"], "coesfeld", "{adopted}");
        assert!(adopted["fetched_bytes"].as_u64() > Some(0), "{adopted}");
        assert!(
            !town.nodes[survivor]
                .failing_checks()
                .contains(&"part_failed".to_owned())
        );
        newcomer.stop();
        town.nodes[survivor].stop();
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn files_are_fully_replicated_despite_offline_nodes() {
    // Four of the seven candidates publish an address but never respond.
    let mut town = Town::founded(8);
    for (_, county) in COUNTIES {
        copy_demo_content(&town.nodes[0], county);
    }
    town.nodes[..4].iter_mut().for_each(Node::start);
    town.nodes[..4].iter().for_each(Node::wait_ready);
    let published = town.nodes[0].publish();
    let changes = published["data"]["changes"].as_array().unwrap().iter();
    let has_files = |reference: &&str| {
        let shown = town.nodes[0].run(&["show", reference, "--json"]).json();
        shown["data"]["files"]["bytes"].is_u64()
    };
    let assets: Vec<_> = changes
        .filter_map(|change| change["ref"].as_str())
        .filter(has_files)
        .collect();
    assert!(assets.len() > 10, "{published}");
    for reference in assets {
        for node in &town.nodes[1..4] {
            wait_held(node, reference);
        }
    }
}
