//! Serves software entries and their publiccode.yml in the format of the Developers Italia API
//! (`software-catalog-api.oas.yaml`).
//!
//! An entry that lacks a required field is left out. Optional fields without a value are omitted
//! rather than set to `null`.

use axum::body::Body;
use axum::extract::{Path, State};
use axum::http::{HeaderValue, StatusCode, Uri, header};
use axum::response::Response;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use serde::Serialize;

use super::Owned;
use crate::http::reply;
use kreisnetz_query::{PageRequest, QueryView, page};

/// Maximum lengths of `title` and `detail`, in characters.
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

pub(super) async fn list(State(shared): Owned, uri: Uri) -> Response {
    let read = move |catalogs: &QueryView| catalogs.software(&PageRequest::of(uri.query())?);
    reply::json(shared.node.read(read).await)
}

pub(super) async fn one(State(shared): Owned, Path(id): Path<String>, uri: Uri) -> Response {
    let read = move |catalogs: &QueryView| {
        page::none(uri.query())?;
        catalogs.one_software(&id)?.ok_or_else(|| not_found(&id))
    };
    reply::json(shared.node.read(read).await)
}

pub(super) async fn publishers(State(shared): Owned, uri: Uri) -> Response {
    let read = move |catalogs: &QueryView| {
        let request = PageRequest::of(uri.query())?;
        if request.url.is_some() {
            let known = "all, from, page[after], page[before], page[size], to";
            return Err(page::unknown("url", known));
        }
        catalogs.software_publishers(&request)
    };
    reply::json(shared.node.read(read).await)
}

pub(super) async fn publisher(State(shared): Owned, Path(id): Path<String>, uri: Uri) -> Response {
    let read = move |catalogs: &QueryView| {
        page::none(uri.query())?;
        catalogs
            .software_publisher(&id)?
            .ok_or_else(|| not_found(&id))
    };
    reply::json(shared.node.read(read).await)
}

fn not_found(id: &str) -> Failure {
    Failure::new(ErrorCode::NotFound).with("ref", id)
}

/// Rewrites an error response in the format of the Developers Italia API: invalid parameters yield
/// 422, and the body omits `status` for server errors.
pub(super) fn problem(mut answer: Response) -> Response {
    let Some(failure) = answer.extensions_mut().remove::<Failure>() else {
        return answer;
    };
    if answer.status() == StatusCode::BAD_REQUEST {
        *answer.status_mut() = StatusCode::UNPROCESSABLE_ENTITY;
    }
    let said = |failure: &Failure, limit: usize| {
        failure
            .message(Language::English)
            .chars()
            .take(limit)
            .collect()
    };
    let problem = Problem {
        title: said(&Failure::new(failure.slug()), TITLE_MAX),
        detail: said(&failure, DETAIL_MAX),
        status: answer
            .status()
            .is_client_error()
            .then(|| answer.status().as_u16()),
    };
    answer.headers_mut().remove(header::CONTENT_LENGTH);
    *answer.body_mut() = Body::from(serde_json::to_vec(&problem).unwrap_or_default());
    answer.headers_mut().insert(
        header::CONTENT_TYPE,
        HeaderValue::from_static("application/problem+json"),
    );
    answer
}
