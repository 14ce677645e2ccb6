//! Builds HTTP responses from results and errors.

use axum::body::Body;
use axum::http::{HeaderValue, Response, StatusCode, header};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Event, Moment};
use serde::Serialize;

/// Value of `Retry-After` on 503 responses.
pub(crate) const RETRY_AFTER_SECONDS: u64 = 1;

pub(crate) type Reply = Response<Body>;

/// Returns a JSON response, or an error response for `Err`.
pub(crate) fn json<T: Serialize>(document: Result<T, Failure>) -> Reply {
    match document {
        Ok(document) => body(StatusCode::OK, "application/json", &document),
        Err(failure) => failed(&failure),
    }
}

/// Returns a JSON error response with the status for the error code.
///
/// The `Failure` is attached as an extension, so that middleware can reformat it.
pub(crate) fn failed(failure: &Failure) -> Reply {
    let status =
        StatusCode::from_u16(failure.http_status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let mut reply = body(status, "application/json", failure);
    reply.extensions_mut().insert(failure.clone());
    if status == StatusCode::SERVICE_UNAVAILABLE {
        reply
            .headers_mut()
            .insert(header::RETRY_AFTER, HeaderValue::from(RETRY_AFTER_SECONDS));
    }
    reply
}

/// Returns a CBOR response, or an error response for `Err`.
pub(crate) fn cbor(bytes: Result<Vec<u8>, Failure>) -> Reply {
    match bytes {
        Ok(bytes) => with_type(StatusCode::OK, "application/cbor", bytes),
        Err(failure) => failed(&failure),
    }
}

/// Returns a response of two JSON lines: `start` and `summary`.
pub(crate) fn lines<T: Serialize>(command: &str, answer: &kreisnetz_api::Answer<T>) -> Reply {
    let at = Moment::now();
    let start = Event::Start {
        at,
        schema: format!("kreisnetz.{command}.events/1"),
        command: command.to_owned(),
    };
    let last = Event::Summary {
        at,
        data: serde_json::to_value(&answer.data).unwrap_or_default(),
    };
    let text: String = [start, last]
        .iter()
        .filter_map(|event| serde_json::to_string(event).ok())
        .map(|line| line + "\n")
        .collect();
    with_type(StatusCode::OK, "application/jsonl", text.into_bytes())
}

/// Returns a JSON response with the given status.
pub(crate) fn document<T: Serialize>(status: StatusCode, document: &T) -> Reply {
    body(status, "application/json", document)
}

fn body<T: Serialize>(status: StatusCode, kind: &'static str, document: &T) -> Reply {
    match serde_json::to_vec(document) {
        Ok(bytes) => with_type(status, kind, bytes),
        Err(error) => failed(&Failure::internal(format!("writing an answer: {error}"))),
    }
}

pub(crate) fn with_type(status: StatusCode, kind: &'static str, bytes: Vec<u8>) -> Reply {
    let mut reply = Response::new(Body::from(bytes));
    *reply.status_mut() = status;
    reply
        .headers_mut()
        .insert(header::CONTENT_TYPE, HeaderValue::from_static(kind));
    reply
}

/// Returns the response for too many concurrent requests.
pub(crate) fn busy() -> Reply {
    failed(&Failure::new(ErrorCode::NodeBusy))
}
