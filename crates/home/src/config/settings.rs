//! The settings as typed values, one struct for each section of the file.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use super::units::{Rate, Share, Size, Span};
use crate::Home;

/// All settings, one field for each section of the file.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Config {
    pub node: Node,
    pub network: NetworkSettings,
    pub proxy: Proxy,
    pub replication: Replication,
    pub assets: Assets,
    pub search: Search,
    pub control: Control,
    pub web: Web,
    pub metrics: Metrics,
    pub health: Health,
    pub log: Log,
    pub backup: Backup,
    pub ui: Ui,
}

/// The section `[node]`: the county and its files.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Node {
    /// AGS, or the slug of a partner; empty before `init`.
    pub county: String,
    /// Role mailbox; empty before `init`.
    pub contact: String,
    /// Path of the local policy, relative to the home.
    pub policy_file: PathBuf,
    /// Drafts directory, relative to the home.
    pub drafts: PathBuf,
    /// Disk space reserved for the county's own publications.
    pub reserve: Size,
}

/// The section `[network]`: addresses and connections.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct NetworkSettings {
    /// Multiaddresses to listen on.
    pub listen: Vec<String>,
    /// Addresses under which peers reach this node, if different from `listen`.
    pub external: Vec<String>,
    /// IP address and port to which the county's web server forwards `/kreisnetz/`. Empty to
    /// disable.
    pub https_listen: String,
    /// CIDR ranges of reverse proxies on other machines whose `X-Forwarded-For` is trusted.
    pub https_proxies: Vec<String>,
    /// Whether to keep the published `node` entry up to date automatically.
    pub publish_addresses: bool,
    /// Multiaddresses to dial in addition to those in the charter.
    pub bootstrap: Vec<String>,
    /// Whether to accept inbound connections.
    pub inbound: bool,
    /// Non-public CIDR ranges that may be dialled.
    pub private_ranges: Vec<String>,
    /// Maximum number of inbound connections, 1 to 128.
    pub connections_in: u32,
    /// Maximum number of outbound connections, 1 to 48.
    pub connections_out: u32,
}

/// The section `[proxy]`: how the node reaches the internet.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Proxy {
    /// `env`, `none`, or an address.
    pub url: String,
    /// Hosts that bypass the proxy.
    pub except: Vec<String>,
    /// File containing `user:password`.
    pub password_file: PathBuf,
}

/// The section `[replication]`: how catalogs are synchronised with peers.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Replication {
    /// Interval between reconciliations with a peer.
    pub reconcile_every: Span,
    /// Age at which the node renews its head.
    pub head_renew: Span,
}

/// The section `[assets]`: limits for asset files.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Assets {
    /// Storage quota per publisher.
    pub quota_per_publisher: Size,
    /// Total storage quota.
    pub total: Size,
    /// Whether to store files for other publishers.
    pub steward: bool,
    /// Upload limit in bytes per second.
    pub upload_rate: Rate,
    /// Disk space to keep free.
    pub free_min: Share,
}

/// The section `[search]`: search defaults.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Search {
    /// Maximum number of results per response, 1 to 1000.
    pub limit: u32,
}

/// The section `[control]`: the sockets of the control API.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Control {
    /// Path of the full-access socket.
    pub socket: PathBuf,
    /// Path of the read-only socket.
    pub read_socket: PathBuf,
    /// Maximum number of concurrent requests, 1 to 1024.
    pub requests: u32,
}

/// The section `[web]`: the pages for the staff, and the catalog for data portals.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Web {
    /// Whether to serve on `listen`.
    pub enabled: bool,
    /// Address and port to listen on.
    pub listen: String,
    /// Unix socket for the county's web server, relative to the home. Empty to disable.
    pub socket: PathBuf,
    /// Unix socket for the proposal form, relative to the home. Empty to disable.
    pub proposals: PathBuf,
    /// Accepted host names, in addition to loopback names.
    pub allowed_hosts: Vec<String>,
    /// Language of the pages.
    pub lang: String,
    /// Mailbox for feedback.
    pub feedback: String,
}

/// The section `[metrics]`: the listener for monitoring systems.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Metrics {
    /// Whether to serve metrics.
    pub enabled: bool,
    /// Address and port to listen on.
    pub listen: String,
    /// File containing the bearer token.
    pub token_file: PathBuf,
}

/// The section `[health]`: the thresholds of the health checks.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Health {
    /// Minimum number of connected peers for the node to be healthy.
    pub peers_min: u32,
    /// Grace period before having too few peers counts as degraded.
    pub no_peers_after: Span,
    /// Time without a reconciliation after which the node is degraded.
    pub lag_max: Span,
    /// Minimum free disk space.
    pub disk_free_min: Share,
    /// Age of the newest backup after which the node is degraded.
    pub backup_max_age: Span,
}

/// The section `[log]`: what the log contains.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Log {
    /// `error`, `warn`, `info`, `debug` or `trace`.
    pub level: String,
    pub format: LogFormat,
    pub addresses: LogAddresses,
}

/// The format of log lines.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LogFormat {
    /// Journal under systemd, else text.
    Auto,
    /// Human-readable text.
    Text,
    /// One JSON object per line.
    Json,
    /// Text with a priority prefix for journald.
    Journal,
}

/// How much of an IP address the log shows.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LogAddresses {
    /// The network part only.
    Short,
    /// Complete addresses.
    Full,
    /// No addresses.
    None,
}

/// The section `[backup]`: where backups go and how many are kept.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Backup {
    /// Backup directory. Empty if not configured.
    pub dir: PathBuf,
    /// Number of backups to keep.
    pub keep: u32,
}

impl Backup {
    /// Returns the backup directory resolved against the home, or `None` if not configured.
    #[must_use]
    pub fn folder(&self, home: &Home) -> Option<PathBuf> {
        (!self.dir.as_os_str().is_empty()).then(|| home.root().join(&self.dir))
    }
}

/// The section `[ui]`: language and look of the command line.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Ui {
    /// `auto`, `de` or `en`.
    pub lang: String,
    /// `auto`, `always` or `never`.
    pub color: String,
    /// Whether output suits a screen reader.
    pub accessible: bool,
}
