//! Messages of `/kreisnetz/sync/2`. Each frame is `[type, body]` in deterministic CBOR, prefixed
//! with its length as a big-endian `u32`.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use ciborium::Value;
use futures::{AsyncReadExt, AsyncWriteExt};

use super::{Id, Stream, Target, cbor};

pub(crate) const PROTOCOL: &str = "/kreisnetz/sync/2";

/// Message types. A request and its first response frame often have the same type.
pub(crate) const HELLO: u64 = 0;
pub(crate) const FRONTIER: u64 = 1;
pub(crate) const DELTA: u64 = 2;
pub(crate) const IDENTITY: u64 = 3;
pub(crate) const LEAVES: u64 = 4;
pub(crate) const ENTRIES: u64 = 5;
pub(crate) const ABSENT: u64 = 6;
pub(crate) const BUSY: u64 = 7;
pub(crate) const END: u64 = 8;
pub(crate) const OFFER: u64 = 11;
pub(crate) const CONFLICT: u64 = 12;
pub(crate) const DIAL_BACK: u64 = 16;
pub(crate) const INTRODUCE: u64 = 21;

/// A marker that is not sent as a frame. Instead, the responder pauses until just before the node
/// would time out.
pub(crate) const PAUSE: Vec<u8> = Vec::new();

const FRAME_BYTES_MAX: usize = 256 * 1024;

/// The frames of a response, generated lazily.
pub(crate) type Frames = Box<dyn Iterator<Item = Vec<u8>> + Send>;

/// Request handler: maps a request's type and body to the response frames.
pub(crate) type Handler = Arc<dyn Fn(u64, &Value) -> Frames + Send + Sync>;

pub(crate) fn message(kind: u64, body: Value) -> Vec<u8> {
    cbor::encode(&Value::Array(vec![kind.into(), body]))
}

/// Encodes the final frame of a response.
pub(crate) fn end() -> Vec<u8> {
    message(END, Value::Array(Vec::new()))
}

/// Encodes a handshake message as `[network, fingerprint, count]`. Requests and responses use the
/// same format.
///
/// The fingerprint is new each time, so that every greeting makes the node fetch a list.
pub(crate) fn greeting(network: &Id) -> Vec<u8> {
    static GREETINGS: AtomicU64 = AtomicU64::new(0);

    let fingerprint = u128::from(GREETINGS.fetch_add(1, Ordering::Relaxed)).to_be_bytes();
    let prefix = network
        .iter()
        .take(8)
        .fold(0, |prefix: u64, byte| prefix << 8 | u64::from(*byte));
    message(
        HELLO,
        Value::Array(vec![prefix.into(), cbor::bytes(fingerprint), 0.into()]),
    )
}

/// Returns a response that contains an inception.
pub(crate) fn identity(inception: &[u8]) -> Frames {
    Box::new(std::iter::once(message(IDENTITY, cbor::bytes(inception))))
}

/// Returns a request handler that completes handshakes but has no data to serve.
pub(crate) fn empty_node(target: &Target) -> Handler {
    let network = target.network;
    Arc::new(move |kind, _| {
        let first = match kind {
            HELLO => greeting(&network),
            FRONTIER => message(FRONTIER, Value::Array(Vec::new())),
            _ => return Box::new(std::iter::once(message(ABSENT, Value::Array(Vec::new())))),
        };
        Box::new([first, end()].into_iter())
    })
}

/// Returns a request handler that echoes greetings, as a node does that holds the same catalogs.
pub(crate) fn equal_node(target: &Target) -> Handler {
    let otherwise = empty_node(target);
    Arc::new(move |kind, body| match kind {
        HELLO => Box::new([message(kind, body.clone()), end()].into_iter()),
        _ => otherwise(kind, body),
    })
}

/// Returns a response that claims to have much newer catalogs of `publishers`.
pub(crate) fn claim_newer_heads(publishers: &[Id]) -> Frames {
    let mut publishers = publishers.to_vec();
    publishers.sort_unstable();
    frontier(
        publishers
            .iter()
            .map(|publisher| (*publisher, 1_000, [9; 32], None)),
    )
}

/// Encodes a frontier response. Each of `heads` is `(publisher, sequence number, head digest,
/// conflict id)`.
pub(crate) fn frontier(heads: impl IntoIterator<Item = (Id, u64, Id, Option<Id>)>) -> Frames {
    let items = heads.into_iter().map(|(publisher, seq, digest, conflict)| {
        Value::Array(vec![
            cbor::bytes(publisher),
            1.into(),
            seq.into(),
            cbor::bytes(digest),
            Value::Array(conflict.iter().map(cbor::bytes).collect()),
        ])
    });
    Box::new([message(FRONTIER, Value::Array(items.collect())), end()].into_iter())
}

/// Serves one request on an inbound stream.
pub(super) async fn serve(mut stream: Stream, handler: &Handler) -> io::Result<()> {
    let (kind, body) = read(&mut stream).await?;
    for frame in handler(kind, &body) {
        if frame == PAUSE {
            tokio::time::sleep(Duration::from_secs(12)).await;
        } else {
            write(&mut stream, &frame).await?;
        }
    }
    stream.close().await
}

pub(crate) async fn write(stream: &mut Stream, frame: &[u8]) -> io::Result<()> {
    let length = u32::try_from(frame.len()).map_err(io::Error::other)?;
    stream.write_all(&length.to_be_bytes()).await?;
    stream.write_all(frame).await?;
    stream.flush().await
}

pub(crate) async fn read(stream: &mut Stream) -> io::Result<(u64, Value)> {
    let mut length = [0; 4];
    stream.read_exact(&mut length).await?;
    let length = usize::try_from(u32::from_be_bytes(length)).map_err(io::Error::other)?;
    if length > FRAME_BYTES_MAX {
        return Err(io::ErrorKind::InvalidData.into());
    }
    let mut frame = vec![0; length];
    stream.read_exact(&mut frame).await?;
    ciborium::from_reader(frame.as_slice()).map_err(io::Error::other)
}
