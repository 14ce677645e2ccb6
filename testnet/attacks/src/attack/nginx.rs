//! A real nginx in front of a node, set up as the manual says, and connections through it.

use std::error::Error;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::process::{Child, Command};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use std::{fs, io};

use data_encoding::BASE64;
use futures_rustls::rustls::pki_types::ServerName;
use futures_rustls::rustls::{ClientConfig, RootCertStore, crypto};
use futures_rustls::{TlsConnector, client};
use kreisnetz_testnet::ports::ReservedPort;
use tempfile::TempDir;
use tokio::io::{
    AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader, DuplexStream, ReadHalf, WriteHalf,
    duplex, split,
};
use tokio::net::TcpStream;
use tokio::time::sleep;
use tokio_util::compat::{Compat, FuturesAsyncReadCompatExt, TokioAsyncReadCompatExt};

use super::foreign::Visitor;
use super::proxy::{NAMES, read_head};

const PIPE_BYTES: usize = 16 * 1024;
/// The first and the longest pause before a request is repeated, as in a node.
const PAUSE_MIN: Duration = Duration::from_millis(100);
const PAUSE_MAX: Duration = Duration::from_secs(2);

type Socket = BufReader<Compat<client::TlsStream<Compat<TcpStream>>>>;

/// A running nginx. Stops when dropped.
pub(super) struct Nginx {
    pub(super) site: Site,
    process: Child,
    _folder: TempDir,
}

impl Nginx {
    /// Starts nginx in front of the listener at `node`.
    pub(super) fn start(node: SocketAddr) -> io::Result<Self> {
        let folder = tempfile::tempdir()?;
        let tls = certify(folder.path()).map_err(io::Error::other)?;
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, ReservedPort::any()?.number()));
        let settings = format!(
            "daemon off;
            master_process off;
            pid nginx.pid;
            error_log nginx.log;
            events {{ worker_connections 4096; }}
            http {{
                access_log off;
                client_body_temp_path requests;
                proxy_temp_path responses;
                server {{
                    listen {address} ssl;
                    ssl_certificate certificate.pem;
                    ssl_certificate_key key.pem;
                    location /kreisnetz/ {{ proxy_pass http://{node}; proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for; }}
                }}
            }}"
);
        fs::write(folder.path().join("nginx.conf"), settings)?;

        let process = Command::new("nginx")
            .args(["-e", "stderr", "-c", "nginx.conf", "-p"])
            .arg(folder.path())
            .spawn()
            .map_err(|error| io::Error::other(format!("cannot start nginx: {error}")))?;
        Ok(Self {
            site: Site { address, tls },
            process,
            _folder: folder,
        })
    }
}

impl Drop for Nginx {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// Writes a certificate and its key to `folder`. Returns a client that trusts it.
fn certify(folder: &Path) -> Result<TlsConnector, Box<dyn Error + Send + Sync>> {
    let certified = rcgen::generate_simple_self_signed([NAMES[0].to_owned()])?;
    fs::write(folder.join("certificate.pem"), certified.cert.pem())?;
    fs::write(folder.join("key.pem"), certified.key_pair.serialize_pem())?;

    let mut roots = RootCertStore::empty();
    roots.add(certified.cert.der().clone())?;
    let config = ClientConfig::builder_with_provider(crypto::aws_lc_rs::default_provider().into())
        .with_safe_default_protocol_versions()?
        .with_root_certificates(roots)
        .with_no_client_auth();
    Ok(Arc::new(config).into())
}

/// What a client needs to reach the node.
#[derive(Clone)]
pub(super) struct Site {
    address: SocketAddr,
    tls: TlsConnector,
}

impl Site {
    /// Returns the byte stream of a new session, and a future that carries it until it ends.
    pub(super) fn session(
        &self,
        visitor: &Visitor,
    ) -> (
        Compat<DuplexStream>,
        impl Future<Output = io::Result<()>> + use<>,
    ) {
        static SESSIONS: AtomicU64 = AtomicU64::new(0);
        let session = SESSIONS.fetch_add(1, Ordering::Relaxed);
        let [up, down] = ["up", "down"].map(|direction| Link {
            site: self.clone(),
            visitor: visitor.clone(),
            path: format!("/kreisnetz/1/{session:032x}/{direction}"),
            at: 0,
            socket: None,
        });

        let (stream, carried) = duplex(PIPE_BYTES);
        let (outgoing, incoming) = split(carried);
        let carrying = async {
            tokio::select! {
                ended = up.upload(outgoing) => ended,
                ended = down.download(incoming) => ended,
            }
        };
        (stream.compat(), Box::pin(carrying))
    }

    async fn connect(&self, visitor: &Visitor) -> io::Result<Socket> {
        let name = ServerName::try_from(NAMES[0]).map_err(io::Error::other)?;
        let socket = visitor.connect(self.address).await?;
        let socket = self.tls.connect(name, socket.compat()).await?;
        Ok(BufReader::new(socket.compat()))
    }
}

/// One direction of a session.
struct Link {
    site: Site,
    visitor: Visitor,
    path: String,
    /// The offset in the stream.
    at: usize,
    socket: Option<Socket>,
}

impl Link {
    async fn upload(mut self, mut pipe: ReadHalf<DuplexStream>) -> io::Result<()> {
        loop {
            let mut bytes = Vec::with_capacity(PIPE_BYTES);
            let read = pipe.read_buf(&mut bytes).await?;
            if read == 0 {
                return Ok(());
            }
            let form = format!(
                "--boundary\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\n{}\r\n--boundary--\r\n",
                BASE64.encode(&bytes)
            );
            self.post(form.as_bytes()).await?;
            self.at += read;
        }
    }

    async fn download(mut self, mut pipe: WriteHalf<DuplexStream>) -> io::Result<()> {
        loop {
            let bytes = self.post(&[]).await?;
            pipe.write_all(&bytes).await?;
            self.at += bytes.len();
        }
    }

    /// Repeats a request until it succeeds or the session has ended.
    async fn post(&mut self, body: &[u8]) -> io::Result<Vec<u8>> {
        let mut pause = PAUSE_MIN;
        loop {
            match self.try_once(body).await {
                Ok((200, response)) => return Ok(response),
                Ok((410, _)) => return Err(io::ErrorKind::ConnectionReset.into()),
                _ => self.socket = None,
            }
            sleep(pause).await;
            pause = (2 * pause).min(PAUSE_MAX);
        }
    }

    /// Returns the status and the body of the response.
    async fn try_once(&mut self, body: &[u8]) -> io::Result<(usize, Vec<u8>)> {
        let mut socket = match self.socket.take() {
            Some(socket) => socket,
            None => self.site.connect(&self.visitor).await?,
        };
        let head = format!(
            "POST {}?at={} HTTP/1.1\r\nHost: {}\r\nContent-Length: {}\r\n\
             Content-Type: multipart/form-data; boundary=boundary\r\n\r\n",
            self.path,
            self.at,
            NAMES[0],
            body.len()
        );
        socket.write_all(&[head.as_bytes(), body].concat()).await?;
        socket.flush().await?;

        let head = read_head(&mut socket).await?;
        let status = number_after("HTTP/1.1", &head)?;
        let mut response = Vec::new();
        if head.contains("Transfer-Encoding: chunked") {
            while read_chunk(&mut socket, &mut response).await? > 0 {}
        } else {
            response.resize(number_after("Content-Length:", &head)?, 0);
            socket.read_exact(&mut response).await?;
        }
        self.socket = Some(socket);
        Ok((status, response))
    }
}

/// Appends the next chunk to `body`, and returns its size. The last one is empty (RFC 9112 §7.1).
async fn read_chunk(socket: &mut Socket, body: &mut Vec<u8>) -> io::Result<usize> {
    let mut line = String::new();
    socket.read_line(&mut line).await?;
    let size = usize::from_str_radix(line.trim(), 16).map_err(io::Error::other)?;

    let start = body.len();
    body.resize(start + size, 0);
    socket.read_exact(&mut body[start..]).await?;
    socket.read_line(&mut line).await?;
    Ok(size)
}

fn number_after(label: &str, head: &str) -> io::Result<usize> {
    let mut words = head.split_whitespace().skip_while(|word| *word != label);
    words
        .nth(1)
        .unwrap_or_default()
        .parse()
        .map_err(io::Error::other)
}
