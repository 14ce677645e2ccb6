//! Client side of the HTTPS transport.

use std::error::Error;
use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use data_encoding::BASE64;
use futures_rustls::TlsConnector;
use futures_rustls::rustls::pki_types::ServerName;
use futures_rustls::rustls::{self, ClientConfig};
use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use hyper::body::{Bytes, Incoming};
use hyper::client::conn::http1::{self, SendRequest};
use hyper::header::{ACCEPT, CACHE_CONTROL, CONTENT_LENGTH, CONTENT_TYPE, HOST, USER_AGENT};
use hyper::{Method, Request, Response, StatusCode};
use hyper_util::rt::TokioIo;
use kreisnetz_address::{PORT_HTTPS, WebAddress};
use libp2p::PeerId;
use serde::{Deserialize, Serialize};
use tokio::io::{
    AsyncRead, AsyncWrite, AsyncWriteExt, DuplexStream, ReadHalf, WriteHalf, duplex, split,
};
use tokio::net::TcpStream;
use tokio::time::{Instant, sleep, sleep_until, timeout};
use tokio_util::compat::{FuturesAsyncReadCompatExt, TokioAsyncReadCompatExt};
use tokio_util::task::AbortOnDropHandle;

use super::certificate::{Untrusted, issuer_of, tls_config};
use super::{HELD, HTTP_BUFFER_BYTES, PATH, PIPE_BYTES, gather, slowest};
use crate::dial_rules::DialRules;
use crate::happy_eyeballs::race;
use crate::limits::TCP_SILENCE_MAX;
use crate::proxy::AGENT;

/// Maximum size of a response body that is buffered in memory. The limit does not apply to
/// tunnelled data, which is streamed.
const SMALL_BODY_MAX: usize = 1024;

/// The boundary of every multipart form. Base64 has no hyphen, so the data cannot contain it.
const BOUNDARY: &str = "kreisnetz-upload";

/// Minimum interval between long polls that return no data.
const EMPTY_POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Timeout for the local DNS lookup that checks a host name.
const PRECHECK_WITHIN: Duration = Duration::from_secs(1);

/// Request timeout, allowing for a long poll.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(HELD.as_secs() + 10);

/// Initial retry delay. Doubles with each failure.
const PAUSE_MIN: Duration = Duration::from_millis(100);

/// Maximum retry delay.
const PAUSE_MAX: Duration = Duration::from_secs(2);

/// The response with which a node identifies itself at its web address.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Hello {
    /// The node's libp2p peer ID.
    pub peer: String,
    /// The protocol name, which is always `kreisnetz/1`.
    pub protocol: String,
}

impl Hello {
    pub(super) fn of(peer: String) -> Self {
        Self {
            peer,
            protocol: PATH.trim_start_matches('/').to_owned(),
        }
    }

    pub(super) fn to_json(&self) -> String {
        // Serialising two strings cannot fail.
        serde_json::to_string(self).unwrap_or_default()
    }
}

/// Error connecting to a node over HTTPS. A failed dial returns it wrapped in an [`io::Error`].
#[derive(Debug, thiserror::Error)]
pub enum HttpsError {
    /// The host name could not be resolved.
    #[error("cannot resolve {0}")]
    Name(String),
    #[error("the certificate of {name} is not trusted: {untrusted}")]
    Certificate {
        /// The expected host name.
        name: String,
        untrusted: Untrusted,
    },
    #[error("the server responded with status {0}")]
    Status(StatusCode),
    /// The server responded, but is not a node.
    #[error("{name} responded, but is not a node (status {status})")]
    NoNode {
        /// The server's host name.
        name: String,
        status: StatusCode,
    },
}

/// Connects to web servers, through the proxy if one is configured.
#[derive(Clone, Debug)]
pub(crate) struct Web {
    rules: DialRules,
    /// The TLS configuration. It is created on first use, since most nodes never need it.
    tls: Arc<OnceLock<Result<Arc<ClientConfig>, rustls::Error>>>,
}

/// An HTTP connection. Dropping it closes the socket, so it must outlive any response body.
pub(super) struct Requests {
    sender: SendRequest<Full<Bytes>>,
    /// The connection task. A graceful shutdown would never end if the server stops reading.
    _task: AbortOnDropHandle<hyper::Result<()>>,
}

impl Requests {
    pub(super) async fn handshake(
        stream: impl AsyncRead + AsyncWrite + Send + Unpin + 'static,
    ) -> io::Result<Self> {
        let (sender, connection) = http1::Builder::new()
            .max_buf_size(HTTP_BUFFER_BYTES)
            .handshake(TokioIo::new(stream))
            .await
            .map_err(io::Error::other)?;
        Ok(Self {
            sender,
            _task: AbortOnDropHandle::new(tokio::spawn(connection)),
        })
    }

    pub(super) async fn send_request(
        &mut self,
        request: Request<Full<Bytes>>,
    ) -> hyper::Result<Response<Incoming>> {
        self.sender.send_request(request).await
    }
}

impl Web {
    pub(crate) fn new(rules: DialRules) -> Self {
        Self {
            rules,
            tls: Arc::default(),
        }
    }

    /// Checks that a node is listening at `address`, and returns a byte stream to it.
    pub(super) async fn dial(self, address: WebAddress) -> io::Result<DuplexStream> {
        if self.rules.proxy().is_for(&address.name, address.port) {
            self.resolve_checked(&address).await?;
        }
        let (_, requests) = greet(&self, &address).await?;

        let (stream, carried) = duplex(PIPE_BYTES);
        let high = getrandom::u64().map_err(io::Error::other)?;
        let low = getrandom::u64().map_err(io::Error::other)?;
        let session = hex::encode(high.to_be_bytes()) + &hex::encode(low.to_be_bytes());
        let link = |requests| Link {
            web: self.clone(),
            address: address.clone(),
            session: session.clone(),
            requests,
        };
        let (from_connection, to_connection) = split(carried);
        let up = link(Some(requests));
        let down = link(None);

        tokio::spawn(async move {
            // If either direction ends, drop both. The connection then sees its stream close.
            let ended = tokio::select! {
                ended = up.upload(from_connection) => ended,
                ended = down.download(to_connection) => ended,
            };
            tracing::debug!(%address, ?ended, "HTTPS connection closed");
        });
        Ok(stream)
    }

    /// Resolves a name for a connection through the proxy, and fails if it has a forbidden address.
    ///
    /// An unresolvable name yields no address, because often only the proxy can resolve public names.
    async fn resolve_checked(&self, address: &WebAddress) -> io::Result<Vec<SocketAddr>> {
        let lookup = tokio::net::lookup_host((address.host(), address.port));
        let Ok(Ok(sockets)) = timeout(PRECHECK_WITHIN, lookup).await else {
            return Ok(Vec::new());
        };
        sockets
            .map(|socket| self.rules.check_socket(socket).map(|()| socket))
            .collect::<Result<_, _>>()
            .map_err(|refusal| io::Error::new(io::ErrorKind::AddrNotAvailable, refusal))
    }

    /// Fails if `address` is reached through the proxy and may lead into the intranet.
    pub(super) async fn require_public_behind_proxy(&self, address: &WebAddress) -> io::Result<()> {
        if self.rules.proxy().is_for(&address.name, address.port)
            && self.resolve_checked(address).await?.is_empty()
            && !address.has_public_name()
        {
            return Err(io::Error::other(HttpsError::Name(address.name.clone())));
        }
        Ok(())
    }

    /// Connects to a named node through the proxy. The proxy is given a checked IP, and may resolve
    /// the name itself only if that is safe for a web address too.
    pub(super) async fn tunnel_to_host(&self, address: &WebAddress) -> io::Result<TcpStream> {
        let proxy = self.rules.proxy();
        let mut sockets = self.resolve_checked(address).await?;
        if sockets.is_empty() {
            if !address.is_public() {
                return Err(io::Error::other(HttpsError::Name(address.name.clone())));
            }
            return proxy.tunnel(&address.name, address.port).await;
        }

        // The resolver's order suits this machine, but many proxies have no IPv6.
        sockets.sort_by_key(SocketAddr::is_ipv6);
        let tunnel = move |socket: SocketAddr| async move {
            let host = socket.ip().to_string();
            proxy.tunnel(&host, socket.port()).await
        };
        race(sockets, tunnel).await
    }

    /// Opens an HTTPS connection.
    pub(super) async fn connect(&self, address: &WebAddress) -> io::Result<Requests> {
        let (requests, _) = self.connect_with_issuer(address).await?;
        Ok(requests)
    }

    /// Opens an HTTPS connection and also returns the issuer of the server's certificate.
    pub(super) async fn connect_with_issuer(
        &self,
        address: &WebAddress,
    ) -> io::Result<(Requests, String)> {
        let name = &address.name;
        let stream = self.open_socket(address).await?;
        let server = ServerName::try_from(address.host().to_owned()).map_err(io::Error::other)?;
        let config = self.tls.get_or_init(tls_config).clone();
        let tls = TlsConnector::from(config.map_err(io::Error::other)?)
            .connect(server, stream.compat())
            .await
            .map_err(|error| named(error, name))?;

        let certificates = tls.get_ref().1.peer_certificates();
        let issuer = certificates.and_then(<[_]>::first).map(issuer_of);
        let requests = Requests::handshake(Box::new(tls.compat())).await?;
        Ok((requests, issuer.unwrap_or_default()))
    }

    pub(super) async fn open_socket(&self, address: &WebAddress) -> io::Result<TcpStream> {
        let WebAddress { name, port } = address;
        let proxy = self.rules.proxy();
        if !proxy.is_for(name, *port) {
            return self.connect_directly(address).await;
        }
        let stream = proxy.tunnel(name, *port).await?;
        stream.set_nodelay(true).map(|()| stream)
    }

    /// Connects to `address` without a proxy, dialling only checked IP addresses. The name is
    /// resolved only once, so the address cannot change after the check.
    pub(super) async fn connect_directly(&self, address: &WebAddress) -> io::Result<TcpStream> {
        let unknown = || io::Error::other(HttpsError::Name(address.name.clone()));
        let found = tokio::net::lookup_host((address.host(), address.port)).await;
        let sockets: Vec<SocketAddr> = found.map_err(|_| unknown())?.collect();
        self.connect_to_any(sockets).await
    }

    /// Connects to whichever of `sockets` answers first, among those that the rules allow.
    async fn connect_to_any(&self, sockets: Vec<SocketAddr>) -> io::Result<TcpStream> {
        race(sockets, |socket| self.connect_checked(socket)).await
    }

    async fn connect_checked(&self, socket: SocketAddr) -> io::Result<TcpStream> {
        if let Err(refusal) = self.rules.check_socket(socket) {
            return Err(io::Error::new(io::ErrorKind::AddrNotAvailable, refusal));
        }
        let stream = TcpStream::connect(socket).await?;
        stream.set_nodelay(true)?;
        Ok(stream)
    }
}

/// Adds the host name to certificate errors. Other errors pass through.
fn named(error: io::Error, name: &str) -> io::Error {
    let inner = error.get_ref().map(|inner| inner as &(dyn Error + 'static));
    let untrusted = inner
        .and_then(|inner| inner.downcast_ref())
        .and_then(Untrusted::of);
    untrusted.map_or(error, |untrusted| {
        io::Error::other(HttpsError::Certificate {
            name: name.to_owned(),
            untrusted,
        })
    })
}

/// Fetches the node's `Hello`.
async fn greet(web: &Web, address: &WebAddress) -> io::Result<(Hello, Requests)> {
    let mut requests = web.connect(address).await?;
    let response = requests
        .send_request(request(Method::GET, address, PATH, None))
        .await
        .map_err(io::Error::other)?;
    Ok((hello(response, address).await?, requests))
}

/// Parses a `Hello` response. Errors never include the response body.
pub(super) async fn hello(response: Response<Incoming>, address: &WebAddress) -> io::Result<Hello> {
    let status = response.status();
    let no_node = || {
        io::Error::other(HttpsError::NoNode {
            name: address.name.clone(),
            status,
        })
    };
    let body = Limited::new(response.into_body(), SMALL_BODY_MAX)
        .collect()
        .await
        .map_err(|_| no_node())?;

    let hello: Hello = serde_json::from_slice(&body.to_bytes()).map_err(|_| no_node())?;
    let peer: PeerId = hello.peer.parse().map_err(|_| no_node())?;
    if status != StatusCode::OK || hello != Hello::of(peer.to_string()) {
        return Err(no_node());
    }
    Ok(hello)
}

pub(super) fn request(
    method: Method,
    address: &WebAddress,
    path: &str,
    upload: Option<&[u8]>,
) -> Request<Full<Bytes>> {
    let host = match address.port {
        PORT_HTTPS => address.name.clone(),
        _ => address.to_string(),
    };
    let mut request = Request::builder()
        .method(method.clone())
        .uri(path)
        .header(HOST, host)
        .header(USER_AGENT, AGENT)
        .header(ACCEPT, "*/*")
        .header(CACHE_CONTROL, "no-store");

    let mut body = Bytes::new();
    if let Some(bytes) = upload {
        request = request.header(
            CONTENT_TYPE,
            format!("multipart/form-data; boundary={BOUNDARY}"),
        );
        body = form(bytes);
    } else if method == Method::POST {
        // The header would otherwise be omitted, and firewalls reject such requests.
        request = request.header(CONTENT_LENGTH, 0);
    }
    // Cannot fail: host and path contain only safe ASCII characters.
    request.body(Full::new(body)).unwrap_or_default()
}

/// Encodes `bytes` as the only file of a multipart form (RFC 7578), in base64 (RFC 4648 §4).
///
/// Raw bytes may contain a line break followed by `--`, which ModSecurity takes for a false boundary.
fn form(bytes: &[u8]) -> Bytes {
    let mut form = format!(
        "--{BOUNDARY}\r\nContent-Disposition: form-data; name=\"file\"; filename=\"bytes\"\r\n\
         Content-Type: application/octet-stream\r\n\r\n"
    );
    BASE64.encode_append(bytes, &mut form);
    form += &format!("\r\n--{BOUNDARY}--\r\n");
    form.into()
}

/// One direction of a connection.
struct Link {
    web: Web,
    address: WebAddress,
    session: String,
    requests: Option<Requests>,
}

impl Link {
    async fn upload(mut self, mut pipe: ReadHalf<DuplexStream>) -> io::Result<()> {
        let mut at = 0_u64;
        let mut kept = bytes::BytesMut::new();
        loop {
            let is_open = gather(&mut pipe, &mut kept).await?;
            if !kept.is_empty() {
                let bytes = kept.split().freeze();
                let response = self.send("up", at, Some(&bytes)).await?;
                self.drain(response).await?;
                at += bytes.len() as u64;
            }
            if !is_open {
                return Ok(());
            }
        }
    }

    /// Drains the body of `response`, so that the connection can be reused.
    async fn drain(&mut self, response: Response<Incoming>) -> io::Result<()> {
        let body = Limited::new(response.into_body(), SMALL_BODY_MAX).collect();
        match timeout(REQUEST_TIMEOUT, body).await {
            Ok(Ok(_)) => {}
            Ok(Err(error)) if error.is::<LengthLimitError>() => {
                return Err(io::Error::other(error));
            }
            _ => self.requests = None,
        }
        Ok(())
    }

    async fn download(mut self, mut pipe: WriteHalf<DuplexStream>) -> io::Result<()> {
        let mut at = 0_u64;
        loop {
            let sent_offset = at;
            let sent = Instant::now();
            let mut response = self.send("down", at, None).await?.into_body();
            while let Some(frame) = timeout(REQUEST_TIMEOUT, response.frame()).await.transpose() {
                let Ok(Ok(frame)) = frame else {
                    // Interrupted. The next request resumes on a new connection.
                    self.requests = None;
                    break;
                };
                if let Ok(bytes) = frame.into_data() {
                    pipe.write_all(&bytes).await?;
                    at += bytes.len() as u64;
                }
            }

            if at == sent_offset {
                sleep_until(sent + EMPTY_POLL_INTERVAL).await;
            }
        }
    }

    /// Sends a request, retrying for up to `TCP_SILENCE_MAX`.
    async fn send(
        &mut self,
        direction: &str,
        at: u64,
        bytes: Option<&[u8]>,
    ) -> io::Result<Response<Incoming>> {
        let path = format!("{PATH}/{}/{direction}?at={at}", self.session);
        let limit = REQUEST_TIMEOUT + slowest(BASE64.encode_len(bytes.map_or(0, <[u8]>::len)));
        let begin = Instant::now();
        let mut pause = PAUSE_MIN;
        loop {
            let sent = timeout(limit, self.try_once(&path, bytes)).await;
            let error = match sent.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into())) {
                Ok(response) if response.status() == StatusCode::OK => return Ok(response),
                Ok(response) if response.status() == StatusCode::GONE => {
                    return Err(io::ErrorKind::ConnectionReset.into());
                }
                Ok(response) => io::Error::other(format!("status {}", response.status())),
                Err(error) => error,
            };

            self.requests = None;
            tracing::debug!(address = %self.address, %error, direction, at, "retrying request");
            if begin.elapsed() > TCP_SILENCE_MAX {
                return Err(error);
            }
            sleep(pause).await;
            pause = (2 * pause).min(PAUSE_MAX);
        }
    }

    async fn try_once(
        &mut self,
        path: &str,
        bytes: Option<&[u8]>,
    ) -> io::Result<Response<Incoming>> {
        let mut requests = match self.requests.take() {
            Some(requests) if !requests.sender.is_closed() => requests,
            _ => self.web.connect(&self.address).await?,
        };
        requests.sender.ready().await.map_err(io::Error::other)?;

        let response = requests
            .send_request(request(Method::POST, &self.address, path, bytes))
            .await
            .map_err(io::Error::other)?;
        self.requests = Some(requests);
        Ok(response)
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::AsyncReadExt;
    use tokio::net::{TcpListener, TcpSocket, TcpStream};

    use super::{Requests, Web, form};
    use crate::dial_rules::DialRules;
    use crate::limits::HANDSHAKE_OUT_MAX;
    use crate::proxy::Proxy;
    use kreisnetz_address::WebAddress;

    #[tokio::test]
    #[allow(clippy::unwrap_used)]
    async fn private_hostname_is_not_sent_to_the_proxy() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        let proxy = Proxy::new(
            Some(&listener.local_addr().unwrap().to_string().parse().unwrap()),
            None,
            "",
            None,
        );
        let address = WebAddress {
            name: "localhost".to_owned(),
            port: 443,
        };
        let dial = Web::new(DialRules::default().with_proxy(proxy)).dial(address);
        let error = tokio::time::timeout(super::REQUEST_TIMEOUT, dial).await;
        assert!(listener.accept().is_err(), "the proxy was asked");
        assert_eq!(
            error.unwrap().unwrap_err().kind(),
            std::io::ErrorKind::AddrNotAvailable
        );
    }

    #[tokio::test]
    async fn silent_address_does_not_hold_up_the_others() {
        // Linux queues one connection more than the backlog, and then drops every SYN.
        let socket = TcpSocket::new_v4().unwrap();
        socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
        let full = socket.listen(1).unwrap();
        let silent = full.local_addr().unwrap();
        let _first = TcpStream::connect(silent).await.unwrap();
        let _second = TcpStream::connect(silent).await.unwrap();
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let working = listener.local_addr().unwrap();

        let web = Web::new(DialRules::unrestricted());
        let dial = web.connect_to_any(vec![silent, working]);
        let dialled = tokio::time::timeout(HANDSHAKE_OUT_MAX, dial).await;
        assert_eq!(dialled.unwrap().unwrap().peer_addr().unwrap(), working);
    }

    #[tokio::test]
    async fn forbidden_address_of_a_name_is_skipped() {
        let first = TcpListener::bind("127.0.0.2:0").await.unwrap();
        let forbidden = first.local_addr().unwrap();
        let second = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let allowed = second.local_addr().unwrap();

        let web = Web::new(DialRules::new(&["127.0.0.1/32".parse().unwrap()], &[]));
        let stream = web.connect_to_any(vec![forbidden, allowed]).await.unwrap();
        assert_eq!(stream.peer_addr().unwrap(), allowed);
    }

    #[tokio::test]
    async fn drop_ends_connection_to_stalled_server() {
        let (near, mut far) = tokio::io::duplex(1);
        let mut requests = Requests::handshake(near).await.unwrap();
        tokio::select! {
            _ = requests.send_request(hyper::Request::default()) => panic!("the request ended"),
            byte = far.read_u8() => assert_eq!(byte.unwrap(), b'G'),
        }
        drop(requests);
        let metrics = tokio::runtime::Handle::current().metrics();
        let ended = tokio::time::timeout(super::REQUEST_TIMEOUT, async {
            while metrics.num_alive_tasks() > 0 {
                tokio::task::yield_now().await;
            }
        });
        ended.await.unwrap();
    }

    #[test]
    fn upload_is_plain_base64() {
        assert!(form(b"\n--Uelzen").ends_with(b"\r\n\r\nCi0tVWVsemVu\r\n--kreisnetz-upload--\r\n"));
    }
}
