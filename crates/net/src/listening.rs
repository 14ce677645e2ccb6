//! Opens the listening sockets, and reopens any socket that closes. Either all sockets are opened
//! or none.
//!
//! libp2p sets `SO_REUSEPORT`, which lets several processes share a TCP port. It also buries OS
//! errors in wrappers. To get a clear error, we therefore bind each address with a plain socket
//! first.

use std::io::{self, ErrorKind};
use std::net::{SocketAddr, TcpListener, UdpSocket};

use libp2p::core::transport::ListenerId;
use libp2p::multiaddr::Protocol;
use libp2p::{Multiaddr, Swarm};

use super::behaviour::Behaviour;
use super::dial_rules::Destination;
use super::translate::{self, Carrier};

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
    /// The address is neither `/ip…/tcp/…` nor `/ip…/udp/…/quic-v1`.
    #[error("neither /ip4|ip6/…/tcp/… nor /ip4|ip6/…/udp/…/quic-v1")]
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

/// A swarm's listeners, with their configured addresses.
#[derive(Debug, Default)]
pub struct Listeners {
    open: Vec<(ListenerId, Multiaddr)>,
    ended: Vec<Multiaddr>,
}

impl Listeners {
    /// Marks a listener as closed, so that it can be reopened. QUIC listeners close on their first
    /// socket error and do not recover on their own.
    pub fn ended(&mut self, listener: ListenerId) {
        self.ended.extend(
            self.open
                .extract_if(.., |(id, _)| *id == listener)
                .map(|(_, address)| address),
        );
    }

    /// Reopens closed listeners. Failures are retried on the next call.
    pub fn reopen(&mut self, swarm: &mut Swarm<Behaviour>) {
        for address in std::mem::take(&mut self.ended) {
            match swarm.listen_on(address.clone()) {
                Ok(id) => self.open.push((id, address)),
                Err(error) => {
                    tracing::debug!(%address, %error, "failed to reopen listener");
                    self.ended.push(address);
                }
            }
        }
    }
}

/// Listens on all addresses.
///
/// Unavailable IPv6 addresses are skipped if another address works.
///
/// # Errors
///
/// Reports the first address that fails. The caller should then drop the swarm.
pub fn listen(
    swarm: &mut Swarm<Behaviour>,
    addresses: &[Multiaddr],
) -> Result<Listeners, ListenError> {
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
    if let (true, Some(error)) = (usable.is_empty(), skipped) {
        return Err(error);
    }
    let mut listeners = Listeners::default();
    for address in usable {
        let listener = swarm
            .listen_on(address.clone())
            .map_err(|error| failure(address, ListenReason::Other(error.to_string())))?;
        listeners.open.push((listener, address.clone()));
    }
    Ok(listeners)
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
fn probe(address: &Multiaddr) -> Result<(), ListenReason> {
    let Ok(Destination::Socket(socket) | Destination::Http(socket)) = Destination::of(address)
    else {
        return Err(ListenReason::Unsupported);
    };
    let bound = match translate::carrier(address) {
        Carrier::Quic => UdpSocket::bind(socket).map(drop),
        _ => TcpListener::bind(socket).map(drop),
    };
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
    use std::net::{TcpListener, UdpSocket};

    use super::{ListenReason, probe};

    #[test]
    fn detects_busy_tcp_and_quic_ports() {
        let tcp = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = format!("/ip4/127.0.0.1/tcp/{}", tcp.local_addr().unwrap().port());
        assert!(matches!(
            probe(&address.parse().unwrap()),
            Err(ListenReason::Busy)
        ));
        drop(tcp);
        assert!(probe(&address.parse().unwrap()).is_ok());

        let udp = UdpSocket::bind("127.0.0.1:0").unwrap();
        let port = udp.local_addr().unwrap().port();
        let address = format!("/ip4/127.0.0.1/udp/{port}/quic-v1");
        assert!(matches!(
            probe(&address.parse().unwrap()),
            Err(ListenReason::Busy)
        ));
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
