//! HTTP behaviour of the staff pages on a real node, tested with curl.

use std::fs::{self, Permissions};
use std::io::{Read, Write};
use std::os::unix::fs::{MetadataExt, PermissionsExt, chown};
use std::os::unix::net::UnixStream;
use std::process::Command;

use crate::assets::{wait_known, write_asset};
use crate::portals::{get, restart_with_web};
use crate::town::{CURL_STALL, Node, Town, free_port};

const SOCKET: &str = "page.sock";

struct Response {
    status: u16,
    head: String,
    body: Vec<u8>,
}

impl Response {
    fn header(&self, name: &str) -> String {
        let prefix = format!("{name}: ");
        self.head
            .lines()
            .filter_map(|line| line.strip_prefix(&prefix))
            .collect::<Vec<_>>()
            .join(", ")
    }

    fn text(&self) -> &str {
        str::from_utf8(&self.body).unwrap()
    }

    /// Returns the first link in the page that contains `part`.
    #[track_caller]
    fn link(&self, part: &str) -> &str {
        self.text()
            .split('"')
            .find(|value| value.starts_with('/') && value.contains(part))
            .expect(part)
    }
}

fn curl(node: &Node, path: &str, extra: &[&str]) -> Response {
    let output = Command::new("curl")
        .args([
            "-sSi",
            "--noproxy",
            "*",
            "--speed-time",
            CURL_STALL,
            "--unix-socket",
        ])
        .arg(node.home.join(SOCKET))
        .args(["-H", "X-Forwarded-For: 10.0.0.7"])
        .args(extra)
        .arg(format!("http://intranet.example{path}"))
        .output()
        .unwrap();
    assert!(output.status.success(), "{path}: {output:?}");
    let end = output
        .stdout
        .windows(4)
        .position(|bytes| bytes == b"\r\n\r\n")
        .unwrap();
    let head = String::from_utf8(output.stdout[..end].to_vec()).unwrap();
    Response {
        status: head[9..12].parse().unwrap(),
        head,
        body: output.stdout[end + 4..].to_vec(),
    }
}

/// Starts a test network whose nodes serve web pages on a socket.
fn town(count: usize) -> Town {
    let mut town = Town::founded(count);
    for node in &mut town.nodes {
        node.set("web.socket", SOCKET);
        node.set("web.allowed_hosts", "intranet.example");
        node.set("assets.keep_copies", "false");
        node.start();
    }
    town.nodes.iter().for_each(Node::wait_ready);
    town
}

#[test]
fn responses_have_security_headers_and_right_type() {
    let town = town(1);
    let uelzen = &town.nodes[0];
    let start = curl(uelzen, "/", &[]);
    for (path, extra, status, is_page) in [
        ("/", &[][..], 200, true),
        ("/nichts", &[], 404, true),
        ("/v1/status", &[], 404, true),
        (start.link("app.css"), &[], 200, false),
        ("/", &["-H", "Host: evil.example"], 421, true),
        ("/entries.json", &["-H", "Host: evil.example"], 421, false),
        ("/", &["-H", "X-Forwarded-For: 203.0.113.7"], 403, true),
        ("/entries/%FF/x/files", &["--compressed"], 400, true),
        ("/contribute", &["-d", "title=x"], 405, true),
        ("/entries.json", &["-X", "DELETE"], 405, false),
    ] {
        let response = curl(uelzen, path, extra);
        assert_eq!(
            (response.status, response.text().contains("<html")),
            (status, is_page),
            "{path}"
        );
        assert!(
            response
                .header("content-security-policy")
                .starts_with("default-src 'none'"),
            "{path}"
        );
        assert_eq!(response.header("x-content-type-options"), "nosniff");
        assert_eq!(response.header("allow") == "GET, HEAD", status == 405);
    }
}

#[test]
fn supports_gzip_and_etags() {
    let town = town(1);
    let uelzen = &town.nodes[0];
    let start = curl(uelzen, "/", &["--compressed"]);
    assert_eq!(start.header("content-encoding"), "gzip");
    assert_eq!(start.header("vary"), "Accept-Language, Accept-Encoding");
    // Unlike the pages, these two resources contain no timestamp.
    for (path, cache_control) in [
        (start.link("app.css"), "max-age=31536000"),
        ("/licences.txt", "no-cache"),
    ] {
        let plain = curl(uelzen, path, &["-H", "Accept-Encoding: br, gzip;q=0"]);
        let compressed = curl(uelzen, path, &["--compressed"]);
        assert_eq!(plain.text(), compressed.text());
        assert!(
            compressed
                .header("content-length")
                .parse::<usize>()
                .unwrap()
                < plain.body.len() / 2
        );
        let head = curl(uelzen, path, &["--compressed", "--head"]);
        for name in ["etag", "content-length"] {
            assert_eq!(head.header(name), compressed.header(name));
        }
        let held = format!("If-None-Match: \"other\", {}", compressed.header("etag"));
        let again = curl(uelzen, path, &["-H", &held]);
        assert_eq!((again.status, again.text()), (304, ""));
        assert!(again.header("cache-control").contains(cache_control));
        assert_eq!(curl(uelzen, "/", &["-H", &held]).status, 200);
    }
}

#[test]
fn serves_hundred_concurrent_readers() {
    let town = town(1);
    let mut readers: Vec<_> = (0..100)
        .map(|_| UnixStream::connect(town.nodes[0].home.join(SOCKET)).unwrap())
        .collect();
    for reader in &mut readers {
        reader
            .write_all(b"GET / HTTP/1.1\r\nHost: intranet.example\r\nX-Forwarded-For: ::1\r\n\r\n")
            .unwrap();
    }
    for reader in &mut readers {
        let mut status = [0; 12];
        reader.read_exact(&mut status).unwrap();
        assert_eq!(&status, b"HTTP/1.1 200");
    }
}

#[test]
fn configured_language_overrides_the_browser() {
    let mut town = town(1);
    let uelzen = &mut town.nodes[0];
    let has = |node: &Node, path, text| {
        curl(node, path, &["-H", "Accept-Language: en"])
            .text()
            .contains(text)
    };
    assert!(has(uelzen, "/", "<html lang=\"en\""));

    uelzen.stop();
    uelzen.set("web.lang", "de");
    uelzen.start();
    uelzen.wait_ready();
    assert!(has(uelzen, "/", "<html lang=\"de\""));
    assert!(has(uelzen, "/?lang=en", "<html lang=\"en\""));
}

#[test]
fn downloads_files_hosted_by_other_nodes() {
    let mut town = town(3);
    let [uelzen, reader, full] = &mut town.nodes[..] else {
        unreachable!()
    };
    full.stop();
    full.set("assets.free_min", "1000TiB");
    full.start();
    write_asset(uelzen, 4, 200_000);
    uelzen.publish();
    full.wait_ready();
    wait_known(&[reader, full]);
    let entry = curl(reader, "/entries/uelzen/kuubu?lang=en", &[]);
    let list = curl(reader, entry.link("/files?"), &[]);
    let link = list.link("gro%C3%9F.bin");
    let file = curl(reader, link, &[]);
    assert!(
        file.body == fs::read(uelzen.home.join("drafts/kuubu/daten/groß.bin")).unwrap(),
        "{}",
        file.head
    );
    assert_eq!(file.header("content-type"), "application/octet-stream");
    assert_eq!(
        file.header("content-disposition"),
        "attachment; filename*=UTF-8''gro%C3%9F.bin"
    );
    assert!(
        file.header("content-security-policy")
            .starts_with("sandbox")
    );
    assert_eq!(curl(reader, list.link("leer.txt"), &[]).text(), "");
    for missing in [
        "kuubu/files/..%2Fconfig.toml",
        "nichts/files/a.txt",
        "nichts/files",
    ] {
        let page = curl(full, &format!("/entries/uelzen/{missing}"), &[]);
        assert!(
            page.status == 404 && page.text().contains("<h1"),
            "{missing}"
        );
    }
    let refused = curl(full, link, &[]);
    assert!(
        refused.status == 507
            && refused
                .text()
                .contains("enough space for the files of kuubu"),
        "{}",
        refused.text()
    );

    uelzen.stop();
    assert_eq!(
        curl(reader, link, &["--range", "99990-"]).body,
        file.body[99_990..]
    );
    reader.stop();
    let away = curl(full, link, &[]);
    assert!(
        away.status == 503 && away.text().contains("out of reach"),
        "{}",
        away.text()
    );
    let text = away.text();
    let (_, asked) = text.split_once("Asked: ").unwrap();
    assert!(
        asked.lines().next().unwrap().contains("Landkreis Uelzen"),
        "{text}"
    );
}

#[test]
fn socket_inherits_the_group_of_its_folder() {
    let mut town = Town::founded(1);
    let uelzen = &mut town.nodes[0];
    uelzen.set("web.socket", "web/page.sock");
    let refused = uelzen.line("run --json").fails(13, "config_invalid");
    assert!(refused.to_string().contains("web.socket"), "{refused}");
    let folder = uelzen.home.join("web");
    fs::create_dir(&folder).unwrap();
    // Changing to the web server's group only succeeds as root.
    let _ = chown(&folder, None, Some(33));
    fs::set_permissions(&folder, Permissions::from_mode(0o2770)).unwrap();
    uelzen.start();
    uelzen.wait_ready();
    let socket = folder.join(SOCKET).metadata().unwrap();
    assert_eq!(
        (socket.mode() & 0o777, socket.gid()),
        (0o660, folder.metadata().unwrap().gid())
    );
}

#[test]
fn web_command_opens_the_browser() {
    let mut town = Town::started(1);
    let browser = town.folder().join("browser");
    fs::write(&browser, "#!/bin/sh\necho \"$1\" > \"$0.opened\"\n").unwrap();
    fs::set_permissions(&browser, Permissions::from_mode(0o755)).unwrap();
    let uelzen = &mut town.nodes[0];
    uelzen.publish();
    uelzen.line("web --json").fails(13, "config_invalid");
    uelzen.set("web.enabled", "true");
    uelzen.set("web.listen", &format!("127.0.0.1:{}", free_port()));
    uelzen.line("web --json").fails(11, "node_not_running");
    let port = restart_with_web(uelzen);
    let printed = uelzen
        .command(&["web", "--open"])
        .env("BROWSER", &browser)
        .output()
        .unwrap()
        .stdout;
    assert_eq!(printed, format!("http://127.0.0.1:{port}/\n").as_bytes());
    assert_eq!(fs::read(browser.with_extension("opened")).unwrap(), printed);
    assert_eq!(get(port, "/", &[]).0, 200);
    assert_eq!(get(port, "/", &["-d", "x"]).0, 405);
}
