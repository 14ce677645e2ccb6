//! The files that each release has written, in `tests/releases/VERSION.tar.gz`.

use std::fs;
use std::path::Path;
use std::process::Command;

use jiff::Timestamp;
use regex::Regex;

use crate::charter::{data, run_line, sign, start};
use crate::compromised_keys::{publish_asset, wait_version};
use crate::erasure::wait_error;
use crate::kinds::publish_every_kind;
use crate::pictures::LOGO;
use crate::proposals::{
    close_proposals, download_in_browser, enable_editors_and_approvers, propose_guide,
};
use crate::releases;
use crate::software::{FIRST_RELEASE, checkout, run, sh};
use crate::town::{Node, Town, wait_for};

const RELEASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/releases");
/// The ports in the signed addresses. No other test listens on them.
const PORTS: [u16; 2] = [14_480, 14_490];

pub(super) const UNREACHABLE_RELAY: &str = "127.0.0.1:1";
pub(super) const ADOPTED: &str = "luechow-dannenberg/karte";
pub(super) const RECALLED: &str = "luechow-dannenberg/pegel";
/// Uelzen has this in a folder, from 0.15.0 on.
pub(super) const SAVED: &str = "luechow-dannenberg/wetter";
pub(super) const OWN_ASSET: &str = "uelzen/daten";
pub(super) const USE: &str = "nutzung-deichbuch";
/// An entry that Uelzen's local policy hides.
pub(super) const HIDDEN: &str = "rechenzentrum/werbung";
/// A county whose request for membership Uelzen ignores.
pub(super) const IGNORED: &str = "celle";
/// Uelzen's own synonym for "Rufbus".
pub(super) const SYNONYM: &str = "Kutsche";
/// The date in the county list that overrides the built-in one.
pub(super) const COUNTY_LIST_DATE: &str = "2026-07-01";
/// Entries that cannot be shown, with the error that says why.
pub(super) const REMOVED: [(&str, &str); 4] = [
    ("uelzen/irrtum", "withdrawn"),
    ("uelzen/namensliste", "withdrawn"),
    ("uelzen/gesperrt", "blocked"),
    ("luechow-dannenberg/gesperrt", "blocked"),
];
/// An entry of each kind that users write, with its title.
pub(super) const ENTRIES: [(&str, &str); 8] = [
    ("uelzen/rufbus", "Rufbus der Leitstelle"),
    ("uelzen/fahrtenheft", "Fahrtenheft im Querformat"),
    ("uelzen/erprobung", "Ein Winter mit zwei Fahrzeugen"),
    ("uelzen/nutzung-deichbuch", "Deichbuch"),
    ("uelzen/hospitation", "Ein Tag neben der Disponentin"),
    ("uelzen/gesuch", "Abrechnung in der Kämmerei"),
    ("uelzen/foerderung", "Dorfbudget"),
    ("luechow-dannenberg/baukasten", "Kit for forms"),
];

/// An unpacked copy of the files of one release.
pub(super) struct Fixture(Town);

impl Fixture {
    pub(super) fn all() -> impl Iterator<Item = Self> {
        let archives: Vec<_> = fs::read_dir(RELEASES)
            .unwrap()
            .map(|archive| archive.unwrap().path())
            .collect();
        assert!(!archives.is_empty());
        archives.into_iter().map(|archive| Self::unpack(&archive))
    }

    fn unpack(archive: &Path) -> Self {
        println!("reading {}", archive.display());
        let town = Town::unfounded(0);
        tar(town.folder(), archive, &["--extract", "--no-same-owner"]);
        Self(town)
    }

    pub(super) fn path(&self, name: &str) -> String {
        self.0.folder().join(name).display().to_string()
    }

    /// Returns the node whose home the release has left.
    pub(super) fn home(&self) -> Node {
        let node = self.node("home");
        node.listen();
        node
    }

    /// Returns a node whose clock shows an hour after the files were written.
    pub(super) fn node(&self, name: &'static str) -> Node {
        let written = fs::read_to_string(self.path("written")).unwrap();
        let written: Timestamp = written.parse().unwrap();
        let offset = written.as_second() + 3600 - Timestamp::now().as_second();

        let mut node = self.0.visitor(name);
        node.variables
            .insert("KREISNETZ_TEST_NOW".to_owned(), format!("{offset:+}s"));
        node
    }

    /// Returns a running node that has been restored from the backup.
    pub(super) fn restored(&self) -> Node {
        let mut node = self.node("restored");
        let backup = self.path("backup.tar");
        node.run(&["backup", "restore", &backup, "--accept-settings", "--yes"])
            .ok();
        self.recover(&node, &["--offline"]);
        node.listen();
        node.start();
        node.wait_ready();
        node.run(&["import", &self.path("catalogs.bundle"), "--yes"])
            .ok();
        node
    }

    pub(super) fn recover(&self, node: &Node, flags: &[&str]) {
        let recover = ["recover", "--sheet", &self.path("sheet.txt"), "--yes"];
        node.run(&[&recover, flags].concat()).ok();
    }
}

#[test]
#[ignore = "run once for each release, as docs/releasing.md describes"]
fn write_fixture_of_this_release() {
    let archive = Path::new(RELEASES).join(concat!(env!("CARGO_PKG_VERSION"), ".tar.gz"));
    assert!(!archive.exists(), "the files of a release never change");

    let mut town = Town::unfounded(2);
    for (node, port) in town.nodes.iter_mut().zip(PORTS) {
        node.port = port;
    }
    town.found(|_, node| format!("/ip4/127.0.0.1/tcp/{}", node.port));
    enable_editors_and_approvers(&town.nodes[0]);
    town.nodes[0].set("mail.relay", UNREACHABLE_RELAY);
    start(&mut town.nodes);

    let folder = town.folder().join("fixture");
    fs::create_dir(&folder).unwrap();
    merge_fork(&mut town);
    replace_keys(&mut town);
    remove_entries(&town.nodes[0], &town.nodes[1]);
    admit_partner(&town, &folder);
    decide_locally(&mut town);
    share(&town);
    share_picture(&town.nodes[0]);
    release_guide(&town.nodes[0]);
    hold_recalled_releases(&town.nodes[0], &town.nodes[1]);
    save_in_each_way(&town.nodes[0], &town.nodes[1]);
    close_proposals(&town.nodes[0]);
    // This comes last, because the tests expect `undo` to revert its last change.
    work(&town.nodes[0], &town.nodes[1]);
    export(&town.nodes[0], &folder);
    connect_reader(&town, &folder);
    raise_alarm(&mut town);
    leave(&mut town.nodes[1]);

    let uelzen = &mut town.nodes[0];
    uelzen.line("inbox clear").ok();
    uelzen.stop();
    fs::rename(&uelzen.home, folder.join("home")).unwrap();
    fs::rename(uelzen.sheet(), folder.join("sheet.txt")).unwrap();
    fs::write(folder.join("settings.toml"), every_setting()).unwrap();
    fs::write(folder.join("counties.csv"), county_list()).unwrap();
    fs::write(folder.join("written"), Timestamp::now().to_string()).unwrap();

    fs::create_dir_all(RELEASES).unwrap();
    tar(
        &folder,
        &archive,
        &[
            "--create",
            "--exclude=node.log",
            "--exclude=run/log",
            "--exclude=drafts",
            ".",
        ],
    );
}

/// Lets Uelzen sign two catalogs with the same number, and acknowledges their merge.
fn merge_fork(town: &mut Town) {
    let [uelzen, luechow] = &mut town.nodes[..] else {
        unreachable!()
    };
    uelzen.stop();
    let snapshot = uelzen.snapshot();
    uelzen.start();
    uelzen.wait_ready();
    uelzen.publish_service("lotse", "Erster Lotse");
    luechow.wait_title("uelzen/lotse", "Erster Lotse");
    luechow.stop();
    uelzen.stop();

    uelzen.restore(&snapshot);
    uelzen.start();
    uelzen.wait_ready();
    uelzen.publish_service("lotse", "Zweiter Lotse");
    fs::remove_file(uelzen.draft("lotse")).unwrap();
    luechow.start();
    wait_for("the merge", || uelzen.home.join("conflicts").exists());
    data(uelzen, "acknowledge");
}

/// Takes Lüchow-Dannenberg into a new epoch.
fn replace_keys(town: &mut Town) {
    town.nodes[1].publish();
    town.nodes[1].stop();
    town.nodes[1].recover(&[]).ok();
    start(&mut town.nodes[1..]);
}

/// Withdraws or blocks the entries in [`REMOVED`]. The new charter has Uelzen as its only trustee.
fn remove_entries(uelzen: &Node, luechow: &Node) {
    for (slug, reason) in [("irrtum", "mistake"), ("namensliste", "personal-data")] {
        uelzen.publish_service(slug, "Dienst");
        uelzen.withdraw(slug, reason);
    }

    uelzen.publish_service("gesperrt", "Dienst");
    luechow.publish_service("gesperrt", "Dienst");
    uelzen.wait_title("luechow-dannenberg/gesperrt", "Dienst");
    fs::remove_file(uelzen.draft("gesperrt")).unwrap();
    fs::remove_file(luechow.draft("gesperrt")).unwrap();
    data(
        uelzen,
        "charter propose -o second.cbor --remove-trustee luechow-dannenberg \
         --block uelzen/gesperrt --block luechow-dannenberg/gesperrt",
    );
    sign(uelzen, "second.cbor");
    sign(luechow, "second.cbor");
    data(uelzen, "charter take second.cbor");
    wait_error(luechow, "uelzen/gesperrt", "blocked");
}

/// Admits a partner that has three sheets, and saves them with its home.
fn admit_partner(town: &Town, folder: &Path) {
    let uelzen = &town.nodes[0];
    let mut partner = town.visitor("partner");
    let line = format!(
        "init --partner Rechenzentrum --contact it@rz.example --proxy none --network {} \
         --root-keys 2/3 --sheet {}",
        uelzen.home.join("charter.cbor").display(),
        folder.join("partner.txt").display()
    );
    let created = data(&partner, &line);
    let id = created["publisher"]["id"].as_str().unwrap();

    partner.listen();
    partner.start();
    partner.wait_ready();
    partner.write_draft("werbung", "kind = \"offer\"\ntitle = \"Werbung\"\n");
    partner.publish();
    wait_for("the partner", || uelzen.run(&["trust", id]).code == 0);
    data(uelzen, &format!("vouch {id}"));
    uelzen.wait_title(HIDDEN, "Werbung");

    partner.stop();
    fs::rename(&partner.home, folder.join("partner-home")).unwrap();
}

/// Gives Uelzen a local policy and a synonym of its own.
fn decide_locally(town: &mut Town) {
    town.join("03351", IGNORED);
    let mut stranger = town.nodes.pop().unwrap();
    let uelzen = &town.nodes[0];
    stranger.publish_service("dienst", "Dienst");
    wait_for("the request", || uelzen.run(&["trust", IGNORED]).code == 0);
    stranger.stop();
    data(uelzen, &format!("pending ignore {IGNORED}"));
    // A command that changes something needs the full name of a partner.
    let hidden = uelzen.data(&format!("show {HIDDEN}"))["ref"].take();
    data(
        uelzen,
        &format!("trust {} --block", hidden.as_str().unwrap()),
    );

    let synonyms = format!("Rufbus, {SYNONYM}");
    fs::write(uelzen.home.join("synonyms.txt"), synonyms).unwrap();
}

fn share_picture(node: &Node) {
    let folder = node.home.join("drafts/wappen");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("data.txt"), "Wappen").unwrap();
    fs::write(folder.join("logo.png"), LOGO).unwrap();
    let files = r#"{ path = "logo.png", role = "logo" }, { path = "data.txt""#;
    let draft = crate::assets::DRAFT.replace(r#"{ path = "daten""#, files);
    node.write_draft("wappen", &draft);
    node.publish();
}

/// Publishes two releases from git with the recall of one, a document with its words, and a
/// service that others can join.
fn share(town: &Town) {
    let uelzen = &town.nodes[0];
    let source = checkout(town);
    sh(&source, "git checkout -q v1.0.0");
    run(uelzen, &source, FIRST_RELEASE).ok();
    sh(&source, "git checkout -q main");
    run(uelzen, &source, "publish . --yes").ok();
    run(
        uelzen,
        &source,
        "recall deichwart@1.0.0 --reason Unsicher --yes",
    )
    .ok();

    let folder = town.folder();
    fs::write(folder.join("regeln.txt"), "Schöpfwerk").unwrap();
    run(
        uelzen,
        folder,
        "publish regeln.txt --summary Regeln --licence none --yes",
    )
    .ok();

    let service = include_str!("../../../../../config/service.toml");
    fs::write(folder.join("raeume.toml"), service).unwrap();
    run(uelzen, folder, "publish raeume.toml --yes").ok();
}

/// Publishes four releases. 0.9 is withdrawn, 1.0 is recalled, and the recall of 1.1 has an
/// all-clear. A file's text is its version.
fn release_guide(node: &Node) {
    for version in ["0.9", "1.0", "1.1", "1.2"] {
        releases::share(node, version, &format!("--version {version}")).ok();
    }
    node.withdraw("leitfaden@0.9", "mistake");
    releases::recall(node, "1.1").ok();
    data(node, "recall leitfaden --all-clear Fehlalarm");
    releases::recall(node, "1.0").ok();
}

/// Leaves Uelzen with two recalled downloads. It has resolved the warning about 4.0.0, but not
/// the one about 5.0.0.
fn hold_recalled_releases(uelzen: &Node, luechow: &Node) {
    for version in ["4.0.0", "5.0.0"] {
        publish_asset(luechow, "pegel", version);
        wait_version(uelzen, RECALLED, version);
        data(uelzen, &format!("download {RECALLED} --to pegel-{version}"));
    }

    data(luechow, "recall pegel --all --reason Ungenau");
    wait_for("the warning", || {
        uelzen.failing_checks().contains(&"recalled".to_owned())
    });
    data(uelzen, &format!("resolve {RECALLED}@4.0.0 --keep"));
}

/// Leaves Uelzen with a folder that was updated in place, and with a download in the browser.
fn save_in_each_way(uelzen: &Node, luechow: &Node) {
    let publish = |version| {
        publish_asset(luechow, "wetter", version);
        wait_version(uelzen, SAVED, version);
    };
    publish("1.0.0");
    data(uelzen, &format!("download {SAVED} --to wetter"));
    publish("2.0.0");
    data(uelzen, "update wetter");
    publish("3.0.0");
    let path = format!("/entries/{SAVED}/files/data.txt");
    assert!(download_in_browser(uelzen, &path).ends_with("3.0.0"));
}

/// Gives Uelzen entries of every kind, a pinned version, a proposal and a bought product.
fn work(uelzen: &Node, luechow: &Node) {
    publish_every_kind(uelzen, luechow);
    publish_asset(uelzen, "daten", "3.0.0");

    publish_asset(luechow, "karte", "1.0.0");
    wait_version(uelzen, ADOPTED, "1.0.0");
    uelzen
        .run(&["adopt", ADOPTED, "--stage", "operation", "--yes"])
        .ok();
    publish_asset(luechow, "karte", "2.0.0");
    wait_version(uelzen, ADOPTED, "2.0.0");

    propose_guide(uelzen);

    uelzen.publish_mirror("deichbuch", "Deichbuch");
    uelzen.line("adopt deichbuch --stage operation --yes").ok();
    uelzen
        .run(&["adopt", USE, "--cost-year", "5200", "--yes"])
        .ok();
}

fn export(node: &Node, folder: &Path) {
    let path = |name: &str| folder.join(name).display().to_string();
    node.run(&["export", "bundle", "-o", &path("catalogs.bundle")])
        .ok();
    node.run(&["export", "site", &path("site")]).ok();

    let backup = node
        .run(&["backup", "create", &path(""), "--json"])
        .ok()
        .json();
    fs::rename(backup["data"]["file"].as_str().unwrap(), path("backup.tar")).unwrap();
}

/// Saves an invitation, and the home of a reader that has used it.
fn connect_reader(town: &Town, folder: &Path) {
    let invitation = data(&town.nodes[0], "invite")["invitation"].take();
    let invitation = invitation.as_str().unwrap();
    fs::write(folder.join("invitation.txt"), invitation).unwrap();

    let reader = town.visitor("reader");
    reader.run(&["connect", invitation]).ok();
    fs::rename(&reader.home, folder.join("reader-home")).unwrap();
}

fn leave(node: &mut Node) {
    node.stop();
    run_line(node, &format!("leave --sheet {}", node.sheet())).ok();
}

/// Lets a clone of the first node publish `beute`.
fn raise_alarm(town: &mut Town) {
    town.nodes[0].stop();
    let mut thief = town.clone_node(0);
    thief.port = PORTS[0];
    thief.listen();
    thief.start();
    thief.wait_ready();
    thief.publish_service("beute", "Beute");
    town.nodes[1].wait_title("uelzen/beute", "Beute");
    thief.stop();

    town.nodes[0].start();
    town.nodes[0].wait_title("uelzen/beute", "Beute");
    wait_for("the mail state", || {
        town.nodes[0].home.join("mail.json").exists()
    });
}

/// Returns the sample settings, with every setting in effect.
fn every_setting() -> String {
    let sample = include_str!("../../../../../config/node.toml");
    let commented = Regex::new(r"(?m)^#(\w)").unwrap();
    commented.replace_all(sample, "$1").into_owned()
}

fn county_list() -> String {
    let built_in = include_str!("../../../../../crates/entries/data/counties.csv");
    format!("# {COUNTY_LIST_DATE}\n{built_in}")
}

fn tar(folder: &Path, archive: &Path, arguments: &[&str]) {
    let mut tar = Command::new("tar");
    tar.args(["--gzip", "--file"]).arg(archive).args(arguments);
    assert!(tar.current_dir(folder).status().unwrap().success());
}
