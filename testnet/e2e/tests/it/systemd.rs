//! systemd integration: notifications, credentials, scheduled backups, and commands that are issued
//! while the node is starting.

use std::fs::{self, File};
use std::io::{Read, Write};
use std::os::linux::net::SocketAddrExt;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::os::unix::net::{SocketAddr, UnixDatagram, UnixStream};
use std::process::Stdio;
use std::time::Duration;

use kreisnetz_home::{Home, open_reader};
use rustix::process::Signal;
use serde_json::Value;

use crate::town::{CommandOutput, Node, STALL_TIMEOUT, Town, service, wait_for};

/// The receiving end of `NOTIFY_SOCKET`.
struct Systemd(UnixDatagram);

impl Systemd {
    /// Starts a node that sends its systemd notifications to the socket `name`. The watchdog
    /// timeout is 0.6 s.
    fn start(node: &mut Node, name: &str) -> Self {
        let address = match name.strip_prefix('@') {
            Some(name) => SocketAddr::from_abstract_name(name),
            None => SocketAddr::from_pathname(name),
        };
        let socket = UnixDatagram::bind_addr(&address.unwrap()).unwrap();
        socket.set_nonblocking(true).unwrap();
        let failpoint = node.home.join("failpoint");
        node.spawn_with(&[
            ("NOTIFY_SOCKET", name),
            ("WATCHDOG_USEC", "600000"),
            ("KREISNETZ_TEST_KILL", failpoint.to_str().unwrap()),
        ]);
        Self(socket)
    }

    fn messages(&self) -> impl Iterator<Item = String> {
        std::iter::from_fn(|| {
            let mut bytes = [0; 4096];
            let length = self.0.recv(&mut bytes).ok()?;
            Some(String::from_utf8_lossy(&bytes[..length]).into_owned())
        })
    }

    fn wait_message(&self, text: &str) {
        wait_for(text, || {
            self.messages().any(|message| message.contains(text))
        });
    }
}

pub(crate) fn failed_check(node: &Node, id: &str) -> Option<Value> {
    let status = node.line("status --json").json();
    let mut checks = status["data"]["checks"].as_array().unwrap().iter();
    checks
        .find(|check| check["id"] == id && check["level"] != "ok")
        .cloned()
}

#[test]
fn systemd_is_notified_of_start_and_stop() {
    let mut town = Town::founded(1);
    let socket = town.folder().join("notify");
    let uelzen = &mut town.nodes[0];
    let reader = open_reader(&Home::new(&uelzen.home)).unwrap();
    let systemd = Systemd::start(uelzen, socket.to_str().unwrap());
    systemd.wait_message("EXTEND_TIMEOUT_USEC=");
    wait_for("Uelzen to wait", || {
        uelzen.log().contains("waiting_for_reader")
    });
    let status = uelzen.line("status");
    assert!(status.stderr.contains("node_starting"), "{status:?}");
    assert!(systemd.messages().all(|message| message != "READY=1"));

    drop(reader);
    systemd.wait_message("READY=1");
    assert_eq!(uelzen.line("status --json").json()["source"], "node");
    systemd.wait_message("uelzen, connected nodes: 0");
    fs::write(uelzen.home.join("config.toml"), "[log").unwrap();
    systemd.wait_message("STATUS=degraded");
    uelzen.signal(Signal::TERM);
    systemd.wait_message("STOPPING=1");
    assert_eq!(uelzen.wait_exit(), Some(0));
}

/// Returns whether the node confirms within `limit` that it makes progress.
fn confirms_progress(node: &Node, limit: Duration) -> bool {
    let mut stream = UnixStream::connect(node.home.join("run/read.sock")).unwrap();
    stream.set_read_timeout(Some(limit)).unwrap();
    stream.write_all(b"GET /v1/alive HTTP/1.0\r\n\r\n").unwrap();
    let mut status = [0; 12];
    stream.read_exact(&mut status).is_ok() && status.ends_with(b" 200")
}

#[test]
fn node_confirms_progress_without_systemd() {
    let town = Town::started(1);
    assert!(confirms_progress(&town.nodes[0], STALL_TIMEOUT));
}

#[test]
fn watchdog_distinguishes_busy_from_stuck_node() {
    for (write, part) in [("publication", "storage"), ("index-commit", "index")] {
        let mut town = Town::founded(1);
        let uelzen = &mut town.nodes[0];
        let systemd = Systemd::start(uelzen, &format!("@{}", uelzen.home.display()));
        systemd.wait_message("WATCHDOG=1");
        let set_failpoint = |set_failpoint: &str| {
            let next = uelzen.home.join("failpoint.next");
            fs::write(&next, format!("{write} {set_failpoint}")).unwrap();
            fs::rename(next, uelzen.home.join("failpoint")).unwrap();
        };
        set_failpoint("wait");
        uelzen.write_draft("landraeume", &service("LandRäume"));
        let mut publish = uelzen.command(&["publish", &uelzen.drafts(), "--yes", "--json"]);
        let mut publish = publish.stdout(Stdio::null()).spawn().unwrap();
        for _ in 0..15 {
            systemd.wait_message("WATCHDOG=1");
        }
        assert!(confirms_progress(uelzen, STALL_TIMEOUT));

        let mut logged = uelzen.log().len();
        set_failpoint("hang");
        // A part that is starved of CPU time is also reported as stuck. In that case the watchdog
        // is fed again, and another report follows once the part really hangs.
        wait_for("silence after the stuck part is named", || {
            let log = uelzen.log();
            systemd.messages().for_each(drop);
            if !log[logged..].contains(&format!("part=\"{part}\"")) {
                return false;
            }
            logged = log.len();
            std::thread::sleep(Duration::from_millis(600));
            systemd.messages().all(|message| message != "WATCHDOG=1")
        });
        assert!(!confirms_progress(uelzen, Duration::from_millis(300)));
        uelzen.kill();
        publish.wait().unwrap();
    }
}

#[test]
fn startup_failure_is_logged_with_error_priority() {
    let town = Town::founded(1);
    let uelzen = &town.nodes[0];
    let path = town.folder().join("journal");
    fs::write(uelzen.home.join("config.toml"), "[log").unwrap();
    let journal = File::create(&path).unwrap();
    let file = journal.metadata().unwrap();
    let mut run = uelzen.command(&["run"]);
    run.env("JOURNAL_STREAM", format!("{}:{}", file.dev(), file.ino()));
    assert!(!run.stderr(journal).status().unwrap().success());
    let text = fs::read_to_string(path).unwrap();
    assert!(
        text.contains("config.toml") && text.lines().all(|line| line.starts_with("<3>")),
        "{text}"
    );
}

#[test]
fn loads_signing_key_from_systemd_credential() {
    let mut town = Town::founded(1);
    let credential = town.folder().join("signing.key");
    let folder = town.folder().display().to_string();
    let variables = [("CREDENTIALS_DIRECTORY", folder.as_str())];
    let uelzen = &mut town.nodes[0];
    let key = uelzen.home.join("keys/signing.key");
    let renew = || {
        fs::rename(&key, &credential).unwrap();
        fs::set_permissions(&credential, fs::Permissions::from_mode(0o440)).unwrap();
    };
    renew();
    uelzen.start_with(&variables);
    uelzen.wait_ready();
    uelzen.publish();
    uelzen.run(&["backup", "create", &folder]).ok();

    uelzen.stop();
    let recovered = uelzen.recover(&["--offline"]).ok();
    assert!(
        format!("{recovered:?}").contains("systemd-creds encrypt"),
        "{recovered:?}"
    );
    let stale = CommandOutput::from(uelzen.command(&["run"]).envs(variables).output().unwrap());
    assert!(
        stale.code == 24 && stale.stderr.contains("systemd-creds encrypt"),
        "{stale:?}"
    );

    renew();
    uelzen.start_with(&variables);
    uelzen.wait_ready();
    uelzen.write_draft("landraeume", &service("LandRäume"));
    uelzen.publish();
}

#[test]
fn warns_about_old_backup() {
    let mut town = Town::started(1);
    let warns = |town: &Town| failed_check(&town.nodes[0], "backup_old").is_some();
    town.nodes[0].publish();
    town.nodes[0].stop();
    town.nodes[0].set("backup.dir", "sicherungen");
    assert!(!warns(&town), "the node is new");
    town.advance_days(8);
    assert!(warns(&town), "no backup exists");
    town.nodes[0].line("backup create").ok();
    town.nodes[0].line("backup verify").ok();
    assert!(!warns(&town));
    town.advance_days(8);
    assert!(warns(&town), "it is too old");
}
