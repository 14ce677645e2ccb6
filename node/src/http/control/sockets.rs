//! The sockets of the control API, and who may use them.

use kreisnetz_api::failure::Failure;

use crate::config::Loaded;
use crate::http::socket::{GROUP_MODE, KeptSocket, open};

/// Mode of the socket that changes things: the owner alone.
const CONTROL_MODE: u32 = 0o600;

/// The sockets of the control API, ready to accept connections.
#[derive(Debug)]
pub struct Sockets {
    pub(super) read: KeptSocket,
    pub(super) control: KeptSocket,
    pub(super) group: Option<KeptSocket>,
}

impl Sockets {
    /// Listens where the settings say. A file that lies there and that nobody listens on belongs to
    /// a process that is gone.
    ///
    /// # Errors
    ///
    /// `config_invalid` for a path that is too long, `address_in_use` where another program
    /// listens, `permission_denied` or `internal` where it cannot be made.
    pub async fn open(loaded: &Loaded) -> Result<Self, Failure> {
        let group = match loaded.group_socket() {
            Some(path) => KeptSocket::open(path, GROUP_MODE).await.map_err(|(path, error)| {
                tracing::info!(path = %path.display(), %error, "the node's group has no socket; systemd makes its folder");
            }),
            None => Err(()),
        };
        Ok(Self {
            read: open(loaded.read_socket(), "control.read_socket", GROUP_MODE).await?,
            control: open(loaded.control_socket(), "control.socket", CONTROL_MODE).await?,
            group: group.ok(),
        })
    }
}
