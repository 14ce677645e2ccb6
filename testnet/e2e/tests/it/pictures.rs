//! Pictures, text files and archives on the pages of a node that does not keep the files.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::process::Command;

use crate::assets::DRAFT;
use crate::systemd::failed_check;
use crate::town::{Node, Town, free_port, wait_for};

const ENTRY: &str = "/entries/uelzen/kuubu";
pub(crate) const LOGO: &[u8] =
    include_bytes!("../../../../testnet/content/uelzen/heidehelfer/logo.png");
const FILES: &str = r#"files = [
    { path = "logo.png", role = "logo" },
    { path = "bilder", role = "screenshot", label = "Startseite" },
    { path = "texte", role = "main" },
]"#;

/// Returns the status and the body.
fn get(port: u16, path: &str) -> (u16, Vec<u8>) {
    let mut stream = TcpStream::connect(("127.0.0.1", port)).unwrap();
    let request = format!("GET {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).unwrap();
    let mut response = Vec::new();
    stream.read_to_end(&mut response).unwrap();
    let end = response.windows(4).position(|end| end == b"\r\n\r\n");
    let status = str::from_utf8(&response[9..12]).unwrap().parse().unwrap();
    (status, response.split_off(end.unwrap() + 4))
}

fn page(port: u16, path: &str) -> String {
    String::from_utf8(get(port, path).1).unwrap()
}

fn images(port: u16, path: &str) -> Vec<String> {
    let page = page(port, path);
    let sources = page.split(" src=\"").skip(1);
    sources
        .map(|rest| rest.split('"').next().unwrap().to_owned())
        .collect()
}

fn count_files(node: &Node, folder: &str) -> usize {
    let folder = node.home.join("blobs").join(folder);
    fs::read_dir(folder).map_or(0, Iterator::count)
}

/// Returns the ports of the staff pages and the public page.
fn enable_pages(node: &Node) -> (u16, u16) {
    let (staff, public) = (free_port(), free_port());
    for (key, value) in [
        ("assets.keep_copies", "false"),
        ("web.enabled", "true"),
        ("web.listen", &format!("127.0.0.1:{staff}")),
        ("web.public", "https://www.kreis.example/"),
        ("web.public_listen", &format!("127.0.0.1:{public}")),
        ("web.legal_notice", "https://www.kreis.example/a"),
        ("web.privacy_statement", "https://www.kreis.example/b"),
    ] {
        node.set(key, value);
    }
    (staff, public)
}

/// Publishes software from 2018 that has `readme` instead of a description.
fn publish_software(node: &Node, version: &str, readme: &str) {
    let folder = node.home.join("drafts/kuubu");
    fs::create_dir_all(folder.join("docs")).unwrap();
    fs::write(folder.join("README.md"), readme).unwrap();
    fs::write(folder.join("docs/erste schritte.md"), "Entpacken").unwrap();
    let draft = format!(
        r#"kind = "asset"
title = "kuubu"
summary = "Portal für das Ehrenamt."
type = "software"
licence = "MIT"
version = "{version}"
released = 2018-03-04
searchable = false
files = [{{ path = "README.md", role = "main" }}, {{ path = "docs", role = "documentation" }}]"#
    );
    node.write_draft("kuubu", &draft);
    node.publish();
}

#[test]
fn site_has_our_pictures_although_no_pages_are_served() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let folder = node.home.join("drafts/kuubu");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("start.png"), LOGO).unwrap();
    fs::write(folder.join("main.py"), "print(1)").unwrap();
    let draft = r#"kind = "asset"
title = "kuubu"
summary = "Portal für das Ehrenamt."
type = "software"
licence = "MIT"
files = [{ path = "main.py", role = "main" }, { path = "start.png", role = "screenshot", label = "Start" }]"#;
    node.write_draft("kuubu", draft);
    node.publish();

    let site = town.folder().join("site");
    node.run(&["export", "site", site.to_str().unwrap()]).ok();
    let entry = site.join("entries/uelzen/kuubu");
    let page = fs::read_to_string(entry.join("index.html")).unwrap();
    let source = page.split(" src=\"").nth(1).expect(&page);
    assert!(entry.join(source.split('"').next().unwrap()).is_file());
}

#[test]
fn readme_comes_and_goes_with_the_pictures() {
    let mut town = Town::founded(2);
    let (_, own_public) = enable_pages(&town.nodes[0]);
    let (staff, public) = enable_pages(&town.nodes[1]);
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    let [uelzen, reader] = &town.nodes[..] else {
        unreachable!()
    };
    let readme =
        "Zwergotter ![x](https://evil.example/a.png) [Hilfe](./docs/erste%20schritte.md#a)";
    publish_software(uelzen, "1", readme);

    let has_readme = |port| page(port, ENTRY).contains("Zwergotter");
    wait_for("the README", || has_readme(staff));
    let text = page(staff, ENTRY);
    assert!(text.contains(">docs/</a>") && !text.contains("erste schritte"));
    assert!(!text.contains("evil"));
    assert_eq!(count_files(reader, "kept"), 0);
    for path in [ENTRY, "/entries"] {
        let text = page(staff, &format!("{path}?lang=de"));
        assert!(text.contains("erschienen am 04.03.2018"), "{text}");
    }

    wait_for("the publisher's public page", || has_readme(own_public));
    assert!(!has_readme(public));
    assert!(!page(public, &format!("{ENTRY}.json")).contains("Zwergotter"));

    let help = format!("{ENTRY}/read/docs/erste%20schritte.md");
    assert!(
        text.contains(&format!("<a href=\"{help}\">Hilfe</a>")),
        "{text}"
    );
    assert!(page(staff, &help).contains("Entpacken"));
    let by_itself = page(staff, &format!("{ENTRY}/read/README.md"));
    assert!(
        by_itself.contains(&format!("<a href=\"{help}\">Hilfe</a>")),
        "{by_itself}"
    );

    uelzen.withdraw("kuubu", "personal-data");
    wait_for("the erasure", || count_files(reader, "pictures") == 0);
}

#[test]
fn stopped_node_shows_a_readme_unless_oversized_or_recalled() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let has_readme = || {
        node.line("show uelzen/kuubu --json")
            .stdout
            .contains("Ottern")
    };
    let largest = "Ottern. ".repeat(128 * 1024 / 8);

    publish_software(node, "1", &format!("{largest}!"));
    assert!(!has_readme());
    publish_software(node, "2", &largest);
    assert!(has_readme());
    node.line("recall kuubu --all --reason Fehler. --yes").ok();
    assert!(!has_readme());
}

#[test]
fn other_nodes_serve_sanitised_pictures() {
    let mut town = Town::founded(2);
    let (staff, public) = enable_pages(&town.nodes[1]);
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    let [uelzen, reader] = &town.nodes[..] else {
        unreachable!()
    };
    // Longer than one chunk group.
    let polyglot = [LOGO, "<script>evil</script>".repeat(1000).as_bytes()].concat();
    let files: [(&str, &[u8]); 6] = [
        ("logo.png", &polyglot),
        ("bilder/a.png", b"<svg onload='evil'/>"),
        ("bilder/b.svg", b"<svg onload='evil'/>"),
        ("bilder/c.png", LOGO),
        (
            "texte/groß.md",
            b"# Gr\xc3\xbc\xc3\x9fe\r\n<script>evil</script>",
        ),
        ("texte/leer.txt", b""),
    ];
    for (path, bytes) in files {
        let path = uelzen.home.join("drafts/kuubu").join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, bytes).unwrap();
    }
    let (fields, _) = DRAFT.split_once("files = ").unwrap();
    uelzen.write_draft("kuubu", &format!("{fields}{FILES}"));
    uelzen.publish();

    // They arrive before anybody has opened a page.
    wait_for("the pictures", || count_files(reader, "pictures") == 1);
    wait_for("the gallery", || images(staff, ENTRY).len() == 2);
    let shown = images(staff, ENTRY);
    assert_eq!(images(public, ENTRY), shown);
    wait_for("the logo in a list", || {
        images(staff, "/entries?q=kuubu") == shown[..1]
    });
    for (port, source) in [staff, public].into_iter().zip(&shown) {
        let (status, png) = get(port, source);
        assert!(status == 200 && png.starts_with(b"\x89PNG") && png != LOGO);
        assert!(!png.windows(4).any(|bytes| bytes == b"evil"));
    }
    let [read, archive] =
        ["read/texte/gro%C3%9F.md", "files.zip"].map(|end| format!("{ENTRY}/{end}"));
    assert_eq!([&read, &archive].map(|path| get(public, path).0), [404; 2]);
    assert_eq!(
        count_files(reader, "files") + count_files(reader, "kept"),
        0
    );

    let text = page(staff, &read);
    assert!(
        text.contains("<h2>Grüße</h2>") && !text.contains("<script"),
        "{text}"
    );
    let zip = town.folder().join("kuubu.zip");
    let download = Command::new("curl")
        .args(["-sSf", "--noproxy", "*", "-o"])
        .arg(&zip)
        .arg(format!("http://localhost:{staff}{archive}"))
        .status();
    assert!(download.unwrap().success());
    let unpack = Command::new("python3")
        .args(["-m", "zipfile", "-e"])
        .args([&zip, town.folder()])
        .status();
    assert!(unpack.unwrap().success());
    for (path, bytes) in files {
        let unpacked = town.folder().join("uelzen-kuubu-2.1.0").join(path);
        // The pictures belong to the asset, and not to its release.
        let expected = path.starts_with("texte/").then_some(bytes);
        assert_eq!(fs::read(unpacked).ok().as_deref(), expected, "{path}");
    }

    let wait_gone = |why: &str| {
        wait_for(why, || count_files(reader, "pictures") == 0);
        assert_eq!([staff, public].map(|port| get(port, &shown[0]).0), [404; 2]);
        assert!(images(staff, ENTRY).is_empty());
    };
    let wait_back = |why: &str| wait_for(why, || get(staff, &shown[0]).0 == 200);
    let run = |node: &Node, args: &[&str]| node.run(&[args, &["--yes"]].concat()).ok();
    run(
        uelzen,
        &["recall", "kuubu", "--all", "--reason", "Sicherheitslücke."],
    );
    wait_gone("the recall");
    let is_reported = || failed_check(reader, "pictures").is_some();
    assert!(!is_reported(), "invalid pictures are not our failure");
    let obstacle = reader.home.join("blobs/pictures");
    fs::remove_dir(&obstacle).unwrap();
    fs::write(&obstacle, "").unwrap();
    run(uelzen, &["recall", "kuubu", "--all-clear", "Fehlalarm."]);
    wait_for("the failed check", is_reported);
    fs::remove_file(&obstacle).unwrap();
    wait_for("the recovery", || !is_reported());
    wait_back("the all-clear");
    run(reader, &["trust", "uelzen", "--block"]);
    wait_gone("the block");
    run(reader, &["trust", "uelzen", "--forget"]);
    wait_back("the end of the block");
    uelzen.withdraw("kuubu", "personal-data");
    wait_gone("the withdrawal");
}
