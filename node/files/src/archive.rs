//! Streams all files of an asset as a zip archive, or one after the other.

use std::collections::{BTreeSet, VecDeque};
use std::fs::File;
use std::io::{self, Read, Write};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::vec::IntoIter;

use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::Blob;
use kreisnetz_entries::manifest::{FileMode, Manifest, ManifestFile};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::Digest;
use kreisnetz_query::PermittedAsset;
use kreisnetz_replica::bundle::chunks::into_failure;
use kreisnetz_replica::files::hazard_failure;
use zip::write::{SimpleFileOptions, StreamWriter};
use zip::{CompressionMethod, DateTime, ZipWriter};

use super::Assets;
use crate::api::not_stored;

/// A fully stored asset that can be written as a zip archive.
pub struct Archive {
    assets: Assets,
    set: Digest,
    manifest: Arc<Manifest>,
    /// Name of the archive and of its only top-level folder.
    pub name: String,
}

impl Assets {
    /// Prepares a zip archive of an asset's files. Fails with `files_incomplete` unless all files
    /// are stored.
    pub async fn archive(&self, asset: &PermittedAsset) -> Result<Archive, Failure> {
        let (set, manifest) = self.stored_manifest(asset).await?;
        let archive = Archive {
            assets: self.clone(),
            set,
            manifest,
            name: portable_path(&asset.label.folder_name(&asset.reference.replace('/', "-"))),
        };

        let checked = spawn_blocking(move || {
            let mut blobs = archive.tree()?.into_iter().map(Blob::from);
            let is_stored = blobs.all(|blob| archive.assets.store.holds(&set, &blob));
            Ok::<_, Failure>(is_stored.then_some(archive))
        });
        let archive = checked.await.map_err(Failure::internal)??;
        archive.ok_or_else(not_stored)
    }
}

impl Archive {
    /// Returns the number of files, with which the memory for a zip archive grows.
    pub fn file_count(&self) -> usize {
        self.manifest.files().len()
    }

    /// Returns the zip archive. Each file is verified when it is reached, so reading blocks.
    pub fn zip(self) -> Result<impl Read + Send, Failure> {
        let files: Vec<ManifestFile> = self.tree()?.into_iter().cloned().collect();
        let output = Output::default();
        Ok(Zip {
            writer: Some(ZipWriter::new_stream(output.clone())),
            output,
            names: folders(files.iter().map(|file| file.path().as_str())),
            files: files.into_iter(),
            current: None,
            archive: self,
        })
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
            let opened = self.assets.store.open_unverified(file);
            let mut content = opened.map_err(|error| self.assets.read_failure(&self.set, error))?;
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
        let day = kreisnetz_home::clock::day_of(self.assets.clock.now());
        let month = day.month().unsigned_abs();
        let date = day.day().unsigned_abs();
        DateTime::from_date_and_time(day.year().unsigned_abs(), month, date, 0, 0, 0).ok()
    }
}

/// A zip archive that is written as it is read, so that a slow reader holds no thread.
struct Zip {
    archive: Archive,
    /// `None` once the archive is complete.
    writer: Option<ZipWriter<StreamWriter<Output>>>,
    output: Output,
    /// The keys of the names that are taken.
    names: BTreeSet<Digest>,
    files: IntoIter<ManifestFile>,
    current: Option<File>,
}

impl Zip {
    /// Writes the next `bytes` of the current file, or the next header, or the end of the archive.
    fn advance(&mut self, bytes: u64) -> io::Result<()> {
        let Some(mut writer) = self.writer.take() else {
            return Ok(());
        };
        if let Some(file) = &mut self.current {
            if io::copy(&mut file.take(bytes), &mut writer)? == 0 {
                self.current = None;
            }
        } else if let Some(file) = self.files.next() {
            self.start(&file, &mut writer)?;
        } else {
            writer.finish()?;
            return Ok(());
        }
        self.writer = Some(writer);
        Ok(())
    }

    fn start(
        &mut self,
        file: &ManifestFile,
        writer: &mut ZipWriter<StreamWriter<Output>>,
    ) -> io::Result<()> {
        let archive = &self.archive;
        let content = archive.assets.read_verified(&archive.set, file);
        let content = content.map_err(io::Error::other)?;
        let name = portable_name(file.path().as_str(), &mut self.names);
        let name = format!("{}/{name}", archive.name);

        // Compression would let anonymous clients keep a core busy.
        let options = SimpleFileOptions::default()
            .compression_method(CompressionMethod::Stored)
            .last_modified_time(archive.today().unwrap_or_default());
        let options = match file.mode() {
            FileMode::Regular => options,
            FileMode::Executable => options.unix_permissions(0o755),
            FileMode::Link(target) => return Ok(writer.add_symlink(name, target, options)?),
        };
        writer.start_file(name, options.large_file(file.size() >= u64::from(u32::MAX)))?;
        self.current = Some(content);
        Ok(())
    }
}

impl Read for Zip {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.writer.is_some() && self.output.bytes().is_empty() {
            if let Err(error) = self.advance(buffer.len().max(1) as u64) {
                // A dropped `ZipWriter` completes the archive, which must not look whole.
                self.output.bytes().clear();
                return Err(error);
            }
        }
        self.output.bytes().read(buffer)
    }
}

/// The bytes that have been written and not read. `ZipWriter` gives no access to its output.
#[derive(Clone, Default)]
struct Output(Arc<Mutex<VecDeque<u8>>>);

impl Output {
    fn bytes(&self) -> MutexGuard<'_, VecDeque<u8>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Write for Output {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.bytes().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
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
