//! Streams all files of an asset as a zip archive, or one after the other.

use std::collections::BTreeSet;
use std::io::{self, Read, Write};
use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::{Blob, BlobStore};
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_home::clock::Clock;
use kreisnetz_identity::Digest;
use kreisnetz_replica::bundle::chunks::into_failure;
use kreisnetz_replica::files::hazard_failure;
use zip::DateTime;

use crate::stored::{not_stored, read_failure, read_verified};
use crate::zip_stream::ZipStream;

/// A fully stored asset that can be written as a zip archive.
pub struct Archive {
    store: Arc<BlobStore>,
    clock: Clock,
    set: Digest,
    manifest: Arc<Manifest>,
    /// Name of the archive and of its only top-level folder.
    pub name: String,
}

impl Archive {
    /// Fails with `files_incomplete` unless all files are stored. Blocking.
    pub(super) fn new(
        store: Arc<BlobStore>,
        clock: Clock,
        set: Digest,
        manifest: Arc<Manifest>,
        name: &str,
    ) -> Result<Self, Failure> {
        let archive = Self {
            store,
            clock,
            set,
            manifest,
            name: portable_path(name),
        };
        let mut blobs = archive.tree()?.into_iter().map(Blob::from);
        if !blobs.all(|blob| archive.store.holds(&set, &blob)) {
            return Err(not_stored());
        }
        Ok(archive)
    }

    /// Returns the number of files, with which the memory for a zip archive grows.
    pub fn file_count(&self) -> usize {
        self.manifest.files().len()
    }

    /// Returns the zip archive and its length. Each file is verified when it is reached, so reading blocks.
    pub fn zip(self) -> Result<(impl Read + Send, u64), Failure> {
        let files = self.tree()?;
        let mut taken = folders(files.iter().map(|file| file.path().as_str()));
        let members = files.into_iter().map(|file| {
            let name = portable_name(file.path().as_str(), &mut taken);
            (format!("{}/{name}", self.name), file.clone())
        });
        let members = members.collect();

        let day = self.today().unwrap_or_default();
        let open = move |file: &ManifestFile| {
            let content = read_verified(&self.store, &self.set, file);
            content.map_err(io::Error::other)
        };
        ZipStream::new(members, day, open).map_err(Failure::internal)
    }

    /// Writes the bytes of the files with nothing between them. If given, `only` has a bit for each file of
    /// the manifest. Blocking.
    ///
    /// The files are not verified. The receiver has to do that anyway, before it relies on them.
    pub fn write_content(
        &self,
        only: Option<&[u8]>,
        mut output: impl Write,
    ) -> Result<(), Failure> {
        let failed = |error| into_failure(error, "sending files");
        let files = match only {
            Some(bits) => self.manifest.select(bits).collect(),
            None => self.tree()?,
        };
        for file in files {
            let opened = self.store.open_unverified(file);
            let mut content =
                opened.map_err(|error| read_failure(&self.store, &self.set, error))?;
            io::copy(&mut content, &mut output).map_err(failed)?;
        }
        output.flush().map_err(failed)
    }

    fn tree(&self) -> Result<Vec<&ManifestFile>, Failure> {
        self.manifest
            .tree()
            .map_err(|(path, hazard)| hazard_failure(path.as_str(), hazard))
    }

    fn today(&self) -> Option<DateTime> {
        let day = kreisnetz_home::clock::day_of(self.clock.now());
        let month = day.month().unsigned_abs();
        let date = day.day().unsigned_abs();
        DateTime::from_date_and_time(day.year().unsigned_abs(), month, date, 0, 0, 0).ok()
    }
}

/// Returns a path that Windows can create. Windows strips trailing dots and spaces, which would
/// turn `.. ` into `..`.
fn portable_path(path: &str) -> String {
    let parts = path.split('/').map(|part| {
        let end = if part.ends_with(['.', ' ']) { "_" } else { "" };
        part.replace(['<', '>', '"', '|', '?'], "_") + end
    });
    parts.collect::<Vec<_>>().join("/")
}

/// Returns a case-insensitive key for each folder in `paths`. The keys are used to detect
/// collisions with file names.
fn folders<'a>(paths: impl Iterator<Item = &'a str>) -> BTreeSet<Digest> {
    let mut folders = BTreeSet::new();
    for path in paths.map(portable_path) {
        folders.extend(path.match_indices('/').map(|(end, _)| key(&path[..end])));
    }
    folders
}

/// Returns a case-insensitive key for `name`. The key is a digest, which bounds the memory used by
/// long paths.
fn key(name: &str) -> Digest {
    Digest::of(name.to_lowercase().as_bytes())
}

/// Returns a portable name that is not yet in `taken`.
fn portable_name(path: &str, taken: &mut BTreeSet<Digest>) -> String {
    let mut name = portable_path(path);
    let start = name.rfind('/').map_or(0, |slash| slash + 1);
    while !taken.insert(key(&name)) {
        name.insert_str(start, &format!("{}-", taken.len()));
    }
    name
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zip_entry_names_are_portable_and_unique() {
        let mut taken = BTreeSet::new();
        let names = [".. /a.", "d/a?.txt", "d/A|.txt", "groß.bin"];
        assert_eq!(
            names.map(|path| portable_name(path, &mut taken)),
            [".. _/a._", "d/a_.txt", "d/2-A_.txt", "groß.bin"]
        );
    }

    #[test]
    fn file_is_renamed_on_collision_with_folder() {
        let names = ["a?", "A_/b"];
        let mut taken = folders(names.into_iter());
        let names = names.map(|path| portable_name(path, &mut taken));
        assert_eq!(names, ["1-a_", "A_/b"]);
    }
}
