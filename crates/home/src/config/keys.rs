//! The table of all settings.

/// The type of value that a setting takes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Kind {
    /// `true` or `false`.
    Switch,
    /// An integer within inclusive bounds.
    Count(u64, u64),
    /// A duration within inclusive bounds.
    Duration(&'static str, &'static str),
    /// A size with a unit.
    Size,
    /// A percentage of the disk, or a size.
    Share,
    /// A size per second, or `none`.
    Rate,
    Text,
    /// An email address, or empty.
    Mailbox,
    /// One of the given strings.
    Choice(&'static [&'static str]),
    /// A list of strings.
    List,
    /// A list of multiaddresses. DNS names are allowed.
    Addresses,
    /// A list of multiaddresses, each with an IP address and a port of a supported transport.
    ListenAddresses,
    /// A list of multiaddresses that end in a peer id.
    Peers,
    /// Host and port of an HTTP listener.
    HostPort,
    /// IP address and port of an HTTP listener, or empty.
    MaybeHostPort,
    /// A list of address ranges (CIDR).
    Ranges,
    /// The path of a socket.
    Socket,
    /// `env`, `none`, or the address of a proxy.
    Proxy,
}

/// Definition of a setting.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Key {
    /// Name of the setting, `section.key`.
    pub name: &'static str,
    pub kind: Kind,
    /// Default value, as a TOML literal.
    pub default: &'static str,
    /// Whether a change takes effect on SIGHUP.
    pub reload: bool,
}

impl Key {
    /// Looks up a setting by name.
    #[must_use]
    pub fn find(name: &str) -> Option<&'static Self> {
        KEYS.iter().find(|key| key.name == name)
    }

    /// Splits the name into section and key.
    #[must_use]
    pub fn parts(&self) -> (&'static str, &'static str) {
        self.name.split_once('.').unwrap_or((self.name, ""))
    }

    /// Returns the name of the environment variable for this setting.
    #[must_use]
    pub fn variable(&self) -> String {
        let name = self.name.to_ascii_uppercase().replace('.', "__");
        format!("KREISNETZ_{name}")
    }
}

const fn key(name: &'static str, kind: Kind, default: &'static str) -> Key {
    Key {
        name,
        kind,
        default,
        reload: false,
    }
}

const fn live(name: &'static str, kind: Kind, default: &'static str) -> Key {
    Key {
        name,
        kind,
        default,
        reload: true,
    }
}

const LISTEN: &str = r#"["/ip4/0.0.0.0/udp/4480/quic-v1", "/ip6/::/udp/4480/quic-v1", "/ip4/0.0.0.0/tcp/4480", "/ip6/::/tcp/4480"]"#;

/// All settings, in the order of `config/node.toml`.
pub const KEYS: &[Key] = &[
    key("node.county", Kind::Text, r#""""#),
    key("node.contact", Kind::Text, r#""""#),
    live("node.policy_file", Kind::Text, r#""policy.toml""#),
    key("node.drafts", Kind::Text, r#""drafts""#),
    live("node.reserve", Kind::Size, r#""64MiB""#),
    key("network.listen", Kind::ListenAddresses, LISTEN),
    key("network.external", Kind::Addresses, "[]"),
    key("network.https_listen", Kind::MaybeHostPort, r#""""#),
    key("network.https_proxies", Kind::Ranges, "[]"),
    key("network.publish_addresses", Kind::Switch, "true"),
    key("network.bootstrap", Kind::Peers, "[]"),
    key("network.inbound", Kind::Switch, "true"),
    key("network.private_ranges", Kind::Ranges, "[]"),
    key("network.connections_in", Kind::Count(1, 128), "128"),
    key("network.connections_out", Kind::Count(1, 48), "48"),
    key("proxy.url", Kind::Proxy, r#""env""#),
    key("proxy.except", Kind::List, "[]"),
    key("proxy.password_file", Kind::Text, r#""""#),
    live(
        "replication.reconcile_every",
        Kind::Duration("1s", "1d"),
        r#""5min""#,
    ),
    key(
        "replication.head_renew",
        Kind::Duration("1h", "28d"),
        r#""7d""#,
    ),
    key("assets.quota_per_publisher", Kind::Size, r#""2GiB""#),
    key("assets.total", Kind::Size, r#""64GiB""#),
    key("assets.steward", Kind::Switch, "true"),
    key("assets.upload_rate", Kind::Rate, r#""none""#),
    key("assets.free_min", Kind::Share, r#""5%""#),
    live("search.limit", Kind::Count(1, 1000), "20"),
    key("control.socket", Kind::Socket, r#""run/control.sock""#),
    key("control.read_socket", Kind::Socket, r#""run/read.sock""#),
    key("control.requests", Kind::Count(1, 1024), "64"),
    key("web.enabled", Kind::Switch, "false"),
    key("web.listen", Kind::HostPort, r#""127.0.0.1:8480""#),
    key("web.socket", Kind::Text, r#""""#),
    key("web.proposals", Kind::Text, r#""""#),
    key("web.allowed_hosts", Kind::List, "[]"),
    live("web.lang", Kind::Choice(&["auto", "de", "en"]), r#""auto""#),
    live("web.feedback", Kind::Mailbox, r#""""#),
    key("metrics.enabled", Kind::Switch, "false"),
    key("metrics.listen", Kind::HostPort, r#""127.0.0.1:8481""#),
    key("metrics.token_file", Kind::Text, r#""""#),
    live("health.peers_min", Kind::Count(0, 1000), "1"),
    live(
        "health.no_peers_after",
        Kind::Duration("0s", "365d"),
        r#""2min""#,
    ),
    live("health.lag_max", Kind::Duration("1s", "365d"), r#""24h""#),
    live("health.disk_free_min", Kind::Share, r#""10%""#),
    live(
        "health.backup_max_age",
        Kind::Duration("1s", "3650d"),
        r#""7d""#,
    ),
    live(
        "log.level",
        Kind::Choice(&["error", "warn", "info", "debug", "trace"]),
        r#""info""#,
    ),
    key(
        "log.format",
        Kind::Choice(&["auto", "text", "json", "journal"]),
        r#""auto""#,
    ),
    live(
        "log.addresses",
        Kind::Choice(&["short", "full", "none"]),
        r#""short""#,
    ),
    live("backup.dir", Kind::Text, r#""""#),
    live("backup.keep", Kind::Count(1, 1000), "7"),
    key("ui.lang", Kind::Choice(&["auto", "de", "en"]), r#""auto""#),
    key(
        "ui.color",
        Kind::Choice(&["auto", "always", "never"]),
        r#""auto""#,
    ),
    key("ui.accessible", Kind::Switch, "false"),
];
