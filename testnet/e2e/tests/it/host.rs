//! Interaction with the host's files, memory and other programs.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::os::unix::net::UnixListener;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::prerequisites::require_root;
use crate::town::{CommandOutput, Node, Town, copy_home, free_port, service};

/// Read-only commands, all of which work while the node is stopped.
const READ_ONLY_COMMANDS: [&[&str]; 10] = [
    &["status"],
    &["search", "Grillplatz"],
    &["show", "uelzen/landraeume"],
    &["show", "self"],
    &["inbox"],
    &["adoptions"],
    &["pending"],
    &["trust", "uelzen"],
    &["edit", "county"],
    &["config", "show"],
];

/// Runs a command that might hang, with a timeout.
fn run_with_timeout(node: &Node, arguments: &[&str]) -> CommandOutput {
    let command = node.command(arguments);
    let mut bounded = Command::new("timeout");
    bounded
        .arg(crate::town::STALL_TIMEOUT.as_secs().to_string())
        .arg(command.get_program())
        .args(command.get_args());
    bounded.envs(
        command
            .get_envs()
            .filter_map(|(name, value)| Some((name, value?))),
    );
    let ran: CommandOutput = bounded.output().unwrap().into();
    assert_ne!(ran.code, 124, "{arguments:?} timed out");
    ran
}

fn make_fifo(path: &Path) {
    assert!(Command::new("mkfifo").arg(path).status().unwrap().success());
}

/// Recursively lists the files in `folder` as relative paths.
pub(crate) fn list_files(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut waiting = vec![folder.to_owned()];
    while let Some(path) = waiting.pop() {
        for entry in fs::read_dir(path).unwrap().map(Result::unwrap) {
            match entry.file_type().unwrap() {
                kind if kind.is_dir() => waiting.push(entry.path()),
                kind if kind.is_file() => {
                    found.push(entry.path().strip_prefix(folder).unwrap().to_owned())
                }
                _ => {}
            }
        }
    }
    found.sort();
    found
}

#[test]
fn fifos_are_rejected_without_blocking() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let pipe = town.folder().join("rohr.toml");
    make_fifo(&pipe);
    let name = pipe.to_str().unwrap();
    for arguments in [
        &["publish", name, "--yes"][..],
        &["import", name, "--dry-run"],
        &["backup", "verify", name],
        &["charter", "show", name],
        &["recover", "--sheet", name, "--yes"],
        &[
            "recover",
            "--sheet",
            &node.sheet(),
            "--from",
            name,
            "--offline",
            "--yes",
        ],
    ] {
        let ran = run_with_timeout(node, arguments);
        assert!(
            ran.code > 0 && ran.stderr.contains("rohr.toml"),
            "{arguments:?}: {ran:?}"
        );
    }
    for file in [
        "file-bases.json",
        "undo.json",
        "synonyms.txt",
        "policy.toml",
        "charter.cbor",
        "config.toml",
        "store.redb",
    ] {
        let path = node.home.join(file);
        let _ = fs::remove_file(&path);
        make_fifo(&path);
        for arguments in [
            &["publish", "--dry-run"][..],
            &["status"],
            &["search", "Bus"],
        ] {
            let ran = run_with_timeout(node, arguments);
            assert!(!ran.stderr.contains("panicked"), "{file}: {ran:?}");
        }
        fs::remove_file(&path).unwrap();
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn damaged_files_are_reported_by_name_without_panic() {
    let mut town = Town::started(1);
    let node = &mut town.nodes[0];
    node.write_draft("landraeume", &service("LandRäume"));
    node.publish();
    assert_eq!(node.stop(), 0);
    let intact = town.folder().join("sound");
    fs::rename(&town.nodes[0].home, &intact).unwrap();
    let node = &town.nodes[0];
    let check = |file: &Path, damage: &str, content: &[u8], commands: &[&[&str]]| {
        let _ = fs::remove_dir_all(&node.home);
        copy_home(&intact, &node.home);
        fs::write(node.home.join(file), content).unwrap();
        for arguments in commands {
            let ran = node.run(arguments);
            let context = format!("{} {damage}, {arguments:?}: {ran:?}", file.display());
            // Only the real program shows whether a panic that it has caught reaches the screen.
            if file == Path::new("store.redb") && ran.code != 0 && arguments == &commands[1] {
                let real = CommandOutput::from(node.command(arguments).output().unwrap());
                assert!(!real.stderr.contains("panicked"), "{real:?}");
            }
            let name = file.file_name().unwrap().to_str().unwrap();
            assert!(
                matches!(ran.code, 0 | 3 | 11)
                    || format!("{}{}", ran.stdout, ran.stderr).contains(name),
                "{context}"
            );
        }
    };
    for file in list_files(&intact)
        .iter()
        .filter(|file| !file.ends_with("node.log"))
    {
        let original = fs::read(intact.join(file)).unwrap();
        let flipped: Vec<u8> = original.iter().map(|byte| byte ^ 0x5a).collect();
        check(
            file,
            "cut in half",
            &original[..original.len() / 2],
            &READ_ONLY_COMMANDS,
        );
        check(file, "overwritten", &flipped, &READ_ONLY_COMMANDS);
    }
    // Damage each page in turn, since different pages are read by different code.
    let original = fs::read(intact.join("store.redb")).unwrap();
    for page in 0..original.len() / 4_096 {
        let mut damaged = original.clone();
        damaged[page * 4_096 + 900..][..24]
            .iter_mut()
            .for_each(|byte| *byte ^= 0x5a);
        damaged[page * 4_096 + 2..][..8]
            .iter_mut()
            .for_each(|byte| *byte ^= 0x5a);
        if damaged != original
            && original[page * 4_096..][..4_096]
                .iter()
                .any(|byte| *byte != 0)
        {
            check(
                Path::new("store.redb"),
                &format!("damaged in page {page}"),
                &damaged,
                &READ_ONLY_COMMANDS[..3],
            );
        }
    }
}

/// Creates a tampered copy of `backup` with valid checksums.
fn forge_backup(folder: &Path, backup: &str) -> PathBuf {
    let inside = folder.join("unpacked");
    fs::create_dir(&inside).unwrap();
    let run = |script: &str| {
        let ran = Command::new("sh")
            .args(["-ec", script, "sh", backup])
            .current_dir(&inside)
            .output()
            .unwrap();
        assert!(
            ran.status.success(),
            "{}",
            String::from_utf8_lossy(&ran.stderr)
        );
    };
    run("tar -tf \"$1\" | grep -v -e SHA256SUMS -e policy.toml > ../members; tar -xf \"$1\"");
    run("echo policy.toml >> ../members");
    fs::write(
        inside.join("config.toml"),
        "[network]\nprivate_ranges = [\"0.0.0.0/0\"] # \u{1b}[2K\r\n",
    )
    .unwrap();
    fs::write(inside.join("policy.toml"), "# untergeschoben\n").unwrap();
    run("xargs sha256sum < ../members > SHA256SUMS");
    run("tar -cf ../forged.tar $(cat ../members) SHA256SUMS");
    folder.join("forged.tar")
}

#[test]
fn restore_shows_tampered_settings_and_policy() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.write_draft("landraeume", &service("LandRäume"));
    node.publish();
    let folder = tempfile::tempdir().unwrap();
    let dir = folder.path().to_str().unwrap();
    let made = node.run(&["backup", "create", dir, "--json"]).ok().json();
    let file = made["data"]["file"].as_str().unwrap();
    assert_eq!(
        fs::metadata(file).unwrap().permissions().mode() & 0o777,
        0o600
    );
    assert_eq!(
        fs::read_dir(folder.path()).unwrap().count(),
        1,
        "no temporary files remain"
    );
    let verified = node.run(&["backup", "verify", file, "--json"]).ok().json();
    assert_eq!(
        verified["data"]["contents"]["check_digits"],
        node.status()["keys"]["check_digits"]
    );

    let forged = forge_backup(folder.path(), file);
    let spare = town.visitor("spare");
    let restore = ["backup", "restore", forged.to_str().unwrap()];
    let unconfirmed = spare.run(&restore);
    assert_eq!(unconfirmed.code, 2, "{unconfirmed:?}");
    assert!(!spare.home.join("config.toml").exists());
    let confirmed = spare.run(&[&restore[..], &["--yes"]].concat()).ok();
    for shown in [unconfirmed.stderr, confirmed.stdout] {
        assert!(
            shown.contains("0.0.0.0/0") && shown.contains("untergeschoben"),
            "{shown}"
        );
        assert!(!shown.contains('\u{1b}'), "{shown:?}");
    }
}

#[test]
fn rejects_huge_tar_name_without_allocating() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let path = town.folder().join("hohl.tar");
    let mut header = tar::Header::new_gnu();
    header.set_path("././@LongLink").unwrap();
    header.set_entry_type(tar::EntryType::GNULongName);
    header.set_size(2_000_000_000);
    header.set_cksum();
    fs::write(&path, header.as_bytes()).unwrap();
    // The file is sparse, so it takes no disk space.
    fs::File::options()
        .write(true)
        .open(&path)
        .unwrap()
        .set_len(2_000_002_048)
        .unwrap();
    let command = node.command(&["backup", "verify", path.to_str().unwrap(), "--json"]);
    let script = "ulimit -v 1500000 && exec \"$@\"";
    let mut limited = Command::new("sh");
    limited
        .args(["-c", script, "sh"])
        .arg(command.get_program())
        .args(command.get_args());
    CommandOutput::from(limited.output().unwrap()).fails(7, "import_invalid");
}

#[test]
fn binding_a_socket_never_replaces_a_file_or_listener() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let regular_file = node.home.join("brief.txt");
    let foreign = node.home.join("fremd.sock");
    fs::write(&regular_file, "unersetzlich").unwrap();
    let _listener = UnixListener::bind(&foreign).unwrap();
    for (path, code) in [(&regular_file, 13), (&foreign, 5)] {
        node.set("web.socket", path.to_str().unwrap());
        let refused = run_with_timeout(node, &["run"]);
        assert!(
            refused.code == code && refused.stderr.contains(path.to_str().unwrap()),
            "{refused:?}"
        );
    }
    assert_eq!(fs::read_to_string(&regular_file).unwrap(), "unersetzlich");
    assert!(
        std::os::unix::net::UnixStream::connect(&foreign).is_ok(),
        "the other program's socket still works"
    );
}

/// Counts the occurrences of `wanted` in the memory of a process.
fn copies_in_memory(process: u32, wanted: &[u8]) -> usize {
    use std::os::unix::fs::FileExt;
    let memory = fs::File::open(format!("/proc/{process}/mem")).unwrap();
    let pattern: String = wanted.iter().map(|byte| format!("\\x{byte:02x}")).collect();
    let pattern = regex::bytes::Regex::new(&format!("(?-u){pattern}")).unwrap();
    let mut copies = 0;
    let maps = fs::read_to_string(format!("/proc/{process}/smaps")).unwrap();
    let mut region = (0, 0);
    for line in maps.lines() {
        let first = line.split(' ').next().unwrap_or_default();
        if let Some((from, to)) = first.split_once('-').and_then(|(from, to)| {
            Some((
                u64::from_str_radix(from, 16).ok()?,
                u64::from_str_radix(to, 16).ok()?,
            ))
        }) {
            region = if line.contains(" rw-") {
                (from, to)
            } else {
                (0, 0)
            };
        } else if line.starts_with("Anonymous:") && !line.contains(" 0 kB") && region.1 > region.0 {
            let mut bytes = vec![0; usize::try_from(region.1 - region.0).unwrap()];
            if memory.read_exact_at(&mut bytes, region.0).is_ok() {
                copies += pattern.find_iter(&bytes).count();
            }
        }
    }
    copies
}

#[test]
fn core_dumps_are_disabled() {
    let town = Town::spawned(1);
    let node = &town.nodes[0];
    let limits = fs::read_to_string(format!("/proc/{}/limits", node.pid())).unwrap();
    let core = limits
        .lines()
        .find(|line| line.starts_with("Max core file size"))
        .unwrap();
    assert_eq!(
        core.split_whitespace().skip(4).take(2).collect::<Vec<_>>(),
        ["0", "0"],
        "{core}"
    );
}

#[test]
#[ignore = "needs root"]
fn secret_keys_are_not_copied_in_memory() {
    require_root();
    let town = Town::spawned(1);
    let node = &town.nodes[0];
    node.write_draft("landraeume", &service("LandRäume"));
    node.publish();
    let mut found = BTreeMap::new();
    for name in ["signing", "transport"] {
        let text = fs::read_to_string(node.home.join(format!("keys/{name}.key"))).unwrap();
        let seed = text
            .lines()
            .find_map(|line| line.strip_prefix("seed = \"")?.strip_suffix('"'))
            .unwrap();
        found.insert(
            name,
            copies_in_memory(node.pid(), &hex::decode(seed).unwrap()),
        );
    }
    // libp2p keeps several copies of the transport key.
    assert!(
        (1..=2).contains(&found["signing"]) && found["transport"] <= 6,
        "{found:?}"
    );
}

#[test]
fn metrics_endpoint_rejects_dns_rebinding() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    let port = free_port();
    for (key, value) in [
        ("metrics.enabled", "true"),
        ("metrics.listen", &format!("127.0.0.1:{port}")),
    ] {
        node.set(key, value);
    }
    node.start();
    node.wait_ready();
    for path in ["/metrics", "/health/live"] {
        let get = |host: &str| crate::portals::get(port, path, &["--header", host]).0;
        assert_eq!(
            (
                get("Host: evil.example"),
                get("Host: 10.0.0.7:8481"),
                get("Host: localhost")
            ),
            (421, 200, 200),
            "{path}"
        );
    }
}
