//! A libp2p transport that lets the ways to a peer take turns: the dials of those that cost more
//! begin a moment later, and not at all where an earlier one is through by then.
//!
//! All addresses of a peer are dialled at once and the first connection is kept. Without turns QUIC
//! would always win, by its shorter handshake. Over TCP the same bytes cost a third less processor
//! time (BENCHMARKS.md), a firewall lets it pass more often, and it needs no keep-alive for mappings
//! of 30 seconds. A proxy comes later, for others need it too, and requests come last. But what led
//! out of this network the last time comes first the next time.

use std::collections::BTreeMap;
use std::io;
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

use super::limits::HANDSHAKE_IN_MAX;
use super::translate::{Carrier, carrier};
use super::web_address::PORT_HTTPS;

/// How much later the next way is tried: the Connection Attempt Delay of RFC 8305 §5.
const TURN: Duration = Duration::from_millis(250);

/// How much later the others are tried than a way through the proxy that worked.
const BEHIND_PROXY: Duration = Duration::from_secs(1);

/// Arrivals that a dial may fall behind by; after that it runs to its end.
const ARRIVALS_MAX: usize = 64;

/// A transport whose dials take turns; it listens as ever.
#[derive(Debug)]
pub(super) struct Turns<T> {
    inner: T,
    /// The way that worked last, as a number; all ones where none did.
    last: Arc<AtomicU8>,
    handshakes: Handshakes,
}

impl<T> Turns<T> {
    /// Wraps a transport.
    pub(super) fn new(inner: T, handshakes: Handshakes) -> Self {
        Self {
            inner,
            last: Arc::new(AtomicU8::new(u8::MAX)),
            handshakes,
        }
    }
}

/// The peers with which a TCP handshake was lately made. Clones share the record.
///
/// Such a peer is reachable, and at worst busy. A second handshake over QUIC would make it busier,
/// and it might send its subscriptions over the connection that we then drop.
#[derive(Clone, Debug)]
pub(super) struct Handshakes {
    begun: watch::Sender<BTreeMap<PeerId, Instant>>,
    /// Peers that have connected to us over TCP.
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
    /// Notes that the peer at the end of an address has accepted.
    pub(super) fn begin(&self, address: &Multiaddr) {
        self.begun.send_modify(|begun| {
            begun.retain(|_, at| at.elapsed() < HANDSHAKE_IN_MAX);
            begun.extend(peer_of(address).map(|peer| (peer, Instant::now())));
        });
    }

    /// Notes that a dial over TCP has failed: a firewall may accept and then cut the handshake.
    fn failed(&self, peer: &PeerId) {
        self.begun
            .send_if_modified(|begun| begun.remove(peer).is_some());
    }

    /// Notes that a peer has connected to us.
    pub(super) fn arrived(&self, peer: PeerId) {
        let _ = self.arrivals.send(peer);
    }

    /// Returns a future that ends when the peer connects to us from now on.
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

    /// Waits until a handshake that is under way has failed, or the peer has given it up.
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

/// Returns how much later an address is dialled than the first one.
fn turn(address: &Multiaddr, last: u8) -> Duration {
    let way = carrier(address);
    // QUIC would begin together with TCP, and win again for ever.
    if way as u8 == last && way != Carrier::Quic {
        return Duration::ZERO;
    }
    let turns = match way {
        Carrier::Tcp if address.iter().nth(1) == Some(Protocol::Tcp(PORT_HTTPS)) => 1,
        Carrier::Tcp => 0,
        Carrier::Quic => 1,
        Carrier::Tunnel => 3,
        Carrier::Https => 5,
    };
    let is_behind_proxy = [Carrier::Tunnel, Carrier::Https]
        .iter()
        .any(|way| *way as u8 == last);
    turns * TURN
        + if is_behind_proxy {
            BEHIND_PROXY
        } else {
            Duration::ZERO
        }
}

impl<T: Transport<Error = io::Error> + Unpin> Transport for Turns<T>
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
        let way = carrier(&address) as u8;
        let later = turn(&address, self.last.load(Ordering::Relaxed));
        let over_quic = peer_of(&address).filter(|_| way == Carrier::Quic as u8);
        let over_tcp = peer_of(&address).filter(|_| way == Carrier::Tcp as u8);
        let handshakes = self.handshakes.clone();
        let dial = self.inner.dial(address, options)?;
        let last = Arc::clone(&self.last);
        let in_turn = async move {
            if !later.is_zero() {
                tokio::time::sleep(later).await;
            }
            if let Some(peer) = over_quic {
                handshakes.wait_for(&peer).await;
            }
            let connection = dial.await.inspect_err(|_| {
                if let Some(peer) = over_tcp {
                    handshakes.failed(&peer);
                }
            })?;
            last.store(way, Ordering::Relaxed);
            Ok(connection)
        };
        let Some(peer) = over_quic else {
            return Ok(in_turn.boxed());
        };
        // QUIC keeps trying, so it would reach a peer that starts meanwhile just after that one has
        // dialled us. Streams take the newest connection, and would take the slower one for good.
        let arrival = self.handshakes.arrival(peer);
        Ok(async move {
            tokio::select! {
                biased;
                connection = in_turn => connection,
                () = arrival => Err(io::Error::other("the peer has connected to us meanwhile")),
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
    const WAYS: [&str; 5] = [
        "/ip4/84.10.0.1/tcp/4480",
        "/ip4/84.10.0.1/udp/4480/quic-v1",
        "/ip4/84.10.0.1/tcp/443",
        "/ip4/84.10.0.1/tcp/443/http",
        "/dns/kreisnetz.landkreis-uelzen.de/tcp/443/https",
    ];

    fn order(last: u8) -> Vec<&'static str> {
        let mut ways = WAYS.to_vec();
        ways.sort_by_key(|way| turn(&way.parse().unwrap(), last));
        ways
    }

    #[tokio::test]
    async fn a_dial_over_quic_ends_when_its_peer_connects_over_tcp() {
        let silent = std::net::UdpSocket::bind("127.0.0.1:0").unwrap();
        let (port, coesfeld) = (silent.local_addr().unwrap().port(), PeerId::random());
        let config = quic::Config::new(&Keypair::generate_ed25519());
        let quic = quic::tokio::Transport::new(config).map_err(std::io::Error::other);
        let mut turns = Turns::new(quic, Handshakes::default());
        let address = format!("/ip4/127.0.0.1/udp/{port}/quic-v1/p2p/{coesfeld}");
        let mut dial = turns.dial(address.parse().unwrap(), OPTIONS).unwrap();
        turns.handshakes.arrived(PeerId::random());
        assert!((&mut dial).now_or_never().is_none());
        turns.handshakes.arrived(coesfeld);
        assert!(matches!(dial.now_or_never(), Some(Err(_))));
    }

    #[tokio::test]
    async fn quic_waits_for_a_handshake_over_tcp_only_until_that_fails() {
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
        let dial = Turns::new(cut, handshakes.clone()).dial(address, OPTIONS);
        assert!(dial.unwrap().await.is_err());
        assert!(waiting.now_or_never().is_some());
    }

    #[test]
    fn the_way_that_worked_last_comes_first() {
        assert_eq!(order(u8::MAX), WAYS);
        let after_https = order(Carrier::Https as u8);
        assert_eq!(after_https[0], WAYS[4]);
        assert_eq!(after_https[1..], WAYS[..4]);
        assert_eq!(order(Carrier::Tunnel as u8)[0], WAYS[3]);
    }

    #[test]
    fn a_dial_opens_no_socket_before_its_turn() {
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
                let mut turns = Turns::new(
                    tcp::tokio::Transport::new(tcp::Config::new()),
                    Handshakes::default(),
                );
                turns.last.store(Carrier::Https as u8, Ordering::Relaxed);
                let mut dial = turns.dial(address.clone(), OPTIONS).unwrap();
                assert!((&mut dial).now_or_never().is_none());
                assert!(listener.accept().is_err(), "the other one goes first");
                assert!(dial.await.is_ok());
                assert!(listener.accept().is_ok());
                assert_eq!(turns.last.load(Ordering::Relaxed), Carrier::Tcp as u8);
                drop(turns.dial(address, OPTIONS).unwrap().now_or_never());
                assert!(listener.accept().is_ok(), "this one has its socket at once");
            });
    }

    #[test]
    fn an_address_that_is_refused_is_refused_at_once() {
        let refused = Turns::new(DummyTransport::<()>::new(), Handshakes::default())
            .dial("/ip4/127.0.0.1/tcp/1".parse().unwrap(), OPTIONS);
        assert!(matches!(
            refused,
            Err(TransportError::MultiaddrNotSupported(_))
        ));
    }
}
