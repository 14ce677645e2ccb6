//! Streams a file as an HTTP response, optionally from an offset.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};

use axum::body::Body;
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::IntoResponse;
use futures::stream::try_unfold;
use kreisnetz_api::failure::Failure;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_replica::bundle::chunks::{self, ChunkWriter};

use crate::http::reply::{Reply, octet_stream, with_type};

const CHUNK_BYTES: usize = 64 * 1024;

/// Responds with a file as an attachment. Supports `Range: bytes=N-`.
///
/// `permit` is held for the duration of the transfer.
pub(crate) fn reply(
    mut file: File,
    size: u64,
    request_headers: &HeaderMap,
    permit: impl Send + 'static,
) -> Reply {
    let range_start = range_start(request_headers, size);
    let offset = range_start.unwrap_or(0);
    let mut reply = match file.seek(SeekFrom::Start(offset)) {
        Ok(_) => read(file, size - offset, permit),
        Err(_) => return StatusCode::INTERNAL_SERVER_ERROR.into_response(),
    };

    let headers = reply.headers_mut();
    headers.insert(header::ACCEPT_RANGES, HeaderValue::from_static("bytes"));
    if range_start.is_some()
        && let Ok(range) = format!("bytes {offset}-{}/{size}", size - 1).parse()
    {
        headers.insert(header::CONTENT_RANGE, range);
        *reply.status_mut() = StatusCode::PARTIAL_CONTENT;
    }
    reply
}

/// Streams `length` bytes of `source` as an attachment. It is read one chunk at a time, as the client takes
/// them, so a slow client occupies no thread. An error truncates the body, which the length reveals.
pub(crate) fn read(
    source: impl Read + Send + 'static,
    length: u64,
    permit: impl Send + 'static,
) -> Reply {
    let source = source.take(length);
    let chunks = try_unfold((source, permit), |(mut source, permit)| async move {
        let next = spawn_blocking(move || {
            let mut chunk = Vec::with_capacity(CHUNK_BYTES);
            source
                .by_ref()
                .take(CHUNK_BYTES as u64)
                .read_to_end(&mut chunk)?;
            io::Result::Ok((!chunk.is_empty()).then_some((chunk, (source, permit))))
        });
        next.await.map_err(io::Error::other)?
    });
    let body = Body::from_stream(chunks);
    let mut reply = with_type(StatusCode::OK, "application/octet-stream", body);
    let headers = reply.headers_mut();
    headers.insert(header::CONTENT_LENGTH, length.into());
    // nginx would spool up to 1 GiB, and then read nothing for longer than we wait.
    headers.insert("x-accel-buffering", HeaderValue::from_static("no"));
    attachment(reply)
}

/// Streams the output of `write` as an attachment. `write` occupies a thread until the client has it all.
pub(crate) fn stream(
    permit: impl Send + 'static,
    write: impl FnOnce(&mut ChunkWriter) -> Result<(), Failure> + Send + 'static,
) -> Reply {
    let (sender, receiver) = chunks::channel();
    let mut writer = ChunkWriter::new(sender);
    spawn_blocking(move || {
        let _permit = permit;
        if let Err(failure) = write(&mut writer) {
            writer.fail(failure);
        }
    });

    attachment(octet_stream(receiver))
}

fn attachment(mut reply: Reply) -> Reply {
    for (name, value) in [
        (header::CONTENT_DISPOSITION, "attachment"),
        (
            header::CONTENT_SECURITY_POLICY,
            "sandbox; default-src 'none'; frame-ancestors 'none'",
        ),
    ] {
        reply
            .headers_mut()
            .insert(name, HeaderValue::from_static(value));
    }
    reply
}

/// Parses `bytes=N-`. Other ranges are ignored, as RFC 9110 §14.2 allows.
fn range_start(headers: &HeaderMap, size: u64) -> Option<u64> {
    // Downloads carry no validator, so none can match (RFC 9110 §13.1.5).
    if headers.contains_key(header::IF_RANGE) {
        return None;
    }
    let start = headers
        .get(header::RANGE)?
        .to_str()
        .ok()?
        .strip_prefix("bytes=")?
        .strip_suffix('-')?
        .parse()
        .ok()?;
    (start < size).then_some(start)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn conditional_range_gets_the_whole_file() {
        let mut headers = HeaderMap::new();
        headers.insert(header::RANGE, HeaderValue::from_static("bytes=3-"));
        assert_eq!(range_start(&headers, 9), Some(3));
        headers.insert(header::IF_RANGE, HeaderValue::from_static("\"other\""));
        assert_eq!(range_start(&headers, 9), None);
    }
}
