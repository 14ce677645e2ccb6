//! Reads the members of our own ZIP and tar archives, so that they can be inspected.

use std::cell::Cell;
use std::fs::File;
use std::io::{self, BufRead, BufReader, ErrorKind, Read, Seek, SeekFrom};

use file_format::{FileFormat, Kind};
use flate2::bufread::MultiGzDecoder;

use super::INSPECTED_BYTES_MAX;
use super::names::has_extension;

/// The usual extensions of the archives that can be read.
pub(super) const EXTENSIONS: &[&str] = &["ear", "gz", "jar", "tar", "tgz", "war", "whl", "zip"];
/// Maximum size of all members together. A small archive can unpack to terabytes.
const CONTENT_BYTES_MAX: u64 = 1 << 30;
/// Maximum size of all names and headers, which the libraries keep in memory.
const HEADER_BYTES_MAX: u64 = 32 << 20;

/// Whether the file `name`, which begins with `start`, holds other files. Office documents do not count.
pub(super) fn is_archive(name: &str, start: &[u8], format: FileFormat) -> bool {
    // The format of a ZIP file is guessed from the names of its members, and is unknown if its end is cut off.
    (is_zip(start) && has_extension(name, EXTENSIONS))
        || matches!(
            format.kind(),
            Kind::Archive | Kind::Compressed | Kind::Package
        )
}

/// An executable jar has a shell script in front.
const fn is_zip(start: &[u8]) -> bool {
    matches!(start, [b'P', b'K', 3, 4, ..] | [b'#', b'!', ..])
}

/// Calls `visit` with the path and the first [`INSPECTED_BYTES_MAX`] of each regular file in `archive`.
///
/// # Errors
///
/// Fails if some were not visited, because the archive is damaged, encrypted, too large, or of another
/// format.
pub(super) fn read(mut archive: File, visit: impl FnMut(&str, &[u8])) -> io::Result<()> {
    archive.rewind()?;
    let mut source = BufReader::new(archive);
    let allowance = Cell::new(HEADER_BYTES_MAX);
    let mut members = Members {
        visit,
        allowance: &allowance,
        remaining: CONTENT_BYTES_MAX,
    };
    match source.fill_buf()? {
        start if is_zip(start) => members.read_zip(source),
        [0x1f, 0x8b, ..] => members.read_tar(MultiGzDecoder::new(source)),
        _ => members.read_tar(source),
    }
}

struct Members<'a, V> {
    visit: V,
    /// The bytes that the library may still read for itself.
    allowance: &'a Cell<u64>,
    /// The bytes that members may still have.
    remaining: u64,
}

impl<V: FnMut(&str, &[u8])> Members<'_, V> {
    fn read_zip(&mut self, source: impl Read + Seek) -> io::Result<()> {
        let allowance = self.allowance;
        let mut archive = zip::ZipArchive::new(Metered { source, allowance })?;
        for index in 0..archive.len() {
            let member = archive.by_index(index)?;
            if member.is_file() {
                // Some programs for Windows write their own separator.
                let path = member.name()?.replace('\\', "/");
                self.read_member(&path, member)?;
            }
        }
        Ok(())
    }

    fn read_tar(&mut self, source: impl Read) -> io::Result<()> {
        let allowance = self.allowance;
        let mut archive = tar::Archive::new(Metered { source, allowance });
        // Another archive may have been appended.
        archive.set_ignore_zeros(true);
        for member in archive.entries()? {
            let member = member?;
            if member.header().entry_type().is_file() {
                let path = String::from_utf8_lossy(&member.path_bytes()).into_owned();
                self.read_member(&path, member)?;
            }
        }
        Ok(())
    }

    fn read_member(&mut self, path: &str, content: impl Read) -> io::Result<()> {
        // The content has a limit of its own.
        let allowance = self.allowance.replace(CONTENT_BYTES_MAX);
        let mut content = content.take(self.remaining);
        let mut bytes = Vec::new();
        (&mut content)
            .take(INSPECTED_BYTES_MAX)
            .read_to_end(&mut bytes)?;
        io::copy(&mut content, &mut io::sink())?;
        self.allowance.set(allowance);

        self.remaining = content.limit();
        if self.remaining == 0 {
            return Err(ErrorKind::FileTooLarge.into());
        }
        (self.visit)(
            path.trim_start_matches("./").trim_start_matches('/'),
            &bytes,
        );
        Ok(())
    }
}

/// A reader that fails once its `allowance` is used up.
struct Metered<'a, R> {
    source: R,
    allowance: &'a Cell<u64>,
}

impl<R: Read> Read for Metered<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.source.read(buffer)?;
        let remaining = self.allowance.get().checked_sub(count as u64);
        self.allowance
            .set(remaining.ok_or(ErrorKind::FileTooLarge)?);
        Ok(count)
    }
}

impl<R: Seek> Seek for Metered<'_, R> {
    fn seek(&mut self, position: SeekFrom) -> io::Result<u64> {
        self.source.seek(position)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn endless_name_is_not_loaded() {
        let mut header = tar::Header::new_gnu();
        header.set_entry_type(tar::EntryType::GNULongName);
        header.set_size(1 << 40);
        header.set_cksum();
        let mut members = Members {
            visit: |path: &str, _: &[u8]| panic!("{path}"),
            allowance: &Cell::new(HEADER_BYTES_MAX),
            remaining: CONTENT_BYTES_MAX,
        };
        let source = header.as_bytes().as_slice().chain(io::repeat(b'a'));
        let error = members.read_tar(source).unwrap_err();
        assert_eq!(error.kind(), ErrorKind::FileTooLarge);
    }
}
