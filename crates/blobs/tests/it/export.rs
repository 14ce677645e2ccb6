//! Exporting assets to a folder.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;

use kreisnetz_blobs::{Export, ExportError};
use kreisnetz_entries::manifest::{FileMode, Manifest};
use proptest::prelude::*;

use crate::support::{manifest, manifest_file};

const FILES: &[(&str, &[u8])] = &[("a", b"right"), ("sub/Größe & Maß", b"right")];

/// Exports with `content` for every file. Returns whether anything was written.
fn export(folder: &Path, asset: &Manifest, content: &[u8]) -> Result<bool, ExportError> {
    let Some(export) = Export::begin(folder, asset)? else {
        return Ok(false);
    };
    for file in export.files() {
        export.write(file, content)?;
    }
    export.finish().map(|()| true)
}

fn count(folder: &Path) -> usize {
    fs::read_dir(folder).unwrap().count()
}

#[test]
fn second_export_writes_nothing() {
    let folder = tempfile::tempdir().unwrap();
    assert!(export(folder.path(), &manifest(FILES), b"right").unwrap());
    assert!(!export(folder.path(), &manifest(FILES), b"right").unwrap());
    assert_eq!(count(folder.path()), 2);
}

#[test]
fn folder_with_other_content_is_left_alone() {
    for name in ["a", "SHA256SUMS"] {
        let folder = tempfile::tempdir().unwrap();
        export(folder.path(), &manifest(FILES), b"right").unwrap();
        fs::write(folder.path().join(name), "ours").unwrap();

        let result = export(folder.path(), &manifest(FILES), b"right");
        assert!(matches!(result, Err(ExportError::Occupied)), "{result:?}");
        assert_eq!(fs::read(folder.path().join(name)).unwrap(), b"ours");
    }
}

#[test]
fn wrong_digest_leaves_nothing() {
    let folder = tempfile::tempdir().unwrap();
    for wrong in [&b"wrong"[..], b"righ", b"right!", b""] {
        for target in [folder.path(), &folder.path().join("new")] {
            let result = export(target, &manifest(&[("a", wrong), ("b", b"right")]), wrong);
            assert!(
                matches!(&result, Err(ExportError::Mismatch { path }) if path == "b"),
                "{result:?}"
            );
            assert_eq!(count(folder.path()), 0);
        }
    }
}

#[test]
fn link_that_cannot_be_created_is_named() {
    let folder = tempfile::tempdir().unwrap();
    let link = manifest_file("docs/latest", b"v2").with_mode(FileMode::Link("v2".into()));
    let asset = Manifest::new(vec![link]).unwrap();
    let export = Export::begin(folder.path(), &asset).unwrap().unwrap();

    // Nothing has been written, so the link's folder is missing.
    let result = export.finish();
    assert!(
        matches!(&result, Err(ExportError::Link { path, .. }) if path == "docs/latest"),
        "{result:?}"
    );
    assert_eq!(count(folder.path()), 0);
}

#[test]
fn concurrent_export_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    let asset = manifest(FILES);
    let _first = Export::begin(folder.path(), &asset).unwrap();
    assert!(matches!(
        Export::begin(folder.path(), &asset),
        Err(ExportError::Busy)
    ));
}

#[test]
fn does_not_follow_planted_links() {
    let outside = tempfile::tempdir().unwrap();
    fs::write(outside.path().join("secret"), "untouched").unwrap();
    for link in ["sub", ".kreisnetz-unfinished"] {
        let folder = tempfile::tempdir().unwrap();
        symlink(outside.path(), folder.path().join(link)).unwrap();
        let _ = export(folder.path(), &manifest(FILES), b"right");
        assert_eq!(count(outside.path()), 1, "{link}");
        assert!(outside.path().join("secret").exists());
    }
}

proptest! {
    /// The kernel resolves the links, so this does not repeat our own rule.
    #[test]
    fn saved_links_never_lead_outside(
        links in prop::collection::btree_map("(d/){0,2}[ab]", r"((\.\.|\.|a|b|d)/){1,3}", 1..4),
    ) {
        let files = links.iter().map(|(path, target)| {
            manifest_file(path, target.as_bytes()).with_mode(FileMode::Link(target.as_str().into()))
        });
        let asset = Manifest::new(files.collect()).unwrap();
        let parent = tempfile::tempdir().unwrap();
        let folder = parent.path().canonicalize().unwrap().join("saved");

        let is_saved = export(&folder, &asset, b"").is_ok();
        prop_assert_eq!(count(parent.path()), usize::from(is_saved));
        for resolved in links.keys().filter_map(|path| folder.join(path).canonicalize().ok()) {
            prop_assert!(resolved.starts_with(&folder), "{resolved:?}");
        }
    }
}

#[test]
fn export_that_was_killed_between_two_renames_is_finished() {
    for moved in [&["a"][..], &["sub"], &["a", "sub"]] {
        let folder = tempfile::tempdir().unwrap();
        let hidden = folder.path().join(".kreisnetz-unfinished");
        export(&hidden, &manifest(FILES), b"right").unwrap();
        for name in moved {
            fs::rename(hidden.join(name), folder.path().join(name)).unwrap();
        }

        // An attempt that fails in between deletes the hidden folder.
        let _ = export(folder.path(), &manifest(FILES), b"wrong");
        export(folder.path(), &manifest(FILES), b"right").unwrap();
        assert_eq!(count(folder.path()), 2);
        assert!(!export(folder.path(), &manifest(FILES), b"right").unwrap());
    }
}
