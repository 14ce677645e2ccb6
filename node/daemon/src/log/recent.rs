//! Keeps the most recent log lines in the home folder, for `doctor --report`. The user running that
//! command may lack access to the journal, and the node may no longer be running.

use std::fs::{self, File, OpenOptions};
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use kreisnetz_home::{Home, SECRET_MODE, read_text};

/// File size that triggers rotation.
const FILE_BYTES_MAX: u64 = 32 * 1024;
/// Maximum number of bytes that are read from one log file.
const READ_BYTES_MAX: u64 = 1024 * 1024;
/// Maximum number of lines returned.
const LINES_MAX: usize = 100;

/// Appends log lines to a rotating file.
#[derive(Debug)]
pub(super) struct RecentLog {
    path: PathBuf,
    file: Option<File>,
    bytes: u64,
}

impl RecentLog {
    pub(super) fn new(home: &Home) -> Self {
        let path = home.recent_log();
        let (file, bytes) = open(&path);
        Self { path, file, bytes }
    }

    /// Appends a line. Write errors are ignored, since the line also goes to stderr.
    pub(super) fn append(&mut self, line: &str) {
        if self.bytes > FILE_BYTES_MAX {
            let _ = fs::rename(&self.path, rotated_path(&self.path));
            (self.file, self.bytes) = open(&self.path);
        }
        if let Some(file) = &mut self.file {
            self.bytes += line.len() as u64;
            let _ = file.write_all(line.as_bytes());
        }
    }
}

fn open(path: &Path) -> (Option<File>, u64) {
    let file = OpenOptions::new()
        .append(true)
        .create(true)
        .mode(SECRET_MODE)
        .open(path)
        .ok();
    let bytes = file.as_ref().and_then(|file| file.metadata().ok());
    (file, bytes.map_or(0, |data| data.len()))
}

fn rotated_path(path: &Path) -> PathBuf {
    path.with_extension("before")
}

/// Returns the most recent log lines, oldest first. Unreadable files are skipped.
pub(crate) fn last_lines(home: &Home) -> Vec<String> {
    let path = home.recent_log();
    let read = |path: &Path| read_text(path, READ_BYTES_MAX).unwrap_or_default();
    let text = read(&rotated_path(&path)) + &read(&path);
    let lines: Vec<String> = text.lines().map(str::to_owned).collect();
    lines[lines.len().saturating_sub(LINES_MAX)..].to_vec()
}
