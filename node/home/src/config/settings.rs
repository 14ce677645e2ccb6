//! The declaration of every setting.
//!
//! A line reads `name: type = default, accepted values;`, with the default in
//! TOML syntax. Its doc comment is written for operators. The environment variable, `config show`,
//! `config set` and `config/node.toml` are derived from it. After a change, run
//! `UPDATE_TEXTS=1 cargo test -p kreisnetz-home sample`.
//!
//! Deriving with serde instead would stop at the first error, and need a second place for defaults.

use std::path::PathBuf;

use multiaddr::Multiaddr;
use serde::Deserialize;

use super::key::Kind::{Bool, Choice, Count, List, Text};
use super::key::{
    ADDRESS, ANY, ANY_ITEM, BASE_PATH, HOST_NAME, HOST_PORT, IP_PORT_OR_SOCKET, Key,
    LISTEN_ADDRESS, MAILBOX, OPTIONAL_IP_PORT, ORIGIN, PEER, PROXY, RANGE, RATE, RECIPIENT, RELAY,
    SITE, SIZE, Section, URL, parse_address, settings, split_url,
};
use super::units::{Rate, Size};
use crate::Home;

settings! {
    /// The publisher. `kreisnetz init` sets `county` and `contact`.
    node: Node {
        /// Official code (AGS) of the county. A partner organisation
        /// enters its slug instead.
        county: String = "", Text(ANY);
        /// Email address of a team or office, never of a person.
        contact: String = "", Text(ANY);
    }

    /// Addresses and connections.
    network: NetworkSettings {
        /// Addresses to listen on, as multiaddresses or like "0.0.0.0:4480".
        listen: Vec<String> = ["/ip4/0.0.0.0/tcp/4480", "/ip6/::/tcp/4480"], List(LISTEN_ADDRESS);
        /// Public addresses of this node, if they differ from `listen`, for example because a
        /// firewall forwards tcp/443. These addresses are published. A host name, as in
        /// "kreisnetz.landkreis-x.de:4480", stays valid when the node moves. Write `https://HOST` for
        /// the web server in front of `https_listen`.
        external: Vec<String> = [], List(ADDRESS);
        /// IP address and port to which the county's web server forwards `/kreisnetz/`, such as
        /// "127.0.0.1:4481". Empty to disable.
        https_listen: String = "", Text(OPTIONAL_IP_PORT);
        /// CIDR ranges of reverse proxies on other machines whose `X-Forwarded-For` is trusted.
        https_proxies: Vec<String> = [], List(RANGE);
        /// Multiaddresses to dial in addition to those in the charter.
        bootstrap: Vec<String> = [], List(PEER);
        /// URL of an exported site whose catalogs `sync` reads if no node answers. `connect URL` sets
        /// it. Empty to disable.
        site: String = "", Text(SITE);
        /// Whether to accept inbound connections. A node is a full member even without them.
        inbound: bool = true, Bool;
        /// Non-public CIDR ranges that may be dialled, such as "10.0.0.0/8".
        private_ranges: Vec<String> = [], List(RANGE);
    }

    /// The outbound proxy. The node tries to connect directly, through the proxy, and over HTTPS.
    proxy: Proxy {
        /// An address such as `http://proxy.intern:3128`, "env" to use the variables that curl uses, such as
        /// `https_proxy` and `no_proxy`, or "none". A login belongs in `password_file`.
        url: String = "env", Text(PROXY);
        /// Hosts, domains and ranges that bypass the proxy, such as "*.intern.example" or "10.0.0.0/8". Without a port.
        except: Vec<String> = [], List(ANY_ITEM);
        /// File that contains `name:password`, relative to the home.
        password_file: PathBuf = "", Text(ANY);
    }

    /// Storage of asset files.
    assets: Assets {
        /// Space for other publishers' files; each gets at most a quarter. Own and adopted files do not count.
        total: Size = "64GiB", Text(SIZE);
        /// Keep copies of other publishers' files. If false, the node drops those that it has.
        keep_copies: bool = true, Bool;
        /// Upload limit per second, such as "2MiB".
        upload_rate: Rate = "none", Text(RATE);
        /// Disk space that the files of others leave free.
        free_min: Size = "1GiB", Text(SIZE);
    }

    /// The web server. It serves the staff pages and the public page. The staff pages have no
    /// login and are only served on the intranet.
    web: Web {
        /// Whether to serve the pages at the address in `listen`.
        enabled: bool = false, Bool;
        /// Address and port to listen on.
        listen: String = "127.0.0.1:8480", Text(HOST_PORT);
        /// Unix socket for the county's web server, such as "/run/kreisnetz-web/page.sock".
        /// Independent of `enabled`. Empty to disable.
        socket: PathBuf = "", Text(ANY);
        /// Unix socket for the editing pages, such as "/run/kreisnetz-web/proposals.sock". The
        /// county's web server must require a login for these pages. Empty to disable.
        proposals: PathBuf = "", Text(ANY);
        /// Users who may propose changes: a login name, "@group", or "*" for all who are signed in.
        editors: Vec<String> = [], List(ANY_ITEM);
        /// Users who may propose changes and approve proposals. An approved proposal is published.
        /// Same syntax as `editors`.
        approvers: Vec<String> = [], List(ANY_ITEM);
        /// What separates the groups in the header `Remote-Groups`: "|" for authentik, "," for
        /// Keycloak, ";" for `mod_auth_mellon`. If empty, the header names one group.
        group_separator: String = "", Text(ANY);
        /// If true, approvers cannot approve a proposal that they have written themselves.
        four_eyes: bool = false, Bool;
        /// Host names under which the staff pages are served. Loopback names are always allowed,
        /// but they work only on this machine and without a proxy.
        allowed_hosts: Vec<String> = [], List(HOST_NAME);
        /// CIDR ranges that may read the staff pages, in addition to private addresses.
        allowed_clients: Vec<String> = [], List(RANGE);
        /// Path prefix under which your web server serves the staff pages, such as "/katalog".
        base_path: String = "", Text(BASE_PATH);
        /// Portals that may show the pages in a frame, such as `https://intranet.kreis.example`.
        frame_ancestors: Vec<String> = [], List(ORIGIN);
        /// URL of the public page, such as `https://www.kreis.example/katalog/`. The page shows the
        /// members' catalogs, but no data that is local to this node. Independent of `enabled`.
        /// Other members link to it for your files. It may also be where you serve an exported site.
        /// Empty to disable.
        public: String = "", Text(SITE);
        /// IP address and port of the public page, or the absolute path of a Unix socket.
        public_listen: String = "127.0.0.1:8482", Text(IP_PORT_OR_SOCKET);
        /// Offer the freely licensed files of all members on the public page and in an exported site.
        /// The node fetches them in advance, within `assets.total`.
        offer_files: bool = false, Bool;
        /// URL of your legal notice (Impressum). Required for the public page.
        legal_notice: String = "", Text(URL);
        /// URL of your privacy statement. Required for the public page.
        privacy_statement: String = "", Text(URL);
        /// Default language of the pages; "auto" follows the browser.
        lang: String = "auto", Choice(&["auto", "de", "en"]);
    }

    /// Email notifications. Recalls and failing health checks are sent immediately, and other news
    /// is collected in a digest. `kreisnetz doctor` sends a test message.
    mail: Mail {
        /// Host and port of the SMTP relay, such as "mail.kreis.example:587" or "localhost:25".
        /// "none" if you watch for recalls in another way. While this is empty, no mail is sent either,
        /// but `status` warns once your county has saved or adopted something.
        relay: String = "", Text(RELAY);
        /// Require STARTTLS, or TLS on port 465, with a certificate that this machine trusts.
        tls: bool = true, Bool;
        /// PEM file with the relay's own certificate, relative to the home. If set, only this
        /// certificate is accepted, whoever has signed it.
        certificate: PathBuf = "", Text(ANY);
        /// File that contains `name:password` for the relay, relative to the home. Requires `tls`.
        password_file: PathBuf = "", Text(ANY);
        /// Sender address, without umlauts. If empty, `node.contact` is used.
        from: String = "", Text(MAILBOX);
        /// Team mailboxes that receive recalls and the digest. If empty, `node.contact` is used.
        to: Vec<String> = [], List(RECIPIENT);
        /// Team mailboxes that are told about failing health checks, and about catalog versions
        /// that another machine signed in this county's name. If empty, `to` is used.
        admins: Vec<String> = [], List(RECIPIENT);
        /// How often the summary mail is sent. It goes out at 05:00 UTC, either daily or on
        /// Mondays.
        digest: String = "daily", Choice(&["daily", "weekly"]);
        /// Language of the messages.
        lang: String = "de", Choice(&["de", "en"]);
        /// URL of the staff pages, such as `https://kreisnetz.intern.example:8443/`. Messages link
        /// to it.
        page: String = "", Text(SITE);
    }

    /// The listener for monitoring systems.
    metrics: Metrics {
        /// Serve `/metrics` (OpenMetrics), `/health/live` and `/health/ready`.
        enabled: bool = false, Bool;
        /// Address and port to listen on. Requests may use the same host names as for the staff
        /// pages (`web.allowed_hosts`).
        listen: String = "127.0.0.1:8481", Text(HOST_PORT);
        /// File that contains the bearer token. If empty, no token is required.
        token_file: PathBuf = "", Text(ANY);
    }

    /// The log, on stderr.
    log: Log {
        /// Minimum level.
        level: String = "info", Choice(&["error", "warn", "info", "debug", "trace"]);
        /// Format of the log lines. "journal" prefixes each line with its priority. "auto" selects
        /// "journal" under systemd.
        format: LogFormat = "auto", Choice(&["auto", "text", "json", "journal"]);
        /// How IP addresses are logged; "short" omits their last part.
        addresses: LogAddresses = "short", Choice(&["short", "full", "none"]);
    }

    /// Backups.
    backup: Backup {
        /// Backup directory. Empty if there is none.
        dir: PathBuf = "", Text(ANY);
        /// Number of backups to keep.
        keep: u32 = 7, Count(1, 1000);
    }

    /// Settings for the command-line interface.
    ui: Ui {
        /// Language; "auto" follows the locale.
        lang: String = "auto", Choice(&["auto", "de", "en"]);
        /// Whether to format the output for screen readers, as `ACCESSIBLE=1` does.
        accessible: bool = false, Bool;
    }
}

/// Returns all settings in the order of their declaration.
pub(super) fn keys() -> impl Iterator<Item = &'static Key> {
    SECTIONS.iter().flat_map(|section| section.keys)
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq)]
#[serde(rename_all = "snake_case")]
pub enum LogFormat {
    Auto,
    Text,
    Json,
    Journal,
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq)]
#[serde(rename_all = "snake_case")]
pub enum LogAddresses {
    Short,
    Full,
    None,
}

impl Mail {
    pub fn is_enabled(&self) -> bool {
        !matches!(self.relay.as_str(), "" | "none")
    }

    /// Whether the administrator has neither named a relay nor decided against one.
    pub fn is_undecided(&self) -> bool {
        self.relay.is_empty()
    }
}

impl NetworkSettings {
    /// Returns `listen`, which was validated when the settings were loaded.
    pub fn listen_addresses(&self) -> Vec<Multiaddr> {
        parse_addresses(&self.listen)
    }

    /// Returns `external`, which was validated when the settings were loaded.
    pub fn external_addresses(&self) -> Vec<Multiaddr> {
        parse_addresses(&self.external)
    }
}

fn parse_addresses(texts: &[String]) -> Vec<Multiaddr> {
    texts
        .iter()
        .filter_map(|text| parse_address(text))
        .collect()
}

impl Web {
    /// Whether the editing pages are enabled and have at least one user.
    pub fn is_editing(&self) -> bool {
        let has_users = !self.editors.is_empty() || !self.approvers.is_empty();
        has_users && !self.proposals.as_os_str().is_empty()
    }

    /// Returns the origin and path of the public page, if it is enabled. The path has no trailing
    /// slash.
    pub fn public_site(&self) -> Option<(&str, &str)> {
        split_url(self.public.trim_end_matches('/'))
    }
}

impl Backup {
    /// Returns the backup directory resolved against the home, or `None` if not configured.
    pub fn folder(&self, home: &Home) -> Option<PathBuf> {
        (!self.dir.as_os_str().is_empty()).then(|| home.root().join(&self.dir))
    }
}
