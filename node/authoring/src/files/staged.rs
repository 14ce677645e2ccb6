//! Reads the copies that await publication.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, BufReader, Read, Seek};
use std::path::Path;

use file_format::FileFormat;
use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::{FileDigests, open_beneath};
use kreisnetz_entries::manifest::FILE_BYTES_MAX;
use kreisnetz_home::io_failure;

/// Number of bytes at the start of each file that are scanned for dumps, and for secrets unless it is text.
pub(super) const SCANNED_BYTES: u64 = 1024 * 1024;
const BUFFER_BYTES: usize = 256 * 1024;

pub(super) struct StagedFile {
    /// Its first [`SCANNED_BYTES`].
    pub(super) start: Vec<u8>,
    pub(super) format: FileFormat,
    pub(super) digests: FileDigests,
}

impl StagedFile {
    pub(super) fn read(folder: &Path, name: &str) -> Result<Self, Failure> {
        let file = open_beneath(folder, name).map_err(Failure::internal)?;
        Self::of(&file).map_err(|error| io_failure(&folder.join(name), &error))
    }

    fn of(mut file: &File) -> io::Result<Self> {
        let format = FileFormat::from_reader(file)?;
        file.rewind()?;

        let mut start = Vec::with_capacity(file.metadata()?.len().min(SCANNED_BYTES) as usize);
        file.take(SCANNED_BYTES).read_to_end(&mut start)?;
        // The manifest refuses a file that is longer, so the rest need not be read.
        let rest = BufReader::with_capacity(BUFFER_BYTES, file).take(FILE_BYTES_MAX);
        let digests = FileDigests::of(start.chain(rest))?;
        Ok(Self {
            start,
            format,
            digests,
        })
    }
}

/// Returns the sorted paths of all files below `folder`, which need not exist.
pub(super) fn names(folder: &Path) -> io::Result<BTreeSet<String>> {
    let mut names = BTreeSet::new();
    let mut pending = Vec::new();
    if folder.is_dir() {
        pending.push(String::new());
    }
    while let Some(parent) = pending.pop() {
        for entry in std::fs::read_dir(folder.join(&parent))? {
            let entry = entry?;
            let name = format!("{parent}{}", entry.file_name().display());
            if entry.file_type()?.is_dir() {
                pending.push(name + "/");
            } else {
                names.insert(name);
            }
        }
    }
    Ok(names)
}
