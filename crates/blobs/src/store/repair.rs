//! Finds damaged files and records, and keeps what is intact of them.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::{self, BufReader};
use std::path::Path;

use kreisnetz_identity::Digest;

use super::record::{Kept, fingerprint};
use super::{BlobStore, lock};
use crate::blob::Blob;
use crate::outboard::OutboardFile;
use crate::partial::{find_gaps, outboard_path};
use crate::write_error::WriteError;

/// The records that were unreadable when the store was opened.
#[derive(Debug, Default)]
pub(super) struct LostRecords {
    pub(super) ids: BTreeSet<Digest>,
    /// The files that no other record holds. They are kept while `ids` is not empty.
    pub(super) orphans: BTreeSet<Blob>,
}

impl LostRecords {
    pub(super) fn find(folder: &Path, kept: &BTreeMap<Digest, Kept>) -> Result<Self, WriteError> {
        let mut ids: BTreeSet<Digest> = list(&folder.join("kept"), |name| name.parse().ok())?;
        ids.retain(|id| !kept.contains_key(id));
        if ids.is_empty() {
            return Ok(Self::default());
        }

        let held: BTreeSet<u64> = kept
            .values()
            .flat_map(|kept| kept.held.iter().copied())
            .collect();
        let mut orphans = list(&folder.join("files"), Blob::from_file_name)?;
        orphans.retain(|blob| !held.contains(&fingerprint(blob)));
        Ok(Self { ids, orphans })
    }

    pub(super) fn protects(&self, blob: &Blob) -> bool {
        !self.ids.is_empty() && self.orphans.contains(blob)
    }
}

impl BlobStore {
    /// Returns the file sets whose record is unreadable. [`Self::keep`] rebuilds it.
    pub fn lost_records(&self) -> BTreeSet<Digest> {
        lock(&self.lost).ids.clone()
    }

    /// Gives up a lost record, so that garbage collection can delete its files.
    pub fn abandon_record(&self, id: &Digest) {
        lock(&self.lost).ids.remove(id);
    }

    /// Returns the files that count as complete, and that `is_selected` accepts.
    pub fn complete_files(
        &self,
        is_selected: impl Fn(&Blob) -> bool,
    ) -> Result<BTreeSet<Blob>, WriteError> {
        list(&self.folder.join("files"), |name| {
            Blob::from_file_name(name).filter(&is_selected)
        })
    }

    /// Reads a whole file, and returns whether it is intact. A damaged outboard is rebuilt. A file with
    /// damaged content becomes a partial one.
    pub fn check(&self, blob: &Blob) -> io::Result<bool> {
        let Some((data, outboard)) = self.open_complete(blob)? else {
            return Ok(false);
        };
        if find_gaps(blob, &data, outboard.as_ref()).is_empty() {
            return Ok(true);
        }

        if !blob.matches(&data) {
            self.demote(blob)?;
            return Ok(false);
        }

        let path = self.complete_path(blob);
        let rebuilt = File::options()
            .write(true)
            .create(true)
            .truncate(false)
            .open(outboard_path(&path))?;
        bao_tree::io::sync::outboard(
            BufReader::new(File::open(path)?),
            blob.tree(),
            OutboardFile::new(blob, Some(&rebuilt)),
        )?;
        rebuilt.sync_data()?;
        Ok(true)
    }
}

/// Returns what `parse` makes of the file names in `folder`.
fn list<T: Ord>(
    folder: &Path,
    parse: impl Fn(&str) -> Option<T>,
) -> Result<BTreeSet<T>, WriteError> {
    let failed = |error| WriteError::at(folder, error);
    let mut found = BTreeSet::new();
    for file in fs::read_dir(folder).map_err(failed)? {
        found.extend(parse(&file.map_err(failed)?.file_name().to_string_lossy()));
    }
    Ok(found)
}
