//! Serves the county's own catalog as RDF: paginated datasets and services, and individual entries
//! with their files.

use std::sync::Arc;

use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use kreisnetz_api::endpoint::Rdf;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{CatalogueRequest, FileRequest, ProofRequest};
use kreisnetz_entries::Slug;
use kreisnetz_interop::dcat::{Format, Profile};

use super::Owned;
use crate::http::download;
use crate::http::reply::{self, IntoReply};
use crate::service::Handler;
use kreisnetz_query::page;

/// Alias for the node's own publisher.
const OWN: &str = "self";
/// Extension of an entry's proof, which its RDF record links to.
const PROOF: &str = "proof";

/// Serves the catalog of datasets or of services.
///
/// The extension selects the format. A URL without one identifies the catalog itself and uses
/// content negotiation.
pub(super) async fn catalogue(
    State(shared): Owned,
    Path(document): Path<String>,
    uri: Uri,
    headers: HeaderMap,
) -> Response {
    let (name, ending) = parted(&document);
    let (Some(profile), Some(format)) = (profile(name), format(ending, &headers)) else {
        return reply::failed(&unknown(&document));
    };
    let answer = async {
        let after = Some(after(uri.query())?);
        shared
            .node
            .query(CatalogueRequest {
                after,
                ..of_self(profile, format)
            })
            .await
    };
    let answer = answer.await;
    if let Ok(Rdf {
        left_out: files @ 1..,
        ..
    }) = answer
    {
        tracing::warn!(
            event = "dcat_incomplete",
            files,
            "the DCAT catalog omits files and their datasets; set export_url in drafts/node.toml and publish"
        );
    }
    written(answer, format)
}

/// Serves one entry at the URL by which other catalogs refer to it. The format is selected by the
/// extension, or else by `Accept`.
pub(super) async fn entry(
    State(shared): Owned,
    Path(document): Path<String>,
    uri: Uri,
    headers: HeaderMap,
) -> Response {
    if let Err(failure) = page::none(uri.query()) {
        return reply::failed(&failure);
    }
    let (slug, ending) = parted(&document);
    if ending == Some(PROOF) {
        let reference = slug.to_owned();
        return ProofRequest { reference }
            .handle(&shared.node)
            .await
            .into_reply();
    }
    let Some(format) = format(ending, &headers) else {
        return reply::failed(&unknown(&document));
    };
    let request = CatalogueRequest {
        slug: Some(slug.to_owned()),
        ..of_self(Profile::Full, format)
    };
    written(shared.node.query(request).await, format)
}

/// Serves an asset file at the download URL given in its RDF record. Supports `Range: bytes=N-`.
pub(super) async fn file(
    State(shared): Owned,
    Path((slug, path)): Path<(String, String)>,
    uri: Uri,
    headers: HeaderMap,
) -> Response {
    if let Err(failure) = page::none(uri.query()) {
        return reply::failed(&failure);
    }
    let Ok(place) = Arc::clone(&shared.downloads).try_acquire_owned() else {
        return reply::busy();
    };
    let request = FileRequest {
        reference: format!("{OWN}/{slug}"),
        entry: None,
        path,
    };
    match shared.node.open_file(request).await {
        Ok((file, size)) => download::reply(file, size, &headers, place),
        Err(failure) => reply::failed(&failure),
    }
}

fn of_self(profile: Profile, format: Format) -> CatalogueRequest {
    CatalogueRequest {
        profile: Some(profile.name().to_owned()),
        format: Some(format.name().to_owned()),
        publisher: vec![OWN.to_owned()],
        ..CatalogueRequest::default()
    }
}

fn written(rdf: Result<Rdf, Failure>, format: Format) -> Response {
    match rdf {
        // CKAN chooses its parser by media type alone.
        Ok(rdf) => (
            [(header::VARY, "Accept")],
            reply::with_type(StatusCode::OK, format.media_type(), rdf.bytes),
        )
            .into_response(),
        Err(failure) => reply::failed(&failure),
    }
}

fn unknown(document: &str) -> Failure {
    Failure::new(ErrorCode::NotFound)
        .detail("route")
        .with("route", format!("GET /dcat/{document}"))
}

fn profile(document: &str) -> Option<Profile> {
    Profile::ALL
        .into_iter()
        .find(|profile| profile.document() == Some(document))
}

/// Splits a document name into stem and extension.
fn parted(document: &str) -> (&str, Option<&str>) {
    document
        .split_once('.')
        .map_or((document, None), |(name, ending)| (name, Some(ending)))
}

/// Selects the format by extension, or by `Accept` if there is none. Returns `None` for an unknown
/// extension.
fn format(ending: Option<&str>, headers: &HeaderMap) -> Option<Format> {
    let Some(ending) = ending else {
        return Some(taken(headers));
    };
    Format::ALL
        .into_iter()
        .find(|format| format.ending() == ending)
}

/// Returns the first supported format in `Accept`, defaulting to Turtle. Weights are ignored, since
/// all formats carry the same data.
fn taken(headers: &HeaderMap) -> Format {
    let accepts = headers
        .get(header::ACCEPT)
        .and_then(|accept| accept.to_str().ok())
        .unwrap_or_default();
    let mut named = accepts.split(',').filter_map(|range| {
        let kind = range.split(';').next().unwrap_or_default().trim();
        Format::ALL
            .into_iter()
            .find(|format| format.media_type() == kind)
    });
    named.next().unwrap_or_default()
}

/// Parses the pagination cursor `after`, a slug that is empty for the first page. Any other
/// parameter is an error.
fn after(query: Option<&str>) -> Result<String, Failure> {
    let mut after = String::new();
    for (name, value) in page::parameters(query) {
        if name != "after" {
            return Err(page::unknown(&name, "after"));
        }
        if !value.is_empty() && value.parse::<Slug>().is_err() {
            return Err(page::wrong("after", &value, "a-z 0-9 -"));
        }
        after = value.into_owned();
    }
    Ok(after)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    #[test]
    fn document_name_selects_profile_and_format() {
        let format = |ending| format(Some(ending), &HeaderMap::new());
        assert_eq!(
            (profile("catalog"), format("ttl")),
            (Some(Profile::De3), Some(Format::Turtle))
        );
        assert_eq!(
            (profile("services"), format("rdf").unwrap().media_type()),
            (Some(Profile::Cpsv), "application/rdf+xml")
        );
        assert!(profile("other").is_none() && format("exe").is_none());
    }

    #[test]
    fn negotiates_format() {
        for (accept, format) in [
            ("application/ld+json", Format::JsonLd),
            (
                "text/html, application/rdf+xml;q=0.9, */*;q=0.1",
                Format::RdfXml,
            ),
            ("text/html", Format::Turtle),
            ("", Format::Turtle),
        ] {
            let headers =
                HeaderMap::from_iter([(header::ACCEPT, HeaderValue::from_static(accept))]);
            assert_eq!(taken(&headers), format, "{accept}");
        }
    }

    #[test]
    fn parses_page_cursor() {
        assert_eq!(
            (
                after(None).unwrap().as_str(),
                after(Some("after=")).unwrap().as_str()
            ),
            ("", "")
        );
        assert_eq!(after(Some("after=rufbus")).unwrap(), "rufbus");
        for wrong in ["after=%20", "after=../x", "page=2"] {
            assert!(after(Some(wrong)).is_err(), "{wrong}");
        }
    }
}
