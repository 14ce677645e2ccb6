//! Effects of settings on a running node. Settings that change a command's output are in `flags`.

use std::fs;

use crate::assets::write_asset;
use crate::portals::get;
use crate::software::{assert_refused, assert_says};
use crate::town::{Node, Town, free_port, wait_for, wrap_command};

fn set(node: &Node, settings: &[(&str, &str)]) {
    for (key, value) in settings {
        node.set(key, value);
    }
}

#[test]
fn settings_take_effect() {
    let mut town = Town::founded(2);
    let web = free_port();
    set(
        &town.nodes[1],
        &[
            ("assets.total", "1MiB"),
            ("log.format", "json"),
            ("node.contact", "poststelle@kreis.example"),
            ("web.enabled", "true"),
            ("web.listen", &format!("127.0.0.1:{web}")),
        ],
    );
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    let (uelzen, node) = (&town.nodes[0], &town.nodes[1]);

    let first = node.log().lines().next().unwrap().to_owned();
    assert!(
        serde_json::from_str::<serde_json::Value>(&first).is_ok(),
        "{first}"
    );
    assert!(
        get(web, "/accessibility", &[])
            .2
            .contains("poststelle@kreis.example")
    );

    write_asset(uelzen, 4, 2_000_000);
    uelzen.publish();
    wait_for("the notice", || {
        node.failing_checks() == ["copies_refused", "copies_full"]
    });
}

#[test]
fn only_member_renews_its_signature_without_a_peer() {
    let mut town = Town::started(1);
    town.nodes[0].publish();
    town.nodes[0].stop();
    town.advance_days(8);
    let node = &mut town.nodes[0];
    node.start();
    wait_for("the renewal", || node.log().contains("head_renewed"));
}

#[test]
fn catalog_signature_is_renewed_after_a_week() {
    let mut town = Town::started(2);
    town.nodes[0].publish();
    for node in &mut town.nodes {
        node.stop();
    }
    town.advance_days(8);
    town.nodes[1].start();
    town.nodes[1].wait_ready();
    let node = &mut town.nodes[0];
    node.start();
    wait_for("the renewal", || node.log().contains("head_renewed"));
}

/// The test connects from a non-loopback address, because loopback is always trusted.
#[test]
#[ignore = "needs user namespaces"]
fn forwarded_for_header_is_trusted_only_from_configured_proxies() {
    // The script sends more concurrent requests than one address is allowed, until the node logs
    // the sender.
    let script = r#"ip link set lo up && ip address add 10.9.0.1/32 dev lo || exit
        "$@" 2>"$LOG" & node=$!
        end=$(($(date +%s) + 400))
        while [ "$(date +%s)" -lt $end ] && kill -0 $node && ! grep -q https_requests_limited "$LOG"; do
            curl --silent --noproxy '*' --parallel --parallel-immediate --parallel-max 100 --request POST \
                --header 'X-Forwarded-For: 84.10.0.1' 'http://10.9.0.1:4481/kreisnetz/1?held=1#[1-100]'
        done
        kill $node; wait"#;
    let town = Town::founded(1);
    let node = &town.nodes[0];
    set(node, &[("network.https_listen", "10.9.0.1:4481")]);
    for (proxies, sender) in [("[]", "10.9.0."), ("[\"10.9.0.1/32\"]", "84.10.0.")] {
        set(node, &[("network.https_proxies", proxies)]);
        let path = node.home.join(format!("{sender}log"));
        let wrapper = ["unshare", "-rn", "sh", "-c", script, "sh"];
        let mut command = wrap_command(&wrapper, &node.command(&["run"]));
        command.env("LOG", &path).output().unwrap();
        let log = std::fs::read_to_string(&path).unwrap();
        let line = log
            .lines()
            .find(|line| line.contains("https_requests_limited"));
        assert!(line.is_some_and(|line| line.contains(sender)), "{log}");
    }
}

#[test]
fn unknown_setting_stops_the_node_but_no_backup() {
    let mut town = Town::founded(1);
    let node = &town.nodes[0];
    node.publish_service("bus", "Rufbus");
    set(node, &[("backup.dir", "backups"), ("backup.keep", "1")]);
    node.line("backup create").ok();
    let file = node.home.join("config.toml");
    fs::write(&file, fs::read_to_string(&file).unwrap() + "kep = 30\n").unwrap();

    town.advance_days(1);
    let node = &town.nodes[0];
    assert_eq!(node.line("run").code, 13);
    assert_eq!(node.line("config check").code, 13);
    // The unit of the daily backup asks for the folder first.
    for command in [
        &["status"][..],
        &["config", "get", "backup.dir"],
        &["backup", "create"],
    ] {
        let output = node.run(command).ok();
        assert!(output.stderr.contains("backup.kep"), "{output:?}");
    }
    assert_eq!(fs::read_dir(node.home.join("backups")).unwrap().count(), 2);

    node.line("config unset backup.kep").ok();
    node.line("config check").ok();
}

#[test]
fn file_is_checked_before_it_is_installed() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let file = town.folder().join("new.toml");
    let check = || node.run(&["config", "check", file.to_str().unwrap()]);
    assert_ne!(check().code, 0, "the file is missing");

    for (text, fault) in [
        ("\nbackup.kep = 3", "new.toml:2"),
        ("web.public = 'https://kreis.example/'", "web.legal_notice"),
    ] {
        fs::write(&file, text).unwrap();
        let refused = check();
        assert!(
            refused.code == 13 && refused.stderr.contains(fault),
            "{refused:?}"
        );
    }

    // A fault in the installed settings must not keep its correction out.
    fs::write(node.home.join("config.toml"), "backup.kep = 3").unwrap();
    fs::write(&file, "backup.keep = 3").unwrap();
    check().ok();
}

#[test]
fn status_names_a_hidden_setting_until_it_is_unset() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    // An explicit home ignores the system-wide settings.
    let service = [
        ("KREISNETZ_HOME", ""),
        ("STATE_DIRECTORY", node.home.to_str().unwrap()),
    ];
    let run = |command: &[&str]| node.run_with(command, &service);
    let is_named = || run(&["status"]).stderr.contains("backup.keep");

    run(&["config", "set", "backup.keep", "30", "--system"]).ok();
    run(&["config", "set", "backup.keep", "30"]).ok();
    assert!(!is_named());
    run(&["config", "set", "backup.keep", "3"]).ok();
    assert!(is_named());

    for _ in 0..2 {
        let unset = run(&["config", "unset", "backup.keep"]).ok();
        assert!(unset.stdout.contains("The value is 30"), "{unset:?}");
    }
    assert!(!is_named());
}

#[test]
fn password_in_the_proxy_address_is_refused_and_never_shown() {
    const URL: &str = "http://netz:Erfunden7@127.0.0.1:9";
    let mut town = Town::founded(1);
    let backups = tempfile::tempdir().unwrap();
    let node = &mut town.nodes[0];
    let run = |node: &Node, line: &str| {
        let output = node.line(line);
        assert!(!format!("{output:?}").contains("Erfunden7"), "{output:?}");
        output
    };
    for url in [URL, "socks5://netz:Erfunden7@proxy.intern"] {
        assert_refused(
            &run(node, &format!("config set proxy.url {url}")),
            &["proxy.password_file"],
        );
    }

    // An earlier version has stored it.
    node.set("proxy.url", "stored");
    let file = node.home.join("config.toml");
    let settings = fs::read_to_string(&file).unwrap();
    fs::write(&file, settings.replace("\"stored\"", &format!("\"{URL}\""))).unwrap();
    node.start();
    node.wait_responsive();
    node.publish_service("bus", "Rufbus");

    assert_refused(&run(node, "config check"), &["proxy.password_file"]);
    assert_says(&run(node, "status"), &["proxy.password_file"]);
    for line in ["config show", "config show --json", "config get proxy.url"] {
        assert_says(&run(node, line).ok(), &["netz:***@127.0.0.1:9"]);
    }
    run(node, &format!("backup create {}", backups.path().display())).ok();
    let backup = fs::read_dir(backups.path())
        .unwrap()
        .next()
        .unwrap()
        .unwrap()
        .path();
    let saved = String::from_utf8_lossy(&fs::read(&backup).unwrap()).into_owned();
    assert!(saved.contains("http://127.0.0.1:9") && !saved.contains("Erfunden7"));

    // Other settings can still be changed and checked.
    run(node, "config set log.level debug").ok();
    let other = node.home.join("other.toml");
    for (text, is_valid) in [
        ("log.level = 'info'".to_owned(), true),
        (format!("proxy.url = '{URL}'"), false),
    ] {
        fs::write(&other, text).unwrap();
        assert_eq!(
            run(node, &format!("config check {}", other.display())).code == 0,
            is_valid
        );
    }
    run(node, "config set proxy.url none").ok();
}
