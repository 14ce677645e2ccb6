//! The node as a system service: signals, changed settings, deleted sockets and permissions.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::process::Command;

use rustix::process::Signal;

use crate::health::{assert_check_level, enable_metrics, wait_check_level};
use crate::prerequisites::require_root;
use crate::town::{CommandOutput, NOBODY, PROGRAM, Tmpfs, Town, service, wait_for, wrap_command};

#[test]
fn changed_settings_apply_only_after_a_restart() {
    let mut town = Town::founded(1);
    let port = enable_metrics(&town.nodes[0]);
    let node = &mut town.nodes[0];
    let file = node.home.join("config.toml");
    node.spawn();
    node.wait_ready();
    wait_check_level(node, port, "disk_low", 0);
    node.set("assets.free_min", "1000TiB");
    node.signal(Signal::HUP);
    wait_for("the signal in the log", || {
        node.log().contains("signal_ignored")
    });
    wait_check_level(node, port, "settings_changed", 1);
    assert!(node.line("status").stdout.contains("assets.free_min"));
    assert_check_level(port, "disk_low", 0);

    assert_eq!(node.stop(), 0);
    node.spawn();
    wait_check_level(node, port, "disk_low", 1);
    assert_check_level(port, "settings_changed", 0);

    let before = fs::read_to_string(&file).unwrap();
    fs::write(&file, "[assets]\nfree_min = \"a lot\"\n").unwrap();
    wait_check_level(node, port, "settings_changed", 1);
    assert!(node.line("status").stdout.contains("config check"));
    assert_check_level(port, "disk_low", 1);

    fs::write(&file, before).unwrap();
    wait_check_level(node, port, "settings_changed", 0);
    assert_eq!(node.stop(), 0);
}

#[test]
fn node_stops_when_its_terminal_closes() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    // `script` provides a terminal, which closes when `script` is killed.
    node.spawn_wrapped(&[
        "sh",
        "-c",
        "exec script --quiet --return --command \"'$0' $*\" /dev/null",
    ]);
    node.wait_ready();
    node.kill();
    wait_for("the node to exit", || {
        node.line("status --json").json()["source"] == "store"
    });
    node.start();
    node.wait_ready();
    assert_eq!(node.stop(), 0);
}

#[test]
fn recreates_deleted_sockets() {
    let mut town = Town::founded(1);
    let port = enable_metrics(&town.nodes[0]);
    let node = &mut town.nodes[0];
    node.start();
    node.wait_ready();
    let run = node.home.join("run");
    for gone in [run.join("read.sock"), run.join("control.sock"), run.clone()] {
        if gone.is_dir() {
            // Renaming is atomic. The node could recreate a socket during a recursive deletion.
            fs::rename(&gone, node.home.join("deleted")).unwrap()
        } else {
            fs::remove_file(&gone).unwrap()
        }
        wait_for("the sockets", || {
            run.join("read.sock").exists() && run.join("control.sock").exists()
        });
        node.wait_ready();
        node.publish();
    }
    assert_ne!(node.line("run").code, 0, "the home is still in use");

    // The node may recreate the folder between the two steps.
    wait_for("a file in place of the folder", || {
        fs::remove_dir_all(&run).is_ok() && fs::write(&run, "in the way").is_ok()
    });
    wait_for("the node to report not ready", || {
        crate::portals::get(port, "/health/ready", &[]).0 == 503
    });
    assert_check_level(port, "part_failed", 2);
    fs::remove_file(&run).unwrap();
    wait_check_level(node, port, "part_failed", 0);
    assert_eq!(node.stop(), 0);
}

/// Recursively lists the files in `folder` with their owner.
fn file_owners(folder: &Path) -> Vec<(String, u32)> {
    let mut files: Vec<_> = fs::read_dir(folder)
        .unwrap()
        .map(|file| file.unwrap().path())
        .collect();
    files.sort();
    let of = |path: &Path| {
        let found = fs::symlink_metadata(path).unwrap();
        let own = (path.display().to_string(), found.uid());
        std::iter::once(own).chain(if found.is_dir() {
            file_owners(path)
        } else {
            Vec::new()
        })
    };
    files.iter().flat_map(|path| of(path)).collect()
}

#[test]
#[ignore = "needs root"]
fn root_runs_commands_and_the_node_as_the_owner() {
    require_root();
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    node.start();
    node.wait_ready();
    node.publish();
    assert_eq!(node.stop(), 0);
    node.chown_to(NOBODY);
    node.user = None;

    node.line("new request --title=Drohnen --task=ehrenamt --yes")
        .ok();
    node.set("backup.keep", "5");
    for file in ["undo.json", "config.toml"] {
        assert_eq!(
            fs::metadata(node.home.join(file)).unwrap().uid(),
            NOBODY,
            "{file}"
        );
    }

    node.start();
    node.wait_ready();
    let socket = fs::metadata(node.home.join("run/control.sock")).unwrap();
    assert_eq!(socket.uid(), NOBODY);
    assert_eq!(node.line("status --json").json()["source"], "node");
    assert_eq!(node.stop(), 0);
    let foreign: Vec<_> = file_owners(&node.home)
        .into_iter()
        .filter(|(path, owner)| *owner != NOBODY && !path.ends_with("node.log"))
        .collect();
    assert_eq!(foreign, []);
}

/// Checks that members of the node's Unix group get read-only access. Recreates systemd's default
/// paths in a mount namespace.
#[test]
#[ignore = "needs root and namespaces"]
fn unix_group_members_get_read_only_access() {
    const GROUP: u32 = NOBODY;
    require_root();
    let mut town = Town::founded(1);
    town.nodes[0].write_draft("raeume", &service("Räume"));
    town.nodes[0].chown_to(NOBODY);
    let script = "set -e; cp -a \"$0\" \"$0.copy\"; for f in /run /var/lib; do mount -t tmpfs -o mode=755 tmpfs $f; done; \
                  mkdir /run/kreisnetz; mv \"$0.copy\" /var/lib/kreisnetz; chmod 700 /var/lib/kreisnetz; \
                  chown 65534:65534 /run/kreisnetz; chmod 750 /run/kreisnetz; echo; exec sleep infinity";
    let machine = Tmpfs::unshare(&["--mount", "sh", "-c", script], &town.nodes[0].home);
    let holder = machine.pid().to_string();
    let command_as = |user: u32, group: u32, words: &[&str]| -> Command {
        let (user, group) = (format!("--reuid={user}"), format!("--regid={group}"));
        let prefix = [
            "nsenter",
            "--mount",
            "--target",
            &holder,
            "setpriv",
            &user,
            &group,
            "--clear-groups",
        ];
        let mut call = Command::new(PROGRAM);
        for name in [
            "KREISNETZ_HOME",
            "STATE_DIRECTORY",
            "RUNTIME_DIRECTORY",
            "HTTPS_PROXY",
            "https_proxy",
            "LC_ALL",
            "LC_MESSAGES",
        ] {
            call.env_remove(name);
        }
        call.args(words)
            .env("LANG", "en_GB.UTF-8")
            .env("HOME", "/nowhere")
            .env("KREISNETZ_TESTNET_RESERVE", "off");
        wrap_command(&prefix, &call)
    };
    let run = |user, group, words: &[&str]| {
        CommandOutput::from(command_as(user, group, words).output().unwrap())
    };

    let mut service = command_as(NOBODY, GROUP, &["run"]);
    service
        .env("STATE_DIRECTORY", "/var/lib/kreisnetz")
        .env("RUNTIME_DIRECTORY", "/run/kreisnetz");
    let log = fs::File::create(town.folder().join("service.log")).unwrap();
    let mut node = service
        .stdout(log.try_clone().unwrap())
        .stderr(log)
        .spawn()
        .unwrap();
    let (member, stranger) = (1234, 4321);
    wait_for("the node", || {
        run(member, GROUP, &["status", "--json"]).json()["source"] == "node"
    });
    run(0, 0, &["publish", "/var/lib/kreisnetz/drafts", "--yes"]).ok();
    let found = run(member, GROUP, &["search", "Grillplatz", "--json"]).ok();
    assert!(found.stdout.contains("uelzen/raeume"), "{found:?}");
    let refused = run(
        member,
        GROUP,
        &[
            "withdraw",
            "raeume",
            "--reason",
            "mistake",
            "--yes",
            "--no-input",
            "--json",
        ],
    );
    refused.fails(14, "permission_denied");
    run(stranger, stranger, &["search", "Grillplatz", "--json"]).fails(14, "permission_denied");

    assert!(
        Command::new("kill")
            .arg(node.id().to_string())
            .status()
            .unwrap()
            .success()
    );
    assert_eq!(node.wait().unwrap().code(), Some(0));
    run(member, GROUP, &["search", "Grillplatz", "--json"]).fails(14, "permission_denied");
}
