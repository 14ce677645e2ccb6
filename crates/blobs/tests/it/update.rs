//! An update in place loses nothing of the county's, mixes no releases, and agrees with git.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::Path;
use std::process::Command;

use kreisnetz_blobs::{Action, Export, SavedFolder, Step};
use kreisnetz_entries::manifest::{FileMode, Manifest, ManifestFile};
use kreisnetz_entries::path::SafePath;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use sha2::{Digest, Sha256};

/// Few paths, so that the releases and the county meet often, also as file and folder.
const PATHS: [&str; 9] = ["a", "a/x", "a/x/deep", "a/y", "b", "b/x", "c", "d/e", "d/f"];
const HIDDEN: &str = ".kreisnetz-unfinished";

type Tree = BTreeMap<String, (FileMode, String)>;

fn release() -> impl Strategy<Value = Tree> {
    prop::collection::vec((0..PATHS.len(), 0..5), 1..7).prop_map(|picks| {
        let mut tree = Tree::new();
        for (path, kind) in picks {
            let path = PATHS[path];
            tree.retain(|other, _| !is_related(other, path));
            let file = match kind {
                0 => (FileMode::Executable, "one"),
                1 => (FileMode::Link("x".into()), "x"),
                2 => (FileMode::Regular, "two"),
                _ => (FileMode::Regular, "one"),
            };
            tree.insert(path.to_owned(), (file.0, file.1.to_owned()));
        }
        tree
    })
}

fn is_related(one: &str, other: &str) -> bool {
    Path::new(one).starts_with(other) || Path::new(other).starts_with(one)
}

fn manifest(tree: &Tree) -> Manifest {
    let files = tree.iter().map(|(path, (mode, text))| {
        let (sha256, blake3) = (Sha256::digest(text), blake3::hash(text.as_bytes()));
        let size = text.len() as u64;
        ManifestFile::new(path.parse().unwrap(), size, sha256.into(), blake3.into())
            .with_mode(mode.clone())
    });
    Manifest::new(files.collect()).unwrap()
}

fn download(tree: &Tree, folder: &Path) {
    let manifest = manifest(tree);
    let export = Export::begin(folder, &manifest).unwrap().unwrap();
    for file in export.files() {
        let text = &tree[file.path().as_str()].1;
        export.write(file, text.as_bytes()).unwrap();
    }
    export.finish().unwrap();
}

/// Reads all files and links below `folder`, except for staged ones.
fn read(folder: &Path) -> Tree {
    let mut tree = Tree::new();
    for entry in fs::read_dir(folder).unwrap().map(Result::unwrap) {
        let (name, path) = (entry.file_name().into_string().unwrap(), entry.path());
        let metadata = entry.metadata().unwrap();
        if metadata.is_symlink() {
            let target = path.read_link().unwrap().display().to_string();
            tree.insert(name, (FileMode::Link(target.as_str().into()), target));
        } else if metadata.is_file() {
            let mode = match metadata.permissions().mode() & 0o100 {
                0 => FileMode::Regular,
                _ => FileMode::Executable,
            };
            tree.insert(name, (mode, fs::read_to_string(path).unwrap()));
        } else if name != HIDDEN {
            let inner = read(&path).into_iter();
            tree.extend(inner.map(|(path, file)| (format!("{name}/{path}"), file)));
        }
    }
    tree
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Edit {
    Write,
    Delete,
    Link,
}

fn edits(kinds: &'static [Edit]) -> impl Strategy<Value = Vec<(&'static str, Edit)>> {
    let edit = (
        prop::sample::select(&PATHS[..]),
        prop::sample::select(kinds),
    );
    prop::collection::vec(edit, 0..3)
}

/// Changes `path` as a county might. Whatever is in the way goes, so files become folders and the reverse.
fn edit(folder: &Path, (path, edit): (&str, Edit)) {
    let target = folder.join(path);
    let steps: Vec<_> = Path::new(path).ancestors().collect();
    for step in steps.iter().rev().skip(1).map(|step| folder.join(step)) {
        match step.symlink_metadata() {
            Ok(found) if !found.is_dir() => fs::remove_file(step).unwrap(),
            Ok(_) if step == target => fs::remove_dir_all(step).unwrap(),
            _ => {}
        }
    }
    if edit != Edit::Delete {
        fs::create_dir_all(target.parent().unwrap()).unwrap();
    }
    match edit {
        Edit::Write => fs::write(target, format!("ours: {path}")).unwrap(),
        Edit::Link => symlink(folder.with_file_name("outside"), target).unwrap(),
        Edit::Delete => {}
    }
}

fn conflicts(steps: &[Step]) -> Vec<SafePath> {
    let conflicts = steps.iter().filter(|step| step.action == Action::Conflict);
    conflicts.map(|step| step.path.clone()).collect()
}

/// Stages an update, and returns the paths that it has to keep for that.
fn stage(folder: &Path, old: &Tree, new: &Tree) -> Vec<SafePath> {
    let (from, to) = (manifest(old), manifest(new));
    let saved = SavedFolder::open(folder).unwrap();
    let keep = conflicts(&saved.plan(&from, &to, &[]).unwrap());
    let stage = saved.stage(&from, &to).unwrap();
    let steps = saved.plan(&from, &to, &keep).unwrap();
    for step in steps.iter().filter(|step| step.changes_disk()) {
        let text = new.get(step.path.as_str()).map_or("", |file| &file.1);
        stage.add(step, text.as_bytes()).unwrap();
    }
    stage.seal().unwrap();
    keep
}

/// Applies up to `limit` staged steps as a command of its own, and returns whether that has finished.
fn apply(folder: &Path, old: &Tree, new: &Tree, limit: usize) -> bool {
    let (from, to) = (manifest(old), manifest(new));
    let saved = SavedFolder::open(folder).unwrap();
    let (stage, steps) = saved.sealed_stage(&from, &to, &[]).unwrap().unwrap();
    assert_eq!(conflicts(&steps), []);
    for step in steps.iter().take(limit) {
        stage.apply(step).unwrap();
    }
    if steps.len() < limit {
        stage.finish().unwrap();
        saved.remove_stage().unwrap();
    }
    steps.len() < limit
}

fn git(base: &Path, folder: &str, line: &str) -> Option<String> {
    let output = Command::new("git")
        .args(line.split(' '))
        .current_dir(base.join(folder))
        .env("GIT_CONFIG_GLOBAL", "/dev/null")
        .env("GIT_DIR", base.join("git"))
        .env("GIT_WORK_TREE", ".")
        .output()
        .unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    output.status.success().then(|| text.trim().to_owned())
}

fn config(cases: u32) -> ProptestConfig {
    ProptestConfig {
        cases,
        rng_seed: RngSeed::Fixed(142),
        failure_persistence: None,
        ..ProptestConfig::default()
    }
}

/// Returns a folder in memory if there is one, because each update syncs its whole file system.
fn scratch() -> tempfile::TempDir {
    tempfile::tempdir_in("/dev/shm")
        .or_else(|_| tempfile::tempdir())
        .unwrap()
}

proptest! {
    #![proptest_config(config(400))]

    #[test]
    fn interrupted_updates_lose_nothing_and_mix_nothing(
        first in release(),
        later in prop::collection::vec((release(), edits(&[Edit::Write, Edit::Delete, Edit::Link])), 1..4),
    ) {
        let base = scratch();
        let folder = base.path().join("program");
        let outside = base.path().join("outside");
        download(&first, &folder);
        download(&later[0].0, &outside);

        let mut old = first;
        for (new, edits) in &later {
            for change in edits {
                edit(&folder, *change);
            }
            let before = read(&folder);
            let keep = stage(&folder, &old, new);
            prop_assert_eq!(&read(&folder), &before);
            while !apply(&folder, &old, new, 1) {}

            let after = read(&folder);
            for path in PATHS {
                let is_ours = |file: &&(FileMode, String)| file.1.contains("ours") || file.1.contains("outside");
                let is_kept = keep.iter().any(|kept| kept.as_str() == path);
                let text = |tree: &Tree| tree.get(path).map(|file| file.1.clone());
                if before.get(path).filter(is_ours).is_some() || is_kept || old.get(path) == new.get(path) {
                    prop_assert_eq!(after.get(path), before.get(path), "{}", path);
                } else {
                    prop_assert_eq!(text(&after), text(new), "{}", path);
                }
            }
            prop_assert_eq!(&read(&outside), &later[0].0);
            prop_assert!(!folder.join(HIDDEN).exists());
            old = new.clone();
        }
    }

    #[test]
    fn untouched_folder_equals_a_fresh_download(old in release(), new in release()) {
        let base = scratch();
        let folder = base.path().join("program");
        download(&old, &folder);
        prop_assert_eq!(stage(&folder, &old, &new), []);
        apply(&folder, &old, &new, usize::MAX);

        prop_assert_eq!(&read(&folder), &new);
        for path in ["a", "a/x", "b", "d"] {
            let is_used = new.keys().any(|file| Path::new(file).starts_with(path));
            let is_behind_link = path == "a/x" && new.contains_key("a");
            prop_assert!(is_behind_link || folder.join(path).symlink_metadata().is_ok() == is_used, "{}", path);
        }
    }
}

proptest! {
    #![proptest_config(config(80))]

    #[test]
    fn result_is_that_of_git(old in release(), new in release(), edits in edits(&[Edit::Write, Edit::Delete])) {
        let base = scratch();
        let base = base.path();
        for (name, tree) in [("ours", &old), ("theirs", &old), ("new", &new)] {
            download(tree, &base.join(name));
        }
        git(base, "new", "init -q").unwrap();
        let [new_id, old_id] = ["new", "theirs"].map(|folder| {
            git(base, folder, "read-tree --empty").unwrap();
            git(base, folder, "add -Af").unwrap();
            git(base, folder, "write-tree").unwrap()
        });

        for (path, kind) in edits {
            let keeps_type = old.iter().all(|(other, (mode, _))| {
                !is_related(other, path) || (other == path && *mode == FileMode::Regular)
            });
            if keeps_type {
                edit(&base.join("ours"), (path, kind));
                edit(&base.join("theirs"), (path, kind));
            }
        }
        let is_merged = git(base, "theirs", &format!("read-tree -m -u {old_id} {new_id}")).is_some();
        let keep = stage(&base.join("ours"), &old, &new);
        prop_assert_eq!(keep.is_empty(), is_merged, "{:?}", keep);
        if is_merged {
            apply(&base.join("ours"), &old, &new, usize::MAX);
            prop_assert_eq!(read(&base.join("ours")), read(&base.join("theirs")));
        }
    }
}

fn regular(files: &[(&str, &str)]) -> Tree {
    let files = files.iter();
    files
        .map(|(path, text)| ((*path).to_owned(), (FileMode::Regular, (*text).to_owned())))
        .collect()
}

#[test]
fn replaced_file_keeps_its_permissions() {
    let base = scratch();
    let folder = base.path().join("program");
    let old = regular(&[("run", "one"), ("settings", "one")]);
    let mut new = regular(&[("settings", "two")]);
    new.insert("run".into(), (FileMode::Executable, "one".into()));
    download(&old, &folder);
    for name in old.keys() {
        fs::set_permissions(folder.join(name), fs::Permissions::from_mode(0o640)).unwrap();
    }

    stage(&folder, &old, &new);
    apply(&folder, &old, &new, usize::MAX);
    let mode = |name| folder.join(name).metadata().unwrap().permissions().mode() & 0o777;
    assert_eq!([mode("run"), mode("settings")], [0o750, 0o640]);
}

#[test]
fn edit_after_an_interruption_is_a_conflict_only_where_a_write_is_due() {
    let base = scratch();
    let folder = base.path().join("program");
    let old = regular(&[("b", "one"), ("c", "one")]);
    let new = regular(&[("b", "two"), ("c", "two")]);
    download(&old, &folder);
    stage(&folder, &old, &new);
    apply(&folder, &old, &new, 1);
    for path in ["b", "c"] {
        edit(&folder, (path, Edit::Write));
    }

    let (from, to) = (manifest(&old), manifest(&new));
    let saved = SavedFolder::open(&folder).unwrap();
    let (_, steps) = saved.sealed_stage(&from, &to, &[]).unwrap().unwrap();
    assert_eq!(conflicts(&steps), ["c".parse().unwrap()]);
    assert!(saved.sealed_stage(&to, &from, &[]).unwrap().is_none());
}
