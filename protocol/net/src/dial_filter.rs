//! A libp2p transport that only dials addresses allowed by [`DialRules`].
//!
//! It wraps TCP directly, so every address is checked just before the socket is opened,
//! regardless of its origin. Listen addresses are set by the operator and are not filtered.

use std::pin::Pin;
use std::task::{Context, Poll};

use libp2p::core::transport::{DialOpts, ListenerId, TransportError, TransportEvent};
use libp2p::{Multiaddr, Transport};

use super::dial_rules::DialRules;

#[derive(Debug)]
pub(super) struct DialFilter<T> {
    inner: T,
    rules: DialRules,
}

impl<T> DialFilter<T> {
    pub(super) fn new(inner: T, rules: DialRules) -> Self {
        Self { inner, rules }
    }
}

impl<T: Transport + Unpin> Transport for DialFilter<T> {
    type Output = T::Output;
    type Error = T::Error;
    type ListenerUpgrade = T::ListenerUpgrade;
    type Dial = T::Dial;

    fn listen_on(
        &mut self,
        id: ListenerId,
        address: Multiaddr,
    ) -> Result<(), TransportError<Self::Error>> {
        self.inner.listen_on(id, address)
    }

    fn remove_listener(&mut self, id: ListenerId) -> bool {
        self.inner.remove_listener(id)
    }

    fn dial(
        &mut self,
        address: Multiaddr,
        options: DialOpts,
    ) -> Result<Self::Dial, TransportError<Self::Error>> {
        if let Err(refusal) = self.rules.check(&address) {
            tracing::debug!(%refusal, "address not dialled");
            return Err(TransportError::MultiaddrNotSupported(address));
        }
        self.inner.dial(address, options)
    }

    fn poll(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<TransportEvent<Self::ListenerUpgrade, Self::Error>> {
        Pin::new(&mut self.inner).poll(context)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::net::{SocketAddr, TcpListener};
    use std::time::Duration;

    use libp2p::core::Endpoint;
    use libp2p::core::transport::{DialOpts, PortUse};
    use libp2p::{Multiaddr, Transport, tcp};

    use super::{DialFilter, DialRules};

    /// Dials `listener` through the filter and returns whether it received a connection.
    fn is_reached(listener: &TcpListener, private_ranges: &[&str]) -> bool {
        listener.set_nonblocking(true).unwrap();
        let ranges: Vec<_> = private_ranges
            .iter()
            .map(|range| range.parse().unwrap())
            .collect();
        let SocketAddr::V4(local) = listener.local_addr().unwrap() else {
            unreachable!("bound to IPv4");
        };
        let address: Multiaddr = format!("/ip4/{}/tcp/{}", local.ip(), local.port())
            .parse()
            .unwrap();
        let mut filter = DialFilter::new(
            tcp::tokio::Transport::new(tcp::Config::new()),
            DialRules::new(&ranges, &[]),
        );
        let options = DialOpts {
            role: Endpoint::Dialer,
            port_use: PortUse::New,
        };
        tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .unwrap()
            .block_on(async {
                if let Ok(dial) = filter.dial(address, options) {
                    let _ = tokio::time::timeout(Duration::from_secs(5), dial).await;
                }
            });
        listener.accept().is_ok()
    }

    #[test]
    fn dials_loopback_only_if_configured() {
        let listener = TcpListener::bind("127.0.0.9:0").unwrap();
        assert!(!is_reached(&listener, &[]));
        assert!(!is_reached(&listener, &["127.0.0.1/32"]));
        assert!(is_reached(&listener, &["127.0.0.9/32"]));
    }
}
