//! Moves the drafts of erased entries aside and deletes them after the grace period.
//!
//! They are moved to the subfolder `.withdrawn/SLUG.TIME/`, which `publish`, `draft list`, `backup`
//! and git all ignore. An accidental withdrawal can therefore be undone on the same day.

use std::collections::BTreeSet;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::Slug;
use kreisnetz_identity::Timestamp;

use super::mirror::record_erased;
use super::published::PublishedDrafts;
use kreisnetz_home::{
    FOLDER_MODE, PLAIN_MODE, WITHDRAWN_FOLDER, create_folder, io_failure, replace, sync_parent,
};

/// How long an erased draft stays. With an hourly check, it is gone within a day.
const GRACE_SECONDS: u64 = 22 * 60 * 60;
const GIT_IGNORE: &str = ".gitignore";

/// Lock that is held while drafts are moved. A race could otherwise split a draft and its files
/// across two folders.
static MOVE_LOCK: Mutex<()> = Mutex::new(());

/// Moves the drafts of `slugs` and their files into the `.withdrawn` subfolder.
pub fn set_aside(folder: &Path, slugs: &BTreeSet<Slug>, now: Timestamp) -> Result<(), Failure> {
    if slugs.is_empty() {
        return Ok(());
    }
    let _guard = MOVE_LOCK.lock().unwrap_or_else(PoisonError::into_inner);
    record_erased(folder, slugs)?;
    let withdrawn = folder.join(WITHDRAWN_FOLDER);
    for path in &list(folder)? {
        let Some(slug) = slug_of(path).filter(|slug| slugs.contains(slug)) else {
            continue;
        };
        if !withdrawn.join(GIT_IGNORE).exists() {
            create_folder(&withdrawn, FOLDER_MODE)?;
            replace(&withdrawn.join(GIT_IGNORE), PLAIN_MODE, b"*\n")?;
        }
        let dir = withdrawn.join(format!("{slug}.{}", now.as_seconds()));
        create_folder(&dir, FOLDER_MODE)?;
        let to = dir.join(path.file_name().unwrap_or_default());
        ignore_not_found(fs::rename(path, &to)).map_err(|error| io_failure(path, &error))?;
        for changed in [&to, &dir, path] {
            sync_parent(changed)?;
        }
    }
    // Remove the slugs from the record of published drafts. Otherwise a new draft that reuses such
    // a slug would be moved aside too.
    let mut published = PublishedDrafts::load(folder);
    let listed = slugs.iter().filter(|slug| published.remove(slug.as_str()));
    if listed.count() > 0 {
        published.write(folder)?;
    }
    Ok(())
}

/// Returns the folder that contains the most recently withdrawn draft of `slug`, if any.
pub(crate) fn latest(folder: &Path, slug: &Slug) -> Result<Option<PathBuf>, Failure> {
    Ok(paths_for_slug(&folder.join(WITHDRAWN_FOLDER), slug)?
        .into_iter()
        .max())
}

/// Deletes the withdrawn drafts whose grace period has expired, except those of `kept`.
pub fn expire(folder: &Path, kept: &BTreeSet<Slug>, now: Timestamp) -> Result<(), Failure> {
    let is_expired = |dir: &&PathBuf| {
        let since = dir.extension().and_then(|time| time.to_str()?.parse().ok());
        since.is_some_and(|since| now.as_seconds().saturating_sub(since) >= GRACE_SECONDS)
            && slug_of(dir).is_none_or(|slug| !kept.contains(&slug))
    };
    let dirs = list(&folder.join(WITHDRAWN_FOLDER))?;
    dirs.iter()
        .filter(is_expired)
        .try_for_each(|dir| remove(dir))
}

pub fn slugs(folder: &Path) -> Result<Vec<Slug>, Failure> {
    Ok(list(folder)?
        .iter()
        .filter_map(|path| slug_of(path))
        .collect())
}

fn slug_of(path: &Path) -> Option<Slug> {
    path.file_name()?.to_str()?.split('.').next()?.parse().ok()
}

fn paths_for_slug(folder: &Path, slug: &Slug) -> Result<Vec<PathBuf>, Failure> {
    let mut paths = list(folder)?;
    paths.retain(|path| slug_of(path).as_ref() == Some(slug));
    Ok(paths)
}

fn list(folder: &Path) -> Result<Vec<PathBuf>, Failure> {
    let paths =
        fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    ignore_not_found(paths).map_err(|error| io_failure(folder, &error))
}

/// Removes a file or folder. Does not follow symlinks, because an asset folder may be a link to a
/// user's working copy.
fn remove(dir: &Path) -> Result<(), Failure> {
    ignore_not_found(fs::remove_dir_all(dir)).map_err(|error| io_failure(dir, &error))?;
    tracing::info!(event = "draft_deleted", path = %dir.display(), "deleted draft of withdrawn or blocked entry");
    sync_parent(dir)
}

fn ignore_not_found<T: Default>(result: io::Result<T>) -> io::Result<T> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(T::default()),
        result => result,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn withdrawn_draft_is_kept_until_the_grace_period_ends() {
        let (drafts, elsewhere) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        let drafts = drafts.path();
        fs::write(elsewhere.path().join("a.txt"), "").unwrap();
        std::os::unix::fs::symlink(elsewhere.path(), drafts.join("kuubu")).unwrap();
        for name in ["kuubu.toml", "kuubu.toml~", "kuubu-2.toml"] {
            fs::write(drafts.join(name), "").unwrap();
        }
        let at = |seconds| Timestamp::from_seconds(1_800_000_000 + seconds);
        let slug: Slug = "kuubu".parse().unwrap();
        set_aside(drafts, &[slug.clone()].into(), at(0)).unwrap();
        let dir = latest(drafts, &slug).unwrap().unwrap();
        assert_eq!(slugs(drafts).unwrap(), ["kuubu-2".parse().unwrap()]);

        expire(drafts, &BTreeSet::new(), at(GRACE_SECONDS - 1)).unwrap();
        assert!(dir.join("kuubu.toml").exists());
        expire(drafts, &BTreeSet::new(), at(GRACE_SECONDS)).unwrap();
        assert!(!dir.exists());
        assert!(elsewhere.path().join("a.txt").exists());
    }
}
