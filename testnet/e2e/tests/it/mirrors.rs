//! Mirrors of a software directory, between real nodes.

use serde_json::Value;

use crate::town::{Node, Town, wait_for, wait_until};

const MIRROR: &str = "uelzen/rufbus";

/// Draft of a mirrored piece of software, as written by its original publisher.
const ORIGINAL: &str = r#"
kind = "asset"
title = "Rufbus"
summary = "Fahrten auf Abruf buchen und planen."
description = """
Fahrgäste buchen ihre Fahrt am Telefon oder im Netz, und die Leitstelle legt die Wünsche zu Touren
zusammen. Die Fahrer sehen den nächsten Halt auf einem Tablet im Fahrzeug."""
tasks = ["rufbus"]
type = "software"
state = "planned"
licence = "EUPL-1.2"
repository = "https://code.example/heide/rufbus.git"
privacy = "personal"
maintenance = { type = "internal" }
"#;

/// Publishes mirrors with only an English text.
fn publish_mirrors(node: &Node, source: &str, names: &[&str]) {
    for name in names {
        let draft = format!(
            "kind = 'asset'
             type = 'software'
             title = '{name}'
             summary = {{ en = 'Bookings' }}
             repository = 'https://code.example/heide/{name}'
             mirror = {{ source = '{source}', as_of = 2026-08-22 }}"
        );
        node.write_draft(&name.to_lowercase(), &draft);
    }
    node.publish();
}

fn wait_assets(node: &Node, count: usize) {
    let total = || node.data("search --kind asset")["total"].as_u64();
    wait_until("all mirrored entries", total, |total| {
        *total == Some(count as u64)
    });
}

#[test]
fn mirror_is_marked_and_keeps_its_users() {
    let mut town = Town::started(3);
    let [uelzen, maker, reader] = &mut town.nodes[..] else {
        panic!("three nodes")
    };
    publish_mirrors(uelzen, "openCode", &["Rufbus", "Kitaplatz"]);
    reader.wait_hits("Rufbus", &[MIRROR]);
    let shown = reader.line(&format!("show {MIRROR} --json")).ok().json();
    assert_eq!(shown["data"]["mirror"]["source"], "openCode");
    assert_eq!(shown["data"]["contact"], Value::Null);
    for (command, mark) in [
        (&["show", MIRROR][..], "from openCode, unverified"),
        (&["search", "Rufbus"], "mirrored"),
        (&["search", "Rufbus", "--json"], "openCode"),
        (&["compare", MIRROR, "uelzen/kitaplatz"], "openCode"),
    ] {
        let ran = reader.run(command);
        assert!(
            ran.stdout.contains(mark) || ran.stderr.contains(mark),
            "{command:?}: {ran:?}"
        );
    }

    let accessible = reader.run_with(&["search", "Rufbus"], &[("ACCESSIBLE", "1")]);
    assert!(accessible.stdout.contains("unverified"), "{accessible:?}");

    let operated = ["--stage", "operation", "--operating-model", "self-hosted"];
    let adopt = ["adopt", MIRROR, "--cost-year", "4800", "--yes"];
    reader.run(&[&adopt[..], &operated].concat()).ok();
    let original = format!("{}/bus", maker.slug);
    maker.write_draft("bus", ORIGINAL);
    maker.publish();
    wait_for("the mirror beside the maker", || {
        reader.search("Rufbus").len() == 2
    });
    let shown = reader.run(&["show", &original, "--json"]).ok().json();
    assert_eq!(shown["data"]["adopters_list"], serde_json::json!([]));
    wait_for("the price", || {
        reader
            .line("search Rufbus --json")
            .ok()
            .stdout
            .contains("480000")
    });
}

#[test]
fn entire_mirror_can_be_withdrawn_with_one_command() {
    let town = Town::started(2);
    let (uelzen, reader) = (&town.nodes[0], &town.nodes[1]);
    publish_mirrors(uelzen, "openCode", &["Rufbus", "Abfall", "Bauhof"]);
    publish_mirrors(uelzen, "Italia", &["Kitaplatz"]);
    wait_assets(reader, 4);
    let withdraw = |words: &[&str]| {
        uelzen.run(
            &[
                &["withdraw", "--reason", "replaced", "--yes", "--json"],
                words,
            ]
            .concat(),
        )
    };
    withdraw(&["bauhof"]).ok();

    withdraw(&["--source", "opencode"]).ok();
    wait_assets(reader, 1);

    withdraw(&["--source", "opencode"]).fails(4, "not_found");
}
