//! Streams all files of an asset as a zip archive, or one after the other.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::io::{self, Write};
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_blobs::Blob;
use kreisnetz_entries::manifest::{FileMode, Manifest, ManifestFile};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::Digest;
use kreisnetz_query::PermittedAsset;
use kreisnetz_replica::bundle::chunks::into_failure;
use kreisnetz_replica::files::hazard_failure;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, DateTime, ZipWriter};

use super::Assets;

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
            name: asset.reference.replace('/', "-"),
        };

        let checked = spawn_blocking(move || {
            let mut blobs = archive.tree()?.into_iter().map(Blob::from);
            let is_stored = blobs.all(|blob| archive.assets.store.holds(&set, &blob));
            Ok::<_, Failure>(is_stored.then_some(archive))
        });
        let archive = checked.await.map_err(Failure::internal)??;
        archive.ok_or_else(|| {
            Failure::new(
                ErrorCode::FilesIncomplete,
                msg!("error-files_incomplete-not_held"),
            )
            .hint(msg!("hint-files_incomplete-not_held"))
        })
    }
}

impl Archive {
    /// Verifies the files and writes them to `output` as a zip archive. Blocking.
    pub fn write(&self, output: impl Write) -> Result<(), Failure> {
        let files = self.tree()?;
        let has_failed = Cell::new(false);
        let mut zip = ZipWriter::new_stream(Fused {
            output,
            has_failed: &has_failed,
        });
        let failed = |error| into_failure(error, "sending an archive");
        // Compression would let anonymous clients keep a core busy.
        let options = SimpleFileOptions::default()
            .compression_method(CompressionMethod::Stored)
            .last_modified_time(self.today().unwrap_or_default());

        let paths = files.iter();
        let mut names = folders(paths.map(|file| file.path().as_str()));
        let written = files.iter().try_for_each(|file| {
            let mut content = self.assets.read_verified(&self.set, file)?;
            let name = portable_name(file.path().as_str(), &mut names);
            let name = format!("{}/{name}", self.name);
            let options = match file.mode() {
                FileMode::Regular => options,
                FileMode::Executable => options.unix_permissions(0o755),
                FileMode::Link(target) => {
                    return zip
                        .add_symlink(name, target, options)
                        .map_err(|error| failed(error.into()));
                }
            };
            let options = options.large_file(file.size() >= u64::from(u32::MAX));
            zip.start_file(name, options)
                .map_err(|error| failed(error.into()))?;
            io::copy(&mut content, &mut zip).map(drop).map_err(failed)
        });

        // `ZipWriter` completes the archive even when it is dropped.
        has_failed.set(written.is_err());
        written?;
        let mut output = zip.finish().map_err(|error| failed(error.into()))?;
        output.flush().map_err(failed)
    }

    /// Writes the bytes of all files with nothing between them. Blocking.
    ///
    /// The files are not verified. The receiver has to do that anyway, before it relies on them.
    pub fn write_content(&self, mut output: impl Write) -> Result<(), Failure> {
        let failed = |error| into_failure(error, "sending files");
        for file in self.tree()? {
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

/// A writer that discards all data once its error flag is set.
struct Fused<'a, W> {
    output: W,
    has_failed: &'a Cell<bool>,
}

impl<W: Write> Write for Fused<'_, W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.has_failed.get() {
            return Ok(bytes.len());
        }
        self.output
            .write(bytes)
            .inspect_err(|_| self.has_failed.set(true))
    }

    fn flush(&mut self) -> io::Result<()> {
        if self.has_failed.get() {
            return Ok(());
        }
        self.output
            .flush()
            .inspect_err(|_| self.has_failed.set(true))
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
