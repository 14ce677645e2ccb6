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
use crate::service::Service;
use kreisnetz_query::{PageRequest, page};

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

pub(super) async fn list<S: Service>(State(shared): Owned<S>, uri: Uri) -> Response {
    let answer = async { shared.service.software(PageRequest::of(uri.query())?).await };
    reply::json(answer.await)
}

pub(super) async fn one<S: Service>(
    State(shared): Owned<S>,
    Path(id): Path<String>,
    uri: Uri,
) -> Response {
    let answer = async {
        page::none(uri.query())?;
        let found = shared.service.one_software(id.clone()).await?;
        found.ok_or_else(|| Failure::new(ErrorCode::NotFound).with("ref", id))
    };
    reply::json(answer.await)
}

pub(super) async fn publishers<S: Service>(State(shared): Owned<S>, uri: Uri) -> Response {
    let answer = async {
        let request = PageRequest::of(uri.query())?;
        match request.url {
            Some(_) => Err(page::unknown(
                "url",
                "all, from, page[after], page[before], page[size], to",
            )),
            None => shared.service.software_publishers(request).await,
        }
    };
    reply::json(answer.await)
}

pub(super) async fn publisher<S: Service>(
    State(shared): Owned<S>,
    Path(id): Path<String>,
    uri: Uri,
) -> Response {
    let answer = async {
        page::none(uri.query())?;
        let found = shared.service.software_publisher(id.clone()).await?;
        found.ok_or_else(|| Failure::new(ErrorCode::NotFound).with("ref", id))
    };
    reply::json(answer.await)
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
