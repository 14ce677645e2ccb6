//! Saves the files of an asset as a folder of their own, completely or not at all.
//!
//! They are written to a hidden folder, which is renamed at the end. Nothing is ever overwritten, and
//! archives are not unpacked.

use std::collections::BTreeSet;
use std::ffi::{OsStr, OsString};
use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Write};
use std::os::unix::fs::{OpenOptionsExt, PermissionsExt, symlink};
use std::path::{Path, PathBuf};

use kreisnetz_entries::manifest::{FileMode, Hazard, Manifest, ManifestFile};
use kreisnetz_entries::path::SafePath;
use rustix::fs::syncfs;

use crate::hash::Sha256;

/// Ends the name of the hidden folder.
pub(crate) const UNFINISHED: &str = ".kreisnetz-unfinished";
/// The file in it that names both releases of an update. It is there only while every remaining step is staged.
pub(crate) const SEAL: &str = "sealed";
const BUFFER_BYTES: u64 = 256 * 1024;

#[derive(Debug, thiserror::Error)]
pub enum ExportError {
    #[error("the target is neither new, nor empty, nor equal to these files")]
    Occupied,
    #[error("{path}: unsafe to save")]
    Hazard { path: String, hazard: Hazard },
    /// The content read from the source does not match the digest.
    #[error("{path}: checksum mismatch")]
    Mismatch { path: String },
    /// Some file systems, such as exFAT, forbid characters such as `?`.
    #[error("{path}: cannot create the file: {error}")]
    Name { path: String, error: io::Error },
    /// Some file systems, such as exFAT, have no symbolic links.
    #[error("{path}: cannot create the link: {error}")]
    Link { path: String, error: io::Error },
    /// An update may not replace the file, or give the new one the same owner.
    #[error("{path}: cannot replace the file: {error}")]
    Rights { path: String, error: io::Error },
    #[error("another command is writing to the folder")]
    Busy,
    #[error(transparent)]
    Io(#[from] io::Error),
}

/// An export in progress. Dropping it deletes what was written.
#[derive(Debug)]
pub struct Export<'m> {
    files: Vec<&'m ManifestFile>,
    folder: PathBuf,
    hidden: PathBuf,
    /// What an interrupted export has moved into `folder` already.
    present: BTreeSet<OsString>,
    /// The hidden folder, locked against another export to the same place.
    lock: File,
}

impl<'m> Export<'m> {
    /// Begins an export to a new or empty `folder`. Returns `None` if it already has exactly these files.
    ///
    /// A folder that has some of them and nothing else is completed, since an export may have been killed.
    pub fn begin(folder: &Path, manifest: &'m Manifest) -> Result<Option<Self>, ExportError> {
        let files = tree(manifest)?;
        let folder = std::path::absolute(folder)?;

        // An existing folder is not replaced: it may be a mount point or somebody's working directory.
        let mut present = BTreeSet::new();
        let hidden = match fs::read_dir(&folder) {
            Ok(entries) => {
                for entry in entries {
                    present.insert(entry?.file_name());
                }
                present.remove(OsStr::new(UNFINISHED));
                if is_complete(&folder, &present, &files)? {
                    return Ok(None);
                }
                folder.join(UNFINISHED)
            }
            Err(error) if error.kind() == ErrorKind::NotFound => {
                fs::create_dir_all(folder.parent().unwrap_or(&folder))?;
                let name = folder.file_name().unwrap_or_default().display();
                folder.with_file_name(format!(".{name}{UNFINISHED}"))
            }
            Err(error) if error.kind() == ErrorKind::NotADirectory => {
                return Err(ExportError::Occupied);
            }
            Err(error) => return Err(error.into()),
        };

        // An export that was killed has left its folder behind, but not its lock.
        if hidden.is_dir() {
            let _lock = lock(&hidden)?;
            fs::remove_dir_all(&hidden)?;
        }
        fs::create_dir(&hidden)?;
        Ok(Some(Self {
            lock: lock(&hidden)?,
            files,
            folder,
            hidden,
            present,
        }))
    }

    /// Returns the files that have to be written.
    pub fn files(&self) -> &[&'m ManifestFile] {
        &self.files
    }

    /// Writes one of [`Self::files`], and verifies its digest. Reads `source` to its end, also for a link.
    pub fn write(&self, file: &ManifestFile, source: impl Read) -> Result<(), ExportError> {
        let mode = match file.mode() {
            FileMode::Regular => 0o644,
            FileMode::Executable => 0o755,
            FileMode::Link(_) => {
                create_parents(&self.hidden, file.path())?;
                copy_and_hash(source, io::sink(), file.size())?;
                return Ok(());
            }
        };

        let created = create_beneath(&self.hidden, file.path(), mode);
        let target = created.map_err(|error| match error.kind() {
            ErrorKind::StorageFull | ErrorKind::QuotaExceeded => ExportError::Io(error),
            _ => ExportError::Name {
                path: file.path().to_string(),
                error,
            },
        })?;
        if copy_and_hash(source, target, file.size())? != *file.sha256() {
            return Err(ExportError::Mismatch {
                path: file.path().to_string(),
            });
        }
        Ok(())
    }

    /// Syncs the files to disk and moves them into place.
    pub fn finish(self) -> Result<(), ExportError> {
        // Links come last, so that nothing is written through one, however the file system compares names.
        for file in &self.files {
            if let FileMode::Link(target) = file.mode() {
                let path = file.path().to_string();
                let created = symlink(&**target, self.hidden.join(&path));
                created.map_err(|error| match error.kind() {
                    ErrorKind::StorageFull | ErrorKind::QuotaExceeded => ExportError::Io(error),
                    _ => ExportError::Link { path, error },
                })?;
            }
        }
        syncfs(&self.lock).map_err(io::Error::from)?;

        if self.hidden.starts_with(&self.folder) {
            self.move_up()?;
        } else {
            fs::rename(&self.hidden, &self.folder)?;
        }
        Ok(syncfs(&self.lock).map_err(io::Error::from)?)
    }

    /// Moves the content of the hidden folder into the existing one, or else leaves that as it was.
    fn move_up(&self) -> io::Result<()> {
        let mut entries: Vec<_> = fs::read_dir(&self.hidden)?.collect::<io::Result<_>>()?;
        entries.retain(|entry| !self.present.contains(&entry.file_name()));
        for (index, entry) in entries.iter().enumerate() {
            if let Err(error) = fs::rename(entry.path(), self.folder.join(entry.file_name())) {
                for moved in &entries[..index] {
                    fs::rename(self.folder.join(moved.file_name()), moved.path())?;
                }
                return Err(error);
            }
        }
        Ok(())
    }
}

impl Drop for Export<'_> {
    fn drop(&mut self) {
        // The next export deletes what remains.
        let _ = fs::remove_dir_all(&self.hidden);
        // A process that another thread is starting shares the descriptor, so closing it is not enough.
        let _ = self.lock.unlock();
    }
}

/// Returns the files that a folder gets of `manifest`.
pub(crate) fn tree(manifest: &Manifest) -> Result<Vec<&ManifestFile>, ExportError> {
    manifest
        .tree()
        .map_err(|(path, hazard)| ExportError::Hazard {
            path: path.to_string(),
            hazard,
        })
}

/// Creates a new regular file under a name that somebody else has chosen.
///
/// `folder` must be one that this process has created, and that has no links yet.
pub fn create_beneath(folder: &Path, path: &SafePath, mode: u32) -> io::Result<File> {
    create_parents(folder, path)?;
    File::options()
        .write(true)
        .create_new(true)
        .mode(mode)
        .open(folder.join(path.as_str()))
}

fn create_parents(folder: &Path, path: &SafePath) -> io::Result<()> {
    let path = folder.join(path.as_str());
    fs::create_dir_all(path.parent().unwrap_or(folder))
}

pub(crate) fn lock(folder: &Path) -> Result<File, ExportError> {
    let folder = File::open(folder)?;
    match folder.try_lock() {
        Err(fs::TryLockError::WouldBlock) => Err(ExportError::Busy),
        // Some network file systems cannot lock a folder.
        Ok(()) | Err(fs::TryLockError::Error(_)) => Ok(folder),
    }
}

/// Whether `folder`, whose entries are `present`, has all `files`. Fails unless it has nothing else, and
/// each entry is whole, as a rename leaves it.
fn is_complete(
    folder: &Path,
    present: &BTreeSet<OsString>,
    files: &[&ManifestFile],
) -> Result<bool, ExportError> {
    let top = |file: &ManifestFile| OsString::from(file.path().parts().next().unwrap_or_default());
    let mut moved = files.to_vec();
    moved.retain(|file| present.contains(&top(file)));
    let tops: BTreeSet<OsString> = moved.iter().map(|file| top(file)).collect();

    let is_complete = moved.len() == files.len() && !present.is_empty();
    if !(is_complete || tops == *present) || !is_saved(folder, &moved).unwrap_or(false) {
        return Err(ExportError::Occupied);
    }
    let hidden = folder.join(UNFINISHED);
    // The staged files of an interrupted update are needed to finish it.
    if hidden.join(SEAL).exists() && !tops.is_empty() {
        return Err(ExportError::Occupied);
    }
    if is_complete && hidden.is_dir() {
        let _lock = lock(&hidden)?;
        fs::remove_dir_all(&hidden)?;
    }
    Ok(is_complete)
}

/// Whether `folder` holds `files` and nothing else, apart from the hidden folder.
fn is_saved(folder: &Path, files: &[&ManifestFile]) -> io::Result<bool> {
    for file in files {
        let path = folder.join(file.path().as_str());
        let metadata = path.symlink_metadata()?;
        let is_executable = metadata.permissions().mode() & 0o100 != 0;
        let is_equal = match file.mode() {
            FileMode::Link(target) => path.read_link()? == Path::new(&**target),
            // On exFAT and on a Windows share, every file is executable.
            mode => {
                metadata.is_file()
                    && (is_executable || *mode != FileMode::Executable)
                    && copy_and_hash(File::open(&path)?, io::sink(), file.size())? == *file.sha256()
            }
        };
        let mut way = path.ancestors().take(file.path().parts().count()).skip(1);
        if !is_equal || way.any(Path::is_symlink) {
            return Ok(false);
        }
    }
    Ok(count_files(folder)? == files.len())
}

fn count_files(folder: &Path) -> io::Result<usize> {
    let mut count = 0;
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        count += if entry.file_name() == UNFINISHED {
            0
        } else if entry.file_type()?.is_dir() {
            count_files(&entry.path())?
        } else {
            1
        };
    }
    Ok(count)
}

/// Copies `source` to `target` and returns the SHA-256 of the copied bytes. Stops after `size + 1`
/// bytes.
pub(crate) fn copy_and_hash(
    source: impl Read,
    mut target: impl Write,
    size: u64,
) -> io::Result<[u8; 32]> {
    let mut source = source.take(size.saturating_add(1));
    let mut buffer = vec![0; source.limit().min(BUFFER_BYTES) as usize];
    let mut sha256 = Sha256::new();
    loop {
        match source.read(&mut buffer) {
            Ok(0) => return Ok(sha256.finish()),
            Ok(read) => {
                sha256.update(&buffer[..read]);
                target.write_all(&buffer[..read])?;
            }
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
}
