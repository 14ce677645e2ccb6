//! TCP relays that delay, hold and count the bytes between the nodes.
//!
//! A relay delays the bytes, but not TCP's acknowledgements, so nobody pays for slow start.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use rustix::process::{Resource, getrlimit, setrlimit};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::runtime::Runtime;
use tokio::sync::{Notify, mpsc, watch};
use tokio::time::{Instant, sleep, sleep_until};

/// Delay in each direction.
const DELAY: Duration = Duration::from_millis(50);
const CHUNK_BYTES_MAX: usize = 16 * 1024;
/// Maximum number of chunks on their way in one direction. The sender then has to wait.
const CHUNKS_MAX: usize = 256;
/// How the requests of the HTTPS transport begin. They are not pipelined, so each begins a chunk.
const REQUEST_PREFIXES: [&str; 2] = ["GET /kreisnetz/", "POST /kreisnetz/"];

/// The lines of all nodes. Dropping this value ends all relays.
#[derive(Debug)]
pub(super) struct Links {
    runtime: Runtime,
    lines: Vec<Arc<Line>>,
}

/// A node's connection to the internet.
#[derive(Debug)]
pub(super) struct Line {
    /// The address that the node's peers see. Each node has its own, because limits apply per IP.
    source: Ipv4Addr,
    is_up: watch::Sender<bool>,
    dropped: Notify,
    bytes: AtomicU64,
    requests: AtomicU64,
}

/// The way from one node to a port of another.
#[derive(Clone, Debug)]
pub(super) struct Link {
    from: Arc<Line>,
    to: Arc<Line>,
    target: SocketAddr,
}

/// Bytes on their way.
struct Chunk {
    due: Instant,
    bytes: Vec<u8>,
}

impl Links {
    pub(super) fn new(nodes: usize) -> io::Result<Self> {
        // Each node needs a dozen sockets here, and the usual soft limit is 1,024.
        let mut open_files = getrlimit(Resource::Nofile);
        open_files.current = open_files.maximum;
        setrlimit(Resource::Nofile, open_files)?;

        let runtime = Runtime::new()?;
        let lines = (0..nodes).map(|node| Arc::new(Line::new(node))).collect();
        Ok(Self { runtime, lines })
    }

    pub(super) fn line(&self, node: usize) -> &Line {
        &self.lines[node]
    }

    /// Returns the link from the node `from` to the node `to`, which listens at `port`.
    pub(super) fn link(&self, from: usize, to: usize, port: u16) -> Link {
        Link {
            from: Arc::clone(&self.lines[from]),
            to: Arc::clone(&self.lines[to]),
            target: SocketAddr::from((Ipv4Addr::LOCALHOST, port)),
        }
    }

    /// Listens at a free port of `ip`, and runs `serve` for each connection. Returns the port.
    pub(super) fn listen<F>(
        &self,
        ip: Ipv4Addr,
        serve: impl Fn(TcpStream) -> F + Send + 'static,
    ) -> io::Result<u16>
    where
        F: Future<Output = io::Result<()>> + Send + 'static,
    {
        let address = SocketAddr::from((ip, 0));
        let listener = self.runtime.block_on(TcpListener::bind(address))?;
        let port = listener.local_addr()?.port();

        self.runtime.spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                // Failed connections are part of the scenario, so their errors are ignored.
                let _ = client.set_nodelay(true);
                tokio::spawn(serve(client));
            }
        });
        Ok(port)
    }
}

impl Line {
    fn new(node: usize) -> Self {
        Self {
            source: Ipv4Addr::new(127, 100 + (node % 150) as u8, (node / 150) as u8, 1),
            is_up: watch::Sender::new(true),
            dropped: Notify::new(),
            bytes: AtomicU64::new(0),
            requests: AtomicU64::new(0),
        }
    }

    /// Holds back all bytes from and to the node, until [`Self::restore`].
    pub(super) fn fail(&self) {
        self.is_up.send_replace(false);
    }

    pub(super) fn restore(&self) {
        self.is_up.send_replace(true);
    }

    /// Closes all connections from and to the node. The bytes on their way are lost.
    pub(super) fn drop_connections(&self) {
        self.dropped.notify_waiters();
    }

    /// Returns the bytes so far on the connections that the node has opened, in both directions.
    pub(super) fn bytes(&self) -> u64 {
        self.bytes.load(Ordering::Relaxed)
    }

    /// Returns the number of HTTPS requests that the node has sent so far.
    pub(super) fn requests(&self) -> u64 {
        self.requests.load(Ordering::Relaxed)
    }

    fn count(&self, bytes: &[u8]) {
        self.bytes.fetch_add(bytes.len() as u64, Ordering::Relaxed);
        let is_request = REQUEST_PREFIXES
            .iter()
            .any(|prefix| bytes.starts_with(prefix.as_bytes()));
        if is_request {
            self.count_request();
        }
    }

    fn count_request(&self) {
        self.requests.fetch_add(1, Ordering::Relaxed);
    }

    async fn wait_until_up(&self) {
        let mut receiver = self.is_up.subscribe();
        // The sender lives as long as `self`, so waiting cannot fail.
        let _ = receiver.wait_for(|is_up| *is_up).await;
    }
}

impl Link {
    /// Connects `client` to the target, until both are done or the connection is dropped.
    pub(super) async fn carry(self, client: impl AsyncRead + AsyncWrite) -> io::Result<()> {
        tokio::select! {
            result = self.relay(client) => result,
            () = self.from.dropped.notified() => Ok(()),
            () = self.to.dropped.notified() => Ok(()),
        }
    }

    async fn relay(&self, client: impl AsyncRead + AsyncWrite) -> io::Result<()> {
        // On a real line, TCP's handshake takes a round trip.
        sleep(DELAY * 2).await;
        self.wait_until_up().await;

        let socket = TcpSocket::new_v4()?;
        socket.bind(SocketAddr::from((self.from.source, 0)))?;
        let connected = socket.connect(self.target).await;
        // A proxy also sees the request to a node that is down.
        let server = connected.inspect_err(|_| self.from.count_request())?;
        server.set_nodelay(true)?;

        let (from_client, to_client) = tokio::io::split(client);
        let (from_server, to_server) = tokio::io::split(server);
        tokio::try_join!(
            self.forward(from_client, to_server),
            self.forward(from_server, to_client)
        )?;
        Ok(())
    }

    /// Writes each byte of `reader` to `writer`, [`DELAY`] after it has arrived.
    async fn forward(
        &self,
        reader: impl AsyncRead + Unpin,
        writer: impl AsyncWrite + Unpin,
    ) -> io::Result<()> {
        let (sender, receiver) = mpsc::channel(CHUNKS_MAX);
        tokio::try_join!(self.read(reader, sender), self.write(receiver, writer))?;
        Ok(())
    }

    async fn read(
        &self,
        mut reader: impl AsyncRead + Unpin,
        chunks: mpsc::Sender<Chunk>,
    ) -> io::Result<()> {
        let mut buffer = vec![0_u8; CHUNK_BYTES_MAX];
        // An error counts as the end of the stream, so that the bytes before it still arrive.
        while let Ok(length @ 1..) = reader.read(&mut buffer).await {
            let chunk = Chunk {
                due: Instant::now() + DELAY,
                bytes: buffer[..length].to_vec(),
            };
            self.from.count(&chunk.bytes);
            if chunks.send(chunk).await.is_err() {
                break;
            }
        }
        Ok(())
    }

    async fn write(
        &self,
        mut chunks: mpsc::Receiver<Chunk>,
        mut writer: impl AsyncWrite + Unpin,
    ) -> io::Result<()> {
        while let Some(chunk) = chunks.recv().await {
            sleep_until(chunk.due).await;
            self.wait_until_up().await;
            writer.write_all(&chunk.bytes).await?;
            writer.flush().await?;
        }

        self.wait_until_up().await;
        writer.shutdown().await
    }

    async fn wait_until_up(&self) {
        self.from.wait_until_up().await;
        self.to.wait_until_up().await;
    }
}
