//! The control API's sockets and their permissions.

use std::path::PathBuf;

use kreisnetz_api::failure::Failure;
use kreisnetz_home::config::LoadedConfig;

use crate::http::socket::{GROUP_MODE, SocketListener, open};

/// Mode of the full-access socket: owner only.
const CONTROL_MODE: u32 = 0o600;

/// The sockets of the control API, ready to accept connections.
#[derive(Debug)]
pub(crate) struct Sockets {
    pub(super) read: SocketListener,
    pub(super) control: SocketListener,
    pub(super) group: Option<SocketListener>,
}

impl Sockets {
    /// Binds the sockets, replacing stale socket files.
    ///
    /// # Errors
    ///
    /// `config_invalid` if a path is too long, `address_in_use` if another process is listening,
    /// `permission_denied` or `internal` if a socket cannot be created.
    pub(crate) async fn open(loaded: &LoadedConfig) -> Result<Self, Failure> {
        let group = match loaded.group_socket() {
            Some(path) => open_group_socket(path).await,
            None => None,
        };
        Ok(Self {
            read: open(loaded.read_socket(), "--home", GROUP_MODE).await?,
            control: open(loaded.control_socket(), "--home", CONTROL_MODE).await?,
            group,
        })
    }
}

async fn open_group_socket(path: PathBuf) -> Option<SocketListener> {
    match SocketListener::open(path, GROUP_MODE).await {
        Ok(listener) => Some(listener),
        Err((path, error)) => {
            tracing::info!(path = %path.display(), %error, "not opening the group socket; its directory is normally created by systemd");
            None
        }
    }
}
