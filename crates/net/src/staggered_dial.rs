//! A libp2p transport that staggers the dials to a peer, as in Happy Eyeballs. Costlier routes
//! start later, or not at all if an earlier one has succeeded.
//!
//! Without staggering, QUIC would always win because of its shorter handshake. We prefer TCP: it
//! uses a third less CPU (BENCHMARKS.md), passes more firewalls, and needs no keep-alives for 30 s
//! NAT mappings. The proxy is a shared resource and comes later, and HTTPS comes last. The carrier
//! that last worked goes first, unless it was QUIC.

use std::collections::BTreeMap;
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, UdpSocket};
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU8, Ordering};
use std::task::{Context, Poll};
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use libp2p::core::transport::{DialOpts, ListenerId, TransportError, TransportEvent};
use libp2p::multiaddr::Protocol;
use libp2p::{Multiaddr, PeerId, Transport};
use tokio::sync::{broadcast, watch};
use tokio::time::{Instant, timeout_at};

use super::dial_rules::socket_of;
use super::limits::HANDSHAKE_IN_MAX;
use super::translate::{Carrier, carrier};
use super::web_address::PORT_HTTPS;

/// Delay between attempts: the Connection Attempt Delay of RFC 8305 §5.
const ATTEMPT_DELAY: Duration = Duration::from_millis(250);

/// Extra delay for all other transports if the last successful dial used the proxy or HTTPS.
const BEHIND_PROXY: Duration = Duration::from_secs(1);

/// Capacity of the channel that reports inbound connections.
const ARRIVALS_MAX: usize = 64;

/// A transport that delays the dials to a peer's less preferred addresses.
#[derive(Debug)]
pub(super) struct StaggeredDial<T> {
    inner: T,
    /// The `Carrier` of the last successful dial, or `u8::MAX` if there is none.
    last: Arc<AtomicU8>,
    handshakes: Handshakes,
}

impl<T> StaggeredDial<T> {
    pub(super) fn new(inner: T, handshakes: Handshakes) -> Self {
        Self {
            inner,
            last: Arc::new(AtomicU8::new(u8::MAX)),
            handshakes,
        }
    }
}

/// The TCP handshakes in progress.
///
/// A QUIC dial waits until a pending handshake with the same peer has ended. This avoids a
/// duplicate connection, which could drop the peer's gossip subscriptions when it is closed.
#[derive(Clone, Debug)]
pub(super) struct Handshakes {
    begun: watch::Sender<BTreeMap<PeerId, Instant>>,
    /// Broadcasts the ID of each peer that connects to us over TCP.
    arrivals: broadcast::Sender<PeerId>,
}

impl Default for Handshakes {
    fn default() -> Self {
        Self {
            begun: watch::Sender::default(),
            arrivals: broadcast::Sender::new(ARRIVALS_MAX),
        }
    }
}

impl Handshakes {
    /// Records that the peer accepted our TCP connection and the handshake has started.
    pub(super) fn begin(&self, address: &Multiaddr) {
        self.begun.send_modify(|begun| {
            begun.retain(|_, at| at.elapsed() < HANDSHAKE_IN_MAX);
            begun.extend(peer_of(address).map(|peer| (peer, Instant::now())));
        });
    }

    /// Records that a TCP dial to `peer` has failed, so that a waiting QUIC dial can proceed.
    fn failed(&self, peer: &PeerId) {
        self.begun
            .send_if_modified(|begun| begun.remove(peer).is_some());
    }

    /// Records an inbound TCP connection.
    pub(super) fn arrived(&self, peer: PeerId) {
        let _ = self.arrivals.send(peer);
    }

    /// Returns a future that completes when the peer next connects to us.
    fn arrival(&self, peer: PeerId) -> impl Future<Output = ()> + use<> {
        let mut arrivals = self.arrivals.subscribe();
        async move {
            while let Ok(arrived) = arrivals.recv().await {
                if arrived == peer {
                    return;
                }
            }
            std::future::pending().await
        }
    }

    /// Waits for a pending TCP handshake with `peer` to fail or time out. Returns immediately if
    /// there is none.
    async fn wait_for(&self, peer: &PeerId) {
        let mut begun = self.begun.subscribe();
        let since = begun.borrow().get(peer).copied();
        if let Some(since) = since {
            let failure = begun.wait_for(|begun| !begun.contains_key(peer));
            let _ = timeout_at(since + HANDSHAKE_IN_MAX, failure).await;
        }
    }
}

fn peer_of(address: &Multiaddr) -> Option<PeerId> {
    match address.iter().last()? {
        Protocol::P2p(peer) => Some(peer),
        _ => None,
    }
}

/// Checks that the kernel has a route to the address, without sending any packets.
///
/// QUIC ignores send errors, so without this check it would wait for the handshake to time out.
fn require_route(to: SocketAddr) -> io::Result<()> {
    let any = match to {
        SocketAddr::V4(_) => IpAddr::V4(Ipv4Addr::UNSPECIFIED),
        SocketAddr::V6(_) => IpAddr::V6(Ipv6Addr::UNSPECIFIED),
    };
    match UdpSocket::bind((any, 0)).and_then(|socket| socket.connect(to)) {
        Err(error) if error.kind() == io::ErrorKind::NetworkUnreachable => Err(error),
        _ => Ok(()),
    }
}

/// Returns the delay before dialling `address`.
fn dial_delay(address: &Multiaddr, last: u8) -> Duration {
    let route = carrier(address);
    // Never promote QUIC: it would start together with TCP and keep winning.
    if route as u8 == last && route != Carrier::Quic {
        return Duration::ZERO;
    }
    let steps = match route {
        Carrier::Tcp if address.iter().nth(1) == Some(Protocol::Tcp(PORT_HTTPS)) => 1,
        Carrier::Tcp => 0,
        Carrier::Quic => 1,
        Carrier::Tunnel => 3,
        Carrier::Https => 5,
    };
    let is_behind_proxy = [Carrier::Tunnel, Carrier::Https]
        .iter()
        .any(|route| *route as u8 == last);
    steps * ATTEMPT_DELAY
        + if is_behind_proxy {
            BEHIND_PROXY
        } else {
            Duration::ZERO
        }
}

impl<T: Transport<Error = io::Error> + Unpin> Transport for StaggeredDial<T>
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
        let over_quic = peer_of(&address).filter(|_| route == Carrier::Quic as u8);
        let over_tcp = peer_of(&address).filter(|_| route == Carrier::Tcp as u8);
        let handshakes = self.handshakes.clone();
        let quic_socket = socket_of(&address)
            .ok()
            .filter(|_| route == Carrier::Quic as u8);
        let dial = self.inner.dial(address, options)?;
        let last = Arc::clone(&self.last);
        let delayed = async move {
            if !delay.is_zero() {
                tokio::time::sleep(delay).await;
            }
            quic_socket.map_or(Ok(()), require_route)?;
            if let Some(peer) = over_quic {
                handshakes.wait_for(&peer).await;
            }
            let connection = dial.await.inspect_err(|_| {
                if let Some(peer) = over_tcp {
                    handshakes.failed(&peer);
                }
            })?;
            last.store(route, Ordering::Relaxed);
            Ok(connection)
        };
        let Some(peer) = over_quic else {
            return Ok(delayed.boxed());
        };
        // Cancel the QUIC dial if the peer connects to us. QUIC retransmits its handshake, so the
        // dial could still succeed after the peer has started up and dialled us. Streams use the
        // newest connection, so they would be stuck on the slower QUIC connection.
        let arrival = self.handshakes.arrival(peer);
        Ok(async move {
            tokio::select! {
                biased;
                connection = delayed => connection,
                () = arrival => Err(io::Error::other("cancelled by an inbound connection from the peer")),
            }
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
    use libp2p::identity::Keypair;
    use libp2p::{quic, tcp};

    use super::*;

    const OPTIONS: DialOpts = DialOpts {
        role: Endpoint::Dialer,
        port_use: PortUse::New,
    };
    const ROUTES: [&str; 5] = [
        "/ip4/84.10.0.1/tcp/4480",
        "/ip4/84.10.0.1/udp/4480/quic-v1",
        "/ip4/84.10.0.1/tcp/443",
        "/ip4/84.10.0.1/tcp/443/http",
        "/dns/kreisnetz.landkreis-uelzen.de/tcp/443/https",
    ];

    fn order(last: u8) -> Vec<&'static str> {
        let mut routes = ROUTES.to_vec();
        routes.sort_by_key(|route| dial_delay(&route.parse().unwrap(), last));
        routes
    }

    #[tokio::test]
    async fn inbound_tcp_connection_aborts_the_pending_quic_dial() {
        let silent = std::net::UdpSocket::bind("127.0.0.1:0").unwrap();
        let (port, coesfeld) = (silent.local_addr().unwrap().port(), PeerId::random());
        let config = quic::Config::new(&Keypair::generate_ed25519());
        let quic = quic::tokio::Transport::new(config).map_err(std::io::Error::other);
        let mut transport = StaggeredDial::new(quic, Handshakes::default());
        let address = format!("/ip4/127.0.0.1/udp/{port}/quic-v1/p2p/{coesfeld}");
        let mut dial = transport.dial(address.parse().unwrap(), OPTIONS).unwrap();
        transport.handshakes.arrived(PeerId::random());
        assert!((&mut dial).now_or_never().is_none());
        transport.handshakes.arrived(coesfeld);
        assert!(matches!(dial.now_or_never(), Some(Err(_))));
    }

    #[tokio::test]
    async fn quic_dial_proceeds_after_tcp_handshake_fails() {
        let firewall = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let (port, coesfeld) = (firewall.local_addr().unwrap().port(), PeerId::random());
        let address: Multiaddr = format!("/ip4/127.0.0.1/tcp/{port}/p2p/{coesfeld}")
            .parse()
            .unwrap();
        let cut = tcp::tokio::Transport::new(tcp::Config::new())
            .and_then(|_, _| async { Err::<(), _>(io::Error::other("reset")) })
            .map_err(io::Error::other);
        let handshakes = Handshakes::default();
        handshakes.begin(&address);
        let mut waiting = handshakes.wait_for(&coesfeld).boxed();
        assert!((&mut waiting).now_or_never().is_none());
        let dial = StaggeredDial::new(cut, handshakes.clone()).dial(address, OPTIONS);
        assert!(dial.unwrap().await.is_err());
        assert!(waiting.now_or_never().is_some());
    }

    #[test]
    fn most_recently_successful_transport_is_tried_first() {
        assert_eq!(order(u8::MAX), ROUTES);
        let after_https = order(Carrier::Https as u8);
        assert_eq!(after_https[0], ROUTES[4]);
        assert_eq!(after_https[1..], ROUTES[..4]);
        assert_eq!(order(Carrier::Tunnel as u8)[0], ROUTES[3]);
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
                let mut transport = StaggeredDial::new(
                    tcp::tokio::Transport::new(tcp::Config::new()),
                    Handshakes::default(),
                );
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
        let refused = StaggeredDial::new(DummyTransport::<()>::new(), Handshakes::default())
            .dial("/ip4/127.0.0.1/tcp/1".parse().unwrap(), OPTIONS);
        assert!(matches!(
            refused,
            Err(TransportError::MultiaddrNotSupported(_))
        ));
    }
}
