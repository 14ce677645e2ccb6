//! What is private is found inside an archive, and far down in a text.

use std::collections::BTreeSet;

use flate2::Compression;
use flate2::write::GzEncoder;
use kreisnetz_api::{Finding, FindingKind, ProblemKind, ProblemLevel};

use super::files::archive as zip;
use super::*;

const SETTINGS: (&str, &[u8]) = ("conf/db.ini", b"[db]\npassword = Erfunden42\n");
const PROGRAM: (&str, &[u8]) = ("main.py", b"print(1)");

fn tar(members: &[(&str, &[u8])]) -> Vec<u8> {
    let mut builder = ::tar::Builder::new(Vec::new());
    for (name, content) in members {
        let mut header = ::tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        builder.append_data(&mut header, name, *content).unwrap();
    }
    builder.into_inner().unwrap()
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    std::io::Write::write_all(&mut encoder, bytes).unwrap();
    encoder.finish().unwrap()
}

/// Returns the request that publishes the one file `name`, which is also the version.
fn request(node: &TestNode, name: &str, bytes: &[u8]) -> PublishRequest {
    let files = format!("files = [{{ path = '{name}', role = 'main' }}]");
    node.write("plan", &(guide(name) + &files));
    fs::create_dir_all(node.drafts().join("plan")).unwrap();
    fs::write(node.drafts().join("plan").join(name), bytes).unwrap();
    node.stage("plan").0
}

/// Returns the places of the secrets and the findings at which `request` stops.
async fn stops(node: &TestNode, request: PublishRequest) -> Vec<String> {
    let refused = node.authoring.publish(request).await.unwrap_err();
    let mut errors = refused.problems().to_vec();
    errors.retain(|problem| problem.level == ProblemLevel::Error);
    let describe = |problem: Problem| match problem.kind {
        Some(ProblemKind::Secret { place, .. }) => place,
        Some(ProblemKind::Private { finding }) => finding.to_string(),
        _ => problem.slug,
    };
    errors.into_iter().map(describe).collect()
}

#[tokio::test]
async fn secret_in_an_archive_stops_the_publication() {
    let [node] = network(["uelzen"]);
    let members = [PROGRAM, SETTINGS];
    let java = [("META-INF/MANIFEST.MF", &b""[..]), SETTINGS];
    for (name, bytes) in [
        ("app.zip", zip(&members)),
        ("demo.jar", zip(&java)),
        ("launcher.jar", [&b"#!/bin/sh\n"[..], &zip(&java)].concat()),
        ("like-word.zip", zip(&[("word/a.txt", b"a"), SETTINGS])),
        ("app.tar", tar(&members)),
        ("joined.tar", [tar(&[PROGRAM]), tar(&[SETTINGS])].concat()),
        ("app.tar.gz", gzip(&tar(&members))),
    ] {
        let found = stops(&node, request(&node, name, &bytes)).await;
        assert_eq!(found, [format!("{name}/conf/db.ini:2")]);
    }
}

#[tokio::test]
async fn private_content_is_allowed_for_its_archive() {
    let [node] = network(["uelzen"]);
    let document = zip(&[
        ("[Content_Types].xml", b"<Types/>"),
        ("word/document.xml", b"<body><del>krank</del></body>"),
    ]);
    let bytes = zip(&[
        ("konzept.docx", &document),
        ("daten/app.db", b"SQLite format 3\0"),
        (".git/HEAD", b"ref: refs/heads/main"),
        (".git/description", b"Plan"),
    ]);
    let mut request = request(&node, "mappe.zip", &bytes);
    assert_eq!(
        stops(&node, request.clone()).await,
        [
            "changes:mappe.zip",
            "database:mappe.zip",
            "dotfile:mappe.zip"
        ]
    );

    let kinds = [
        FindingKind::Changes,
        FindingKind::Database,
        FindingKind::Dotfile,
    ];
    request.drafts[0].allow = BTreeSet::from(kinds.map(|kind| Finding {
        kind,
        path: "mappe.zip".into(),
    }));
    node.authoring.publish(request).await.unwrap();
}

#[tokio::test]
async fn next_archive_stops_only_at_what_has_changed() {
    let [node] = network(["uelzen"]);
    let mut first = request(&node, "a.zip", &zip(&[SETTINGS]));
    first.drafts[0].allow_secrets = ["a.zip/conf".to_owned()].into();
    node.authoring.publish(first).await.unwrap();

    let members = [SETTINGS, PROGRAM, (".env", &b"PORT=80"[..])];
    let second = request(&node, "b.zip", &zip(&members));
    assert_eq!(stops(&node, second).await, ["b.zip/.env"]);
}

#[tokio::test]
async fn secret_in_an_uncompressed_archive_is_allowed_by_its_own_path() {
    let [node] = network(["uelzen"]);
    let token = ("ci.sh", &b"token = 'glpat-abcdefghij0123456789'"[..]);
    let mut request = request(&node, "app.tar", &tar(&[token]));
    assert_eq!(stops(&node, request.clone()).await, ["app.tar/ci.sh:1"]);
    request.drafts[0].allow_secrets = ["app.tar/ci.sh".to_owned()].into();
    node.authoring.publish(request).await.unwrap();
}

#[tokio::test]
async fn secret_outside_the_members_is_found() {
    let [node] = network(["uelzen"]);
    let launcher = b"#!/bin/sh\ntoken='glpat-abcdefghij0123456789'\n";
    let bytes = [&launcher[..], &zip(&[PROGRAM])].concat();
    let request = request(&node, "app.jar", &bytes);
    assert_eq!(stops(&node, request).await, ["app.jar:2"]);
}

#[tokio::test]
async fn only_an_archive_that_cannot_be_read_is_named() {
    let whole = gzip(&tar(&[PROGRAM]));
    for (bytes, is_named) in [(&whole[..], false), (&whole[..20], true)] {
        let [node] = network(["uelzen"]);
        let published = node.authoring.publish(request(&node, "app.tgz", bytes));
        let problems = published.await.unwrap().data.problems;
        let mut slugs = problems.iter().map(|problem| &problem.slug);
        assert_eq!(slugs.any(|slug| slug == "files_archive"), is_named);
    }
}

#[tokio::test]
async fn secret_at_the_end_of_a_long_text_is_found() {
    let [node] = network(["uelzen"]);
    let text = "let a = 1;\n".repeat(100_000) + "token = 'glpat-abcdefghij0123456789'";
    let plain = request(&node, "app.js", text.as_bytes());
    assert_eq!(stops(&node, plain).await, ["app.js:100001"]);
    let packed = request(&node, "app.zip", &zip(&[("app.js", text.as_bytes())]));
    assert_eq!(stops(&node, packed).await, ["app.zip/app.js:100001"]);
}
