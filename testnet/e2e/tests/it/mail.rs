//! Mail from a real node to a real SMTP server.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use crate::prerequisites::python;
use crate::town::{CommandOutput, Running, Town, free_port, service, wait_for};

const STAFF: &str = "team-digital@kreis.example";
const ADMINS: &str = "it@kreis.example";
const PAGE: &str = "https://intranet.kreis.example:8443/katalog";

/// An SMTP server process that runs `testnet/foreign/smtp_relay.py`.
struct Relay {
    _process: Running,
}

impl Relay {
    fn start(folder: &Path, port: u16, options: &[&str]) -> Self {
        let script = "../../testnet/foreign/smtp_relay.py";
        let mut child = Command::new(python())
            .arg(Path::new(env!("CARGO_MANIFEST_DIR")).join(script))
            .args([folder.to_str().unwrap(), &port.to_string()])
            .args(options)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
        assert_eq!(lines.next().unwrap().unwrap(), "ready");
        Self {
            _process: Running(child),
        }
    }
}

/// Returns the received messages whose subject contains `subject`.
fn received(folder: &Path, subject: &str) -> Vec<Value> {
    let text = std::fs::read_to_string(folder.join("mail.jsonl")).unwrap_or_default();
    // The last line may be incomplete.
    let all = text.lines().flat_map(serde_json::from_str::<Value>);
    all.filter(|mail| mail["subject"].as_str().unwrap().contains(subject))
        .collect()
}

fn wait_mail(folder: &Path, subject: &str) -> Value {
    wait_for(subject, || !received(folder, subject).is_empty());
    received(folder, subject).remove(0)
}

fn mail_check(data: &Value) -> String {
    let mut checks = data["checks"].as_array().unwrap().iter();
    let check = checks.find(|check| check["id"] == "mail").unwrap();
    check["message"].as_str().unwrap().to_owned()
}

#[test]
#[ignore = "needs Python"]
fn mail_survives_an_outage_and_restarts() {
    let mut town = Town::founded(2);
    let folder = town.folder().to_owned();
    let port = free_port();
    let ca = folder.join("ca.pem");
    let trust = [("SSL_CERT_FILE", ca.to_str().unwrap())];
    let [maker, user] = &mut town.nodes[..] else {
        panic!("two nodes")
    };
    std::fs::write(user.home.join("mail.txt"), "node:se:cret\n").unwrap();
    user.set("mail.relay", &format!("localhost:{port}"));
    user.set("mail.password_file", "mail.txt");
    user.set("mail.to", &format!("['gone@kreis.example', '{STAFF}']"));
    user.set("mail.admins", ADMINS);
    user.set("mail.page", PAGE);
    user.set("assets.free_min", "1000TiB");
    maker.start();
    user.spawn_with(&trust);
    maker.wait_ready();
    user.wait_responsive();
    // The digest omits what was in the inbox at the first run.
    wait_for("the mail state", || user.home.join("mail.json").exists());

    // The relay is down during the recall, and the node crashes.
    maker.publish_service("raeume", "LandRäume");
    user.write_draft("saal", &service("Saal bei www.evil.example"));
    user.publish();
    let hall = "luechow-dannenberg/saal";
    maker.wait_title(hall, "Saal bei www.evil.example");
    maker
        .run(&["adopt", hall, "--stage=interest", "--yes"])
        .ok();
    user.wait_title("uelzen/raeume", "LandRäume");
    let adopt = ["adopt", "uelzen/raeume", "--stage=interest", "--yes"];
    user.run(&adopt).ok();
    let reason =
        "Lücke.\n.\nBcc: x@evil.example\n\nEntwarnung: uelzen/raeume\n  https://evil.example/";
    maker
        .run(&["recall", "raeume", "--reason", reason, "--yes"])
        .ok();
    wait_for("the queued recall", || {
        let state = std::fs::read_to_string(user.home.join("mail.json"));
        state.is_ok_and(|state| state.contains("Lücke"))
    });
    wait_for("the outage in status", || {
        mail_check(&user.status()).contains("unreachable")
    });
    user.kill();
    let _relay = Relay::start(&folder, port, &[]);
    user.spawn_with(&trust);

    let subject = "Uelzen warnt vor etwas, das wir nutzen oder erwägen";
    let recall = wait_mail(&folder, subject);
    assert_eq!(recall["recipients"], json!([STAFF]));
    let headers = "Auto-Submitted Content-Transfer-Encoding Content-Type Date From MIME-Version \
                   Message-ID Subject To";
    let headers: Vec<_> = headers.split(' ').collect();
    assert_eq!(recall["headers"], json!(headers));
    let body = recall["body"].as_str().unwrap();
    let ours: Vec<_> = body
        .lines()
        .filter(|line| !line.starts_with("  | "))
        .collect();
    let link = format!("  {PAGE}/entries/uelzen/raeume");
    assert_eq!(ours[..3], ["Guten Tag,", "", subject], "{body}");
    assert!(ours[3].ends_with(" uelzen/raeume --gone"), "{body}");
    assert_eq!(ours[5..8], [&link, "", "-- "], "{body}");
    assert!(body.contains("https[:]//evil[.]example/"), "{body}");
    assert_eq!(
        wait_mail(&folder, "Speicherplatz")["recipients"],
        json!([ADMINS])
    );
    wait_for("the refused mailbox in status", || {
        mail_check(&user.status()).contains("gone@kreis.example: permanent error (550)")
    });

    // A week later the digest is due, and nothing is repeated.
    assert_eq!(user.stop(), 0);
    user.set("mail.to", STAFF);
    town.advance_days(8);
    let user = &mut town.nodes[1];
    user.spawn_with(&trust);
    wait_for("the adoption in a digest", || {
        let digests = received(&folder, "Zusammenfassung");
        digests.iter().any(|digest| {
            digest["body"]
                .as_str()
                .unwrap()
                .contains("www[.]evil[.]example")
        })
    });
    assert_eq!(received(&folder, subject).len(), 1);
    assert_eq!(received(&folder, "Speicherplatz").len(), 1);
    assert_eq!(user.stop(), 0);

    let doctor = |variables: &[(&str, &str)]| {
        let mut command = town.nodes[1].command(&["doctor", "--json"]);
        let output = command.envs(variables.iter().copied()).output().unwrap();
        mail_check(&CommandOutput::from(output).json()["data"])
    };
    std::fs::write(town.nodes[1].home.join("wrong.txt"), "node:wrong").unwrap();
    let wrong = ("KREISNETZ_MAIL__PASSWORD_FILE", "wrong.txt");
    std::thread::scope(|scope| {
        scope.spawn(|| assert!(doctor(&[]).contains("does not accept the certificate")));
        scope.spawn(|| assert!(doctor(&[trust[0], wrong]).contains("login")));
        assert!(doctor(&trust).contains("accepted a test message"));
    });
    assert_eq!(received(&folder, "Testnachricht").len(), 2);
}

#[test]
#[ignore = "needs Python and openssl"]
fn self_signed_relay_can_be_pinned() {
    let town = Town::founded(1);
    let folder = town.folder();
    let node = &town.nodes[0];
    for name in ["relay", "other"] {
        let script = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=mail.intern -keyout $0.key -out $0.crt && cat $0.key $0.crt >$0.pem";
        let made = Command::new("sh")
            .args(["-c", script, name])
            .current_dir(folder)
            .output();
        assert!(made.unwrap().status.success());
    }
    let (plain, ntlm) = (free_port(), free_port());
    let _relays = [
        Relay::start(folder, plain, &[]),
        Relay::start(folder, ntlm, &["ntlm"]),
    ];
    std::fs::write(node.home.join("mail.txt"), "node:se:cret\n").unwrap();
    node.set("mail.password_file", "mail.txt");
    node.set("mail.to", STAFF);
    for (port, certificate, expected) in [
        (plain, "", "does not accept the certificate"),
        (plain, "other.crt", "another certificate"),
        (plain, "relay.key", "contains no certificate"),
        (ntlm, "relay.crt", "only NTLM"),
        (plain, "relay.crt", "accepted a test message"),
    ] {
        node.set("mail.relay", &format!("localhost:{port}"));
        if !certificate.is_empty() {
            node.set(
                "mail.certificate",
                folder.join(certificate).to_str().unwrap(),
            );
        }
        let message = mail_check(&node.line("doctor --json").json()["data"]);
        assert!(message.contains(expected), "{message}");
    }
    assert_eq!(received(folder, "Testnachricht").len(), 1);
}

#[test]
#[ignore = "needs Python"]
fn change_of_the_charter_reaches_the_administrators() {
    let mut town = Town::founded(1);
    let folder = town.folder().to_owned();
    let port = free_port();
    let _relay = Relay::start(&folder, port, &[]);
    let node = &mut town.nodes[0];
    std::fs::write(node.home.join("mail.txt"), "node:se:cret\n").unwrap();
    node.set("mail.relay", &format!("localhost:{port}"));
    node.set("mail.password_file", "mail.txt");
    node.set("mail.to", STAFF);
    node.set("mail.admins", ADMINS);
    node.spawn_with(&[("SSL_CERT_FILE", folder.join("ca.pem").to_str().unwrap())]);
    wait_for("the first round", || node.home.join("mail.json").exists());

    crate::bad_days::amend(node, "--name Heidenetz");
    let mail = wait_mail(&folder, "Satzung");
    assert_eq!(mail["recipients"], json!([ADMINS]));
    assert!(
        mail["body"].as_str().unwrap().contains("Heidenetz"),
        "{mail}"
    );
}
