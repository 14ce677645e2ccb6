//! Public HTTP endpoints: metrics, and the node's own catalog as RDF.

use std::io::Write as _;
use std::process::{Command, Stdio};

use crate::prerequisites::python;
use crate::town::{CURL_STALL, Node, Town, free_port, service, wait_for};

pub(crate) const SOFTWARE: &str = r#"kind = "asset"
title = { de = "KUUBU", en = "KUUBU room finder" }
summary = "Räume und Plätze im Landkreis finden und buchen."
description = "KUUBU zeigt freie Räume und Plätze im Landkreis auf einer Karte und lässt sie buchen: Arbeitsplätze, Säle, Grillplätze und Werkstätten, von Gemeinden, Vereinen und Betrieben eingestellt, mit Zeiten, Preisen und Ausstattung."
tasks = ["vhs"]
contact = { role = "Stabsstelle Digitalisierung", email = "digital@uelzen.example" }
state = "operation"
type = "software"
licence = "EUPL-1.2"
version = "2.4.0"
privacy = "none"
maintenance = { type = "internal" }
repository = "https://code.example/uelzen/kuubu"
[software]
platforms = ["web"]
type = "standalone/web"
languages = ["de"]
localisation_ready = true
"#;

/// Requests `path` with curl. Returns the status, media type and body.
pub(crate) fn get(port: u16, path: &str, extra: &[&str]) -> (u16, String, String) {
    let url = format!("http://127.0.0.1:{port}{path}");
    let written = "\n%{http_code}\n%{content_type}";
    let ran = Command::new("curl")
        .args([
            "--silent",
            "--globoff",
            "--speed-time",
            CURL_STALL,
            "--write-out",
            written,
        ])
        .args(extra)
        .arg(url)
        .output()
        .unwrap();
    let text = String::from_utf8_lossy(&ran.stdout);
    let (rest, kind) = text.rsplit_once('\n').unwrap();
    let (body, code) = rest.rsplit_once('\n').unwrap();
    (
        code.parse().unwrap_or_default(),
        kind.to_owned(),
        body.to_owned(),
    )
}

#[test]
fn metrics_endpoint_requires_a_token() {
    let mut town = Town::founded(1);
    let port = free_port();
    let node = &mut town.nodes[0];
    std::fs::write(node.home.join("token"), "geheim\n").unwrap();
    for (key, value) in [
        ("metrics.enabled", "true"),
        ("metrics.listen", &format!("127.0.0.1:{port}")),
        ("metrics.token_file", "token"),
        ("health.disk_free_min", "1000TiB"),
    ] {
        node.run(&["config", "set", key, value]).ok();
    }
    node.start();
    node.wait_ready();
    assert_eq!(get(port, "/health/live", &[]).0, 200);
    let (code, _, ready) = get(port, "/health/ready?lang=de", &[]);
    assert!(
        code == 200
            && ready.contains(
                r#""id":"disk_low","level":"warning","message":"auf dem Datenträger sind nur noch "#
            ),
        "{ready}"
    );
    assert_eq!(get(port, "/metrics", &[]).0, 401);
    let (code, kind, text) = get(
        port,
        "/metrics",
        &["--header", "Authorization: Bearer geheim"],
    );
    assert!(
        code == 200 && kind.starts_with("application/openmetrics-text"),
        "{code} {kind}"
    );
    assert!(
        text.ends_with("# EOF\n") && text.contains("kreisnetz_check{id=\"disk_low\"} 1\n"),
        "{text}"
    );
}

#[test]
#[ignore = "needs Python"]
fn metrics_are_accepted_by_the_prometheus_parser() {
    let python = python();
    let mut town = Town::founded(1);
    let port = free_port();
    let node = &mut town.nodes[0];
    // Low disk space adds a failed check to the metrics.
    node.start_with(&[
        ("KREISNETZ_HEALTH__DISK_FREE_MIN", "1000TiB"),
        ("KREISNETZ_METRICS__ENABLED", "true"),
        ("KREISNETZ_METRICS__LISTEN", &format!("127.0.0.1:{port}")),
    ]);
    node.wait_ready();
    let (_, _, text) = get(port, "/metrics", &[]);
    let script = "import sys\nfrom prometheus_client.openmetrics.parser import text_string_to_metric_families as families\n\
                  print(*sorted(f'{found.name}:{found.type}' for found in families(sys.stdin.read())))";
    let mut parser = Command::new(python);
    let mut parser = parser
        .args(["-c", script])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    parser
        .stdin
        .take()
        .unwrap()
        .write_all(text.as_bytes())
        .unwrap();
    let read = parser.wait_with_output().unwrap();
    let names = String::from_utf8(read.stdout).unwrap();
    assert!(read.status.success(), "{text}");
    for name in [
        "build:info",
        "check:gauge",
        "peers:gauge",
        "publishers:gauge",
        "ready:gauge",
        "store_bytes:gauge",
    ] {
        assert!(
            names.contains(&format!("kreisnetz_{name}")),
            "{name}: {names}"
        );
    }
}

pub(crate) fn restart_with_web(node: &mut Node) -> u16 {
    let port = free_port();
    assert_eq!(node.stop(), 0);
    node.run(&["config", "set", "web.enabled", "true"]).ok();
    node.run(&["config", "set", "web.listen", &format!("127.0.0.1:{port}")])
        .ok();
    node.start();
    node.wait_ready();
    // The node responds with 503 until its peers confirm that none of them has a newer version of
    // the node's own catalog. It responds with 404 if nothing is published.
    wait_for("the catalog to become available", || {
        match get(port, "/dcat/catalog.ttl", &[]).0 {
            503 => false,
            200 | 404 => true,
            code => panic!("{code}"),
        }
    });
    port
}

#[test]
fn serves_own_catalog_as_dcat() {
    let mut town = Town::started(2);
    let uelzen = &town.nodes[0];
    uelzen.write_draft("kuubu", SOFTWARE);
    uelzen.publish();
    assert_eq!(town.nodes[1].slug, "luechow-dannenberg");
    town.nodes[1].write_draft("rufbus", &service("Rufbus der Dörfer"));
    town.nodes[1].write_draft(
        "raumplan",
        &SOFTWARE
            .replace("KUUBU", "Raumplan")
            .replace("kuubu", "raumplan"),
    );
    town.nodes[1].publish();
    wait_for("the entry at the neighbour", || {
        !town.nodes[1].search("kuubu").is_empty()
    });
    let port = restart_with_web(&mut town.nodes[1]);

    let (code, kind, turtle) = get(port, "/dcat/catalog.ttl", &[]);
    assert_eq!((code, kind.as_str()), (200, "text/turtle"));
    assert!(turtle.contains("dcat:Catalog"), "{turtle}");
    assert_eq!(get(port, "/dcat/catalog.ttl?after=", &[]).2, turtle);
    assert_eq!(
        get(port, "/dcat/catalog", &[]).2,
        turtle,
        "the catalog URI resolves without an extension"
    );
    assert_eq!(
        get(
            port,
            "/dcat/catalog",
            &["--header", "Accept: application/rdf+xml"]
        )
        .1,
        "application/rdf+xml"
    );
    let (code, kind, one) = get(port, "/dcat/entry/raumplan", &[]);
    assert_eq!((code, kind.as_str()), (200, "text/turtle"));
    assert!(one.contains("/raumplan"), "{one}");
    assert_eq!(
        get(port, "/dcat/entry/rufbus", &[]).0,
        404,
        "a service is no dataset"
    );
    assert!(
        get(port, "/dcat/entry/raumplan.rdf", &[])
            .2
            .contains("<rdf:RDF")
    );
    assert_eq!(
        (
            get(port, "/dcat/entry/nichts.ttl", &[]).0,
            get(port, "/dcat/entry/raumplan.exe", &[]).0
        ),
        (404, 404)
    );
    // Another county's slug gets a plain 404, without suggestions.
    assert_eq!(get(port, "/dcat/entry/kuubu.ttl", &[]).0, 404);
    let (code, _, body) = get(port, "/dcat/entry/kuubu/files/a.csv", &[]);
    assert!(code == 404 && !body.contains("uelzen"), "{code} {body}");

    for (path, code) in [
        ("/dcat/catalog.ttl?seite=1", 400),
        ("/dcat/entry/rufbus?lang=de", 400),
    ] {
        assert_eq!(
            get(port, path, &[]).0,
            code,
            "unknown parameters are rejected: {path}"
        );
    }
    assert_eq!(
        get(port, "/v1/status", &[]).0,
        404,
        "the control API is not exposed"
    );
    let (_, _, headers) = get(port, "/dcat/catalog.ttl", &["--head"]);
    assert!(
        headers.contains("content-security-policy: default-src 'none'")
            && headers.contains("nosniff"),
        "{headers}"
    );
}

const BUDGET: &str = r#"kind = "asset"
title = "Haushalt in Zahlen"
summary = "Erträge und Aufwendungen des Kreises als Tabelle."
description = "Die Tabelle nennt Erträge und Aufwendungen des Kreises nach Produkten und Jahren, so wie der Kreistag sie beschlossen hat. Sie lässt sich mit jeder Tabellenkalkulation öffnen und mit den Tabellen anderer Kreise vergleichen."
tasks = ["online-antraege"]
type = "dataset"
state = "operation"
licence = "CC0-1.0"
version = "2026"
privacy = "none"
maintenance = { type = "internal" }
files = [{ path = "haushalt 2026.csv", role = "main" }]
"#;

#[test]
fn downloaded_file_matches_its_dcat_record() {
    let mut town = Town::founded(2);
    // Disable stewardship, or Uelzen would fetch the manifest automatically.
    town.nodes[0].start_with(&[("KREISNETZ_ASSETS__STEWARD", "false")]);
    town.nodes[1].start();
    town.nodes.iter().for_each(Node::wait_ready);
    let port = restart_with_web(&mut town.nodes[1]);
    let base = format!("http://127.0.0.1:{port}");
    let [uelzen, luechow] = &town.nodes[..] else {
        unreachable!()
    };
    let node = luechow.text_of("node");
    luechow.write_draft(
        "node",
        &node.replacen(
            "title = ",
            &format!("export_url = \"{base}/\"\ntitle = "),
            1,
        ),
    );
    let table = "Jahr;Ertrag\n2026;1250000\n".repeat(20_000);
    std::fs::create_dir_all(luechow.home.join("drafts/haushalt")).unwrap();
    std::fs::write(
        luechow.home.join("drafts/haushalt/haushalt 2026.csv"),
        &table,
    )
    .unwrap();
    luechow.write_draft("haushalt", BUDGET);
    luechow.publish();

    let turtle = get(port, "/dcat/catalog.ttl", &[]).2;
    let address = format!("{base}/dcat/entry/haushalt/files/haushalt%202026.csv");
    assert!(
        turtle.contains(&format!("dcat:downloadURL <{address}>")),
        "{turtle}"
    );
    assert!(
        turtle.contains(&format!("dcat:byteSize \"{}\"", table.len()))
            || turtle.contains(&format!("dcat:byteSize {}", table.len()))
    );
    let fetched = town.folder().join("geholt.csv");
    let curl = |extra: &[&str]| {
        let mut curl = Command::new("curl");
        curl.args(["--silent", "--fail", "--speed-time", CURL_STALL, "--output"])
            .arg(&fetched)
            .args(extra)
            .arg(&address);
        assert!(curl.status().unwrap().success(), "{extra:?}");
        std::fs::read(&fetched).unwrap()
    };
    assert_eq!(curl(&[]), table.as_bytes());
    let sum = Command::new("sha256sum")
        .arg(&fetched)
        .output()
        .unwrap()
        .stdout;
    let sum = String::from_utf8(sum).unwrap();
    let digest = sum.split(' ').next().unwrap();
    assert!(
        digest.len() == 64 && turtle.contains(&format!("spdx:checksumValue \"{digest}\"")),
        "{digest} {turtle}"
    );
    assert_eq!(curl(&["--range", "12-"]), &table.as_bytes()[12..]);
    for missing in [
        "haushalt/files/nichts.csv",
        "haushalt/files/..%2Fnode.toml",
        "nichts/files/a.csv",
        // A reference is not accepted in place of a slug.
        "entries%2Fluechow-dannenberg%2Fhaushalt/files/haushalt%202026.csv",
        "luechow-dannenberg%2Fhaushalt.ttl",
    ] {
        assert_eq!(
            get(port, &format!("/dcat/entry/{missing}"), &[]).0,
            404,
            "{missing}"
        );
    }

    wait_for("the table at the neighbour", || {
        !uelzen.search("Haushalt").is_empty()
    });

    let of_uelzen = uelzen
        .run(&["export", "dcat", "--publisher", "luechow-dannenberg"])
        .ok()
        .stdout;
    assert!(
        of_uelzen.contains(&format!("dcat:accessURL <{base}/dcat/entry/haushalt>")),
        "{of_uelzen}"
    );
    assert!(
        !of_uelzen.contains("downloadURL"),
        "no download URLs without the manifest: {of_uelzen}"
    );
}
