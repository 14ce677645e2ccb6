//! `recover` after a lost machine and after a stolen key.

mod decisions;

use std::fs;

use kreisnetz_address::{Contact, Invitation};
use kreisnetz_identity::KeyRole;
use serde_json::{Value, json};

use crate::assets::write_asset;
use crate::backups::has_all_files;
use crate::compromised_keys::publish_asset;
use crate::health::{enable_metrics, wait_check_level};
use crate::town::free_port;
use crate::town::{Node, Town, service, wait_for};

fn wait_epoch(node: &Node, epoch: &Value) {
    assert!(epoch.as_u64() > Some(1), "{epoch}");
    wait_for("the new epoch", || {
        node.publisher("uelzen")["heads"][0]["epoch"] == *epoch
    });
}

#[test]
fn recovery_key_restores_a_deleted_node() {
    let mut town = Town::founded(3);
    let [uelzen, luechow, coesfeld] = &mut town.nodes[..] else {
        unreachable!()
    };
    for node in [&mut *uelzen, luechow] {
        node.start();
        node.wait_ready();
    }
    write_asset(uelzen, 4, 200_000);
    uelzen.publish_service("raeume", "Räume");
    luechow.publish_service("rufbus", "Rufbus");
    let adopted = "luechow-dannenberg/rufbus";
    uelzen.wait_title(adopted, "Rufbus");
    uelzen.run(&["adopt", adopted, "--yes"]).ok();
    uelzen.withdraw("raeume", "legal");
    wait_for("catalog and files at the neighbour", || {
        has_all_files(luechow) && luechow.title("uelzen/raeume").is_none()
    });
    uelzen.recover(&[]).fails(5, "home_in_use");
    uelzen.stop();
    fs::remove_dir_all(&uelzen.home).unwrap();

    let recovered = uelzen.recover(&[]).ok().json();
    assert_eq!(recovered["data"]["source"], "network", "{recovered}");

    uelzen.listen();
    uelzen.start();
    uelzen.wait_ready();
    wait_epoch(luechow, &recovered["data"]["epoch"]);
    wait_for("its own files", || has_all_files(uelzen));
    let adoptions = uelzen.data("adoptions");
    assert_eq!(adoptions["items"][0]["ref"], adopted, "{adoptions}");
    assert!(!uelzen.failing_checks().contains(&"foreign_head".into()));
    uelzen.write_draft("kuubu", &uelzen.text_of("kuubu"));
    let published = uelzen.publish_with(&["--yes", "--json"]).ok().json();
    let changes = published["data"]["changes"].as_array().unwrap();
    assert!(
        changes.iter().all(|change| change["kind"] == "node"),
        "{published}"
    );

    // Coesfeld never saw the first epoch.
    coesfeld.start();
    coesfeld.wait_ready();
    uelzen.publish_service("lotse", "Lotse");
    coesfeld.wait_title("uelzen/lotse", "Lotse");
    wait_for("the files at the third county", || has_all_files(coesfeld));
    let shown = coesfeld.line("show uelzen/raeume --json");
    assert!(shown.stdout.contains("\"legal\""), "{shown:?}");
}

#[test]
fn recovers_offline_from_bundle() {
    let mut town = Town::started(1);
    let path = |name: &str| town.folder().join(name).display().to_string();
    let bundle = path("kreise.bundle");
    let network = path("charter.cbor");
    let uelzen = &mut town.nodes[0];
    uelzen.publish_service("raeume", "Räume");
    uelzen.publish_service("lotse", "Lotse");
    uelzen.run(&["export", "bundle", "-o", &bundle]).ok();
    uelzen.stop();
    fs::remove_dir_all(&uelzen.home).unwrap();

    let from = [
        "--from",
        &bundle,
        "--network",
        &network,
        "--offline",
        "--drop",
        "lotse",
    ];
    let preview = uelzen
        .recover(&[&from[..], &["--dry-run"]].concat())
        .ok()
        .json();
    assert_eq!(preview["data"]["dropped"], json!(["lotse"]), "{preview}");
    assert!(!uelzen.home.join("store.redb").exists());
    uelzen.recover(&from).ok();
    uelzen.listen();
    uelzen.start();
    uelzen.wait_ready();
    uelzen.publish_service("rufbus", "Rufbus");
    wait_for("the index", || {
        let mut found = uelzen.search("Grillplatz");
        found.sort();
        found == ["uelzen/raeume", "uelzen/rufbus"]
    });
}

#[test]
fn recovery_reverts_changes_made_by_a_key_thief() {
    let mut town = Town::started(2);
    town.nodes[0].publish_service("raeume", "Räume");
    town.nodes[0].stop();
    let mut thief = town.clone_node(0);
    let [uelzen, neighbour] = &mut town.nodes[..] else {
        unreachable!()
    };
    let (owner_port, thief_port) = (enable_metrics(uelzen), enable_metrics(&thief));
    thief.start();
    thief.wait_ready();
    thief.publish_service("falsch", "Fälschung");
    thief.withdraw("raeume", "legal");
    wait_for("the thief's catalog", || {
        neighbour.title("uelzen/falsch").is_some() && neighbour.title("uelzen/raeume").is_none()
    });
    thief.stop();

    uelzen.start();
    uelzen.wait_ready();
    wait_check_level(uelzen, owner_port, "foreign_head", 1);
    uelzen.wait("status", |status| {
        status["keys"]["foreign_heads"]["listed"][0]["changed"] == json!(["falsch", "raeume"])
    });
    let status = uelzen.line("status");
    for word in [
        "falsch",
        "raeume",
        "kreisnetz recover",
        "kreisnetz acknowledge",
    ] {
        assert!(status.stdout.contains(word), "{word}: {status:?}");
    }
    uelzen.publish_service("lotse", "Lotse");
    uelzen.stop();

    let recovered = uelzen
        .recover(&["--stolen", "--put-back=false"])
        .ok()
        .json();
    assert_eq!(recovered["data"]["source"], "trusted", "{recovered}");
    uelzen.start();
    uelzen.wait_ready();
    wait_epoch(neighbour, &recovered["data"]["epoch"]);
    for node in [&*uelzen, neighbour] {
        node.wait_title("uelzen/raeume", "Räume");
        node.wait_title("uelzen/lotse", "Lotse");
        assert_eq!(node.title("uelzen/falsch"), None);
    }

    thief.start();
    thief.wait_responsive();
    wait_check_level(&thief, thief_port, "moved", 2);
    assert_eq!(thief.status()["keys"]["moved"], true);
    thief.write_draft("noch-eins", &service("Noch eine Fälschung"));
    thief.publish_with(&["--yes", "--json"]).fails(23, "moved");
    assert_eq!(uelzen.status()["keys"]["foreign_heads"]["count"], 0);
}

/// Returns an invitation that names only `node`.
fn invitation(node: &Node) -> String {
    let charter = kreisnetz_home::charter_file::read(&node.home.join("charter.cbor")).unwrap();
    let key = kreisnetz_home::read_key(&node.home.join("keys/transport.key"), KeyRole::Transport)
        .unwrap();
    let address = format!(
        "/ip4/127.0.0.1/tcp/{}/p2p/{}",
        node.port,
        kreisnetz_home::peer_id(&key)
    );
    Invitation::new(&charter, [vec![Contact::parse(&address).unwrap()]])
        .unwrap()
        .to_string()
}

#[test]
fn lost_machine_is_replaced_with_an_invitation_and_the_sheet() {
    let mut town = Town::started(2);
    town.nodes
        .iter()
        .for_each(|node| drop(node.publish_service("lotse", "Lotse")));
    let [uelzen, other] = &mut town.nodes[..] else {
        unreachable!()
    };
    other.wait_title("uelzen/lotse", "Lotse");
    uelzen.stop();
    fs::remove_dir_all(&uelzen.home).unwrap();
    // No address of the charter works any more.
    other.stop();
    other.port = free_port();
    other.listen();
    other.start();
    other.wait_ready();

    uelzen.run(&["connect", &invitation(other)]).ok();
    let init = [
        "init",
        "--county",
        "03360",
        "--contact",
        "it@uelzen.example",
        "--no-input",
        "--json",
    ];
    let refused = uelzen.run(&init).json();
    assert!(
        refused["error"].to_string().contains("kreisnetz recover"),
        "{refused}"
    );
    let recovered = uelzen.recover(&[]).ok().json();
    uelzen.publish_service("rufbus", "Rufbus");
    wait_epoch(other, &recovered["data"]["epoch"]);
    other.wait_title("uelzen/lotse", "Lotse");
    other.wait_title("uelzen/rufbus", "Rufbus");
}

#[test]
fn catalog_that_nobody_delivers_is_named() {
    let mut town = Town::founded(3);
    town.nodes[..2].iter_mut().for_each(Node::start);
    let reader = town.visitor("reader");
    let [uelzen, holder, third] = &mut town.nodes[..] else {
        unreachable!()
    };
    for (node, title) in [(&*uelzen, "Lotse"), (&*holder, "Wegweiser")] {
        node.wait_ready();
        node.publish_service("lotse", title);
    }
    holder.wait_title("uelzen/lotse", "Lotse");
    let id = uelzen.status()["publisher"]["id"]
        .as_str()
        .unwrap()
        .parse()
        .unwrap();
    uelzen.stop();
    holder.stop();
    let mut store = kreisnetz_home::store::open(&kreisnetz_home::Home::new(&holder.home)).unwrap();
    store
        .set_blocked(
            &[kreisnetz_entries::EntryKey::new(
                id,
                "lotse".parse().unwrap(),
            )]
            .into(),
            Vec::new(),
        )
        .unwrap();
    drop(store);
    holder.start();
    third.start();

    let connected = reader
        .run(&["connect", &invitation(holder), "--json"])
        .ok()
        .json();
    assert_eq!(connected["warnings"][0]["where"], "uelzen", "{connected}");
    assert!(reader.title("luechow-dannenberg/lotse").is_some());
    wait_for("the notice", || third.failing_checks() == ["behind"]);
    assert!(
        third
            .line("status")
            .ok()
            .stdout
            .contains("behind on 1 catalog since ")
    );
}

#[test]
fn honest_invitation_frees_a_reader_from_a_forged_network() {
    let mut town = Town::started(1);
    let reader = town.visitor("reader");
    let mut forger = town.clone_node(0);
    let honest = &mut town.nodes[0];
    honest.publish_service("lotse", "Lotse");
    // Both charters continue the same first version.
    for (node, name) in [(&*honest, "echt"), (&forger, "falsch")] {
        let file = node.home.with_extension(name).display().to_string();
        node.run(&["charter", "propose", "--name", name, "-o", &file])
            .ok();
        node.run(&[
            "charter",
            "sign",
            &file,
            "--sheet",
            &honest.sheet(),
            "--yes",
        ])
        .ok();
        node.run(&["charter", "take", &file, "--yes"]).ok();
    }
    honest.stop();
    forger.start();
    forger.wait_ready();
    reader.run(&["connect", &invitation(&forger)]).ok();
    forger.stop();
    honest.start();
    honest.wait_ready();

    let asked = reader.run(&["connect", &invitation(honest)]);
    assert!(
        asked.code == 2
            && ["\"echt\"", "\"falsch\""]
                .iter()
                .all(|name| asked.stderr.contains(name)),
        "{asked:?}"
    );
    reader.run(&["connect", &invitation(honest), "--yes"]).ok();
    assert_eq!(reader.status()["network"]["name"], "echt");
    assert!(reader.title("uelzen/lotse").is_some());
}

#[test]
fn leaving_keeps_the_work_and_destroys_the_keys() {
    let mut town = Town::started(1);
    town.nodes[0].publish();
    town.join("03351", "celle");
    let [trustee, celle] = &mut town.nodes[..] else {
        unreachable!()
    };
    let id = celle.status()["publisher"]["id"]
        .as_str()
        .unwrap()
        .to_owned();
    wait_for("the vouch", || {
        trustee.run(&["vouch", &id, "--yes"]).code == 0
    });
    celle.publish();
    wait_for("the catalog", || trustee.title("celle/county").is_some());
    celle.stop();
    trustee.stop();
    let leave = |node: &Node| node.run(&["leave", "--sheet", &node.sheet(), "--yes", "--json"]);
    leave(trustee).fails(2, "usage");
    let sheet = trustee.sheet();
    let preview = trustee.run(&["recover", "--sheet", &sheet, "--offline", "--dry-run"]);
    assert!(
        preview.stdout.contains("Vouch for Landkreis Celle"),
        "{preview:?}"
    );
    publish_asset(celle, "kuubu", "1.0.0");
    assert_ne!(leave(celle).code, 0, "nobody holds the files");
    assert!(celle.home.join("keys/signing.key").exists());

    trustee.start();
    trustee.wait_ready();
    leave(celle).ok();
    assert_eq!(fs::read_dir(celle.home.join("keys")).unwrap().count(), 0);
    let status = celle.line("status").stdout;
    assert!(status.contains("help key_missing"), "{status}");
    assert!(!status.contains("help stopped"), "{status}");
    let has_left = || trustee.line("show celle").stdout.contains("! left ");
    assert!(has_left() && crate::retention::has_file(trustee, "1.0.0"));

    celle.recover(&[]).ok();
    celle.start();
    wait_for("the return", || !has_left());
}

#[test]
fn recovery_takes_the_charter_that_it_has_missed() {
    let mut town = Town::started(1);
    town.nodes[0].publish();
    town.join("03351", "celle");
    let [trustee, celle] = &mut town.nodes[..] else {
        unreachable!()
    };
    celle.publish();
    celle.stop();
    crate::bad_days::amend(trustee, "--name Heidenetz");

    celle.recover(&[]).ok();
    let digits = |node: &Node| crate::charter::data(node, "charter")["check_digits"].take();
    assert_eq!(digits(celle), digits(trustee));
}

#[test]
fn store_of_another_version_is_refused_and_can_be_replaced() {
    let mut town = Town::started(2);
    let [uelzen, neighbour] = &mut town.nodes[..] else {
        unreachable!()
    };
    wait_for("the peer's version", || {
        let peers = uelzen.data("peers");
        peers["items"][0]["version"] == env!("CARGO_PKG_VERSION")
    });
    uelzen.publish_service("erster", "Erster");
    neighbour.wait_title("uelzen/erster", "Erster");
    uelzen.stop();

    let store = uelzen.home.join("store.redb");
    let database = redb::Database::open(&store).unwrap();
    let transaction = database.begin_write().unwrap();
    transaction
        .open_table(redb::TableDefinition::<&str, &[u8]>::new("meta_1"))
        .unwrap()
        .insert("format", 99_u64.to_be_bytes().as_slice())
        .unwrap();
    transaction.commit().unwrap();
    drop(database);
    for command in ["run", "inbox"] {
        let ran = uelzen.run(&[command]);
        assert!(
            ran.code == 41 && ran.stderr.contains("format 99") && !ran.stderr.contains("damaged"),
            "{command}: {ran:?}"
        );
    }

    fs::remove_file(&store).unwrap();
    uelzen.recover(&[]).ok();
    assert!(uelzen.title("uelzen/erster").is_some());
}
