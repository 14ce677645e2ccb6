//! Parses the path, query, headers and body of a request.

use axum::body::Bytes;
use axum::http::{HeaderMap, Uri, header};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Expected, Query};
use serde::de::DeserializeOwned;

use super::idempotency::KEY_BYTES_MAX;

/// Path segment that refers to the node's own county.
const SELF: &str = "self";

pub(super) fn parameters<Q: Query>(uri: &Uri) -> Result<Q, Failure> {
    Q::from_query(uri.query().unwrap_or_default())
}

pub(super) fn wants_lines(headers: &HeaderMap) -> bool {
    headers
        .get(header::ACCEPT)
        .is_some_and(|accept| accept.as_bytes() == b"application/jsonl")
}

pub(super) fn read<Q: DeserializeOwned>(body: &Bytes) -> Result<Q, Failure> {
    serde_json::from_slice(body).map_err(|error| {
        Failure::new(ErrorCode::Usage)
            .detail("body")
            .with("what", error)
    })
}

pub(super) fn idempotency_key(headers: &HeaderMap) -> Result<Option<String>, Failure> {
    let Some(key) = headers.get("idempotency-key") else {
        return Ok(None);
    };
    match key.to_str() {
        Ok(key) if (1..=KEY_BYTES_MAX).contains(&key.len()) => Ok(Some(key.to_owned())),
        _ => Err(Failure::new(ErrorCode::Usage)
            .detail("header")
            .with("header", "Idempotency-Key")),
    }
}

/// Parses `If-Match: "<epoch>.<seq>"`, the equivalent of `--expect`.
pub(super) fn expected(headers: &HeaderMap) -> Result<Option<Expected>, Failure> {
    let Some(value) = headers.get(header::IF_MATCH) else {
        return Ok(None);
    };
    let text = value.to_str().ok();
    let expected = text.and_then(|text| text.trim_matches('"').parse().ok());
    expected.map(Some).ok_or_else(|| {
        Failure::new(ErrorCode::Usage)
            .detail("header")
            .with("header", "If-Match")
    })
}

pub(super) fn reference((county, slug): (String, String)) -> String {
    if county == SELF {
        slug
    } else {
        format!("{county}/{slug}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn if_match_keeps_the_epoch() {
        let parse = |text| {
            let header = (header::IF_MATCH, header::HeaderValue::from_static(text));
            expected(&HeaderMap::from_iter([header])).ok()
        };
        assert_eq!(
            parse("\"7.2\""),
            Some(Some(Expected::Position { epoch: 7, seq: 2 }))
        );
        assert_eq!(parse("\"x.2\""), None);
    }
}
