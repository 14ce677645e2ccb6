//! Builds HTTP responses from results and errors.

use axum::body::Body;
use axum::http::{HeaderValue, Response, StatusCode, header};
use futures::stream;
use kreisnetz_api::ApiResponse;
use kreisnetz_api::endpoint::{Cbor, Json};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_replica::bundle::chunks::Chunk;
use serde::Serialize;
use tokio::sync::mpsc;

const JSON: &str = "application/json";
/// Value of `Retry-After` on 503 responses.
const RETRY_AFTER_SECONDS: u64 = 1;

pub(crate) type Reply = Response<Body>;

/// A value that an API endpoint can return as its HTTP response.
pub(crate) trait IntoReply {
    fn into_reply(self) -> Reply;
}

impl<T: Serialize> IntoReply for ApiResponse<T> {
    fn into_reply(self) -> Reply {
        document(StatusCode::OK, &self)
    }
}

impl IntoReply for Json {
    fn into_reply(self) -> Reply {
        with_type(StatusCode::OK, JSON, self.0)
    }
}

impl IntoReply for Cbor {
    fn into_reply(self) -> Reply {
        with_type(StatusCode::OK, "application/cbor", self.0)
    }
}

impl IntoReply for Reply {
    fn into_reply(self) -> Reply {
        self
    }
}

impl<T: IntoReply> IntoReply for Result<T, Failure> {
    fn into_reply(self) -> Reply {
        self.map_or_else(|failure| error(&failure), T::into_reply)
    }
}

/// Returns a JSON error response, with `failure` attached as an extension.
pub(crate) fn error(failure: &Failure) -> Reply {
    let status =
        StatusCode::from_u16(failure.http_status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let mut reply = document(status, failure);
    reply.extensions_mut().insert(failure.clone());
    if status == StatusCode::SERVICE_UNAVAILABLE {
        reply
            .headers_mut()
            .insert(header::RETRY_AFTER, HeaderValue::from(RETRY_AFTER_SECONDS));
    }
    reply
}

/// Returns the response for too many concurrent requests.
pub(crate) fn busy() -> Reply {
    error(&Failure::from(ErrorCode::NodeBusy))
}

/// Returns a JSON response with the given status.
pub(crate) fn document<T: Serialize>(status: StatusCode, document: &T) -> Reply {
    match serde_json::to_vec(document) {
        Ok(bytes) => with_type(status, JSON, bytes),
        Err(cause) => error(&Failure::internal(format!("encoding a response: {cause}"))),
    }
}

/// Streams `chunks` as the response body. An error truncates it.
pub(crate) fn octet_stream(mut chunks: mpsc::Receiver<Chunk>) -> Reply {
    let body = Body::from_stream(stream::poll_fn(move |context| chunks.poll_recv(context)));
    with_type(StatusCode::OK, "application/octet-stream", body)
}

pub(crate) fn with_type(status: StatusCode, media_type: &str, body: impl Into<Body>) -> Reply {
    let mut reply = Response::new(body.into());
    *reply.status_mut() = status;
    if let Ok(media_type) = HeaderValue::from_str(media_type) {
        reply.headers_mut().insert(header::CONTENT_TYPE, media_type);
    }
    reply
}
