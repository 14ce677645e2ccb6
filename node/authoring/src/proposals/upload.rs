//! Writes uploads to disk, within the limits of a request and of all proposals.

use std::fs::{self, File, OpenOptions};
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_blobs::{BlobStore, Purpose};
use kreisnetz_entries::path::{PATH_PART_BYTES_MAX, SafePath};
use kreisnetz_entries::text;
use kreisnetz_home::entropy::token;
use kreisnetz_home::{FOLDER_MODE, SECRET_MODE, create_folder, io_failure, sync_parent};

const MIB: u64 = 1024 * 1024;
/// Maximum total size of the files in one request.
const REQUEST_BYTES_MAX: u64 = 256 * MIB;
const REQUEST_FILES_MAX: usize = 32;
/// Maximum total size of the uploads of all proposals.
const TOTAL_BYTES_MAX: u64 = 2048 * MIB;
/// Each file counts as at least this many bytes against the quota. This limits the number of files.
const FILE_COST_MIN: u64 = 256 * 1024;

/// Returns how many bytes a file counts against the quota.
pub(super) fn cost(size_bytes: u64) -> u64 {
    size_bytes.max(FILE_COST_MIN)
}

/// Converts the name of an uploaded file into a safe file name.
pub fn safe_file_name(sent: &str) -> String {
    let name = text::normalise(sent.rsplit(['/', '\\']).next().unwrap_or_default());
    let replace = |c: char| match c {
        ':' | '*' | '?' | '"' | '<' | '>' | '|' => '_',
        c if c.is_control() || text::is_forbidden(c) => '_',
        c => c,
    };
    let mut name: String = name.chars().map(replace).collect();
    // Cut the start, which keeps the extension. Leave room for a prefix and a temporary suffix.
    name.drain(..name.ceil_char_boundary(name.len().saturating_sub(PATH_PART_BYTES_MAX - 55)));
    let name = name.trim_matches(|c: char| c == '.' || c.is_whitespace());
    let candidates = [name.to_owned(), format!("_{name}")];
    let mut safe = candidates
        .iter()
        .filter_map(|name| SafePath::parse_lenient(name).ok());
    safe.next()
        .map_or_else(|| "_".to_owned(), |path| path.to_string())
}

/// The current disk usage of uploads.
#[derive(Debug)]
pub(super) struct Quota {
    pub(super) blobs: Arc<BlobStore>,
    /// Total size of all uploads in progress.
    pub(super) incoming: Arc<AtomicU64>,
    /// Quota used by the uploads that are already stored, in bytes.
    pub(super) stored: u64,
}

/// An upload stored in a temporary file. The file is deleted on drop, unless it has been added to a
/// proposal.
#[derive(Debug)]
pub struct ReceivedFile {
    name: String,
    path: PathBuf,
    file: File,
    size: u64,
    size_max: u64,
    quota: Quota,
}

impl ReceivedFile {
    pub(super) fn create(
        folder: &Path,
        name: &str,
        earlier: &[Self],
        quota: Quota,
    ) -> Result<Self, Failure> {
        if earlier.len() >= REQUEST_FILES_MAX {
            return Err(request_too_large());
        }
        if quota.stored >= TOTAL_BYTES_MAX {
            return Err(storage_full());
        }

        create_folder(folder, FOLDER_MODE)?;
        let path = folder.join(token());
        let file = OpenOptions::new()
            .write(true)
            .create_new(true)
            .mode(SECRET_MODE)
            .open(&path);
        Ok(Self {
            name: safe_file_name(name),
            file: file.map_err(|error| io_failure(&path, &error))?,
            path,
            size: 0,
            size_max: REQUEST_BYTES_MAX
                .saturating_sub(earlier.iter().map(|other| other.size).sum()),
            quota,
        })
    }

    /// Fails if nothing has been written.
    pub fn require_content(self) -> Result<Self, Failure> {
        if self.size == 0 {
            return Err(failure!("error-import_invalid-empty", file = self.name()));
        }
        Ok(self)
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns `None` unless this is a document. The preview reports why one cannot be read.
    pub(super) fn read(&self) -> Option<kreisnetz_extract::Reading> {
        kreisnetz_extract::read(&self.name, kreisnetz_home::open_file(&self.path).ok()?).ok()?
    }

    /// Changes `a.pdf` to the first of `a-2.pdf`, `a-3.pdf` and so on that is not taken.
    pub fn rename(&mut self, is_taken: impl Fn(&str) -> bool) {
        let name = &self.name;
        let (stem, extension) = name.split_at(name.rfind('.').unwrap_or(name.len()));
        let mut numbered = (2..u32::MAX).map(|number| format!("{stem}-{number}{extension}"));
        self.name = numbered.find(|name| !is_taken(name)).unwrap_or_default();
    }

    /// Appends `bytes`. Blocking.
    ///
    /// # Errors
    ///
    /// `too_large` if a limit is exceeded or the disk is almost full. The file must then be
    /// dropped.
    pub fn write(&mut self, bytes: &[u8]) -> Result<(), Failure> {
        let length = bytes.len() as u64;
        self.size += length;
        let incoming = self.quota.incoming.fetch_add(length, Ordering::Relaxed) + length;
        if self.size > self.size_max {
            return Err(request_too_large());
        }
        if self.quota.stored + incoming > TOTAL_BYTES_MAX
            || self.quota.blobs.check_room(Purpose::Own, length).is_err()
        {
            return Err(storage_full());
        }
        self.file
            .write_all(bytes)
            .map_err(|error| io_failure(&self.path, &error))
    }

    /// Moves the file into `folder` durably.
    pub(super) fn move_to(&self, folder: &Path) -> Result<(), Failure> {
        // A request may save its form more than once.
        if !self.path.exists() {
            return Ok(());
        }
        let target = folder.join(&self.name);
        self.file
            .sync_all()
            .and_then(|()| fs::rename(&self.path, &target))
            .map_err(|error| io_failure(&target, &error))?;
        sync_parent(&target)
    }
}

impl Drop for ReceivedFile {
    fn drop(&mut self) {
        // A file that remains is deleted when the node starts again.
        let _ = fs::remove_file(&self.path);
        self.quota.incoming.fetch_sub(self.size, Ordering::Relaxed);
    }
}

fn request_too_large() -> Failure {
    failure!(
        "error-too_large-upload",
        limit = REQUEST_BYTES_MAX / MIB,
        files = REQUEST_FILES_MAX
    )
}

fn storage_full() -> Failure {
    failure!("error-too_large-uploads")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn uploaded_file_names_are_sanitised() {
        for (sent, safe) in [
            ("Anleitung für Ämter.pdf", "Anleitung für Ämter.pdf"),
            ("../../keys/signing.key", "signing.key"),
            ("C:\\Users\\muster\\a:b.txt", "a_b.txt"),
            ("..", "_"),
            (".htaccess", "htaccess"),
            ("nul.txt", "_nul.txt"),
            ("a\u{308}.txt", "ä.txt"),
        ] {
            assert_eq!(safe_file_name(sent), safe);
        }
        for sent in ["a\u{202e}fdp.exe", "a\r\nb\0.txt", &"ü".repeat(900)] {
            let name = safe_file_name(sent);
            assert!(name.parse::<SafePath>().is_ok() && name.len() > 4, "{name}");
            assert_eq!(safe_file_name(&name), name);
        }
    }
}
