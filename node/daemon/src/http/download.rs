//! Streams a file as an HTTP response, optionally from an offset.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};

use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_replica::bundle::chunks::{self, ChunkWriter};

use crate::http::reply::{Reply, octet_stream};

const BUFFER_BYTES: usize = 64 * 1024;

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
    let mut reply = stream(permit, move |client| {
        file.seek(SeekFrom::Start(offset)).map_err(read_failure)?;
        copy(file.take(size - offset), client)
    });

    let headers = reply.headers_mut();
    headers.insert(header::ACCEPT_RANGES, HeaderValue::from_static("bytes"));
    headers.insert(header::CONTENT_LENGTH, (size - offset).into());
    if range_start.is_some()
        && let Ok(range) = format!("bytes {offset}-{}/{size}", size - 1).parse()
    {
        headers.insert(header::CONTENT_RANGE, range);
        *reply.status_mut() = StatusCode::PARTIAL_CONTENT;
    }
    reply
}

/// Streams the output of `write` as an attachment. `write` runs on a blocking thread.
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

    let mut reply = octet_stream(receiver);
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

/// Copies `file` to `client`, distinguishing read errors from write errors.
fn copy(mut file: impl Read, client: &mut impl Write) -> Result<(), Failure> {
    let write_failure = |error| chunks::into_failure(error, "sending a file");
    let mut buffer = vec![0; BUFFER_BYTES];
    loop {
        match file.read(&mut buffer) {
            Ok(0) => return client.flush().map_err(write_failure),
            Ok(length) => client.write_all(&buffer[..length]).map_err(write_failure)?,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(read_failure(error)),
        }
    }
}

fn read_failure(error: io::Error) -> Failure {
    Failure::new(
        ErrorCode::StoreDamaged,
        msg!("error-store_damaged-why", why = %error),
    )
    .hint(msg!("hint-store_damaged-why"))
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

    #[test]
    fn only_read_errors_are_reported_as_corruption() {
        let directory = File::open("/").unwrap();
        let unreadable = copy(directory, &mut io::sink()).unwrap_err();
        assert_eq!(unreadable.code(), ErrorCode::StoreDamaged);
        let mut full_client = &mut [0_u8; 2][..];
        let unwritable = copy(&b"content"[..], &mut full_client).unwrap_err();
        assert_ne!(unwritable.code(), ErrorCode::StoreDamaged);
    }
}
