//! The settings as typed values, one struct for each section of the file.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use super::units::{Rate, Share, Size, Span};
use crate::home::Home;

/// All settings, one field for each section of the file.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Config {
    /// The section `[node]`.
    pub node: Node,
    /// The section `[network]`.
    pub network: NetworkSettings,
    /// The section `[proxy]`.
    pub proxy: Proxy,
    /// The section `[replication]`.
    pub replication: Replication,
    /// The section `[assets]`.
    pub assets: Assets,
    /// The section `[search]`.
    pub search: Search,
    /// The section `[control]`.
    pub control: Control,
    /// The section `[web]`.
    pub web: Web,
    /// The section `[metrics]`.
    pub metrics: Metrics,
    /// The section `[health]`.
    pub health: Health,
    /// The section `[log]`.
    pub log: Log,
    /// The section `[backup]`.
    pub backup: Backup,
    /// The section `[ui]`.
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
    /// The local policy, relative to the home.
    pub policy_file: PathBuf,
    /// The folder of drafts, relative to the home.
    pub drafts: PathBuf,
    /// Room on the disk that is kept for own publications.
    pub reserve: Size,
}

/// The section `[network]`: addresses and connections.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct NetworkSettings {
    /// Multiaddresses to listen on.
    pub listen: Vec<String>,
    /// Multiaddresses that others dial, where they differ.
    pub external: Vec<String>,
    /// IP and port for the county's web server, which passes `/kreisnetz/` on; empty for none.
    pub https_listen: String,
    /// Ranges (CIDR) of own web servers on other machines, whose `X-Forwarded-For` counts.
    pub https_proxies: Vec<String>,
    /// Whether the node keeps the published entry `node` true by itself.
    pub publish_addresses: bool,
    /// Multiaddresses to dial, besides those of the charter.
    pub bootstrap: Vec<String>,
    /// Whether others may connect.
    pub inbound: bool,
    /// Ranges (CIDR) that may be dialled besides public addresses.
    pub private_ranges: Vec<String>,
    /// Connections from others at most, 1 to 128.
    pub connections_in: u32,
    /// Connections to others at most, 1 to 48.
    pub connections_out: u32,
}

/// The section `[proxy]`: how the node reaches the internet.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Proxy {
    /// `env`, `none`, or an address.
    pub url: String,
    /// Hosts that are dialled without it.
    pub except: Vec<String>,
    /// File of name and password.
    pub password_file: PathBuf,
}

/// The section `[replication]`: how catalogs are synchronised with peers.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Replication {
    /// Time between two comparisons with a peer.
    pub reconcile_every: Span,
    /// Age at which the own head is renewed.
    pub head_renew: Span,
}

/// The section `[assets]`: limits for the files of assets.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Assets {
    /// Bytes of one publisher at most.
    pub quota_per_publisher: Size,
    /// Bytes in all at most.
    pub total: Size,
    /// Whether files are held for others.
    pub steward: bool,
    /// Bytes a second to others.
    pub upload_rate: Rate,
    /// What stays free on the disk.
    pub free_min: Share,
}

/// The section `[search]`: defaults of searches.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Search {
    /// Items in an answer, 1 to 1000.
    pub limit: u32,
}

/// The section `[control]`: the sockets of the control API.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Control {
    /// The socket for everything.
    pub socket: PathBuf,
    /// The socket for reading.
    pub read_socket: PathBuf,
    /// Requests at once, 1 to 1024.
    pub requests: u32,
}

/// The section `[web]`: the pages for the staff, and the catalog for data portals.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Web {
    /// Whether they are served at `listen`.
    pub enabled: bool,
    /// Address and port to listen on.
    pub listen: String,
    /// A Unix socket for the county's web server, relative to the home; empty for none.
    pub socket: PathBuf,
    /// A Unix socket for proposals by form, relative to the home; empty for none.
    pub proposals: PathBuf,
    /// Names it answers to, besides those of the loopback.
    pub allowed_hosts: Vec<String>,
    /// Language of the page.
    pub lang: String,
    /// Mailbox for feedback.
    pub feedback: String,
}

/// The section `[metrics]`: the listener for monitoring systems.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Metrics {
    /// Whether figures are offered.
    pub enabled: bool,
    /// Address and port to listen on.
    pub listen: String,
    /// File of the bearer token.
    pub token_file: PathBuf,
}

/// The section `[health]`: the thresholds of the health checks.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Health {
    /// Connected peers below which the node is degraded.
    pub peers_min: u32,
    /// How long that may last.
    pub no_peers_after: Span,
    /// Time without a comparison after which the node is degraded.
    pub lag_max: Span,
    /// What has to be free on the disk.
    pub disk_free_min: Share,
    /// Age of a backup after which the node is degraded.
    pub backup_max_age: Span,
}

/// The section `[log]`: what the log contains.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Log {
    /// `error`, `warn`, `info`, `debug` or `trace`.
    pub level: String,
    /// Format of log lines.
    pub format: LogFormat,
    /// How addresses look in it.
    pub addresses: LogAddresses,
}

/// The format of log lines.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LogFormat {
    /// Journal under systemd, else text.
    Auto,
    /// Lines for people.
    Text,
    /// One document a line.
    Json,
    /// With the priority in front.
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
    /// The folder; empty for none.
    pub dir: PathBuf,
    /// Number of backups to keep.
    pub keep: u32,
}

impl Backup {
    /// Returns the folder, relative to the home; nothing where none is set.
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
