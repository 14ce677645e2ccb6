//! Validates the software API against the JSON schemas of the Developers Italia API.

use std::cell::RefCell;
use std::io::Write;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use crate::portals::{SOFTWARE, get, restart_with_web};
use crate::prerequisites::python;
use crate::town::{Town, wait_for};

/// The response schemas of the software API.
const API: &str = include_str!("../data/software-api.json");

/// Slug, state and links of each software entry that the second node publishes.
const OTHER: [(&str, &str, &str); 3] = [
    (
        "mitfahrbank",
        "state = \"operation\"",
        "repository = \"https://code.example/lk/mitfahrbank.git\"\nsame_as = [\"https://old.example/bank\"]",
    ),
    (
        "altportal",
        "state = \"discontinued\"",
        "repository = \"https://code.example/lk/altportal\"",
    ),
    (
        "fachverfahren",
        "state = \"operation\"",
        "links = [{ rel = \"homepage\", url = \"https://kreis.example/\" }]",
    ),
];

/// A client for the software API that records every response.
struct Portal(u16, RefCell<Vec<(String, String, Value)>>);

impl Portal {
    /// Requests `path`, asserts the status and records the response.
    #[track_caller]
    fn request(&self, path: &str, status: u16, schema: &str, more: &[&str]) -> Value {
        let (code, kind, body) = get(self.0, &format!("/api/v1{path}"), more);
        let expected = if schema == "Error" {
            "application/problem+json"
        } else {
            "application/json"
        };
        assert_eq!((code, kind.as_str()), (status, expected), "{path}: {body}");
        let response: Value = serde_json::from_str(&body).unwrap();
        self.1
            .borrow_mut()
            .push((path.to_owned(), schema.to_owned(), response.clone()));
        response
    }

    #[track_caller]
    fn software(&self, query: &str) -> Value {
        self.request(&format!("/software{query}"), 200, "SoftwareList", &[])
    }

    /// Returns the sorted repository URLs of one result page.
    #[track_caller]
    fn urls(&self, query: &str) -> Vec<String> {
        let page = self.software(query);
        let mut urls: Vec<_> = page["data"]
            .as_array()
            .unwrap()
            .iter()
            .map(|item| item["url"].as_str().unwrap().to_owned())
            .collect();
        urls.sort();
        urls
    }
}

#[test]
#[ignore = "needs Python"]
fn responses_match_schema() {
    let mut town = Town::started(2);
    town.nodes[0].write_draft("kuubu", SOFTWARE);
    town.nodes[0].publish();
    for (slug, state, more) in OTHER {
        let draft = SOFTWARE
            .replace("KUUBU", slug)
            .replace("state = \"operation\"", state);
        town.nodes[1].write_draft(
            slug,
            &draft.replace("repository = \"https://code.example/uelzen/kuubu\"", more),
        );
    }
    town.nodes[1].publish();
    wait_for("the entry at the neighbour", || {
        !town.nodes[1].search("kuubu").is_empty()
    });
    let portal = Portal(restart_with_web(&mut town.nodes[1]), RefCell::default());
    let [kuubu, bank, old] = [
        "https://code.example/uelzen/kuubu",
        "https://code.example/lk/mitfahrbank.git",
        "https://code.example/lk/altportal",
    ];

    // Software without a repository is never listed. Discontinued software is only listed with
    // `all=true`.
    assert_eq!(portal.urls(""), [bank, kuubu]);
    assert_eq!(portal.urls("?all=true"), [old, bank, kuubu]);
    for (url, found) in [
        (kuubu, kuubu),
        ("https%3A%2F%2Fcode.example%2Flk%2Fmitfahrbank%2F", bank),
        ("https://old.example/bank", bank),
    ] {
        assert_eq!(portal.urls(&format!("?url={url}")), [found], "{url}");
    }
    for nothing in [
        "?url=https://code.example/nichts",
        &format!("?url={old}"),
        "?to=2020-01-01T00:00:00Z",
        "?from=2999-01-01T00:00:00Z",
    ] {
        assert_eq!(portal.urls(nothing), [""; 0], "{nothing}");
    }
    assert_eq!(
        portal
            .urls("?from=2020-01-01T00:00:00Z&to=2999-01-01T00:00:00Z")
            .len(),
        2
    );

    let first = portal.software("?all=true&page[size]=1");
    let second = portal.software(first["links"]["next"].as_str().unwrap());
    let third = portal.software(second["links"]["next"].as_str().unwrap());
    assert_eq!(
        (&first["links"]["prev"], &third["links"]["next"]),
        (&Value::Null, &Value::Null)
    );
    assert_eq!(
        portal.software(third["links"]["prev"].as_str().unwrap()),
        second
    );
    assert_eq!(
        portal.software(second["links"]["prev"].as_str().unwrap()),
        first
    );

    let item = &first["data"][0];
    assert_eq!(
        &portal.request(
            &format!("/software/{}", item["id"].as_str().unwrap()),
            200,
            "Software",
            &[]
        ),
        item
    );
    let publishers = portal.request(
        "/publishers?all=true&page[size]=100&from=2020-01-01T00:00:00Z",
        200,
        "PublisherList",
        &[],
    );
    assert_eq!(publishers["data"].as_array().unwrap().len(), 2);
    for publisher in publishers["data"].as_array().unwrap() {
        for name in ["id", "alternativeId"] {
            let path = format!("/publishers/{}", publisher[name].as_str().unwrap());
            assert_eq!(
                &portal.request(&path, 200, "Publisher", &[]),
                publisher,
                "{name}"
            );
        }
    }
    check_error_responses(&portal);
    assert_match_schema(&portal.1.borrow());
}

/// Validates all responses with Python's jsonschema.
fn assert_match_schema(responses: &[(String, String, Value)]) {
    let python = python();
    assert!(responses.len() > 30, "{}", responses.len());
    let script = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../testnet/tests/foreign/json_schema.py"
    );
    let mut validator = Command::new(python)
        .arg(script)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let input =
        json!({ "schemas": serde_json::from_str::<Value>(API).unwrap(), "answers": responses });
    validator
        .stdin
        .take()
        .unwrap()
        .write_all(input.to_string().as_bytes())
        .unwrap();
    let output = validator.wait_with_output().unwrap();
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stdout)
    );
}

fn check_error_responses(portal: &Portal) {
    let unknown_id = "00000000-0000-4000-8000-000000000000";
    for path in [
        &format!("/software/{unknown_id}"),
        &format!("/publishers/{unknown_id}"),
        "/software/kuubu",
        "/catalogs",
    ] {
        portal.request(path, 404, "Error", &[]);
    }
    for query in [
        "page[size]=0",
        "page[size]=101",
        "all=ja",
        "from=2026",
        "to=gestern",
        "seite=2",
    ] {
        for list in ["software", "publishers"] {
            let refused = portal.request(&format!("/{list}?{query}"), 422, "Error", &[]);
            assert_eq!(refused["status"], 422, "{refused}");
        }
    }
    portal.request("/publishers?url=https://code.example/", 422, "Error", &[]);
    portal.request(
        "/software",
        405,
        "Error",
        &["--request", "POST", "--data", "x"],
    );
    portal.request(
        "/software",
        421,
        "Error",
        &["--header", "Host: evil.example"],
    );
}
