//! The public page and the staff page of one node, each below a sub-path.

use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::net::TcpStream;

use crate::assets::write_asset;
use crate::town::{Node, Town, free_port, service, wait_for};

const ORIGIN: &str = "https://www.uelzen.example";
const PORTAL: &str = "https://portal.uelzen.example";

/// Sends a GET over loopback and returns the status and the raw response.
fn get(port: u16, path: &str, headers: &str) -> (u16, String) {
    let mut stream = TcpStream::connect(("127.0.0.1", port)).unwrap();
    let request = format!("GET {path} HTTP/1.1\r\n{headers}\r\nConnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).unwrap();
    let mut response = Vec::new();
    stream.read_to_end(&mut response).unwrap();
    let response = String::from_utf8_lossy(&response).into_owned();
    (response[9..12].parse().unwrap(), response)
}

/// Crawls the pages below `base`, and asserts that every link works and stays below `base`.
fn crawl(port: u16, base: &str, starts: &[&str]) -> BTreeMap<String, String> {
    let mut queue: Vec<_> = starts.iter().map(|path| format!("{base}{path}")).collect();
    let mut pages = BTreeMap::new();
    while let Some(link) = queue.pop() {
        assert!(link.starts_with(&format!("{base}/")), "{link}");
        let key = link.split('=').next().unwrap().to_owned();
        if pages.contains_key(&key) || key.ends_with("?lang") {
            continue;
        }
        let (status, page) = get(port, &link, "Host: localhost");
        // Comparing needs a selection.
        assert!(
            status == 200 || link.ends_with("/compare"),
            "{link}: {page}"
        );
        for marker in ["href=\"", "action=\"", "<loc>"] {
            let targets = page.split(marker).skip(1).filter_map(|rest| {
                let target = rest.split(['"', '<']).next()?.replace("&#38;", "&");
                let target = target.trim_start_matches(ORIGIN).split('#').next()?;
                (!target.is_empty() && !target.contains(':')).then(|| target.to_owned())
            });
            queue.extend(targets);
        }
        pages.insert(key, page);
    }
    pages
}

fn configure(node: &Node, public: u16, staff: u16) {
    node.set("web.public", &format!("{ORIGIN}/katalog/"));
    node.set("web.public_listen", &format!("127.0.0.1:{public}"));
    node.set("web.legal_notice", "https://uelzen.example/impressum");
    let refused = node.line("run --json").fails(13, "config_invalid");
    assert!(refused.to_string().contains("web.privacy_statement"));
    node.set(
        "web.privacy_statement",
        "https://uelzen.example/datenschutz",
    );
    node.set("web.enabled", "true");
    node.set("web.listen", &format!("127.0.0.1:{staff}"));
    node.set("web.base_path", "/intern");
    node.set("web.allowed_hosts", "geheim.intranet");
    node.set("web.frame_ancestors", PORTAL);
    node.set("mail.from", "geheim@uelzen.example");
    node.set("assets.keep_copies", "false");
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn public_pages_leak_no_private_data() {
    let mut town = Town::founded(2);
    let (public, staff) = (free_port(), free_port());
    configure(&town.nodes[0], public, staff);
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    town.join("03351", "celle");
    let [uelzen, member, guest] = &town.nodes[..] else {
        unreachable!()
    };
    for node in [uelzen, member] {
        write_asset(node, 4, 100);
    }
    uelzen.publish_service("bus", "Rufbus & Taxi");
    member.publish();
    let foreign = format!("{}/kuubu", member.slug);
    uelzen.wait_title(&foreign, "kuubu");
    uelzen.write_draft("entwurf", &service("Geheimer Entwurf"));
    let guest_id = guest.publisher("self")["publisher"]["id"].clone();
    let guest_id = guest_id.as_str().unwrap();
    guest.publish_service("geheimdienst", "Geheimer Rufbus");
    wait_for("the guest's application", || {
        uelzen.line("pending --json").stdout.contains(guest_id)
    });
    wait_for("the search index", || {
        uelzen.search("rufbus") == ["uelzen/bus"]
    });

    let get_public = |path: &str| get(public, &format!("/katalog{path}"), "Host: evil.example");
    let starts = ["/", "/sitemap.xml", "/robots.txt", "/entries?q=rufbus"];
    let pages = crawl(public, "/katalog", &starts);
    let home = uelzen.home.to_str().unwrap();
    for (link, page) in &pages {
        let lower = page.to_lowercase();
        for secret in [
            "geheim", "celle", guest_id, home, "12d3koo", "\"own\"", "\"ours\"",
        ] {
            assert!(
                !lower.contains(&secret.to_lowercase()),
                "{link} has {secret}: {page}"
            );
        }
        assert!(page.contains("access-control-allow-origin: *"), "{link}");
        if page.contains("content-type: text/html") {
            assert!(
                !page.contains("<script") && !page.contains("method=\"post\""),
                "{link}"
            );
            assert!(
                page.contains("/impressum") && page.contains("/datenschutz"),
                "{link}"
            );
            assert!(
                page.contains(&format!("frame-ancestors {PORTAL}")),
                "{link}"
            );
        }
    }
    for (path, expected) in [
        (
            "/entries/uelzen/bus",
            "https://schema.org/GovernmentService",
        ),
        ("/entries/uelzen/kuubu/files/daten/eins.txt", "eins.txt"),
        ("/entries.atom", "<title>kuubu</title>"),
        ("/entries.atom?q", "<title>Rufbus &#38; Taxi"),
        ("/invitation.txt", "\r\n\r\nkreisnetz:/"),
        ("/opensearch.xml", "/katalog/entries?q={searchTerms}"),
        (
            "/robots.txt",
            "Sitemap: https://www.uelzen.example/katalog/",
        ),
        ("/sitemap.xml?publisher", "/kuubu</loc>"),
    ] {
        let page = pages.get(&format!("/katalog{path}")).expect(path);
        assert!(page.contains(expected), "{path}: {page}");
    }
    for path in [
        "/new",
        "/new.atom",
        "/status",
        "/contribute",
        "/edit/",
        "/entries?kind=node",
        "/entries/uelzen/node.json",
        "/entries/uelzen/entwurf",
        "/entries/self/bus",
        "/publishers/celle",
        &format!("/entries/{guest_id}/geheimdienst.json"),
        &format!("/entries/{foreign}/files/daten/eins.txt"),
    ] {
        assert_eq!(get_public(path).0, 404, "{path}");
    }
    let kept = std::fs::read_dir(uelzen.home.join("blobs/kept")).unwrap();
    assert_eq!(kept.count(), 1, "only the own asset is stored");

    let pages = crawl(staff, "/intern", &["/status"]);
    assert!(pages["/intern/entries/uelzen/bus"].contains("Rufbus"));
    assert!(pages["/intern/"].contains(&format!("frame-ancestors {PORTAL}")));
    assert!(!pages.values().any(|page| page.contains("access-control-")));
    for (headers, status) in [
        ("Host: localhost\r\nX-Forwarded-For: 10.0.0.7", 421),
        ("Host: geheim.intranet", 403),
        ("Host: geheim.intranet\r\nX-Forwarded-For: 203.0.113.7", 403),
        ("Host: geheim.intranet\r\nX-Forwarded-For: 10.0.0.7", 200),
    ] {
        assert_eq!(get(staff, "/intern/status", headers).0, status, "{headers}");
    }
}

#[test]
fn slow_readers_block_no_other_download() {
    let mut town = Town::founded(1);
    let (public, staff) = (free_port(), free_port());
    let node = &mut town.nodes[0];
    configure(node, public, staff);
    node.start();
    node.wait_ready();
    // More than the buffers of a connection hold.
    crate::durability::publish(node, "kuubu", 8 << 20);

    let file = "/katalog/entries/uelzen/kuubu/files/daten.bin";
    wait_for("the file", || get(public, file, "Host: a").0 == 200);
    let targets = [
        (public, file),
        (public, "/katalog/entries/uelzen/kuubu/files.zip"),
        (staff, "/intern/entries/uelzen/kuubu/files.zip"),
    ];
    let mut stalled = Vec::new();
    for (port, path) in targets.into_iter().cycle().take(18) {
        let mut stream = TcpStream::connect(("127.0.0.1", port)).unwrap();
        write!(stream, "GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n").unwrap();
        let mut status = [0; 12];
        stream.read_exact(&mut status).unwrap();
        assert_eq!(&status, b"HTTP/1.1 200");
        stalled.push(stream);
    }
}

#[test]
fn live_page_of_a_reader_names_its_contact() {
    let town = Town::started(1);
    let mut portal = town.visitor("portal");
    let invitation = crate::connecting::invitation(&town.nodes[0]);
    portal.run(&["connect", &invitation]).ok();
    let port = free_port();
    for (key, value) in [
        ("node.contact", "portal@kreis.example"),
        ("web.legal_notice", "https://kreis.example/impressum"),
        ("web.privacy_statement", "https://kreis.example/datenschutz"),
        ("web.public", "https://kreis.example/katalog/"),
        ("web.public_listen", &format!("127.0.0.1:{port}")),
    ] {
        portal.set(key, value);
    }
    portal.listen();
    portal.start();
    portal.wait_responsive();

    let (_, page) = get(port, "/katalog/accessibility", "Host: kreis.example");
    assert!(page.contains("portal@kreis.example"), "{page}");
    // The web server passes this path on from the root of its host.
    let (_, rules) = get(port, "/robots.txt", "Host: kreis.example");
    assert!(rules.contains("Disallow: /katalog/compare"), "{rules}");
}
