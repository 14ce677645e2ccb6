//! Catalog bundles: initial sync of an air-gapped county, and handling of invalid bundles.

use std::fs;
use std::process::Stdio;
use std::time::Instant;

use kreisnetz_catalog::Ranked;

use crate::synthetic;
use crate::town::{Town, service, wait_for};

#[test]
fn air_gapped_node_imports_bundle() {
    let mut town = Town::founded(2);
    let file = town.nodes[0].home.join("kreise.bundle");
    let path = file.to_str().unwrap().to_owned();
    town.nodes[0].start();
    town.nodes[0].wait_ready();
    town.nodes[0].write_draft("kuubu", &service("kuubu"));
    town.nodes[0].publish();
    let exported = town.nodes[0]
        .run(&["export", "bundle", "-o", &path, "--json"])
        .ok()
        .json();
    assert_eq!(
        (&exported["schema"], &exported["source"]),
        (&"kreisnetz.export/1".into(), &"node".into())
    );
    assert_eq!(exported["data"]["catalogs"], 1);
    assert_eq!(
        exported["data"]["bytes"],
        fs::metadata(&file).unwrap().len()
    );
    let bytes = fs::read(&file).unwrap();
    assert_eq!(
        exported["data"]["sha256"],
        kreisnetz_identity::Digest::of(&bytes).to_string()
    );
    town.nodes[0]
        .run(&["export", "bundle", "-o", &path, "--json"])
        .fails(5, "exists");

    town.nodes[0].stop();
    let stopped = town.nodes[0]
        .run(&["export", "bundle", "-o", &path, "--yes", "--json"])
        .ok()
        .json();
    assert_eq!(stopped["source"], "store");
    assert_eq!(
        fs::read(&file).unwrap(),
        bytes,
        "the same catalogs give the same bundle"
    );

    // Uelzen stays offline, so the bundle is the only source of its catalog.
    let luechow = &mut town.nodes[1];
    luechow.run(&["import", &path, "--dry-run"]).ok();
    let altered = luechow.home.join("altered.bundle");
    let mut altered_bytes = bytes.clone();
    let title = bytes.windows(10).position(|text| text == b"Grillplatz");
    altered_bytes[title.unwrap()] ^= 1;
    fs::write(&altered, altered_bytes).unwrap();
    let refused = luechow.run(&["import", altered.to_str().unwrap(), "--dry-run", "--json"]);
    assert_eq!(refused.code, 20, "{refused:?}");
    luechow.spawn();
    luechow.wait_ready();
    let checked = luechow
        .run(&["import", &path, "--dry-run", "--json"])
        .ok()
        .json();
    assert_eq!(
        (
            &checked["data"]["check"],
            &checked["data"]["catalogs"]["stored"]
        ),
        (&true.into(), &1.into())
    );
    assert!(
        luechow.search("Grillplatz").is_empty(),
        "a check stores nothing"
    );
    let imported = luechow.run(&["import", &path, "--json"]).ok().json();
    assert_eq!(imported["schema"], "kreisnetz.import/1");
    assert_eq!(
        imported["data"]["catalogs"],
        serde_json::json!({"stored": 1, "held": 0, "refused": 0})
    );
    assert_eq!(imported["data"]["stored"][0]["publisher"]["slug"], "uelzen");
    assert_eq!(imported["data"]["end"], "whole");
    assert_eq!(
        luechow.search("Grillplatz"),
        ["uelzen/kuubu"],
        "imported entries are searchable immediately"
    );
    let again = luechow.run(&["import", &path, "--json"]).ok().json();
    assert_eq!(
        again["data"]["catalogs"],
        serde_json::json!({"stored": 0, "held": 1, "refused": 0})
    );
    let text = luechow.run(&["import", &path, "--lang", "de"]).ok();
    assert!(text.stdout.contains("Nichts Neues"), "{text:?}");
    luechow.kill();
    assert_eq!(
        luechow.search("Grillplatz"),
        ["uelzen/kuubu"],
        "it was durable before it was acknowledged"
    );
}

#[test]
fn imported_catalog_reaches_peers() {
    let mut town = Town::founded(2);
    let network = synthetic::network_of(&town.nodes[0].home);
    let counties = synthetic::counties(network, 3, 2);
    for node in &mut town.nodes {
        synthetic::add_members(&node.home, &counties);
        node.start();
    }
    for node in &town.nodes {
        node.wait_ready();
        node.wait_peers(1);
    }
    let file = town.nodes[0].home.join("papier.bundle");
    synthetic::write_bundle(&file, network, &counties);
    town.nodes[0]
        .run(&["import", file.to_str().unwrap(), "--json"])
        .ok();
    let replicated =
        || town.nodes[1].line("status --json").json()["data"]["replica"]["publishers"].as_u64();
    wait_for("the imported catalogs at the neighbour", || {
        replicated() >= Some(3)
    });
}

#[test]
fn importing_own_backup_is_idempotent() {
    let mut town = Town::started(1);
    let file = town.folder().join("own.bundle");
    let node = &mut town.nodes[0];
    let path = file.to_str().unwrap();
    node.publish_service("gemeinsam", "Gemeinsam");
    node.stop();
    let snapshot = node.snapshot();
    node.start();
    node.wait_ready();
    node.publish_service("verloren", "Verloren");
    node.run(&["export", "bundle", "-o", path]).ok();
    node.stop();
    node.restore(&snapshot);
    node.start();
    node.wait_ready();
    node.publish_service("danach", "Danach");
    node.publish_service("zuletzt", "Zuletzt");

    for stored in [1, 0] {
        let imported = node.run(&["import", path, "--json"]).ok().json();
        assert_eq!(imported["data"]["catalogs"]["stored"], stored, "{imported}");
        assert_eq!(node.status()["keys"]["foreign_heads"]["count"], 1);
    }
    assert_eq!(node.title("uelzen/verloren").as_deref(), Some("Verloren"));
    assert_eq!(node.title("uelzen/zuletzt").as_deref(), Some("Zuletzt"));
}

#[test]
fn import_skips_forged_catalog() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    let network = synthetic::network_of(&node.home);
    let mut counties = synthetic::counties(network, 9, 3);
    let stranger = counties.pop().unwrap();
    synthetic::add_members(&node.home, &counties);
    let forged = counties[3].publisher().to_string();
    let (digest, _) = counties[3].leaves[1].entry().unwrap();
    if let Some(byte) = counties[3].entries.get_mut(&digest).unwrap().last_mut() {
        *byte ^= 1;
    }
    node.start();
    node.wait_ready();
    let path = node.home.join("acht.bundle");
    let path = path.to_str().unwrap();
    synthetic::write_bundle(path.as_ref(), network, &counties);
    let ran = node.run(&["import", path, "--json"]);
    assert_eq!(ran.code, 3, "{ran:?}");
    let data = &ran.json()["data"];
    assert_eq!(
        data["catalogs"],
        serde_json::json!({"stored": 7, "held": 0, "refused": 1})
    );
    assert_eq!(
        (&data["refused"][0]["id"], &data["refused"][0]["reason"]),
        (&forged.into(), &"hash_mismatch".into())
    );
    let text = node.run(&["import", path]);
    assert_eq!(text.code, 3, "{text:?}");
    assert!(
        text.stdout
            .contains("its entries are not those that were signed"),
        "{text:?}"
    );

    // If two heads have the same sequence number, the higher rank wins regardless of arrival order.
    for (index, wins) in [(0, false), (1, true)] {
        let held = counties[index].head().rank();
        let mut forks = (0..).map(|round| synthetic::fork(&counties[index], &round.to_string()));
        let fork = forks.find(|fork| (fork.head().rank() > held) == wins);
        synthetic::write_bundle(path.as_ref(), network, &[fork.unwrap()]);
        let imported = node.run(&["import", path, "--json"]).json();
        assert_eq!(
            imported["data"]["catalogs"]["stored"],
            u64::from(wins),
            "{imported}"
        );
    }
    synthetic::write_bundle(path.as_ref(), network, &[stranger]);
    let unknown = node.run(&["import", path, "--json"]);
    assert_eq!(unknown.code, 20, "{unknown:?}");
    assert_eq!(
        unknown.json()["data"]["refused"][0]["reason"],
        "not_admitted"
    );
}

#[test]
fn import_rejects_invalid_bundles() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    let path = node.home.join("fremd");
    let path = path.to_str().unwrap();
    node.run(&["import", path, "--json"]).fails(4, "not_found");
    fs::write(path, "kein Bündel").unwrap();
    node.run(&["import", path, "--json"])
        .fails(7, "import_invalid");
    node.start();
    node.wait_ready();
    fs::write(path, [&b"kreisnetz bundle 2\n"[..], &[7; 4096]].concat()).unwrap();
    node.run(&["import", path, "--json"])
        .fails(7, "import_invalid");
    let other = kreisnetz_identity::NetworkId::derive("other", &[9; 16]);
    synthetic::write_bundle(path.as_ref(), other, &synthetic::counties(other, 1, 1));
    node.run(&["import", path, "--json"])
        .fails(13, "network_mismatch");
    node.run(&["export", "bundle", "-o", path, "--yes", "--json"])
        .fails(4, "not_found");
    assert!(
        fs::metadata(path).is_ok(),
        "a failed export keeps the existing file"
    );
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn import_can_be_resumed_after_truncation_or_crash() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    let network = synthetic::network_of(&node.home);
    let counties = synthetic::counties(network, 150, 60);
    synthetic::add_members(&node.home, &counties);
    let path = node.home.join("gross.bundle");
    synthetic::write_bundle(&path, network, &counties);
    let bundle = fs::read(&path).unwrap();
    let path = path.to_str().unwrap();
    node.spawn();
    node.wait_ready();

    fs::write(path, &bundle[..bundle.len() / 5]).unwrap();
    let cut = node.run(&["import", path, "--json"]);
    assert_eq!(cut.code, 3, "{cut:?}");
    assert_eq!(cut.json()["data"]["end"], "cut_off");
    let first = cut.json()["data"]["catalogs"]["stored"].as_u64().unwrap();
    assert!((20..40).contains(&first), "{first}");

    fs::write(path, &bundle).unwrap();
    let mut importing = node
        .command(&["import", path, "--json"])
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    let publishers = || {
        node.line("status --json").json()["data"]["replica"]["publishers"]
            .as_u64()
            .unwrap_or_default()
    };
    wait_for("a part of the bundle", || publishers() > first + 1);
    node.kill();
    importing.wait().unwrap();

    node.start();
    node.wait_ready();
    let again = node.run(&["import", path, "--json"]).ok().json();
    let counts = &again["data"]["catalogs"];
    let stored = counts["stored"].as_u64().unwrap();
    let held = counts["held"].as_u64().unwrap();
    assert_eq!(stored + held, 150, "{counts}");
    assert!(
        held > first,
        "catalogs stored before the kill are skipped: {counts}"
    );
    let entries = node.line("status --json").json()["data"]["replica"]["records"]
        .as_u64()
        .unwrap();
    assert!(entries >= 150 * 60, "{entries}");
}

#[test]
#[ignore = "a measurement"]
fn measure_bundle_of_400_counties() {
    let mut town = Town::founded(2);
    let network = synthetic::network_of(&town.nodes[0].home);
    let counties = synthetic::counties(network, 400, 100);
    for node in &town.nodes {
        synthetic::add_members(&node.home, &counties);
    }
    let path = town.nodes[0].home.join("land.bundle");
    let totals = synthetic::write_bundle(&path, network, &counties);
    println!(
        "{} catalogs, {} entries, {} bytes",
        totals.catalogs, totals.entries, totals.bytes
    );
    let node = &mut town.nodes[0];
    node.start();
    node.wait_ready();
    let timed = |what: &str, arguments: &[&str]| {
        let started = Instant::now();
        let ran = node.run(arguments).ok();
        println!("{what}: {:.1} s", started.elapsed().as_secs_f64());
        ran.json()
    };
    let file = path.to_str().unwrap();
    let copy = format!("{file}.copy");
    timed("check", &["import", file, "--dry-run", "--json"]);
    assert_eq!(
        timed("import", &["import", file, "--json"])["data"]["catalogs"]["stored"],
        400
    );
    assert_eq!(
        timed("import again", &["import", file, "--json"])["data"]["catalogs"]["held"],
        400
    );
    timed("export", &["export", "bundle", "-o", &copy, "--json"]);
    let exported = node.run(&["import", &copy, "--json"]).ok().json();
    assert_eq!(exported["data"]["catalogs"]["held"], 400);
}
