//! The gate that files pass before they are published.

use kreisnetz_api::i18n::Language;
use std::io::Read;
use std::io::{Cursor, Write};

use super::*;

/// Publishes an asset with `files` in its folder. Returns the problems and the published files.
async fn publish(role: &str, files: &[(&str, Vec<u8>)]) -> (Vec<Problem>, Vec<(String, Vec<u8>)>) {
    let [node] = network(["uelzen"]);
    node.write(
        "plan",
        &format!(
            "{}files = [{{ path = \"a\", role = \"{role}\" }}]",
            guide("1.0")
        ),
    );
    fs::create_dir_all(node.drafts().join("plan/a")).unwrap();
    for (name, bytes) in files {
        fs::write(node.drafts().join("plan/a").join(name), bytes).unwrap();
    }
    let (request, mut problems) = node.stage("plan");
    problems.extend(node.authoring.publish(request).await.unwrap().data.problems);
    problems
        .retain(|problem| problem.slug.starts_with("file") || problem.slug == "document_macros");
    let published = node
        .authoring
        .sources
        .published_files(Some(&own_entry(&node, "plan")));
    let published = published.iter().map(|file| {
        let mut bytes = Vec::new();
        node.blobs
            .read(file)
            .unwrap()
            .read_to_end(&mut bytes)
            .unwrap();
        (file.path().as_str()[2..].to_owned(), bytes)
    });
    (problems, published.collect())
}

fn has_metadata(bytes: &[u8]) -> bool {
    ["Exif", "eXIf", "tEXt"]
        .iter()
        .any(|tag| bytes.windows(4).any(|window| window == tag.as_bytes()))
}

#[tokio::test]
async fn pictures_lose_their_metadata_whatever_their_name() {
    let mut scans = case("progressive-2048x1536.jpg");
    let last = scans
        .windows(2)
        .rposition(|marker| marker == [0xff, 0xda])
        .unwrap();
    scans.splice(
        last..last,
        *b"\xff\xfe\0\x06Exif\xff\xe0\0\x12JFXX\0thumb: Exif",
    );
    let files = [
        ("d.jpg", scans),
        ("a.png", case("gps.png")),
        ("b.jpg", case("gps.jpg")),
        ("c.dat", case("gps.jpg")),
    ];
    assert!(files.iter().all(|(_, bytes)| has_metadata(bytes)));
    let (_, published) = publish("main", &files).await;
    assert_eq!(published.len(), 4);
    for (name, bytes) in published {
        assert!(
            !has_metadata(&bytes) && image::load_from_memory(&bytes).is_ok(),
            "{name}"
        );
    }
}

#[tokio::test]
#[ignore = "slow: takes five seconds or more"]
async fn phone_photos_are_shrunk() {
    let files = ["phone-24mp.jpg", "progressive-2048x1536.jpg"].map(|name| (name, case(name)));
    let (problems, published) = publish("screenshot", &files).await;
    assert_eq!((problems, published.len()), (Vec::new(), 2));
    for (name, bytes) in published {
        assert!(
            image::load_from_memory(&bytes).unwrap().width() <= 2048,
            "{name}"
        );
    }
}

#[tokio::test]
async fn temporary_files_are_left_out_and_named() {
    let names = [
        "Plan.txt",
        "~WRL0005.tmp",
        "Sicherung.wbk",
        "Plan.docx.bak",
        "~$Plan.docx",
        ".env",
    ];
    let (problems, published) = publish("main", &names.map(|name| (name, b"Text".to_vec()))).await;
    assert_eq!(published, [("Plan.txt".to_owned(), b"Text".to_vec())]);
    assert!(
        names[1..]
            .iter()
            .all(|name| Language::English.say(&problems[0].message).contains(name)),
        "{problems:?}"
    );
}

#[tokio::test]
async fn names_that_windows_refuses_are_reported() {
    let names = ["Plan.", "Was nun?.pdf"];
    let (problems, _) = publish("main", &names.map(|name| (name, b"Text".to_vec()))).await;
    let slugs: Vec<_> = problems
        .iter()
        .map(|problem| problem.slug.as_str())
        .collect();
    assert_eq!(slugs, ["file_windows"; 2]);
}

#[tokio::test]
async fn document_is_recognised_by_its_content() {
    let document = archive(&[
        ("[Content_Types].xml", b""),
        ("word/document.xml", b"<t>Plan</t>"),
        ("word/vbaProject.bin", b""),
        ("docProps/core.xml", b"<creator>Max Muster</creator>"),
    ]);
    let (problems, _) = publish("main", &[("plan.bin", document)]).await;
    let slugs: Vec<_> = problems
        .iter()
        .map(|problem| problem.slug.as_str())
        .collect();
    assert_eq!(slugs, ["file_metadata", "document_macros"]);
}

pub(super) fn archive(members: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in members {
        archive
            .start_file(
                *name,
                zip::write::SimpleFileOptions::default().compression_level(Some(1)),
            )
            .unwrap();
        archive.write_all(content).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

fn case(name: &str) -> Vec<u8> {
    fs::read(
        Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("src/tests/cases")
            .join(name),
    )
    .unwrap()
}
