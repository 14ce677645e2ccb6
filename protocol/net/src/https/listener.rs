//! Server side of the HTTPS transport. Handles the requests forwarded by the county's web server.

use std::convert::Infallible;
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::time::{Duration, Instant};

use data_encoding::BASE64;
use futures::{Stream, StreamExt, TryFutureExt, TryStreamExt, stream};
use http_body_util::combinators::UnsyncBoxBody;
use http_body_util::{BodyExt, Full, Limited, StreamBody};
use hyper::body::{Bytes, Frame, Incoming};
use hyper::header::{CACHE_CONTROL, CONTENT_TYPE, HeaderValue};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Method, Request, Response, StatusCode};
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{Semaphore, mpsc};
use tokio::time::{MissedTickBehavior, interval, sleep, timeout};
use tokio_io_timeout::TimeoutStream;

use super::client::Hello;
use super::cutters::Cutters;
use super::forwarded::WebServers;
use super::session::{Refused, Session, SessionStream, Sessions};
use super::{BODY_MAX, FORM_MAX, HELD, HTTP_BUFFER_BYTES, PATH, paced, slowest};
use crate::ip_block::IpBlock;
use crate::limits::{CONNECTIONS_IN_MAX, PENDING_IN_MAX};
use crate::slots::Slots;

/// Maximum number of concurrent test requests from `doctor`.
const TESTS_MAX: usize = 64;

/// Maximum number of concurrent test requests from one IP block.
const TESTS_PER_BLOCK_MAX: usize = 48;

/// Maximum number of TCP connections from hosts other than trusted web servers.
const DIRECT_MAX: usize = 64;

/// Maximum number of TCP connections to the listener. Each session needs two.
const CONNECTIONS_MAX: usize =
    2 * (CONNECTIONS_IN_MAX as usize + PENDING_IN_MAX) + TESTS_MAX + DIRECT_MAX;

/// Timeout for reading request headers and for writing a response.
const HEAD_WITHIN: Duration = Duration::from_secs(10);

/// How long a request body may pause, or lag behind the minimum rate. Its duration says nothing: nginx
/// forwards a body once it is complete, but Apache as it arrives.
const BODY_SILENCE_MAX: Duration = Duration::from_secs(15);

/// Overall request timeout, for the slowest body and a long poll.
const REQUEST_MAX: Duration = BODY_SILENCE_MAX
    .saturating_add(slowest(FORM_MAX))
    .saturating_add(HELD);

/// Interval for removing expired sessions.
const SWEEP_EVERY: Duration = Duration::from_secs(1);

/// Capacity of the accept queue.
const ARRIVALS_MAX: usize = 16;

type Body = UnsyncBoxBody<Bytes, Infallible>;

/// A new inbound connection.
#[derive(Debug)]
pub(super) struct Arrival {
    /// The client's IP address, as forwarded by the county's web server.
    pub(super) from: IpAddr,
    pub(super) stream: SessionStream,
    /// Removes the session when dropped. It must be disarmed once the connection is accepted.
    pub(super) guard: SessionGuard,
}

/// Guard that removes a session on drop.
#[derive(Debug)]
pub(super) struct SessionGuard(Option<(Arc<Sessions>, u128)>);

impl SessionGuard {
    /// Disarms the guard. The session then lives for as long as it receives requests.
    pub(super) fn disarm(mut self) {
        self.0 = None;
    }
}

impl Drop for SessionGuard {
    fn drop(&mut self) {
        if let Some((sessions, number)) = self.0.take() {
            sessions.forget(number);
        }
    }
}

/// State shared by all requests.
struct Shared {
    hello: Hello,
    servers: WebServers,
    sessions: Arc<Sessions>,
    cutters: Cutters,
    arrivals: mpsc::Sender<Arrival>,
    tests: Arc<Slots>,
    direct: Arc<Slots>,
}

/// What a request asks for.
enum Route {
    Hello,
    Test,
    Transfer(Transfer),
    /// A transfer without a valid session ID or offset.
    Malformed,
    NotFound,
}

/// A request that carries a part of a session's stream.
#[derive(Clone, Copy)]
struct Transfer {
    /// The session ID.
    number: u128,
    /// The offset in the stream.
    at: u64,
    is_upload: bool,
}

impl Route {
    fn of(request: &Request<Incoming>) -> Self {
        let Some(rest) = request.uri().path().strip_prefix(PATH) else {
            return Self::NotFound;
        };
        let is_post = request.method() == Method::POST;

        let mut parts = rest.trim_start_matches('/').split('/');
        match (parts.next(), parts.next(), parts.next()) {
            (Some(""), None, None) if request.method() == Method::GET => Self::Hello,
            (Some(""), None, None) if is_post => Self::Test,
            (Some(session), Some(direction @ ("up" | "down")), None) if is_post => {
                Transfer::parse(request, session, direction).map_or(Self::Malformed, Self::Transfer)
            }
            _ => Self::NotFound,
        }
    }
}

impl Transfer {
    fn parse(request: &Request<Incoming>, session: &str, direction: &str) -> Option<Self> {
        Some(Self {
            number: number_of(session)?,
            at: query_number(request, "at=")?,
            is_upload: direction == "up",
        })
    }
}

/// Serves requests in the background until the returned receiver is dropped.
pub(super) fn listen(
    listener: TcpListener,
    hello: Hello,
    servers: WebServers,
) -> mpsc::Receiver<Arrival> {
    let (arrivals, arriving) = mpsc::channel(ARRIVALS_MAX);
    let shared = Arc::new(Shared {
        hello,
        servers,
        sessions: Arc::default(),
        cutters: Cutters::default(),
        arrivals,
        tests: Slots::new(TESTS_MAX, TESTS_PER_BLOCK_MAX),
        direct: Slots::new(DIRECT_MAX, DIRECT_MAX),
    });
    tokio::spawn(accept(listener, shared));
    arriving
}

async fn accept(listener: TcpListener, shared: Arc<Shared>) {
    let permits = Arc::new(Semaphore::new(CONNECTIONS_MAX));
    let mut sweep = interval(SWEEP_EVERY);
    sweep.set_missed_tick_behavior(MissedTickBehavior::Delay);

    loop {
        let accepted = async {
            // The semaphore is never closed.
            let permit = Arc::clone(&permits).acquire_owned().await;
            (permit, listener.accept().await)
        };
        tokio::select! {
            () = shared.arrivals.closed() => return,
            _ = sweep.tick() => shared.sessions.sweep(Instant::now()),
            (permit, accepted) = accepted => match accepted {
                Ok((stream, from)) => {
                    let shared = Arc::clone(&shared);
                    tokio::spawn(async move {
                        admit(stream, from, &shared).await;
                        drop(permit);
                    });
                }
                Err(error) => {
                    // Probably out of file descriptors. Wait for some to be released.
                    tracing::warn!(event = "https_not_accepted", %error, "failed to accept a connection from the web server");
                    tokio::time::sleep(SWEEP_EVERY).await;
                }
            },
        }
    }
}

/// Serves a TCP connection, subject to the limit on direct clients.
async fn admit(stream: TcpStream, from: SocketAddr, shared: &Shared) {
    let from = from.ip().to_canonical();
    if shared.servers.is_own(from) {
        return serve(stream, from, shared).await;
    }
    let Some(slot) = shared.direct.acquire(IpBlock::of_ip(from)) else {
        return tracing::warn!(event = "https_connections_limited", peer = %from, "too many connections to network.https_listen from one address; if it is your web server, add it to network.https_proxies");
    };
    tokio::select! {
        () = slot.evicted() => {}
        () = serve(stream, from, shared) => {}
    }
}

async fn serve(stream: TcpStream, from: IpAddr, shared: &Shared) {
    let _ = stream.set_nodelay(true);
    let mut stream = TimeoutStream::new(stream);
    stream.set_write_timeout(Some(HEAD_WITHIN));

    let service = service_fn(move |request: Request<Incoming>| async move {
        let sender = shared.servers.sender(from, request.headers());
        let reply = timeout(REQUEST_MAX, handle(request, sender, shared)).await;
        Ok::<_, Infallible>(match reply {
            Ok(Ok(response)) => response,
            Ok(Err(refused)) => refusal(refused, sender),
            Err(_) => text(StatusCode::REQUEST_TIMEOUT, "too slow"),
        })
    });

    let served = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(HEAD_WITHIN)
        .max_buf_size(HTTP_BUFFER_BYTES)
        .serve_connection(TokioIo::new(Box::pin(stream)), service)
        .await;
    if let Err(error) = served {
        tracing::debug!(%error, "connection from the web server failed");
    }
}

async fn handle(
    request: Request<Incoming>,
    sender: IpAddr,
    shared: &Shared,
) -> Result<Response<Body>, Refused> {
    let route = Route::of(&request);
    match route {
        Route::Hello => Ok(hello_response(shared)),
        Route::Test => {
            let slot = shared.tests.acquire(IpBlock::of_ip(sender));
            let slot = slot.ok_or(Refused::Throttled)?;
            tokio::select! {
                () = slot.evicted() => Err(Refused::Throttled),
                response = test_response(request, shared) => Ok(response),
            }
        }
        Route::Transfer(transfer) => handle_transfer(request, transfer, sender, shared).await,
        Route::Malformed => Ok(text(StatusCode::BAD_REQUEST, "no session or no place")),
        Route::NotFound => Ok(text(StatusCode::NOT_FOUND, "nothing is here")),
    }
}

/// Passes an upload to its session, or waits for the data of a download.
///
/// These requests need no limit of their own. A session serves two at a time, and counts against
/// the limits on handshakes or connections.
async fn handle_transfer(
    request: Request<Incoming>,
    transfer: Transfer,
    sender: IpAddr,
    shared: &Shared,
) -> Result<Response<Body>, Refused> {
    let session = open_session(sender, transfer.number, transfer.at, shared).await?;
    // The client would not repeat an upload that a refused session has acknowledged.
    session.accepted().await?;

    if transfer.is_upload {
        receive(request, &session, transfer.at).await?;
        Ok(text(StatusCode::OK, "received"))
    } else {
        // The headers would keep their read buffer alive for the whole long poll.
        drop(request);
        let sent = session.send(transfer.at).await;
        if sent == Err(Refused::Lost) {
            shared.cutters.add(sender, Instant::now());
        }
        if matches!(sent, Err(Refused::Ended | Refused::Lost)) {
            // The client dials again at once, and must not find its old connection.
            shared.sessions.forget(transfer.number);
        }
        let body = if shared.cutters.contains(sender, Instant::now()) {
            whole(sent?)
        } else {
            download_body(session, transfer.at, sent?)
        };
        Ok(of_type(StatusCode::OK, "application/octet-stream", body))
    }
}

/// Returns a body that begins with `first`, at stream offset `at`. After a full piece it goes on, because
/// one piece per round trip would limit the rate.
fn download_body(session: Arc<Session>, at: u64, first: Bytes) -> Body {
    if first.len() < BODY_MAX {
        return whole(first);
    }
    let rest = session.pieces_from(at + first.len() as u64);
    let pieces = stream::iter([first]).chain(rest);
    StreamBody::new(pieces.map(|bytes| Ok(Frame::data(bytes)))).boxed_unsync()
}

fn refusal(refused: Refused, sender: IpAddr) -> Response<Body> {
    if matches!(refused, Refused::Throttled | Refused::Full) {
        tracing::warn!(event = "https_requests_limited", peer = %sender, %refused, "HTTPS requests are refused; established connections are not affected");
    }
    let status = match refused {
        Refused::Ended | Refused::Lost => StatusCode::GONE,
        Refused::Misplaced | Refused::Replaced => StatusCode::CONFLICT,
        Refused::Broken => StatusCode::BAD_REQUEST,
        Refused::Full => StatusCode::SERVICE_UNAVAILABLE,
        Refused::Throttled => StatusCode::TOO_MANY_REQUESTS,
    };
    text(status, refused.to_string())
}

fn hello_response(shared: &Shared) -> Response<Body> {
    of_type(
        StatusCode::OK,
        "application/json",
        whole(shared.hello.to_json()),
    )
}

/// Answers a test request from `doctor` after a delay.
async fn test_response(request: Request<Incoming>, shared: &Shared) -> Response<Body> {
    let held = query_number(&request, "held=").map_or(Duration::ZERO, Duration::from_secs);

    if form_body(request)
        .try_for_each(|_| async { Ok(()) })
        .await
        .is_err()
    {
        return text(StatusCode::BAD_REQUEST, "the body is cut off, or too long");
    }
    sleep(held.min(HELD)).await;
    hello_response(shared)
}

/// Returns the body of a request, within the limits on its size and its pace.
fn form_body(request: Request<Incoming>) -> impl Stream<Item = io::Result<Bytes>> + Send {
    let body = Limited::new(request.into_body(), FORM_MAX);
    paced(body.into_data_stream(), BODY_SILENCE_MAX)
}

/// Passes the uploaded data to `session`, at stream offset `at`.
async fn receive(request: Request<Incoming>, session: &Session, at: u64) -> Result<(), Refused> {
    let kind = request.headers().get(CONTENT_TYPE);
    let boundary = kind
        .and_then(|kind| multer::parse_boundary(kind.to_str().ok()?).ok())
        .ok_or(Refused::Broken)?;
    // The parser buffers everything until it finds a boundary.
    let mut form = multer::Multipart::new(form_body(request), boundary);
    // Parse the form lazily. The session allows one upload at a time, and this limit must also
    // apply while the start of the form is being read.
    let file = async {
        form.next_field()
            .await?
            .ok_or(multer::Error::IncompleteStream)
    };

    let text = file.try_flatten_stream().map_err(io::Error::other);
    session.receive(at, Box::pin(decode_base64(text))).await
}

/// Decodes `text`, whose chunks may end within a group of four characters.
fn decode_base64(
    text: impl Stream<Item = io::Result<Bytes>>,
) -> impl Stream<Item = io::Result<Bytes>> {
    let start = (Box::pin(text), Vec::new());
    stream::try_unfold(start, |(mut text, mut pending)| async move {
        let length = match text.try_next().await? {
            Some(chunk) => {
                pending.extend_from_slice(&chunk);
                pending.len() - pending.len() % 4
            }
            None if pending.is_empty() => return Ok(None),
            None => pending.len(),
        };
        let rest = pending.split_off(length);
        let bytes = BASE64.decode(&pending).map_err(io::Error::other)?;
        Ok(Some((bytes.into(), (text, rest))))
    })
}

/// Looks up or creates a session. A new session is handed to libp2p.
async fn open_session(
    sender: IpAddr,
    number: u128,
    at: u64,
    shared: &Shared,
) -> Result<Arc<Session>, Refused> {
    let (session, begun) = shared.sessions.get(number, at)?;
    if let Some(stream) = begun {
        let arrival = Arrival {
            from: sender,
            stream,
            guard: SessionGuard(Some((Arc::clone(&shared.sessions), number))),
        };
        // The receiver is dropped only when the node shuts down.
        shared
            .arrivals
            .send(arrival)
            .await
            .map_err(|_| Refused::Ended)?;
    }
    Ok(session)
}

/// Parses a query that consists of `prefix` and a number.
fn query_number(request: &Request<Incoming>, prefix: &str) -> Option<u64> {
    request.uri().query()?.strip_prefix(prefix)?.parse().ok()
}

/// Parses a session ID of 32 hexadecimal digits.
fn number_of(session: &str) -> Option<u128> {
    let is_valid = session.len() == 32 && session.bytes().all(|byte| byte.is_ascii_hexdigit());
    if !is_valid {
        return None;
    }
    u128::from_str_radix(session, 16).ok()
}

fn text(status: StatusCode, text: impl Into<Bytes>) -> Response<Body> {
    of_type(status, "text/plain", whole(text))
}

fn whole(bytes: impl Into<Bytes>) -> Body {
    Full::new(bytes.into()).boxed_unsync()
}

fn of_type(status: StatusCode, kind: &'static str, body: Body) -> Response<Body> {
    let mut reply = Response::new(body);
    *reply.status_mut() = status;
    let headers = reply.headers_mut();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static(kind));
    // Otherwise nginx buffers all but the smallest responses on disk.
    headers.insert("x-accel-buffering", HeaderValue::from_static("no"));
    // Proxies must not cache or transform the response.
    headers.insert(
        CACHE_CONTROL,
        HeaderValue::from_static("no-store, no-transform"),
    );
    reply
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use futures::FutureExt;
    use kreisnetz_address::WebAddress;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::task::JoinHandle;

    use super::*;
    use crate::https::PIPE_BYTES;
    use crate::https::client::{Requests, request};

    async fn listening() -> (SocketAddr, mpsc::Receiver<Arrival>) {
        let socket = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = socket.local_addr().unwrap();
        let hello = Hello::of(String::new());
        (address, listen(socket, hello, WebServers::default()))
    }

    /// Sends a request for `path` below [`PATH`], and returns the status and the body of the response.
    async fn exchange(
        socket: SocketAddr,
        path: String,
        upload: Option<&[u8]>,
    ) -> (StatusCode, Bytes) {
        let address = WebAddress {
            name: "localhost".to_owned(),
            port: socket.port(),
        };
        let request = request(Method::POST, &address, &format!("{PATH}/{path}"), upload);
        let stream = TcpStream::connect(socket).await.unwrap();
        let mut requests = Requests::handshake(stream).await.unwrap();
        let response = requests.send_request(request).await.unwrap();
        let status = response.status();
        (status, response.collect().await.unwrap().to_bytes())
    }

    fn post(socket: SocketAddr, session: usize, direction: &str) -> JoinHandle<StatusCode> {
        let path = format!("{session:032x}/{direction}?at=0");
        let upload = (direction == "up").then_some(&b"Uelzen"[..]);
        tokio::spawn(exchange(socket, path, upload).map(|(status, _)| status))
    }

    #[tokio::test]
    async fn long_polls_do_not_hold_up_handshakes() {
        let (socket, mut arriving) = listening().await;
        let mut held = Vec::new();
        for session in 0..=TESTS_MAX {
            let poll = post(socket, session, "down");
            let arrival = arriving.recv().await.unwrap();
            arrival.stream.accept();
            assert_eq!(post(socket, session, "up").await.unwrap(), StatusCode::OK);
            held.push((poll, arrival));
        }
    }

    #[tokio::test]
    async fn full_response_goes_on_while_bytes_follow() {
        let (socket, mut arriving) = listening().await;
        let poll = tokio::spawn(exchange(socket, format!("{:032x}/down?at=0", 7), None));
        let mut arrival = arriving.recv().await.unwrap();
        arrival.stream.accept();
        let sent: Vec<u8> = (0..=250).cycle().take(4 * BODY_MAX).collect();
        let write = arrival.stream.write_all(&sent);
        let (status, received) = tokio::select! {
            response = poll => response.unwrap(),
            _ = write.then(|_| std::future::pending::<()>()) => unreachable!(),
        };
        assert_eq!(status, StatusCode::OK);
        assert!(received == sent, "{} bytes", received.len());

        // Only the last piece is kept, so the connection cannot go on.
        let (status, _) = exchange(socket, format!("{:032x}/down?at=1", 7), None).await;
        assert_eq!(status, StatusCode::GONE);
        assert_eq!(arrival.stream.read(&mut [0]).await.unwrap(), 0);

        // The same proxy would cut the next long response too.
        let poll = tokio::spawn(exchange(socket, format!("{:032x}/down?at=0", 8), None));
        let mut arrival = arriving.recv().await.unwrap();
        arrival.stream.accept();
        let write = arrival.stream.write_all(&sent);
        let (_, received) = tokio::select! {
            response = poll => response.unwrap(),
            _ = write.then(|_| std::future::pending::<()>()) => unreachable!(),
        };
        assert!(received.len() < 2 * BODY_MAX, "{} bytes", received.len());
    }

    /// Apache passes a body on as it arrives.
    #[tokio::test]
    #[ignore = "slow: takes twenty seconds"]
    async fn upload_may_be_slow_but_not_trickle() {
        let upload = async |bytes_per_tick: usize| {
            let (socket, mut arriving) = listening().await;
            let address = WebAddress {
                name: "localhost".to_owned(),
                port: socket.port(),
            };
            let request = request(Method::POST, &address, PATH, Some(&vec![7; BODY_MAX]));
            let kind = request.headers()[CONTENT_TYPE].to_str().unwrap().to_owned();
            let body = request.into_body().collect().await.unwrap().to_bytes();
            let head = format!(
                "POST {PATH}/{:032x}/up?at=0 HTTP/1.1\r\nContent-Type: {kind}\r\nContent-Length: {}\r\n\r\n",
                7,
                body.len()
            );
            let (mut reader, mut writer) = TcpStream::connect(socket).await.unwrap().into_split();
            writer.write_all(head.as_bytes()).await.unwrap();
            let mut arrival = arriving.recv().await.unwrap();
            arrival.stream.accept();
            tokio::spawn(async move {
                let _guard = arrival.guard;
                tokio::io::copy(&mut arrival.stream, &mut tokio::io::sink()).await
            });
            tokio::spawn(async move {
                let mut ticks = interval(Duration::from_millis(100));
                for chunk in body.chunks(bytes_per_tick) {
                    ticks.tick().await;
                    let _ = writer.write_all(chunk).await;
                }
                writer.forget();
            });
            let mut status = [0; 12];
            reader.read_exact(&mut status).await.unwrap();
            String::from_utf8_lossy(&status).into_owned()
        };
        let (slow, trickling) = tokio::join!(upload(1_800), upload(10));
        assert_eq!([slow, trickling], ["HTTP/1.1 200", "HTTP/1.1 400"]);
    }

    #[tokio::test]
    async fn largest_upload_arrives() {
        let (socket, mut arriving) = listening().await;
        let sent: Vec<u8> = (0..=250).cycle().take(BODY_MAX + PIPE_BYTES).collect();
        let upload = exchange(socket, format!("{:032x}/up?at=0", 7), Some(&sent));
        let mut received = vec![0; sent.len()];
        let ((status, _), _arrival) = tokio::join!(upload, async {
            let mut arrival = arriving.recv().await.unwrap();
            arrival.stream.accept();
            arrival.stream.read_exact(&mut received).await.unwrap();
            arrival
        });
        assert_eq!(status, StatusCode::OK);
        assert!(received == sent);
    }

    #[tokio::test]
    async fn base64_may_be_split_anywhere_but_not_cut_off() {
        let decode = async |text: &'static [u8], size| {
            let chunks = text.chunks(size).map(|chunk| Ok(Bytes::from_static(chunk)));
            let decoded: io::Result<Vec<_>> =
                decode_base64(stream::iter(chunks)).try_collect().await;
            decoded.ok().map(|chunks| chunks.concat())
        };
        for size in 1..=8 {
            assert_eq!(decode(b"Q2VsbGU=", size).await.unwrap(), b"Celle");
            assert_eq!(decode(b"Q2VsbGU", size).await, None);
        }
    }

    #[tokio::test]
    async fn refused_upload_can_be_repeated() {
        let (socket, mut arriving) = listening().await;
        let upload = post(socket, 7, "up");
        drop(arriving.recv().await);
        assert_eq!(upload.await.unwrap(), StatusCode::TOO_MANY_REQUESTS);

        let upload = post(socket, 7, "up");
        let arrival = arriving.recv().await.unwrap();
        arrival.stream.accept();
        assert_eq!(upload.await.unwrap(), StatusCode::OK);
    }
}
