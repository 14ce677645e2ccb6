//! gzip compression and conditional requests via `ETag`.

use std::io::{self, Write};

use axum::body::{Body, Bytes, HttpBody, to_bytes};
use axum::extract::Request;
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use axum::middleware::Next;
use flate2::Compression;
use flate2::write::GzEncoder;
use kreisnetz_api::failure::Failure;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::Digest;

use crate::http::reply::{self, Reply};

/// Minimum size of a body that is worth compressing.
const COMPRESSED_BYTES_MIN: usize = 256;

/// Response extension containing the precompressed body.
#[derive(Clone)]
pub(super) struct Gzipped(Bytes);

impl Gzipped {
    pub(super) fn compress(bytes: &[u8]) -> io::Result<Self> {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
        encoder.write_all(bytes)?;
        Ok(Self(encoder.finish()?.into()))
    }
}

/// Middleware that adds an `ETag` and compresses the body. Skips streams and errors.
pub(super) async fn encode(request: Request, next: Next) -> Reply {
    let request_headers = request.headers().clone();
    let response = next.run(request).await;
    if response.body().size_hint().exact().is_none()
        || response.extensions().get::<Failure>().is_some()
    {
        return response;
    }
    encode_response(&request_headers, response)
        .await
        .unwrap_or_else(|failure| reply::error(&failure))
}

async fn encode_response(request_headers: &HeaderMap, response: Reply) -> Result<Reply, Failure> {
    let (mut head, body) = response.into_parts();
    // No limit needed: we produced the body and it is already in memory.
    let mut body = to_bytes(body, usize::MAX)
        .await
        .map_err(Failure::internal)?;
    head.headers.remove(header::CONTENT_LENGTH);
    head.headers
        .append(header::VARY, HeaderValue::from_static("Accept-Encoding"));

    if head.status == StatusCode::OK {
        // The tag is weak because both encodings share it (RFC 9110, 8.8.1).
        let tag = format!("\"{:.32}\"", Digest::of(&body).to_string());
        let weak = HeaderValue::try_from(format!("W/{tag}")).map_err(Failure::internal)?;
        head.headers.insert(header::ETAG, weak);
        if header_items(request_headers, header::IF_NONE_MATCH)
            .any(|candidate| candidate == "*" || candidate.trim_start_matches("W/") == tag)
        {
            head.status = StatusCode::NOT_MODIFIED;
            return Ok(Reply::from_parts(head, Body::empty()));
        }
    }

    if body.len() >= COMPRESSED_BYTES_MIN && accepts_gzip(request_headers) {
        let plain = body.clone();
        let Gzipped(compressed) = match head.extensions.remove() {
            Some(compressed) => compressed,
            None => spawn_blocking(move || Gzipped::compress(&plain))
                .await
                .map_err(Failure::internal)?
                .map_err(Failure::internal)?,
        };
        if compressed.len() < body.len() {
            head.headers
                .insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
            body = compressed;
        }
    }

    Ok(Reply::from_parts(head, body.into()))
}

/// Whether `Accept-Encoding` lists gzip with a non-zero weight (RFC 9110, 12.5.3).
fn accepts_gzip(request_headers: &HeaderMap) -> bool {
    header_items(request_headers, header::ACCEPT_ENCODING).any(|item| {
        let (coding, weight) = item.split_once(';').unwrap_or((item, "q=1"));
        let weight = weight
            .split_once('=')
            .and_then(|(_, number)| number.parse::<f32>().ok());
        coding.trim().eq_ignore_ascii_case("gzip") && weight > Some(0.0)
    })
}

fn header_items(headers: &HeaderMap, name: HeaderName) -> impl Iterator<Item = &str> {
    headers
        .get_all(name)
        .into_iter()
        .filter_map(|line| line.to_str().ok())
        .flat_map(|line| line.split(','))
        .map(str::trim)
}
