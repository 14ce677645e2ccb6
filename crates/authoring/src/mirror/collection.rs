//! Reads the YAML files of a folder, or of a tar, tar.gz or zip archive, into memory.
//!
//! Nothing is extracted to disk and symlinks are not followed, so paths serve only as labels.
//! Reading is all-or-nothing, because missing files count as delisted.

use std::collections::BTreeMap;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, BufReader, ErrorKind, Read};
use std::path::{Path, PathBuf};

use flate2::read::MultiGzDecoder;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::ENTRIES_MAX;
use kreisnetz_home::decode;
use kreisnetz_interop::publiccode::BYTES_MAX;

use super::limited::{LimitedReader, ReadBudget};
use kreisnetz_home::{io_failure, open_file, read_prefix};

const MIB: u64 = 1024 * 1024;
/// Maximum size of an archive file.
const PACKED_MAX: u64 = 128 * MIB;
/// Maximum number of bytes read from an archive, including skipped files.
const UNPACKED_MAX: u64 = 1024 * MIB;
/// Maximum total size of all YAML files and their paths.
const BUFFERED_MAX: u64 = 24 * MIB;
/// Maximum number of files and folders in a collection, including files that are not imported.
const MEMBERS_MAX: usize = 1_000_000;
/// Maximum header size of one file in a tar archive. The `tar` crate buffers headers in memory.
const TAR_HEADERS_MAX: u64 = 64 * 1024;
/// Maximum size of a zip archive's central directory. The directory is buffered in memory.
const ZIP_DIRECTORY_MAX: u64 = 16 * MIB;
const TAR_BLOCK: u64 = 512;

/// A file that is assumed to be a publiccode.yml.
struct Member {
    path: String,
    /// An oversized file is truncated to the size limit plus one byte.
    bytes: Vec<u8>,
}

enum Format {
    Tar,
    TarGz,
    Zip,
}

impl Format {
    /// Detects the archive format from the file's magic bytes.
    fn detect(path: &Path) -> io::Result<Option<Self>> {
        Ok(match read_prefix(path, TAR_BLOCK)?.as_slice() {
            [0x1f, 0x8b, ..] => Some(Self::TarGz),
            [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => Some(Self::Zip),
            block if block.contains(&0) && block.get(257..262) == Some(b"ustar") => Some(Self::Tar),
            _ => None,
        })
    }
}

/// Reads the YAML files in a folder or archive, by path. Fails if there are none or more
/// than [`ENTRIES_MAX`].
pub fn read(path: &Path) -> Result<BTreeMap<String, String>, Failure> {
    let mut collection = Collection::default();
    if path.is_dir() {
        collection.read_folder(path)?;
    } else {
        collection.read_archive(path)?;
    }
    let members = collection.finish();
    match members.len() {
        0 => Err(invalid(path).detail("collection_empty")),
        // The standard requires UTF-8, but an editor may have used another encoding.
        1..=ENTRIES_MAX => Ok(members
            .into_iter()
            .map(|member| (member.path, decode(&member.bytes).unwrap_or_default()))
            .collect()),
        _ => Err(too_large(path)),
    }
}

#[derive(Default)]
struct Collection {
    members: Vec<Member>,
    member_count: usize,
    buffered_bytes: u64,
}

impl Collection {
    fn read_folder(&mut self, root: &Path) -> Result<(), Failure> {
        let to_failure = |path: &Path, error: io::Error| match error.kind() {
            ErrorKind::FileTooLarge => too_large(root),
            _ => io_failure(path, &error),
        };
        let mut pending = vec![root.to_owned()];
        while let Some(dir) = pending.pop() {
            for entry in fs::read_dir(&dir).map_err(|error| to_failure(&dir, error))? {
                let entry = entry.map_err(|error| to_failure(&dir, error))?;
                let subfolder = self
                    .visit(root, &entry)
                    .map_err(|error| to_failure(&entry.path(), error))?;
                pending.extend(subfolder);
            }
        }
        Ok(())
    }

    /// Reads `entry` if it is a YAML file. Returns its path if it is a folder to scan.
    fn visit(&mut self, root: &Path, entry: &fs::DirEntry) -> io::Result<Option<PathBuf>> {
        self.count_member()?;
        let kind = entry.file_type()?;
        let path = entry.path();
        let name = path.strip_prefix(root).unwrap_or(&path).to_string_lossy();
        if kind.is_file() && is_visible_yaml(&name) {
            self.add_member(&name, open_file(&path)?)?;
        }
        Ok((kind.is_dir() && !is_hidden(&name)).then_some(path))
    }

    fn read_archive(&mut self, path: &Path) -> Result<(), Failure> {
        let to_failure = |error| io_failure(path, &error);
        let Some(format) = Format::detect(path).map_err(to_failure)? else {
            return Err(invalid(path).detail("collection_format"));
        };
        let file = open_file(path).map_err(to_failure)?;
        if file.metadata().map_err(to_failure)?.len() > PACKED_MAX {
            return Err(too_large(path));
        }

        let budget = ReadBudget::default();
        let read = match format {
            Format::Tar => self.read_tar(BufReader::new(file), &budget),
            Format::TarGz => self.read_tar(MultiGzDecoder::new(file), &budget),
            Format::Zip => self.read_zip(file, &budget),
        };
        read.map_err(|error| {
            if budget.is_exhausted() || error.kind() == ErrorKind::FileTooLarge {
                too_large(path)
            } else {
                invalid(path)
                    .detail("collection_damaged")
                    .with("why", error)
            }
        })
    }

    fn read_tar(&mut self, bytes: impl Read, budget: &ReadBudget) -> io::Result<()> {
        budget.grant(TAR_HEADERS_MAX, UNPACKED_MAX);
        let mut archive = tar::Archive::new(LimitedReader(bytes, budget));
        for entry in archive.entries()? {
            let entry = entry?;
            self.count_member()?;
            let kind = entry.header().entry_type();
            // The size of a sparse file differs from the space it occupies in the archive.
            let size = if kind.is_gnu_sparse() {
                0
            } else {
                entry.size()
            };
            if size > UNPACKED_MAX {
                return Err(ErrorKind::FileTooLarge.into());
            }
            budget.grant(size.saturating_add(TAR_HEADERS_MAX), UNPACKED_MAX);
            let name = String::from_utf8_lossy(&entry.path_bytes()).into_owned();
            if kind.is_file() && is_visible_yaml(&name) {
                self.add_member(&name, entry)?;
            }
        }

        // Read to the end to detect truncation: tar ends with a second empty block, followed by the
        // gzip checksum.
        budget.grant(UNPACKED_MAX, UNPACKED_MAX);
        if io::copy(&mut archive.into_inner(), &mut io::sink())? < TAR_BLOCK {
            return Err(ErrorKind::UnexpectedEof.into());
        }
        Ok(())
    }

    fn read_zip(&mut self, file: File, budget: &ReadBudget) -> io::Result<()> {
        budget.grant(ZIP_DIRECTORY_MAX, UNPACKED_MAX);
        let mut archive = zip::ZipArchive::new(LimitedReader(BufReader::new(file), budget))?;
        // Reading more than the archive's size is only possible if members overlap.
        budget.grant(PACKED_MAX, UNPACKED_MAX);
        for index in 0..archive.len() {
            self.count_member()?;
            let name = archive.name_for_index(index).transpose()?;
            let name = name.unwrap_or_default().replace('\\', "/");
            if is_visible_yaml(&name) {
                let entry = archive.by_index(index)?;
                if entry.is_file() {
                    self.add_member(&name, entry)?;
                }
            }
        }
        Ok(())
    }

    fn count_member(&mut self) -> io::Result<()> {
        self.member_count += 1;
        if self.member_count > MEMBERS_MAX {
            return Err(ErrorKind::FileTooLarge.into());
        }
        Ok(())
    }

    fn add_member(&mut self, path: &str, content: impl Read) -> io::Result<()> {
        let mut bytes = Vec::new();
        content.take(BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
        bytes.shrink_to_fit();
        self.buffered_bytes += (path.len() + bytes.len()) as u64;
        if self.buffered_bytes > BUFFERED_MAX {
            return Err(ErrorKind::FileTooLarge.into());
        }
        let path = path.trim_start_matches("./").to_owned();
        self.members.push(Member { path, bytes });
        Ok(())
    }

    /// Returns the collected files. In source checkouts, YAML files that are not
    /// publiccode files are dropped.
    fn finish(mut self) -> Vec<Member> {
        let checkout_of = |member: &Member| {
            let folder = member.path.rsplit_once('.')?.0.strip_suffix("publiccode")?;
            (folder.is_empty() || folder.ends_with('/')).then(|| folder.to_owned())
        };
        let checkouts: BTreeSet<String> = self.members.iter().filter_map(checkout_of).collect();
        self.members.retain(|member| {
            let mut folders = member
                .path
                .match_indices('/')
                .map(|(at, _)| &member.path[..=at])
                .chain([""]);
            checkout_of(member).is_some()
                || !folders.any(|folder| checkouts.contains(folder))
                || String::from_utf8_lossy(&member.bytes).contains("publiccodeYmlVersion")
        });

        self.members
    }
}

fn is_visible_yaml(path: &str) -> bool {
    let extension = path
        .rsplit_once('.')
        .map(|(_, extension)| extension.to_lowercase());
    matches!(extension.as_deref(), Some("yml" | "yaml")) && !is_hidden(path)
}

fn is_hidden(path: &str) -> bool {
    path.split('/')
        .any(|part| part.starts_with('.') && !matches!(part, "." | ".."))
}

fn invalid(path: &Path) -> Failure {
    Failure::new(ErrorCode::ImportInvalid).with("file", path.display())
}

fn too_large(path: &Path) -> Failure {
    Failure::new(ErrorCode::TooLarge)
        .detail("collection")
        .with("file", path.display())
        .with("files", ENTRIES_MAX)
        .with("packed", PACKED_MAX / MIB)
        .with("unpacked", UNPACKED_MAX / MIB)
        .with("yaml", BUFFERED_MAX / MIB)
}
