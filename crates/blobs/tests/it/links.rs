//! Links and devices.

use std::fs;
use std::os::unix::fs::symlink;
use std::os::unix::net::UnixListener;

use kreisnetz_blobs::{ScanError, list};

use crate::support::listed;

#[test]
fn never_follows_symlinks() {
    let outside = tempfile::tempdir().unwrap();
    fs::write(outside.path().join("secret.txt"), "geheim").unwrap();
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path();
    fs::create_dir(root.join("docs")).unwrap();
    symlink(outside.path().join("secret.txt"), root.join("file")).unwrap();
    symlink(outside.path(), root.join("folder")).unwrap();
    symlink("nowhere", root.join("docs/dangling")).unwrap();
    for (input, link) in [
        ("file", "file"),
        ("folder", "folder"),
        ("folder/secret.txt", "folder/secret.txt"),
        ("docs/dangling", "docs/dangling"),
    ] {
        let error = listed(root, input).unwrap_err();
        assert!(
            matches!(&error, ScanError::Symlink { path } if path == link),
            "{input}: {error}"
        );
    }
    fs::write(root.join("docs/a.txt"), "a").unwrap();
    fs::create_dir(root.join("docs/target")).unwrap();
    fs::write(
        root.join("docs/target/CACHEDIR.TAG"),
        "Signature: 8a477f597d28d172789f06886806bc55",
    )
    .unwrap();
    let (found, skipped) = list(root, "docs", |_| false).unwrap();
    assert_eq!(
        (found.len(), skipped),
        (
            1,
            vec!["docs/dangling".to_owned(), "docs/target".to_owned()]
        ),
        "symlinks and caches inside a folder should be skipped"
    );
}

#[test]
fn root_may_be_symlink() {
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("home")).unwrap();
    fs::write(folder.path().join("home/a.txt"), "a").unwrap();
    symlink(folder.path().join("home"), folder.path().join("short")).unwrap();
    assert_eq!(
        listed(&folder.path().join("short"), "a.txt").unwrap().len(),
        1
    );
}

#[test]
fn rejects_socket() {
    let folder = tempfile::tempdir().unwrap();
    let _socket = UnixListener::bind(folder.path().join("socket")).unwrap();
    let error = listed(folder.path(), "socket").unwrap_err();
    assert!(
        matches!(&error, ScanError::SpecialFile { path } if path == "socket"),
        "{error}"
    );
}

#[test]
fn rejects_path_whose_parent_is_a_file() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("a.txt"), "a").unwrap();
    assert!(matches!(
        listed(folder.path(), "a.txt/b.txt"),
        Err(ScanError::Io { .. })
    ));
}
