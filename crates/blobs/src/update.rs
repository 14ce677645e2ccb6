//! Brings a saved folder from one release to another, in place.
//!
//! [`SavedFolder::plan`] decides what happens to each path. A [`Stage`] then gets all new files, and only
//! after that does [`Stage::apply`] change the folder. What is still staged is what remains to be done, so an
//! interrupted update can be finished without the network.

mod place;
mod plan;
mod stage;

pub use plan::{Action, Step};
pub use stage::Stage;

use std::fs::File;
use std::path::{Path, PathBuf};

use kreisnetz_entries::manifest::Manifest;
use kreisnetz_entries::path::SafePath;

use crate::export::{ExportError, lock, tree};
use place::Place;

/// A folder that holds a release. It is locked against other updates.
#[derive(Debug)]
pub struct SavedFolder {
    path: PathBuf,
    root: File,
}

impl Drop for SavedFolder {
    fn drop(&mut self) {
        // A process that another thread is starting shares the descriptor, so closing it is not enough.
        let _ = self.root.unlock();
    }
}

impl SavedFolder {
    /// Opens `path`, which may itself be a link. No link below it is ever followed.
    pub fn open(path: &Path) -> Result<Self, ExportError> {
        Ok(Self {
            root: lock(path)?,
            path: path.to_owned(),
        })
    }

    /// Returns a step for each path that needs one: first those that `new` lacks, then the others in its
    /// order. A conflict within one of the paths `keep` becomes [`Action::Keep`].
    pub fn plan(
        &self,
        old: &Manifest,
        new: &Manifest,
        keep: &[SafePath],
    ) -> Result<Vec<Step>, ExportError> {
        plan::steps(&self.root, old, new, keep, |_| Ok(true))
    }

    /// Returns the files of `manifest` that the folder has, those that it has changed, and those that it lacks.
    pub fn compare(&self, manifest: &Manifest) -> Result<[Vec<SafePath>; 3], ExportError> {
        let [mut equal, mut changed, mut missing] = [Vec::new(), Vec::new(), Vec::new()];
        for file in tree(manifest)? {
            let place = Place::find(&self.root, file.path().as_str())?;
            if place.holds(file)? {
                equal.push(file.path().clone());
            } else if place.is_whole && place.kind().is_some() {
                changed.push(file.path().clone());
            } else {
                missing.push(file.path().clone());
            }
        }
        Ok([equal, changed, missing])
    }
}
