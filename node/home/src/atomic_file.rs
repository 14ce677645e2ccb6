//! Atomic file creation: write under a temporary name, sync, then rename.
//!
//! The temporary name is fixed. With the random names of `tempfile`, every killed run would leave
//! another file behind.

use std::fs::{self, File};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::Failure;

use super::write::reject_dash;
use super::{Scratch, io_failure, sync_parent};

/// A file under a temporary name. It is removed on drop unless it was committed.
pub struct AtomicFile {
    path: PathBuf,
    file: File,
    _scratch: Scratch,
}

impl AtomicFile {
    /// Creates an empty temporary file next to `target`.
    ///
    /// A leftover file is replaced rather than reused, since it could be a symlink.
    pub fn create(target: &Path, mode: u32) -> Result<Self, Failure> {
        reject_dash(target)?;

        let mut name = target.as_os_str().to_owned();
        name.push(".unfinished");
        let path = PathBuf::from(name);
        let failed = |error: io::Error| io_failure(&path, &error);
        match fs::remove_file(&path) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(failed(error)),
            _ => {}
        }

        let file = File::options()
            .read(true)
            .write(true)
            .create_new(true)
            .mode(mode)
            .open(&path)
            .map_err(failed)?;

        Ok(Self {
            _scratch: Scratch::mark(&path),
            path,
            file,
        })
    }

    pub const fn file(&mut self) -> &mut File {
        &mut self.file
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Syncs the file and renames it to `target`.
    pub fn commit(self, target: &Path) -> Result<(), Failure> {
        let failed = |error: io::Error| io_failure(target, &error);
        self.file.sync_all().map_err(failed)?;
        fs::rename(&self.path, target).map_err(failed)?;
        sync_parent(&fs::canonicalize(target).map_err(failed)?)
    }
}

impl Drop for AtomicFile {
    fn drop(&mut self) {
        // After `finish`, the temporary path no longer exists.
        let _ = fs::remove_file(&self.path);
    }
}

/// Atomically creates or replaces a file.
pub fn replace(path: &Path, mode: u32, bytes: &[u8]) -> Result<(), Failure> {
    let mut new = AtomicFile::create(path, mode)?;
    let written = new.file().write_all(bytes);
    written.map_err(|error| io_failure(path, &error))?;
    new.commit(path)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::fs::{PermissionsExt, symlink};

    use super::*;
    use crate::SECRET_MODE;

    #[test]
    fn does_not_follow_planted_symlink() {
        let folder = tempfile::tempdir().unwrap();
        let target = folder.path().join("sicherung.tar");
        let victim = folder.path().join("brief.txt");
        fs::write(&victim, "unberührt").unwrap();
        symlink(&victim, folder.path().join("sicherung.tar.unfinished")).unwrap();
        let mut file = AtomicFile::create(&target, SECRET_MODE).unwrap();
        file.file().write_all(b"geheim").unwrap();
        file.commit(&target).unwrap();
        assert_eq!(fs::read_to_string(&victim).unwrap(), "unberührt");
        assert_eq!(fs::read_to_string(&target).unwrap(), "geheim");
        assert_eq!(
            fs::metadata(&target).unwrap().permissions().mode() & 0o777,
            SECRET_MODE
        );
    }
}
