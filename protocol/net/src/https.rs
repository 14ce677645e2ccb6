//! A libp2p transport tunnelled through ordinary HTTPS requests, for counties whose network allows
//! only HTTPS and intercepts it.
//!
//! The listening node runs behind its county's web server, which forwards one path to it. The
//! dialling node sends data in request bodies and receives data in responses:
//!
//! | request | purpose |
//! |---|---|
//! | `GET /kreisnetz/1` | returns the node's peer ID, for `doctor` and for operators |
//! | `POST /kreisnetz/1?held=N` | the same after N seconds, ignoring the body; only for `doctor` |
//! | `POST /kreisnetz/1/SESSION/up?at=N` | uploads the next bytes, in base64, as a multipart file |
//! | `POST /kreisnetz/1/SESSION/down?at=N` | long-polls for the next bytes; empty after 25 s |
//!
//! `SESSION` is a random 128-bit number in hexadecimal. `N` is the byte offset in that direction,
//! which lets the node skip duplicate bytes and discard acknowledged ones. An interrupted request
//! can therefore be retried without corrupting the stream. A long response is the exception: it consists
//! of many pieces, of which the node keeps only the last, so a cut in it ends the session. That client's
//! address then gets only single pieces for an hour.
//!
//! The tunnel carries the same mutually authenticated TLS 1.3 as any other connection, so a proxy
//! that intercepts the outer TLS can neither read nor modify the data.

mod certificate;
mod client;
mod cutters;
mod download;
mod forwarded;
mod listener;
mod pipe;
mod session;
mod transport;
mod visit;

pub use certificate::{CertificateProblem, Untrusted};
pub(super) use client::Web;
pub use client::{Hello, HttpsError};
pub use download::{download, final_url};
pub use forwarded::WebServers;
pub(super) use transport::HttpTransport;
pub(super) use visit::visit;
pub use visit::{TestRequest, Visit};

use std::io;
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use futures::{Stream, StreamExt, stream};
use kreisnetz_protocol::limits::TRANSFER_RATE_MIN;
use tokio::io::{AsyncRead, AsyncReadExt};
use tokio::time::{Instant, timeout_at};

/// The path that the web server forwards to the node.
const PATH: &str = "/kreisnetz/1";

/// Maximum payload of a request, and of one piece of a response. nginx rejects requests over 1 MiB by
/// default.
const BODY_MAX: usize = 256 * 1024;

/// Size of a connection's buffer in each direction. It bounds the memory that an unauthenticated
/// client can occupy.
const PIPE_BYTES: usize = 16 * 1024;

/// Maximum size of a multipart request body, including its framing.
const FORM_MAX: usize = (BODY_MAX + PIPE_BYTES).div_ceil(3) * 4 + 1024;

/// Size of the read buffer of an HTTP connection. It also limits the size of the headers.
const HTTP_BUFFER_BYTES: usize = 32 * 1024;

/// Maximum duration of a long poll. It stays below the timeouts of proxies and web servers,
/// typically 30 or 60 s.
const HELD: Duration = Duration::from_secs(25);

/// How long to wait for more data before sending an HTTP body.
const GATHERED: Duration = Duration::from_millis(3);

/// Maximum time spent buffering data for one HTTP body.
const FILLED: Duration = Duration::from_millis(30);

/// Appends up to about [`BODY_MAX`] bytes from `pipe` to `kept`. Cancel-safe.
///
/// Returns `false` at the end of the stream.
async fn gather(pipe: &mut (impl AsyncRead + Unpin), kept: &mut BytesMut) -> io::Result<bool> {
    // An idle connection waits here, so room is reserved only once data has arrived.
    if kept.is_empty() && pipe.read_buf(kept).await? == 0 {
        return Ok(false);
    }

    let end = Instant::now() + FILLED;
    while kept.len() < BODY_MAX {
        kept.reserve(PIPE_BYTES);
        let more = end.min(Instant::now() + GATHERED);
        let Ok(read) = timeout_at(more, pipe.read_buf(kept)).await else {
            break;
        };
        if read? == 0 {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Returns how long `bytes` take at the minimum rate.
const fn slowest(bytes: usize) -> Duration {
    Duration::from_secs(bytes as u64 / TRANSFER_RATE_MIN)
}

/// Passes `body` on, but fails once it has been silent for `silence`. It also fails once it is that far behind
/// the minimum rate, because a peer could otherwise trickle bytes forever.
fn paced<E: Into<Box<dyn std::error::Error + Send + Sync>>>(
    body: impl Stream<Item = Result<Bytes, E>> + Send + Unpin,
    silence: Duration,
) -> impl Stream<Item = io::Result<Bytes>> + Send {
    let start = Instant::now();
    stream::try_unfold((body, 0), move |(mut body, received)| async move {
        let earned = start + slowest(received);
        let deadline = earned.min(Instant::now()) + silence;
        let Some(bytes) = timeout_at(deadline, body.next()).await? else {
            return Ok(None);
        };
        let bytes = bytes.map_err(io::Error::other)?;
        let received = received + bytes.len();
        Ok(Some((bytes, (body, received))))
    })
}
