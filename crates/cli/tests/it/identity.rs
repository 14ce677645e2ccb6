//! An identity that is meant to last: made by the binary, without a seed, as a county makes it.

use std::fs::{self, File};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use kreisnetz_identity::{KeyFile, KeyRole, Passphrase, Protection};

use crate::terminal::Terminal;
use crate::town::{Ran, through};

/// What three officers and a safe are called.
const MEDIA: [&str; 4] = ["it", "security", "head", "safe"];

/// A county before its `init`.
struct County(tempfile::TempDir);

impl County {
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        fs::write(
            folder.path().join("network.toml"),
            "name = \"testnet\"\nsalt = \"00112233445566778899aabbccddeeff\"\n",
        )
        .unwrap();
        Self(folder)
    }

    fn at(&self, path: &str) -> PathBuf {
        self.0.path().join(path)
    }

    fn command(&self, words: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_kreisnetz"));
        for (name, _) in std::env::vars_os()
            .filter(|(name, _)| name.as_encoded_bytes().starts_with(b"KREISNETZ_"))
        {
            command.env_remove(name);
        }
        command
            .env("KREISNETZ_HOME", self.at("home"))
            .env("LC_ALL", "C.UTF-8")
            .args(words);
        command
    }

    /// Returns the call of `init` for three officers.
    fn init(&self) -> Command {
        let mut command = self.command(&[
            "init",
            "--county",
            "uelzen",
            "--contact",
            "digital@uelzen.example",
            "--proxy",
            "none",
        ]);
        for (flag, name) in ["--officer", "--officer", "--officer", "--next-dir"]
            .into_iter()
            .zip(MEDIA)
        {
            command.arg(flag).arg(self.at(name));
        }
        command.arg("--network").arg(self.at("network.toml"));
        command
    }

    /// Returns the root key of an officer, and the next one.
    fn keys(&self, officer: usize) -> [(KeyFile, KeyRole); 2] {
        let read = |path: PathBuf| KeyFile::parse(&fs::read_to_string(path).unwrap()).unwrap();
        let (root, next) = (
            format!("{}/root-{officer}.key", MEDIA[officer - 1]),
            format!("safe/next/next-{officer}.key"),
        );
        [
            (read(self.at(&root)), KeyRole::Root),
            (read(self.at(&next)), KeyRole::Next),
        ]
    }
}

/// Runs a command that belongs to no terminal, as a service or a pipeline does, with stderr in a
/// file.
fn without_terminal(command: &Command, log: &Path) -> Ran {
    let mut command = through(&["setsid", "--wait"], command);
    let output = command.stderr(File::create(log).unwrap()).output().unwrap();
    Ran {
        err: fs::read_to_string(log).unwrap(),
        ..output.into()
    }
}

#[test]
fn ctrl_c_takes_a_passphrase_off_the_screen() {
    let county = County::new();
    let log = || File::create(county.at("log")).unwrap().into();
    let (mut terminal, mut child) = Terminal::of(&county.init(), log(), log());
    terminal.until("only you see the screen.");
    terminal.types("");
    terminal.until("Written down?");
    terminal.interrupts();
    terminal.until("\u{1b}[2J\u{1b}[?1049l");
    assert!(!child.wait().unwrap().success());
}

#[test]
fn each_officer_sees_one_passphrase_on_the_terminal_and_no_log_has_it() {
    let county = County::new();
    let (out, log) = (county.at("out"), county.at("log"));
    let (mut terminal, mut child) = Terminal::of(
        &county.init(),
        File::create(&out).unwrap().into(),
        File::create(&log).unwrap().into(),
    );
    let mut passphrases = Vec::new();
    for officer in 1..=3 {
        terminal.until(&format!(
            "Officer {officer} of 3: press Enter when only you see the screen."
        ));
        terminal.types("");
        terminal.until("nobody can show it again.");
        let shown = terminal.until("Written down?").replace("Written down?", "");
        passphrases.push(Passphrase::typed(&shown));
        terminal.types("");
        terminal.until("\u{1b}[?1049l");
    }
    assert!(child.wait().unwrap().success());

    let kept = fs::read_to_string(out).unwrap() + &fs::read_to_string(log).unwrap();
    for (place, passphrase) in passphrases.iter().enumerate() {
        assert!(!kept.contains(passphrase.reveal()), "{kept}");
        for (file, role) in county.keys(place + 1) {
            assert!(
                file.open(role, Some(passphrase)).is_ok(),
                "{role} key of officer {}",
                place + 1
            );
        }
    }
    let [(other, role), _] = county.keys(2);
    assert!(
        other.open(role, Some(&passphrases[0])).is_err(),
        "an officer opens the own keys only"
    );
    for own in ["home/keys/signing.key", "home/keys/transport.key"] {
        assert_eq!(
            KeyFile::parse(&fs::read_to_string(county.at(own)).unwrap())
                .unwrap()
                .protection(),
            Protection::None
        );
    }
}

#[test]
fn without_a_terminal_init_refuses_names_the_remedy_and_has_made_nothing() {
    let county = County::new();
    let refused = without_terminal(&county.init(), &county.at("log"));
    assert_eq!(refused.code, 2, "{refused:?}");
    assert!(refused.err.contains("--passphrase-dir"), "{refused:?}");
    let made: Vec<_> = ["home"]
        .into_iter()
        .chain(MEDIA)
        .filter(|name| county.at(name).exists())
        .collect();
    assert!(made.is_empty(), "{made:?}");
}

#[test]
fn two_of_three_officers_renew_the_signing_key_with_passphrases_from_files_that_only_they_read() {
    let county = County::new();
    let mut init = county.init();
    init.arg("--passphrase-dir").arg(county.at("head/words"));
    let beside = without_terminal(&init, &county.at("log"));
    assert!(
        beside.code == 2 && beside.err.contains("beside the keys") && !county.at("home").exists(),
        "{beside:?}"
    );

    let mut init = county.init();
    let made = without_terminal(
        init.arg("--passphrase-dir").arg(county.at("words")),
        &county.at("log"),
    )
    .ok();
    assert!(
        made.err.contains("lie together on one disk"),
        "all of it lies on one disk here: {made:?}"
    );
    let words = |officer: usize| county.at(&format!("words/officer-{officer}.passphrase"));
    for officer in 1..=3 {
        let mode = fs::metadata(words(officer)).unwrap().permissions().mode() & 0o777;
        assert_eq!(mode, 0o600);
        assert!(!format!("{made:?}").contains(fs::read_to_string(words(officer)).unwrap().trim()));
    }

    fs::remove_dir_all(county.at("security")).unwrap();
    let (it, head) = (county.at("it"), county.at("head"));
    let mut delegate = county.command(&["key", "delegate", "--yes", "--no-input"]);
    delegate
        .arg("--root-dir")
        .arg(&it)
        .arg("--root-dir")
        .arg(&head)
        .arg("--passphrase-file")
        .arg(words(3));
    let one = without_terminal(&delegate, &county.at("log"));
    assert!(
        one.code == 2 && one.err.contains("--passphrase-file"),
        "{one:?}"
    );
    fs::set_permissions(words(1), fs::Permissions::from_mode(0o644)).unwrap();
    let two = without_terminal(
        delegate.arg("--passphrase-file").arg(words(1)),
        &county.at("log"),
    )
    .ok();
    assert!(
        !one.err.contains("chmod 600") && two.err.contains("chmod 600"),
        "{two:?}"
    );
}

#[test]
fn any_two_of_three_officers_are_enough_though_all_keys_lie_in_one_folder() {
    let county = County::new();
    let mut init = county.command(&[
        "init",
        "--county",
        "uelzen",
        "--contact",
        "digital@uelzen.example",
        "--proxy",
        "none",
        "--yes",
    ]);
    init.arg("--network")
        .arg(county.at("network.toml"))
        .arg("--root-dir")
        .arg(county.at("keys"));
    without_terminal(
        init.arg("--passphrase-dir").arg(county.at("words")),
        &county.at("log"),
    )
    .ok();
    let mut delegate = county.command(&["key", "delegate", "--yes", "--no-input"]);
    delegate.arg("--root-dir").arg(county.at("keys"));
    for officer in [1, 3] {
        delegate
            .arg("--passphrase-file")
            .arg(county.at(&format!("words/officer-{officer}.passphrase")));
    }
    without_terminal(&delegate, &county.at("log")).ok();
}
