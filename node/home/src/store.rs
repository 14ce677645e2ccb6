//! Opens the store and converts its errors into API errors.

use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::RevisionError;
use kreisnetz_entries::ENTRY_BYTES_MAX;
use kreisnetz_identity::Identity;
use kreisnetz_store::{FORMAT, OpenError, ReadError, StorageError, Store, StoreReader};

use crate::panics::catch_silently;
use crate::{Home, HomeLock};

/// Opens the store for writing. The caller must hold the home lock.
pub fn open(home: &Home) -> Result<Store, Failure> {
    let path = home.store();
    Store::open(&path).map_err(|error| open_failure(&path, &error))
}

/// Opens the store of a stopped node for reading. If the node crashed, repairs the store first.
///
/// # Errors
///
/// `not_initialised`, `home_in_use` if a node starts concurrently, `store_damaged`,
/// `store_incompatible`, `permission_denied`.
pub fn open_reader(home: &Home) -> Result<StoreReader, Failure> {
    home.require_initialised()?;
    let path = home.store();
    match StoreReader::open_read_only(&path) {
        Ok(reader) => Ok(reader),
        Err(OpenError::NeedsRepair) => {
            let _lock = HomeLock::acquire_shared(home)?;
            StoreReader::repair_and_open(&path).map_err(|error| open_failure(&path, &error))
        }
        Err(error) => Err(open_failure(&path, &error)),
    }
}

/// Runs a query on the store of a stopped node, converting a panic into `store_damaged`.
///
/// # Errors
///
/// `store_damaged` with the store's path, or the error returned by `query`.
pub fn query_store<T>(
    home: &Home,
    query: impl FnOnce() -> Result<T, Failure>,
) -> Result<T, Failure> {
    let result =
        catch_silently(query).unwrap_or_else(|| Err(Failure::new(ErrorCode::StoreDamaged)));
    result.map_err(|failure| match failure.code() {
        ErrorCode::StoreDamaged => failure.with("path", home.store().display()),
        _ => failure,
    })
}

/// Reads the identity of a stopped node.
pub fn own_identity(home: &Home) -> Result<Identity, Failure> {
    home.require_publisher()?;
    query_store(home, || read_own_identity(&open_reader(home)?))
}

/// Returns the error for trying to publish from a reader.
pub fn needs_identity() -> Failure {
    Failure::new(ErrorCode::NotInitialised)
        .detail("reader")
        .hint("reader")
}

/// Reads the node's own identity from the store.
///
/// # Errors
///
/// `not_initialised` if the store has no identity, `store_damaged` if it cannot be read.
pub fn read_own_identity(reader: &StoreReader) -> Result<Identity, Failure> {
    let own = reader
        .own_publisher()
        .map_err(read_failure)?
        .ok_or_else(needs_identity)?;
    reader
        .identity(&own)
        .map_err(read_failure)?
        .ok_or(Failure::new(ErrorCode::NotInitialised))
}

/// Creates the store and records `identity` as the node's own.
pub fn create(home: &Home, identity: &Identity) -> Result<Store, Failure> {
    let path = home.store();
    // An interrupted `connect` may have left the marker behind.
    let marker = home.reader_marker();
    if marker.exists() && !path.exists() {
        std::fs::remove_file(&marker).map_err(|error| crate::io_failure(&marker, &error))?;
    }
    let mut store =
        Store::create(&path, identity.network()).map_err(|error| open_failure(&path, &error))?;
    store
        .put_identity(identity)
        .and_then(|_| store.set_own_publisher(&identity.publisher()))
        .map_err(|fault| storage_failure(&fault))?;
    Ok(store)
}

/// Converts an error opening the store into an API error.
pub fn open_failure(path: &Path, error: &OpenError) -> Failure {
    let failure = match error {
        // An initialised home always has a store, so the file was lost.
        OpenError::NotFound => Failure::new(ErrorCode::StoreDamaged)
            .detail("missing")
            .hint("missing"),
        OpenError::AlreadyExists => Failure::new(ErrorCode::Exists),
        OpenError::AlreadyOpen => Failure::new(ErrorCode::HomeInUse),
        OpenError::NeedsRepair => Failure::new(ErrorCode::StoreDamaged).with("reason", error),
        OpenError::Incompatible { found } => Failure::new(ErrorCode::StoreIncompatible)
            .with("found", found)
            .with("known", FORMAT),
        OpenError::OtherFileFormat => Failure::new(ErrorCode::StoreIncompatible),
        OpenError::Storage(fault) => storage_failure(fault),
    };
    failure.with("path", path.display())
}

/// Converts a storage error into an API error.
pub fn storage_failure(fault: &StorageError) -> Failure {
    match fault {
        StorageError::DiskFull => Failure::new(ErrorCode::DiskFull),
        StorageError::Io(error) if error.kind() == std::io::ErrorKind::PermissionDenied => {
            Failure::new(ErrorCode::PermissionDenied)
        }
        StorageError::Io(error) => Failure::internal(format!("store I/O error: {error}")),
        StorageError::Corrupt(reason) => {
            Failure::new(ErrorCode::StoreDamaged).with("reason", reason)
        }
    }
}

/// Converts a read error into an API error.
pub fn read_failure(error: ReadError) -> Failure {
    match error {
        ReadError::Corrupt(reason) => Failure::new(ErrorCode::StoreDamaged).with("reason", reason),
        ReadError::Storage(fault) => storage_failure(&fault),
    }
}

/// Converts the refusal of a change to our own catalog into an API error.
pub fn revision_failure(error: RevisionError) -> Failure {
    match error {
        RevisionError::EntryTooLarge { slug, actual } => Failure::new(ErrorCode::TooLarge)
            .detail("entry")
            .with("slug", slug)
            .with("actual", actual)
            .with("limit", ENTRY_BYTES_MAX),
        RevisionError::CatalogTooLarge(limits) => Failure::new(ErrorCode::TooLarge)
            .detail("catalog")
            .with("limit", limits.entries)
            .with("kib", limits.bytes / 1024),
        RevisionError::NotFound(slug) => Failure::new(ErrorCode::NotFound).with("ref", slug),
        RevisionError::SeqExhausted => Failure::new(ErrorCode::SeqExhausted),
        RevisionError::Catalog(error) => {
            Failure::internal(format!("failed to sign the new head: {error}"))
        }
    }
}

#[cfg(test)]
mod tests {
    use kreisnetz_api::i18n::Language;
    use kreisnetz_catalog::CatalogLimits;

    use super::*;

    #[test]
    fn full_catalog_is_explained_in_german() {
        let limits = CatalogLimits {
            entries: 250,
            bytes: 512 * 1024,
            file_bytes: 0,
        };
        let failure = revision_failure(RevisionError::CatalogTooLarge(limits));

        let message = failure.message(Language::German);
        assert!(
            message.contains("mehr als 250 Einträge oder 512 KiB"),
            "{message}"
        );
    }
}
