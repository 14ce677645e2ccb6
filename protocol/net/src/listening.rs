//! Opens the listening sockets: either all of them or none.
//!
//! libp2p sets `SO_REUSEPORT`, which lets several processes share a TCP port. It also buries OS
//! errors in wrappers. To get a clear error, we therefore bind each address with a plain socket
//! first.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;

use kreisnetz_address::Destination;
use libp2p::multiaddr::Protocol;
use libp2p::{Multiaddr, Swarm};
use tokio::net::TcpSocket;

use super::behaviour::Behaviour;

/// Why listening on an address failed.
#[derive(Debug, thiserror::Error)]
pub enum ListenReason {
    /// The port is in use by another process.
    #[error("the port is in use")]
    Busy,
    /// Permission denied, e.g. for a port below 1024.
    #[error("the port requires privileges")]
    Forbidden,
    #[error("the machine has no such address")]
    NoSuchAddress,
    #[error("not of the form /ip4|ip6/…/tcp/…")]
    Unsupported,
    #[error("{0}")]
    Other(String),
}

/// Error opening a listener.
#[derive(Debug, thiserror::Error)]
#[error("cannot listen on {address}: {reason}")]
pub struct ListenError {
    pub address: Multiaddr,
    pub reason: ListenReason,
}

/// Listens on all addresses.
///
/// Unavailable IPv6 addresses are skipped if another address works.
///
/// # Errors
///
/// Reports the first address that fails. The caller should then drop the swarm.
pub fn listen(swarm: &mut Swarm<Behaviour>, addresses: &[Multiaddr]) -> Result<(), ListenError> {
    let mut usable = Vec::new();
    let mut skipped = None;
    for address in addresses {
        match probe(address) {
            Ok(()) => usable.push(address),
            Err(reason @ ListenReason::NoSuchAddress) if is_v6(address) => {
                tracing::warn!(%address, "this machine has no such IPv6 address, not listening there");
                skipped = Some(failure(address, reason));
            }
            Err(reason) => return Err(failure(address, reason)),
        }
    }
    if usable.is_empty()
        && let Some(error) = skipped
    {
        return Err(error);
    }

    for address in usable {
        swarm
            .listen_on(address.clone())
            .map_err(|error| failure(address, ListenReason::Other(error.to_string())))?;
    }
    Ok(())
}

fn failure(address: &Multiaddr, reason: ListenReason) -> ListenError {
    ListenError {
        address: address.clone(),
        reason,
    }
}

fn is_v6(address: &Multiaddr) -> bool {
    matches!(address.iter().next(), Some(Protocol::Ip6(_)))
}

/// Checks that `address` can be bound, by briefly binding a socket to it.
///
/// The socket never listens. It therefore blocks nobody if a program that another thread is
/// starting inherits it.
fn probe(address: &Multiaddr) -> Result<(), ListenReason> {
    let Ok(Destination::Socket(socket) | Destination::Http(socket)) = Destination::of(address)
    else {
        return Err(ListenReason::Unsupported);
    };
    let probe = match socket {
        SocketAddr::V4(_) => TcpSocket::new_v4(),
        SocketAddr::V6(_) => TcpSocket::new_v6(),
    };
    let bound = probe.and_then(|probe| {
        probe.set_reuseaddr(true)?;
        probe.bind(socket)
    });
    bound.map_err(|error| reason(&error, socket))
}

fn reason(error: &io::Error, socket: SocketAddr) -> ListenReason {
    match error.kind() {
        ErrorKind::AddrInUse => ListenReason::Busy,
        ErrorKind::PermissionDenied => ListenReason::Forbidden,
        ErrorKind::AddrNotAvailable => ListenReason::NoSuchAddress,
        // A kernel without IPv6 returns "address family not supported", which has no `ErrorKind`.
        _ if socket.is_ipv6() => ListenReason::NoSuchAddress,
        _ => ListenReason::Other(error.to_string()),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {

    use super::{ListenReason, probe};

    #[test]
    fn detects_busy_port() {
        let tcp = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let address = format!("/ip4/127.0.0.1/tcp/{}", tcp.local_addr().unwrap().port());
        assert!(matches!(
            probe(&address.parse().unwrap()),
            Err(ListenReason::Busy)
        ));
        drop(tcp);
        assert!(probe(&address.parse().unwrap()).is_ok());
    }

    #[test]
    fn rejects_non_local_and_unsupported_addresses() {
        assert!(matches!(
            probe(&"/ip4/203.0.113.7/tcp/4480".parse().unwrap()),
            Err(ListenReason::NoSuchAddress)
        ));
        for text in [
            "/dns4/uelzen.example/tcp/4480",
            "/ip4/127.0.0.1/udp/4480",
            "/memory/1",
        ] {
            assert!(matches!(
                probe(&text.parse().unwrap()),
                Err(ListenReason::Unsupported)
            ));
        }
    }
}
