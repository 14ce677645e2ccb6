//! Chooses whose rights apply to a backup under `sudo`.

use std::path::Path;

use kreisnetz_home::Home;
use kreisnetz_home::config::LoadedConfig;

/// Runs `work`, which accesses the backup or the folder of backups at `path`.
///
/// The home's owner can change `backup.dir`, so that folder is never accessed with the rights of
/// the user who ran `sudo`. Any other `path` must be one that this user has named.
pub fn access<T>(loaded: &LoadedConfig, path: &Path, work: impl FnOnce() -> T) -> T {
    let home = Home::new(loaded.home());
    match loaded.config.backup.folder(&home) {
        Some(configured) if path.starts_with(&configured) => work(),
        _ => home.as_user(path, work),
    }
}
