//! An incoming request, and the trait that serves it.

use axum::body::{Body, Bytes};
use axum::extract::{FromRequestParts, RawPathParams, Request};
use axum::http::{HeaderMap, Uri};
use http_body_util::{BodyExt, LengthLimitError, Limited};
use kreisnetz_api::endpoint::{self, Endpoint};
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_query::Requester;

use crate::http::reply::Reply;
use crate::service::{BODY_BYTES_MAX, Node};

/// Serves an API endpoint over HTTP. Only the endpoints for files and streams implement this directly.
#[diagnostic::on_unimplemented(
    message = "the endpoint `{Self}` has no handler",
    note = "implement `Handler` in node/daemon/src/service, or `Query` in node/query"
)]
pub(super) trait Serve<K>: Endpoint {
    /// Maximum size of a JSON body.
    const BODY_BYTES_MAX: usize = BODY_BYTES_MAX;

    fn serve(
        node: Node,
        call: Call,
    ) -> impl Future<Output = Result<Reply, Failure>> + Send + 'static;
}

/// The requests that a socket accepts.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum Access {
    ReadOnly,
    Full,
}

/// A request that matched a route but is not parsed yet.
pub(super) struct Call {
    access: Access,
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
        access: Access,
        expected: endpoint::Body,
        limit: usize,
    ) -> Result<Self, Failure> {
        let (mut parts, body) = request.into_parts();
        let Ok(parameters) = RawPathParams::from_request_parts(&mut parts, &()).await else {
            return Err(
                failure!("error-usage-query_value", field = "path", value = %parts.uri.path()),
            );
        };

        let (json, stream) = match expected {
            endpoint::Body::Json => (read_body(body, limit).await?, Body::empty()),
            endpoint::Body::None | endpoint::Body::Bundle => (Bytes::new(), body),
        };

        Ok(Self {
            access,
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

    /// Returns who asks for files. Fails if a read-only client wants to override a recall.
    pub(super) fn requester(&self, despite_recall: bool) -> Result<Requester, Failure> {
        match self.access {
            Access::Full => Ok(Requester::Owner { despite_recall }),
            Access::ReadOnly if despite_recall => Err(ErrorCode::PermissionDenied.into()),
            Access::ReadOnly => Ok(Requester::Anybody),
        }
    }

    pub(super) fn parse<E: Endpoint>(&self) -> Result<E, Failure> {
        if E::ROUTE.body != endpoint::Body::Json {
            return E::from_uri(&self.path_parameters, self.uri.query().unwrap_or_default());
        }
        E::from_json(&self.path_parameters, &self.json)
    }
}

async fn read_body(body: Body, limit: usize) -> Result<Bytes, Failure> {
    match Limited::new(body, limit).collect().await {
        Ok(body) => Ok(body.to_bytes()),
        Err(error) if error.is::<LengthLimitError>() => {
            Err(failure!("error-too_large-limit", %limit))
        }
        Err(error) => Err(failure!("error-usage-body", what = %error)),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn body_size_is_limited() {
        assert_eq!(read_body("1234".into(), 4).await.unwrap(), "1234");
        let failure = read_body("12345".into(), 4).await.unwrap_err();
        assert_eq!(failure.code(), ErrorCode::TooLarge);
    }
}
