//! Serves the county's own catalog as RDF: paginated datasets, and individual ones with
//! their files.

use std::sync::Arc;

use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use kreisnetz_api::DcatRequest;
use kreisnetz_api::endpoint::Rdf;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::Slug;
use kreisnetz_interop::dcat::Format;

use super::SharedState;
use crate::http::download;
use crate::http::reply;

/// The publisher name that stands for the node's own county in queries.
const OWN: &str = "self";

/// Serves the county's catalog as RDF. The format is taken from the file
/// extension, or from the `Accept` header if there is no extension.
pub(super) async fn dcat(
    State(shared): SharedState,
    Path(document): Path<String>,
    uri: Uri,
    headers: HeaderMap,
) -> Response {
    let (name, extension) = split_extension(&document);
    if name != "catalog" {
        return reply::error(&not_found(&document));
    }
    let Some(format) = format(extension, &headers) else {
        return reply::error(&not_found(&document));
    };
    let after = match parse_cursor(uri.query()) {
        Ok(after) => after,
        Err(failure) => return reply::error(&failure),
    };

    let request = DcatRequest {
        after: Some(after),
        ..own_catalog_request(format)
    };
    let result = shared.node.query(request).await;
    if let Ok(rdf) = &result
        && rdf.left_out > 0
    {
        tracing::warn!(
            event = "dcat_incomplete",
            files = rdf.left_out,
            "the DCAT catalog omits files and their datasets; set export_url with: kreisnetz edit node"
        );
    }
    rdf_response(result, format)
}

/// Serves one dataset as RDF.
pub(super) async fn entry(
    State(shared): SharedState,
    Path(document): Path<String>,
    uri: Uri,
    headers: HeaderMap,
) -> Response {
    if let Err(failure) = reject_parameters(uri.query()) {
        return reply::error(&failure);
    }
    let (slug, extension) = split_extension(&document);
    let Ok(slug) = slug.parse::<Slug>() else {
        return reply::error(&not_found(&format!("entry/{document}")));
    };
    let Some(format) = format(extension, &headers) else {
        return reply::error(&not_found(&document));
    };

    let request = DcatRequest {
        slug: Some(slug.to_string()),
        ..own_catalog_request(format)
    };
    rdf_response(shared.node.query(request).await, format)
}

/// Serves an asset file at the download URL given in its RDF record. Supports `Range: bytes=N-`.
pub(super) async fn file(
    State(shared): SharedState,
    Path((slug, path)): Path<(String, String)>,
    uri: Uri,
    headers: HeaderMap,
) -> Response {
    if let Err(failure) = reject_parameters(uri.query()) {
        return reply::error(&failure);
    }
    let Ok(slug) = slug.parse::<Slug>() else {
        return reply::error(&not_found(&format!("entry/{slug}/files/{path}")));
    };

    let Ok(permit) = Arc::clone(&shared.downloads).try_acquire_owned() else {
        return reply::busy();
    };
    match shared.node.open_own_file(slug, path).await {
        Ok((file, size)) => download::reply(file, size, &headers, permit),
        Err(failure) => reply::error(&failure),
    }
}

fn own_catalog_request(format: Format) -> DcatRequest {
    DcatRequest {
        format: Some(format.name().to_owned()),
        publisher: vec![OWN.to_owned()],
        ..DcatRequest::default()
    }
}

fn rdf_response(rdf: Result<Rdf, Failure>, format: Format) -> Response {
    match rdf {
        // CKAN chooses its parser by media type alone.
        Ok(rdf) => (
            [(header::VARY, "Accept")],
            reply::with_type(StatusCode::OK, format.media_type(), rdf.bytes),
        )
            .into_response(),
        Err(failure) => reply::error(&failure),
    }
}

fn not_found(document: &str) -> Failure {
    Failure::new(ErrorCode::NotFound)
        .detail("route")
        .with("route", format!("GET /dcat/{document}"))
}

/// Splits a document name into stem and extension.
fn split_extension(document: &str) -> (&str, Option<&str>) {
    document
        .split_once('.')
        .map_or((document, None), |(name, extension)| {
            (name, Some(extension))
        })
}

/// Selects the format by extension, or by `Accept` if there is none. Returns `None` for an unknown
/// extension.
fn format(extension: Option<&str>, headers: &HeaderMap) -> Option<Format> {
    let Some(extension) = extension else {
        return Some(negotiate_format(headers));
    };
    Format::ALL
        .into_iter()
        .find(|format| format.extension() == extension)
}

/// Returns the first supported format in `Accept`, defaulting to Turtle. Weights are ignored.
fn negotiate_format(headers: &HeaderMap) -> Format {
    let accepts = headers
        .get(header::ACCEPT)
        .and_then(|accept| accept.to_str().ok())
        .unwrap_or_default();
    let mut supported = accepts.split(',').filter_map(|range| {
        let kind = range.split(';').next().unwrap_or_default().trim();
        Format::ALL
            .into_iter()
            .find(|format| format.media_type() == kind)
    });
    supported.next().unwrap_or_default()
}

/// Parses the pagination cursor `after`. Returns an empty string for the first page. Any other
/// query parameter is an error.
fn parse_cursor(query: Option<&str>) -> Result<String, Failure> {
    let mut after = String::new();
    for (name, value) in parameters(query) {
        // CKAN asks for the first page by number, and then follows the links.
        if (&*name, &*value) == ("page", "1") {
            continue;
        }
        if name != "after" {
            return Err(unknown_parameter(&name, "after"));
        }
        if !value.is_empty() && value.parse::<Slug>().is_err() {
            return Err(Failure::new(ErrorCode::Usage)
                .detail("values")
                .with("flag", "after")
                .with("value", &*value)
                .with("allowed", "a-z 0-9 -"));
        }
        after = value.into_owned();
    }
    Ok(after)
}

fn parameters(query: Option<&str>) -> form_urlencoded::Parse<'_> {
    form_urlencoded::parse(query.unwrap_or_default().as_bytes())
}

fn reject_parameters(query: Option<&str>) -> Result<(), Failure> {
    parameters(query)
        .next()
        .map_or(Ok(()), |(name, _)| Err(unknown_parameter(&name, "–")))
}

fn unknown_parameter(name: &str, known: &str) -> Failure {
    Failure::new(ErrorCode::UnknownField)
        .with("field", name)
        .with("known", known)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    #[test]
    fn negotiates_format() {
        for (accept, format) in [
            (
                "text/html, application/rdf+xml;q=0.9, */*;q=0.1",
                Format::RdfXml,
            ),
            ("text/html", Format::Turtle),
            ("", Format::Turtle),
        ] {
            let headers =
                HeaderMap::from_iter([(header::ACCEPT, HeaderValue::from_static(accept))]);
            assert_eq!(negotiate_format(&headers), format, "{accept}");
        }
    }

    #[test]
    fn parses_page_cursor() {
        assert_eq!(
            (
                parse_cursor(None).unwrap().as_str(),
                parse_cursor(Some("after=")).unwrap().as_str()
            ),
            ("", "")
        );
        assert_eq!(parse_cursor(Some("after=rufbus")).unwrap(), "rufbus");
        for invalid in ["after=%20", "after=../x", "page=2"] {
            assert!(parse_cursor(Some(invalid)).is_err(), "{invalid}");
        }
    }
}
