//! Listing and hashing files.

use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::Command;

use kreisnetz_blobs::{Progress, ScanError, ScannedFile, scan};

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

fn paths(files: &[ScannedFile]) -> Vec<&str> {
    files.iter().map(ScannedFile::path).collect()
}

fn scanned(root: &Path, input: &[&str]) -> Result<Vec<ScannedFile>, ScanError> {
    scan(root, input, |_| {})
}

#[test]
fn folders_are_listed_recursively_and_sorted() {
    let folder = draft();
    let files = scanned(folder.path(), &["docs", "README.md"]).unwrap();
    assert_eq!(
        paths(&files),
        [
            "README.md",
            "docs/.hidden",
            "docs/b.txt",
            "docs/de/Größe.txt"
        ]
    );
    assert_eq!(
        files.iter().map(ScannedFile::size).collect::<Vec<_>>(),
        [7, 10, 600_000, 0]
    );
}

#[test]
fn deduplicates_files() {
    let folder = draft();
    let files = scanned(
        folder.path(),
        &["docs/b.txt", "docs/de", "docs", "docs/b.txt"],
    )
    .unwrap();
    assert_eq!(
        paths(&files),
        ["docs/.hidden", "docs/b.txt", "docs/de/Größe.txt"]
    );
}

#[test]
fn digests_match_content() {
    let folder = draft();
    let files = scanned(folder.path(), &["docs/b.txt"]).unwrap();
    assert_eq!(*files[0].blake3(), *blake3::hash(&[7; 600_000]).as_bytes());
    assert_eq!(
        *files[0].sha256(),
        <[u8; 32]>::from(<sha2::Sha256 as sha2::Digest>::digest([7; 600_000]))
    );
}

#[test]
fn digests_agree_with_sha256sum() {
    let folder = draft();
    let files = scanned(folder.path(), &["docs", "README.md"]).unwrap();
    let mut list = tempfile::NamedTempFile::new().unwrap();
    for file in &files {
        writeln!(list, "{}  {}", hex::encode(file.sha256()), file.path()).unwrap();
    }
    let check = Command::new("sha256sum")
        .args(["--strict", "-c"])
        .arg(list.path())
        .current_dir(folder.path())
        .output()
        .unwrap();
    assert!(check.status.success(), "{check:?}");
}

#[test]
fn progress_reaches_total_size() {
    let folder = draft();
    let mut reports = Vec::new();
    scan(folder.path(), &["docs", "README.md"], |progress| {
        reports.push(progress)
    })
    .unwrap();
    assert!(reports.is_sorted_by(|a, b| a.done < b.done));
    assert!(
        reports.len() > 3,
        "large file should report progress repeatedly: {reports:?}"
    );
    assert_eq!(
        reports.last(),
        Some(&Progress {
            done: 600_017,
            total: 600_017
        })
    );
}

#[test]
fn error_for_missing_file_includes_its_path() {
    let folder = draft();
    for name in ["docs/none.txt", "none/b.txt", "none"] {
        let error = scanned(folder.path(), &["README.md", name]).unwrap_err();
        assert!(
            matches!(&error, ScanError::NotFound { path } if path == name),
            "{error}"
        );
        assert!(error.to_string().starts_with(name), "{error}");
    }
    let gone = folder.path().join("gone");
    assert!(matches!(
        scanned(&gone, &[]),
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
        let found = scanned(folder.path(), &[input]).unwrap();
        assert_eq!(found.len(), 1, "{input}");
    }
    let found = scanned(folder.path(), &["Pläne"]).unwrap();
    assert_eq!(found[0].path(), "Pläne/Menü.pdf");
    assert!(kreisnetz_blobs::open_beneath(folder.path(), found[0].path()).is_ok());
    fs::write(decomposed.join("Menü.pdf"), "another").unwrap();
    assert!(matches!(
        scanned(folder.path(), &["Pläne"]),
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
            matches!(scanned(&inner, &[name]), Err(ScanError::OutsideRoot { .. })),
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
    let error = scanned(folder.path(), &["docs"]).unwrap_err();
    assert!(
        matches!(&error, ScanError::NotUtf8 { path } if path == "docs/gr\u{fffd}\u{fffd}e.txt"),
        "{error}"
    );
}
