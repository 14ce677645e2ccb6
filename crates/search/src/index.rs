//! Opens or creates an index, and detects when it needs rebuilding.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use tantivy::directory::MmapDirectory;
use tantivy::directory::error::{LockError, OpenReadError};
use tantivy::{TantivyDocument, TantivyError};

use crate::schema::{self, Fields, INDEX_VERSION};
use crate::searcher::Searcher;
use crate::writer::{PAYLOAD_MARKER, WriteError, Writer, payload};

#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// The directory or one of its files is inaccessible.
    #[error("cannot access index directory {path}: {reason}")]
    Directory {
        path: PathBuf,
        /// The underlying error message.
        reason: String,
    },
    /// The directory contains no index (read-only mode).
    #[error("no index found in {0}")]
    Missing(PathBuf),
    /// The index has a different format version. Delete the directory and rebuild from the store.
    #[error("index version is {found}, expected {INDEX_VERSION}; it must be rebuilt")]
    VersionMismatch {
        /// The version found on disk.
        found: String,
    },
    /// The index is corrupt. Delete the directory and rebuild from the store.
    #[error("the index is damaged and must be rebuilt: {reason}")]
    Corrupt { reason: String },
}

/// An open search index. It holds no lock until [`Index::writer`] is called.
#[derive(Clone, Debug)]
pub struct Index {
    inner: tantivy::Index,
    searcher: Searcher,
}

impl Index {
    /// Opens the index in `dir`. If there is none, creates the directory and an empty index.
    ///
    /// Verifies the checksums of all files, which takes about one second per gigabyte.
    ///
    /// # Errors
    ///
    /// See [`OpenError`]. An index whose creation was interrupted by a crash yields
    /// [`OpenError::VersionMismatch`].
    pub fn open_or_create(dir: &Path) -> Result<Self, OpenError> {
        fs::create_dir_all(dir).map_err(|error| directory_error(dir, &error))?;
        let directory = MmapDirectory::open(dir).map_err(|error| directory_error(dir, &error))?;
        if !tantivy::Index::exists(&directory).map_err(|error| directory_error(dir, &error))? {
            return Self::create(tantivy::Index::open_or_create(
                directory,
                schema::schema().0,
            ))
            .map_err(|error| open_error(dir, error));
        }

        probe_files(dir).map_err(|error| directory_error(dir, &error))?;
        let inner = tantivy::Index::open(directory).map_err(|error| open_error(dir, error))?;
        verify(&inner, dir)?;
        Self::with_searcher(inner).map_err(|error| open_error(dir, error))
    }

    /// Opens an existing index for searching.
    ///
    /// Another process may be writing to the index. Call [`Searcher::reload`] to see later commits.
    pub fn open_read_only(dir: &Path) -> Result<Self, OpenError> {
        if !dir.is_dir() {
            return Err(OpenError::Missing(dir.to_owned()));
        }
        let directory = MmapDirectory::open(dir).map_err(|error| directory_error(dir, &error))?;
        if !tantivy::Index::exists(&directory).map_err(|error| directory_error(dir, &error))? {
            return Err(OpenError::Missing(dir.to_owned()));
        }
        let inner = tantivy::Index::open(directory).map_err(|error| open_error(dir, error))?;
        verify(&inner, dir)?;
        Self::with_searcher(inner).map_err(|error| open_error(dir, error))
    }

    /// Creates an empty in-memory index, for tests and temporary data.
    pub fn in_memory() -> Result<Self, WriteError> {
        Self::create(Ok(tantivy::Index::create_in_ram(schema::schema().0)))
            .map_err(WriteError::from)
    }

    /// Opens the writer, which locks the directory until it is dropped.
    ///
    /// # Errors
    ///
    /// Returns [`WriteError::Locked`] if a writer already exists in any process.
    pub fn writer(&self) -> Result<Writer, WriteError> {
        Writer::open(&self.inner, self.searcher.clone())
    }

    /// Returns a search handle that is cheap to clone and usable from any thread.
    pub fn searcher(&self) -> Searcher {
        self.searcher.clone()
    }

    /// Returns the value of the last [`Writer::commit`], or 0 for a new index.
    pub fn watermark(&self) -> Result<u64, OpenError> {
        let metas = self
            .inner
            .load_metas()
            .map_err(|error| OpenError::Corrupt {
                reason: error.to_string(),
            })?;
        parse_payload(metas.payload.as_deref())
    }

    fn create(inner: tantivy::Result<tantivy::Index>) -> tantivy::Result<Self> {
        let index = Self::with_searcher(inner?)?;
        let mut writer = index
            .inner
            .writer_with_options::<TantivyDocument>(crate::writer::options())?;
        let mut first = writer.prepare_commit()?;
        first.set_payload(&payload(0));
        first.commit()?;
        Ok(index)
    }

    fn with_searcher(inner: tantivy::Index) -> tantivy::Result<Self> {
        let fields: Arc<Fields> = Arc::new(schema::schema().1);
        let searcher = Searcher::open(&inner, fields)?;
        Ok(Self { inner, searcher })
    }
}

fn parse_payload(payload: Option<&str>) -> Result<u64, OpenError> {
    let mut words = payload.unwrap_or_default().split(' ');
    let found = match (words.next(), words.next(), words.next()) {
        (Some(PAYLOAD_MARKER), Some(version), Some(watermark))
            if version == INDEX_VERSION.to_string() =>
        {
            return parse_watermark(watermark);
        }
        (Some(PAYLOAD_MARKER), Some(version), _) => version.to_owned(),
        _ => "unknown".to_owned(),
    };
    Err(OpenError::VersionMismatch { found })
}

fn parse_watermark(watermark: &str) -> Result<u64, OpenError> {
    watermark.parse().map_err(|_| OpenError::Corrupt {
        reason: "invalid watermark".to_owned(),
    })
}

/// Verifies the format version, schema and file checksums.
fn verify(index: &tantivy::Index, dir: &Path) -> Result<(), OpenError> {
    let metas = index.load_metas().map_err(|error| open_error(dir, error))?;
    parse_payload(metas.payload.as_deref())?;
    if metas.schema != schema::schema().0 {
        return Err(OpenError::VersionMismatch {
            found: "different schema".to_owned(),
        });
    }
    let corrupt = index
        .validate_checksum()
        .map_err(|error| open_error(dir, error))?;
    match corrupt.iter().min() {
        Some(file) => Err(OpenError::Corrupt {
            reason: format!("checksum mismatch in {}", file.display()),
        }),
        None => Ok(()),
    }
}

/// Reads all files to detect I/O errors. With mmap, a bad sector would cause SIGBUS.
fn probe_files(dir: &Path) -> io::Result<()> {
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        if entry.file_type()?.is_file() {
            io::copy(&mut File::open(entry.path())?, &mut io::sink())?;
        }
    }
    Ok(())
}

fn directory_error(dir: &Path, error: &dyn std::fmt::Display) -> OpenError {
    OpenError::Directory {
        path: dir.to_owned(),
        reason: error.to_string(),
    }
}

/// Classifies a tantivy error as an access problem, a version mismatch or corruption.
fn open_error(dir: &Path, error: TantivyError) -> OpenError {
    match error {
        TantivyError::LockFailure(LockError::IoError(error), _) => directory_error(dir, &error),
        TantivyError::OpenReadError(OpenReadError::IoError { io_error, .. })
            if io_error.kind() == io::ErrorKind::PermissionDenied =>
        {
            directory_error(dir, &io_error)
        }
        TantivyError::OpenReadError(OpenReadError::IncompatibleIndex(found))
        | TantivyError::IncompatibleIndex(found) => OpenError::VersionMismatch {
            found: format!("{found:?}"),
        },
        other => OpenError::Corrupt {
            reason: other.to_string(),
        },
    }
}
