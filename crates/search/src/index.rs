//! Opens or creates an index, and detects when it needs rebuilding.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use tantivy::directory::MmapDirectory;
use tantivy::directory::error::{LockError, OpenReadError};
use tantivy::{IndexSettings, TantivyDocument, TantivyError};

use crate::schema::{self, Fields, INDEX_VERSION};
use crate::searcher::Searcher;
use crate::writer::{MARK, WriteError, Writer, payload};

/// Error opening an index.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// The directory or one of its files is inaccessible.
    #[error("the index directory {path} cannot be used: {reason}")]
    Directory {
        path: PathBuf,
        /// The underlying error message.
        reason: String,
    },
    /// The directory contains no index (read-only mode).
    #[error("there is no index in {0}")]
    Missing(PathBuf),
    /// The index has a different format version. Delete the directory and rebuild from the store.
    #[error(
        "the index is of version {found}, this program reads {INDEX_VERSION}; it must be rebuilt"
    )]
    OtherVersion {
        /// The version found on disk.
        found: String,
    },
    /// The index is corrupt. Delete the directory and rebuild from the store.
    #[error("the index is damaged and must be rebuilt: {reason}")]
    Damaged { reason: String },
}

/// An open search index.
///
/// All its data is derived from the store and can be rebuilt. It spawns no threads and holds no
/// lock until [`Index::writer`] is called.
#[derive(Clone, Debug)]
pub struct Index {
    inner: tantivy::Index,
    searcher: Searcher,
}

impl Index {
    /// Opens the index in `dir`, creating the directory and an empty index with watermark 0 if
    /// needed.
    ///
    /// Verifies the checksums of all files, which takes about one second per gigabyte.
    ///
    /// # Errors
    ///
    /// See [`OpenError`]. An index whose creation was interrupted by a crash yields
    /// [`OpenError::OtherVersion`].
    pub fn open_or_create(dir: &Path) -> Result<Self, OpenError> {
        fs::create_dir_all(dir).map_err(|error| unusable(dir, &error))?;
        let directory = MmapDirectory::open(dir).map_err(|error| unusable(dir, &error))?;
        if !tantivy::Index::exists(&directory).map_err(|error| unusable(dir, &error))? {
            return Self::create(
                tantivy::Index::builder()
                    .schema(schema::schema().0)
                    .settings(IndexSettings::default())
                    .open_or_create(directory),
            )
            .map_err(|error| failed(dir, error));
        }
        read_through(dir).map_err(|error| unusable(dir, &error))?;
        let inner = tantivy::Index::open(directory).map_err(|error| failed(dir, error))?;
        check(&inner, dir)?;
        Self::with_searcher(inner).map_err(|error| failed(dir, error))
    }

    /// Opens an existing index for searching. Another process may be writing to it.
    ///
    /// Like [`open_or_create`](Self::open_or_create), this verifies all checksums, since searching
    /// corrupt files can panic. Later commits become visible only after [`Searcher::reload`].
    ///
    /// # Errors
    ///
    /// See [`OpenError`].
    pub fn open_read_only(dir: &Path) -> Result<Self, OpenError> {
        if !dir.is_dir() {
            return Err(OpenError::Missing(dir.to_owned()));
        }
        let directory = MmapDirectory::open(dir).map_err(|error| unusable(dir, &error))?;
        if !tantivy::Index::exists(&directory).map_err(|error| unusable(dir, &error))? {
            return Err(OpenError::Missing(dir.to_owned()));
        }
        let inner = tantivy::Index::open(directory).map_err(|error| failed(dir, error))?;
        check(&inner, dir)?;
        Self::with_searcher(inner).map_err(|error| failed(dir, error))
    }

    /// Creates an empty in-memory index, for tests and temporary data.
    ///
    /// # Errors
    ///
    /// Fails only if a thread cannot be spawned.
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

    /// Returns the watermark of the last commit on disk.
    ///
    /// # Errors
    ///
    /// Returns [`OpenError::Damaged`] if the index metadata is unreadable.
    pub fn watermark(&self) -> Result<u64, OpenError> {
        let metas = self
            .inner
            .load_metas()
            .map_err(|error| OpenError::Damaged {
                reason: error.to_string(),
            })?;
        watermark_of(metas.payload.as_deref())
    }

    fn create(inner: tantivy::Result<tantivy::Index>) -> tantivy::Result<Self> {
        let inner = inner?;
        let mut writer = inner.writer_with_options::<TantivyDocument>(crate::writer::options())?;
        let mut first = writer.prepare_commit()?;
        first.set_payload(&payload(0));
        first.commit()?;
        drop(writer);
        Self::with_searcher(inner)
    }

    fn with_searcher(inner: tantivy::Index) -> tantivy::Result<Self> {
        let fields: Arc<Fields> = Arc::new(schema::schema().1);
        let searcher = Searcher::open(&inner, fields)?;
        Ok(Self { inner, searcher })
    }
}

fn watermark_of(payload: Option<&str>) -> Result<u64, OpenError> {
    let mut words = payload.unwrap_or_default().split(' ');
    let found = match (words.next(), words.next(), words.next()) {
        (Some(MARK), Some(version), Some(watermark)) if version == INDEX_VERSION.to_string() => {
            return parsed(watermark);
        }
        (Some(MARK), Some(version), _) => version.to_owned(),
        _ => "unknown".to_owned(),
    };
    Err(OpenError::OtherVersion { found })
}

fn parsed(watermark: &str) -> Result<u64, OpenError> {
    watermark.parse().map_err(|_| OpenError::Damaged {
        reason: "its watermark is no number".to_owned(),
    })
}

/// Verifies the format version, schema and file checksums.
fn check(index: &tantivy::Index, dir: &Path) -> Result<(), OpenError> {
    let metas = index.load_metas().map_err(|error| failed(dir, error))?;
    watermark_of(metas.payload.as_deref())?;
    if metas.schema != schema::schema().0 {
        return Err(OpenError::OtherVersion {
            found: "other fields".to_owned(),
        });
    }
    let damaged = index
        .validate_checksum()
        .map_err(|error| failed(dir, error))?;
    match damaged.iter().min() {
        Some(file) => Err(OpenError::Damaged {
            reason: format!("{} has a wrong checksum", file.display()),
        }),
        None => Ok(()),
    }
}

/// Reads all files with `read` to surface I/O errors. Tantivy uses mmap, where a bad sector would
/// kill the process with SIGBUS on every start.
fn read_through(dir: &Path) -> io::Result<()> {
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        if entry.file_type()?.is_file() {
            io::copy(&mut File::open(entry.path())?, &mut io::sink())?;
        }
    }
    Ok(())
}

fn unusable(dir: &Path, error: &dyn std::fmt::Display) -> OpenError {
    OpenError::Directory {
        path: dir.to_owned(),
        reason: error.to_string(),
    }
}

/// Classifies a tantivy error as an access problem, a version mismatch or corruption.
fn failed(dir: &Path, error: TantivyError) -> OpenError {
    match error {
        TantivyError::LockFailure(LockError::IoError(error), _) => unusable(dir, &error),
        TantivyError::OpenReadError(OpenReadError::IoError { io_error, .. })
            if io_error.kind() == io::ErrorKind::PermissionDenied =>
        {
            unusable(dir, &io_error)
        }
        TantivyError::OpenReadError(OpenReadError::IncompatibleIndex(found))
        | TantivyError::IncompatibleIndex(found) => OpenError::OtherVersion {
            found: format!("{found:?}"),
        },
        other => OpenError::Damaged {
            reason: other.to_string(),
        },
    }
}
