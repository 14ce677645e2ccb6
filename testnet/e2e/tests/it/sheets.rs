//! The recovery sheet: how `init` issues it and which sheets `recover` accepts.

use std::fs::{self, File};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command};

use kreisnetz_identity::RecoveryKey;
use regex::Regex;

use crate::host::list_files;
use crate::terminal::Terminal;
use crate::town::{CommandOutput, Node, Town, wrap_command};

const LEAVE_ALTERNATE_SCREEN: &str = "\u{1b}[?1049l";

/// Returns an uninitialised test county and its `init` command.
fn uninitialised_county() -> (Town, Command) {
    let town = Town::unfounded(1);
    let network = town.folder().join("charter.cbor");
    let charter =
        kreisnetz_catalog::Chain::unfounded(kreisnetz_identity::NetworkId::production(), "testnet");
    fs::write(&network, charter.encode()).unwrap();
    let init = town.nodes[0].init_command("03360", &network);
    (town, init)
}

fn extract_key(text: &str) -> String {
    let groups = Regex::new("[0-9A-Z]{5}( [0-9A-Z]{5}){7}").unwrap();
    let key = groups
        .find(text)
        .unwrap_or_else(|| panic!("no key: {text}"));
    key.as_str().to_owned()
}

fn recover(node: &Node, sheets: &[&Path]) -> CommandOutput {
    let mut words = vec!["recover", "--offline", "--yes", "--no-input", "--json"];
    words.extend(
        sheets
            .iter()
            .flat_map(|sheet| ["--sheet", sheet.to_str().unwrap()]),
    );
    node.run(&words)
}

/// Starts a command in a terminal, and redirects its output to a file.
fn spawn_in_terminal(town: &Town, command: &Command) -> (Terminal, Child, PathBuf) {
    let path = town.folder().join("output");
    let log = File::create(&path).unwrap();
    let (terminal, child) = Terminal::spawn(command, log.try_clone().unwrap().into(), log.into());
    (terminal, child, path)
}

/// Asserts that none of `files` contains the recovery key, or the root key's seed in raw or hex
/// form.
fn assert_key_absent(key: &str, files: impl IntoIterator<Item = PathBuf>) {
    let seed = key.parse::<RecoveryKey>().unwrap().root_key().seed();
    let raw: String = seed.iter().map(|byte| format!("\\x{byte:02x}")).collect();
    let forms = format!(
        "(?-u){}|{}|{raw}",
        key.replace(' ', ".?"),
        hex::encode(&seed[..])
    );
    let forms = regex::bytes::Regex::new(&forms).unwrap();
    for file in files {
        assert!(
            !forms.is_match(&fs::read(&file).unwrap()),
            "{}",
            file.display()
        );
    }
}

fn home_files(node: &Node) -> impl Iterator<Item = PathBuf> {
    list_files(&node.home)
        .into_iter()
        .map(|file| node.home.join(file))
}

#[test]
fn init_and_recover_commands_work_interactively() {
    let (town, init) = uninitialised_county();
    let node = &town.nodes[0];
    let (mut terminal, mut child, log) = spawn_in_terminal(&town, &init);
    let key = extract_key(&terminal.read_until("Written down?"));
    let groups: Vec<&str> = key.split(' ').collect();
    let start = groups[..7].join(" ");
    let wrong_end = format!("{start} {}", groups[0]);
    for (copy, complaint) in [
        (groups[0], "not 1"),
        (&start, "not 7"),
        (&wrong_end, "group 8"),
    ] {
        terminal.send_line("");
        terminal.read_until("(8 groups):");
        terminal.send_line(copy);
        let said = terminal.read_until("correct your copy");
        assert!(said.contains(complaint), "{said}");
        terminal.send_line("");
        assert_eq!(extract_key(&terminal.read_until("Written down?")), key);
    }
    terminal.send_line("");
    terminal.read_until(LEAVE_ALTERNATE_SCREEN);
    terminal.read_until("(8 groups):");
    assert!(
        !node.home.join("store.redb").exists(),
        "nothing is created before the check"
    );
    terminal.send_line(&key);
    assert!(
        child.wait().unwrap().success(),
        "{:?}",
        fs::read_to_string(&log)
    );
    assert_key_absent(&key, home_files(node).chain([log]));

    let recover = node.command(&["recover", "--offline", "--yes"]);
    let (mut terminal, mut child, log) = spawn_in_terminal(&town, &recover);
    terminal.read_until("Recovery key");
    terminal.send_line(&key.to_lowercase());
    assert!(
        child.wait().unwrap().success(),
        "{:?}",
        fs::read_to_string(&log)
    );
    assert!(node.status()["keys"]["epoch"].as_u64() > Some(1));
    assert_key_absent(&key, home_files(node).chain([log]));
}

#[test]
fn ctrl_c_clears_key_from_screen() {
    let (town, init) = uninitialised_county();
    let (mut terminal, mut child, _) = spawn_in_terminal(&town, &init);
    terminal.read_until("Written down?");
    terminal.send_ctrl_c();
    terminal.read_until(LEAVE_ALTERNATE_SCREEN);
    assert!(!child.wait().unwrap().success());
    assert!(!town.nodes[0].home.join("store.redb").exists());
}

#[test]
fn noninteractive_init_requires_path_for_recovery_key() {
    let (town, init) = uninitialised_county();
    let refused = CommandOutput::from(wrap_command(&["setsid", "--wait"], &init).output().unwrap());
    assert!(
        refused.code == 2 && refused.stderr.contains("--sheet"),
        "{refused:?}"
    );
    let network = town.folder().join("charter.cbor");
    town.nodes[0].init("03360", &network).ok();
}

#[test]
fn rejects_wrong_recovery_key() {
    let town = Town::founded(2);
    let node = &town.nodes[0];
    let sheet = fs::read_to_string(node.sheet()).unwrap();
    let mode = fs::metadata(node.sheet()).unwrap().permissions().mode();
    assert_eq!(mode & 0o777, 0o600);
    let key = extract_key(&sheet);
    assert_key_absent(&key, home_files(node));

    // The first character of the fifth group.
    let mut typo = key.clone();
    typo.replace_range(24..25, if &key[24..25] == "7" { "8" } else { "7" });
    let mistyped = town.folder().join("mistyped.txt");
    fs::write(&mistyped, sheet.replace(&key, &typo)).unwrap();
    let refused = recover(node, &[&mistyped]).fails(7, "import_invalid");
    let message = refused["error"]["message"].as_str().unwrap();
    assert!(message.to_lowercase().contains("group 5"), "{refused}");
    assert!(!refused.to_string().contains(&key[..11]), "{refused}");

    let foreign = recover(node, &[town.nodes[1].sheet().as_ref()]);
    foreign.fails(5, "already_initialised");
    let foreign_key = extract_key(&fs::read_to_string(town.nodes[1].sheet()).unwrap());
    fs::write(&mistyped, foreign_key).unwrap();
    recover(node, &[&mistyped]).fails(20, "signature_invalid");
    assert_eq!(node.status()["keys"]["epoch"], 1);
}

#[test]
fn two_of_three_recovery_keys_are_sufficient() {
    let (town, mut init) = uninitialised_county();
    let node = &town.nodes[0];
    init.args(["--root-keys", "2/3", "--lang", "de", "--json", "--sheet"]);
    let made = CommandOutput::from(init.arg(town.folder().join("blatt.html")).output().unwrap());
    let made = made.ok().json();
    let [first, second, third] = [1, 2, 3].map(|n| town.folder().join(format!("blatt-{n}.html")));
    let page = fs::read_to_string(&second).unwrap();
    let digits = made["data"]["check_digits"].as_str().unwrap();
    for part in ["<html", "Wiederherstellungsschlüssel", "Uelzen", digits] {
        assert!(page.contains(part), "{part}: {page}");
    }
    fs::remove_dir_all(&node.home).unwrap();

    recover(node, &[&second]).fails(24, "key_missing");
    recover(node, &[&second, &second]).fails(24, "key_missing");
    assert!(!node.home.join("store.redb").exists());
    recover(node, &[&third, &first]).ok();
    assert_eq!(
        node.status()["publisher"]["id"],
        made["data"]["publisher"]["id"]
    );
}
