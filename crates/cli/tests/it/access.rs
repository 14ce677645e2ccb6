//! Files that root must not read, and files that the node cannot read or write.

use std::fs::{self, Permissions};
use std::os::unix::fs::{PermissionsExt, chown, symlink};

use rustix::fs::inotify;

use crate::town::{CommandOutput, NOBODY, Node, Town, service, wrap_command};

const UNIT: &str = include_str!("../../../../packaging/systemd/kreisnetz.service");

/// Runs a command without root's capabilities for bypassing file modes.
fn run_unprivileged(node: &Node, args: &[&str]) -> CommandOutput {
    let mut command = wrap_command(&["unshare", "--user"], &node.command(args));
    command.output().unwrap().into()
}

#[test]
#[ignore = "needs root"]
fn drops_root_privileges_before_opening_files() {
    let mut town = Town::founded(1);
    let secret = town.folder().join("secret");
    fs::write(&secret, "").unwrap();
    fs::set_permissions(&secret, Permissions::from_mode(0o640)).unwrap();
    let node = &mut town.nodes[0];
    node.chown_to(NOBODY);
    node.user = None;
    // Keep root as the group, as `chown USER` would.
    chown(&node.home, None, Some(0)).unwrap();
    let opens = inotify::init(inotify::CreateFlags::NONBLOCK).unwrap();
    inotify::add_watch(&opens, &secret, inotify::WatchFlags::OPEN).unwrap();
    let was_opened = || rustix::io::read(&opens, &mut [0; 4096]).is_ok();

    for file in ["charter.cbor", "counties.csv", "config.toml"] {
        let _ = fs::remove_file(node.home.join(file));
        symlink(&secret, node.home.join(file)).unwrap();
        for line in [
            "status",
            "run",
            "version",
            "help",
            "man",
            "pubish",
            "config set --system backup.keep 5 --dry-run",
            "init --found --county 03360 --no-input",
        ] {
            node.run(&line.split(' ').collect::<Vec<_>>());
            assert!(!was_opened(), "`{line}` opened {file} as root");
        }
    }
    fs::read(&secret).unwrap();
    assert!(was_opened());
}

#[test]
fn unreadable_files_are_errors() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.publish();
    node.write_draft("raeume", &service("Räume"));
    let backups = town.folder();
    for (path, mode, args) in [
        ("drafts", 0o400, &["draft", "lint"][..]),
        (
            "drafts",
            0o400,
            &["backup", "create", backups.to_str().unwrap()],
        ),
    ] {
        let set_mode = |mode| {
            fs::set_permissions(node.home.join(path), Permissions::from_mode(mode)).unwrap();
        };
        set_mode(mode);
        let output = run_unprivileged(node, args);
        set_mode(0o700);
        assert!(
            output.code == 14 && output.stderr.contains(path),
            "{args:?}: {output:?}"
        );
    }

    // A damaged proposal is reported, but does not hide the drafts.
    let proposal = "proposals/0123456789abcdef.json";
    fs::create_dir(node.home.join("proposals")).unwrap();
    fs::write(node.home.join(proposal), "{}").unwrap();
    let output = node.run(&["draft", "list"]);
    assert!(
        output.stdout.contains("raeume") && output.stderr.contains(proposal),
        "{output:?}"
    );
}

#[test]
fn dangling_links_are_errors() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    for (name, args) in [
        ("policy.toml", ["config", "check"]),
        ("counties.csv", ["config", "check"]),
        ("config.toml", ["config", "check"]),
        ("drafts", ["draft", "lint"]),
    ] {
        let path = node.home.join(name);
        let _ = fs::rename(&path, town.folder().join(name));
        symlink("unmounted/target", &path).unwrap();
        let output = node.run(&args);
        assert!(
            output.code != 0 && output.stderr.contains(name),
            "{name}: {output:?}"
        );
        fs::remove_file(path).unwrap();
    }
}

#[test]
fn backup_output_mentions_skipped_symlinks() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.publish();
    symlink("county.toml", node.home.join("drafts/link.toml")).unwrap();
    let folder = town.folder();
    let made = node.run(&["backup", "create", folder.to_str().unwrap()]);
    assert!(made.ok().stdout.contains("drafts/link.toml"));
}

#[test]
fn systemd_retries_transient_failures() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    let read_only = r#"mount -o bind,ro "$KREISNETZ_HOME" "$KREISNETZ_HOME" && exec "$0" "$@""#;
    node.spawn_wrapped(&[
        "unshare",
        "--map-root-user",
        "--mount",
        "sh",
        "-c",
        read_only,
    ]);
    assert_eq!(node.wait_exit(), Some(14));
    // An address that the machine does not have yet.
    node.spawn_with(&[("KREISNETZ_NETWORK__LISTEN", "/ip4/192.0.2.1/tcp/4480")]);
    assert_eq!(node.wait_exit(), Some(13));
    let mut final_codes = UNIT
        .lines()
        .filter_map(|line| line.strip_prefix("RestartPreventExitStatus="))
        .flat_map(str::split_whitespace);
    assert!(final_codes.all(|code| code != "13" && code != "14"));
    node.start();
    node.wait_ready();
}
