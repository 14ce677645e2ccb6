//! The libp2p transport for host names, web addresses and proxied sockets.

use std::collections::HashMap;
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::pin::Pin;
use std::task::{Context, Poll, Waker};

use futures::FutureExt;
use futures::future::BoxFuture;
use kreisnetz_address::Destination;
use libp2p::core::transport::{DialOpts, ListenerId, TransportError, TransportEvent};
use libp2p::multiaddr::Protocol;
use libp2p::{Multiaddr, PeerId, Transport};
use tokio::io::DuplexStream;
use tokio::net::TcpSocket;
use tokio::sync::mpsc;
use tokio_util::compat::{Compat, TokioAsyncReadCompatExt};
use tokio_util::either::Either;

use super::client::{Hello, Web};
use super::forwarded::WebServers;
use super::listener::{self, Arrival};
use super::session::SessionStream;
use crate::dial_rules::DialRules;
use crate::limits::CONNECTIONS_IN_MAX;
use crate::socket::{Socket, buffered};

/// Length of the kernel's accept queue. The web server opens a connection for each request, and
/// news makes all members send two requests at the same moment.
const BACKLOG: u32 = 2 * CONNECTIONS_IN_MAX;

/// A socket, or a byte stream tunnelled through HTTPS requests.
pub(crate) type HttpStream = Compat<Either<Socket, Either<DuplexStream, SessionStream>>>;

/// A libp2p transport that connects through an HTTP proxy or through HTTPS requests.
#[derive(Debug)]
pub(crate) struct HttpTransport {
    own: PeerId,
    rules: DialRules,
    web: Web,
    servers: WebServers,
    listeners: HashMap<ListenerId, Listener>,
    waker: Option<Waker>,
}

#[derive(Debug)]
struct Listener {
    address: Multiaddr,
    is_reported: bool,
    arriving: mpsc::Receiver<Arrival>,
}

impl HttpTransport {
    pub(crate) fn new(own: PeerId, rules: DialRules, servers: WebServers) -> Self {
        Self {
            own,
            web: Web::new(rules.clone()),
            rules,
            servers,
            listeners: HashMap::new(),
            waker: None,
        }
    }

    fn open(&self, address: SocketAddr) -> io::Result<Listener> {
        let socket = match address {
            SocketAddr::V4(_) => TcpSocket::new_v4()?,
            SocketAddr::V6(_) => TcpSocket::new_v6()?,
        };
        socket.set_reuseaddr(true)?;
        socket.bind(address)?;
        let socket = socket.listen(BACKLOG)?;
        let address = socket.local_addr()?;

        let hello = Hello::of(self.own.to_string());
        Ok(Listener {
            address: with_ip(
                address.ip(),
                [Protocol::Tcp(address.port()), Protocol::Http],
            ),
            is_reported: false,
            arriving: listener::listen(socket, hello, self.servers.clone()),
        })
    }
}

fn with_ip<const N: usize>(ip: IpAddr, rest: [Protocol<'static>; N]) -> Multiaddr {
    Multiaddr::from(ip).into_iter().chain(rest).collect()
}

impl Transport for HttpTransport {
    type Output = HttpStream;
    type Error = io::Error;
    type ListenerUpgrade = BoxFuture<'static, io::Result<HttpStream>>;
    type Dial = BoxFuture<'static, io::Result<HttpStream>>;

    fn listen_on(
        &mut self,
        id: ListenerId,
        address: Multiaddr,
    ) -> Result<(), TransportError<io::Error>> {
        let Ok(Destination::Http(socket)) = Destination::of(&address) else {
            return Err(TransportError::MultiaddrNotSupported(address));
        };
        let listener = self.open(socket).map_err(TransportError::Other)?;
        self.listeners.insert(id, listener);
        if let Some(waker) = self.waker.take() {
            waker.wake();
        }
        Ok(())
    }

    fn remove_listener(&mut self, id: ListenerId) -> bool {
        self.listeners.remove(&id).is_some()
    }

    fn dial(
        &mut self,
        address: Multiaddr,
        _: DialOpts,
    ) -> Result<Self::Dial, TransportError<io::Error>> {
        if let Err(refusal) = self.rules.check(&address) {
            tracing::debug!(%refusal, "address not dialled");
            return Err(TransportError::MultiaddrNotSupported(address));
        }

        match Destination::of(&address) {
            Ok(Destination::Http(socket)) => {
                let proxy = self.rules.proxy().clone();
                Ok(Box::pin(async move {
                    let host = socket.ip().to_string();
                    let stream = proxy.tunnel(&host, socket.port()).await?;
                    Ok(Either::Left(buffered(stream)).compat())
                }))
            }
            Ok(Destination::Web(server)) => {
                let dial = self.web.clone().dial(server);
                Ok(Box::pin(async move {
                    let stream = dial.await?;
                    Ok(Either::Right(Either::Left(stream)).compat())
                }))
            }
            Ok(Destination::Host(host)) => {
                let web = self.web.clone();
                Ok(Box::pin(async move {
                    let stream = web.connect_directly(&host).await?;
                    Ok(Either::Left(buffered(stream)).compat())
                }))
            }
            Ok(Destination::ProxiedHost(host)) => {
                let web = self.web.clone();
                Ok(Box::pin(async move {
                    let stream = web.tunnel_to_host(&host).await?;
                    Ok(Either::Left(buffered(stream)).compat())
                }))
            }
            _ => Err(TransportError::MultiaddrNotSupported(address)),
        }
    }

    fn poll(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<TransportEvent<Self::ListenerUpgrade, io::Error>> {
        for (id, listener) in &mut self.listeners {
            if !listener.is_reported {
                listener.is_reported = true;
                return Poll::Ready(TransportEvent::NewAddress {
                    listener_id: *id,
                    listen_addr: listener.address.clone(),
                });
            }

            if let Poll::Ready(Some(arrival)) = listener.arriving.poll_recv(context) {
                let Arrival {
                    from,
                    stream,
                    guard,
                } = arrival;
                return Poll::Ready(TransportEvent::Incoming {
                    listener_id: *id,
                    upgrade: async move {
                        guard.disarm();
                        stream.accept();
                        Ok(Either::Right(Either::Right(stream)).compat())
                    }
                    .boxed(),
                    local_addr: listener.address.clone(),
                    // Omit the port, which belongs to the web server and changes with each request.
                    send_back_addr: with_ip(from, [Protocol::Https]),
                });
            }
        }

        self.waker = Some(context.waker().clone());
        Poll::Pending
    }
}
