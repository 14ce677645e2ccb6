//! What an administrator has to get through. Most tests run a recipe of the manual.

use std::fs;
use std::path::Path;

use crate::assets::{wait_known, write_asset};
use crate::charter::{assert_refused, data, follow, run_line, sign, start, wait_members};
use crate::connecting::{invitation, with_address};
use crate::erasure::wait_error;
use crate::recipes::Recipe;
use crate::site::export;
use crate::town::{Node, Town, wait_for};

fn recipe(heading: &str) -> Recipe {
    Recipe::load("docs/recovery.md", heading)
}

pub(crate) fn id(node: &Node) -> String {
    node.status()["publisher"]["id"]
        .as_str()
        .unwrap()
        .to_owned()
}

fn node<'a>(town: &'a Town, slug: &str) -> &'a Node {
    town.nodes.iter().find(|node| node.slug == slug).unwrap()
}

/// Lets the first county found a network and admit the others, as the manual says.
pub(crate) fn found(town: &mut Town, counties: &[&'static str]) {
    let founder = counties[0];
    town.nodes.push(town.visitor(founder));
    follow(
        &Recipe::load("docs/manual.md", "Without the package").replace("uelzen", founder),
        town,
    );
    for county in &counties[1..] {
        admit(town, founder, county);
    }
}

fn admit(town: &mut Town, founder: &str, county: &'static str) {
    town.nodes.push(town.visitor(county));
    let admitting =
        Recipe::load("docs/manual.md", "Admitting the next county").replace("uelzen", founder);
    follow(&admitting.replace("celle", county), town);
    start(town.nodes.last_chunk_mut::<1>().unwrap());
}

/// Changes the charter as its only trustee.
pub(crate) fn amend(trustee: &Node, flags: &str) {
    let file = trustee.home.with_extension("cbor");
    let file = file.to_str().unwrap();
    run_line(trustee, &format!("charter propose -o {file} {flags}")).ok();
    sign(trustee, file);
    run_line(trustee, &format!("charter take {file}")).ok();
    fs::remove_file(file).unwrap();
}

fn backup(node: &Node) -> String {
    let created = data(node, "backup create .");
    created["file"].as_str().unwrap().to_owned()
}

#[test]
fn publisher_and_its_backup_keep_a_blocked_entry() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen", "celle"]);
    let [uelzen, celle] = &mut town.nodes[..] else {
        unreachable!()
    };
    celle.publish_service("lotse", "Lotse");
    uelzen.wait_title("celle/lotse", "Lotse");

    amend(uelzen, "--block celle/lotse");
    wait_error(celle, "celle/lotse", "blocked");
    let inbox = celle.converse(&["inbox"], "").ok().stdout;
    assert!(
        inbox.contains("Charter 2") && inbox.contains("lotse"),
        "{inbox}"
    );

    // Only the backup has the entry now.
    let file = backup(celle);
    celle.stop();
    run_line(celle, &format!("backup restore --replace {file}")).ok();
    celle.recover(&[]).ok();
    celle.start();
    celle.wait_ready();
    wait_error(celle, "celle/lotse", "blocked");
    celle.publish_service("bus", "Rufbus");
    uelzen.wait_title("celle/bus", "Rufbus");

    amend(uelzen, "--unblock celle/lotse");
    for node in [&*celle, uelzen] {
        node.wait_title("celle/lotse", "Lotse");
        node.wait_hits("Lotse", &["celle/lotse"]);
    }
}

#[test]
fn connect_leaves_a_forged_successor_of_the_invited_charter() {
    let mut town = Town::started(1);
    let reader = town.visitor("reader");
    let mut forger = town.clone_node(0);
    let honest = &mut town.nodes[0];
    honest.publish_service("lotse", "Lotse");
    honest.stop();
    run_line(&forger, "charter propose -o forged.cbor --name falsch").ok();
    run_line(&forger, "charter take forged.cbor --without-majority").ok();
    forger.start();
    forger.wait_ready();
    let address = format!("/ip4/127.0.0.1/tcp/{}", forger.port);
    let forged = with_address(&invitation(&forger), &address);
    reader.run(&["connect", &forged]).ok();
    forger.stop();

    honest.start();
    honest.wait_ready();
    let asked = reader.run(&["connect", &invitation(honest)]);
    assert_eq!(asked.code, 2, "{asked:?}");
    let connected = reader.run(&["connect", &invitation(honest), "--yes"]).ok();
    let digits = data(honest, "charter")["check_digits"].take();
    assert!(connected.stdout.contains(digits.as_str().unwrap()));
    assert_eq!(data(&reader, "charter")["check_digits"], digits);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn two_networks_become_one() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen", "harburg", "gifhorn"]);
    found(&mut town, &["loerrach", "coesfeld", "stade"]);
    for network in town.nodes.chunks(3) {
        for node in network {
            node.publish_service("bus", "Rufbus");
        }
        for slug in ["geheim", "frei"] {
            network[1].publish_service(slug, slug);
        }
        for node in network {
            network[0].wait_title(&format!("{}/bus", node.slug), "Rufbus");
        }
        network[0].wait_title(&format!("{}/frei", network[1].slug), "frei");
    }
    amend(node(&town, "uelzen"), "--block harburg/geheim");
    amend(
        node(&town, "loerrach"),
        "--block coesfeld/geheim --block coesfeld/frei",
    );
    wait_error(node(&town, "coesfeld"), "coesfeld/frei", "blocked");

    let silent = id(node(&town, "stade"));
    town.nodes.pop().unwrap().stop();
    let block = format!("{}/geheim", id(node(&town, "coesfeld")));
    let asking = format!("connect {} --dry-run", invitation(node(&town, "uelzen")));
    let listed = run_line(node(&town, "loerrach"), &asking).ok();
    assert!(
        listed.stderr.contains(&format!("--block {block}")),
        "{listed:?}"
    );

    let merging = || Recipe::load("docs/trustees.md", "Two networks become one");
    follow(&merging().replace("ID/SLUG", &block), &mut town);
    let joining = merging().without("charter").replace("loerrach", "coesfeld");
    follow(&joining, &mut town);
    run_line(node(&town, "uelzen"), &format!("vouch {silent}")).ok();

    wait_members(&town.nodes, 6);
    for reader in &town.nodes {
        for county in [
            "uelzen", "harburg", "gifhorn", "loerrach", "coesfeld", "stade",
        ] {
            reader.wait_title(&format!("{county}/bus"), "Rufbus");
        }
        reader.wait_title("coesfeld/frei", "frei");
        wait_error(reader, "harburg/geheim", "blocked");
        wait_error(reader, "coesfeld/geheim", "blocked");
    }
}

#[test]
fn lone_county_changes_networks_by_a_bundle() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen"]);
    found(&mut town, &["celle"]);
    let [uelzen, celle] = &town.nodes[..] else {
        unreachable!()
    };
    uelzen.publish_service("bus", "Rufbus");
    celle.publish_service("lotse", "Lotse");
    run_line(uelzen, "export bundle -o all.bundle").ok();

    run_line(celle, "connect all.bundle").ok();
    assert_eq!(celle.title("uelzen/bus").unwrap(), "Rufbus");
    assert_eq!(celle.title("celle/lotse").unwrap(), "Lotse");
    let applied = celle.converse(&["init"], "").ok();
    assert!(applied.stdout.contains("kreisnetz-antrag:"), "{applied:?}");
}

#[test]
fn address_of_a_question_does_not_have_its_title() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    let asking = [
        "new",
        "request",
        "--title=Quirlbeck",
        "--task=ehrenamt",
        "--yes",
    ];
    let question = uelzen.run(&asking).ok().stdout;
    assert!(question.contains("frage-20"), "{question}");
    run_line(uelzen, "export bundle -o all.bundle").ok();
    let bundle = fs::read(town.folder().join("all.bundle")).unwrap();
    assert!(!String::from_utf8_lossy(&bundle).contains("quirlbeck"));

    uelzen.write_draft("bus", &crate::town::service("Rufbus"));
    let preview = uelzen.publish_draft("bus", &["--dry-run"]).ok().stdout;
    assert!(preview.contains("erase the entry: uelzen/bus"), "{preview}");
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn county_hides_one_entry_until_its_publisher_removes_it() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen", "celle"]);
    let [uelzen, celle] = &town.nodes[..] else {
        unreachable!()
    };
    uelzen.publish_service("raeume", "Räume");
    celle.publish_service("lotse", "Quirlbeck");
    celle.publish_service("bus", "Rufbus");
    uelzen.wait_title("celle/bus", "Rufbus");
    celle.wait_title("uelzen/raeume", "Räume");
    let site = town.folder().join("website");
    export(uelzen, &site);

    assert_refused(uelzen, "trust celle/vertippt --block", "not_found");
    assert_refused(uelzen, "trust uelzen/raeume --block", "withdraw");
    run_line(uelzen, "trust celle/lotse --block").ok();
    assert_eq!(uelzen.search("Quirlbeck"), [""; 0]);
    assert_refused(uelzen, "show celle/lotse", "--forget");
    assert!(
        uelzen
            .failing_checks()
            .contains(&"site_outdated".to_owned())
    );

    assert_eq!(data(uelzen, "export site website")["omitted"][0], "celle");
    let files = export(uelzen, &site);
    assert!(files.contains_key(Path::new("entries/celle/bus/index.html")));
    assert!(!files.values().any(|text| text.contains("Quirlbeck")));
    assert!(
        !uelzen
            .failing_checks()
            .contains(&"site_outdated".to_owned())
    );

    // Without the founder's vouch, readers of a site would not admit its members either.
    run_line(celle, "trust uelzen/raeume --block").ok();
    let omitted = data(celle, "export site other")["omitted"].take();
    assert_eq!(omitted.as_array().unwrap().len(), 2, "{omitted}");

    town.nodes[1].stop();
    let reader = town.visitor("reader");
    reader.run(&["connect", &invitation(&town.nodes[0])]).ok();
    assert_eq!(reader.title("celle/lotse").unwrap(), "Quirlbeck");

    start(&mut town.nodes[1..]);
    follow(
        &recipe("Somebody demands a removal").replace("SLUG", "lotse"),
        &mut town,
    );
    wait_for("the catalog to return to the site", || {
        data(&town.nodes[0], "export site website")["omitted"][0].is_null()
    });
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn only_reachable_node_is_recovered_with_a_members_copy() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen", "celle"]);
    town.nodes[0].publish_service("lotse", "Quirlbeck");
    let old = backup(&town.nodes[0]);
    town.nodes[0].withdraw("lotse", "personal-data");
    admit(&mut town, "uelzen", "harburg");
    town.nodes[2].publish_service("bus", "Rufbus");
    town.nodes[1].wait_title("harburg/bus", "Rufbus");
    town.nodes[0].stop();
    run_line(&town.nodes[0], &format!("backup restore --replace {old}")).ok();

    let line = format!(
        "recover --offline --dry-run --sheet {}",
        town.nodes[0].sheet()
    );
    let warned = run_line(&town.nodes[0], &line).ok();
    assert!(warned.stderr.contains("export bundle"), "{warned:?}");

    // The option stands for the answer to the question about the changes that the backup lacks.
    let recipe = recipe("The only reachable node is lost")
        .replace("--from all.bundle", "--from all.bundle --stolen=false");
    follow(&recipe, &mut town);
    let uelzen = &town.nodes[0];
    uelzen.wait_title("harburg/bus", "Rufbus");
    wait_error(uelzen, "uelzen/lotse", "withdrawn");
    uelzen.publish_service("raeume", "Räume");
    town.nodes[1].wait_title("uelzen/raeume", "Räume");
    wait_members(&town.nodes[..2], 3);
}

#[test]
fn offline_recovery_uses_the_newest_copy() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    uelzen.publish_service("bus", "Rufbus");
    let old = town.folder().join(backup(uelzen));
    uelzen.publish_service("lotse", "Lotse");
    run_line(uelzen, "export bundle -o all.bundle").ok();

    for from in [&[][..], &["--from", old.to_str().unwrap()]] {
        fs::remove_dir_all(&uelzen.home).unwrap();
        run_line(uelzen, "connect all.bundle").ok();
        uelzen
            .recover(&[&["--offline", "--stolen=false"], from].concat())
            .ok();
        assert_eq!(uelzen.title("uelzen/lotse").unwrap(), "Lotse");
    }
}

#[test]
fn keys_are_replaced_when_an_administrator_leaves() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen", "celle"]);
    town.nodes[1].publish_service("bus", "Rufbus");
    town.nodes[1].stop();
    let key = town.nodes[1].home.join("keys/signing.key");
    let before = fs::read(&key).unwrap();

    follow(&recipe("An administrator leaves"), &mut town);
    assert_ne!(fs::read(&key).unwrap(), before);
    start(&mut town.nodes[1..]);
    town.nodes[1].publish_service("lotse", "Lotse");
    town.nodes[0].wait_title("celle/lotse", "Lotse");
    town.nodes[0].wait_title("celle/bus", "Rufbus");
}

#[test]
fn administrator_saves_the_adopted_copy_of_an_erased_entry() {
    let town = Town::started(2);
    let [thief, adopter] = &town.nodes[..] else {
        unreachable!()
    };
    write_asset(thief, 4, 100);
    thief.publish();
    wait_known(&[adopter]);
    run_line(adopter, "adopt uelzen/kuubu").ok();
    thief.withdraw("kuubu", "legal");
    wait_error(adopter, "uelzen/kuubu", "withdrawn");

    wait_for("the request to delete the files", || {
        adopter
            .failing_checks()
            .contains(&"files_to_delete".to_owned())
    });
    let saved = run_line(adopter, "download uelzen/kuubu --to saved --despite-recall").ok();
    assert!(saved.stderr.contains("your county adopted"), "{saved:?}");
    let file = town.folder().join("saved/daten/eins.txt");
    assert_eq!(fs::read(file).unwrap(), b"1");
    assert_refused(thief, "download uelzen/kuubu --to other", "withdrawn");
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn publisher_keeps_its_files_through_many_blocks() {
    let town = Town::started(1);
    let uelzen = &town.nodes[0];
    write_asset(uelzen, 4, 100);
    uelzen.publish();
    for round in 0..8 {
        amend(uelzen, "--block uelzen/kuubu");
        wait_error(uelzen, "uelzen/kuubu", "blocked");
        amend(uelzen, "--unblock uelzen/kuubu");
        run_line(uelzen, &format!("download uelzen/kuubu --to round-{round}")).ok();
        run_line(uelzen, "resolve uelzen/kuubu@2.1.0 --gone").ok();
    }
}

#[test]
fn recall_of_a_hidden_entry_reaches_its_user() {
    let town = Town::started(2);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    write_asset(maker, 4, 100);
    maker.publish();
    wait_known(&[user]);
    run_line(user, "adopt uelzen/kuubu --stage operation").ok();
    run_line(user, "trust uelzen/kuubu --block").ok();

    run_line(maker, "recall kuubu@2.1.0 --reason Hintertür").ok();
    wait_for("the recall", || {
        user.failing_checks().contains(&"recalled".to_owned())
    });
    assert!(data(user, "inbox").to_string().contains("Hintertür"));
}

#[test]
fn members_bundle_is_trusted_no_more_than_its_node() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    uelzen.publish_service("bus", "Rufbus");
    let thief = town.clone_node(0);
    thief.publish_service("spam", "Spam");
    run_line(&thief, "export bundle -o all.bundle").ok();

    let bundle = town.folder().join("all.bundle");
    let recovered = uelzen
        .recover(&[
            "--from",
            bundle.to_str().unwrap(),
            "--stolen",
            "--put-back=false",
        ])
        .ok();
    assert_eq!(recovered.json()["data"]["ignored"][0]["slug"], "spam");
    assert_eq!(uelzen.title("uelzen/spam"), None);
}

#[test]
fn connect_changes_nothing_if_the_running_node_may_not_dial() {
    let mut town = Town::unfounded(0);
    found(&mut town, &["uelzen"]);
    found(&mut town, &["celle"]);
    let [uelzen, celle] = &mut town.nodes[..] else {
        unreachable!()
    };
    celle.stop();
    run_line(celle, "config set network.private_ranges []").ok();
    celle.start();
    celle.wait_ready();
    let before = data(celle, "charter");

    let connecting = format!("connect {}", invitation(uelzen));
    assert_refused(celle, &connecting, "stop the node");
    assert_eq!(data(celle, "charter"), before);
    celle.stop();
    run_line(celle, &connecting).ok();
}
