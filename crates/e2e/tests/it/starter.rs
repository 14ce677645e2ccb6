//! The starter content: real solutions that are nobody's own work.

use std::collections::BTreeSet;
use std::fs;

use serde_json::Value;

use crate::host::list_files;
use crate::town::{Node, Town, wait_for};

const ENTRIES: usize = 264;

fn publish_starter(node: &Node) -> Value {
    let arguments = ["publish", "--starter", "--yes", "--json"];
    node.run(&arguments).ok().json()["data"].take()
}

/// Returns the hits of a search, once there are any.
fn hits(node: &Node, arguments: &[&str]) -> Vec<Value> {
    let arguments = [&["search", "--json", "--limit", "1000"], arguments].concat();
    let search = || node.run(&arguments).ok().json();
    wait_for("the index", || {
        let found = search();
        found["data"]["total"] != 0 && found["warnings"] == serde_json::json!([])
    });
    search()["data"]["items"].as_array().unwrap().clone()
}

fn titles(hits: &[Value]) -> Vec<&str> {
    hits.iter()
        .map(|hit| hit["title"].as_str().unwrap())
        .collect()
}

#[test]
fn every_row_is_published_without_a_warning() {
    let town = Town::started(1);
    let published = publish_starter(&town.nodes[0]);

    let changes = published["changes"].as_array().unwrap().iter();
    let assets = changes.filter(|change| change["kind"] == "asset");
    assert_eq!(assets.count(), ENTRIES);
    assert_eq!(published["problems"].as_array().map_or(0, Vec::len), 0);
}

#[test]
fn unfinished_and_discontinued_solutions_are_found() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    publish_starter(node);

    let rufbus = hits(node, &["Rufbus"]);
    let position = titles(&rufbus)
        .iter()
        .position(|title| *title == "PlanBar & FahrBar");
    assert_eq!(rufbus[position.unwrap()]["state"], "discontinued");
    assert!(rufbus[0]["state"].is_null());

    for query in [&["Vereine"][..], &["--where", "task=katastrophenschutz"]] {
        let found = hits(node, query);
        let is_unready: Vec<bool> = found.iter().map(|hit| !hit["state"].is_null()).collect();
        assert!(!is_unready[0], "{:?}", titles(&found));
        assert!(is_unready.contains(&true) && is_unready.contains(&false));
    }
}

#[test]
fn starter_content_is_not_the_countys_work() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.publish_service("raeume", "Raumkauz");
    publish_starter(node);
    assert!(titles(&hits(node, &["Ehrenamt"])).contains(&"engagiert in Ulm"));

    assert_eq!(
        titles(&hits(
            node,
            &["--publisher", "uelzen", "--kind", "asset,service"]
        )),
        ["Raumkauz"]
    );
    assert_eq!(
        titles(&hits(node, &["--sort", "fresh", "--kind", "asset,service"]))[0],
        "Raumkauz"
    );

    let shown = node.converse(&["show", "dorffunk"], "").ok();
    let said = shown.stdout + &shown.stderr;
    assert!(
        said.contains("by Fraunhofer IESE") && said.contains("openCode"),
        "{said}"
    );
    assert!(
        said.contains("kreisnetz adopt") && !said.contains("Uelzen"),
        "{said}"
    );

    let site = town.folder().join("site");
    node.run(&["export", "site", site.to_str().unwrap()]).ok();
    let read = |path: &str| fs::read_to_string(site.join(path)).unwrap();
    let page = read("entries/uelzen/verzeichnis-dorffunk/index.html");
    assert!(page.contains("Hersteller: Fraunhofer IESE") && page.contains("openCode"));
    assert!(!page.contains("Von <a"), "{page}");
    let guide = read("entries/uelzen/verzeichnis-regionalstrategie-daseinsvorsorge/index.html");
    assert!(guide.contains("Herausgeber: Hochschule"), "{guide}");
    assert!(!read("publishers/uelzen/index.html").contains("verzeichnis-"));

    // The charter of a town has the testnet's name.
    for path in list_files(&site)
        .iter()
        .filter(|path| path.ends_with("index.html"))
    {
        assert!(
            read(path.to_str().unwrap()).contains("Beispieldaten"),
            "{path:?}"
        );
    }
}

#[test]
fn starter_content_does_not_crowd_out_own_work() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    publish_starter(node);
    // These slugs sort after those of the starter content.
    for slug in ["vorlage", "wegweiser"] {
        let draft = format!(
            "kind = \"asset\"\ntype = \"guide\"\ntitle = \"{slug}\"\n\
             summary = \"Für Vereine.\"\ntasks = [\"ehrenamt\"]\n"
        );
        node.write_draft(slug, &draft);
    }
    node.publish();

    let shown = node.run(&["show", "uelzen/vorlage", "--json"]).ok().json();
    let others = shown["data"]["tasks_list"][0]["solutions"].as_array();
    let others: Vec<&Value> = others.unwrap().iter().map(|other| &other["ref"]).collect();
    assert_eq!(others, ["uelzen/wegweiser"]);
}

#[test]
fn copies_of_two_counties_appear_once() {
    let town = Town::started(2);
    let node = &town.nodes[0];
    town.nodes
        .iter()
        .for_each(|node| drop(publish_starter(node)));
    node.wait_title("luechow-dannenberg/verzeichnis-dorffunk", "DorfFunk");
    // A query that names the entry finds it only once the index has that catalog.
    wait_for("both copies in the index", || {
        let found = node.search("luechow-dannenberg/verzeichnis-zammad");
        found.contains(&"luechow-dannenberg/verzeichnis-zammad".to_owned())
    });

    let all = hits(node, &["--kind", "asset"]);
    let distinct: BTreeSet<&str> = titles(&all).into_iter().collect();
    assert_eq!((all.len(), distinct.len()), (ENTRIES, ENTRIES));

    let found = hits(node, &["DorfFunk"]);
    assert_eq!(found[0]["licence"], "Apache-2.0");
    assert_eq!(found[0]["mirror"]["source"], "openCode (Auswahl)");
}

#[test]
fn changed_copy_cannot_stand_for_the_others() {
    let town = Town::started(2);
    let [honest, other] = &town.nodes[..] else {
        unreachable!()
    };
    town.nodes
        .iter()
        .for_each(|node| drop(publish_starter(node)));
    let text = other.text_of("verzeichnis-dorffunk");
    other.write_draft("verzeichnis-dorffunk", &text.replace("Apache-2.0", "MIT"));
    other.publish();

    wait_for("both statements, each with its county", || {
        let shown = honest.run(&["show", "dorffunk", "--all"]).stdout;
        let lines = [["Uelzen", "Apache-2.0"], ["Lüchow-Dannenberg", "MIT"]];
        lines.iter().all(|words| {
            let mut shown = shown.lines();
            shown.any(|line| words.iter().all(|word| line.contains(word)))
        })
    });
}

#[test]
fn county_can_adopt_from_its_own_starter_content() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    publish_starter(node);
    node.run(&["adopt", "uelzen/verzeichnis-dorffunk", "--yes"])
        .ok();

    let adoption = node
        .run(&["show", "nutzung-dorffunk", "--json"])
        .ok()
        .json();
    assert_eq!(adoption["data"]["tasks"][0], "dorf-app");

    // Interest alone leaves the solution as its source describes it.
    let found = hits(node, &["DorfFunk"]);
    assert_eq!(found[0]["mirror"]["last_activity"], "2025-03-31");
    assert_eq!(found[0]["adopters"]["on_the_way"], 1);

    node.run(&["adopt", "nutzung-dorffunk", "--stage", "operation", "--yes"])
        .ok();
    let shown = node.run(&["show", "dorffunk"]).ok().stdout;
    assert!(
        shown.contains("Apache-2.0") && shown.contains("openCode"),
        "{shown}"
    );
}

#[test]
fn municipality_publishes_the_rest_without_the_starter() {
    let mut town = Town::founded(1);
    town.join("03360025", "stadt");
    let node = &town.nodes[1];
    node.write_draft("rufbus", &crate::town::service("Rufbus"));

    let output = node.publish_with(&["--starter", "--yes"]).ok();
    assert!((output.stdout + &output.stderr).contains("225"));
    assert_eq!(node.title("rufbus").as_deref(), Some("Rufbus"));
}
