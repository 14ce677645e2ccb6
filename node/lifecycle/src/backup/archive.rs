//! Tar container of a backup, with trailing checksums.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read, Write};

use sha2::{Digest as _, Sha256};

use super::{MEMBERS_MAX, SUMS, SUMS_BYTES_MAX};

/// Permissions of every file in the archive. Only the owner has access.
const MODE: u32 = 0o600;
/// Tar block size (POSIX.1-2017, pax, "ustar Interchange Format").
const BLOCK_BYTES: u64 = 512;
/// Maximum length of a path in the archive (`PATH_MAX` on Linux).
const PATH_BYTES_MAX: u64 = 4_096;

/// Writes files into the tar archive of a backup.
pub(super) struct Writer<W: Write> {
    tar: tar::Builder<W>,
    sums: String,
    mtime: u64,
}

impl<W: Write> Writer<W> {
    /// Creates a writer. `mtime` is the modification time of all files, in Unix seconds.
    pub(super) fn new(target: W, mtime: u64) -> Self {
        Self {
            tar: tar::Builder::new(target),
            sums: String::new(),
            mtime,
        }
    }

    /// Appends a file called `name` to the archive, reading `bytes` bytes from `source`.
    ///
    /// # Errors
    ///
    /// I/O errors, including `UnexpectedEof` if `source` is too short.
    pub(super) fn append_member(
        &mut self,
        name: &str,
        bytes: u64,
        source: impl Read,
    ) -> io::Result<()> {
        let mut source = HashingReader {
            source: source.take(bytes),
            hasher: Sha256::new(),
            bytes: 0,
        };
        self.append(name, bytes, &mut source)?;
        if source.bytes != bytes {
            return Err(io::Error::new(
                io::ErrorKind::UnexpectedEof,
                format!("{name} was truncated while reading"),
            ));
        }

        self.sums.push_str(&format!(
            "{}  {name}\n",
            hex::encode(source.hasher.finalize())
        ));
        Ok(())
    }

    /// Returns the lines of `SHA256SUMS` so far.
    pub(super) fn sums(&self) -> &str {
        &self.sums
    }

    /// Appends the checksums and returns the underlying writer.
    pub(super) fn finish(mut self) -> io::Result<W> {
        let sums = std::mem::take(&mut self.sums);
        self.append(SUMS, sums.len() as u64, sums.as_bytes())?;
        self.tar.into_inner()
    }

    fn append(&mut self, name: &str, bytes: u64, source: impl Read) -> io::Result<()> {
        let mut header = tar::Header::new_gnu();
        header.set_entry_type(tar::EntryType::Regular);
        header.set_mode(MODE);
        header.set_mtime(self.mtime);
        header.set_size(bytes);
        self.tar.append_data(&mut header, name, source)
    }
}

/// Error reading a backup archive.
#[derive(Debug, thiserror::Error)]
pub(super) enum ArchiveError {
    /// The file is not a tar archive or has unexpected contents.
    #[error("{0}")]
    Malformed(String),
    #[error("the archive is truncated")]
    Truncated,
    /// A file does not match its checksum.
    #[error("{0} was altered")]
    ChecksumMismatch(String),
    #[error(transparent)]
    Read(#[from] io::Error),
}

/// Calls `visit` for each file in the archive, then verifies and returns the checksums. `visit`
/// sees the contents before they are verified.
///
/// A file that the checksums of an `earlier` walk list is skipped, unless `visit` reads it.
pub(super) fn walk<E: From<ArchiveError>>(
    file: &File,
    earlier: &str,
    mut visit: impl FnMut(&str, u64, &mut dyn Read) -> Result<(), E>,
) -> Result<String, E> {
    let mut tar = tar::Archive::new(io::BufReader::new(file));
    let mut found = FoundMembers::default();
    let mut sums = None;
    let mut long_name = None;
    let earlier: BTreeMap<_, _> = parse_sums(earlier).collect();
    // Seeking would not notice a cut in the padding.
    let members = if earlier.is_empty() {
        tar.entries()
    } else {
        tar.entries_with_seek()
    };

    // Use raw mode, because `tar` otherwise reads extension headers into memory. A file that
    // occupies 4 KB on disk can contain 2 GB of such headers.
    for member in members.map_err(classify_error)?.raw(true) {
        // If the file ends inside a header other than the first, the backup is truncated.
        let mut member = member.map_err(|error| {
            if found.sums.is_empty() || is_block_aligned(file) {
                classify_error(error)
            } else {
                ArchiveError::Truncated
            }
        })?;
        let bytes = member.size();
        if member.header().entry_type() == tar::EntryType::GNULongName {
            long_name = Some(read_bytes(&mut member, bytes, PATH_BYTES_MAX)?);
            continue;
        }

        let name = member_name(&member, long_name.take())?;
        if sums.is_some() {
            let why = format!("unexpected member {name} after the checksums");
            return Err(ArchiveError::Malformed(why).into());
        }
        if name == SUMS {
            sums = Some(read_string(&mut member, bytes, SUMS_BYTES_MAX)?);
            continue;
        }

        let known = earlier.get(name.as_str()).copied();
        let sum = checksum_after(&mut member, bytes, known, |source| {
            visit(&name, bytes, source)
        })?;
        found.add(&name, sum)?;
    }

    let sums = sums.ok_or(ArchiveError::Truncated)?;
    verify_checksums(&found.sums, &sums)?;
    Ok(sums)
}

/// The members that have been read from an archive.
#[derive(Default)]
struct FoundMembers {
    /// The actual checksum of each member, by name.
    sums: BTreeMap<String, String>,
    /// Total length of the names and checksums.
    bytes: u64,
}

impl FoundMembers {
    /// Records a member. Fails if it is a duplicate or exceeds the limits.
    fn add(&mut self, name: &str, sum: String) -> Result<(), ArchiveError> {
        self.bytes += (sum.len() + name.len()) as u64;
        let is_duplicate = self.sums.insert(name.to_owned(), sum).is_some();
        if is_duplicate || self.sums.len() > MEMBERS_MAX || self.bytes > SUMS_BYTES_MAX {
            let why = format!("duplicate member {name}, or too many members");
            return Err(ArchiveError::Malformed(why));
        }
        Ok(())
    }
}

/// Lets `visit` read a member of `bytes` bytes, then returns the checksum of the whole member.
/// That is the `known` one if `visit` has read nothing.
fn checksum_after<E: From<ArchiveError>>(
    member: impl Read,
    bytes: u64,
    known: Option<&str>,
    visit: impl FnOnce(&mut dyn Read) -> Result<(), E>,
) -> Result<String, E> {
    let mut source = HashingReader {
        source: member,
        hasher: Sha256::new(),
        bytes: 0,
    };
    visit(&mut source)?;
    if let Some(known) = known.filter(|_| source.bytes == 0 && bytes > 0) {
        return Ok(known.to_owned());
    }
    // Hash any bytes that `visit` left unread.
    io::copy(&mut source, &mut io::sink()).map_err(classify_error)?;
    if source.bytes != bytes {
        return Err(ArchiveError::Truncated.into());
    }
    Ok(hex::encode(source.hasher.finalize()))
}

/// Whether the file size is a multiple of the tar block size.
fn is_block_aligned(file: &File) -> bool {
    file.metadata()
        .is_ok_and(|metadata| metadata.len() % BLOCK_BYTES == 0)
}

/// Reads a file from the archive into a string.
///
/// # Errors
///
/// [`ArchiveError`] if the file exceeds `limit`, is truncated or is not UTF-8.
pub(super) fn read_string(
    source: &mut dyn Read,
    bytes: u64,
    limit: u64,
) -> Result<String, ArchiveError> {
    String::from_utf8(read_bytes(source, bytes, limit)?)
        .map_err(|_| ArchiveError::Malformed("member is not valid UTF-8".to_owned()))
}

pub(super) fn read_bytes(
    source: &mut dyn Read,
    bytes: u64,
    limit: u64,
) -> Result<Vec<u8>, ArchiveError> {
    if bytes > limit {
        return Err(ArchiveError::Malformed(format!(
            "member of {bytes} bytes exceeds the limit of {limit}"
        )));
    }
    let mut content = Vec::new();
    source.read_to_end(&mut content)?;
    if content.len() as u64 == bytes {
        Ok(content)
    } else {
        Err(ArchiveError::Truncated)
    }
}

/// Returns the name and the checksum in each line of `SHA256SUMS`.
pub(super) fn parse_sums(sums: &str) -> impl Iterator<Item = (&str, &str)> {
    sums.lines()
        .filter_map(|line| line.split_once("  ").map(|(sum, name)| (name, sum)))
}

fn verify_checksums(found: &BTreeMap<String, String>, sums: &str) -> Result<(), ArchiveError> {
    let mut listed = 0;
    for line in sums.lines() {
        let (sum, name) = line
            .split_once("  ")
            .ok_or_else(|| ArchiveError::ChecksumMismatch(SUMS.to_owned()))?;
        match found.get(name) {
            Some(known) if known == sum => listed += 1,
            Some(_) => return Err(ArchiveError::ChecksumMismatch(name.to_owned())),
            None => return Err(ArchiveError::Truncated),
        }
    }
    if listed == found.len() {
        Ok(())
    } else {
        Err(ArchiveError::ChecksumMismatch(SUMS.to_owned()))
    }
}

/// Returns the path of an archive member. Rejects special files and paths outside the archive.
///
/// `long` is the member's GNU long name, if it has one.
fn member_name<R: Read>(
    member: &tar::Entry<'_, R>,
    long: Option<Vec<u8>>,
) -> Result<String, ArchiveError> {
    let mut bytes = long.unwrap_or_else(|| member.path_bytes().into_owned());
    let last_non_nul = bytes.iter().rposition(|byte| *byte != 0);
    bytes.truncate(last_non_nul.map_or(0, |last| last + 1));

    let is_regular = member.header().entry_type() == tar::EntryType::Regular;
    match String::from_utf8(bytes) {
        Ok(name) if is_regular && is_safe_relative_path(&name) => Ok(name),
        name => Err(ArchiveError::Malformed(format!(
            "{} is not a regular file inside the archive",
            name.unwrap_or_default()
        ))),
    }
}

/// Allows only one spelling of each path, so that the `config.toml` that a restore shows is the one
/// that it writes.
fn is_safe_relative_path(path: &str) -> bool {
    path.split('/').all(|part| !matches!(part, "" | "." | ".."))
}

fn classify_error(error: io::Error) -> ArchiveError {
    match error.kind() {
        io::ErrorKind::UnexpectedEof => ArchiveError::Truncated,
        io::ErrorKind::Other | io::ErrorKind::InvalidData | io::ErrorKind::InvalidInput => {
            ArchiveError::Malformed(error.to_string())
        }
        _ => ArchiveError::Read(error),
    }
}

/// Reader that counts and hashes the bytes passing through it.
struct HashingReader<R> {
    source: R,
    hasher: Sha256,
    bytes: u64,
}

impl<R: Read> Read for HashingReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.source.read(buffer)?;
        self.hasher.update(&buffer[..length]);
        self.bytes += length as u64;
        Ok(length)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn build_archive(members: &[(&str, &[u8])]) -> Vec<u8> {
        let mut writer = Writer::new(Vec::new(), 1_800_000_000);
        for (name, bytes) in members {
            writer
                .append_member(name, bytes.len() as u64, *bytes)
                .unwrap();
        }
        writer.finish().unwrap()
    }

    fn read_archive(bytes: &[u8]) -> Result<Vec<(String, Vec<u8>)>, ArchiveError> {
        let mut file = tempfile::tempfile().unwrap();
        file.write_all(bytes).unwrap();
        io::Seek::rewind(&mut file).unwrap();
        let mut members = Vec::new();
        walk(&file, "", |name, _, source| {
            let mut bytes = Vec::new();
            source.read_to_end(&mut bytes)?;
            members.push((name.to_owned(), bytes));
            Ok::<_, ArchiveError>(())
        })?;
        Ok(members)
    }

    #[test]
    fn later_walk_checks_only_what_it_reads() {
        let walked = |content: &[u8], earlier: &str, wanted: &str| {
            let mut bytes = build_archive(&[("a", b"one"), ("b", b"two")]);
            bytes[BLOCK_BYTES as usize..][..3].copy_from_slice(content);
            let mut file = tempfile::tempfile().unwrap();
            file.write_all(&bytes).unwrap();
            io::Seek::rewind(&mut file).unwrap();
            walk(&file, earlier, |name, bytes, source| {
                if name == wanted {
                    read_bytes(source, bytes, bytes)?;
                }
                Ok::<_, ArchiveError>(())
            })
        };
        let sums = walked(b"one", "", "").unwrap();
        assert_eq!(walked(b"uno", &sums, "b").unwrap(), sums);
        for (earlier, wanted) in [(sums.as_str(), "a"), ("", "b")] {
            let result = walked(b"uno", earlier, wanted);
            assert!(matches!(result, Err(ArchiveError::ChecksumMismatch(name)) if name == "a"));
        }
    }

    #[test]
    fn round_trip_preserves_order() {
        let members = read_archive(&build_archive(&[
            ("backup.json", b"{}"),
            ("conflicts/kuubu/a.txt", b""),
            ("config.toml", b"x = 1"),
        ]))
        .unwrap();
        let names: Vec<&str> = members.iter().map(|(name, _)| name.as_str()).collect();
        assert_eq!(
            names,
            ["backup.json", "conflicts/kuubu/a.txt", "config.toml"]
        );
        assert_eq!(members[2].1, b"x = 1");
    }

    #[test]
    fn detects_truncation_and_corruption() {
        let archive = build_archive(&[("backup.json", b"{\"a\":1}"), ("config.toml", &[7; 2_000])]);
        for end in (0..archive.len() - 1_024).step_by(97) {
            let cut = read_archive(&archive[..end]).unwrap_err();
            assert!(
                end < 1_024 || matches!(cut, ArchiveError::Truncated),
                "cut at {end}: {cut}"
            );
        }
        for offset in (512..519).chain(1_536..3_536) {
            let mut altered = archive.clone();
            altered[offset] ^= 1;
            assert!(
                matches!(
                    read_archive(&altered),
                    Err(ArchiveError::ChecksumMismatch(_) | ArchiveError::Read(_))
                ),
                "flipped at {offset}"
            );
        }
    }

    #[test]
    fn rejects_symlinks_and_path_traversal() {
        let mut tar = tar::Builder::new(Vec::new());
        let mut header = tar::Header::new_gnu();
        header.set_size(0);
        header.set_entry_type(tar::EntryType::Symlink);
        tar.append_link(&mut header, "config.toml", "/etc/passwd")
            .unwrap();
        assert!(matches!(
            read_archive(&tar.into_inner().unwrap()),
            Err(ArchiveError::Malformed(_))
        ));
        for path in ["../outside", "/etc/passwd", "a/../../b", "config.toml/."] {
            let mut header = tar::Header::new_gnu();
            header.set_size(1);
            header.set_entry_type(tar::EntryType::Regular);
            header.as_gnu_mut().unwrap().name[..path.len()].copy_from_slice(path.as_bytes());
            header.set_cksum();
            let mut tar = tar::Builder::new(Vec::new());
            tar.append(&header, &b"x"[..]).unwrap();
            assert!(
                matches!(
                    read_archive(&tar.into_inner().unwrap()),
                    Err(ArchiveError::Malformed(_))
                ),
                "{path}"
            );
        }
    }
}
