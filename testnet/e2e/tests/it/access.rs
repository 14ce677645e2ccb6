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
    node.write_draft("raeume", &service("Räume"));
    fs::set_permissions(node.draft("raeume"), Permissions::from_mode(0o200)).unwrap();
    let output = run_unprivileged(node, &["publish", &node.drafts(), "--yes"]);
    assert!(
        output.code == 14 && output.stderr.contains("raeume.toml"),
        "{output:?}"
    );
}

#[test]
#[ignore = "needs root"]
fn named_files_are_accessed_with_the_rights_of_the_sudo_user() {
    /// The uid of `daemon`.
    const USER: u32 = 1;
    let mut town = Town::founded(1);
    let (own, foreign) = (town.folder().join("own"), town.folder().join("foreign"));
    for (folder, owner) in [(&own, USER), (&foreign, 0)] {
        fs::create_dir(folder).unwrap();
        fs::write(folder.join("rufbus.toml"), crate::town::service("Rufbus")).unwrap();
        fs::set_permissions(folder, Permissions::from_mode(0o700)).unwrap();
        chown(folder, Some(owner), None).unwrap();
    }
    let node = &mut town.nodes[0];
    node.chown_to(NOBODY);
    node.user = None;
    let sudo = |words: &[&str], path: std::path::PathBuf| {
        node.run_with(
            &[words, &[path.to_str().unwrap(), "--yes"]].concat(),
            &[("SUDO_UID", "1"), ("SUDO_GID", "1")],
        )
        .code
    };
    assert_eq!(
        [foreign, own.clone()].map(|folder| sudo(&["publish"], folder.join("rufbus.toml"))),
        [14, 0]
    );
    assert_eq!(sudo(&["export", "bundle", "-o"], own.join("neu.bundle")), 0);
    let owner = |path| std::os::unix::fs::MetadataExt::uid(&fs::metadata(path).unwrap());
    assert_eq!(
        [own.join("neu.bundle"), node.home.join("undo.json")].map(owner),
        [USER, NOBODY]
    );
}

#[test]
#[ignore = "needs root"]
fn backups_and_charters_can_be_files_of_the_sudo_user() {
    let mut town = Town::founded(1);
    let own = tempfile::tempdir().unwrap();
    let service = tempfile::tempdir().unwrap();
    for (folder, owner) in [(&own, 1), (&service, NOBODY)] {
        fs::set_permissions(folder, Permissions::from_mode(0o700)).unwrap();
        chown(folder, Some(owner), None).unwrap();
    }
    let node = &mut town.nodes[0];
    node.publish_service("bus", "Rufbus");
    node.chown_to(NOBODY);
    node.user = None;
    let sudo = |line: &str| -> CommandOutput {
        let words: Vec<_> = line.split(' ').chain(["--yes", "--json"]).collect();
        let mut command = node.command(&words);
        command.env("SUDO_UID", "1").current_dir(&own);
        command.output().unwrap().into()
    };
    let sheet = node.sheet();

    for folder in [&own, &service] {
        let created = sudo(&format!("backup create {}", folder.path().display()))
            .ok()
            .json();
        let file = created["data"]["file"].as_str().unwrap();
        assert_eq!(fs::read_dir(folder).unwrap().count(), 1);
        sudo(&format!("backup verify {file}")).ok();
        sudo(&format!("backup restore --replace {file}")).ok();
        sudo(&format!("recover --sheet {sheet} --from {file} --offline")).ok();
    }
    sudo("export bundle -o all.bundle").ok();
    sudo(&format!("recover --sheet {sheet} --from all.bundle")).ok();
    sudo("charter propose --name neu -o next.cbor").ok();
    sudo(&format!("charter sign next.cbor --sheet {sheet}")).ok();
    sudo("charter take next.cbor").ok();

    // Neither a link nor a setting lends her rights to the home's owner.
    let link = service.path().join("link");
    symlink(own.path().join("next.cbor"), &link).unwrap();
    sudo(&format!("charter show {}", link.display())).fails(14, "permission_denied");
    let folder_link = service.path().join("folder");
    symlink(own.path(), &folder_link).unwrap();
    sudo(&format!("backup create {}", folder_link.display())).fails(14, "permission_denied");

    chown(&own, None, Some(1)).unwrap();
    fs::set_permissions(&own, Permissions::from_mode(0o770)).unwrap();
    sudo(&format!("config set backup.dir {}", own.path().display())).ok();
    sudo("backup create").fails(14, "permission_denied");
}

#[test]
fn dangling_links_are_errors() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    for (name, args) in [
        ("policy.toml", ["config", "check"]),
        ("counties.csv", ["config", "check"]),
        ("config.toml", ["config", "check"]),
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
    fs::create_dir_all(node.home.join("proposals")).unwrap();
    symlink("../config.toml", node.home.join("proposals/link.json")).unwrap();
    let folder = town.folder();
    let made = node.run(&["backup", "create", folder.to_str().unwrap()]);
    assert!(made.ok().stdout.contains("proposals/link.json"));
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

#[test]
fn lost_signing_key_is_final_and_explained() {
    let mut town = Town::started(1);
    let node = &mut town.nodes[0];
    node.stop();
    fs::remove_file(node.home.join("keys/signing.key")).unwrap();

    node.spawn_with(&[]);
    let code = node.wait_exit().unwrap().to_string();
    let mut final_codes = UNIT
        .lines()
        .filter_map(|line| line.strip_prefix("RestartPreventExitStatus="))
        .flat_map(str::split_whitespace);
    assert!(final_codes.any(|listed| listed == code), "{code}");

    let status = node.line("status").stdout;
    assert!(
        status.contains("recover") && !status.contains("systemctl"),
        "{status}"
    );
    node.line("init --json").fails(24, "key_missing");
}
