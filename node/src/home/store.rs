//! Opens the store, and turns its errors into failures of the API.

use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_identity::Identity;
use kreisnetz_store::{FORMAT, OpenError, ReadError, Reader, StorageFault, Store, layout_of};

use crate::home::failpoint::Failpoint;
use crate::home::store_copy::StoreCopy;
use crate::home::{Home, HomeLock};
use crate::system::panics::catching;

/// Opens the store for writing, under the lock of the home. One of an older layout is copied, then
/// migrated.
///
/// # Errors
///
/// `disk_full` without room for the copy, `store_damaged`, `store_newer`, `permission_denied`.
pub(crate) fn open(home: &Home) -> Result<Store, Failure> {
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

/// Opens the store for reading while no node runs. After a crash it is repaired first, under the
/// lock of the home.
///
/// # Errors
///
/// `not_initialised`, `home_in_use` where a node starts in between, `store_damaged`, `store_newer`,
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

/// Asks something of the store of a stopped node. A damaged store is a failure that names the file,
/// and never a panic.
///
/// # Errors
///
/// `store_damaged` with the path, and what `ask` fails with.
pub(crate) fn ask_store<T>(
    home: &Home,
    ask: impl FnOnce() -> Result<T, Failure>,
) -> Result<T, Failure> {
    let answer = catching(ask).unwrap_or_else(|| Err(Failure::new(ErrorCode::StoreDamaged)));
    answer.map_err(|failure| match failure.slug() {
        ErrorCode::StoreDamaged => failure.with("path", home.store().display()),
        _ => failure,
    })
}

/// Reads the identity of a home whose node does not run.
///
/// # Errors
///
/// As [`open_reader`].
pub fn own_identity(home: &Home) -> Result<Identity, Failure> {
    ask_store(home, || own_identity_of(&open_reader(home)?))
}

/// Reads one's own identity from the store.
///
/// # Errors
///
/// `not_initialised` where the store knows none, `store_damaged`.
pub(crate) fn own_identity_of(reader: &Reader) -> Result<Identity, Failure> {
    let own = reader
        .own()
        .map_err(read_failure)?
        .ok_or(Failure::new(ErrorCode::NotInitialised))?;
    reader
        .identity(&own)
        .map_err(read_failure)?
        .ok_or(Failure::new(ErrorCode::NotInitialised))
}

/// Creates the store of a home with its own identity.
pub(crate) fn create(home: &Home, identity: &Identity) -> Result<Store, Failure> {
    let path = home.store();
    let mut store =
        Store::create(&path, identity.network()).map_err(|error| open_failure(&path, &error))?;
    store
        .put_identity(identity)
        .and_then(|_| store.set_own(&identity.publisher()))
        .map_err(|fault| fault_failure(&fault))?;
    Ok(store)
}

/// Says why a file of ground state does not open.
#[must_use]
pub(crate) fn open_failure(path: &Path, error: &OpenError) -> Failure {
    let failure = match error {
        // Whoever has an identity has lost this file.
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

/// Says what the disk did.
#[must_use]
pub(crate) fn fault_failure(fault: &StorageFault) -> Failure {
    match fault {
        StorageFault::DiskFull => Failure::new(ErrorCode::DiskFull),
        StorageFault::Io(error) if error.kind() == std::io::ErrorKind::PermissionDenied => {
            Failure::new(ErrorCode::PermissionDenied)
        }
        StorageFault::Io(error) => Failure::internal(format!("the store: {error}")),
        StorageFault::Damaged(why) => Failure::new(ErrorCode::StoreDamaged).with("reason", why),
    }
}

/// Says why something stored cannot be read.
#[must_use]
pub(crate) fn read_failure(error: ReadError) -> Failure {
    match error {
        ReadError::Damaged(why) => Failure::new(ErrorCode::StoreDamaged).with("reason", why),
        ReadError::Storage(fault) => fault_failure(&fault),
    }
}
