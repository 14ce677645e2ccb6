//! `invite`, `connect` and `sync`: reading a network without an identity.

use std::fs;
use std::io::Read;
use std::net::TcpListener;
use std::path::Path;

use crate::assets::write_asset;
use crate::forwarder::Forwarder;
use crate::town::{CommandOutput, Node, Town, free_port};

pub(crate) fn invitation(node: &Node) -> String {
    node.line("invite").ok().stdout.trim_end().to_owned()
}

/// Returns the invitation with its addresses replaced by `address`.
pub(crate) fn with_address(invitation: &str, address: &str) -> String {
    let (_, digest) = invitation.rsplit_once(',').unwrap();
    format!("kreisnetz:{address},{digest}")
}

fn names(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).unwrap();
    let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    names.collect()
}

#[test]
fn read_only_user_can_connect_search_and_sync() {
    let mut town = Town::founded(3);
    // Made while the node is stopped, and before the charter changes.
    let old = invitation(&town.nodes[0]);
    town.nodes[0].start();
    let uelzen = &town.nodes[0];
    uelzen.wait_ready();
    let file = town.folder().join("next.cbor").display().to_string();
    let propose = ["charter", "propose", "-o", &file, "--name", "heide"];
    uelzen.run(&propose).ok();
    for trustee in &town.nodes[..2] {
        let sign = ["charter", "sign", &file, "--sheet", &trustee.sheet(), "-y"];
        trustee.run(&sign).ok();
    }
    uelzen.run(&["charter", "take", &file, "--yes"]).ok();
    assert_ne!(invitation(uelzen), old);
    uelzen.publish_service("lotse", "Lotse");
    uelzen.publish_service("landraeume", "LandRäume");

    // No flags: the home is the user's default.
    let mut reader = town.visitor("user");
    let user = reader.home.clone();
    reader.home = user.join(".local/share/kreisnetz");
    let unconnected = reader.line("search Lotse").stderr;
    let position = |text| unconnected.find(text).unwrap();
    assert!(position("kreisnetz connect") < position("kreisnetz init"));
    let (start, end) = old.split_at(40);
    let mut connect = reader.command(&["connect", start, &format!("{end}."), "--json"]);
    if !Path::new("/etc/kreisnetz").exists() && !Path::new("/var/lib/kreisnetz").exists() {
        connect.env_remove("KREISNETZ_HOME").env("HOME", &user);
        connect
            .env_remove("XDG_DATA_HOME")
            .env_remove("STATE_DIRECTORY");
    }
    let connected = CommandOutput::from(connect.output().unwrap()).ok().json();
    assert_eq!(connected["data"]["network"], "heide", "{connected}");
    assert_eq!(connected["data"]["catalogs"], 1, "{connected}");
    assert_eq!(connected["data"]["private_ranges"][0], "127.0.0.1/32");

    assert_eq!(reader.search("Lotse"), ["uelzen/lotse"]);
    for (arguments, footer) in [
        (
            &["show", "uelzen/lotse"][..],
            "More like it: kreisnetz show vhs\n",
        ),
        (&["compare", "uelzen/lotse", "uelzen/landraeume"], ""),
    ] {
        let output = reader.run(arguments).ok();
        assert!(output.stdout.contains("Lotse"), "{output:?}");
        assert_eq!(output.stderr, footer);
    }
    let bare = reader.data("show lotse");
    assert_eq!(bare["ref"], "uelzen/lotse");
    assert!(reader.line("show self").ok().stdout.contains("heide"));
    let files = names(&reader.home);
    assert!(!files.iter().any(|name| name.contains("key")), "{files:?}");
    assert_eq!(invitation(&reader), invitation(uelzen));

    let later = reader.run_with(&["search", "Lotse"], &[("KREISNETZ_TEST_NOW", "+3d")]);
    assert!(later.stderr.contains("kreisnetz sync"), "{later:?}");

    write_asset(uelzen, 4, 1_000);
    uelzen.publish();
    assert_eq!(reader.title("uelzen/kuubu"), None);
    let synced = reader.data("sync");
    assert_eq!(synced["updated"], 1, "{synced}");
    assert!(reader.title("uelzen/kuubu").is_some());

    // The only running member moves, and a new invitation leads to it.
    let uelzen = &mut town.nodes[0];
    uelzen.stop();
    uelzen.port = free_port();
    uelzen.listen();
    uelzen.start();
    uelzen.wait_ready();
    let moved = with_address(&old, &format!("/ip4/127.0.0.1/tcp/{}", uelzen.port));
    reader.run(&["connect", &moved]).ok();
    uelzen.publish_service("fahrplan", "Fahrplan");
    reader.line("sync").ok();
    assert_eq!(reader.search("Fahrplan"), ["uelzen/fahrplan"]);
}

#[test]
fn reader_that_lacks_an_entry_is_told_to_sync() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.publish_service("lotse", "Lotse");
    let reader = town.visitor("reader");
    reader.run(&["connect", &invitation(node)]).ok();
    node.publish_service("deichwart", "Deichwart");

    let error = reader.line("show uelzen/deichwart").stderr;
    for expected in ["there is no entry", "data as of", " sync"] {
        assert!(error.contains(expected), "{error}");
    }
    reader.line("sync").ok();
    reader.line("show uelzen/deichwart").ok();
}

#[test]
fn failed_connect_leaves_nothing_behind() {
    let town = Town::started(1);
    let valid = invitation(&town.nodes[0]);
    let reader = town.visitor("reader");
    let fails = |text: &str, code, slug| {
        let error = reader.run(&["connect", text, "--json"]).fails(code, slug);
        assert!(!reader.home.exists(), "{error}");
        error
    };
    let (addresses, _) = valid.rsplit_once(',').unwrap();
    fails(
        &format!("{addresses},{}", "7".repeat(64)),
        20,
        "hash_mismatch",
    );
    fails(&valid[..valid.len() - 1], 2, "usage");
    let at = |port: u16| with_address(&valid, &format!("/ip4/127.0.0.1/tcp/{port}"));
    fails(&at(free_port()), 32, "timeout");

    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port();
    std::thread::spawn(move || {
        let (mut stream, _) = listener.accept().unwrap();
        let _ = std::io::copy(&mut std::io::repeat(0xff).take(1 << 20), &mut stream);
    });
    fails(&at(port), 32, "timeout");
}

#[test]
fn password_in_an_address_is_not_repeated() {
    let town = Town::founded(1);
    let url = "http://amt:geheim@127.0.0.1:1/kreise.bundle";
    for output in [
        town.visitor("reader").run(&["connect", url]),
        town.nodes[0].run(&["import", url]),
        town.nodes[0].line("import HTTP://amt:geheim/1@127.0.0.1:1/"),
    ] {
        assert!(output.stderr.contains("a password"), "{}", output.stderr);
        assert!(!output.stderr.contains("geheim"), "{}", output.stderr);
    }

    let node = &town.nodes[0];
    node.write_draft(
        "portal",
        &format!("kind = 'service'\ntitle = 'Portal'\nurl = '{url}'\n"),
    );
    let draft = node.home.join("drafts/portal.toml");
    for output in [
        node.run(&["adopt", url, "--yes"]),
        node.run(&["publish", draft.to_str().unwrap(), "--yes"]),
    ] {
        assert!(output.stderr.contains("http://…@127"), "{output:?}");
        assert!(!output.stderr.contains("geheim"), "{output:?}");
    }
}

#[test]
fn web_page_in_place_of_an_invitation_is_named() {
    let town = Town::founded(1);
    for size in [10, 20_000] {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}/", listener.local_addr().unwrap());
        std::thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let page = format!("HTTP/1.0 200 OK\r\n\r\n\u{feff}<p>{}", " ".repeat(size));
                let _ = stream.read(&mut [0; 1024]);
                let _ = std::io::copy(&mut page.as_bytes(), &mut stream);
            }
        });
        let output = town.visitor("reader").run(&["connect", &url]);
        assert!(output.stderr.contains("a web page"), "{output:?}");
    }
}

#[test]
fn status_finds_damage_behind_saved_rows() {
    let mut town = Town::started(1);
    let node = &mut town.nodes[0];
    node.publish_service("lotse", "Sperrling");
    node.stop();
    assert_eq!(node.search("Sperrling"), ["uelzen/lotse"]);

    crate::software::sh(
        &node.home,
        "test -s index/rows && LC_ALL=C sed -i s/Sperrling/Sperrlinx/g store.redb",
    );
    node.line("status --json").fails(41, "store_damaged");
}

#[test]
fn connect_saves_the_rows_for_the_next_command() {
    let town = Town::started(1);
    let uelzen = &town.nodes[0];
    uelzen.publish_service("lotse", "Sperrling");

    let reader = town.visitor("reader");
    reader.run(&["connect", &invitation(uelzen)]).ok();
    let rows = || std::fs::read(reader.home.join("index/rows")).unwrap();
    let saved = rows();
    assert_eq!(reader.search("Sperrling"), ["uelzen/lotse"]);
    assert!(rows() == saved, "the search has derived the rows again");
}

/// `connect` dials twice: for the charter, and then for the catalogs. Both are turned away once.
#[test]
fn connect_waits_for_a_busy_node() {
    let mut town = Town::unfounded(1);
    let forwarder = Forwarder::start_busy(town.nodes[0].port);
    let address = format!("/ip4/127.0.0.1/tcp/{}", forwarder.port);
    town.found(|_, _| address.clone());
    town.nodes[0].start();
    let uelzen = &town.nodes[0];
    uelzen.wait_ready();
    uelzen.publish_service("lotse", "Lotse");

    let reader = town.visitor("reader");
    let invitation = with_address(&invitation(uelzen), &address);
    reader.run(&["connect", &invitation]).ok();
    assert_eq!(reader.search("Lotse"), ["uelzen/lotse"]);
}

#[test]
fn connect_reports_each_address_with_its_reason() {
    let town = Town::founded(1);
    let closed = free_port();
    let addresses = format!("/ip4/127.0.0.1/tcp/{closed},/dns/localhost/tcp/22");
    let invitation = with_address(&invitation(&town.nodes[0]), &addresses);

    let reader = town.visitor("reader");
    let output = reader.run(&["connect", &invitation, "--json"]);
    let failure = output.fails(32, "timeout");

    let message = failure["error"]["message"].as_str().unwrap();
    let unreached: Vec<_> = message.lines().skip(1).collect();
    let refused = format!("127.0.0.1:{closed}: refused");
    let private = "localhost:22: private address outside network.private_ranges, or reserved port";
    assert_eq!(unreached, [refused.as_str(), private]);
}

#[test]
fn connect_rejects_invalid_bundles() {
    let mut town = Town::started(1);
    town.nodes[0].publish_service("lotse", "Lotse");
    let bundle = town.folder().join("kreise.bundle");
    let path = bundle.to_str().unwrap();
    town.nodes[0].run(&["export", "bundle", "-o", path]).ok();
    town.nodes[0].stop();

    // The charter is intact, so the home is created before the catalog turns out to be invalid.
    let mut bytes = fs::read(&bundle).unwrap();
    let title = bytes
        .windows(5)
        .position(|window| window == b"Lotse")
        .unwrap();
    bytes[title] = b'M';
    let forged = town.folder().join("forged.bundle");
    fs::write(&forged, bytes).unwrap();
    let reader = town.visitor("reader");
    let connect_forged = || {
        let arguments = ["connect", forged.to_str().unwrap(), "--json"];
        reader.run(&arguments).fails(20, "hash_mismatch");
    };
    connect_forged();
    assert!(!reader.home.exists());
    fs::create_dir(&reader.home).unwrap();
    fs::write(reader.home.join("config.toml"), "").unwrap();
    connect_forged();
    assert_eq!(names(&reader.home), ["config.toml"]);

    let connected = reader.run(&["connect", path]).ok();
    assert!(connected.stdout.contains("Check digits"), "{connected:?}");
    assert_eq!(reader.search("Lotse"), ["uelzen/lotse"]);

    // The same network ID, but founded separately.
    let other = Town::founded(2);
    let refused = other.nodes[0].run(&["connect", path, "--json"]);
    let error = refused.fails(13, "network_mismatch");
    assert!(error.to_string().contains("invitation"), "{error}");
}
