//! The starter content: real solutions that are nobody's own work.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use kreisnetz_api::AdoptionCounts;
use serde_json::Value;

use crate::host::list_files;
use crate::portals::get;
use crate::town::{Node, Town, free_port, wait_for};

const ENTRIES: usize = 264;

fn publish_starter(node: &Node) -> Value {
    let arguments = ["publish", "--starter", "--yes", "--json"];
    node.run(&arguments).ok().json()["data"].take()
}

/// Publishes two mirrors like those of the starter content. That is enough to have duplicates.
fn publish_two_mirrors(node: &Node) {
    for (title, task, vendor) in [
        ("DorfFunk", "dorf-app", "Fraunhofer IESE"),
        ("Zammad", "it-service", "Zammad GmbH"),
    ] {
        let draft = format!(
            "kind = 'asset'\ntype = 'software'\ntitle = '{title}'\nsummary = 'Ein Programm.'\n\
             tasks = ['{task}']\nlicence = 'Apache-2.0'\nrepository = 'https://git.example/{task}'\n\
             mirror = {{ source = 'openCode (Auswahl)', as_of = '2026-08-22', vendor = '{vendor}' }}\n"
        );
        node.write_draft(&format!("verzeichnis-{}", title.to_lowercase()), &draft);
    }
    node.publish();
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
#[ignore = "slow: takes five seconds or more"]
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
        said.contains("· Fraunhofer IESE") && said.contains("openCode"),
        "{said}"
    );
    assert!(
        said.contains("kreisnetz adopt") && !said.contains("· Uelzen"),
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

    let shown = node.data("show uelzen/vorlage");
    let others = shown["tasks_list"][0]["solutions"].as_array();
    let others: Vec<&Value> = others.unwrap().iter().map(|other| &other["ref"]).collect();
    assert_eq!(others, ["uelzen/wegweiser"]);
}

#[test]
fn copies_of_two_counties_appear_once() {
    let town = Town::started(2);
    let node = &town.nodes[0];
    town.nodes.iter().for_each(publish_two_mirrors);
    node.wait_title("luechow-dannenberg/verzeichnis-dorffunk", "DorfFunk");
    // A query that names the entry finds it only once the index has that catalog.
    wait_for("both copies in the index", || {
        let found = node.search("luechow-dannenberg/verzeichnis-zammad");
        found.contains(&"luechow-dannenberg/verzeichnis-zammad".to_owned())
    });

    let all = hits(node, &["--kind", "asset"]);
    let distinct: BTreeSet<&str> = titles(&all).into_iter().collect();
    assert_eq!((all.len(), distinct.len()), (2, 2));

    let found = hits(node, &["DorfFunk"]);
    assert_eq!(found[0]["licence"], "Apache-2.0");
    assert_eq!(found[0]["mirror"]["source"], "openCode (Auswahl)");
}

#[test]
fn changed_copy_cannot_stand_for_the_others() {
    let town = Town::started(3);
    let [honest, other, third] = &town.nodes[..] else {
        unreachable!()
    };
    publish_two_mirrors(honest);
    publish_two_mirrors(other);
    let text = other.text_of("verzeichnis-dorffunk");
    other.write_draft("verzeichnis-dorffunk", &text.replace("Apache-2.0", "MIT"));
    other.publish();

    let changed = "luechow-dannenberg/verzeichnis-dorffunk";
    for node in [honest, third] {
        wait_for("two different copies", || {
            node.run(&["show", changed, "--json"]).json()["data"]["mirror"]["contested"] == true
        });
        let shown = node.run(&["show", changed]).stdout;
        assert!(shown.contains("copied by Lüchow-Dannenberg"), "{shown}");
    }
    let licences = |node| -> Vec<Value> {
        let found = hits(node, &["--where", "task=dorf-app"]).into_iter();
        found
            .filter(|hit| hit["title"] == "DorfFunk")
            .map(|hit| hit["licence"].clone())
            .collect()
    };
    assert_eq!(licences(honest), ["Apache-2.0"]);
    assert_eq!(licences(third), ["MIT", "Apache-2.0"]);
}

/// Asserts that the commands of `node` show DorfFunk once, as `reference` and with three users.
fn assert_commands_show_once(node: &Node, reference: &str) {
    let run = |command: &str| node.run(&command.split(' ').collect::<Vec<_>>()).ok();
    for (command, list) in [
        ("search DorfFunk", "/data/items"),
        ("search --limit 1000", "/data/items"),
        ("list all", "/data/items"),
        ("list", "/data/items"),
        ("show dorf-app", "/data/sections/0/used"),
        ("show uelzen", "/data/uses/items"),
        ("show coesfeld", "/data/uses/items"),
        (
            "compare dorffunk zammad uelzen/verzeichnis-dorffunk",
            "/data/items",
        ),
    ] {
        let response = run(&format!("{command} --json")).json();
        let items = response.pointer(list).unwrap().as_array().unwrap().iter();
        let found: Vec<_> = items
            .map(|item| item.get("entry").unwrap_or(item))
            .filter(|entry| entry["title"] == "DorfFunk")
            .collect();
        assert_eq!(found.len(), 1, "{command}: {found:?}");
        assert_eq!(found[0]["ref"], reference, "{command}");
        // The uses of a county do not name the other users.
        if list == "/data/uses/items" {
            continue;
        }
        let users: AdoptionCounts = serde_json::from_value(found[0]["adopters"].clone()).unwrap();
        assert_eq!(users.in_use, 3, "{command}");
    }

    for command in [
        "search DorfFunk",
        "list all",
        "show dorf-app",
        "show uelzen",
        "adoptions",
    ] {
        let text = run(command).stdout;
        let named: Vec<_> = text
            .split_whitespace()
            .filter(|word| word.ends_with("-dorffunk"))
            .collect();
        assert_eq!(named, [reference], "{command}: {text}");
    }
}

/// Asserts that the pages which `read` returns show only Uelzen's DorfFunk, with three users.
fn assert_pages_show_once(read: impl Fn(&str) -> String) {
    for path in ["/", "/entries", "/tasks/dorf-app", "/publishers/coesfeld"] {
        let page = read(path).replace("/index.html", "");
        // A task repeats its cards as a table for printing.
        let on_screen = page.split(r#"class="printed""#).next().unwrap();
        let links: Vec<_> = on_screen
            .split(['"', '#'])
            .filter_map(|link| Some(link.split_once("entries/")?.1))
            .filter(|link| link.ends_with("-dorffunk"))
            .collect();
        assert_eq!(links, ["uelzen/verzeichnis-dorffunk"], "{path}");
    }
    for path in ["/", "/tasks/dorf-app"] {
        assert!(read(path).contains("<dd>3 Kreise"), "{path}");
    }
    let page = read("/entries/uelzen/verzeichnis-dorffunk");
    assert_eq!(page.matches(r#"<tr id="use-"#).count(), 3);
}

#[test]
fn mirror_of_two_counties_is_shown_once_with_its_three_users() {
    let mut town = Town::founded(3);
    let ports = [free_port(), free_port()];
    for (key, value) in [
        ("web.enabled", "true"),
        ("web.listen", &format!("127.0.0.1:{}", ports[0])),
        ("web.public", "https://uelzen.example/"),
        ("web.public_listen", &format!("127.0.0.1:{}", ports[1])),
        ("web.legal_notice", "https://uelzen.example/impressum"),
        (
            "web.privacy_statement",
            "https://uelzen.example/datenschutz",
        ),
    ] {
        town.nodes[0].set(key, value);
    }
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    publish_two_mirrors(&town.nodes[0]);
    publish_two_mirrors(&town.nodes[1]);

    let first = "uelzen/verzeichnis-dorffunk";
    let second = "luechow-dannenberg/verzeichnis-dorffunk";
    for (node, mirror) in town.nodes.iter().zip([first, second, first]) {
        node.wait_title(mirror, "DorfFunk");
        node.run(&["adopt", mirror, "--stage", "operation", "--yes"])
            .ok();
    }

    // Of equal copies, the third county sees that of the lowest AGS.
    for (node, shown) in town.nodes.iter().zip([first, second, second]) {
        wait_for("three users", || {
            let response = node.data("show dorffunk");
            response["used_by"].as_array().unwrap().len() == 3
        });
        hits(node, &["DorfFunk"]);
        assert_commands_show_once(node, shown);
    }

    for port in ports {
        assert_pages_show_once(|path| get(port, path, &["--header", "Accept-Language: de"]).2);
    }
    let site = crate::site::export(&town.nodes[0], &town.folder().join("site"));
    assert_pages_show_once(|path| site[&Path::new(&path[1..]).join("index.html")].clone());
}

#[test]
fn list_begins_with_what_can_be_reused() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    publish_starter(node);
    node.line("adopt verzeichnis-awido --stage operation --yes")
        .ok();

    let first = |view| node.run(&["list", view, "--json"]).ok().json()["data"]["items"][0].take();
    assert_eq!(first("most-used")["availability"], "product");
    let availability = first("all")["availability"].take();
    assert!(availability == "reusable" || availability == "joinable");
}

#[test]
fn county_can_adopt_from_its_own_starter_content() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    publish_starter(node);
    node.line("adopt uelzen/verzeichnis-dorffunk --yes").ok();

    let adoption = node.data("show nutzung-dorffunk");
    assert_eq!(adoption["tasks"][0], "dorf-app");

    let found = hits(node, &["DorfFunk"]);
    assert_eq!(found[0]["mirror"]["last_activity"], "2025-03-31");
    assert_eq!(found[0]["adopters"]["on_the_way"], 1);

    node.line("adopt nutzung-dorffunk --stage operation --yes")
        .ok();
    let shown = node.line("show dorffunk").ok();
    assert!(
        shown.stdout.contains("Apache-2.0") && shown.stdout.contains("openCode"),
        "{shown:?}"
    );
}
