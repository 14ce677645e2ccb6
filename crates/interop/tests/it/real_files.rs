//! Tests against the 29 real files in the test data.

use std::fs;
use std::path::{Path, PathBuf};

use kreisnetz_interop::publiccode::{
    Context, FINDING_SLUGS, Imported, Level, Origin, Reason, Refused, Replica, import, lint,
};

use crate::publisher::unpublishable;

struct Real {
    file: String,
    transcribed: bool,
    bytes: Vec<u8>,
}

/// Reads the files below `TEST_DATA_DIR`, by default `../shared/data`.
fn real_files() -> Vec<Real> {
    let beside = || Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../shared/data");
    let folder = std::env::var_os("TEST_DATA_DIR")
        .map_or_else(beside, PathBuf::from)
        .join("publiccode");
    assert!(
        folder.is_dir(),
        "{} is missing; set TEST_DATA_DIR",
        folder.display()
    );
    let mut index = csv::Reader::from_path(folder.join("index.csv")).unwrap();
    let rows = index.records().map(|row| row.unwrap());
    let read = |row: csv::StringRecord| Real {
        file: row[0].to_owned(),
        transcribed: &row[3] == "transcribed",
        bytes: fs::read(folder.join(&row[0])).unwrap(),
    };
    let files: Vec<Real> = rows.map(read).collect();
    assert_eq!(files.len(), 29);
    files
}

fn read(real: &Real) -> Result<Imported, Refused> {
    import(
        &real.bytes,
        &Origin::labelled(&real.file),
        &Context {
            ags: Some("03360".to_owned()),
            ..Context::default()
        },
    )
}

#[test]
#[ignore = "needs test data"]
fn of_29_files_27_give_a_draft_and_2_are_refused_with_their_place() {
    let files = real_files();
    let refused: Vec<_> = files
        .iter()
        .filter_map(|real| {
            read(real)
                .err()
                .map(|refused| (real.file.as_str(), refused))
        })
        .collect();
    let places: Vec<_> = refused
        .iter()
        .map(|(file, refused)| {
            (
                *file,
                refused.line,
                matches!(refused.reason, Reason::NotYaml(_)),
            )
        })
        .collect();
    assert_eq!(
        places,
        [
            ("5Tsrl__emma-frontend-coworking.yml", 29, true),
            ("Azienda-USL-di-Bologna__DAE-RespondER.yml", 63, true)
        ],
        "{refused:?}"
    );
    assert!(refused.iter().all(|(_, refused)| refused.column >= 1));
}

#[test]
#[ignore = "needs test data"]
fn every_draft_is_toml_and_keeps_the_bounds_of_an_asset() {
    for real in real_files() {
        let Ok(imported) = read(&real) else { continue };
        assert_eq!(
            unpublishable(&imported),
            Vec::<String>::new(),
            "{}",
            real.file
        );
        let draft: toml::Table = imported
            .draft
            .parse()
            .unwrap_or_else(|error| panic!("{}: {error}\n{}", real.file, imported.draft));
        assert_eq!(draft["kind"].as_str(), Some("asset"), "{}", real.file);
        assert_eq!(draft["type"].as_str(), Some("software"), "{}", real.file);
        for (key, limit) in [
            ("topics", 3),
            ("keywords", 12),
            ("links", 12),
            ("features", 20),
            ("standards", 20),
            ("based_on", 4),
            ("files", 64),
        ] {
            let length = draft
                .get(key)
                .map_or(1, |list| list.as_array().unwrap().len());
            assert!(
                (1..=limit).contains(&length),
                "{}: {key} has {length}",
                real.file
            );
        }
        assert!(draft.get("title").is_some(), "{}", real.file);
        assert!(
            !draft.contains_key("privacy") && !draft.contains_key("operating_models"),
            "{}: invented",
            real.file
        );
        for key in ["privacy", "operating_models"] {
            assert!(
                imported.missing.iter().any(|missing| missing.key == key),
                "{}",
                real.file
            );
            assert!(
                imported.draft.contains(&format!("\n# {key} = ")),
                "{}",
                real.file
            );
        }
    }
}

#[test]
#[ignore = "needs test data"]
fn the_bytes_stay_as_they_were() {
    for real in real_files().into_iter().filter(|real| !real.transcribed) {
        let Ok(imported) = read(&real) else { continue };
        assert_eq!(imported.verbatim, real.bytes, "{}", real.file);
        if imported.replica == Replica::Verbatim {
            assert_eq!(
                imported.replicated(),
                Some(real.bytes.as_slice()),
                "{}",
                real.file
            );
        }
    }
}

#[test]
#[ignore = "needs test data"]
fn no_person_reaches_a_draft_or_a_copy() {
    for real in real_files() {
        let Ok(imported) = read(&real) else { continue };
        let copy = String::from_utf8(imported.replicated().unwrap().to_vec()).unwrap();
        for person in ["Ugo Basili", "Andrea Carrara"] {
            assert!(
                !imported.draft.contains(person) && !copy.contains(person),
                "{}: {person}",
                real.file
            );
        }
        assert!(
            !imported.draft.contains('@'),
            "{}: an address in the draft\n{}",
            real.file,
            imported.draft
        );
    }
}

#[test]
#[ignore = "needs test data"]
fn every_finding_has_a_known_slug_and_a_place() {
    for real in real_files() {
        let Ok(imported) = read(&real) else { continue };
        let lines = real.bytes.iter().filter(|byte| **byte == b'\n').count() + 1;
        for finding in &imported.findings {
            assert!(FINDING_SLUGS.contains(&finding.slug), "{finding:?}");
            assert!(
                finding.line >= 1 && finding.line as usize <= lines && finding.column >= 1,
                "{}: {finding:?}",
                real.file
            );
        }
    }
}

/// Lints the standard's own examples. Any finding must be a defect in the example.
#[test]
#[ignore = "needs test data"]
fn the_examples_of_the_standard_keep_the_standard() {
    let examples: Vec<_> = real_files()
        .into_iter()
        .filter(|real| real.file.contains("spec-example"))
        .collect();
    assert!(!examples.is_empty());
    for real in examples {
        let found = lint(&real.bytes).unwrap();
        let errors: Vec<_> = found
            .iter()
            .filter(|found| found.level == Level::Error)
            .collect();
        assert!(errors.is_empty(), "{}: {errors:?}", real.file);
    }
}
