//! Founding a network and changing its charter. The first two tests run recipes from the manuals.

mod taking;

use std::fs;

use serde_json::{Value, json};

use crate::recipes::Recipe;
use crate::town::{CommandOutput, Node, Town, wait_for};

/// Runs a command line with `--yes`.
pub(crate) fn run_line(node: &Node, line: &str) -> CommandOutput {
    let words: Vec<&str> = line.split(' ').chain(["--yes"]).collect();
    let mut command = node.command(&words);
    command.current_dir(node.home.parent().unwrap());
    command.output().unwrap().into()
}

pub(crate) fn data(node: &Node, line: &str) -> Value {
    run_line(node, &format!("{line} --json")).ok().json()["data"].take()
}

#[track_caller]
pub(crate) fn assert_refused(node: &Node, line: &str, reason: &str) {
    let ran = run_line(node, line);
    assert!(ran.code != 0 && ran.stderr.contains(reason), "{ran:?}");
}

pub(crate) fn sign(node: &Node, file: &str) {
    run_line(
        node,
        &format!("charter sign {file} --sheet {}", node.sheet()),
    )
    .ok();
}

pub(crate) fn version(node: &Node) -> Value {
    node.status()["network"]["charter"]["version"].take()
}

pub(crate) fn start(nodes: &mut [Node]) {
    nodes.iter_mut().for_each(Node::start);
    nodes.iter().for_each(Node::wait_ready);
}

/// Runs the commands from a section of the manual.
pub(crate) fn run_recipe(recipe: &Recipe, nodes: &[Node]) {
    let node_of = |slug: &str| nodes.iter().find(|node| node.slug == slug).unwrap();
    recipe.run(|county, mut words| {
        let node = node_of(county);
        for word in &mut words {
            if let Some(slug) = word.strip_suffix("=ADDRESS") {
                *word = format!("{slug}={}", address(node_of(slug)));
            }
        }
        if words[1] == "sign" {
            words.extend(["--sheet".to_owned(), node.sheet()]);
        }
        run_line(node, &words.join(" ")).ok();
    });
}

fn address(node: &Node) -> String {
    let key = kreisnetz_home::read_key(
        &node.home.join("keys/transport.key"),
        kreisnetz_identity::KeyRole::Transport,
    );
    let peer = kreisnetz_home::peer_id(&key.unwrap());
    format!("/ip4/127.0.0.1/tcp/{}/p2p/{peer}", node.port)
}

/// Founds a network and admits counties by following a section of the manual.
pub(crate) fn follow(recipe: &Recipe, town: &mut Town) {
    let mut invitation = String::new();
    recipe.run(|county, mut words| {
        let node = town
            .nodes
            .iter_mut()
            .find(|node| node.slug == county)
            .unwrap();
        for word in &mut words {
            *word = word.replace("INVITATION", &invitation);
            if word.ends_with(".example") {
                *word = format!("localhost:{}", node.port);
            }
        }
        let line = words.join(" ");
        match words[0].as_str() {
            "init" if node.home.join("identity.cbor").exists() => drop(run_line(node, &line).ok()),
            "charter" if line.starts_with("charter sign") => sign(node, &words[2]),
            "recover" => drop(run_line(node, &format!("{line} --sheet {}", node.sheet())).ok()),
            "init" => {
                let answers = format!("--county {county} --contact it@{county}.example");
                run_line(node, &format!("{line} {answers} --sheet {}", node.sheet())).ok();
                node.listen();
            }
            "run" => node.start(),
            "invite" => invitation = data(node, &line)["invitation"].as_str().unwrap().to_owned(),
            _ => drop(run_line(node, &line).ok()),
        }
    });
}

pub(crate) fn wait_members(nodes: &[Node], count: u64) {
    for node in nodes {
        node.wait("status", |status| status["members"]["admitted"] == count);
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn one_county_founds_admits_and_hands_over() {
    let mut town = Town::unfounded(2);
    town.nodes
        .extend([town.visitor("celle"), town.visitor("harburg")]);
    follow(
        &Recipe::load("docs/manual.md", "Without the package"),
        &mut town,
    );
    assert_eq!(town.nodes[0].failing_checks(), [""; 0]);
    let charter = |node: &Node| node.status()["network"]["charter"].take();
    assert_eq!(charter(&town.nodes[0])["sole_trustee"]["slug"], "uelzen");

    // All of them are in Lower Saxony.
    for county in ["luechow-dannenberg", "celle", "harburg"] {
        let admitting = Recipe::load("docs/manual.md", "Admitting the next county");
        follow(&admitting.replace("celle", county), &mut town);
    }
    start(&mut town.nodes[1..]);
    wait_members(&town.nodes, 4);
    town.nodes[3].publish_service("raeume", "Räume");
    town.nodes[0].wait_title("harburg/raeume", "Räume");
    assert_eq!(charter(&town.nodes[0])["trustees_advised"], 3);

    // Harburg has only one of three trustees from now on, so the charter names it.
    let dropping = "charter propose -n -o drop.cbor --trustee celle --drop harburg";
    assert_eq!(
        data(&town.nodes[0], dropping)["effect"]["lapsing"][0]["slug"],
        "harburg"
    );
    run_recipe(
        &Recipe::load("docs/trustees.md", "Sharing the responsibility"),
        &town.nodes,
    );
    for node in &town.nodes {
        wait_for("the new charter", || version(node) == 2);
        assert_eq!(node.status()["members"]["admitted"], 4, "{}", node.slug);
        assert_eq!(charter(node)["sole_trustee"], Value::Null);
    }

    let uelzen = &town.nodes[0];
    let line = "charter propose -o moved.cbor --address self=https://landkreis-uelzen.de";
    let moved = data(uelzen, line)["trustees"].to_string();
    assert!(moved.contains("/dns/landkreis-uelzen.de/tcp/443/https/p2p/12D3"));

    let peer = moved
        .split("/https/p2p/")
        .nth(1)
        .unwrap()
        .split('"')
        .next()
        .unwrap();
    let line =
        format!("charter propose -o wrong.cbor --address celle=/ip4/127.0.0.1/tcp/4480/p2p/{peer}");
    assert_refused(uelzen, &line, "not the address");
}

#[test]
fn charter_update_can_block_a_compromised_member() {
    let mut town = Town::founded(4);
    // Lörrach is offline and receives updates by bundle.
    for (key, value) in [
        ("network.inbound", "false"),
        ("network.private_ranges", "[]"),
    ] {
        town.nodes[3].set(key, value);
    }
    town.nodes[2].uses_processes = true;
    start(&mut town.nodes);
    let [uelzen, thief, coesfeld, loerrach] = &town.nodes[..] else {
        unreachable!()
    };
    thief.publish_service("betrug", "Betrug");
    coesfeld.publish_service("lotse", "Lotse");
    uelzen.wait_title("coesfeld/lotse", "Lotse");
    for node in [uelzen, coesfeld] {
        node.wait_title("luechow-dannenberg/betrug", "Betrug");
    }
    let is_member_node = || {
        let peers = data(coesfeld, "peers");
        let mut peers = peers["items"].as_array().unwrap().iter();
        peers.any(|peer| peer["publisher"]["slug"] == "luechow-dannenberg")
    };
    wait_for("the thief's connection", is_member_node);

    run_recipe(
        &Recipe::load("docs/trustees.md", "Blocking a hijacked county"),
        &town.nodes,
    );
    wait_for("the charter to spread", || version(coesfeld) == 2);
    assert_eq!(coesfeld.title("luechow-dannenberg/betrug"), None);
    wait_for("the thief to lose its standing", || !is_member_node());

    run_line(uelzen, "export bundle -o all.bundle").ok();
    run_line(loerrach, "import all.bundle --dry-run").ok();
    assert_eq!(version(loerrach), 1);
    run_line(loerrach, "import all.bundle").ok();
    assert_eq!(version(loerrach), 2);

    run_line(
        uelzen,
        "charter propose --block coesfeld/lotse -o entry.cbor",
    )
    .ok();
    sign(uelzen, "entry.cbor");
    sign(loerrach, "entry.cbor");
    run_line(uelzen, "charter take entry.cbor").ok();
    let is_notified = || {
        coesfeld
            .failing_checks()
            .contains(&"entry_blocked".to_owned())
    };
    wait_for("the publisher to be notified", is_notified);
    coesfeld.withdraw("lotse", "legal");
    assert!(!is_notified());

    town.nodes[2].kill();
    assert_eq!(
        version(&town.nodes[2]),
        3,
        "a charter from peers is durable"
    );
}

#[test]
fn invalid_proposals_are_refused() {
    let town = Town::founded(3);
    let uelzen = &town.nodes[0];
    for (flags, reason) in [
        ("--name testnet", "changes nothing"),
        (
            "--block coesfeld --drop uelzen --remove-trustee luechow-dannenberg",
            "must be a county",
        ),
        ("--unblock coesfeld", "does not block"),
        ("--block coesfeld/vertippt", "not_found"),
        ("--address coesfeld=/ip4/nowhere", "not the address"),
        ("--address coesfeld=127.0.0.1:80", "not an address"),
        ("--address coesfeld=127.0.0.1:x", "cannot be resolved"),
        ("--unblock coesfeld/lotse", "does not block"),
    ] {
        assert_refused(
            uelzen,
            &format!("charter propose -o new.cbor {flags}"),
            reason,
        );
    }
    run_line(uelzen, "charter propose -o new.cbor --name heide --dry-run").ok();
    assert!(!town.folder().join("new.cbor").exists());
}

#[test]
fn refuses_to_sign_charter_without_its_predecessor() {
    let town = Town::founded(3);
    let uelzen = &town.nodes[0];
    let held = crate::synthetic::charter_of(&town.nodes[0].home);
    let proposal = held.propose(held.terms().clone()).unwrap();
    // A CBOR map whose only key is "current".
    let length = u16::try_from(proposal.bytes().len()).unwrap().to_be_bytes();
    let stripped = [b"\xa1\x67current\x59", &length[..], proposal.bytes()].concat();
    fs::write(town.folder().join("new.cbor"), stripped).unwrap();
    let line = format!("charter sign new.cbor --sheet {}", uelzen.sheet());
    assert_refused(uelzen, &line, "lacks a version");
}

#[test]
fn charter_change_needs_a_majority_or_explicit_override() {
    let town = Town::founded(4);
    let [uelzen, luechow, coesfeld, loerrach] = &town.nodes[..] else {
        unreachable!()
    };
    let proposed = data(
        uelzen,
        "charter propose -o new.cbor --drop luechow-dannenberg",
    );
    let changes = proposed["predecessor"]["changes"]
        .as_array()
        .unwrap()
        .iter();
    let kinds: Vec<&Value> = changes.map(|change| &change["kind"]).collect();
    assert_eq!(json!(kinds), json!(["trustee_removed", "start_dropped"]));
    assert_eq!(
        proposed["effect"]["lapsing"][0]["slug"],
        "luechow-dannenberg"
    );

    let joining = "init --home new --county celle --contact it@celle.example --network new.cbor";
    assert_refused(uelzen, joining, "lacks signatures");

    sign(uelzen, "new.cbor");
    sign(uelzen, "new.cbor");
    let without_node = format!(
        "charter sign new.cbor --home none --sheet {}",
        coesfeld.sheet()
    );
    run_line(coesfeld, &without_node).ok();
    assert!(!town.folder().join("none").exists());
    assert_refused(uelzen, "charter take new.cbor", "it has 2 and needs 3");
    let file = town.folder().join("new.cbor").display().to_string();
    let unconfirmed = loerrach.run(&["charter", "take", &file, "--without-majority", "--json"]);
    assert_eq!(unconfirmed.json()["error"]["slug"], "missing_input");
    let take = "charter take new.cbor --drop luechow-dannenberg";
    run_line(coesfeld, &format!("{take} --without-majority")).ok();
    assert_eq!(version(coesfeld), 2);

    sign(loerrach, "new.cbor");
    let planned = data(uelzen, "charter take new.cbor --dry-run");
    assert_eq!(planned["effect"]["by_hand"], false);
    // Only the member that drops out has to be named.
    let unconfirmed = uelzen.run(&["charter", "take", &file, "--json"]);
    assert_eq!(unconfirmed.json()["error"]["slug"], "missing_input");
    assert_eq!(version(uelzen), 1);
    run_line(uelzen, take).ok();
    run_line(uelzen, "charter take charter.cbor").ok();
    assert_eq!(version(uelzen), 2, "an earlier version changes nothing");

    run_line(uelzen, "charter propose -o next.cbor --name heide").ok();
    let former = format!("charter sign next.cbor --sheet {}", luechow.sheet());
    assert_refused(uelzen, &former, "not a trustee's");
}

#[test]
fn node_on_a_rival_branch_returns_and_nothing_is_inherited() {
    let mut town = Town::founded(3);
    let [uelzen, luechow, coesfeld] = &town.nodes[..] else {
        unreachable!()
    };
    let block = format!("--block {}/lotse", crate::bad_days::id(uelzen));
    for (node, file, change) in [(uelzen, "a.cbor", "--name a"), (luechow, "b.cbor", &block)] {
        run_line(node, &format!("charter propose -o {file} {change}")).ok();
        sign(node, file);
        sign(coesfeld, file);
        run_line(node, &format!("charter take {file}")).ok();
    }
    let late = format!("charter sign b.cbor --sheet {}", uelzen.sheet());
    assert_refused(uelzen, &late, "would split the network");

    start(&mut town.nodes[..2]);
    let [uelzen, luechow, _] = &town.nodes[..] else {
        unreachable!()
    };
    let has_rival = |node: &Node| node.failing_checks().contains(&"charter_rival".to_owned());
    wait_for("the rival", || has_rival(uelzen));
    let next = data(uelzen, "charter propose -o next.cbor --name next");
    assert_eq!(next["blocked_entries"], json!([]));

    let invitation = crate::connecting::invitation(uelzen);
    run_line(luechow, &format!("connect {invitation}")).ok();
    assert_eq!(data(luechow, "charter")["name"], "a");
    wait_for("the end of the warnings", || {
        !has_rival(uelzen) && !has_rival(luechow)
    });
}

#[test]
fn old_peer_id_loses_membership_after_recovery() {
    let mut town = Town::founded(2);
    let stolen = address(&town.nodes[1]);
    let stolen = stolen.rsplit('/').next().unwrap();
    let mut thief = town.clone_node(1);
    town.nodes[1].recover(&["--offline"]).ok();
    town.nodes[0].start();
    thief.start();
    let owner = |node: &Node| {
        let peers = data(node, "peers");
        let mut peers = peers["items"].as_array().unwrap().iter();
        Some(peers.find(|peer| peer["peer_id"] == stolen)?["publisher"].clone())
    };
    town.nodes[0].wait_peers(1);
    wait_for("the peer to be identified by the charter", || {
        owner(&town.nodes[0]).is_some_and(|owner| !owner.is_null())
    });
    town.nodes[1].start();
    wait_for("the new epoch", || {
        owner(&town.nodes[0]).is_none_or(|owner| owner.is_null())
    });
}

#[test]
fn proposed_address_gets_the_peer_id_from_after_a_recovery() {
    let mut town = Town::founded(2);
    let slug = town.nodes[1].slug;
    let line = format!("charter propose -o moved.cbor --address {slug}=https://kreis-netz.de");
    town.nodes[1].recover(&["--offline"]).ok();
    assert_refused(&town.nodes[1], &line, "with the peer id");

    start(&mut town.nodes);
    let recovered = &town.nodes[1];
    let current = address(recovered);
    let (_, peer) = current.rsplit_once('/').unwrap();
    wait_for("the node's entry", || {
        let shown = run_line(recovered, &format!("show {slug}/node --json"));
        shown.stdout.contains(peer)
    });

    let trustees = data(recovered, &line)["trustees"].to_string();
    let expected = format!("/dns/kreis-netz.de/tcp/443/https/p2p/{peer}");
    assert!(trustees.contains(&expected), "{trustees}");
}
