//! The types that describe an endpoint of the control API.
//!
//! The endpoints themselves are listed in the table at the top of `request.rs`. The server's
//! routes, the client and the OpenAPI document are all derived from that table.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::failure::{Failure, failure};
use crate::i18n::msg;
use crate::uri;

/// The header with the program's version, in the command line's requests and in all responses.
pub const VERSION_HEADER: &str = "kreisnetz-version";
pub const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Returns the error of a command whose version is not that of the running node.
pub fn other_version() -> Failure {
    failure!("error-home_in_use-version").hint(msg!("hint-home_in_use-version"))
}

/// A request of the control API, paired with its route and its response.
pub trait Endpoint: Serialize + DeserializeOwned + Send + Sync + 'static {
    const ROUTE: Route;
    /// Summary of the endpoint, taken from its doc comment in the `endpoints!` table.
    const SUMMARY: &'static str;

    /// The body of a successful response.
    type Response: Send + 'static;
    /// The marker type from [`kind`] that selects how the node handles this endpoint.
    type Kind;

    /// Returns a command that shows whether the request took effect.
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

/// Marker types that specify how the node handles an endpoint.
pub mod kind {
    /// Marks a query endpoint, which works even while the node is stopped.
    #[derive(Debug)]
    pub enum Query {}

    /// Marks an endpoint that requires a running node.
    #[derive(Debug)]
    pub enum Operation {}

    /// Marks an endpoint whose request or response is a stream.
    #[derive(Debug)]
    pub enum Stream {}
}

/// A visitor for [`visit_endpoints`](crate::visit_endpoints).
pub trait Visit<E: Endpoint> {
    fn visit(&mut self);
}

/// The HTTP method of a route.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Method {
    /// A GET route, served on every socket.
    Get,
    /// A POST route, served only on `control.sock`.
    Post,
}

/// The type of a request's body.
///
/// Requests without a JSON body send their fields as query parameters.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Body {
    None,
    Json,
    /// A bundle, which is a file that contains several catalogs.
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
    /// Whether a request may stay open for a long time. Long requests may use at most half of a
    /// socket's request slots.
    pub long: bool,
}

impl Route {
    pub const fn get(path: &'static str) -> Self {
        Self {
            method: Method::Get,
            path,
            body: Body::None,
            long: false,
        }
    }

    /// Creates a POST route with a JSON body.
    pub const fn post(path: &'static str) -> Self {
        Self {
            method: Method::Post,
            body: Body::Json,
            ..Self::get(path)
        }
    }

    pub const fn body(self, body: Body) -> Self {
        Self { body, ..self }
    }

    pub const fn long(mut self) -> Self {
        self.long = true;
        self
    }
}

/// A raw JSON response, without an `ApiResponse` wrapper.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Json(pub Vec<u8>);

/// An `application/cbor` response.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Cbor(pub Vec<u8>);

/// Marks a response that streams a bundle of catalogs.
#[derive(Debug)]
pub enum Bundle {}

/// Marks a response that streams a tar archive.
#[derive(Debug)]
pub enum Tar {}

/// Marks a response that streams several files, with nothing between them.
#[derive(Debug)]
pub enum Concatenated {}

/// Marks a response that streams a file and supports `Range: bytes=N-`.
#[derive(Debug)]
pub enum Download {}

/// Implements [`Endpoint`] for each listed request type, and defines `visit_endpoints`.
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
