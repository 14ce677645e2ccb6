//! Tests for writing, reopening, rebuilding and concurrent reading.

use kreisnetz_search::DocumentId;
use std::collections::BTreeMap;
use std::fs;

use kreisnetz_search::{Document, Index, OpenError, SearchResults, Searcher, Tier, WriteError};

use crate::{build_index, corpus, query};

const TEXTS: [&str; 8] = [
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
    searcher.search(&query(text)).unwrap()
}

fn hits(searcher: &Searcher, text: &str) -> Vec<DocumentId> {
    let ranked = run_query(searcher, text).ranked().into_iter();
    let hits = ranked.filter(|(_, found)| found.tier >= Tier::Hit);
    hits.map(|(id, _)| id).collect()
}

/// Returns the matches with their scores in thousandths, which hides floating-point noise.
fn scores(searcher: &Searcher, text: &str) -> BTreeMap<DocumentId, (Tier, u32)> {
    let matches = run_query(searcher, text).matches.into_iter();
    matches
        .map(|(id, found)| (id, (found.tier, (found.score * 1_000.0).round() as u32)))
        .collect()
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
    assert_eq!(hits(&index.searcher(), "kuubu").len(), 1);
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
    assert_eq!(index.searcher().num_documents(), 40);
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
    assert_eq!(hits(&searcher, "Sperrmüll").len(), 1);
    writer.commit(2).unwrap();
    assert_eq!(
        hits(&searcher, "Sperrmüll").len(),
        1,
        "a reader keeps its snapshot until it reloads"
    );
    searcher.reload().unwrap();
    assert_eq!(hits(&searcher, "Sperrmüll").len(), 0);
    assert_eq!(
        hits(&index.searcher(), "Sperrmüll").len(),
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
    let index = build_index(&corpus::documents());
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
        hits(&index.searcher(), "Bürgerbus").len() + hits(&index.searcher(), "Rufbus").len(),
        0
    );
    assert_eq!(hits(&index.searcher(), "Dorfauto")[0], changed.id());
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
    let index = build_index(&[county("uelzen"), county("lippe")]);
    let mut writer = index.writer().unwrap();
    writer
        .remove([DocumentId::new(&corpus::publisher("lippe"), "county")])
        .unwrap();
    writer.commit(2).unwrap();
    let left = index.searcher().contents().unwrap().fingerprints;
    assert_eq!(
        left.into_keys().collect::<Vec<_>>(),
        [county("uelzen").id()]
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

    let rebuilt = build_index(&documents);
    for text in TEXTS {
        assert_eq!(
            scores(&used.searcher(), text),
            scores(&rebuilt.searcher(), text),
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

    let merged = index.searcher();
    let fresh = build_index(&kept).searcher();
    for text in TEXTS {
        assert_eq!(scores(&merged, text), scores(&fresh, text), "{text}");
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
    let paths = fs::read_dir(dir.path())
        .unwrap()
        .map(|file| file.unwrap().path());
    let before: Vec<_> = paths.map(|path| (fs::read(&path).unwrap(), path)).collect();
    let remove = |watermark| {
        let index = Index::open_or_create(dir.path()).unwrap();
        let mut writer = index.writer().unwrap();
        writer
            .remove([DocumentId::new(&corpus::publisher("uelzen"), "kuubu")])
            .unwrap();
        writer
            .commit(watermark)
            .map(|()| hits(&index.searcher(), "kuubu").len())
    };
    // Simulate a crash after the segment files were written but before `meta.json` was updated.
    // Nothing has been deleted by then, not even a segment that lost its only document.
    remove(2).unwrap();
    for (bytes, path) in before {
        if path.ends_with("meta.json") || !path.exists() {
            fs::write(path, bytes).unwrap();
        }
    }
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
    let index = build_index(&corpus::documents());
    let mut writer = index.writer().unwrap();
    std::thread::scope(|scope| {
        for _ in 0..2 {
            let searcher = index.searcher();
            scope.spawn(move || (0..20).for_each(|_| assert!(!hits(&searcher, "Bus").is_empty())));
        }
        for number in 2..8 {
            replace(&mut writer, &corpus::documents()[1]).unwrap();
            writer.commit(number).unwrap();
        }
    });
    assert_eq!(hits(&index.searcher(), "Bus").len(), 3);
}

#[test]
fn excluded_entries_are_not_found_or_suggested() {
    let searcher = build_index(&corpus::documents()).searcher();
    let mut query = query("kuubo");
    let found = searcher.search(&query).unwrap();
    assert_eq!(found.corrections, ["kuubu"]);
    query.excluded = found.matches.into_keys().collect();
    let found = searcher.search(&query).unwrap();
    assert!(found.matches.is_empty() && found.corrections.is_empty());
}

#[test]
fn removed_document_stays_on_disk_until_it_is_purged() {
    let dir = tempfile::tempdir().unwrap();
    let index = Index::open_or_create(dir.path()).unwrap();
    populate(&index, 7);
    let mut writer = index.writer().unwrap();
    // Each indexing thread writes a segment, and one that loses its only document is deleted at once.
    let removed = corpus::documents()
        .iter()
        .map(Document::id)
        .find(|id| {
            writer.remove([*id]).unwrap();
            writer.commit(8).unwrap();
            index.searcher().contents().unwrap().has_removed
        })
        .unwrap();
    drop((writer, index));

    let index = Index::open_or_create(dir.path()).unwrap();
    let before = index.searcher().contents().unwrap();
    assert!(before.on_disk.contains(&removed) && !before.fingerprints.contains_key(&removed));
    index.writer().unwrap().purge(8).unwrap();
    let after = index.searcher().contents().unwrap();
    assert!(!after.on_disk.contains(&removed));
    assert_eq!(after.fingerprints, before.fingerprints);
    assert_eq!(index.watermark().unwrap(), 8);
}
