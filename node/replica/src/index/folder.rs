//! Deletes an unusable index, even if another user owns its files.

use std::fs::{self, DirBuilder, Permissions};
use std::io::{self, ErrorKind};
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::{Path, PathBuf};

use kreisnetz_home::FOLDER_MODE;

/// Limit on leftover index folders that cannot be deleted. Once it is reached, clearing the index
/// fails.
const LEFTOVERS_MAX: usize = 16;

/// Replaces `folder` with an empty folder, even if another user owns its files.
pub fn clear(folder: &Path) -> io::Result<()> {
    // An administrator may have symlinked the index to another disk. Keep it there.
    let target = if folder.is_symlink() {
        fs::canonicalize(folder).ok()
    } else {
        None
    };
    let folder = target.unwrap_or_else(|| folder.to_owned());

    let aside = unused_name(&folder)?;
    match fs::rename(&folder, &aside) {
        Ok(()) => {
            if let Err(error) = remove(&aside) {
                let path = aside.display();
                tracing::warn!(event = "index_left", %path, %error, "failed to delete the old index; its owner must remove it");
            }
        }
        Err(error) if error.kind() == ErrorKind::NotFound => {}
        // A mount point cannot be renamed, so empty it instead.
        Err(_) => return fs::read_dir(&folder)?.try_for_each(|entry| remove(&entry?.path())),
    }

    DirBuilder::new()
        .recursive(true)
        .mode(FOLDER_MODE)
        .create(&folder)
}

fn unused_name(folder: &Path) -> io::Result<PathBuf> {
    let names =
        (0..LEFTOVERS_MAX).map(|number| folder.with_extension(format!("discarded-{number}")));
    let is_free = |path: &PathBuf| remove(path).is_ok() || !path.exists();
    names
        .into_iter()
        .find(is_free)
        .ok_or_else(|| io::Error::other("too many undeleted old indexes"))
}

fn remove(path: &Path) -> io::Result<()> {
    if !fs::symlink_metadata(path)?.is_dir() {
        return fs::remove_file(path);
    }
    // Emptying the folder requires permission to list it. If changing the mode fails, the removal
    // reports the error.
    let _ = fs::set_permissions(path, Permissions::from_mode(FOLDER_MODE));
    fs::remove_dir_all(path)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn clear_always_leaves_an_empty_directory() {
        let home = tempfile::tempdir().unwrap();
        let path = home.path().join("index");
        let target = tempfile::tempdir().unwrap();
        let is_empty = || fs::read_dir(&path).is_ok_and(|mut files| files.next().is_none());
        clear(&path).unwrap();
        assert!(is_empty());
        let remove_empty = || fs::remove_dir(&path).unwrap();
        for set_up in [
            &(|| fs::create_dir(path.join("full")).unwrap()) as &dyn Fn(),
            &|| fs::set_permissions(&path, Permissions::from_mode(0o000)).unwrap(),
            &|| {
                remove_empty();
                fs::write(&path, "a file").unwrap();
            },
            &|| {
                remove_empty();
                std::os::unix::fs::symlink("/nowhere", &path).unwrap();
            },
            &|| {
                remove_empty();
                fs::create_dir_all(target.path().join("index/full")).unwrap();
                std::os::unix::fs::symlink(target.path().join("index"), &path).unwrap();
            },
        ] {
            set_up();
            clear(&path).unwrap();
            assert!(is_empty());
        }
        assert!(path.is_symlink(), "the symlink must be preserved");
        assert_eq!(
            fs::read_dir(home.path()).unwrap().count(),
            1,
            "no leftovers expected"
        );
        assert_eq!(
            fs::read_dir(target.path()).unwrap().count(),
            1,
            "no leftovers expected"
        );
    }
}
