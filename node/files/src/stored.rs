//! Checks and opens the files in the store, and deletes those that no set names.

use std::fs::File;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_blobs::{BlobStore, ReadError};
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_identity::Digest;
use kreisnetz_replica::files::{checksum_mismatch, write_failure};

/// Verifies a file's checksums and opens it. Blocking.
pub(super) fn read_verified(
    store: &BlobStore,
    id: &Digest,
    file: &ManifestFile,
) -> Result<File, Failure> {
    if !store.holds(id, &file.into()) {
        return Err(not_stored());
    }
    let opened = store.read(file);
    opened.map_err(|error| read_failure(store, id, error))
}

/// Explains why a file of the set `id` cannot be read. If the SHA-256 does not match, marks the
/// set as invalid and deletes its files.
pub(super) fn read_failure(store: &BlobStore, id: &Digest, error: ReadError) -> Failure {
    match error {
        ReadError::Incomplete => not_stored(),
        ReadError::Io(error) => Failure::internal(format!("reading a stored file: {error}")),
        ReadError::ChecksumMismatch => {
            tracing::warn!(event = "false_checksum", set = %id, "manifest has a wrong SHA-256; deleting its files");
            if let Err(error) = store.set_valid(id, false) {
                return write_failure(&error);
            }
            collect_garbage(store);
            checksum_mismatch()
        }
    }
}

pub(super) fn collect_garbage(store: &BlobStore) {
    match store.collect_garbage() {
        Ok(0) => {}
        Ok(files) => tracing::debug!(
            event = "files_collected",
            files,
            "deleted unreferenced files"
        ),
        Err(error) => {
            tracing::error!(event = "files_not_collected", %error, "failed to delete unreferenced files")
        }
    }
}

pub(super) fn is_stored(store: &BlobStore, id: &Digest) -> bool {
    let manifest = store.manifest(id).ok().flatten();
    manifest.is_some_and(|manifest| {
        manifest
            .files()
            .iter()
            .all(|file| store.holds(id, &file.into()))
    })
}

pub(super) fn not_stored() -> Failure {
    failure!("error-files_incomplete-not_held").hint(msg!("hint-files_incomplete-not_held"))
}
