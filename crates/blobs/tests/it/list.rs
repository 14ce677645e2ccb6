//! Listing and hashing files.

use std::fs;
use std::io::{BufReader, Write};
use std::process::Command;

use kreisnetz_blobs::{FileDigests, ScanError, open_beneath};

use crate::support::listed;

/// Creates a draft folder with a few files.
fn draft() -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path();
    fs::create_dir_all(root.join("docs/de")).unwrap();
    fs::write(root.join("README.md"), "Radwege").unwrap();
    fs::write(root.join("docs/b.txt"), vec![7; 600_000]).unwrap();
    fs::write(root.join("docs/de/Größe.txt"), "").unwrap();
    fs::write(root.join("docs/.hidden"), "auch dabei").unwrap();
    fs::write(root.join("not-named"), "bleibt hier").unwrap();
    folder
}

#[test]
fn folders_are_listed_recursively_and_sorted() {
    let folder = draft();
    assert_eq!(
        listed(folder.path(), "docs").unwrap(),
        ["docs/.hidden", "docs/b.txt", "docs/de/Größe.txt"]
    );
}

#[test]
fn digests_agree_with_sha256sum_and_blake3() {
    let folder = draft();
    let mut sums = tempfile::NamedTempFile::new().unwrap();
    for path in listed(folder.path(), "docs").unwrap() {
        let file = open_beneath(folder.path(), &path).unwrap();
        let digests = FileDigests::of(BufReader::new(file)).unwrap();
        writeln!(sums, "{}  {path}", hex::encode(digests.sha256)).unwrap();

        let content = fs::read(folder.path().join(&path)).unwrap();
        assert_eq!(digests.bytes, content.len() as u64);
        assert_eq!(digests.blake3, *blake3::hash(&content).as_bytes());
    }
    let check = Command::new("sha256sum")
        .args(["--strict", "-c"])
        .arg(sums.path())
        .current_dir(folder.path())
        .output()
        .unwrap();
    assert!(check.status.success(), "{check:?}");
}

#[test]
fn error_for_missing_file_includes_its_path() {
    let folder = draft();
    for name in ["docs/none.txt", "none/b.txt", "none"] {
        let error = listed(folder.path(), name).unwrap_err();
        assert!(
            matches!(&error, ScanError::NotFound { path } if path == name),
            "{error}"
        );
        assert!(error.to_string().starts_with(name), "{error}");
    }
    let gone = folder.path().join("gone");
    assert!(matches!(
        listed(&gone, "docs"),
        Err(ScanError::NotFound { .. })
    ));
}

#[test]
fn normalises_decomposed_names() {
    let folder = tempfile::tempdir().unwrap();
    let decomposed = folder.path().join("Pla\u{308}ne");
    fs::create_dir(&decomposed).unwrap();
    fs::write(decomposed.join("Menu\u{308}.pdf"), "x").unwrap();
    for input in ["Pläne", "Pläne/Menü.pdf", "Pla\u{308}ne/Menü.pdf"] {
        let found = listed(folder.path(), input).unwrap();
        assert_eq!(found.len(), 1, "{input}");
    }
    let found = listed(folder.path(), "Pläne").unwrap();
    assert_eq!(found[0], "Pläne/Menü.pdf");
    assert!(open_beneath(folder.path(), &found[0]).is_ok());
    fs::write(decomposed.join("Menü.pdf"), "another").unwrap();
    assert!(matches!(
        listed(folder.path(), "Pläne"),
        Err(ScanError::NameCollision { .. })
    ));
}

#[test]
fn rejects_paths_outside_root() {
    let folder = draft();
    let inner = folder.path().join("docs");
    for name in [
        "../README.md",
        "/etc/passwd",
        "de/../../README.md",
        ".",
        "",
        "de//Größe.txt",
        "de/",
        "./b.txt",
        "b.txt\0",
    ] {
        assert!(
            matches!(listed(&inner, name), Err(ScanError::OutsideRoot { .. })),
            "{name:?}"
        );
    }
}

#[cfg(target_os = "linux")]
#[test]
fn rejects_non_utf8_names() {
    use std::os::unix::ffi::OsStrExt;

    let folder = draft();
    fs::write(
        folder
            .path()
            .join("docs")
            .join(std::ffi::OsStr::from_bytes(b"gr\xf6\xdfe.txt")),
        "Latin-1",
    )
    .unwrap();
    let error = listed(folder.path(), "docs").unwrap_err();
    assert!(
        matches!(&error, ScanError::NotUtf8 { path } if path == "docs/gr\u{fffd}\u{fffd}e.txt"),
        "{error}"
    );
}
