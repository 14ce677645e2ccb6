//! Paths and settings of a home that queries need.

use std::path::PathBuf;

use kreisnetz_home::Home;
use kreisnetz_home::config::{Config, Health, Size};
use kreisnetz_home::policy;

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
    pub thresholds: Thresholds,
}

impl HomeView {
    /// Resolves the paths configured in `config` against `home`.
    #[must_use]
    pub fn new(home: &Home, config: &Config) -> Self {
        Self {
            store: home.store(),
            backups: config.backup.folder(home),
            policy: policy::path(home, config),
            socket: home.resolve(&config.control.read_socket),
            thresholds: Thresholds::from(&config.health),
        }
    }
}

/// The thresholds at which health checks warn.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Thresholds {
    /// Minimum number of connected member nodes.
    pub peers_min: u64,
    /// How long the node may have fewer than `peers_min` peers before it warns.
    pub no_peers_after_seconds: u64,
    /// How long the node may go without syncing before a warning is raised.
    pub lag_max_seconds: u64,
    /// Minimum free disk space.
    pub disk_free_min: Size,
    /// Age above which the latest backup counts as too old.
    pub backup_max_age_seconds: u64,
}

impl From<&Health> for Thresholds {
    fn from(settings: &Health) -> Self {
        Self {
            peers_min: settings.peers_min.into(),
            no_peers_after_seconds: settings.no_peers_after.duration().as_secs(),
            lag_max_seconds: settings.lag_max.duration().as_secs(),
            disk_free_min: settings.disk_free_min,
            backup_max_age_seconds: settings.backup_max_age.duration().as_secs(),
        }
    }
}
