//! The transport stack: QUIC version 1, and TLS 1.3 with yamux over TCP, a proxy tunnel or HTTPS
//! requests.
//!
//! It is assembled manually because the dial filter must wrap the sockets directly, and because
//! libp2p's builder sets different timeouts. Deliberately absent: Noise (no post-quantum key
//! exchange), WebSocket, plaintext and relays.

use std::io::{self, ErrorKind};
use std::pin::Pin;

use libp2p::core::muxing::StreamMuxerBox;
use libp2p::core::transport::timeout::{TransportTimeout, TransportTimeoutError};
use libp2p::core::transport::{Boxed, OrTransport};
use libp2p::core::upgrade::Version;
use libp2p::identity::Keypair;
use libp2p::{PeerId, Transport, quic, tcp, tls, yamux};
use tokio::io::BufReader;
use tokio::net::TcpStream;
use tokio_io_timeout::TimeoutStream;
use tokio_util::compat::TokioAsyncReadCompatExt;

use super::close_timeout::CloseTimeout;
use super::coalescing::Coalesced;
use super::dial_filter::DialFilter;
use super::dial_rules::DialRules;
use super::https::{HttpTransport, WebServers};
use super::limits::{
    CLOSE_MAX, CONNECTION_STREAMS_MAX, HANDSHAKE_IN_MAX, HANDSHAKE_OUT_MAX,
    QUIC_CONNECTION_BYTES_MAX, QUIC_IDLE_MAX, QUIC_KEEP_ALIVE, QUIC_STREAM_BYTES_MAX,
    TCP_SILENCE_MAX,
};
use super::staggered_dial::{Handshakes, StaggeredDial};
use super::tls::Tls;
use super::translate::{Carrier, carrier};

/// Size of the socket read buffer. Without it, rustls makes one system call per 4 KiB.
const READ_BYTES: usize = 32 * 1024;

/// Generating a certificate from the transport key failed.
#[derive(Debug, thiserror::Error)]
#[error("cannot generate a certificate from the transport key: {0}")]
pub struct TransportError(#[from] tls::certificate::GenError);

/// Wrapper that exposes an I/O error as its `source()`.
///
/// Without it the I/O error would be lost, because libp2p's upgrade errors skip their inner error
/// and return only its source.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
struct NotOpened(#[source] io::Error);

/// Builds the transports, with dial filters and handshake timeouts.
///
/// # Errors
///
/// If no self-signed certificate can be generated for the key.
pub(super) fn build(
    key: &Keypair,
    rules: &DialRules,
    servers: WebServers,
) -> Result<Boxed<(PeerId, StreamMuxerBox)>, TransportError> {
    warm_up_rng();
    let quic = DialFilter::new(quic::tokio::Transport::new(quic_config(key)), rules.clone())
        .map(|(peer, connection), _| (peer, StreamMuxerBox::new(connection)))
        .map_err(|error| {
            if let quic::Error::HandshakeTimedOut = error {
                ErrorKind::TimedOut.into()
            } else {
                io::Error::other(error)
            }
        });
    let handshakes = Handshakes::default();
    let (begun, completed) = (handshakes.clone(), handshakes.clone());
    let tcp = DialFilter::new(
        tcp::tokio::Transport::new(tcp::Config::new().nodelay(true)),
        rules.clone(),
    )
    .map(move |stream, endpoint| {
        if endpoint.is_dialer() {
            begun.begin(endpoint.get_remote_address());
        }
        BufReader::with_capacity(READ_BYTES, with_idle_timeout(stream)).compat()
    });
    let http = HttpTransport::new(key.public().into(), rules.clone(), servers);
    let streams = OrTransport::new(tcp, http)
        .map_err(|error| NotOpened(error.into_inner()))
        .upgrade(Version::V1Lazy)
        .authenticate(Tls::new(key)?)
        .multiplex(Coalesced(yamux_config()))
        .map(move |(peer, connection), endpoint| {
            if endpoint.is_listener() && carrier(endpoint.get_remote_address()) == Carrier::Tcp {
                completed.arrived(peer);
            }
            let connection = CloseTimeout::new(connection, CLOSE_MAX);
            (peer, StreamMuxerBox::new(connection))
        })
        .map_err(io::Error::other);
    let either = OrTransport::new(quic, streams)
        .map(|output, _| output.into_inner())
        .map_err(|error| error.into_inner());
    let inbound =
        TransportTimeout::with_ingoing_timeout(either, HANDSHAKE_IN_MAX).map_err(flatten_timeout);
    let outbound = TransportTimeout::with_outgoing_timeout(inbound, HANDSHAKE_OUT_MAX)
        .map_err(flatten_timeout);
    Ok(StaggeredDial::new(outbound, handshakes).boxed())
}

/// Converts a transport timeout into `ErrorKind::TimedOut`.
fn flatten_timeout(error: TransportTimeoutError<io::Error>) -> io::Error {
    match error {
        TransportTimeoutError::Timeout => ErrorKind::TimedOut.into(),
        TransportTimeoutError::TimerError(error) | TransportTimeoutError::Other(error) => error,
    }
}

/// Adds read and write timeouts to a TCP stream. QUIC has its own idle timeout.
fn with_idle_timeout(stream: tcp::tokio::TcpStream) -> Pin<Box<TimeoutStream<TcpStream>>> {
    let mut stream = TimeoutStream::new(TcpStream::from(stream));
    stream.set_read_timeout(Some(TCP_SILENCE_MAX));
    stream.set_write_timeout(Some(TCP_SILENCE_MAX));
    Box::pin(stream)
}

/// Warms up the RNG used by handshakes. Its first use gathers jitter entropy for about 30 ms, which
/// would delay the first connection.
pub fn warm_up_rng() {
    std::thread::spawn(|| {
        // Any error will resurface in the first handshake.
        let _ = aws_lc_rs::rand::fill(&mut [0; 1]);
    });
}

fn quic_config(key: &Keypair) -> quic::Config {
    let mut config = quic::Config::new(key);
    // Use the longer timeout. The outer wrapper applies the shorter one to inbound handshakes.
    config.handshake_timeout = HANDSHAKE_OUT_MAX;
    config.max_idle_timeout = u32::try_from(QUIC_IDLE_MAX.as_millis()).unwrap_or(u32::MAX);
    config.keep_alive_interval = QUIC_KEEP_ALIVE;
    config.max_concurrent_stream_limit = u32::try_from(CONNECTION_STREAMS_MAX).unwrap_or(u32::MAX);
    config.max_stream_data = QUIC_STREAM_BYTES_MAX;
    config.max_connection_data = QUIC_CONNECTION_BYTES_MAX;
    config
}

/// Returns the yamux configuration. Its stream limit also bounds the total receive window.
fn yamux_config() -> yamux::Config {
    let mut config = yamux::Config::default();
    config.set_max_num_streams(CONNECTION_STREAMS_MAX);
    config
}
