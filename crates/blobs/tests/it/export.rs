//! Exporting assets to a folder.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use kreisnetz_blobs::{Export, ExportError};
use kreisnetz_entries::manifest::Manifest;

use crate::support::{content, manifest};

/// Exports the missing files, and returns how many were written.
fn export(folder: &Path, asset: &Manifest, files: &[(&str, &[u8])]) -> Result<usize, ExportError> {
    let export = Export::open(folder, asset)?;
    let missing = export.missing()?;
    for file in &missing {
        let (_, bytes) = files
            .iter()
            .find(|(path, _)| *path == file.path().as_str())
            .unwrap();
        export.write(file, *bytes)?;
    }
    export.finish().map(|()| missing.len())
}

/// Whether `sha256sum -c` succeeds in `folder`.
fn sha256sum_passes(folder: &Path, checksum_file: &str) -> bool {
    let check = Command::new("sha256sum")
        .args(["--strict", "--quiet", "-c", checksum_file])
        .current_dir(folder)
        .output();
    check
        .expect("sha256sum should be installed")
        .status
        .success()
}

#[test]
fn sha256sum_verifies_export() {
    let folder = tempfile::tempdir().unwrap();
    let large = content(1, 600_000);
    let files: &[(&str, &[u8])] = &[
        ("README.md", b"Radwege"),
        ("docs/de/Größe & Maß.txt", b""),
        (" führt -x", b"b"),
        ("data/a.bin", &large),
    ];
    let asset = manifest(files);
    assert_eq!(export(folder.path(), &asset, files).unwrap(), 4);
    assert!(sha256sum_passes(folder.path(), "SHA256SUMS"));
    assert_eq!(
        export(folder.path(), &asset, files).unwrap(),
        0,
        "second export should write nothing"
    );
    fs::write(folder.path().join("docs/de/Größe & Maß.txt"), "x").unwrap();
    assert!(!sha256sum_passes(folder.path(), "SHA256SUMS"));
}

#[test]
fn second_export_overwrites_only_unmodified_files() {
    let folder = tempfile::tempdir().unwrap();
    let old: &[(&str, &[u8])] = &[("a.txt", b"1"), ("b.txt", b"1"), ("same", b"1")];
    export(folder.path(), &manifest(old), old).unwrap();
    fs::write(folder.path().join("notes.txt"), "ours").unwrap();
    let new: &[(&str, &[u8])] = &[
        ("a.txt", b"2"),
        ("b.txt", b"1"),
        ("same", b"1"),
        ("c/d.txt", b"2"),
    ];
    assert_eq!(export(folder.path(), &manifest(new), new).unwrap(), 2);
    assert!(sha256sum_passes(folder.path(), "SHA256SUMS"));
    assert_eq!(fs::read(folder.path().join("notes.txt")).unwrap(), b"ours");

    fs::write(folder.path().join("b.txt"), "changed by hand").unwrap();
    let newest: &[(&str, &[u8])] = &[("a.txt", b"3"), ("b.txt", b"3")];
    let error = export(folder.path(), &manifest(newest), newest).unwrap_err();
    assert!(
        matches!(&error, ExportError::Exists { path } if path == "b.txt"),
        "{error}"
    );
    assert_eq!(
        fs::read(folder.path().join("a.txt")).unwrap(),
        b"2",
        "failed export should write nothing"
    );
}

#[test]
fn file_with_wrong_digest_is_not_exported() {
    let folder = tempfile::tempdir().unwrap();
    let files: &[(&str, &[u8])] = &[("a", b"right")];
    for wrong in [&b"wrong"[..], b"righ", b"right!", b""] {
        let error = export(folder.path(), &manifest(files), &[("a", wrong)]).unwrap_err();
        assert!(
            matches!(&error, ExportError::Mismatch { path } if path == "a"),
            "{error}"
        );
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
    }
}

#[test]
fn does_not_follow_symlinks() {
    let outside = tempfile::tempdir().unwrap();
    fs::write(outside.path().join("secret"), "untouched").unwrap();
    let files: &[(&str, &[u8])] = &[("sub/a", b"1"), ("b", b"1")];
    for (link, to) in [
        ("sub", outside.path().to_owned()),
        ("b", outside.path().join("secret")),
        ("b", "nowhere".into()),
    ] {
        let folder = tempfile::tempdir().unwrap();
        symlink(&to, folder.path().join(link)).unwrap();
        let error = export(folder.path(), &manifest(files), files).unwrap_err();
        assert!(
            matches!(error, ExportError::UnsafePath { .. }),
            "{link}: {error}"
        );
    }
    // The temporary file and the checksum file could be symlinks too.
    let folder = tempfile::tempdir().unwrap();
    symlink(
        outside.path().join("secret"),
        folder.path().join(".kreisnetz-unfinished"),
    )
    .unwrap();
    assert_eq!(export(folder.path(), &manifest(files), files).unwrap(), 2);
    fs::remove_file(folder.path().join("SHA256SUMS")).unwrap();
    symlink(
        outside.path().join("secret"),
        folder.path().join("SHA256SUMS"),
    )
    .unwrap();
    assert!(export(folder.path(), &manifest(files), files).is_err());
    assert_eq!(
        fs::read(outside.path().join("secret")).unwrap(),
        b"untouched"
    );
    assert_eq!(fs::read_dir(outside.path()).unwrap().count(), 1);
}

#[test]
fn export_does_not_overwrite_a_file_named_sha256sums() {
    let folder = tempfile::tempdir().unwrap();
    let files: &[(&str, &[u8])] = &[("sha256sums", b"theirs"), ("a", b"1")];
    export(folder.path(), &manifest(files), files).unwrap();
    assert_eq!(
        fs::read(folder.path().join("sha256sums")).unwrap(),
        b"theirs"
    );
    assert!(sha256sum_passes(folder.path(), "SHA256SUMS.kreisnetz"));
}
