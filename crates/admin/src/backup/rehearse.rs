//! Trial restore: unpacks a backup into a temporary directory and opens it as the node would at
//! startup, but offline.

use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use kreisnetz_api::BackupData;
use kreisnetz_api::failure::Failure;

use super::members::archive_name;
use super::restore::restore;
use super::verify::VerifiedBackup;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::policy;
use kreisnetz_home::system::clock::{Clock, moment_of};
use kreisnetz_home::{FOLDER_MODE, Home, Scratch, charter_file, io_failure, store};
use kreisnetz_replica::derived::update::derive;

/// Restores and opens a backup in a temporary directory. The real home is not modified.
///
/// # Errors
///
/// Any error that a real restore or the subsequent startup would return.
pub(super) fn rehearse(
    loaded: &LoadedConfig,
    backup: &VerifiedBackup,
) -> Result<BackupData, Failure> {
    let folder = tempfile::Builder::new()
        .prefix("kreisnetz-restored-")
        .permissions(Permissions::from_mode(FOLDER_MODE))
        .tempdir()
        .map_err(|error| io_failure(&std::env::temp_dir(), &error))?;
    let _scratch = Scratch::mark(folder.path());
    let (data, clock) = (backup.data.clone(), Clock::from_env()?);
    restore(folder.path(), backup, false, false, moment_of(clock.now()))
        .and_then(|_| open(loaded, folder.path()))
        .map_err(|failure| failure.with("rehearsal", &data.file).hint("rehearsal"))?;
    Ok(BackupData {
        rehearsed: true,
        ..data
    })
}

fn open(loaded: &LoadedConfig, folder: &Path) -> Result<(), Failure> {
    let config = loaded.config_for_home(folder)?;
    // Files outside the home are not backed up, so read them from their real location.
    let real = loaded.home();
    let home_of = |path| Home::new(archive_name(real, path).map_or(real, |_| folder));
    let charter = charter_file::load(&Home::new(folder))?;
    policy::read(&policy::path(&home_of(&config.node.policy_file), &config))?;
    let reader = store::open_reader(&Home::new(folder))?;
    charter_file::require_network(&charter, store::read_own_identity(&reader)?.network())?;
    derive(&reader).map(drop)
}
