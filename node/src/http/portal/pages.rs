//! Serves the pages for the staff.

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, Uri, header};

use super::Owned;
use crate::http::reply::{self, Reply};
use crate::service::Service;

pub(super) async fn page<S: Service>(
    State(shared): Owned<S>,
    uri: Uri,
    headers: HeaderMap,
) -> Reply {
    if let Some(asset) = kreisnetz_web::asset(uri.path()) {
        return reply::with_type(StatusCode::OK, asset.content_type, asset.bytes.to_vec());
    }
    let languages = headers
        .get(header::ACCEPT_LANGUAGE)
        .and_then(|value| value.to_str().ok());
    let request = kreisnetz_web::Request {
        path: uri.path().to_owned(),
        query: uri.query().unwrap_or_default().to_owned(),
        accept_language: languages.unwrap_or_default().to_owned(),
    };
    match shared.service.page(request).await {
        Ok(page) => reply::with_type(
            StatusCode::from_u16(page.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR),
            page.content_type,
            page.body,
        ),
        Err(failure) => reply::failed(&failure),
    }
}
