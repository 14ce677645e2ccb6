//! Opens the store and converts its errors into API errors.

use std::io::ErrorKind;
use std::path::Path;

use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_catalog::RevisionError;
use kreisnetz_entries::ENTRY_BYTES_MAX;
use kreisnetz_identity::Identity;
use kreisnetz_store::{FORMAT, OpenError, ReadError, StorageError, Store, StoreReader};

use crate::panics::catch_silently;
use crate::{Home, HomeLock, PLAIN_MODE, replace};

/// Fails with `store_incompatible` if a version with another format has set up `home`.
///
/// The store records its format too, but cannot be read while a node runs, and is changed by being
/// opened after a crash.
pub fn require_current_format(home: &Home) -> Result<(), Failure> {
    if home.store().exists() && !home.format_marker().exists() {
        return Err(failure!(
            "error-store_incompatible-home",
            home = home.root()
        ));
    }
    Ok(())
}

/// Records the format of `home`. This must precede the creation of its store.
pub fn mark_format(home: &Home) -> Result<(), Failure> {
    replace(&home.format_marker(), PLAIN_MODE, b"")
}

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
        Ok(db) => Ok(db),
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
        catch_silently(query).unwrap_or_else(|| Err(Failure::from(ErrorCode::StoreDamaged)));
    result.map_err(|failure| {
        let names_path = failure.cause() == Some(&Cause::LocalFile);
        if failure.code() != ErrorCode::StoreDamaged || names_path {
            return failure;
        }
        let what = failure.message();
        let message = msg!("error-store_damaged-at", path = home.store(), what);
        failure.with_message(message).with_cause(Cause::LocalFile)
    })
}

/// Reads the identity of a stopped node.
pub fn own_identity(home: &Home) -> Result<Identity, Failure> {
    home.require_publisher()?;
    query_store(home, || read_own_identity(&open_reader(home)?))
}

/// Returns the error for trying to publish from a reader.
pub fn needs_identity() -> Failure {
    failure!("error-not_initialised-reader").hint(msg!("hint-not_initialised-reader"))
}

/// Reads the node's own identity from the store.
///
/// # Errors
///
/// `not_initialised` if the store has no identity, `store_damaged` if it cannot be read.
pub fn read_own_identity(db: &StoreReader) -> Result<Identity, Failure> {
    let own = db
        .own_publisher()
        .map_err(read_failure)?
        .ok_or_else(needs_identity)?;
    db.identity(&own)
        .map_err(read_failure)?
        .ok_or_else(|| Failure::from(ErrorCode::NotInitialised))
}

/// Creates the store and records `identity` as the node's own.
pub fn create(home: &Home, identity: &Identity) -> Result<Store, Failure> {
    let path = home.store();
    // An interrupted `connect` may have left the marker behind.
    let marker = home.reader_marker();
    if marker.exists() && !path.exists() {
        std::fs::remove_file(&marker).map_err(|error| crate::io_failure(&marker, &error))?;
    }

    mark_format(home)?;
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
        OpenError::NotFound => {
            failure!("error-store_damaged-missing", path).hint(msg!("hint-store_damaged-missing"))
        }
        OpenError::AlreadyExists => {
            failure!("error-exists-path", path)
        }
        OpenError::AlreadyOpen => failure!("error-home_in_use-home", home = path),
        OpenError::NeedsRepair => failure!("error-store_damaged-open", path, why = %error),
        OpenError::Storage(StorageError::Corrupt(why)) => {
            failure!("error-store_damaged-open", path, why)
        }
        OpenError::Incompatible { found } => {
            failure!("error-store_incompatible-found", path, %found, known = %FORMAT)
        }
        OpenError::OtherFileFormat => failure!("error-store_incompatible-path", path),
        OpenError::Storage(StorageError::DiskFull) => {
            failure!("error-disk_full-path", path)
        }
        OpenError::Storage(StorageError::Io(error)) => match error.kind() {
            ErrorKind::PermissionDenied => crate::io_failure(path, error),
            _ => Failure::internal(format!("store I/O error: {}: {error}", path.display())),
        },
    };
    failure.with_cause(Cause::LocalFile)
}

/// Converts a storage error into an API error.
pub fn storage_failure(fault: &StorageError) -> Failure {
    match fault {
        StorageError::DiskFull => Failure::from(ErrorCode::DiskFull),
        StorageError::Io(error) if error.kind() == ErrorKind::PermissionDenied => {
            Failure::from(ErrorCode::PermissionDenied)
        }
        StorageError::Io(error) => Failure::internal(format!("store I/O error: {error}")),
        StorageError::Corrupt(why) => failure!("error-store_damaged-why", why),
    }
}

/// Converts a read error into an API error.
pub fn read_failure(error: ReadError) -> Failure {
    match error {
        ReadError::Corrupt(why) => failure!("error-store_damaged-why", why),
        ReadError::Storage(fault) => storage_failure(&fault),
    }
}

/// Converts the refusal of a change to our own catalog into an API error.
pub fn revision_failure(error: RevisionError) -> Failure {
    match error {
        RevisionError::EntryTooLarge { slug, actual } => {
            failure!("error-too_large-entry", %slug, %actual, limit = %ENTRY_BYTES_MAX)
        }
        RevisionError::CatalogTooLarge(limits) => {
            failure!("error-too_large-catalog", limit = %limits.entries, kib = %limits.bytes / 1024)
        }
        RevisionError::NotFound(slug) => failure!("error-not_found-ref", ref = %slug),
        RevisionError::SeqExhausted => Failure::from(ErrorCode::SeqExhausted),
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
    fn text_names_the_cause_of_a_damaged_store() {
        const WHY: &str = "checksum mismatch in page 7";
        let home = Home::new("/srv/uelzen");
        let path = home.store();
        let corrupt = || StorageError::Corrupt(WHY.to_owned());
        let reading = || read_failure(ReadError::Corrupt(WHY.to_owned()));
        let opening = || open_failure(&path, &OpenError::Storage(corrupt()));
        let in_query = |failure| query_store(&home, || Err::<(), _>(failure)).unwrap_err();

        for (failure, paths) in [
            (storage_failure(&corrupt()), 0),
            (reading(), 0),
            (opening(), 1),
            (in_query(reading()), 1),
            (in_query(opening()), 1),
        ] {
            assert_eq!(failure.code(), ErrorCode::StoreDamaged);
            for language in Language::ALL {
                let text = language.say(failure.message());
                assert!(text.contains(WHY), "{text}");
                assert_eq!(text.matches("/srv/uelzen").count(), paths, "{text}");
            }
        }
    }

    #[test]
    fn full_catalog_is_explained_in_german() {
        let limits = CatalogLimits {
            entries: 250,
            bytes: 512 * 1024,
        };
        let failure = revision_failure(RevisionError::CatalogTooLarge(limits));

        let message = Language::German.say(failure.message());
        assert!(
            message.contains("mehr als 250 Einträge oder 512 KiB"),
            "{message}"
        );
    }
}
