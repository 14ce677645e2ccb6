//! An incoming request, and the trait that serves it.

use axum::body::{Body, Bytes};
use axum::extract::{FromRequestParts, RawPathParams, Request};
use axum::http::{HeaderMap, Uri, header};
use http_body_util::{BodyExt, LengthLimitError, Limited};
use kreisnetz_api::ExpectedHead;
use kreisnetz_api::endpoint::{self, Endpoint};
use kreisnetz_api::failure::{ErrorCode, Failure};

use crate::http::reply::Reply;
use crate::service::{BODY_BYTES_MAX, Node};

/// Serves an API endpoint over HTTP. Only streaming endpoints implement this directly.
#[diagnostic::on_unimplemented(
    message = "the endpoint `{Self}` has no handler",
    note = "implement `Handler` in node/src/service, or `Query` in crates/query"
)]
pub(super) trait Serve<K>: Endpoint {
    /// Maximum size of a JSON body.
    const BODY_BYTES_MAX: usize = BODY_BYTES_MAX;

    fn serve(
        node: Node,
        call: Call,
    ) -> impl Future<Output = Result<Reply, Failure>> + Send + 'static;
}

/// A request that matched a route but is not parsed yet.
pub(super) struct Call {
    path_parameters: Vec<(String, String)>,
    uri: Uri,
    pub(super) headers: HeaderMap,
    /// The request body if the route expects JSON. Otherwise empty.
    json: Bytes,
    /// The request body as a stream, for routes that do not expect JSON.
    pub(super) stream: Body,
}

impl Call {
    /// Decodes the path and, if the route expects JSON, reads a body of up to `limit` bytes.
    pub(super) async fn receive(
        request: Request,
        expected: endpoint::Body,
        limit: usize,
    ) -> Result<Self, Failure> {
        let (mut parts, body) = request.into_parts();
        let Ok(parameters) = RawPathParams::from_request_parts(&mut parts, &()).await else {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("query_value")
                .with("field", "path")
                .with("value", parts.uri.path()));
        };
        let (json, stream) = match expected {
            endpoint::Body::Json => (read_body(body, limit).await?, Body::empty()),
            endpoint::Body::None | endpoint::Body::Bundle => (Bytes::new(), body),
        };
        Ok(Self {
            path_parameters: parameters
                .iter()
                .map(|(name, value)| (name.to_owned(), value.to_owned()))
                .collect(),
            uri: parts.uri,
            headers: parts.headers,
            json,
            stream,
        })
    }

    pub(super) fn parse<E: Endpoint>(&self) -> Result<E, Failure> {
        if E::ROUTE.body != endpoint::Body::Json {
            return E::from_uri(&self.path_parameters, self.uri.query().unwrap_or_default());
        }
        let request = E::from_json(&self.path_parameters, &self.json)?;
        if E::ROUTE.conditional
            && let Some(expected) = if_match(&self.headers)?
        {
            return request.with_field("expect", expected);
        }
        Ok(request)
    }
}

async fn read_body(body: Body, limit: usize) -> Result<Bytes, Failure> {
    match Limited::new(body, limit).collect().await {
        Ok(body) => Ok(body.to_bytes()),
        Err(error) if error.is::<LengthLimitError>() => {
            Err(Failure::new(ErrorCode::TooLarge).with("limit", limit))
        }
        Err(error) => Err(Failure::new(ErrorCode::Usage)
            .detail("body")
            .with("what", error)),
    }
}

/// Parses the expected catalog version from the header `If-Match: "<epoch>.<seq>"`.
fn if_match(headers: &HeaderMap) -> Result<Option<ExpectedHead>, Failure> {
    let Some(value) = headers.get(header::IF_MATCH) else {
        return Ok(None);
    };
    let text = value.to_str().ok();
    let expected = text.and_then(|text| text.trim_matches('"').parse().ok());
    expected.map(Some).ok_or_else(|| invalid_header("If-Match"))
}

fn invalid_header(name: &str) -> Failure {
    Failure::new(ErrorCode::Usage)
        .detail("header")
        .with("header", name)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use axum::http::HeaderValue;
    use kreisnetz_api::{AdoptRequest, WithdrawRequest};

    use super::*;

    fn with_if_match(value: &'static str, json: &'static str) -> Call {
        Call {
            path_parameters: Vec::new(),
            uri: Uri::default(),
            headers: HeaderMap::from_iter([(header::IF_MATCH, HeaderValue::from_static(value))]),
            json: json.into(),
            stream: Body::empty(),
        }
    }

    #[test]
    fn precondition_header_overrides_request_body() {
        let call = with_if_match("\"7.2\"", r#"{"expect": 1}"#);
        assert_eq!(
            call.parse::<WithdrawRequest>().unwrap().expect,
            Some(ExpectedHead::Position { epoch: 7, seq: 2 })
        );
        let invalid = with_if_match("\"x.2\"", "{}");
        assert!(invalid.parse::<WithdrawRequest>().is_err());
        assert!(invalid.parse::<AdoptRequest>().is_ok());
    }

    #[tokio::test]
    async fn body_size_is_limited() {
        assert_eq!(read_body("1234".into(), 4).await.unwrap(), "1234");
        let failure = read_body("12345".into(), 4).await.unwrap_err();
        assert_eq!(failure.code(), ErrorCode::TooLarge);
    }
}
