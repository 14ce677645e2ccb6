//! Membership with real nodes: admission by vouches, lapses and disputes.

use kreisnetz_catalog::Chain;
use serde_json::Value;

use crate::town::{Node, Town, service, wait_for};

const STRANGER: &str = "bernkastel-wittlich";

/// Returns the applicant's row in the output of the `pending` command.
fn pending(node: &Node) -> Option<Value> {
    let response = node.line("pending --json").ok().json();
    assert_eq!(response["schema"], "kreisnetz.pending/1");
    response["data"]["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|item| item["publisher"]["slug"] == STRANGER)
        .cloned()
}

fn vouch(node: &Node) -> Value {
    node.data(&format!("vouch {STRANGER} --yes --no-input"))
}

fn slugs(publishers: &Value) -> Vec<&str> {
    let publishers = publishers.as_array().unwrap().iter();
    publishers
        .map(|publisher| publisher["slug"].as_str().unwrap())
        .collect()
}

fn wait_searchable(node: &Node) {
    wait_for(&format!("the catalog at {}", node.slug), || {
        node.search("Grillplatz") == ["bernkastel-wittlich/landraeume"]
    });
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn membership_outlasts_a_silent_voucher() {
    // The fourth trustee never runs its node, so two vouches are no majority.
    let mut town = Town::founded(4);
    town.nodes.pop();
    town.nodes.iter_mut().for_each(Node::start);
    town.join("07231", STRANGER);
    let [uelzen, luechow, coesfeld, stranger] = &town.nodes[..] else {
        unreachable!()
    };
    stranger.publish_service("landraeume", "LandRäume");
    for node in [uelzen, luechow, coesfeld] {
        wait_for("the stranger to be pending", || pending(node).is_some());
        assert!(node.search("Grillplatz").is_empty());
    }
    let plan = uelzen.run(&["vouch", STRANGER, "--dry-run", "--json"]).ok();
    assert_eq!(
        plan.json()["data"]["given"]["check_digits"],
        stranger.status()["keys"]["check_digits"]
    );
    uelzen
        .run(&["vouch", STRANGER, "--no-input", "--json"])
        .fails(2, "missing_input");
    vouch(uelzen);
    vouch(luechow);
    wait_for("Coesfeld to see two vouches from one Land", || {
        let lacks = pending(coesfeld).unwrap()["lacks"].clone();
        lacks[0]["have"] == 2 && lacks[1]["have"] == 1 && lacks[1]["what"] == "laender"
    });
    assert_eq!(pending(uelzen).unwrap()["next"], Value::Null);
    vouch(coesfeld);
    [uelzen, luechow, coesfeld]
        .into_iter()
        .for_each(wait_searchable);
    wait_for("the newcomer to see its admission", || {
        pending(stranger).is_none()
    });
    let status = stranger.line("status").stdout;
    // There are only four other counties.
    assert!(status.contains("3; 4 are advised"), "{status}");

    // Coesfeld shuts down permanently.
    for node in &mut town.nodes {
        node.stop();
    }
    let dropped = town.nodes[2].recover(&["--drop", "vouch-07231", "--offline", "--dry-run"]);
    assert_eq!(slugs(&dropped.ok().json()["data"]["lapsing"]), [STRANGER]);
    town.nodes.remove(2);
    town.advance_days(3_653);
    for node in &mut town.nodes {
        node.start();
        node.wait_responsive();
    }
    let [uelzen, luechow, stranger] = &town.nodes[..] else {
        unreachable!()
    };
    for node in [uelzen, luechow, stranger] {
        assert_eq!(node.status()["members"]["admitted"], 5, "{}", node.slug);
    }
    stranger.publish_service("landraeume", "LandRäume 2");
    uelzen.wait_title("bernkastel-wittlich/landraeume", "LandRäume 2");

    let block = ["trust", "coesfeld", "--block", "--no-input", "--json"];
    uelzen.run(&block).fails(2, "missing_input");
    let planned = uelzen.run(&[&block[..], &["--dry-run"]].concat()).ok();
    assert_eq!(slugs(&planned.json()["data"]["lapsing"]), [STRANGER]);

    town.nodes[1].stop();
    town.nodes[1].recover(&["--drop", "vouch-07231"]).ok();
    town.nodes[1].start();
    town.nodes[1].wait_responsive();
    let [uelzen, luechow, stranger] = &town.nodes[..] else {
        unreachable!()
    };
    for node in [uelzen, luechow] {
        wait_for("the lapse", || {
            pending(node).is_some_and(|item| item["standing"] == "lapsed")
        });
        assert!(node.search("Grillplatz").is_empty(), "{}", node.slug);
        assert_eq!(slugs(&node.status()["members"]["lapsed"]), [STRANGER]);
    }
    wait_for("the former member to learn of it", || {
        stranger
            .failing_checks()
            .contains(&"not_admitted".to_owned())
    });
}

#[test]
fn lost_application_is_repeated_by_the_next_command() {
    let mut town = Town::founded(1);
    let stranger = town.visitor(STRANGER);
    // No member is running, so the application of `init` reaches nobody.
    stranger
        .init("07231", &town.folder().join("charter.cbor"))
        .ok();
    stranger.listen();
    town.nodes[0].start();
    assert!(pending(&town.nodes[0]).is_none());
    wait_for("the application", || {
        stranger.line("sync").ok();
        pending(&town.nodes[0]).is_some()
    });
}

#[test]
fn county_with_two_identities_is_shown_as_disputed() {
    let mut town = Town::started(3);
    town.join("3354", "luechow-dannenberg");
    let [uelzen, luechow, coesfeld, rival] = &town.nodes[..] else {
        unreachable!()
    };
    let id = |node: &Node| {
        node.status()["publisher"]["id"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let slug = |node| format!("luechow-dannenberg-{}", &id(node)[..8]);
    let rival_id = id(rival);
    uelzen.publish_service("bus", "Bus");
    for node in [luechow, rival] {
        node.publish_service("landraeume", "LandRäume");
        node.wait_title("uelzen/bus", "Bus");
    }
    for node in [uelzen, coesfeld] {
        wait_for("the rival's identity", || {
            node.run(&["vouch", &rival_id, "--yes"]).code == 0
        });
    }
    for node in [uelzen, luechow] {
        wait_for("the dispute", || {
            node.failing_checks().contains(&"disputed".to_owned())
        });
    }
    for node in [luechow, rival] {
        node.line("adopt uelzen/bus --yes --no-input").ok();
        wait_for("both adoptions", || {
            let adoption = ["search", "--kind", "adoption", "--json"];
            uelzen.run(&adoption).stdout.contains(&id(node))
        });
        uelzen.wait_title(&format!("{}/landraeume", slug(node)), "LandRäume");
    }
    uelzen
        .line("show luechow-dannenberg/landraeume --json")
        .fails(2, "ambiguous");
    let members = &uelzen.status()["members"];
    assert_eq!([&members["admitted"], &members["disputed"]], [3, 1]);
    let adopters = uelzen.data("show uelzen/bus");
    assert_eq!(adopters["adopters"]["on_the_way"], 2);
    let reference = format!("{}/landraeume", slug(rival));
    for words in [
        &["show", &reference][..],
        &["show", &format!("{}/county", slug(rival))],
        &["search", "LandRäume"],
        &["search", "LandRäume", "--json"],
        &["show", "uelzen/bus", "--all"],
    ] {
        let out = uelzen.run(words).ok().stdout;
        assert!(out.contains("umstritten"), "{words:?}: {out}");
    }
}

#[test]
fn trust_decisions_affect_only_the_local_node() {
    let mut town = Town::started(2);
    town.join("07231", STRANGER);
    let [uelzen, luechow, stranger] = &town.nodes[..] else {
        unreachable!()
    };
    stranger.wait_peers(1);
    stranger.write_draft("landraeume", &service("LandRäume"));
    stranger.publish();
    wait_for("the stranger to be pending", || {
        pending(uelzen).is_some() && pending(luechow).is_some()
    });
    let decide = |words: &[&str]| {
        uelzen
            .run(&[words, &["--yes", "--no-input", "--json"]].concat())
            .ok()
            .json()["data"]
            .clone()
    };
    let hidden = || uelzen.data("pending")["hidden"].clone();
    let trust = |node: &Node| node.data(&format!("trust {STRANGER}"));

    let planned = decide(&["trust", STRANGER, "--block", "--dry-run"]);
    assert_eq!(
        (
            &planned["local"],
            &planned["dry_run"],
            &trust(uelzen)["local"]
        ),
        (&"blocked".into(), &true.into(), &"none".into())
    );

    decide(&["pending", "ignore", STRANGER]);
    assert_eq!((pending(uelzen).is_none(), hidden()), (true, 1.into()));
    assert!(pending(luechow).is_some());
    let all = uelzen.data("pending --all")["items"]
        .as_array()
        .unwrap()
        .len();
    assert_eq!(all, 1, "--all lists it");
    assert_eq!(trust(uelzen)["ignored"], true);
    decide(&["trust", STRANGER, "--forget"]);
    assert!(
        pending(uelzen).is_some() && trust(uelzen)["ignored"] == false,
        "--forget reverts all decisions"
    );
    assert_eq!(decide(&["trust", STRANGER, "--block"])["local"], "blocked");
    assert_eq!(trust(uelzen)["publisher"]["admission"], "blocked");
    assert_eq!(trust(luechow)["publisher"]["admission"], "pending");
}

#[test]
fn trust_command_finds_unknown_node_by_id() {
    let mut town = Town::started(2);
    town.nodes[0].wait_peers(1);
    let port = town.nodes[0].port.to_string();
    town.join_with("07231", STRANGER, |node| {
        let path = node.home.join("charter.cbor");
        let charter = Chain::parse(&std::fs::read(&path).unwrap()).unwrap();
        let without_uelzen = kreisnetz_testkit::refounded(&charter, |terms| {
            for trustee in &mut terms.trustees {
                trustee.addresses.retain(|address| !address.contains(&port));
            }
        });
        std::fs::write(path, without_uelzen.encode()).unwrap();
    });
    let [uelzen, luechow, stranger] = &town.nodes[..] else {
        unreachable!()
    };
    stranger.write_draft("landraeume", &service("LandRäume"));
    stranger.publish();
    wait_for("the stranger to be pending at Lüchow-Dannenberg", || {
        pending(luechow).is_some()
    });
    assert!(
        pending(uelzen).is_none(),
        "Uelzen has not seen the newcomer yet"
    );
    let digits = |node: &Node, target: &str| {
        node.run(&["trust", target, "--json"]).ok().json()["data"]["check_digits"].clone()
    };
    let id = stranger.line("status --json").json()["data"]["publisher"]["id"]
        .as_str()
        .unwrap()
        .to_owned();
    wait_for("the lookup", || {
        uelzen.run(&["trust", &id, "--json"]).code == 0
    });
    assert_eq!(digits(uelzen, &id), digits(stranger, "self"));
    assert!(
        pending(uelzen).is_some(),
        "the lookup adds it to the pending list"
    );
}
