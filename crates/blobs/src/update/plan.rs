//! Compares the recorded release, the new one and the disk, path by path.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io;

use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_entries::path::SafePath;
use rustix::fs::FileType;

use super::place::Place;
use crate::export::{ExportError, UNFINISHED, tree};

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Action {
    Add,
    Replace,
    Delete,
    /// The county has deleted the old file, and gets the new one.
    Restore,
    /// The county has something else here, and has said that it stays.
    Keep,
    /// The county has something else here.
    Conflict,
}

/// A path in which two releases differ, and the disk does not have the new state.
#[derive(Clone, Debug)]
pub struct Step {
    pub action: Action,
    pub path: SafePath,
    pub old: Option<ManifestFile>,
    pub new: Option<ManifestFile>,
}

impl Step {
    /// Returns the file that this step writes.
    pub fn written(&self) -> Option<&ManifestFile> {
        if self.changes_disk() {
            self.new.as_ref()
        } else {
            None
        }
    }

    pub const fn changes_disk(&self) -> bool {
        !matches!(self.action, Action::Keep | Action::Conflict)
    }
}

/// Plans the paths that are `wanted`.
pub(super) fn steps(
    root: &File,
    old: &Manifest,
    new: &Manifest,
    keep: &[SafePath],
    wanted: impl Fn(&SafePath) -> io::Result<bool>,
) -> Result<Vec<Step>, ExportError> {
    let (old_files, new_files) = (tree(old)?, tree(new)?);
    let removed = old_files
        .iter()
        .filter(|file| new.file(file.path().as_str()).is_none());
    let mut planner = Planner {
        root,
        new,
        new_folders: folders(new),
        deleted: BTreeSet::new(),
        inodes: BTreeMap::new(),
    };

    let mut steps = Vec::new();
    for file in removed.chain(&new_files) {
        let path = file.path();
        let (before, after) = (old.file(path.as_str()), new.file(path.as_str()));
        if before == after || !wanted(path)? {
            continue;
        }
        if path.folded().split('/').next() == Some(UNFINISHED) {
            return Err(ExportError::Name {
                path: path.to_string(),
                error: io::ErrorKind::AlreadyExists.into(),
            });
        }

        let action = match after {
            Some(after) => planner.write(before, after),
            None => planner.remove(file),
        };
        let action = action.map_err(|error| ExportError::Rights {
            path: path.to_string(),
            error,
        })?;
        let is_kept = keep.iter().any(|kept| path.is_within(kept));
        steps.extend(action.map(|action| Step {
            action: match action {
                Action::Conflict | Action::Restore if is_kept => Action::Keep,
                action => action,
            },
            path: path.clone(),
            old: before.cloned(),
            new: after.cloned(),
        }));
    }
    Ok(steps)
}

/// Returns the folders that have files of `manifest` in or below them.
pub(super) fn folders(manifest: &Manifest) -> BTreeSet<&str> {
    let paths = manifest.files().iter().map(|file| file.path().as_str());
    paths
        .flat_map(|path| path.match_indices('/').map(|(end, _)| &path[..end]))
        .collect()
}

struct Planner<'m> {
    root: &'m File,
    new: &'m Manifest,
    new_folders: BTreeSet<&'m str>,
    deleted: BTreeSet<&'m str>,
    /// The deleted files by their folded paths. Where case is ignored, a renamed file is found under both names.
    inodes: BTreeMap<String, u64>,
}

impl<'m> Planner<'m> {
    fn remove(&mut self, old: &'m ManifestFile) -> io::Result<Option<Action>> {
        let path = old.path();
        let place = Place::find(self.root, path.as_str())?;
        if place.holds(old)? {
            self.deleted.insert(path.as_str());
            self.inodes
                .extend(place.stat.map(|stat| (path.folded(), stat.st_ino)));
            return Ok(Some(Action::Delete));
        }

        let is_gone = match place.kind() {
            None => true,
            Some(FileType::Directory) => self.new_folders.contains(path.as_str()),
            Some(_) if place.is_whole => false,
            // The old file may still be where a link of the county's leads.
            Some(FileType::Symlink) => match self.new.file(place.reached) {
                Some(new) => Place::find(self.root, place.reached)?.holds(new)?,
                None => false,
            },
            Some(_) => true,
        };
        Ok((!is_gone).then_some(Action::Conflict))
    }

    fn write(&self, old: Option<&ManifestFile>, new: &ManifestFile) -> io::Result<Option<Action>> {
        let place = Place::find(self.root, new.path().as_str())?;
        // Releases that differ only in the executable bit have both states.
        if let Some(old) = old
            && place.holds(old)?
        {
            return Ok(Some(Action::Replace));
        }

        let is_free = match &place.stat {
            None => true,
            Some(_) if place.kind() == Some(FileType::Directory) => {
                place.has_only(&self.deleted)?
            }
            Some(stat) => {
                self.deleted.contains(place.reached)
                    || self.inodes.get(&new.path().folded()) == Some(&stat.st_ino)
            }
        };
        Ok(match old {
            Some(_) if is_free => Some(Action::Restore),
            None if is_free => Some(Action::Add),
            _ if place.holds(new)? => None,
            _ => Some(Action::Conflict),
        })
    }
}
