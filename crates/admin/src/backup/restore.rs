//! Restores a home from a backup: settings, drafts, and a new store with identity and catalog.
//!
//! The restored home has no keys. `recover` creates them.

use std::io::{self, Read};
use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{BackupData, Moment};

use super::{CATALOG, METADATA};
use crate::backup::clear_home::{self, REPLACED_PREFIX};
use crate::backup::verify::VerifiedBackup;
use kreisnetz_home::{
    AtomicFile, FOLDER_MODE, Home, PLAIN_MODE, SECRET_MODE, create_folder, io_failure, store,
    write_new,
};

/// Top-level file names that are forbidden in a backup.
const RESERVED_NAMES: [&str; 6] = [
    "keys",
    "run",
    "blobs",
    "index",
    "identity.cbor",
    "store.redb",
];

/// Restores a backup into an empty home. With `replace`, existing contents are moved aside first.
///
/// # Errors
///
/// `already_initialised` if the home is not empty, `home_in_use` if its node is running,
/// `hash_mismatch` if the file changed since it was verified, `disk_full`.
pub(super) fn restore(
    root: &Path,
    backup: &VerifiedBackup,
    replace: bool,
    dry_run: bool,
    now: Moment,
) -> Result<BackupData, Failure> {
    let mut data = backup.data.clone();
    data.dry_run = dry_run;
    data.home = Some(root.display().to_string());
    let home = Home::new(root);
    let conflicting = clear_home::conflicting_paths(&home, replace)?;
    if dry_run {
        return Ok(data);
    }
    let (catalog, charter) = backup.read()?;
    let (_lock, replaced) = clear_home::clear(&home, &conflicting, now)?;
    // The journal of an interrupted `init` would make the next `init` delete the restored files.
    crate::init::Journal::commit(&home)?;
    unpack_missing(&home, backup)?;
    write_new(&home.identity(), PLAIN_MODE, backup.identity.bytes())?;
    let mut store = store::create(&home, &backup.identity)?;
    // Backups omit the contents of blocked entries.
    let blocked = charter.map(|charter| charter.blocked_entries.clone());
    let blocked = store.block_entries(&blocked.unwrap_or_default());
    blocked.map_err(|error| store::storage_failure(&error))?;
    store.put(&catalog).map_err(Failure::internal)?;
    data.replaced = replaced;
    data.next = vec!["kreisnetz recover".to_owned()];
    Ok(data)
}

/// Unpacks the backup's settings and drafts, skipping files that already exist.
pub(crate) fn unpack_missing(home: &Home, backup: &VerifiedBackup) -> Result<(), Failure> {
    backup.walk(|name, member| match name {
        METADATA | CATALOG => Ok(()),
        name => write_member(home, name, member),
    })
}

fn write_member(home: &Home, name: &str, source: &mut dyn Read) -> Result<(), Failure> {
    let first = name.split('/').next().unwrap_or_default();
    if RESERVED_NAMES.contains(&first) || first.starts_with(REPLACED_PREFIX) {
        let failure = Failure::new(ErrorCode::ImportInvalid)
            .detail("backup")
            .with("file", name);
        return Err(failure.with("why", "this name is not allowed in a backup"));
    }
    let path = home.root().join(name);
    if path.symlink_metadata().is_ok() {
        return Ok(());
    }
    if let Some(folder) = path.parent() {
        create_folder(folder, FOLDER_MODE)?;
    }
    let mode = if name == "config.toml" || name == kreisnetz_home::VERSIONS_FILE {
        SECRET_MODE
    } else {
        PLAIN_MODE
    };
    let mut output = AtomicFile::create(&path, mode)?;
    if let Some(file) = output.file() {
        io::copy(source, file).map_err(|error| io_failure(&path, &error))?;
    }
    output.commit(&path)
}
