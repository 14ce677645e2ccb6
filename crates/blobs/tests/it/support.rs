//! Test fixtures.

use std::path::Path;

use kreisnetz_blobs::{Blob, BlobStore, Limits, ScanError, list};
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use sha2::Digest as _;
use tempfile::TempDir;

/// A store in a temporary folder.
pub(crate) struct TestStore {
    pub(crate) store: BlobStore,
    pub(crate) folder: TempDir,
}

pub(crate) const LIMITS: Limits = Limits {
    total: 20_000_000,
    free_min: 0,
};

impl TestStore {
    pub(crate) fn empty() -> Self {
        let folder = tempfile::tempdir().unwrap();
        Self {
            store: BlobStore::open(folder.path(), LIMITS).unwrap(),
            folder,
        }
    }

    pub(crate) fn with_files(files: &[&[u8]]) -> Self {
        let fixture = Self::empty();
        for bytes in files {
            fixture.store.import(&blob(bytes), *bytes).unwrap();
        }
        fixture
            .store
            .finish(&files.iter().map(|bytes| blob(bytes)).collect::<Vec<_>>())
            .unwrap();
        fixture
    }

    /// Simulates a restart.
    pub(crate) fn reopened(self) -> Self {
        self.reopened_with(LIMITS)
    }

    pub(crate) fn reopened_with(self, limits: Limits) -> Self {
        let Self { store, folder } = self;
        drop(store);
        Self {
            store: BlobStore::open(folder.path(), limits).unwrap(),
            folder,
        }
    }
}

pub(crate) fn blob(bytes: &[u8]) -> Blob {
    Blob::new(*blake3::hash(bytes).as_bytes(), bytes.len() as u64)
}

/// Generates deterministic pseudorandom bytes.
pub(crate) fn content(seed: u64, bytes: usize) -> Vec<u8> {
    let mut content = vec![0; bytes];
    blake3::Hasher::new()
        .update(&seed.to_be_bytes())
        .finalize_xof()
        .fill(&mut content);
    content
}

pub(crate) fn manifest_file(path: &str, bytes: &[u8]) -> ManifestFile {
    let sha256 = sha2::Sha256::digest(bytes).into();
    ManifestFile::new(
        path.parse().unwrap(),
        bytes.len() as u64,
        sha256,
        *blake3::hash(bytes).as_bytes(),
    )
}

pub(crate) fn manifest(files: &[(&str, &[u8])]) -> Manifest {
    Manifest::new(
        files
            .iter()
            .map(|(path, bytes)| manifest_file(path, bytes))
            .collect(),
    )
    .unwrap()
}

/// Lists the files at `path`, and excludes none.
pub(crate) fn listed(root: &Path, path: &str) -> Result<Vec<String>, ScanError> {
    let (files, _skipped) = list(root, path, |_| false)?;
    Ok(files)
}
