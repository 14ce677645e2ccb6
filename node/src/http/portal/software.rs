//! Serves software entries and their publiccode.yml in the format of the Developers Italia API
//! (`software-catalog-api.oas.yaml`).
//!
//! An entry that lacks a required field is left out. Optional fields without a value are omitted
//! rather than set to `null`. The API is exposed to the internet, so it ignores the local allowlist.

use axum::body::Body;
use axum::extract::{Path, State};
use axum::http::{HeaderValue, StatusCode, Uri, header};
use axum::response::Response;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use serde::Serialize;

use super::SharedState;
use crate::http::reply;
use kreisnetz_query::{PageRequest, QueryView, page};

/// Maximum length of a problem's `title`, in characters. `DETAIL_MAX` is the limit for `detail`.
const TITLE_MAX: usize = 255;
const DETAIL_MAX: usize = 2048;

/// Problem details (RFC 9457).
#[derive(Serialize)]
struct Problem {
    title: String,
    detail: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    status: Option<u16>,
}

pub(super) async fn list(State(shared): SharedState, uri: Uri) -> Response {
    let read = move |catalogs: &QueryView| catalogs.software(&PageRequest::parse(uri.query())?);
    reply::json(shared.read_for_portals(read).await)
}

pub(super) async fn get(State(shared): SharedState, Path(id): Path<String>, uri: Uri) -> Response {
    let read = move |catalogs: &QueryView| {
        page::reject_parameters(uri.query())?;
        catalogs.software_by_id(&id)?.ok_or_else(|| not_found(&id))
    };
    reply::json(shared.read_for_portals(read).await)
}

pub(super) async fn publishers(State(shared): SharedState, uri: Uri) -> Response {
    let read = move |catalogs: &QueryView| {
        let request = PageRequest::parse(uri.query())?;
        if request.url.is_some() {
            let known = "all, from, page[after], page[before], page[size], to";
            return Err(page::unknown_parameter("url", known));
        }
        catalogs.software_publishers(&request)
    };
    reply::json(shared.read_for_portals(read).await)
}

pub(super) async fn publisher(
    State(shared): SharedState,
    Path(id): Path<String>,
    uri: Uri,
) -> Response {
    let read = move |catalogs: &QueryView| {
        page::reject_parameters(uri.query())?;
        catalogs
            .software_publisher(&id)?
            .ok_or_else(|| not_found(&id))
    };
    reply::json(shared.read_for_portals(read).await)
}

fn not_found(id: &str) -> Failure {
    Failure::new(ErrorCode::NotFound).with("ref", id)
}

/// Rewrites an error response in the format of the Developers Italia API.
pub(super) fn to_problem_details(mut response: Response) -> Response {
    let Some(failure) = response.extensions_mut().remove::<Failure>() else {
        return response;
    };
    if response.status() == StatusCode::BAD_REQUEST {
        *response.status_mut() = StatusCode::UNPROCESSABLE_ENTITY;
    }
    let message = |failure: &Failure, limit: usize| {
        failure
            .message(Language::English)
            .chars()
            .take(limit)
            .collect()
    };
    let problem = Problem {
        title: message(&Failure::new(failure.code()), TITLE_MAX),
        detail: message(&failure, DETAIL_MAX),
        status: response
            .status()
            .is_client_error()
            .then(|| response.status().as_u16()),
    };
    response.headers_mut().remove(header::CONTENT_LENGTH);
    *response.body_mut() = Body::from(serde_json::to_vec(&problem).unwrap_or_default());
    response.headers_mut().insert(
        header::CONTENT_TYPE,
        HeaderValue::from_static("application/problem+json"),
    );
    response
}
