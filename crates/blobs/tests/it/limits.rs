//! Asset limits. The large test files are sparse and never read.

use std::fs::{self, File};

use kreisnetz_blobs::{ScanError, scan};
use kreisnetz_entries::manifest::{FILE_BYTES_MAX, FILES_MAX};
use kreisnetz_entries::path::PATH_PARTS_MAX;

#[test]
fn rejects_oversized_file_without_reading() {
    let folder = tempfile::tempdir().unwrap();
    File::create(folder.path().join("film.mp4"))
        .unwrap()
        .set_len(FILE_BYTES_MAX + 1)
        .unwrap();
    let error = scan(folder.path(), &["film.mp4"], |_| {
        panic!("no file should be read")
    })
    .unwrap_err();
    assert!(
        matches!(&error, ScanError::FileTooLarge { path, size } if path == "film.mp4" && *size == FILE_BYTES_MAX + 1),
        "{error}"
    );
}

#[test]
fn rejects_oversized_asset_without_reading() {
    let folder = tempfile::tempdir().unwrap();
    for number in 1..=4 {
        File::create(folder.path().join(format!("{number}.bin")))
            .unwrap()
            .set_len(FILE_BYTES_MAX)
            .unwrap();
    }
    fs::write(folder.path().join("5.bin"), "x").unwrap();
    let paths = ["1.bin", "2.bin", "3.bin", "4.bin", "5.bin"];
    let error = scan(folder.path(), &paths, |_| panic!("no file should be read")).unwrap_err();
    assert!(
        matches!(&error, ScanError::AssetTooLarge { path, .. } if path == "5.bin"),
        "{error}"
    );
}

#[test]
fn enforces_file_count_limit() {
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("many")).unwrap();
    for number in 0..FILES_MAX {
        File::create(folder.path().join(format!("many/{number}"))).unwrap();
    }
    assert_eq!(
        scan(folder.path(), &["many"], |_| {}).unwrap().len(),
        FILES_MAX
    );
    File::create(folder.path().join("many/more")).unwrap();
    assert!(matches!(
        scan(folder.path(), &["many"], |_| {}),
        Err(ScanError::TooManyFiles { .. })
    ));
}

#[test]
fn enforces_depth_limit() {
    let folder = tempfile::tempdir().unwrap();
    let deep = vec!["d"; PATH_PARTS_MAX - 1].join("/");
    fs::create_dir_all(folder.path().join(&deep).join("d")).unwrap();
    fs::write(folder.path().join(&deep).join("a.txt"), "a").unwrap();
    assert_eq!(scan(folder.path(), &["d"], |_| {}).unwrap().len(), 1);
    fs::write(folder.path().join(&deep).join("d/b.txt"), "b").unwrap();
    assert!(matches!(
        scan(folder.path(), &["d"], |_| {}),
        Err(ScanError::TooDeep { .. })
    ));
}
