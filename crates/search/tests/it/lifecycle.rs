//! Tests for writing, reopening, rebuilding and concurrent reading.

use kreisnetz_search::DocumentId;
use std::fs;

use kreisnetz_search::{Document, Index, OpenError, Query, SearchResults, Searcher, WriteError};

use crate::{build_index, corpus};

const TEXTS: [&str; 9] = [
    "",
    "Bus",
    "Antrag",
    "Beratung",
    "ehrenamtlich",
    "Wohngelt",
    "Seniorentablet",
    "volunteers",
    "Schule online Kinder",
];

fn run_query(searcher: &Searcher, text: &str) -> SearchResults {
    searcher
        .search(&Query {
            text: text.into(),
            limit: 1_000,
            now: Some(90_000),
            ..Query::default()
        })
        .unwrap()
}

fn replace(writer: &mut kreisnetz_search::Writer, document: &Document) -> Result<(), WriteError> {
    writer.remove([DocumentId::new(&document.publisher, &document.slug)])?;
    writer.add(document)
}

fn populate(index: &Index, watermark: u64) {
    let mut writer = index.writer().unwrap();
    corpus::documents()
        .iter()
        .for_each(|document| writer.add(document).unwrap());
    writer.commit(watermark).unwrap();
}

#[test]
fn reopening_keeps_only_committed_state() {
    let dir = tempfile::tempdir().unwrap();
    let index = Index::open_or_create(dir.path()).unwrap();
    assert_eq!(index.watermark().unwrap(), 0);
    populate(&index, 7);
    let mut writer = index.writer().unwrap();
    writer
        .remove([DocumentId::new(&corpus::publisher("uelzen"), "kuubu")])
        .unwrap();
    drop((writer, index));

    let index = Index::open_or_create(dir.path()).unwrap();
    assert_eq!(index.watermark().unwrap(), 7);
    assert_eq!(run_query(&index.searcher(), "kuubu").total, 1);
    index.writer().unwrap().commit(8).unwrap();
    assert_eq!(
        Index::open_read_only(dir.path())
            .unwrap()
            .watermark()
            .unwrap(),
        8,
        "an empty commit also updates the watermark"
    );
}

#[test]
fn merging_preserves_last_committed_sequence_number() {
    let dir = tempfile::tempdir().unwrap();
    let index = Index::open_or_create(dir.path()).unwrap();
    let mut writer = index.writer().unwrap();
    for (number, document) in (1..).zip(corpus::documents().iter().take(40)) {
        writer.add(document).unwrap();
        writer.commit(number).unwrap();
    }
    writer.finish().unwrap();
    assert_eq!(index.watermark().unwrap(), 40);
    assert_eq!(run_query(&index.searcher(), "").total, 40);
}

#[test]
fn reader_sees_new_commits_after_reload() {
    let dir = tempfile::tempdir().unwrap();
    let index = Index::open_or_create(dir.path()).unwrap();
    populate(&index, 1);
    let mut writer = index.writer().unwrap();
    writer
        .remove([DocumentId::new(&corpus::publisher("lippe"), "sperrmuell")])
        .unwrap();

    let reader = Index::open_read_only(dir.path()).unwrap();
    let searcher = reader.searcher();
    assert_eq!(run_query(&searcher, "Sperrmüll").total, 1);
    writer.commit(2).unwrap();
    assert_eq!(
        run_query(&searcher, "Sperrmüll").total,
        1,
        "a reader keeps its snapshot until it reloads"
    );
    searcher.reload().unwrap();
    assert_eq!(run_query(&searcher, "Sperrmüll").total, 0);
    assert_eq!(
        run_query(&index.searcher(), "Sperrmüll").total,
        0,
        "the writer's searcher reloads automatically"
    );
    assert_eq!(reader.watermark().unwrap(), 2);
}

#[test]
fn index_allows_only_one_writer_at_a_time() {
    let dir = tempfile::tempdir().unwrap();
    let index = Index::open_or_create(dir.path()).unwrap();
    let first = index.writer().unwrap();
    assert!(matches!(
        Index::open_or_create(dir.path()).unwrap().writer(),
        Err(WriteError::Locked)
    ));
    drop(first);
    assert!(index.writer().is_ok());
}

#[test]
fn replaced_and_removed_documents_are_no_longer_found() {
    let index = build_index(corpus::documents());
    let mut writer = index.writer().unwrap();
    let mut changed = corpus::documents().remove(1);
    changed.texts[0].title = "Dorfauto".into();
    changed.texts[0].summary = "Ein Wagen für alle.".into();
    replace(&mut writer, &changed).unwrap();
    writer
        .remove([DocumentId::new(&corpus::publisher("coesfeld"), "rufbus")])
        .unwrap();
    writer
        .remove([DocumentId::new(&corpus::publisher("coesfeld"), "unknown")])
        .unwrap();
    writer.commit(2).unwrap();
    assert_eq!(
        run_query(&index.searcher(), "Bürgerbus").total
            + run_query(&index.searcher(), "Rufbus").total,
        0
    );
    assert_eq!(
        run_query(&index.searcher(), "Dorfauto").hits[0].reference,
        "uelzen/buergerbus"
    );
    assert_eq!(
        index.searcher().num_documents(),
        corpus::ROWS.len() as u64 - 1
    );
}

#[test]
fn slugs_are_scoped_by_publisher() {
    let county = |name: &str| Document {
        publisher: corpus::publisher(name),
        slug: "county".into(),
        reference: format!("{name}/county"),
        ..Document::default()
    };
    let index = build_index(vec![county("uelzen"), county("lippe")]);
    let mut writer = index.writer().unwrap();
    writer
        .remove([DocumentId::new(&corpus::publisher("lippe"), "county")])
        .unwrap();
    writer.commit(2).unwrap();
    assert_eq!(
        run_query(&index.searcher(), "")
            .hits
            .iter()
            .map(|hit| hit.reference.as_str())
            .collect::<Vec<_>>(),
        ["uelzen/county"]
    );
}

#[test]
fn rebuild_preserves_results_and_scores() {
    let used = Index::in_memory().unwrap();
    let mut writer = used.writer().unwrap();
    let documents = corpus::documents();
    for (number, document) in (1..).zip(documents.iter().rev()) {
        let mut draft = document.clone();
        draft.texts[0].description =
            "Ein früherer Stand mit Wörtern wie Wohngelder, Busantrag und Seniorentabletten."
                .into();
        writer.add(&draft).unwrap();
        if number % 9 == 0 {
            writer.commit(number).unwrap();
        }
    }
    documents
        .iter()
        .for_each(|document| replace(&mut writer, document).unwrap());
    writer.commit(100).unwrap();

    let rebuilt = build_index(documents);
    for text in TEXTS {
        assert_eq!(
            run_query(&used.searcher(), text),
            run_query(&rebuilt.searcher(), text),
            "{text:?}"
        );
    }
}

#[test]
fn merging_preserves_results_and_scores() {
    let documents = corpus::documents();
    let index = Index::in_memory().unwrap();
    let mut writer = index.writer().unwrap();
    for batch in documents.chunks(documents.len() / 20) {
        for document in batch {
            writer.add(document).unwrap();
        }
        writer.commit(1).unwrap();
    }
    let mut kept = Vec::new();
    for (number, document) in documents.into_iter().enumerate() {
        if number % 3 == 0 {
            writer
                .remove([DocumentId::new(&document.publisher, &document.slug)])
                .unwrap();
        } else {
            kept.push(document);
        }
    }
    writer.purge(2).unwrap();
    writer.finish().unwrap();

    let (merged, fresh) = (index.searcher(), build_index(kept).searcher());
    for text in TEXTS {
        assert_eq!(run_query(&merged, text), run_query(&fresh, text), "{text}");
    }
}

#[test]
fn detects_missing_and_incompatible_index() {
    let dir = tempfile::tempdir().unwrap();
    let index_dir = dir.path().join("index");
    assert!(matches!(
        Index::open_read_only(&index_dir),
        Err(OpenError::Missing(_))
    ));
    populate(&Index::open_or_create(&index_dir).unwrap(), 1);

    let meta = index_dir.join("meta.json");
    let original = fs::read_to_string(&meta).unwrap();
    for (from, to) in [
        ("kreisnetz-search ", "kreisnetz-search 99"),
        ("kreisnetz-search ", "someone else "),
        ("passage", "renamed"),
        ("segments", ""),
    ] {
        assert!(original.contains(from), "{from}");
        fs::write(&meta, original.replace(from, to)).unwrap();
        for opened in [
            Index::open_or_create(&index_dir),
            Index::open_read_only(&index_dir),
        ] {
            assert!(
                matches!(
                    opened,
                    Err(OpenError::VersionMismatch { .. } | OpenError::Corrupt { .. })
                ),
                "{from} to {to}"
            );
        }
    }
    fs::write(&meta, &original).unwrap();
    assert!(Index::open_or_create(&index_dir).is_ok());
}

#[test]
fn detects_corrupt_and_missing_files() {
    let damages = ["flip", "lose", "cut"].into_iter();
    for (damage, wanted) in damages.flat_map(|damage| [(damage, "store"), (damage, "idx")]) {
        let dir = tempfile::tempdir().unwrap();
        populate(&Index::open_or_create(dir.path()).unwrap(), 1);
        let files = fs::read_dir(dir.path())
            .unwrap()
            .map(|file| file.unwrap().path());
        let file = files
            .into_iter()
            .find(|file| {
                file.extension()
                    .is_some_and(|extension| extension == wanted)
            })
            .unwrap();
        let mut bytes = fs::read(&file).unwrap();
        match damage {
            "flip" => bytes[40] ^= 1,
            "cut" => bytes.truncate(bytes.len() / 2),
            _ => fs::remove_file(&file).unwrap(),
        }
        if damage != "lose" {
            fs::write(&file, bytes).unwrap();
        }
        let opened = Index::open_or_create(dir.path());
        assert!(
            matches!(opened, Err(OpenError::Corrupt { .. })),
            "{damage} {wanted}: {opened:?}"
        );
    }
}

#[test]
fn recovers_from_interrupted_commit() {
    let dir = tempfile::tempdir().unwrap();
    populate(&Index::open_or_create(dir.path()).unwrap(), 1);
    let meta = fs::read(dir.path().join("meta.json")).unwrap();
    let remove = |watermark| {
        let index = Index::open_or_create(dir.path()).unwrap();
        let mut writer = index.writer().unwrap();
        writer
            .remove([DocumentId::new(&corpus::publisher("uelzen"), "kuubu")])
            .unwrap();
        writer
            .commit(watermark)
            .map(|()| run_query(&index.searcher(), "kuubu").total)
    };
    // Simulate a crash after the segment files were written but before `meta.json` was updated.
    remove(2).unwrap();
    fs::write(dir.path().join("meta.json"), meta).unwrap();
    assert_eq!(remove(2).unwrap(), 0);
}

#[test]
fn unusable_directory_is_not_reported_as_corruption() {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("file");
    fs::write(&file, "no directory").unwrap();
    assert!(matches!(
        Index::open_or_create(&file),
        Err(OpenError::Directory { .. })
    ));
}

#[test]
fn searches_can_run_while_writer_is_active() {
    let index = build_index(corpus::documents());
    let mut writer = index.writer().unwrap();
    std::thread::scope(|scope| {
        for _ in 0..2 {
            let searcher = index.searcher();
            scope.spawn(move || {
                (0..20).for_each(|_| assert!(run_query(&searcher, "Bus").total >= 1))
            });
        }
        for number in 2..8 {
            replace(&mut writer, &corpus::documents()[1]).unwrap();
            writer.commit(number).unwrap();
        }
    });
    assert_eq!(run_query(&index.searcher(), "Bus").total, 3);
}

#[test]
fn link_lookup_skips_removed_entries() {
    let index = Index::in_memory().unwrap();
    let mut writer = index.writer().unwrap();
    let entry = |publisher: u8, slug: &str| Document {
        publisher: [publisher; 32],
        slug: slug.into(),
        links: vec!["source code.example/kuubu".into()],
        ..Document::default()
    };
    for (publisher, slug) in [(1, "kuubu"), (2, "kuubu"), (2, "zweite"), (3, "weg")] {
        writer.add(&entry(publisher, slug)).unwrap();
    }
    writer.remove([DocumentId::new(&[3; 32], "weg")]).unwrap();
    writer.commit(1).unwrap();
    let linked = |link: &str, limit, excluded: u8| {
        let mut found = index
            .searcher()
            .linked(link, limit, |publisher| publisher[0] != excluded)
            .unwrap();
        found.sort();
        found
            .into_iter()
            .map(|(publisher, slug)| format!("{} {slug}", publisher[0]))
            .collect::<Vec<_>>()
    };
    assert_eq!(
        linked("source code.example/kuubu", 9, 0),
        ["1 kuubu", "2 kuubu", "2 zweite"]
    );
    assert_eq!(linked("source code.example/kuubu", 9, 2), ["1 kuubu"]);
    assert_eq!(linked("source code.example/kuubu", 1, 0).len(), 1);
    assert!(
        linked("source code.example", 9, 0).is_empty(),
        "links must match exactly"
    );
}

#[test]
fn excluded_entries_are_not_found_or_suggested() {
    let searcher = build_index(corpus::documents()).searcher();
    let mut query = Query {
        text: "kuubo".into(),
        limit: 1_000,
        ..Query::default()
    };
    let found = searcher.search(&query).unwrap();
    assert_eq!(found.corrections, ["kuubu"]);
    query.excluded = (found.hits.into_iter())
        .map(|hit| (hit.publisher, hit.slug))
        .collect();
    let found = searcher.search(&query).unwrap();
    assert!(found.total == 0 && found.corrections.is_empty() && found.related.is_empty());
}

#[test]
fn removed_document_stays_on_disk_until_it_is_purged() {
    let dir = tempfile::tempdir().unwrap();
    let kuubu = DocumentId::new(&corpus::publisher("uelzen"), "kuubu");
    let index = Index::open_or_create(dir.path()).unwrap();
    populate(&index, 7);
    let mut writer = index.writer().unwrap();
    writer.remove([kuubu]).unwrap();
    writer.commit(8).unwrap();
    drop((writer, index));

    let index = Index::open_or_create(dir.path()).unwrap();
    let before = index.searcher().contents().unwrap();
    assert!(before.on_disk.contains(&kuubu) && !before.fingerprints.contains_key(&kuubu));
    index.writer().unwrap().purge(8).unwrap();
    let after = index.searcher().contents().unwrap();
    assert!(!after.on_disk.contains(&kuubu));
    assert_eq!(after.fingerprints, before.fingerprints);
    assert_eq!(index.watermark().unwrap(), 8);
}
