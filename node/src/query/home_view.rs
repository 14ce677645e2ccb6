//! The files and settings of a home that answers depend on.

use std::path::PathBuf;

use crate::config::{Config, Health, Share};
use crate::home::Home;
use crate::network::policy;

/// The files and settings of a home that answers depend on.
#[derive(Clone, Debug)]
pub struct HomeView {
    /// Path of the store.
    pub store: PathBuf,
    /// The folder of backups, where one is set.
    pub backups: Option<PathBuf>,
    /// The folder of drafts.
    pub drafts: PathBuf,
    /// The file with the local policy.
    pub policy: PathBuf,
    /// The socket at which a running node answers questions.
    pub socket: PathBuf,
    /// From when on something is a warning.
    pub thresholds: Thresholds,
}

impl HomeView {
    /// Reads from the settings where everything is.
    #[must_use]
    pub fn new(home: &Home, config: &Config) -> Self {
        Self {
            store: home.store(),
            backups: config.backup.folder(home),
            drafts: home.resolve(&config.node.drafts),
            policy: policy::path(home, config),
            socket: home.resolve(&config.control.read_socket),
            thresholds: Thresholds::from(&config.health),
        }
    }
}

/// The thresholds at which health checks warn.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Thresholds {
    /// Connected nodes that are wanted.
    pub peers_min: u64,
    /// Seconds for which there may be fewer.
    pub no_peers_after_seconds: u64,
    /// Seconds without a comparison of frontiers.
    pub lag_max_seconds: u64,
    /// What has to be free on the disk.
    pub disk_free_min: Share,
    /// Seconds that the newest backup may be old.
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
