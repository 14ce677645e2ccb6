//! The transport stack: TLS 1.3 with yamux over TCP, a proxy tunnel or HTTPS requests.
//!
//! It is assembled manually because the dial filter must wrap the sockets directly, and because
//! libp2p's builder sets different timeouts. Deliberately absent: Noise (no post-quantum key
//! exchange), WebSocket, plaintext and relays.

use std::io::{self, ErrorKind};

use libp2p::core::muxing::StreamMuxerBox;
use libp2p::core::transport::timeout::{TransportTimeout, TransportTimeoutError};
use libp2p::core::transport::{Boxed, OrTransport};
use libp2p::core::upgrade::Version;
use libp2p::identity::Keypair;
use libp2p::{PeerId, Transport, tcp, tls};
use tokio_util::compat::TokioAsyncReadCompatExt;

use super::close_timeout::CloseTimeout;
use super::coalescing::Coalesced;
use super::dial_filter::DialFilter;
use super::dial_rules::DialRules;
use super::https::{HttpTransport, WebServers};
use super::limits::{CLOSE_MAX, HANDSHAKE_IN_MAX, HANDSHAKE_OUT_MAX};
use super::muxer::Yamux;
use super::socket::buffered;
use super::staggered_dial::StaggeredDial;
use super::tls::Tls;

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

/// Builds the transport, with a dial filter and handshake timeouts.
pub(super) fn build(
    key: &Keypair,
    rules: &DialRules,
    servers: WebServers,
) -> Result<Boxed<(PeerId, StreamMuxerBox)>, TransportError> {
    let tcp = DialFilter::new(
        tcp::tokio::Transport::new(tcp::Config::new().nodelay(true)),
        rules.clone(),
    )
    .map(|stream, _| buffered(stream.into()).compat());
    let http = HttpTransport::new(key.public().into(), rules.clone(), servers);

    let streams = OrTransport::new(tcp, http)
        .map_err(|error| NotOpened(error.into_inner()))
        .upgrade(Version::V1Lazy)
        .authenticate(Tls::new(key)?)
        .multiplex(Coalesced(Yamux))
        .map(|(peer, connection), _| {
            let connection = CloseTimeout::new(connection, CLOSE_MAX);
            (peer, StreamMuxerBox::new(connection))
        })
        .map_err(io::Error::other);

    let inbound =
        TransportTimeout::with_ingoing_timeout(streams, HANDSHAKE_IN_MAX).map_err(flatten_timeout);
    let outbound = TransportTimeout::with_outgoing_timeout(inbound, HANDSHAKE_OUT_MAX)
        .map_err(flatten_timeout);
    Ok(StaggeredDial::new(outbound).boxed())
}

/// Converts a transport timeout into `ErrorKind::TimedOut`.
fn flatten_timeout(error: TransportTimeoutError<io::Error>) -> io::Error {
    match error {
        TransportTimeoutError::Timeout => ErrorKind::TimedOut.into(),
        TransportTimeoutError::TimerError(error) | TransportTimeoutError::Other(error) => error,
    }
}
