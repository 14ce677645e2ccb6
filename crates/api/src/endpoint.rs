//! The types that describe an endpoint of the control API.
//!
//! The endpoints themselves are listed in the table at the top of `request.rs`. The server's
//! routes, the client and the OpenAPI document are all derived from that table.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::failure::Failure;
use crate::uri;

/// A request of the control API, paired with its route and its response.
pub trait Endpoint: Serialize + DeserializeOwned + Send + Sync + 'static {
    const ROUTE: Route;
    /// The doc comment of the endpoint's row in the table.
    const SUMMARY: &'static str;

    /// The body of a successful response.
    type Response: Send + 'static;
    /// One of the markers in [`kind`].
    type Kind;

    /// Returns a command that the user can run to see whether this request took effect, in case the
    /// response is lost.
    ///
    /// Returns `None` if the request is safe to repeat.
    fn check_command(&self) -> Option<Vec<String>> {
        None
    }

    /// Returns the path and query string. Fields with default values are omitted.
    fn to_uri(&self) -> String {
        let (path, rest) = uri::fill_path(Self::ROUTE.path, uri::fields(self));
        match Self::ROUTE.body {
            Body::Json => path,
            Body::None | Body::Bundle => uri::with_query(path, rest, &uri::defaults::<Self>()),
        }
    }

    /// Parses a request from its decoded path parameters and its query string.
    ///
    /// - Repeated parameters form a list.
    /// - `-` in a name is read as `_`.
    /// - An empty value sets a boolean to true. For other types it is ignored.
    ///
    /// # Errors
    ///
    /// `unknown_field` for an unknown parameter, `usage` for an invalid value, and `too_large`.
    fn from_uri(path: &[(String, String)], query: &str) -> Result<Self, Failure> {
        uri::parse(path, query)
    }

    /// Parses a request from its decoded path parameters and its JSON body.
    ///
    /// # Errors
    ///
    /// `usage` if the body is invalid.
    fn from_json(path: &[(String, String)], body: &[u8]) -> Result<Self, Failure> {
        // serde would read `[]` as a struct with all defaults.
        if body.trim_ascii_start().starts_with(b"[") {
            return Err(uri::invalid_body(serde::de::Error::custom(
                "expected an object",
            )));
        }
        let request = serde_json::from_slice(body).map_err(uri::invalid_body)?;
        uri::path_fields(path)
            .into_iter()
            .try_fold(request, |request: Self, (name, value)| {
                request.with_field(&name, value)
            })
    }

    /// Overrides the field whose JSON name is `name`.
    ///
    /// # Errors
    ///
    /// `usage` if there is no such field, or if the field has a different type.
    fn with_field(self, name: &str, value: impl Serialize) -> Result<Self, Failure> {
        let mut fields = uri::fields(&self);
        let value = serde_json::to_value(value).map_err(uri::invalid_body)?;
        fields.insert(name.to_owned(), value);
        serde_json::from_value(fields.into()).map_err(uri::invalid_body)
    }
}

/// Markers that select the trait through which the node handles an endpoint.
pub mod kind {
    /// Handled by `kreisnetz_query::Query`. Such an endpoint also works while the node is stopped.
    #[derive(Debug)]
    pub enum Query {}

    /// Handled by a `Handler` in `node/src/service`.
    #[derive(Debug)]
    pub enum Operation {}

    /// The request or the response is a stream. Such an endpoint has its own function in the server
    /// and in the client.
    #[derive(Debug)]
    pub enum Stream {}
}

/// An operation on endpoints, applied to all of them by
/// [`visit_endpoints`](crate::visit_endpoints).
pub trait Visit<E: Endpoint> {
    fn visit(&mut self);
}

/// The HTTP method, which also determines access.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Method {
    /// Served on every socket.
    Get,
    /// Served only on `control.sock`.
    Post,
}

/// The type of a request's body. For any type other than JSON, the request's fields are sent as
/// query parameters.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Body {
    None,
    Json,
    /// A bundle of catalogs.
    Bundle,
}

/// How an endpoint maps to HTTP.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Route {
    pub method: Method,
    /// The path template. Its placeholders are filled from the request:
    ///
    /// - `{name}`: the field `name`.
    /// - `{*name}`: the field `name`, which may contain slashes.
    /// - `{county}/{slug}`: the field `ref`.
    pub path: &'static str,
    pub body: Body,
    /// Whether `Idempotency-Key` and `Accept: application/jsonl` are supported.
    pub idempotent: bool,
    /// Whether `If-Match` is supported. It overrides the field `expect`.
    pub conditional: bool,
    /// Whether the client can keep the request open for a long time. Such requests may use at most
    /// half of a socket's request slots.
    pub long: bool,
}

impl Route {
    #[must_use]
    pub const fn get(path: &'static str) -> Self {
        Self {
            method: Method::Get,
            path,
            body: Body::None,
            idempotent: false,
            conditional: false,
            long: false,
        }
    }

    /// Creates a POST route with a JSON body.
    #[must_use]
    pub const fn post(path: &'static str) -> Self {
        Self {
            method: Method::Post,
            body: Body::Json,
            ..Self::get(path)
        }
    }

    #[must_use]
    pub const fn body(self, body: Body) -> Self {
        Self { body, ..self }
    }

    #[must_use]
    pub const fn idempotent(mut self) -> Self {
        self.idempotent = true;
        self
    }

    #[must_use]
    pub const fn conditional(mut self) -> Self {
        self.conditional = true;
        self
    }

    #[must_use]
    pub const fn long(mut self) -> Self {
        self.long = true;
        self
    }
}

/// A JSON response without the usual envelope, already serialised.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Json(pub Vec<u8>);

/// An `application/cbor` response.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Cbor(pub Vec<u8>);

/// An `application/yaml` response (RFC 9512).
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Yaml(pub Vec<u8>);

/// An RDF response.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Rdf {
    pub bytes: Vec<u8>,
    /// Media type of the requested format.
    pub media_type: String,
    /// Number of files omitted because their publisher's `node` entry has no `export_url`.
    pub left_out: usize,
}

/// Marks a response that streams a bundle of catalogs.
#[derive(Debug)]
pub enum Bundle {}

/// Marks a response that streams a file and supports `Range: bytes=N-`.
#[derive(Debug)]
pub enum Download {}

/// Implements [`Endpoint`] for each row of the table, and defines `visit_endpoints`.
macro_rules! endpoints {
    ($($kind:ident { $(
        $(#[doc = $summary:literal])+
        $request:ident => $response:ty, $route:expr $(, check: $check:expr)?;
    )+ })+) => {
        $($(impl $crate::endpoint::Endpoint for $request {
            const ROUTE: $crate::endpoint::Route = $route;
            const SUMMARY: &'static str = concat!($($summary),+).trim_ascii();
            type Response = $response;
            type Kind = $crate::endpoint::kind::$kind;

            $(fn check_command(&self) -> Option<Vec<String>> {
                let check: fn(&Self) -> Option<Vec<String>> = $check;
                check(self)
            })?
        })+)+

        /// Calls `visitor` once for each endpoint. Fails to compile unless the visitor supports
        /// every endpoint.
        pub fn visit_endpoints<V>(visitor: &mut V)
        where
            $($(V: $crate::endpoint::Visit<$request>,)+)+
        {
            $($(<V as $crate::endpoint::Visit<$request>>::visit(visitor);)+)+
        }
    };
}
pub(crate) use endpoints;
