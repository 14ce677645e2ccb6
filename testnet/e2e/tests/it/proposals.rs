//! Staff propose a change in the browser, and an approver or the owner publishes it.

mod as_typed;
mod private_content;

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::os::unix::net::UnixStream;
use std::process::Stdio;

use crate::town::{Node, Running, Town, service, wait_for};
use crate::town::{fill_disk, random_below};

/// Headers of a request forwarded by the county's web server.
const BROWSER: &str = "Host: intranet.example\r\nOrigin: https://intranet.example\r\n\
    Sec-Fetch-Site: same-origin\r\nX-Forwarded-For: 10.0.0.7\r\n";
const EDITOR: &str = "Remote-User: m.müller\r\n";
const APPROVER: &str = "Remote-User: k.meier\r\nRemote-Groups: IT|Leitung\r\n";
const PROPOSAL: &str = "/edit/proposals/0123456789abcdef";
const APPROVED: &str = "/edit/proposals/aaaaaaaaaaaaaaaa";
const DISCARDED: &str = "/edit/proposals/dddddddddddddddd";
const MIB: usize = 1024 * 1024;

/// A multipart form with optional padding.
#[derive(Default)]
struct Form {
    parts: String,
    filling: usize,
}

impl Form {
    fn with(mut self, name: &str, value: &str) -> Self {
        self.parts +=
            &format!("\r\n--b\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}");
        self
    }

    fn with_file(self, name: &str, content: &str) -> Self {
        self.with(&format!("_upload\"; filename=\"{name}"), content)
    }

    fn decision(operation: &str, digest: &str) -> Self {
        Self::default()
            .with("_op", operation)
            .with("digest", digest)
    }

    fn guide() -> Self {
        Self::guide_titled("Termine")
    }

    fn guide_titled(title: &str) -> Self {
        let description = "Die Wartezeit sank von vierzig auf zwölf Minuten. ".repeat(4);
        let fields = [
            ("_action", r#"{"type":"new","kind":"asset"}"#),
            ("_kind", "asset"),
            ("title.de", title),
            ("summary.de", "Termine der Zulassungsstelle selbst buchen"),
            ("description.de", &description),
            ("tasks[0]", "terminvergabe"),
            ("type", "guide"),
            ("state", "planned"),
            ("licence", "CC0-1.0"),
            ("privacy", "none"),
        ];
        fields.iter().fold(Self::default(), |form, (name, value)| {
            form.with(name, value)
        })
    }
}

/// Sends a GET, or a POST of `form`. Returns the status, or 0 without one, and the raw response.
fn send(
    mut stream: impl Read + Write,
    path: &str,
    headers: &str,
    form: Option<&Form>,
) -> (u16, String) {
    let mut write = || match form {
        None => write!(
            stream,
            "GET {path} HTTP/1.1\r\n{headers}Connection: close\r\n\r\n"
        ),
        Some(Form { parts, filling }) => {
            let end = "\r\n--b--\r\n";
            let length = parts.len() + filling;
            let head = format!(
                "POST {path} HTTP/1.1\r\n{headers}Connection: close\r\n\
                 Content-Type: multipart/form-data; boundary=b\r\nContent-Length: {}\r\n\r\n{parts}",
                length + end.len()
            );
            stream.write_all(head.as_bytes())?;
            let block = vec![b'x'; MIB];
            (0..filling / MIB).try_for_each(|_| stream.write_all(&block))?;
            stream.write_all(end.as_bytes())
        }
    };
    // The server may reject the request and close the connection before the write completes.
    let _ = write();
    let mut response = Vec::new();
    let _ = stream.read_to_end(&mut response);
    let response = String::from_utf8_lossy(&response).into_owned();
    (
        response
            .get(9..12)
            .map_or(0, |status| status.parse().unwrap()),
        response,
    )
}

fn via(node: &Node, socket: &str) -> UnixStream {
    UnixStream::connect(node.home.join(socket)).unwrap()
}

#[track_caller]
fn expect(node: &Node, user: &str, path: &str, form: Option<&Form>, expected: u16) -> String {
    let (status, page) = send(
        via(node, "login.sock"),
        path,
        &format!("{BROWSER}{user}"),
        form,
    );
    assert_eq!(status, expected, "{page}");
    page
}

/// Returns the text between `start` and the next quote, semicolon or line break.
#[track_caller]
fn after<'a>(text: &'a str, start: &str) -> &'a str {
    assert!(text.contains(start), "{start} is not in {text}");
    let rest = text.split_once(start).unwrap().1;
    rest.split(['"', ';', '\r', '\n']).next().unwrap()
}

fn digest(preview: &str) -> &str {
    after(preview, "name=\"digest\" value=\"")
}

pub(crate) fn peak_memory_mib(node: &Node) -> usize {
    let status = fs::read_to_string(format!("/proc/{}/status", node.pid())).unwrap();
    let kib = after(&status, "VmHWM:").trim().trim_end_matches(" kB");
    kib.parse::<usize>().unwrap() / 1024
}

pub(crate) fn enable_editors_and_approvers(node: &Node) {
    for (key, value) in [
        ("web.socket", "page.sock"),
        ("web.proposals", "login.sock"),
        ("web.allowed_hosts", r#"["intranet.example"]"#),
        ("web.editors", r#"["m.müller"]"#),
        ("web.approvers", r#"["@leitung"]"#),
        ("web.group_separator", "|"),
        ("assets.free_min", "0B"),
    ] {
        node.set(key, value);
    }
}

/// Proposes the asset `termine`, with a file.
pub(crate) fn propose_guide(node: &Node) {
    let guide = Form::guide().with_file("leitfaden.pdf", "%PDF");
    expect(node, EDITOR, &format!("{PROPOSAL}/form"), Some(&guide), 303);
}

pub(crate) fn approve_guide(node: &Node) {
    let preview = expect(node, APPROVER, PROPOSAL, None, 200);
    assert!(preview.contains("leitfaden.pdf"), "{preview}");
    let approval = Form::decision("approve", digest(&preview));
    expect(node, APPROVER, PROPOSAL, Some(&approval), 303);
}

/// Publishes a guide with the form. Its title and its file have the `text`.
pub(crate) fn publish_in_form(node: &Node, text: &str) {
    let guide = Form::guide_titled(&format!(
        "Termine für die Ämter, Stellen und Büros im Kreishaus bei {text}"
    ));
    let guide = guide.with_file("termine.txt", text);
    expect(node, EDITOR, &format!("{PROPOSAL}/form"), Some(&guide), 303);
    let preview = expect(node, APPROVER, PROPOSAL, None, 200);
    let approval = Form::decision("approve", digest(&preview));
    expect(node, APPROVER, PROPOSAL, Some(&approval), 303);
}

/// Erases the release `id` of `slug` with the form, which has the `answers`. Fails with the page of the form
/// if that asks for more.
pub(crate) fn erase_in_form(
    node: &Node,
    slug: &str,
    id: &str,
    answers: &[(&str, &str)],
) -> Result<(), String> {
    let action = format!(r#"{{"type":"withdraw","slug":"{slug}"}}"#);
    let mut form = Form::default()
        .with("_action", &action)
        .with("_kind", "asset")
        .with("reason", "personal-data")
        .with("versions[0]", id);
    for (name, value) in answers {
        form = form.with(name, value);
    }
    expect(
        node,
        APPROVER,
        &format!("{PROPOSAL}/form"),
        Some(&form),
        303,
    );

    let preview = expect(node, APPROVER, PROPOSAL, None, 200);
    if !preview.contains("name=\"digest\"") {
        return Err(preview);
    }
    let approval = Form::decision("approve", digest(&preview));
    expect(node, APPROVER, PROPOSAL, Some(&approval), 303);
    Ok(())
}

/// Approves one proposal and discards another, which leaves two lines in the log.
pub(crate) fn close_proposals(node: &Node) {
    for (path, operation) in [(DISCARDED, "discard"), (APPROVED, "approve")] {
        let guide = Form::guide_titled("Wartemarken").with_file("marken.pdf", "%PDF-1");
        expect(node, EDITOR, &format!("{path}/form"), Some(&guide), 303);
        let preview = expect(node, APPROVER, path, None, 200);
        let decision = Form::decision(operation, digest(&preview));
        expect(node, APPROVER, path, Some(&decision), 303);
    }
}

/// Checks that the node understands the lines that [`close_proposals`] has left in the log.
pub(crate) fn assert_proposals_stay_closed(node: &Node) {
    for path in [DISCARDED, APPROVED] {
        let form = format!("{path}/form?lang=en");
        let page = expect(node, EDITOR, &form, Some(&Form::guide()), 422);
        assert!(page.contains("published or discarded"), "{page}");
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn web_editing_withstands_malicious_requests() {
    let mut town = Town::founded(2);
    enable_editors_and_approvers(&town.nodes[0]);
    town.nodes[0].spawn();
    town.nodes[1].start();
    town.nodes.iter().for_each(Node::wait_ready);
    let county = &town.nodes[0];
    let form = &format!("{PROPOSAL}/form");
    county.publish_service("bus", "Rufbus");

    let stranger =
        format!("{BROWSER}Remote-User: Muster, Maria\r\nRemote-Groups: IT,<Leitung>\r\n");
    let (status, page) = send(via(county, "login.sock"), "/edit/", &stranger, None);
    assert!(
        status == 403 && page.contains("Muster, Maria") && page.contains("IT,&#60;Leitung"),
        "{page}"
    );
    assert!(!county.log().contains("Maria"));

    let guide = Form::guide().with_file("../../keys/leitfaden.pdf", "%PDF");
    for (from, to, expected) in [
        (EDITOR, "", 403),
        ("m.müller", "gast", 403),
        ("https://intranet.example", "https://evil.example", 403),
        ("same-origin", "cross-site", 403),
        ("10.0.0.7", "203.0.113.7", 403),
        ("intranet.example", "localhost", 421),
    ] {
        let headers = format!("{BROWSER}{EDITOR}").replace(from, to);
        let (status, _) = send(via(county, "login.sock"), form, &headers, Some(&guide));
        assert_eq!(status, expected, "{to}");
    }
    let forged = format!("{BROWSER}{APPROVER}");
    assert_eq!(
        send(via(county, "page.sock"), form, &forged, Some(&guide)).0,
        405
    );
    assert_eq!(
        send(via(county, "page.sock"), "/edit/", &forged, None).0,
        404
    );
    assert!(
        !county
            .home
            .join("proposals/waiting/0123456789abcdef.json")
            .exists()
    );
    for headers in [
        BROWSER.to_owned(),
        format!("{BROWSER}{EDITOR}")
            .replace("https://intranet.example", "null")
            .replace("same-origin", "cross-site"),
    ] {
        let (status, page) = send(via(county, "login.sock"), form, &headers, Some(&guide));
        assert!(
            status == 403 && page.contains("zwölf Minuten"),
            "the text comes back: {page}"
        );
    }

    // One upload exceeds the limit, while others arrive at the same time.
    let before = peak_memory_mib(county);
    std::thread::scope(|scope| {
        for _ in 0..8 {
            scope.spawn(|| {
                let mut unused = Form::default().with_file("a.iso", "");
                unused.filling = 16 * MIB;
                expect(county, EDITOR, form, Some(&unused), 400);
            });
        }
        let mut oversized = Form::guide().with_file("big.iso", "");
        oversized.filling = 257 * MIB;
        let page = expect(county, EDITOR, form, Some(&oversized), 422);
        assert!(page.contains("zwölf Minuten") && page.contains("big.iso"));
    });
    let growth = peak_memory_mib(county) - before;
    assert!(
        growth < 40,
        "the peak grew from {before} MiB by {growth} MiB"
    );
    let incoming = fs::read_dir(county.home.join("proposals/.incoming"));
    assert_eq!(incoming.unwrap().count(), 0);

    expect(county, EDITOR, form, Some(&guide), 303);
    town.nodes[0].kill();
    town.nodes[0].start();
    let county = &town.nodes[0];
    county.wait_ready();
    assert_eq!(county.status()["proposals"], 1);

    let backups = town.folder().join("backups");
    fs::create_dir(&backups).unwrap();
    county
        .run(&["backup", "create", backups.to_str().unwrap()])
        .ok();
    let files = fs::read_dir(backups).unwrap();
    let backup: Vec<_> = files
        .flat_map(|file| fs::read(file.unwrap().path()).unwrap())
        .collect();
    let backup = String::from_utf8_lossy(&backup);
    assert!(backup.contains("proposals/waiting/0123456789abcdef/leitfaden.pdf"));

    let file = format!("{PROPOSAL}/files/leitfaden.pdf");
    assert!(expect(county, APPROVER, &file, None, 200).contains("%PDF"));
    expect(county, "", &file, None, 403);
    let preview = expect(county, APPROVER, PROPOSAL, None, 200);
    let approval = Form::decision("approve", digest(&preview));
    expect(county, EDITOR, PROPOSAL, Some(&approval), 403);
    expect(
        county,
        APPROVER,
        PROPOSAL,
        Some(&Form::decision("approve", "")),
        409,
    );
    assert_eq!(county.title("uelzen/termine"), None);
    expect(county, APPROVER, PROPOSAL, Some(&approval), 303);
    town.nodes[1].wait_title("uelzen/termine", "Termine");
    assert_eq!(county.publish()["data"]["changes"], serde_json::json!([]));
    assert!(!county.log().contains("müller"));

    uploads_are_kept_apart(county);
    town.nodes[0].stop();
    owner_publishes_without_a_node(&town.nodes[0], &town.nodes[1]);

    let county = &town.nodes[0];
    let log = fs::read_to_string(county.home.join("proposals/log.jsonl")).unwrap();
    assert!(
        log.contains(r#""user":"k.meier","author":"m.müller""#),
        "{log}"
    );
}

fn uploads_are_kept_apart(county: &Node) {
    let proposal = "/edit/proposals/00000000000000aa";
    let upload = |user, files: &[(&str, &str)], status| {
        let form = files.iter().fold(Form::guide(), |form, (name, content)| {
            form.with_file(name, content)
        });
        let path = format!("{proposal}/form");
        expect(county, user, &path, Some(&form), status)
    };
    let page = upload(EDITOR, &[("a.pdf", "first"), ("a.pdf", "second")], 422);
    assert!(page.contains("a-2.pdf"));
    upload(APPROVER, &[("a.pdf", "third")], 403);

    for (name, content) in [("a.pdf", "first"), ("a-2.pdf", "second")] {
        let path = format!("{proposal}/files/{name}");
        assert!(expect(county, EDITOR, &path, None, 200).ends_with(content));
    }
}

fn owner_publishes_without_a_node(county: &Node, neighbour: &Node) {
    county.write_draft("unfinished", &service("Unfertig"));
    let log = county.home.join("web.log");
    let mut command = county.command(&["web", "--edit"]);
    command
        .stdout(Stdio::piped())
        .stderr(fs::File::create(&log).unwrap());
    let mut web = Running(command.spawn().unwrap());
    let link = BufReader::new(web.0.stdout.take().unwrap()).lines().next();
    let link = link.unwrap().unwrap();
    let (host, link) = link["http://".len()..].split_at(link.rfind('/').unwrap() - "http://".len());
    let request = |path: &str, cookie: &str, form: Option<&Form>| {
        let headers = format!("Host: {host}\r\nOrigin: http://{host}\r\nCookie: {cookie}\r\n");
        send(TcpStream::connect(host).unwrap(), path, &headers, form)
    };
    let (_, redirect) = request(link, "", None);
    let cookie = after(&redirect, "set-cookie: ");
    let base = after(&redirect, "Path=");
    let (status, refusal) = request(link, "", None);
    assert!(status == 403 && !refusal.contains(base));
    assert_eq!(request(&format!("{base}/edit/"), "", None).0, 403);
    assert_eq!(request("/edit/", cookie, None).0, 403);
    let (_, entry) = request(&format!("{base}/entries/uelzen/bus"), cookie, None);
    assert!(
        entry.contains(&format!("{base}/edit/entries/bus")),
        "{entry}"
    );

    let proposal = format!("{base}/edit/proposals/00000000000000bb");
    let guide = Form::guide().with_file("neu.pdf", "Neu");
    assert_eq!(
        request(&format!("{proposal}/form"), cookie, Some(&guide)).0,
        303
    );
    let approval = Form::decision("approve", digest(&request(&proposal, cookie, None).1));
    assert_eq!(request(&proposal, cookie, Some(&approval)).0, 303);
    wait_for("the handover of the files", || {
        let log = fs::read_to_string(&log).unwrap();
        log.lines()
            .any(|line| line.contains("termine-2") && line.contains(neighbour.slug))
    });
    neighbour.wait_title("uelzen/termine-2", "Termine");
    assert_eq!(neighbour.title("uelzen/unfinished"), None);
}

fn enable_editing(node: &Node) {
    for (key, value) in [
        ("web.proposals", "login.sock"),
        ("web.allowed_hosts", r#"["intranet.example"]"#),
        ("web.approvers", r#"["@leitung"]"#),
        ("web.group_separator", "|"),
    ] {
        node.set(key, value);
    }
}

/// For a long run: `TEST_KILLS=200 cargo test -p kreisnetz-e2e --test it approvals_and -- --nocapture`.
#[test]
fn approvals_and_imports_survive_kills() {
    let kills = std::env::var("TEST_KILLS").map_or(12, |count| count.parse().unwrap());
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    enable_editing(node);
    node.spawn();
    node.wait_ready();
    node.publish();
    let seq = |node: &Node| node.status()["catalog"]["seq"].as_u64().unwrap();
    // The longest delay before a kill follows the outcomes, so that kills gather around the signature.
    let mut rng = 0x9e37_79b9_7f4a_7c15;
    let mut longest = [100_000; 2];
    let mut signed = 0;
    for round in 0..kills {
        let is_import = round % 2 == 1;
        let before = seq(node);
        let path = format!("/edit/proposals/{round:016x}");
        let folder = node.home.with_extension(format!("round{round}"));
        fs::create_dir(&folder).unwrap();
        for name in ["rufbus", "kitaplatz"] {
            let file = folder.join(format!("{name}{round}x.toml"));
            fs::write(file, crate::town::service(name)).unwrap();
        }
        let mut approval = Form::default();
        if !is_import {
            let form = Form::default()
                .with("_action", r#"{"type":"new","kind":"service"}"#)
                .with("_kind", "service")
                .with("title.de", &format!("Rufbus{round}x"))
                .with("tasks[0]", "rufbus")
                .with("state", "operation");
            expect(node, APPROVER, &format!("{path}/form"), Some(&form), 303);
            approval = Form::decision("approve", digest(&expect(node, APPROVER, &path, None, 200)));
        }
        let is_acknowledged = std::thread::scope(|scope| {
            let node = &*node;
            let stream = via(node, "login.sock");
            let write = scope.spawn(|| match is_import {
                true => {
                    node.run(&["publish", folder.to_str().unwrap(), "--yes"])
                        .code
                        == 0
                }
                false => {
                    send(
                        stream,
                        &path,
                        &format!("{BROWSER}{APPROVER}"),
                        Some(&approval),
                    )
                    .0 == 303
                }
            });
            std::thread::sleep(std::time::Duration::from_micros(random_below(
                &mut rng,
                longest[round % 2],
            ) as u64));
            node.signal(rustix::process::Signal::KILL);
            write.join().unwrap()
        });
        node.kill();
        node.spawn();
        node.wait_ready();
        let [is_signed, has_second] = ["rufbus", "kitaplatz"]
            .map(|name| node.run(&["edit", &format!("{name}{round}x")]).code == 0);
        assert!(
            has_second == (is_signed && is_import) && (is_signed || !is_acknowledged),
            "round {round} lost data"
        );
        let expected_seq = if is_signed { before + 1 } else { before };
        assert_eq!(seq(node), expected_seq, "round {round}");
        if !is_import {
            let page = expect(
                node,
                APPROVER,
                &path,
                None,
                if is_signed { 404 } else { 200 },
            );
            let approval = if is_signed {
                approval
            } else {
                Form::decision("approve", digest(&page))
            };
            expect(node, APPROVER, &path, Some(&approval), 303);
            assert_eq!(
                seq(node),
                before + 1,
                "round {round} was not signed exactly once"
            );
        }
        longest[round % 2] = longest[round % 2] * if is_acknowledged { 2 } else { 4 } / 3 + 1;
        if is_signed && !is_acknowledged {
            signed += 1;
        }
    }
    println!("{kills} kills, {signed} between signature and answer");
}

#[test]
fn withdrawal_in_the_browser_works_on_a_full_disk() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    enable_editing(node);
    node.write_draft("bus", &crate::town::service("Rufbus"));
    node.start();
    node.wait_ready();
    node.publish();
    node.stop();
    node.mount_tmpfs(None, 128);
    node.spawn_with(&[("KREISNETZ_TESTNET_RESERVE", "on")]);
    node.wait_ready();
    wait_for("the reserve", || node.tmpfs_path("reserve").exists());
    fill_disk(&node.tmpfs_path("filler"));
    let request = |path: &str, form: Option<&Form>| {
        send(
            UnixStream::connect(node.tmpfs_path("login.sock")).unwrap(),
            path,
            &format!("{BROWSER}{APPROVER}"),
            form,
        )
    };
    let form = Form::default()
        .with("_action", r#"{"type":"withdraw","slug":"bus"}"#)
        .with("_kind", "service")
        .with("reason", "mistake");
    let (status, page) = request(&format!("{PROPOSAL}/form"), Some(&form));
    assert_eq!(status, 303, "{page}");
    assert_eq!(
        request(
            PROPOSAL,
            Some(&Form::decision(
                "approve",
                digest(&request(PROPOSAL, None).1)
            ))
        )
        .0,
        303
    );
    assert_eq!(node.title("uelzen/bus"), None);
}

#[test]
fn form_that_is_too_large_is_refused_by_its_length() {
    let town = office();
    let mut stream = via(&town.nodes[0], "login.sock");
    let head = format!(
        "POST {PROPOSAL}/form HTTP/1.1\r\n{BROWSER}{EDITOR}Connection: close\r\n\
         Content-Type: multipart/form-data; boundary=b\r\nContent-Length: {}\r\n\r\n",
        2048 * MIB
    );
    stream.write_all(head.as_bytes()).unwrap();
    let mut status = [0; 12];
    stream.read_exact(&mut status).unwrap();
    assert_eq!(String::from_utf8_lossy(&status), "HTTP/1.1 413");
}

#[test]
fn web_server_examples_are_restrictive() {
    let read =
        |path| fs::read_to_string(format!("{}/../../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let nginx = read("config/nginx.conf");
    assert!(nginx.contains("deny all;") && read("config/apache.conf").contains("Require ip"));
    let locations = nginx.matches("proxy_pass").count();
    for line in [
        "X-Forwarded-For $proxy_add_x_forwarded_for;",
        "proxy_http_version 1.1;",
    ] {
        assert_eq!(nginx.matches(line).count(), locations, "{line}");
    }
    let (public, intranet) = nginx.split_once("# For the intranet").unwrap();
    assert!(public.contains("listen [::]:443") && !intranet.contains("listen 443"));
    assert!(public.contains("location = /robots.txt") && intranet.contains("listen [::]:8443"));
    assert!(!public.contains(".sock") && !public.contains("deny"));
    assert!(nginx.contains("proxy_set_header Remote-Groups \"\";"));
}

/// Starts a county with an editor and an approver.
fn office() -> Town {
    let mut town = Town::founded(1);
    enable_editors_and_approvers(&town.nodes[0]);
    town.nodes[0].start();
    town.nodes[0].wait_ready();
    town
}

/// Posts the form on `page`, which changes the service `bus`, as the editor.
fn rename_bus(node: &Node, page: &str, status: u16) -> String {
    let hidden = |name: &str| after(page, &format!("name=\"{name}\" value=\""));
    let form = Form::default()
        .with("_action", r#"{"type":"change","slug":"bus"}"#)
        .with("_kind", "service")
        .with("_base", hidden("_base"))
        .with("_saved", hidden("_saved"))
        .with("title.de", "Bürgerbus")
        .with("summary.de", "Ein Bus auf Anruf")
        .with("tasks[0]", "rufbus")
        .with("state", "operation");
    expect(
        node,
        EDITOR,
        &format!("{PROPOSAL}/form?lang=en"),
        Some(&form),
        status,
    )
}

#[test]
fn editor_gets_the_address_for_an_approver() {
    let town = office();
    let node = &town.nodes[0];
    propose_guide(node);
    let preview = |origin: &str| {
        let headers = format!("{EDITOR}Referer: {origin}/edit/new/asset\r\n");
        expect(node, &headers, PROPOSAL, None, 200)
    };

    let page = preview("https://intranet.example");
    assert!(
        page.contains(&format!("value=\"https://intranet.example{PROPOSAL}\"")),
        "{page}"
    );
    assert!(!page.contains("name=\"digest\""));
    assert!(!preview("https://intranet.example.evil.example").contains("mailto:?"));

    // The approver gets the preview in place of the form.
    expect(node, APPROVER, &format!("{PROPOSAL}/form"), None, 303);
    approve_guide(node);
}

#[test]
fn back_button_neither_loses_an_upload_nor_publishes_twice() {
    let town = office();
    let node = &town.nodes[0];
    let form = format!("{PROPOSAL}/form?lang=en");
    let post_again = |status| expect(node, EDITOR, &form, Some(&Form::guide()), status);
    propose_guide(node);

    post_again(303);
    assert!(expect(node, EDITOR, PROPOSAL, None, 200).contains("leitfaden.pdf"));
    approve_guide(node);
    assert!(post_again(422).contains("has already been published"));
}

#[test]
fn author_continues_after_the_entry_has_changed() {
    let town = office();
    let node = &town.nodes[0];
    let path = &format!("{PROPOSAL}?lang=en");
    let approval = || Form::decision("approve", digest(&expect(node, APPROVER, path, None, 200)));
    node.publish_service("bus", "Rufbus");
    rename_bus(
        node,
        &expect(node, EDITOR, "/edit/entries/bus", None, 200),
        303,
    );
    let outdated = approval();
    node.publish_service("bus", "Nachtbus");

    let refusal = expect(node, APPROVER, path, Some(&outdated), 409);
    assert!(
        refusal.contains("Please ask m.müller") && !refusal.contains("name=\"digest\""),
        "{refusal}"
    );
    assert_eq!(node.title("uelzen/bus").unwrap(), "Nachtbus");

    let form = expect(node, EDITOR, path, None, 200);
    assert!(
        form.contains("has changed since") && form.contains("value=\"Bürgerbus\""),
        "{form}"
    );
    rename_bus(node, &form, 303);
    expect(node, APPROVER, path, Some(&approval()), 303);
    assert_eq!(node.title("uelzen/bus").unwrap(), "Bürgerbus");

    let late = rename_bus(node, &form, 422);
    assert!(
        late.contains("has already been published or discarded"),
        "{late}"
    );
}

#[test]
fn node_deletes_erased_and_expired_proposals() {
    let mut town = office();
    let node = &mut town.nodes[0];
    let waiting = node.home.join("proposals/waiting");
    let is_empty = || fs::read_dir(&waiting).unwrap().next().is_none();
    node.publish_service("bus", "Rufbus");
    rename_bus(
        node,
        &expect(node, EDITOR, "/edit/entries/bus", None, 200),
        303,
    );
    node.withdraw("bus", "personal-data");
    assert!(is_empty());

    propose_guide(node);
    node.stop();
    assert!(!is_empty());
    town.advance_days(31);
    town.nodes[0].start();
    wait_for("the expiry", is_empty);
}

#[test]
fn crash_before_the_signature_keeps_the_proposal() {
    let mut town = Town::founded(1);
    let failpoint = town.folder().join("failpoint");
    let node = &mut town.nodes[0];
    enable_editors_and_approvers(node);
    node.spawn_with(&[("KREISNETZ_TEST_KILL", failpoint.to_str().unwrap())]);
    node.wait_ready();
    node.publish();
    propose_guide(node);
    let approval = Form::decision(
        "approve",
        digest(&expect(node, APPROVER, PROPOSAL, None, 200)),
    );
    let log_path = node.home.join("proposals/log.jsonl");
    let log = || fs::read_to_string(&log_path).unwrap_or_default();

    fs::write(&failpoint, "publication hang").unwrap();
    let stream = via(node, "login.sock");
    std::thread::scope(|scope| {
        scope.spawn(|| {
            send(
                stream,
                PROPOSAL,
                &format!("{BROWSER}{APPROVER}"),
                Some(&approval),
            )
        });
        wait_for("the approval", || log().ends_with('\n'));
        node.kill();
    });
    node.start();
    node.wait_ready();
    assert_eq!(node.title("uelzen/termine"), None);

    for _ in 0..2 {
        expect(node, APPROVER, PROPOSAL, Some(&approval), 303);
    }
    assert_eq!(node.title("uelzen/termine").unwrap(), "Termine");
    assert_eq!(node.title("uelzen/termine-2"), None);
    let log = log();
    let events: Vec<_> = log
        .lines()
        .map(|line| after(line, "\"event\":\""))
        .collect();
    assert_eq!(events, ["approved", "failed", "approved"]);
}

/// Posts `form` as the proposal `number` and approves it. Returns the preview.
fn publish_form(node: &Node, number: u8, view: &str, form: &Form) -> String {
    let path = format!("/edit/proposals/{number:016x}");
    expect(
        node,
        APPROVER,
        &format!("{path}/form?view={view}"),
        Some(form),
        303,
    );
    let preview = expect(node, APPROVER, &format!("{path}?lang=de"), None, 200);
    expect(
        node,
        APPROVER,
        &path,
        Some(&Form::decision("approve", digest(&preview))),
        303,
    );
    preview
}

#[test]
fn document_is_shared_reused_and_replaced_in_the_browser() {
    let mut town = Town::founded(2);
    town.nodes.iter().for_each(enable_editors_and_approvers);
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    let [publisher, reader] = &town.nodes[..] else {
        unreachable!()
    };
    let form = |action, kind| Form::default().with("_action", action).with("_kind", kind);

    let upload = form(r#"{"type":"new","kind":"asset"}"#, "asset")
        .with("_op", "split:files")
        .with_file("Satzung.md", "Rufbus")
        .with_file("Lastenheft.md", "Biber");
    let preview = publish_form(publisher, 1, "", &upload);
    for text in [
        "Satzung oder Regelung",
        "Suchwörter anzeigen",
        "keine; andere Kreise müssen",
    ] {
        assert!(preview.contains(text), "{text}: {preview}");
    }
    assert!(!preview.contains("Lastenheft"));
    assert!(expect(publisher, APPROVER, "/edit/", None, 200).contains("Lastenheft"));

    reader.wait_title("uelzen/satzung", "Satzung");
    let page = |path| expect(reader, APPROVER, path, None, 200);
    let reuse = page("/edit/use?ref=uelzen/satzung");
    assert!(
        !reuse.contains("costs.yearly") && !reuse.contains("name=\"stage\""),
        "{reuse}"
    );
    assert!(reuse.contains("<textarea") && !reuse.contains("class=\"fold\""));
    let plan = reader.line("adopt uelzen/satzung --dry-run").stdout;
    assert!(plan.contains("not stated"), "{plan}");
    let preview = publish_form(
        reader,
        2,
        "short",
        &form(r#"{"type":"use","reference":"uelzen/satzung"}"#, "adoption"),
    );
    let (_, below_title) = preview.split_once("</h1>").unwrap();
    assert_eq!(below_title.matches("Satzung").count(), 1, "{preview}");
    assert!(preview.contains("beim Herausgeber erfragen"), "{preview}");
    let shown = reader
        .line("show uelzen/satzung --json")
        .stdout
        .replace(' ', "");
    let adoption = format!("/entries/{}?lang=de", after(&shown, "\"adoption_ref\":\""));
    for text in [preview, page(&adoption)] {
        assert!(!text.contains("n Betrieb"), "{text}");
    }

    let blank = expect(
        publisher,
        APPROVER,
        "/edit/entries/satzung/release",
        None,
        200,
    );
    let edition = form(r#"{"type":"change","slug":"satzung"}"#, "asset")
        .with("_base", after(&blank, "name=\"_base\" value=\""))
        .with("version", "2")
        .with("files[0].path", "Satzung.md")
        .with("files[0].role", "main")
        .with_file("Neufassung.md", "Zwergotter");
    publish_form(publisher, 3, "short", &edition);
    assert!(!publisher.text_of("satzung").contains("Satzung.md"));
    reader.wait_hits("Zwergotter", &["uelzen/satzung"]);
    assert!(reader.line("inbox --json").stdout.contains("new_version"));
}

/// Downloads a text file as a clerk does.
pub(crate) fn download_in_browser(node: &Node, path: &str) -> String {
    expect(node, EDITOR, path, None, 200)
}
