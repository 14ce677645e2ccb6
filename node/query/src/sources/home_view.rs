//! Paths and settings of a home that queries need.

use std::path::PathBuf;

use kreisnetz_home::Home;
use kreisnetz_home::config::Config;
use kreisnetz_home::policy;

/// Free disk space that leaves an administrator time to react, in bytes.
const DISK_FREE_MIN: u64 = 2 << 30;

/// The paths and settings of a node's home directory that queries need.
#[derive(Clone, Debug)]
pub struct HomeView {
    pub store: PathBuf,
    /// Backup folder, if configured.
    pub backups: Option<PathBuf>,
    /// Path of the local policy file.
    pub policy: PathBuf,
    /// Socket on which a running node serves queries.
    pub socket: PathBuf,
    /// Free disk space below which `disk_low` warns, in bytes.
    pub disk_free_min: u64,
}

impl HomeView {
    /// Resolves the paths configured in `config` against `home`.
    pub fn new(home: &Home, config: &Config) -> Self {
        Self {
            store: home.store(),
            backups: config.backup.folder(home),
            policy: policy::path(home),
            socket: home.read_socket(),
            // The warning must come no later than the refusal of files.
            disk_free_min: DISK_FREE_MIN.max(config.assets.free_min.bytes()),
        }
    }
}
