//! The commands for a bad day can be repeated after a kill or a full disk at any write.
//!
//! strace injects the faults, so the program needs no failpoints for them.

use std::fs;
use std::path::Path;

use crate::bad_days::id;
use crate::charter::{data, run_line};
use crate::compromised_keys::publish_asset;
use crate::releases::back_up;
use crate::town::{CommandOutput, Node, Town, fill_disk, random_below, wrap_command};

const ROUNDS: usize = 24;
/// System calls that change the disk, each with about the number of times that a command makes it.
const WRITES: [(&str, usize); 5] = [
    ("write", 16),
    ("pwrite64", 40),
    ("/^rename", 12),
    ("fsync", 24),
    ("/^mkdir", 6),
];

const BACKUP_WRITES: [(&str, usize); 3] = [("write", 4), ("/^rename", 1), ("fsync", 2)];

/// Runs `line` with a fault at one of its `writes` that `seed` chooses. A full disk stays full.
fn interrupt(node: &Node, line: &str, writes: &[(&str, usize)], seed: &mut u64) -> CommandOutput {
    let (call, count) = writes[random_below(seed, writes.len())];
    let when = 1 + random_below(seed, count);
    // `write` also wakes other threads, and a full disk does not prevent that.
    let fault = if random_below(seed, 3) == 0 && call != "write" {
        format!("inject={call}:error=ENOSPC:when={when}+")
    } else {
        format!("inject={call}:signal=KILL:when={when}")
    };
    println!("{fault}");

    let words: Vec<&str> = line.split(' ').chain(["--yes"]).collect();
    let strace = ["strace", "-f", "-o", "/dev/null", "-e", &fault];
    let mut command = wrap_command(&strace, &node.command(&words));
    command.current_dir(node.home.parent().unwrap());
    let output: CommandOutput = command.output().expect("install strace").into();
    assert!(!output.stderr.contains("damaged"), "{output:?}");
    output
}

fn published() -> Town {
    let town = Town::founded(1);
    publish_asset(&town.nodes[0], "kuubu", "1.0");
    town
}

fn assert_has_release(node: &Node, folder: &Path) {
    data(
        node,
        &format!("download uelzen/kuubu --to {}", folder.display()),
    );
    assert_eq!(fs::read(folder.join("data.txt")).unwrap(), b"1.0");
    fs::remove_dir_all(folder).unwrap();
}

fn names_in(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).unwrap();
    let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    names.collect()
}

#[test]
#[ignore = "needs strace"]
fn interrupted_backup_leaves_nothing_behind() {
    let mut town = published();
    let folder = town.folder().join("sicherungen");
    fs::create_dir(&folder).unwrap();
    let mut seed = 140;
    let mut leftovers = 0;
    for _ in 0..ROUNDS {
        // Each backup gets another name.
        town.advance_days(1);
        interrupt(
            &town.nodes[0],
            "backup create sicherungen",
            &BACKUP_WRITES,
            &mut seed,
        );
        let names = names_in(&folder);
        leftovers += usize::from(names.iter().any(|name| name.contains("unfinished")));
        town.advance_days(1);
        data(&town.nodes[0], "backup create sicherungen");
    }
    assert!(leftovers > 0);
    for name in names_in(&folder) {
        data(&town.nodes[0], &format!("backup verify sicherungen/{name}"));
        assert!(!name.contains("unfinished"), "{name}");
    }
}

#[test]
#[ignore = "needs strace"]
fn interrupted_restore_starts_again() {
    let town = published();
    let node = &town.nodes[0];
    let backup = back_up(node);
    let snapshot = node.snapshot();
    let key = fs::read(node.home.join("keys/signing.key")).unwrap();

    let mut seed = 141;
    let mut unfinished = 0;
    for round in 0..ROUNDS {
        let replaces = round % 2 == 0;
        let mut line = format!("backup restore {backup}");
        node.restore(&snapshot);
        if replaces {
            line += " --replace";
        } else {
            fs::remove_dir_all(&node.home).unwrap();
        }

        interrupt(node, &line, &WRITES, &mut seed);
        let shown = node.line("show uelzen/kuubu");
        if shown.stderr.contains("was interrupted") {
            unfinished += 1;
            assert_ne!(node.recover(&["--offline"]).code, 0);
        }
        // Only a restore that has finished may refuse to run again.
        if shown.code != 0 || node.home.join("keys").exists() {
            run_line(node, &line).ok();
        }

        node.recover(&["--offline"]).ok();
        assert_has_release(node, &town.folder().join("saved"));
        let mut aside = names_in(&node.home);
        aside.retain(|name| name.starts_with("replaced-"));
        assert_eq!(aside.len(), usize::from(replaces));
        for name in aside {
            let old = node.home.join(name).join("keys/signing.key");
            assert_eq!(fs::read(old).unwrap(), key);
        }
    }
    assert!(unfinished > ROUNDS / 3, "{unfinished}");
}

#[test]
#[ignore = "needs strace"]
fn interrupted_init_leaves_the_old_identity_or_the_new_one() {
    let town = published();
    let node = &town.nodes[0];
    let snapshot = node.snapshot();
    let old = id(node);
    let sheet = town.folder().join("neu.txt");
    let line = format!("init --new-identity --replace {old} --sheet neu.txt");

    let mut seed = 142;
    let mut kept = 0;
    for _ in 0..ROUNDS {
        interrupt(node, &line, &WRITES, &mut seed);
        if id(node) == old {
            kept += 1;
            node.publish_service("bus", "Rufbus");
        }

        run_line(node, &line).ok();
        assert_ne!(id(node), old);
        let recover = "recover --offline --dry-run --sheet neu.txt";
        run_line(node, recover).ok();
        let copied = data(node, "publish --from uelzen");
        assert!(copied.to_string().contains("kuubu"), "{copied}");

        node.restore(&snapshot);
        fs::remove_file(&sheet).unwrap();
    }
    assert!((3..ROUNDS - 2).contains(&kept), "{kept}");
}

#[test]
#[ignore = "needs user namespaces"]
fn full_disk_is_not_called_damage() {
    let mut town = published();
    let node = &mut town.nodes[0];
    node.publish_service("bus", "Erika Erfunden");
    node.mount_tmpfs(None, 64);
    node.start();
    node.wait_ready();
    let filler = node.tmpfs_path("filler");
    fill_disk(&filler);

    let site = node.home.with_file_name("site");
    node.line(&format!("export site {} --json", site.display()))
        .fails(40, "disk_full");

    let file = fs::File::options().write(true).open(&filler).unwrap();
    let length = file.metadata().unwrap().len();
    file.set_len(length - (5 << 20)).unwrap();
    let erased = node.line("withdraw bus --reason personal-data --yes");
    assert!(
        erased.code == 3 && erased.stderr.contains("until there is room"),
        "{erased:?}"
    );
}
