//! A libp2p transport that staggers the dials to a peer, as in Happy Eyeballs. Costlier routes
//! start later, or not at all if an earlier one has succeeded.
//!
//! The proxy is a shared resource and comes after TCP, and HTTPS comes last. The carrier that last
//! worked goes first.

use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU8, Ordering};
use std::task::{Context, Poll};
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use kreisnetz_address::PORT_HTTPS;
use libp2p::core::transport::{DialOpts, ListenerId, TransportError, TransportEvent};
use libp2p::multiaddr::Protocol;
use libp2p::{Multiaddr, Transport};

use super::happy_eyeballs::ATTEMPT_DELAY;
use super::translate::{Carrier, carrier};

/// Extra delay for all other carriers if the last successful dial used the proxy or HTTPS.
const BEHIND_PROXY: Duration = Duration::from_secs(1);

/// A transport that delays the dials to a peer's less preferred addresses.
#[derive(Debug)]
pub(super) struct StaggeredDial<T> {
    inner: T,
    /// The `Carrier` of the last successful dial, or `u8::MAX` if there is none.
    last: Arc<AtomicU8>,
}

impl<T> StaggeredDial<T> {
    pub(super) fn new(inner: T) -> Self {
        Self {
            inner,
            last: Arc::new(AtomicU8::new(u8::MAX)),
        }
    }
}

/// Returns the delay before dialling `address`.
fn dial_delay(address: &Multiaddr, last: u8) -> Duration {
    let route = carrier(address);
    if route as u8 == last {
        return Duration::ZERO;
    }

    let steps = match route {
        Carrier::Tcp if address.iter().nth(1) == Some(Protocol::Tcp(PORT_HTTPS)) => 1,
        Carrier::Tcp => 0,
        Carrier::Tunnel => 3,
        Carrier::Https => 5,
    };
    let mut delay: Duration = steps * ATTEMPT_DELAY;
    if last == Carrier::Tunnel as u8 || last == Carrier::Https as u8 {
        delay += BEHIND_PROXY;
    }
    delay
}

impl<T: Transport + Unpin> Transport for StaggeredDial<T>
where
    T::Dial: Send + 'static,
    T::Output: Send,
{
    type Output = T::Output;
    type Error = T::Error;
    type ListenerUpgrade = T::ListenerUpgrade;
    type Dial = BoxFuture<'static, Result<Self::Output, Self::Error>>;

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
        let route = carrier(&address) as u8;
        let delay = dial_delay(&address, self.last.load(Ordering::Relaxed));
        let dial = self.inner.dial(address, options)?;
        let last = Arc::clone(&self.last);
        Ok(async move {
            if !delay.is_zero() {
                tokio::time::sleep(delay).await;
            }
            let connection = dial.await?;
            last.store(route, Ordering::Relaxed);
            Ok(connection)
        }
        .boxed())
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
    use libp2p::core::Endpoint;
    use libp2p::core::transport::PortUse;
    use libp2p::core::transport::dummy::DummyTransport;
    use libp2p::tcp;

    use super::*;

    const OPTIONS: DialOpts = DialOpts {
        role: Endpoint::Dialer,
        port_use: PortUse::New,
    };
    const ROUTES: [&str; 4] = [
        "/ip4/84.10.0.1/tcp/4480",
        "/ip4/84.10.0.1/tcp/443",
        "/ip4/84.10.0.1/tcp/443/http",
        "/dns/kreisnetz.landkreis-uelzen.de/tcp/443/https",
    ];

    fn order(last: u8) -> Vec<&'static str> {
        let mut routes = ROUTES.to_vec();
        routes.sort_by_key(|route| dial_delay(&route.parse().unwrap(), last));
        routes
    }

    #[test]
    fn most_recently_successful_transport_is_tried_first() {
        assert_eq!(order(u8::MAX), ROUTES);
        let after_https = order(Carrier::Https as u8);
        assert_eq!(after_https[0], ROUTES[3]);
        assert_eq!(after_https[1..], ROUTES[..3]);
        assert_eq!(order(Carrier::Tunnel as u8)[0], ROUTES[2]);
    }

    #[test]
    fn socket_is_opened_only_after_the_delay() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        let address: Multiaddr = format!(
            "/ip4/127.0.0.1/tcp/{}",
            listener.local_addr().unwrap().port()
        )
        .parse()
        .unwrap();
        tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .unwrap()
            .block_on(async {
                let mut transport =
                    StaggeredDial::new(tcp::tokio::Transport::new(tcp::Config::new()));
                transport
                    .last
                    .store(Carrier::Https as u8, Ordering::Relaxed);
                let mut dial = transport.dial(address.clone(), OPTIONS).unwrap();
                assert!((&mut dial).now_or_never().is_none());
                assert!(listener.accept().is_err(), "the other one goes first");
                assert!(dial.await.is_ok());
                assert!(listener.accept().is_ok());
                assert_eq!(transport.last.load(Ordering::Relaxed), Carrier::Tcp as u8);
                drop(transport.dial(address, OPTIONS).unwrap().now_or_never());
                assert!(listener.accept().is_ok(), "this one has its socket at once");
            });
    }

    #[test]
    fn unsupported_address_fails_immediately() {
        let refused = StaggeredDial::new(DummyTransport::<()>::new())
            .dial("/ip4/127.0.0.1/tcp/1".parse().unwrap(), OPTIONS);
        assert!(matches!(
            refused,
            Err(TransportError::MultiaddrNotSupported(_))
        ));
    }
}
