//! Size-limited reads of regular files.
//!
//! Other file types are rejected: opening a FIFO can block forever, and devices such as `/dev/zero`
//! never reach EOF.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use rustix::fs::{FileType, Mode, OFlags, fstat, open};

use kreisnetz_entries::encoding::{decode, decode_lossy};

/// Reason for refusing to read a file.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub(crate) enum FileRejection {
    /// The path is a directory, pipe, socket or device.
    #[error("not a regular file")]
    NotAFile,
    /// The file exceeds the size limit.
    #[error("file is larger than {0} bytes")]
    TooLong(u64),
}

/// Whether `error` means that nothing exists at `path`. A dangling symlink counts as existing,
/// because its target may be on an unmounted disk.
pub fn is_absent(path: &Path, error: &io::Error) -> bool {
    error.kind() == io::ErrorKind::NotFound && !path.is_symlink()
}

/// Opens a regular file for reading, following symlinks.
///
/// # Errors
///
/// OS errors, or `FileRejection::NotAFile` wrapped in an [`io::Error`].
pub fn open_file(path: &Path) -> io::Result<File> {
    // NONBLOCK keeps `open` from blocking on a FIFO and has no effect on regular files.
    let file = open(
        path,
        OFlags::RDONLY | OFlags::NONBLOCK | OFlags::NOCTTY | OFlags::CLOEXEC,
        Mode::empty(),
    )?;
    if FileType::from_raw_mode(fstat(&file)?.st_mode) != FileType::RegularFile {
        return Err(io::Error::other(FileRejection::NotAFile));
    }
    Ok(file.into())
}

/// Reads an entire regular file.
///
/// # Errors
///
/// Same as [`open_file`], plus `FileRejection::TooLong` if the file exceeds `limit` bytes.
pub fn read_file(path: &Path, limit: u64) -> io::Result<Vec<u8>> {
    let file = open_file(path)?;
    let stated = file.metadata()?.len();
    let mut bytes = Vec::new();
    if stated <= limit {
        file.take(limit.saturating_add(1)).read_to_end(&mut bytes)?;
    }
    if stated.max(bytes.len() as u64) > limit {
        Err(io::Error::other(FileRejection::TooLong(limit)))
    } else {
        Ok(bytes)
    }
}

/// Like [`read_file`], as text. A bad byte becomes U+FFFD, so that it does no harm in a comment.
pub fn read_text(path: &Path, limit: u64) -> io::Result<String> {
    Ok(decode_lossy(&read_file(path, limit)?))
}

/// Returns the first line of a password file that is neither empty nor a comment.
///
/// # Errors
///
/// Same as [`read_file`], plus [`io::ErrorKind::InvalidData`] if the file is not UTF-8.
pub fn read_login(path: &Path, limit: u64) -> io::Result<String> {
    let text = decode(&read_file(path, limit)?)
        .map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error))?;
    let mut lines = text.lines().map(str::trim_start);
    let login = lines.find(|line| !line.is_empty() && !line.starts_with('#'));
    Ok(login.unwrap_or_default().to_owned())
}

/// Reads up to `bytes` bytes from the start of a regular file.
pub fn read_prefix(path: &Path, bytes: u64) -> io::Result<Vec<u8>> {
    let mut prefix = Vec::new();
    open_file(path)?.take(bytes).read_to_end(&mut prefix)?;
    Ok(prefix)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn rejection<T: std::fmt::Debug>(read: io::Result<T>) -> FileRejection {
        *read.unwrap_err().get_ref().unwrap().downcast_ref().unwrap()
    }

    #[test]
    fn enforces_size_limit() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("notiz.txt");
        std::fs::write(&path, "Grüße").unwrap();
        assert_eq!(read_text(&path, 7).unwrap(), "Grüße");
        assert_eq!(rejection(read_text(&path, 6)), FileRejection::TooLong(6));
        assert_eq!(read_prefix(&path, 2).unwrap(), b"Gr");
    }

    #[test]
    fn login_may_follow_a_comment() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("proxy.txt");
        std::fs::write(&path, "# Zugang: Proxy\r\n\r\nkreis:geheim \r\n").unwrap();
        assert_eq!(read_login(&path, 99).unwrap(), "kreis:geheim ");
        std::fs::write(&path, b"kreis:gr\xfcn").unwrap();
        let error = read_login(&path, 99).unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::InvalidData);
    }

    #[test]
    fn rejects_special_files_without_blocking() {
        let folder = tempfile::tempdir().unwrap();
        let pipe = folder.path().join("pipe");
        assert!(
            std::process::Command::new("mkfifo")
                .arg(&pipe)
                .status()
                .unwrap()
                .success()
        );
        for path in [&pipe, Path::new("/dev/zero"), folder.path()] {
            assert_eq!(
                rejection(read_file(path, 10)),
                FileRejection::NotAFile,
                "{}",
                path.display()
            );
        }
        assert_eq!(
            open_file(&folder.path().join("none")).unwrap_err().kind(),
            io::ErrorKind::NotFound
        );
    }
}
