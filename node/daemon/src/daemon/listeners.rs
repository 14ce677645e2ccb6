//! The node's HTTP servers. All are bound before any is served, so a busy port aborts startup.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_home::config::{Config, LoadedConfig};
use kreisnetz_home::{Home, io_failure, read_text};
use tokio::net::TcpListener;

use crate::http::control::{self, Sockets};
use crate::http::metrics;
use crate::http::portal::editing::login;
use crate::http::portal::{self, Hosts, public};
use crate::http::socket::{self, SocketListener};
use crate::service::Node;

/// Maximum size of the metrics token file.
const TOKEN_BYTES_MAX: u64 = 4 * 1024;

pub(super) struct Listeners {
    control: Sockets,
    web: Option<TcpListener>,
    web_socket: Option<SocketListener>,
    proposals: Option<SocketListener>,
    public: Option<TcpListener>,
    public_socket: Option<SocketListener>,
    metrics: Option<(TcpListener, (Option<String>, Hosts))>,
}

impl Listeners {
    /// Binds the control sockets and every listener that the settings enable.
    pub(super) async fn bind(loaded: &LoadedConfig, home: &Home) -> Result<Self, Failure> {
        let web = &loaded.config.web;
        loaded.require_public_links()?;
        let has_public_port = !web.public.is_empty() && loaded.public_socket().is_none();

        Ok(Self {
            control: Sockets::open(loaded).await?,
            web: if web.enabled {
                Some(bind("web.listen", &web.listen).await?)
            } else {
                None
            },
            web_socket: open("web.socket", loaded.web_socket()).await?,
            proposals: open("web.proposals", loaded.proposals_socket()).await?,
            public: if has_public_port {
                Some(bind("web.public_listen", &web.public_listen).await?)
            } else {
                None
            },
            public_socket: open("web.public_listen", loaded.public_socket()).await?,
            metrics: bind_metrics(&loaded.config, home).await?,
        })
    }

    /// Returns the address of the staff pages, if they are served on a port.
    pub(super) fn web_address(&self) -> Option<SocketAddr> {
        self.web.as_ref()?.local_addr().ok()
    }

    pub(super) fn serve(self, node: &Node) {
        let tasks = &node.supervisor;
        let node = || node.clone();
        let stop = || tasks.stop_token();
        let fetches = Arc::new(portal::Fetches::default());
        let fetches = || Arc::clone(&fetches);

        tasks.spawn_critical("control", control::serve(self.control, node(), stop()));
        if let Some(port) = self.web {
            tasks.spawn_critical("web", portal::serve(port, node(), fetches(), stop()));
        }
        if let Some(socket) = self.web_socket {
            tasks.spawn_critical("web", portal::serve(socket, node(), fetches(), stop()));
        }
        if let Some(socket) = self.proposals {
            tasks.spawn_critical("proposals", login::serve(socket, node(), fetches(), stop()));
        }
        if let Some(port) = self.public {
            tasks.spawn_critical("public", public::serve(port, node(), stop()));
        }
        if let Some(socket) = self.public_socket {
            tasks.spawn_critical("public", public::serve(socket, node(), stop()));
        }
        if let Some((port, guards)) = self.metrics {
            tasks.spawn_critical("metrics", metrics::serve(port, node(), guards, stop()));
        }
    }
}

async fn open(key: &'static str, path: Option<PathBuf>) -> Result<Option<SocketListener>, Failure> {
    match path {
        Some(path) => socket::open(path, key, socket::GROUP_MODE).await.map(Some),
        None => Ok(None),
    }
}

/// Binds the metrics listener and reads its token, if enabled.
async fn bind_metrics(
    config: &Config,
    home: &Home,
) -> Result<Option<(TcpListener, (Option<String>, Hosts))>, Failure> {
    let metrics = &config.metrics;
    if !metrics.enabled {
        return Ok(None);
    }
    let token = metrics_token(config, home)?;
    let listener = bind("metrics.listen", &metrics.listen).await?;
    let hosts = Hosts::new(&config.web.allowed_hosts);
    Ok(Some((listener, (token, hosts))))
}

/// Reads the token that metrics clients must present, if one is configured.
///
/// # Errors
///
/// Returns `config_invalid` if the file is empty, or an I/O failure if it cannot be read.
pub fn metrics_token(config: &Config, home: &Home) -> Result<Option<String>, Failure> {
    let file = &config.metrics.token_file;
    if file.as_os_str().is_empty() {
        return Ok(None);
    }

    let path = home.resolve(file);
    let token = read_text(&path, TOKEN_BYTES_MAX)
        .map_err(|error| io_failure(&path, &error))?
        .trim()
        .to_owned();
    if token.is_empty() {
        return Err(failure!(
            "error-config_invalid-value",
            key = "metrics.token_file",
            value = path.display()
        ));
    }
    Ok(Some(token))
}

async fn bind(key: &str, address: &str) -> Result<TcpListener, Failure> {
    TcpListener::bind(address)
        .await
        .map_err(|error| match error.kind() {
            std::io::ErrorKind::AddrInUse => failure!("error-address_in_use-address", %address)
                .hint(msg!("hint-address_in_use-listener", key)),
            _ => failure!("error-config_invalid-value", key, value = %address),
        })
}
