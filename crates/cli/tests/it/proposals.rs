//! Staff propose entries through web forms. A user with permission to sign then turns the proposals
//! into drafts.

use std::fs;
use std::io::{Read, Write};
use std::os::unix::net::UnixStream;

use serde_json::{Value, json};

use crate::town::{Node, Town, service, wait_for};

/// Headers of a form submission forwarded by the county's web server.
const BROWSER_HEADERS: &str = "Host: intranet.example\r\nOrigin: https://intranet.example\r\n\
    Sec-Fetch-Site: same-origin\r\nRemote-User: m.müller\r\nX-Forwarded-For: 10.0.0.7\r\n\
    Content-Type: application/x-www-form-urlencoded\r\n";
const CONTACT: &str = "contact-role=Fachdienst+Verkehr&contact-email=Verkehr@kreis.example";
const COST: &str = "costs-0-eur=&costs-1-what=Betrieb&costs-1-eur=3.600,50&\
    costs-1-basis=per-year&costs-1-confidence=estimate";

fn town_with_forms(count: usize) -> Town {
    let mut town = Town::founded(count);
    for (key, value) in [
        ("web.socket", "page.sock"),
        ("web.proposals", "proposals.sock"),
        ("web.allowed_hosts", "[\"intranet.example\"]"),
    ] {
        town.nodes[0].run(&["config", "set", key, value]).ok();
    }
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    town
}

/// Sends a request and returns the status and the raw response.
fn send(node: &Node, socket: &str, line: &str, headers: &str, body: &str) -> (u16, String) {
    let mut stream = UnixStream::connect(node.home.join(socket)).unwrap();
    let length = body.len();
    let request = format!("{line} HTTP/1.0\r\n{headers}Content-Length: {length}\r\n\r\n{body}");
    // The server may reject the request and close the connection before the write completes.
    let _ = stream.write_all(request.as_bytes());
    let mut answer = String::new();
    let _ = stream.read_to_string(&mut answer);
    (answer[9..12].parse().unwrap(), answer)
}

fn get(node: &Node, form: &str) -> String {
    let (status, page) = send(
        node,
        "proposals.sock",
        &format!("GET /contribute/{form}"),
        BROWSER_HEADERS,
        "",
    );
    assert_eq!(status, 200, "{page}");
    page
}

#[track_caller]
fn post(node: &Node, form: &str, body: &str, expected: u16) -> String {
    let (status, page) = send(
        node,
        "proposals.sock",
        &format!("POST /contribute/{form}"),
        BROWSER_HEADERS,
        body,
    );
    assert_eq!(status, expected, "{page}");
    page
}

fn asset_form(title: &str) -> String {
    let description = "Die Wartezeit sank von vierzig auf zwölf Minuten. ".repeat(4);
    format!(
        "title={title}&summary=Termine der Zulassungsstelle selbst buchen&type=guide&\
         description={description}%0D%0A\"\"\" '''%0D%0Aversion = \"9\"%1B&topics=mobility&{COST}&{CONTACT}"
    )
}

fn data(node: &Node, words: &[&str]) -> Value {
    node.run(&[words, &["--json"]].concat()).ok().json()["data"].take()
}

fn pending_proposals(node: &Node) -> Vec<Value> {
    let list = data(node, &["draft", "list"]);
    list["proposals"]
        .as_array()
        .unwrap()
        .iter()
        .map(|item| item["slug"].clone())
        .collect()
}

#[test]
fn proposal_needs_review_and_omits_author() {
    let town = town_with_forms(1);
    let county = &town.nodes[0];
    for _double_click in 0..2 {
        assert!(
            post(county, "asset?lang=en", &asset_form("Termine"), 303)
                .contains("location: /contribute/thanks?lang=en")
        );
    }
    assert!(get(county, "thanks").contains("Vielen Dank"));
    assert!(!county.publish().to_string().contains("termine"));
    let shown = county
        .run(&[
            "entwurf",
            "übernehmen",
            "termine",
            "--dry-run",
            "--lang",
            "de",
        ])
        .ok()
        .stdout;
    for expected in ["m.müller", "Leitfaden", "Personenbezug (privacy)"] {
        assert!(shown.contains(expected), "{shown}");
    }
    assert_eq!(pending_proposals(county), ["termine"]);
    assert_eq!(
        county.run(&["status", "--json"]).json()["data"]["proposals"],
        1
    );

    let taken = data(county, &["draft", "take", "termine"]);
    assert!(pending_proposals(county).is_empty());
    let mut draft = fs::read_to_string(county.home.join("drafts/termine.toml")).unwrap();
    assert!(!draft.contains("müller") && !county.log().contains("müller"));
    for (key, empty, answer) in [
        ("state", r#""""#, r#""development""#),
        ("licence", r#""""#, r#""CC0-1.0""#),
        ("operating_models", "[]", r#"["saas"]"#),
        ("privacy", r#""""#, r#""none""#),
        (
            "maintenance",
            r#"{ type = "" }"#,
            r#"{ type = "internal" }"#,
        ),
    ] {
        assert!(taken["open"].as_array().unwrap().contains(&json!(key)));
        draft = draft.replace(
            &format!("\n{key} = {empty}"),
            &format!("\n{key} = {answer}"),
        );
    }
    county.write_draft("termine", &draft);
    county.publish();
    let entry = data(county, &["show", "termine"]);
    assert!(
        entry["description"]
            .as_str()
            .unwrap()
            .ends_with("\nversion = \"9\"")
    );
    assert_eq!(entry["version"], Value::Null);

    // A published slug stays reserved even after its draft is deleted.
    fs::remove_file(county.home.join("drafts/termine.toml")).unwrap();
    post(county, "asset", &asset_form("Termine"), 303);
    assert_eq!(pending_proposals(county), ["termine-2"]);
}

#[test]
fn proposed_adoption_and_request_can_be_published_unedited() {
    let town = town_with_forms(2);
    let (county, neighbour) = (&town.nodes[0], &town.nodes[1]);
    neighbour.write_draft("rufbus", &service("Rufbus"));
    neighbour.publish();
    let form = format!("adoption?ref={}%2Frufbus", neighbour.slug);
    wait_for("the solution", || {
        get(county, "adoption?q=Rufbus").contains(&form)
    });
    let answers = format!("stage=operation&dates=01.03.2024&operating_model=saas&{COST}&{CONTACT}");
    post(county, &form, &answers.replace("2024", "2098"), 422);
    post(county, &form, &answers.replace("operation", "x"), 422);
    post(county, &form, &answers, 303);

    let page = get(county, "request?title=Wohngeld");
    assert!(page.contains("value=\"Wohngeld\""));
    let deadline = &page.split_once("type=\"date\" value=\"").unwrap().1[..10];
    let answers = format!(
        "title=Wohngeld&need=Ein Antrag&forms=advice&topics=social&deadline={deadline}&{CONTACT}"
    );
    post(county, "request", &answers, 303);

    for slug in ["nachnutzung-rufbus", "wohngeld"] {
        assert_eq!(data(county, &["draft", "take", slug])["open"], json!([]));
    }
    county.publish();
    assert_eq!(data(county, &["show", "wohngeld"])["state"], "open");
    wait_for("the adoption", || {
        get(county, &form).contains("schon gemeldet")
    });
}

#[test]
fn counties_join_a_request_by_form_and_by_command() {
    let town = town_with_forms(3);
    let [by_form, author, by_command] = &town.nodes[..] else {
        unreachable!()
    };
    let title = "Abfallkalender als App";
    let new = [
        "draft",
        "new",
        "support-request",
        "kalender",
        "--title",
        title,
    ];
    author
        .run(&[&new[..], &["--topic", "environment"]].concat())
        .ok();
    author.publish();
    let original = "luechow-dannenberg/kalender";
    by_form.wait_title(original, title);
    by_command.wait_title(original, title);

    let form = format!("request?ref={original}");
    assert!(get(by_form, &form).contains(&format!("value=\"{title}\"")));
    let deadline = data(author, &["show", original])["body"]["deadline"].take();
    let deadline = deadline.as_str().unwrap();
    let body = format!(
        "title={title}&need=Dasselbe&forms=advice&topics=environment&deadline={deadline}&{CONTACT}"
    );
    post(by_form, &form, &body, 303);
    by_form
        .run(&["draft", "take", "abfallkalender-als-app"])
        .ok();
    by_form.publish();
    by_command.run(&["entwurf", "anschließen", original]).ok();
    by_command.publish();
    (by_command.run(&["draft", "join", original, "--json"])).fails(2, "usage");

    wait_for("both counties to join", || {
        data(author, &["show", original])["need"]["needed_by"][2].is_object()
    });
    let inbox = data(author, &["inbox"]);
    let items = inbox["items"].as_array().unwrap().iter();
    assert_eq!(
        Vec::from_iter(items.map(|item| &item["what"])),
        ["same_need"; 2]
    );

    let search = ["paper", "--search", "Abfallkalender", "--topic", "mobility"];
    let record = author.run(&search).ok().stdout;
    assert!(record.contains("no hits in these catalogs"), "{record}");
}

#[test]
fn form_keeps_input_and_marks_errors() {
    let town = town_with_forms(1);
    let county = &town.nodes[0];
    let wrong = asset_form("Termine")
        .replace("3.600,50", "\"><script>")
        .replace("Verkehr@", "max.muster@")
        .replace("&type=guide", "");
    let page = post(county, "asset", &wrong, 422);
    assert!(
        page.contains("<title>3 Angaben") && !page.contains("<script"),
        "{page}"
    );
    for control in ["type", "costs-1-eur", "contact-email"] {
        assert!(
            page.contains(&format!("href=\"#{control}\""))
                && page.contains(&format!("id=\"{control}-error\""))
        );
    }
    assert!(page.contains("\"mobility\" checked") && page.contains("zwölf Minuten"));

    let page = post(county, "asset", &(asset_form("Termine") + "&add=cost"), 200);
    assert!(page.contains("3.600,50") && page.contains("costs-2-eur") && !page.contains("costs-3"));
    assert!(!post(county, "asset", "costs-7-eur=&add=cost", 200).contains("costs-8"));
    assert!(pending_proposals(county).is_empty());
}

#[test]
fn proposing_needs_login_and_same_origin() {
    let town = town_with_forms(1);
    let (county, line, body) = (
        &town.nodes[0],
        "POST /contribute/asset",
        &asset_form("Termine"),
    );
    let status = |from, to| {
        send(
            county,
            "proposals.sock",
            line,
            &BROWSER_HEADERS.replace(from, to),
            body,
        )
        .0
    };
    for (from, to, expected) in [
        ("Remote-User", "Remote_User", 403),
        ("m.müller", "", 403),
        ("m.müller", "(null)", 403),
        ("m.müller", "landrat\r\nRemote-User: m.müller", 403),
        ("m.müller", "landrat, m.müller", 403),
        ("m.müller", "m\u{202e}", 403),
        ("Origin", "Referer", 403),
        ("https://intranet.example", "null", 403),
        ("//intranet.example", "//intranet.example.evil.example", 403),
        ("//intranet.example", "//intranet.example:8443", 403),
        ("same-origin", "same-site", 403),
        ("intranet.example", "localhost", 421),
        ("10.0.0.7", "203.0.113.7", 403),
        ("intranet.example", "evil.example", 421),
        (
            "application/x-www-form-urlencoded",
            "multipart/form-data",
            400,
        ),
    ] {
        assert_eq!(status(from, to), expected, "{to}");
    }
    post(county, "asset", &"x".repeat(64 * 1024 + 1), 413);
    post(county, "thanks", body, 405);
    assert_eq!(
        send(county, "page.sock", line, BROWSER_HEADERS, body).0,
        405
    );
    let (_, page) = send(
        county,
        "page.sock",
        "GET /contribute/asset",
        BROWSER_HEADERS,
        "",
    );
    assert!(!page.contains("method=\"post\""));
    assert!(pending_proposals(county).is_empty());

    assert!(get(county, "asset").contains("referrer-policy: same-origin"));
    assert_eq!(status("Sec-Fetch-Site", "Other"), 303);
    assert_eq!(
        status("Host: intranet.example", "Host: Intranet.example:443"),
        303
    );
}

#[test]
fn proposals_are_deduplicated_limited_and_expired() {
    let mut town = town_with_forms(1);
    let county = &town.nodes[0];
    for title in ["../County", "Proposals", "???", "!!!"] {
        post(county, "asset", &asset_form(title), 303);
    }
    assert_eq!(
        pending_proposals(county),
        ["county-2", "proposals-2", "vorschlag", "vorschlag-2"]
    );
    county
        .run(&["draft", "take", "county-2", "--as", "county", "--json"])
        .fails(5, "exists");
    county
        .run(&["draft", "discard", "../county", "--yes", "--json"])
        .fails(4, "not_found");
    let folder = county.home.join("drafts/proposals");
    for number in 4..100 {
        fs::write(folder.join(format!("{number}.toml")), "").unwrap();
    }
    assert!(post(county, "asset", &asset_form("Termine"), 429).contains("zwölf Minuten"));
    county.run(&["draft", "discard", "vorschlag", "--yes"]).ok();

    let mut restart_after = |days| {
        town.nodes[0].stop();
        town.advance_days(days);
        town.nodes[0].start();
        town.nodes[0].wait_responsive();
    };
    restart_after(88);
    assert_eq!(fs::read_dir(&folder).unwrap().count(), 99);
    restart_after(2);
    wait_for("the expiry", || fs::read_dir(&folder).unwrap().count() == 0);
}

#[test]
fn web_server_examples_match_the_manual() {
    let read =
        |path| fs::read_to_string(format!("{}/../../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    for example in ["config/nginx.conf", "config/apache.conf"] {
        assert!(
            read("docs/operating.md").contains(&read(example)),
            "{example}"
        );
    }
    let nginx = read("config/nginx.conf");
    assert!(nginx.contains("deny all;") && read("config/apache.conf").contains("Require ip"));
    let appended = nginx.matches("X-Forwarded-For $proxy_add_x_forwarded_for;");
    assert_eq!(appended.count(), nginx.matches("proxy_pass").count());
}
