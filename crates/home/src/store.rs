//! Opens the store and converts its errors into API errors.

use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_identity::Identity;
use kreisnetz_store::{FORMAT, OpenError, ReadError, Reader, StorageFault, Store, layout_of};

use crate::failpoint::Failpoint;
use crate::store_copy::StoreCopy;
use crate::system::panics::catching;
use crate::{Home, HomeLock};

/// Opens the store for writing. The caller must hold the home lock.
///
/// A store with an older layout is copied and then migrated.
///
/// # Errors
///
/// `disk_full` if the copy does not fit, `store_damaged`, `store_newer`, `permission_denied`.
pub fn open(home: &Home) -> Result<Store, Failure> {
    let path = home.store();
    let failed = |error| open_failure(&path, &error);
    let found = match Store::open_current(&path) {
        Err(OpenError::MigrationNeeded { found, .. }) => found,
        opened => return opened.map_err(failed),
    };
    let copy = StoreCopy::of(home);
    tracing::info!(event = "store_migrating", from = found, to = FORMAT, copy = %copy.path().display(), "the store is copied, then migrated");
    Failpoint::Migration.during(|| {
        copy.make(found)?;
        Store::open(&path).map_err(failed)
    })
}

/// Opens the store of a stopped node for reading. After a crash, it is first repaired under the
/// home lock.
///
/// # Errors
///
/// `not_initialised`, `home_in_use` if a node starts concurrently, `store_damaged`, `store_newer`,
/// `migration_needed`, `permission_denied`.
pub fn open_reader(home: &Home) -> Result<Reader, Failure> {
    home.require_initialised()?;
    let path = home.store();
    match Reader::open_read_only(&path) {
        Ok(reader) => Ok(reader),
        Err(OpenError::NeedsRepair) => {
            let _lock = HomeLock::for_reading(home)?;
            // This repairs the store without migrating it.
            layout_of(&path).map_err(|error| open_failure(&path, &error))?;
            Reader::open_read_only(&path).map_err(|error| open_failure(&path, &error))
        }
        Err(error) => Err(open_failure(&path, &error)),
    }
}

/// Runs a query on the store of a stopped node, converting a panic into `store_damaged`.
///
/// # Errors
///
/// `store_damaged` with the store's path, or the error returned by `ask`.
pub fn ask_store<T>(home: &Home, ask: impl FnOnce() -> Result<T, Failure>) -> Result<T, Failure> {
    let answer = catching(ask).unwrap_or_else(|| Err(Failure::new(ErrorCode::StoreDamaged)));
    answer.map_err(|failure| match failure.slug() {
        ErrorCode::StoreDamaged => failure.with("path", home.store().display()),
        _ => failure,
    })
}

/// Reads the identity of a stopped node.
///
/// # Errors
///
/// Same as [`open_reader`].
pub fn own_identity(home: &Home) -> Result<Identity, Failure> {
    ask_store(home, || own_identity_of(&open_reader(home)?))
}

/// Reads the node's own identity from the store.
///
/// # Errors
///
/// `not_initialised` if the store has none, `store_damaged`.
pub fn own_identity_of(reader: &Reader) -> Result<Identity, Failure> {
    let own = reader
        .own()
        .map_err(read_failure)?
        .ok_or(Failure::new(ErrorCode::NotInitialised))?;
    reader
        .identity(&own)
        .map_err(read_failure)?
        .ok_or(Failure::new(ErrorCode::NotInitialised))
}

/// Creates the store and records `identity` as the node's own.
pub fn create(home: &Home, identity: &Identity) -> Result<Store, Failure> {
    let path = home.store();
    let mut store =
        Store::create(&path, identity.network()).map_err(|error| open_failure(&path, &error))?;
    store
        .put_identity(identity)
        .and_then(|_| store.set_own(&identity.publisher()))
        .map_err(|fault| fault_failure(&fault))?;
    Ok(store)
}

/// Converts an error opening the store into an API error.
#[must_use]
pub fn open_failure(path: &Path, error: &OpenError) -> Failure {
    let failure = match error {
        // An initialised home always has a store, so the file was lost.
        OpenError::Missing => Failure::new(ErrorCode::StoreDamaged)
            .detail("missing")
            .hint("missing"),
        OpenError::Exists => Failure::new(ErrorCode::Exists),
        OpenError::AlreadyOpen => Failure::new(ErrorCode::HomeInUse),
        OpenError::NeedsRepair => Failure::new(ErrorCode::StoreDamaged).with("reason", error),
        OpenError::StoreNewer { found, known } => Failure::new(ErrorCode::StoreNewer)
            .with("found", found)
            .with("known", known),
        OpenError::MigrationNeeded { found, known } => Failure::new(ErrorCode::MigrationNeeded)
            .with("found", found)
            .with("known", known),
        OpenError::Storage(fault) => fault_failure(fault),
    };
    failure.with("path", path.display())
}

/// Converts a storage error into an API error.
#[must_use]
pub fn fault_failure(fault: &StorageFault) -> Failure {
    match fault {
        StorageFault::DiskFull => Failure::new(ErrorCode::DiskFull),
        StorageFault::Io(error) if error.kind() == std::io::ErrorKind::PermissionDenied => {
            Failure::new(ErrorCode::PermissionDenied)
        }
        StorageFault::Io(error) => Failure::internal(format!("the store: {error}")),
        StorageFault::Damaged(why) => Failure::new(ErrorCode::StoreDamaged).with("reason", why),
    }
}

/// Converts a read error into an API error.
#[must_use]
pub fn read_failure(error: ReadError) -> Failure {
    match error {
        ReadError::Damaged(why) => Failure::new(ErrorCode::StoreDamaged).with("reason", why),
        ReadError::Storage(fault) => fault_failure(&fault),
    }
}
