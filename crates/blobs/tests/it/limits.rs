//! Asset limits. The large test files are sparse and never read.

use std::fs::{self, File};

use kreisnetz_blobs::ScanError;
use kreisnetz_entries::manifest::{FILE_BYTES_MAX, FILES_MAX};
use kreisnetz_entries::path::PATH_PARTS_MAX;

use crate::support::listed;

#[test]
fn rejects_oversized_file_without_reading() {
    let folder = tempfile::tempdir().unwrap();
    File::create(folder.path().join("film.mp4"))
        .unwrap()
        .set_len(FILE_BYTES_MAX + 1)
        .unwrap();
    let error = listed(folder.path(), "film.mp4").unwrap_err();
    assert!(
        matches!(&error, ScanError::FileTooLarge { path, size } if path == "film.mp4" && *size == FILE_BYTES_MAX + 1),
        "{error}"
    );
}

#[test]
fn rejects_oversized_asset_without_reading() {
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("data")).unwrap();
    for number in 1..=4 {
        File::create(folder.path().join(format!("data/{number}.bin")))
            .unwrap()
            .set_len(FILE_BYTES_MAX)
            .unwrap();
    }
    assert_eq!(listed(folder.path(), "data").unwrap().len(), 4);
    fs::write(folder.path().join("data/5.bin"), "x").unwrap();
    let error = listed(folder.path(), "data").unwrap_err();
    assert!(matches!(error, ScanError::AssetTooLarge { .. }), "{error}");
}

#[test]
fn enforces_file_count_limit() {
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("many")).unwrap();
    for number in 0..FILES_MAX {
        File::create(folder.path().join(format!("many/{number}"))).unwrap();
    }
    assert_eq!(listed(folder.path(), "many").unwrap().len(), FILES_MAX);
    File::create(folder.path().join("many/more")).unwrap();
    assert!(matches!(
        listed(folder.path(), "many"),
        Err(ScanError::TooManyFiles { .. })
    ));
}

#[test]
fn enforces_depth_limit() {
    let folder = tempfile::tempdir().unwrap();
    let deep = vec!["d"; PATH_PARTS_MAX - 1].join("/");
    fs::create_dir_all(folder.path().join(&deep).join("d")).unwrap();
    fs::write(folder.path().join(&deep).join("a.txt"), "a").unwrap();
    assert_eq!(listed(folder.path(), "d").unwrap().len(), 1);
    fs::write(folder.path().join(&deep).join("d/b.txt"), "b").unwrap();
    assert!(matches!(
        listed(folder.path(), "d"),
        Err(ScanError::TooDeep { .. })
    ));
}
