//! The error page.

use askama::Template;
use kreisnetz_api::failure::{ErrorCode, Failure};

use crate::exchange::Response;
use crate::links::Link;
use crate::ui::Ui;

#[derive(Template)]
#[template(path = "error.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    title: String,
    text: String,
    /// Initial value of the search field.
    words: &'a str,
    suggestions: Vec<Link>,
}

pub(crate) fn status(failure: &Failure) -> u16 {
    match failure.code() {
        ErrorCode::Withdrawn => 410,
        ErrorCode::Blocked if failure.context().contains_key("ref") => 410,
        ErrorCode::Ambiguous | ErrorCode::NotAdmitted | ErrorCode::Blocked => 404,
        _ => failure.http_status(),
    }
}

/// Renders the error page for `failure`.
pub(crate) fn page(ui: &Ui<'_>, failure: &Failure) -> Result<Response, Failure> {
    let case = message_case(&ui.path, failure);
    let mut text = ui.say(&format!("web-error-text-{case}"));
    if status(failure) == 410 {
        text = format!("{}. {text}", failure.message(ui.language));
    }

    let suggestions = failure
        .suggestions()
        .iter()
        .filter_map(|reference| ui.entry_link(reference));

    Response::html(&Page {
        ui,
        title: ui.say(&format!("web-error-title-{case}")),
        text,
        words: ui.parameter("q").unwrap_or(context(failure, "words")),
        suggestions: suggestions.collect(),
    })
}

/// Returns the suffix of the message keys that explain `failure` on the page at `path`.
fn message_case(path: &str, failure: &Failure) -> &'static str {
    match status(failure) {
        404 => "missing",
        410 if failure.code() == ErrorCode::Blocked => "blocked",
        410 => "withdrawn",
        500.. => "failed",
        _ if path.starts_with("/compare") => "compare",
        _ if context(failure, "detail").starts_with("query_") => "query",
        _ => "address",
    }
}

fn context<'a>(failure: &'a Failure, name: &str) -> &'a str {
    failure.context().get(name).map_or("", String::as_str)
}
